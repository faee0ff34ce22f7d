// `mesosc plan`: shows how a change to the cluster file affects the running cluster.
import { existsSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { openOutput, type OpenedOutput } from "../../../../compiler/output/read-output.ts";
import { readDeployedCluster } from "../../../../readers/hosts/stores/deployed-state.ts";
import { readState, requireCluster } from "../../../../compiler/emit/state-file.ts";
import { fileDigestsOf, withFileDigests } from "../../../../compiler/emit/service-files.ts";
import type { StateLine } from "../../../../compiler/record/state-file.ts";
import { STATE_SUFFIX } from "../../../../compiler/emit/output.ts";
import { planChange, type Plan } from "../../../../operations/plan/plan.ts";
import { bundleRecord } from "../../../../compiler/generate/bundles.ts";
import { bundlesOf } from "../../../../operations/plan/changes/bundle-changes.ts";
import {
  countChanges,
  planFormats,
  printPlan,
  printPlanWithoutValues,
} from "../../../../operations/plan/output/print-plan.ts";
import { visible } from "../../../../compiler/diagnostics/visible.ts";
import {
  printUnknownVersions,
  readInstalled,
  saveInstalled,
  withInstalled,
} from "../../../../operations/output/installed-versions.ts";
import { locationOf } from "../../../../compiler/output/output-location.ts";
import { outsideFiles } from "./outside-files.ts";
import { atRevision, isRevision } from "./revision.ts";
import { analyzeFile, analyzeFiles, diskWithoutPem } from "../../analyze-files.ts";
import { checkedOrReported, printDiagnostics } from "../../../../compiler/output/print-diagnostics.ts";
import { clusterFileHelp, onlyClusterFile } from "../../input-files.ts";
import { withExamples, type CliCommand } from "../../command.ts";
import { without } from "../../../../support/group-by.ts";
import { joinNames } from "../../../../compiler/link/names/collapse-ranges.ts";
import type { CheckedCluster } from "../../../../compiler/model/cluster.ts";
import { compare } from "../../../../readers/records/compare.ts";
import { nodeRecord, recordOf } from "../../../../compiler/record/record-of.ts";
import { printUnreached } from "../../../../operations/plan/unreachable-hosts.ts";
import type { ClusterRecord } from "../../../../compiler/record/record.ts";
import type { Targets } from "../../../../compiler/targets/target.ts";
import { loadTargets } from "../../load-targets.ts";
import { hostsIn } from "../../hosts/node-sources.ts";
import { terminalWidth, UsageError, type Shell } from "../../../../compiler/shell.ts";
import { formatFlag, repeatable, repeated, sharedFlag, single, withClusterFlags, type Flags } from "../../flags.ts";
import { syntaxError } from "../../../../compiler/syntax/codes.ts";
import type { Analysis } from "../../../../compiler/analysis.ts";
import { defaultOutputDirectory } from "../../../../compiler/workspace/workspace.ts";

/** The state that a plan compares the cluster file with. */
interface Baseline {
  readonly record: ClusterRecord;
  /** Completes the sentence "comparing with …". */
  readonly description: string;
  /** The state file, if the record comes from one. */
  readonly state?: { readonly output: OpenedOutput; readonly lines: readonly StateLine[] };
  /** The files outside the repository that a git revision already reads. */
  readonly outside?: readonly string[];
  /** Set for an output directory and its state file, which a different version of mesosc may have written. */
  readonly isRecorded?: true;
}

export const plan: CliCommand = {
  name: "plan",
  summary: "Show the pending changes and the steps to roll them out.",
  configure(command) {
    command
      .argument("[file]", clusterFileHelp)
      .addOption(sharedFlag("-o, --output <dir>").conflicts(["from", "since"]))
      .option("--since <revision>", "compare with the cluster file at a git revision")
      .addOption(repeatable("--installed <daemon=version>", "record the version installed on the hosts (repeatable)"))
      .addOption(formatFlag(...planFormats));
    withClusterFlags(command, "--from <dir>", "--check");
    withExamples(command, {
      "mesosc plan cluster.mesos --from out/": "show changes, restarts and the order of the steps",
      "mesosc plan cluster.mesos --from nodes/": "compare with files from `mesosc import --collector`",
      "mesosc plan cluster.mesos --since main --format markdown": "write a comment for a pull request",
    });
  },
  async run(shell, { operands: [file = onlyClusterFile(shell.folder)], flags }) {
    const [from, since] = [single(flags, "from") ?? single(flags, "output"), single(flags, "since")];
    if (from !== undefined && since !== undefined) {
      throw new UsageError("--from and --since can't be used together", "remove one of them");
    }
    const baseline = await findBaseline(shell, file, flags);
    if (baseline === undefined) return 1;
    const installed = readInstalled(repeated(flags, "installed"), await loadTargets(flags, shell));
    const previous = withInstalled(baseline.record, installed);
    const analysis = await analyzeFile(shell, file, flags, { previous });
    const { checked } = analysis;
    const { state } = baseline;
    if (state !== undefined && checked !== undefined) requireCluster(state.lines, state.output.shown, checked.name);
    if (since === undefined && checked !== undefined) rejectOtherCluster(from, previous, checked.name);
    const change = checked && planChange(previous, checked, analysis, fileDigestsOf);
    printDiagnostics(shell, analysis, change?.unsafe);
    if (change === undefined) return 1;
    shell.messages.write(`comparing with ${visible(baseline.description)}\n`);
    const command = from === undefined ? "mesosc plan" : `mesosc plan --from ${from}`;
    shell.messages.write(printUnknownVersions(previous, analysis.targets, command));
    if (state !== undefined && installed.size > 0) {
      saveInstalled(state.output, installed);
      shell.messages.write(`saved the installed versions in ${visible(state.output.shown)}${STATE_SUFFIX}\n`);
    }
    if (state !== undefined && countChanges(change) === 0) await warnAboutStalePlaybook(shell, state.output, analysis);
    shell.messages.write(printUnreached(change.unreached, shell.messages.palette));
    const format = planFormats.find((each) => each === flags["format"]) ?? "text";
    const isComment = since !== undefined && format === "markdown";
    const [exposed] = isComment ? without(outsideFiles(analysis, file, shell.folder), baseline.outside ?? []) : [];
    const isLastCompile = baseline.isRecorded === true && state === undefined;
    const width = terminalWidth(shell.results);
    shell.results.write(
      exposed === undefined
        ? printPlan(change, format, { isLastCompile, width })
        : printPlanWithoutValues(change, exposed),
    );
    if (flags["check"] !== true) return 0;
    // In collected files, a different library may also be a manual edit.
    const updates = baseline.isRecorded ? change.bundles.filter(({ isOwnCode }) => isOwnCode).length : 0;
    if (countChanges(change) > updates || mayReplaceSecret(change)) return 1;
    if (updates > 0) shell.messages.write("--check passes, because only mesosc's own scripts change\n");
    return 0;
  },
};

/** The playbook itself detects edited files, but not a different `-D`, environment, or set of included files. */
async function warnAboutStalePlaybook(shell: Shell, output: OpenedOutput, analysis: Analysis): Promise<void> {
  if (!output.manifest?.common || analysis.checked === undefined) return;
  const compiled = await readDeployedCluster(output.root, analysis.targets, output, []);
  if (compiled === undefined || "gone" in compiled) return;
  if (countChanges(planChange(compiled, analysis.checked, analysis, fileDigestsOf)) === 0) return;
  shell.messages.write(
    `warning: the playbook in ${visible(output.shown)}/ is stale, and would make changes; compile again before you run it\n`,
  );
}

/**
 * A secret that is present but can't be compared may replace the deployed one. A missing secret can't, because `compile` fails
 * without it, and pull requests are commonly checked without secrets.
 */
function mayReplaceSecret(change: Plan): boolean {
  return change.notCompared.some(({ missing }) => missing.length === 0);
}

/** If the cluster file has errors, prints them and returns undefined. */
async function findBaseline(shell: Shell, file: string, flags: Flags): Promise<Baseline | undefined> {
  const [from, since] = [single(flags, "from") ?? single(flags, "output"), single(flags, "since")];
  if (since !== undefined) return fromRevision(shell, file, since, flags);
  const output = await fromOutput(shell, file, from, flags);
  if (output !== undefined || from === undefined) return output;
  if (!existsSync(resolve(shell.folder, from)) && isRevision(resolve(shell.folder, file), from))
    throw new UsageError(`${visible(from)} does not exist`, `did you mean \`--since ${visible(from)}\`?`);
  const analysis = await analyzeFile(shell, file, flags);
  const cluster = checkedOrReported(shell, analysis);
  return cluster && fromHostFiles(shell, from, cluster, analysis.targets);
}

/**
 * Reads the deployed state from an output directory or its state file. The directory defaults to out/ next to the
 * cluster file. Returns undefined if `from` is not an output directory.
 */
async function fromOutput(
  shell: Shell,
  file: string,
  from: string | undefined,
  flags: Flags,
): Promise<Baseline | undefined> {
  const directory = from?.replace(/\.deployed$/, "") ?? join(dirname(file), defaultOutputDirectory);
  const { root, keyFile } = locationOf(shell, directory, file);
  const compiled = openOutput(root, directory, keyFile);
  const name = compiled.shown;
  const lines = readState(compiled, compiled.digestOf);
  const previous = await readDeployedCluster(compiled.root, await loadTargets(flags, shell), compiled, lines);
  if (previous === undefined) {
    if (compiled.problem !== undefined) {
      throw new UsageError(visible(compiled.problem.message), "use --since to compare with a git revision instead");
    }
    if (from !== undefined) return undefined;
    throw new UsageError(
      "nothing to compare with",
      "use --from with an output directory or files collected from the hosts, or --since with a git revision",
    );
  }
  if ("gone" in previous) {
    throw new UsageError(
      `${visible(directory)}: the files of ${visible(previous.gone)} were deleted after the last compile`,
      "restore them, or compare with a git revision (--since)",
    );
  }
  if (lines.length > 0) {
    const description = `the deployed state (${name}${STATE_SUFFIX}), as last recorded by mesosc`;
    return { record: previous, description, state: { output: compiled, lines }, isRecorded: true };
  }
  return { record: previous, description: `the last compile (${name}/), which may not be deployed`, isRecorded: true };
}

/** Reads the deployed state from files collected from the hosts. */
async function fromHostFiles(shell: Shell, from: string, checked: CheckedCluster, targets: Targets): Promise<Baseline> {
  const { record, next, hosts } = await hostsIn(from, shell, checked, targets);
  const missing = checked.nodes.flatMap(({ name }) => (hosts.has(name) ? [] : [name]));
  if (missing.length > 0) {
    shell.messages.write(`${visible(from)} has no files for ${joinNames(missing)}, so the plan adds their services\n`);
  }
  // A running service can be in sync although its files have drifted since it started.
  const changed = new Set(compare(record, recordOf(checked), targets).services.map(({ node }) => node));
  const later = new Map(next.nodes.map((node) => [node.name, node]));
  const nodes = record.nodes
    .map((node) => (changed.has(node.name) ? node : (later.get(node.name) ?? node)))
    .map((node) => withFileDigests(node, hosts.get(node.name)?.files ?? new Map()))
    .map((node) => ({ ...node, bundles: hosts.get(node.name)?.bundles.records }));
  return { record: { ...record, nodes }, description: `the files collected from the hosts (${from})` };
}

/** A plan against another cluster's state would stop all of that cluster's services. */
function rejectOtherCluster(from: string | undefined, { cluster: found }: ClusterRecord, cluster: string): void {
  if (found === undefined || found === cluster) return;
  const subject = from === undefined ? `${defaultOutputDirectory}/` : `--from ${visible(from)}`;
  throw new UsageError(
    `${subject} belongs to cluster ${visible(found)}, not ${visible(cluster)}`,
    "if you renamed the cluster, compare with a git revision (--since); otherwise, use --from with this cluster's output directory",
  );
}

/** Reads the cluster file at a git revision. It only has to parse; other errors are ignored. */
async function fromRevision(shell: Shell, file: string, revision: string, flags: Flags): Promise<Baseline> {
  const original = resolve(shell.folder, file);
  const baseline = await atRevision(original, revision, async (copy, formerName) => {
    // The revision's certificates may have expired, and their keys may be gone.
    const [analysis] = await analyzeFiles(shell, [copy], flags, { original, disk: diskWithoutPem() });
    const hasSyntaxErrors = analysis?.diagnostics.some(({ code }) => code.code === syntaxError.code);
    if (analysis?.cluster === undefined || hasSyntaxErrors === true) {
      if (analysis !== undefined) printDiagnostics(shell, analysis);
      throw new UsageError(
        `${visible(file)} has syntax errors in revision ${visible(revision)}`,
        "use a revision without syntax errors",
      );
    }
    const record = analysis.checked === undefined ? recordOf(analysis.cluster) : recordWithFiles(analysis.checked);
    const outside = outsideFiles(analysis, file, shell.folder);
    return { record, outside, description: `${formerName ?? file} at git revision ${revision}` };
  });
  const description = `an empty cluster, because ${file} doesn't exist at git revision ${revision}`;
  return baseline ?? { record: { cluster: undefined, nodes: [] }, description };
}

/** The cluster's record, including digests of the files that this version of mesosc generates. */
function recordWithFiles(cluster: CheckedCluster): ClusterRecord {
  const nodes = cluster.nodes.map((node) => {
    const digests = fileDigestsOf(cluster, node);
    const bundles = bundlesOf(cluster, node).map((bundle) => bundleRecord(bundle, digests));
    return { ...withFileDigests(nodeRecord(cluster, node), digests), bundles };
  });
  return { cluster: cluster.name, nodes };
}
