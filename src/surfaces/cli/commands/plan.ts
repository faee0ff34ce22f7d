// `mesosc plan`: says what a change of the cluster file does to the running machines.
import { existsSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { Option } from "commander";
import { formerCluster, openOutput } from "../../../operations/stores/former.ts";
import { readState, requireCluster, type OutputLocation } from "../../../compiler/emit/deployed.ts";
import { fileDigestsOf, withFileDigests } from "../../../compiler/emit/service-files.ts";
import type { StateLine } from "../../../compiler/record/state-file.ts";
import { DEPLOYED } from "../../../compiler/emit/output.ts";
import { planChange, type Plan } from "../../../operations/plan/plan.ts";
import { planFormats, printPlan } from "../../../operations/plan/print-plan.ts";
import { visible } from "../../../compiler/diagnostics/visible.ts";
import { printUnknownReleases, readInstalled, saveInstalled, withInstalled } from "../installed-releases.ts";
import { atRevision, isRevision } from "../revision.ts";
import { analyseFile, analyseFiles, printFindings } from "../analyse-files.ts";
import { clusterFileHelp, onlyClusterFile } from "../input-files.ts";
import { withExamples, type CliCommand } from "../command.ts";
import { joinNames } from "../../../compiler/link/names/join-names.ts";
import type { CheckedCluster } from "../../../compiler/model/cluster.ts";
import { compare } from "../../../compiler/record/compare.ts";
import { nodeRecord, recordOf } from "../../../compiler/record/record-of.ts";
import { printUnreached } from "../../../compiler/record/unreached.ts";
import type { ClusterRecord } from "../../../compiler/record/record.ts";
import type { Targets } from "../../../compiler/targets/target.ts";
import { loadTargets } from "../load-targets.ts";
import { machinesIn } from "../node-sources.ts";
import { UsageError, type Shell } from "../shell.ts";
import { repeatable, repeated, single, withClusterSwitches, type Switches } from "../switches.ts";
import syntaxError from "../../../compiler/syntax/codes/syntax-error.ts";
import { usualOutput } from "../../../compiler/workspace/workspace.ts";

/** What a plan starts from. */
interface Baseline {
  readonly record: ClusterRecord;
  /** Follows "comparing with". */
  readonly description: string;
  /** The state file, if the record comes from one. */
  readonly state?: { readonly output: OutputLocation; readonly lines: readonly StateLine[] };
}

export const plan: CliCommand = {
  name: "plan",
  summary: "Show what a change does to the running cluster.",
  configure(command) {
    command
      .argument("[file]", clusterFileHelp)
      .option("--from <dir>", "compare with what the machines have: out/ of the last compile, or their own files")
      .option("--since <revision>", "compare with the cluster file at a git revision")
      .addOption(repeatable("--installed <program=release>", "record a release that the machines have (repeatable)"))
      .option("--check", "exit with 1 if there are changes")
      .addOption(new Option("--format <format>", "output format").choices([...planFormats]).default("text"));
    withClusterSwitches(command);
    withExamples(command, {
      "mesosc plan cluster.mesos --from out/": "show changes, restarts and the order of the steps",
      "mesosc plan cluster.mesos --from nodes/": "compare with files that `mesosc import --collector` has collected",
      "mesosc plan cluster.mesos --since main --format markdown": "write a comment for a pull request",
    });
  },
  async run(shell, { operands: [file = onlyClusterFile(shell.folder)], switches }) {
    const [from, since] = [single(switches, "from"), single(switches, "since")];
    if (from !== undefined && since !== undefined) {
      throw new UsageError("--from and --since can't be used together", "remove one of them");
    }
    const baseline = await findBaseline(shell, file, switches);
    if (baseline === undefined) return 1;
    const installed = readInstalled(repeated(switches, "installed"), await loadTargets(switches, shell));
    const former = withInstalled(baseline.record, installed);
    const analysis = await analyseFile(shell, file, switches, { previous: former });
    const { checked } = analysis;
    const { state } = baseline;
    if (state !== undefined && checked !== undefined) requireCluster(state.lines, state.output.shown, checked.name);
    if (since === undefined && checked !== undefined) refuseOtherCluster(from, former, checked.name);
    const change = checked && planChange(former, checked, analysis, fileDigestsOf);
    printFindings(shell, analysis, change?.unsafe);
    if (change === undefined) return 1;
    shell.messages.write(`comparing with ${visible(baseline.description)}\n`);
    const command = from === undefined ? "mesosc plan" : `mesosc plan --from ${from}`;
    shell.messages.write(printUnknownReleases(former, analysis.targets, command));
    if (state !== undefined && installed.size > 0) {
      saveInstalled(state.output, installed);
      shell.messages.write(`saved the installed releases in ${visible(state.output.shown)}${DEPLOYED}\n`);
    }
    shell.messages.write(printUnreached(change.unreached, shell.messages.palette));
    const format = planFormats.find((each) => each === switches["format"]) ?? "text";
    shell.results.write(printPlan(change, format));
    return switches["check"] === true && failsCheck(change) ? 1 : 0;
  },
};

/**
 * A secret that is present but can't be compared may replace the deployed one. A missing secret can't, because `compile` fails
 * without it, and pull requests are commonly checked without secrets.
 */
function failsCheck({ changes, notCompared }: Plan): boolean {
  return changes.length > 0 || notCompared.some(({ missing }) => missing.length === 0);
}

/** Undefined if the cluster file has errors, which are printed then. */
async function findBaseline(shell: Shell, file: string, switches: Switches): Promise<Baseline | undefined> {
  const [from, since] = [single(switches, "from"), single(switches, "since")];
  if (since !== undefined) return atRevisionOf(shell, file, since, switches);
  const output = await inOutput(shell, file, from, switches);
  if (output !== undefined || from === undefined) return output;
  if (!existsSync(resolve(shell.folder, from)) && isRevision(resolve(shell.folder, file), from))
    throw new UsageError(`${visible(from)} does not exist`, `did you mean \`--since ${visible(from)}\`?`);
  const analysis = await analyseFile(shell, file, switches);
  if (analysis.checked !== undefined) return onMachines(shell, from, analysis.checked, analysis.targets);
  printFindings(shell, analysis);
  return undefined;
}

/**
 * What the machines have, according to an output directory or the records beside it. Without `from`, it is beside the cluster file.
 * Undefined if `from` is something else.
 */
async function inOutput(
  shell: Shell,
  file: string,
  from: string | undefined,
  switches: Switches,
): Promise<Baseline | undefined> {
  const directory = from?.replace(/\.deployed$/, "") ?? join(dirname(file), usualOutput);
  const compiled = openOutput(resolve(shell.folder, directory), directory);
  const name = compiled.shown;
  const lines = readState(compiled, compiled.digestOf);
  const former = await formerCluster(compiled.root, await loadTargets(switches, shell), compiled, lines);
  if (former === undefined) {
    if (compiled.problem !== undefined) {
      throw new UsageError(visible(compiled.problem.message), "use --since to compare with a git revision instead");
    }
    if (from !== undefined) return undefined;
    throw new UsageError(
      "nothing to compare with",
      "use --from with the output directory of the last compile or the files of the machines, or --since with a git revision",
    );
  }
  if ("gone" in former) {
    throw new UsageError(
      `${visible(directory)}: the files of ${visible(former.gone)} are gone since the last compile`,
      "restore them, or compare with a git revision (--since)",
    );
  }
  if (lines.length > 0) {
    const description = `${name}${DEPLOYED}: what the machines had when mesosc last saw them`;
    return { record: former, description, state: { output: compiled, lines } };
  }
  return { record: former, description: `${name}/: the last compile, whether or not the machines have it` };
}

/** What the machines have, according to their own files. */
async function onMachines(shell: Shell, from: string, checked: CheckedCluster, targets: Targets): Promise<Baseline> {
  const { record, next, machines } = await machinesIn(from, shell, checked, targets);
  const missing = checked.nodes.flatMap(({ name }) => (machines.has(name) ? [] : [name]));
  if (missing.length > 0) {
    shell.messages.write(`${visible(from)} has no files of ${joinNames(missing)}, so the plan adds their services\n`);
  }
  // A program can run as written while its files say something else by now.
  const changed = new Set(compare(record, recordOf(checked), targets).services.map(({ node }) => node));
  const later = new Map(next.nodes.map((node) => [node.name, node]));
  const nodes = record.nodes
    .map((node) => (changed.has(node.name) ? node : (later.get(node.name) ?? node)))
    .map((node) => withFileDigests(node, machines.get(node.name)?.files ?? new Map()));
  return { record: { ...record, nodes }, description: `${from}: the files of the machines` };
}

/** Otherwise the plan would be to stop everything that the other cluster runs. */
function refuseOtherCluster(from: string | undefined, { cluster: found }: ClusterRecord, cluster: string): void {
  if (found === undefined || found === cluster) return;
  const subject = from === undefined ? `${usualOutput}/ belongs to` : `--from ${visible(from)}: that is`;
  throw new UsageError(
    `${subject} cluster ${visible(found)}, not ${visible(cluster)}`,
    "if you renamed the cluster, compare with a git revision (--since); otherwise, use --from with its own output directory",
  );
}

/** What the cluster file said at a git revision. Only the file itself has to be readable: its other errors don't matter. */
function atRevisionOf(shell: Shell, file: string, revision: string, switches: Switches): Promise<Baseline> {
  const original = resolve(shell.folder, file);
  return atRevision(original, revision, async (copy) => {
    const [analysis] = await analyseFiles(shell, [copy], switches, { original });
    const hasSyntaxErrors = analysis?.diagnostics.some(({ code }) => code.code === syntaxError.code);
    if (analysis?.cluster === undefined || hasSyntaxErrors === true) {
      throw new UsageError(
        `${visible(file)} has syntax errors in revision ${visible(revision)}`,
        "use a revision without syntax errors",
      );
    }
    const record = analysis.checked === undefined ? recordOf(analysis.cluster) : recordWithFiles(analysis.checked);
    return { record, description: `${file} at git revision ${revision}` };
  });
}

/** With the files that this version of mesosc generates for the cluster. */
function recordWithFiles(cluster: CheckedCluster): ClusterRecord {
  const nodes = cluster.nodes.map((node) => withFileDigests(nodeRecord(cluster, node), fileDigestsOf(cluster, node)));
  return { cluster: cluster.name, nodes };
}
