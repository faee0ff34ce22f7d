// The part of `mesosc compile` that only `--format ansible` needs.
import type { Analysis } from "../../compiler/analysis.ts";
import { readAliases } from "../../compiler/emit/digest.ts";
import type { ClusterOutput } from "../../compiler/emit/output.ts";
import type { ClusterTrees } from "../../compiler/generate/tree.ts";
import type { CheckedCluster } from "../../compiler/model/cluster.ts";
import type { OutputDirectory } from "../../compiler/output/output-directory.ts";
import type { CliContext } from "../../compiler/cli-context.ts";
import { ensureStateFile, outputIn, previousState } from "./deployable-output.ts";
import { printUnknownVersions } from "./installed-versions.ts";
import { recordSources } from "./sources.ts";

/** Call the methods once `output` has been written. */
export interface Playbook {
  /** The nodes' files, with the playbook and its plan. */
  readonly output: ClusterOutput;
  /** If the deployed state came from the files that `output` has replaced, saves it as `out.deployed`. */
  ensureStateFile(): void;
  /** Writes the digests of the input files to `out/.mesosc.sources`, with which the playbook detects a stale compile. */
  recordSources(): void;
}

/** Plans the change from the deployed state, and warns about services whose installed version is unknown. */
export function compilePlaybook(
  { stderr }: CliContext,
  directory: OutputDirectory,
  analysis: Analysis,
  cluster: CheckedCluster,
  trees: ClusterTrees,
): Playbook {
  const { folder, compiled } = directory;
  const previous = previousState(directory, cluster, analysis);
  if (previous !== undefined)
    stderr.write(printUnknownVersions(previous.record, analysis.targets, `mesosc plan --from ${folder}`));
  return {
    output: outputIn("ansible", trees, cluster, previous, analysis),
    ensureStateFile: () => ensureStateFile(directory, previous),
    recordSources: () => recordSources(compiled.root, analysis, readAliases(compiled)),
  };
}
