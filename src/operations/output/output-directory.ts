// Opens the output directory and its state file, for the commands that write to it.
import { existsSync } from "node:fs";
import { dirname, isAbsolute, join, relative, resolve } from "node:path";
import type { Analysis } from "../../compiler/analysis.ts";
import { ansibleOutput, type AnsibleParts } from "../../compiler/emit/ansible.ts";
import { keepKey } from "../../compiler/emit/digest.ts";
import { isInside } from "../../compiler/emit/secrets-directory.ts";
import { physicalPath } from "../../compiler/emit/system.ts";
import { STATE_SUFFIX, topOf, type ClusterOutput } from "../../compiler/emit/output.ts";
import { otherCluster } from "../../compiler/emit/output-codes.ts";
import { OutputError, outputProblem } from "../../compiler/emit/problem.ts";
import { fileDigestsOf } from "../../compiler/emit/service-files.ts";
import { readState, requireCluster, updateState } from "../../compiler/emit/state-file.ts";
import { tarOutput } from "../../compiler/emit/tar.ts";
import { treeOutput } from "../../compiler/emit/tree.ts";
import type { ClusterTrees } from "../../compiler/generate/tree.ts";
import type { CheckedCluster } from "../../compiler/model/cluster.ts";
import type { ClusterRecord } from "../../compiler/record/record.ts";
import { deployedRecord, type StateLine } from "../../compiler/record/state-file.ts";
import { serviceLines } from "../../compiler/record/stored.ts";
import { defaultOutputDirectory, linkedBuiltinTargets } from "../../compiler/workspace/workspace.ts";
import { ansibleFiles } from "../runtime-files.ts";
import type { Policy } from "../preflight/allows.ts";
import { executorProject, type PreviousState } from "../deploy/executor-project.ts";
import { planChange } from "../plan/plan.ts";
import { openOutput, readDeployedCluster, type OpenedOutput } from "../hosts/stores/deployed-state.ts";
import { UsageError, type Shell } from "../shell.ts";
import { locationOf } from "./deployed-state.ts";

export interface OutputDirectory {
  /** The path as typed. */
  readonly folder: string;
  /** The path from the working directory of the process. */
  readonly directory: string;
  readonly compiled: OpenedOutput;
  readonly state: readonly StateLine[];
  /** The deployed state, or else the last compile. Undefined if there is neither. */
  readonly baseline: ClusterRecord | undefined;
}

/** Opens the given directory, or the default next to `file`. Without `file`, that is in the current directory. */
export async function openOutputDirectory(
  shell: Shell,
  given: string | undefined,
  file: string | undefined,
  { force }: { readonly force: boolean },
): Promise<OutputDirectory> {
  const folder = given ?? join(dirname(file ?? "."), defaultOutputDirectory);
  if (folder === "") throw new UsageError("-o: missing directory", "use -o out/");
  const directory = isAbsolute(folder) ? folder : relative(process.cwd(), resolve(shell.folder, folder)) || ".";
  const compiled = openOutput(directory, directory, locationOf(shell, folder, file).keyFile);
  const state = readState(compiled, compiled.digestOf);
  return { folder, directory, compiled, state, baseline: await deployedOrCompiled(compiled, state, force) };
}

async function deployedOrCompiled(
  output: OpenedOutput,
  state: readonly StateLine[],
  force: boolean,
): Promise<ClusterRecord | undefined> {
  try {
    const previous = await readDeployedCluster(output.root, linkedBuiltinTargets(), output, state);
    // A manifest without records is useless once the files of its nodes are gone.
    return previous === undefined || "gone" in previous ? undefined : previous;
  } catch (error) {
    // --force replaces a damaged manifest.
    if (force && error instanceof OutputError) return deployedRecord(state);
    throw error;
  }
}

/** Throws if the state file belongs to a different cluster. The writer reports a manifest of a different cluster. */
export function requireOwnState({ compiled, state }: OutputDirectory, { name }: CheckedCluster): void {
  if ((compiled.manifest?.cluster ?? name) === name) requireCluster(state, compiled.shown, name);
}

/** For commands that change the hosts before they write the directory. */
export function requireOwnOutput({ compiled, state }: OutputDirectory, { name: cluster }: CheckedCluster): void {
  requireCluster(state, compiled.shown, cluster);
  const found = compiled.manifest?.cluster ?? cluster;
  if (found === cluster) return;
  const problem = outputProblem(otherCluster, { directory: compiled.shown, found, cluster });
  const help = "give each cluster its own output directory with -o; after a rename, run `mesosc apply --set adopt=all`";
  throw new OutputError({ ...problem, help });
}

/** Throws if staging is compiled to production's directory, before its differences are reported as unsafe changes. */
export function rejectOutputOfBase({ compiled, baseline }: OutputDirectory, { cluster, bases }: Analysis): void {
  const found = bases.find((base) => base.cluster?.name === baseline?.cluster)?.cluster?.name;
  if (cluster === undefined || found === undefined || found === cluster.name) return;
  const problem = outputProblem(otherCluster, { directory: compiled.shown, found, cluster: cluster.name });
  throw new OutputError({ ...problem, help: "give each environment its own output directory with -o" });
}

/** Undefined without a deployed state, because every compile would then produce a different plan for the same files. */
export function previousState(
  output: OutputDirectory,
  cluster: CheckedCluster,
  analysis: Analysis,
): PreviousState | undefined {
  const record = deployedBaseline(output);
  return record && { record, plan: planChange(record, cluster, analysis, fileDigestsOf) };
}

/** Playbooks with manifest format 1 wrote no state file, so the files in the output directory count as deployed. */
export function deployedBaseline({ compiled, state, baseline }: OutputDirectory): ClusterRecord | undefined {
  return state.length > 0 || compiled.manifest?.format === 1 ? baseline : undefined;
}

/** Saves a deployed state that came from the output directory's previous files, which a write replaces. */
export function ensureStateFile({ compiled }: OutputDirectory, previous: PreviousState | undefined): void {
  if (previous !== undefined && !existsSync(compiled.root + STATE_SUFFIX))
    updateState(compiled, (_, digestOf) => serviceLines(previous.record, digestOf));
}

/** A compile creates secrets/ only for a directory that is likely to be deployed, and not for a scratch copy. */
export function keepKeyOfDeployable({ compiled, state }: OutputDirectory, { host }: Analysis, format: string): void {
  const folder = physicalPath(dirname(host.mainPath ?? "."));
  const isDefault = compiled.root === join(folder, defaultOutputDirectory);
  if (isDefault || state.length > 0 || (format === "ansible" && isInside(folder, compiled.root))) keepKey(compiled);
}

export function outputIn(
  format: string | undefined,
  trees: ClusterTrees,
  cluster: CheckedCluster,
  previous: PreviousState | undefined,
  policy: Policy,
): ClusterOutput {
  if (format === "tar") return tarOutput(trees);
  if (format !== "ansible") return treeOutput(trees);
  return playbookOutput(trees, executorProject(cluster, ansibleFiles(), previous, policy));
}

export function playbookOutput(trees: ClusterTrees, project: AnsibleParts): ClusterOutput {
  const names = new Set(project.playbook.map(({ path }) => topOf(path)));
  const conflict = trees.nodeNames.find((name) => names.has(name));
  if (conflict === undefined) return ansibleOutput(trees, project);
  throw new UsageError(`--format ansible: a node can't be named ${conflict}`, "the playbook has a file with that name");
}
