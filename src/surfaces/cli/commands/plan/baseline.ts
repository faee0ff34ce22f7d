// Reads the state that `mesosc plan` compares the cluster file with: an output directory and its state file, files collected
// from the hosts, or a git revision.
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { type Origin, isExampleCompile, type History } from "../../../../compiler/checks/history.ts";
import { openOutput, originOf, type OpenedOutput } from "../../../../compiler/output/read-output.ts";
import { readDeployedCluster } from "../../../../readers/hosts/stores/deployed-state.ts";
import { readState, requireCluster } from "../../../../compiler/emit/state-file.ts";
import { withFileDigests } from "../../../../compiler/emit/service-files.ts";
import type { StateLine } from "../../../../compiler/record/state-file.ts";
import { escapeControls } from "../../../../compiler/diagnostics/escape-controls.ts";
import { locationOf } from "../../../../compiler/output/output-location.ts";
import { readRevision } from "./revision.ts";
import { isRevision } from "./revision-lookup.ts";
import { analyzeFile, checkedOrReported } from "../../analyze-files.ts";
import { joinNames } from "../../../../compiler/link/names/collapse-ranges.ts";
import type { CheckedCluster } from "../../../../compiler/model/cluster.ts";
import { compare } from "../../../../readers/records/compare.ts";
import { recordOf } from "../../../../compiler/record/record-of.ts";
import type { ClusterRecord } from "../../../../compiler/record/record.ts";
import type { Targets } from "../../../../compiler/targets/target.ts";
import { loadTargets } from "../../load-targets.ts";
import { hostsIn } from "../../hosts/node-sources.ts";
import { UsageError, type CliContext } from "../../../../compiler/cli-context.ts";
import type { Flags } from "../../flags.ts";
import { defaultOutputDirectory, defaultOutputOf } from "../../../../compiler/workspace/workspace.ts";
import { pairedSnapshot, undoAdvice, comparing } from "../../history-reader.ts";
import { agree } from "../../../../operations/plan/baselines.ts";

export interface PlanCall {
  readonly cli: CliContext;
  readonly flags: Flags;
  readonly file: string;
  /** The directory from `--from` or `-o`. */
  readonly from: string | undefined;
  /** The git revision from `--since`. */
  readonly since: string | undefined;
}

export interface Baseline {
  readonly record: ClusterRecord;
  readonly origin: Origin;
  /** The state file, if the record comes from one. */
  readonly state?: { readonly output: OpenedOutput; readonly lines: readonly StateLine[] };
  /** The files outside the repository that a git revision already reads. */
  readonly outside?: readonly string[];
  /** How to replace a baseline that was never deployed. */
  readonly undo?: string | undefined;
  /** What the plan can't show. */
  readonly notes?: readonly string[];
  /** Set for an output directory and its state file, which a different version of mesosc may have written. */
  readonly isRecorded?: true;
}

/** Collected files can only be read with a valid cluster file. If it has errors, prints them and returns undefined. */
export async function findBaseline(call: PlanCall): Promise<Baseline | undefined> {
  const { cli, flags, file, from, since } = call;
  if (since !== undefined) return readRevision(since, call);

  const directory = from?.replace(stateFileSuffix, "") ?? defaultOutputOf(file);
  const recorded = await readOutputDirectory(directory, call);
  if (recorded?.origin.kind === "last compile") return withoutDeployment(recorded, recorded.origin.path, call);
  if (recorded !== undefined) return recorded;
  if (from === undefined) {
    throw new UsageError(
      "nothing to compare with",
      "use --from with an output directory or files collected from the hosts, or --since with a git revision",
    );
  }

  // `from` isn't an output directory, so it should have files collected from the hosts.
  if (!existsSync(resolve(cli.folder, from)) && isRevision(resolve(cli.folder, file), from))
    throw new UsageError(`${escapeControls(from)} does not exist`, `did you mean \`--since ${escapeControls(from)}\`?`);
  // A missing statement is reported by the analysis that compares with these files.
  const analysis = await analyzeFile(cli, file, flags, { acceptsAssumptions: true });
  const cluster = checkedOrReported(cli, analysis);
  return cluster && readHostFiles(cli, from, cluster, analysis.targets);
}

/** A snapshot outranks the last compile, unless `--from` names that. */
async function withoutDeployment(compiled: Baseline, path: string, call: PlanCall): Promise<Baseline> {
  const snapshot = call.from === undefined ? await readSnapshot(call) : undefined;
  const { record, origin, undo, problem, gaps = [] } = snapshot ?? {};
  if (
    record !== undefined &&
    origin !== undefined &&
    !agree(record, compiled.record, await loadTargets(call.flags, call.cli))
  ) {
    const note = `${path}/ differs from the snapshot, so only settings are compared, and not the generated files`;
    return { record, origin, undo, notes: [note, ...gaps].map((each) => escapeControls(each)) };
  }
  const notes = problem === undefined ? [] : [escapeControls(problem.message)];
  if (isExampleCompile(compiled))
    return { record: { cluster: undefined, nodes: [] }, origin: { kind: "example compile", path }, notes };
  return { ...compiled, undo: undoAdvice(call.file, path, call.flags), notes };
}

/** Undefined if there is none, or if it doesn't apply. */
async function readSnapshot({ cli, flags, file }: PlanCall): Promise<History | undefined> {
  const comparison = await comparing([await pairedSnapshot(cli.folder, file, flags)]);
  return comparison && (await analyzeFile(cli, file, flags, { comparisonOf: () => comparison })).history;
}

/** `--from out.deployed` means the same as `--from out`. */
const stateFileSuffix = /\.deployed$/;

/** Reads the directory's state file, or else its last compile. Undefined if it is not an output directory. */
async function readOutputDirectory(directory: string, { cli, flags, file }: PlanCall): Promise<Baseline | undefined> {
  const { root, keyFile } = locationOf(cli, directory, file);
  const compiled = openOutput(root, directory, keyFile);
  const lines = readState(compiled, compiled.digestOf);
  const previous = await readDeployedCluster(compiled.root, await loadTargets(flags, cli), compiled, lines);
  if (previous === undefined) {
    if (compiled.problem === undefined) return undefined;
    throw new UsageError(
      escapeControls(compiled.problem.message),
      "use --since to compare with a git revision instead",
    );
  }
  if ("gone" in previous) {
    throw new UsageError(
      `${escapeControls(directory)}: the files of ${escapeControls(previous.gone)} were deleted after the last compile`,
      "restore them, or compare with a git revision (--since)",
    );
  }
  const state = lines.length > 0 && { state: { output: compiled, lines } };
  return { record: previous, origin: originOf(directory, lines.length > 0), ...state, isRecorded: true };
}

async function readHostFiles(
  cli: CliContext,
  from: string,
  checked: CheckedCluster,
  targets: Targets,
): Promise<Baseline> {
  const { record: running, next: onDisk, hosts } = await hostsIn(from, cli, checked, targets);
  const missing = checked.nodes.flatMap(({ name }) => (hosts.has(name) ? [] : [name]));
  if (missing.length > 0) {
    cli.stderr.write(
      `${escapeControls(from)} has no files for ${joinNames(missing)}, so the plan adds their services\n`,
    );
  }

  // A running service can be in sync although its files have drifted since it started. So if a node's running services
  // are in sync, the plan compares with its files instead.
  const outOfSync = new Set(compare(running, recordOf(checked), targets).services.map(({ node }) => node));
  const nodesOnDisk = new Map(onDisk.nodes.map((node) => [node.name, node]));
  const nodes = running.nodes.map((node) => {
    const host = hosts.get(node.name);
    const compared = outOfSync.has(node.name) ? node : (nodesOnDisk.get(node.name) ?? node);
    return { ...withFileDigests(compared, host?.files ?? new Map()), bundles: host?.bundles.records };
  });
  return { record: { ...running, nodes }, origin: { kind: "collected files", path: from } };
}

/** A plan against another cluster's state would stop all of that cluster's services. */
export function rejectOtherCluster({ record, state }: Baseline, cluster: string, { from, since }: PlanCall): void {
  // A revision has the same cluster file, so a different name means that the cluster was renamed.
  if (since !== undefined) return;
  if (state !== undefined) requireCluster(state.lines, state.output.shown, cluster);
  const found = record.cluster;
  if (found === undefined || found === cluster) return;
  const subject = from === undefined ? `${defaultOutputDirectory}/` : `--from ${escapeControls(from)}`;
  throw new UsageError(
    `${subject} belongs to cluster ${escapeControls(found)}, not ${escapeControls(cluster)}`,
    "if you renamed the cluster, compare with a git revision (--since); otherwise, use --from with this cluster's output directory",
  );
}
