// `mesosc status`: checks the running services for health problems and drift from the cluster file. This file reads the flags
// and prints the result. The steps of the check are in src/operations/status/check-status.ts.
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { Option } from "commander";
import type { Analysis } from "../../../../compiler/analysis.ts";
import { printText } from "../../../../compiler/diagnostics/formats/text.ts";
import { escapeControls } from "../../../../compiler/diagnostics/escape-controls.ts";
import { requireCluster } from "../../../../compiler/emit/state-file.ts";
import { STATE_SUFFIX, MANIFEST } from "../../../../compiler/emit/output.ts";
import type { AnnotatedStatus } from "../../../../operations/status/problems/allow-problems.ts";
import { checkStatus, type StatusSource, type HostAccess } from "../../../../operations/status/check-status.ts";
import { fetchReports } from "../../../../operations/ssh/host-reports.ts";
import { preflightRunner } from "../../../../operations/ssh/restart-checks.ts";
import { printHistory } from "../../../../operations/status/output/print-diagnoses.ts";
import { printDetails } from "../../../../operations/status/output/print-details.ts";
import { printNotCompared, printStatus } from "../../../../operations/status/output/print-status.ts";
import { defaultWidth } from "../../../../support/wrap.ts";
import { withStatus } from "../../../../operations/status/settings/save-status.ts";
import { judgeCheckout } from "../../../../operations/rollout/staleness.ts";
import type { CheckedCluster } from "../../../../compiler/model/cluster.ts";
import { statusJson } from "../../../../operations/status/output/status-json.ts";
import { isNonFailing, unsuppressedProblems, type ClusterStatus } from "../../../../operations/status/status.ts";
import { statusMetrics } from "../../../../operations/status/monitoring/status-metrics.ts";
import { printPendingHandovers } from "../../../../readers/records/predecessor.ts";
import { printPendingRemovals } from "../../../../operations/status/members/pending-removals.ts";
import { printUnreached, unreachableHosts } from "../../../../operations/plan/unreachable-hosts.ts";
import { TextUnknown } from "../../../../support/secret.ts";
import { tryTo } from "../../../../support/try-to.ts";
import { defaultOutputDirectory } from "../../../../compiler/workspace/workspace.ts";
import { analyzeWithoutCertificates, checkedOrReported } from "../../analyze-files.ts";
import { locationOf } from "../../../../compiler/output/output-location.ts";
import { clusterFileHelp, onlyClusterFile } from "../../input-files.ts";
import { withExamples, type CliCommand, type Call } from "../../command.ts";
import { collectNodes, relayTo } from "../../../../operations/ssh/collect.ts";
import { optionalSshSettings, withSshFlags } from "../../ssh-flags.ts";
import { openSessions } from "../../../../operations/ssh/sessions.ts";
import { readTlsIdentity } from "../../hosts/tls-identity.ts";
import { hostsIn } from "../../hosts/node-sources.ts";
import { selectedNodes } from "../../node-selection.ts";
import {
  terminalWidth,
  UsageError,
  type ExitCode,
  type CliContext,
  type Stream,
} from "../../../../compiler/cli-context.ts";
import { formatFlag, repeated, single, withClusterFlags, type Flags } from "../../flags.ts";
import { updateState } from "../../../../operations/state/update-state.ts";
import { deployedState } from "../../../../operations/state/deployed-state.ts";
import { watchStatus } from "./watch.ts";

export const status: CliCommand = {
  name: "status",
  summary: "Check the running services for health problems and drift.",
  configure(command) {
    command
      .argument("[file]", clusterFileHelp)
      .option("--history", "list who has changed which settings; implies --ssh")
      .option("--watch", "refresh every 5 seconds; if the output is not a terminal, print only changes")
      .option("--save <dir>", "update the state file of this output directory, for the next plan")
      .addOption(new Option("--timeout <seconds>", "timeout for each request").default("2"))
      .addOption(formatFlag("text", "json", "prometheus"));
    withSshFlags(command);
    withClusterFlags(command, "--node <selector>", "--from <dir>", "--ssh");
    withExamples(command, {
      "mesosc status cluster.mesos": "query all services on the ports in the cluster file",
      "mesosc status cluster.mesos --node slave7": "show everything that one node's services report",
      "mesosc status cluster.mesos --ssh --sudo": "check the hosts themselves, and see why a service is down",
      "mesosc status cluster.mesos --from nodes/": "detect drift in files from `mesosc import --collector`",
      "mesosc status cluster.mesos --watch": "monitor the cluster continuously",
      "mesosc status cluster.mesos --format prometheus": "print metrics for the textfile collector",
    });
  },
  run,
};

/** A call of the command, once its cluster file has been checked. */
interface StatusCall {
  readonly cli: CliContext;
  readonly flags: Flags;
  readonly file: string;
  readonly analysis: Analysis;
  readonly cluster: CheckedCluster;
  /** The names that `--node` selects; undefined means all. */
  readonly nodes: ReadonlySet<string> | undefined;
}

async function run(cli: CliContext, { operands, flags: given }: Call): Promise<ExitCode> {
  const file = operands[0] ?? onlyClusterFile(cli.folder);
  const flags = given["history"] === true ? { ...given, ssh: true } : given;
  const milliseconds = parseTimeout(flags);
  rejectConflicts(flags);

  const analysis = await analyzeWithoutCertificates(cli, file, flags);
  const cluster = checkedOrReported(cli, analysis);
  if (cluster === undefined) return 2;

  const hosts = openHostAccess(cli, flags, cluster, analysis);
  const nodes = selectedNodes(repeated(flags, "node"), analysis);
  const call = { cli, flags, file, analysis, cluster, nodes };
  const source = hosts ?? chooseSourceWithoutSsh(call);
  const request = { cluster, policy: analysis, nodes, milliseconds, now: Date.now };
  const check = (): Promise<AnnotatedStatus> => {
    // `report` raises the error of a corrupt state file, after it has printed the health of the cluster.
    const state = source.kind === "ports" ? tryTo(() => deployedState(cli, outputOf(call), cluster.name)) : undefined;
    return checkStatus({ ...request, identity: readTlsIdentity(cluster), state }, source);
  };
  try {
    if (flags["watch"] === true) return await watchStatus(check, cli.stdout);
    return await report(await check(), call);
  } catch (error) {
    if (!(error instanceof TextUnknown)) throw error;
    printNeededSecrets(error, analysis, cli.stderr);
    return 2;
  } finally {
    await hosts?.close();
  }
}

/** Returns milliseconds. */
function parseTimeout(flags: Flags): number {
  const milliseconds = 1000 * Number(single(flags, "timeout"));
  if (milliseconds >= 1 && milliseconds <= 600_000) return milliseconds;
  throw new UsageError("--timeout: expected a number of seconds, at most 600", "use a number such as 5");
}

const conflicts = [
  ["--watch", "--from"],
  ["--watch", "--save"],
  ["--watch", "--format json"],
  ["--watch", "--format prometheus"],
  ["--save", "--format prometheus"],
  ["--watch", "--ssh"],
  ["--from", "--save"],
  ["--from", "--ssh"],
  ["--ssh", "--save"],
] as const;

function rejectConflicts(flags: Flags): void {
  const isGiven = (flag: string): boolean => flag === `--format ${single(flags, "format")}` || flag.slice(2) in flags;
  for (const [first, second] of conflicts) {
    if (isGiven(first) && isGiven(second))
      throw new UsageError(`${first} and ${second} can't be used together`, "remove one of them");
  }
}

/** An outage is when the status is most urgent, so a dead host doesn't get the whole default deadline. */
const connectSeconds = 6;

/** Undefined without `--ssh`. Each connection is opened on first use. */
function openHostAccess(
  cli: CliContext,
  flags: Flags,
  cluster: CheckedCluster,
  { targets }: Analysis,
): (HostAccess & { close(): Promise<void> }) | undefined {
  const settings = optionalSshSettings(flags, cli, cluster);
  if (settings === undefined) return undefined;
  const ssh = "deadline" in flags ? settings : { ...settings, connectSeconds };
  const sessions = openSessions(ssh, cli);
  const hasHistory = flags["history"] === true;
  return {
    kind: "hosts",
    hasJumpHost: ssh.jump !== undefined,
    collect: (selected) => collectNodes(selected, { cluster, targets }, sessions, ssh, cli),
    relayTo: (node) => relayTo(node, sessions, ssh),
    fetchReports: (probed, reached) => fetchReports(probed, { reached, hasHistory, seconds: ssh.deadline }, sessions),
    runPreflight: preflightRunner(sessions, ssh),
    close: () => sessions.close(),
  };
}

function chooseSourceWithoutSsh({ cli, flags, cluster, analysis }: StatusCall): StatusSource {
  const from = single(flags, "from");
  if (from === undefined) return { kind: "ports" };
  return { kind: "files", collect: () => hostsIn(from, cli, cluster, analysis.targets) };
}

async function report(
  { status: checked, unused: unusedAllowComments }: AnnotatedStatus,
  call: StatusCall,
): Promise<ExitCode> {
  const { cli, flags, file, nodes } = call;
  if (single(flags, "format") === "prometheus") {
    cli.stdout.write(statusMetrics(checked, Date.now()));
    // Problems are part of the metrics. With exit code 1, `status > new && mv new old` would discard them.
    return 0;
  }

  // A stale checkout is reported first, because it is the likely cause of any problem that follows.
  const found = await reportStaleCheckout(checked, call);
  // With `--node`, a comment that seems unused may allow a problem of another node.
  if (nodes === undefined) cli.stderr.write(printText(unusedAllowComments, cli.stderr.palette));
  printResults(found, call);

  // This comes last. If the state file is corrupt, that error must not hide the health of the cluster.
  const saveTo = single(flags, "save");
  printPendingWork(found, outputOf(call), cli);
  if (saveTo !== undefined) save(cli, saveTo, file, found);
  return hasSeriousProblems(found) ? 1 : 0;
}

/** The output directory whose state file describes the cluster. */
function outputOf({ flags, file }: StatusCall): string {
  return single(flags, "save") ?? join(dirname(file), defaultOutputDirectory);
}

function hasSeriousProblems(found: ClusterStatus): boolean {
  return !unsuppressedProblems(found).every(isNonFailing);
}

/** Warns if the hosts have a change that this checkout lacks, and returns the status with `isStale`. */
async function reportStaleCheckout(found: ClusterStatus, call: StatusCall): Promise<ClusterStatus> {
  const { cli, file, analysis, cluster, nodes } = call;
  // A few selected hosts may have missed the last change.
  const isRepresentative = nodes === undefined || nodes.size > cluster.nodes.length / 2;
  const facts = found.membership;
  if (!isRepresentative || facts === undefined) return found;

  const output = locationOf(cli, join(dirname(file), defaultOutputDirectory), file);
  const hasProblems = hasSeriousProblems(found);
  const { stale, warnings } = await judgeCheckout({ analysis, cluster, output, facts, hasProblems }, cli);
  for (const line of [stale, ...warnings].filter(Boolean)) cli.stderr.write(`${escapeControls(line)}\n\n`);
  return { ...found, isStale: stale !== "" };
}

function printResults(found: ClusterStatus, { cli, flags, nodes }: StatusCall): void {
  const { stdout, stderr } = cli;
  if (single(flags, "format") === "json") {
    stdout.write(`${JSON.stringify(statusJson(found), undefined, 2)}\n`);
    stderr.write(printNotCompared(found));
    return;
  }
  const details = nodes === undefined ? "" : printDetails(found, stdout.palette);
  const history = found.history === undefined ? "" : printHistory(found.history, stdout.palette);
  const width = terminalWidth(stdout, defaultWidth);
  stdout.write(printStatus(found, stdout.palette, { width, details: history + details }));
}

/** Lists the work that remains for a later rollout, according to the state file of the `output` directory. */
function printPendingWork(found: ClusterStatus, output: string, cli: CliContext): void {
  const { stderr } = cli;
  const deployed = deployedState(cli, output, found.cluster.name);
  stderr.write(printUnreached(unreachableHosts(deployed), stderr.palette));
  if (found.source === "probes") stderr.write(printPendingHandovers(deployed, stderr.palette));
  if (found.isStale !== true) stderr.write(printPendingRemovals(deployed, found.cluster, stderr.palette));
}

function printNeededSecrets({ missing }: TextUnknown, { missingSecrets }: Analysis, messages: Stream): void {
  const needed = missingSecrets.filter(({ name }) => missing.includes(name)).map(({ diagnostic }) => diagnostic);
  messages.write(printText(needed, messages.palette));
  messages.write(`status needs ${needed.length === 1 ? "this secret" : "these secrets"} to authenticate\n`);
}

/** Updates the state file next to the output directory. Secrets are hashed with the key of that directory. */
function save(cli: CliContext, output: string, file: string, found: ClusterStatus): void {
  const location = locationOf(cli, output, file);
  const directory = location.root;
  if (!existsSync(`${directory}/${MANIFEST}`) && !existsSync(directory + STATE_SUFFIX)) {
    throw new UsageError(
      `--save ${escapeControls(output)}: not an output directory`,
      "use the directory that `mesosc compile -o` wrote",
    );
  }
  updateState(location, (lines, digestOf) => {
    requireCluster(lines, location.shown, found.cluster.name);
    return withStatus(lines, found, digestOf);
  });
}
