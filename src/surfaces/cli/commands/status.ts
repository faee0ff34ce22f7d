// `mesosc status`: checks the running services for health problems and drift from the cluster file.
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { Option } from "commander";
import type { Analysis } from "../../../compiler/analysis.ts";
import { describe } from "../../../compiler/diagnostics/describe.ts";
import { printText } from "../../../compiler/diagnostics/formats/text.ts";
import { visible } from "../../../compiler/diagnostics/visible.ts";
import { requireCluster } from "../../../compiler/emit/state-file.ts";
import { STATE_SUFFIX, MANIFEST } from "../../../compiler/emit/output.ts";
import type { AnnotatedStatus } from "../../../operations/status/allow-problems.ts";
import { checkStatus, type StatusSource } from "../../../operations/status/check-status.ts";
import { fetchReports } from "../../../operations/ssh/host-reports.ts";
import { printHistory } from "../../../operations/status/print-diagnoses.ts";
import { printDetails } from "../../../operations/status/print-details.ts";
import { printNotCompared, printStatus } from "../../../operations/status/print-status.ts";
import { headline } from "../../../operations/status/print-verdict.ts";
import { summarySentence } from "../../../operations/status/summarize.ts";
import { verdictOf } from "../../../operations/status/verdict.ts";
import { defaultWidth } from "../../../support/wrap.ts";
import { withStatus } from "../../../operations/status/save-status.ts";
import { judgeCheckout } from "../../../operations/rollout/staleness.ts";
import type { CheckedCluster } from "../../../compiler/model/cluster.ts";
import { statusJson } from "../../../operations/status/status-json.ts";
import {
  isAdvisory,
  openProblems,
  readExcess,
  type ClusterStatus,
  type Problem,
} from "../../../operations/status/status.ts";
import { statusMetrics } from "../../../operations/status/monitoring/status-metrics.ts";
import { printPendingHandovers } from "../../../readers/records/predecessor.ts";
import { printPendingRemovals } from "../../../operations/status/pending-removals.ts";
import { printUnreached, unreachableHosts } from "../../../operations/plan/unreachable-hosts.ts";
import { TextUnknown } from "../../../support/secret.ts";
import { defaultOutputDirectory } from "../../../compiler/workspace/workspace.ts";
import { analyzeWithoutCertificates } from "../analyze-files.ts";
import { checkedOrReported } from "../../../compiler/output/print-diagnostics.ts";
import { locationOf } from "../../../compiler/output/output-location.ts";
import { clusterFileHelp, onlyClusterFile } from "../input-files.ts";
import { withExamples, type CliCommand } from "../command.ts";
import { collectNodes, relayTo } from "../../../operations/ssh/collect.ts";
import { optionalSshSettings, withSshFlags } from "../ssh-flags.ts";
import { openSessions } from "../../../operations/ssh/sessions.ts";
import { readTlsIdentity } from "../hosts/tls-identity.ts";
import { hostsIn } from "../hosts/node-sources.ts";
import { selectedNodes } from "../node-selection.ts";
import { terminalWidth, UsageError, type ExitCode, type Shell, type Stream } from "../../../compiler/shell.ts";
import { formatFlag, repeated, single, withClusterFlags, type Flags } from "../flags.ts";
import { updateState } from "../../../operations/state/update-state.ts";
import { deployedState } from "../../../operations/state/deployed-state.ts";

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
  async run(shell, { operands: [file = onlyClusterFile(shell.folder)], flags: given }): Promise<ExitCode> {
    const hasHistory = given["history"] === true;
    const flags = hasHistory ? { ...given, ssh: true } : given;
    const milliseconds = timeoutIn(flags);
    rejectConflicts(flags);
    const analysis = await analyzeWithoutCertificates(shell, file, flags);
    const { files, targets } = analysis;
    const cluster = checkedOrReported(shell, analysis);
    if (cluster === undefined) return 2;
    const ssh = optionalSshSettings(flags, shell, cluster);
    const sessions = ssh && openSessions(ssh, shell);
    const nodes = selectedNodes(repeated(flags, "node"), analysis);
    const from = single(flags, "from");
    let source: StatusSource = { kind: "ports" };
    if (from !== undefined) source = { kind: "files", collect: () => hostsIn(from, shell, cluster, targets) };
    if (ssh !== undefined && sessions !== undefined) {
      source = {
        kind: "hosts",
        hasJumpHost: ssh.jump !== undefined,
        collect: (selected) => collectNodes(selected, { cluster, targets }, sessions, ssh, shell),
        relayTo: (node) => relayTo(node, sessions, ssh),
        fetchReports: (probed, reached) =>
          fetchReports(probed, { reached, hasHistory, seconds: ssh.deadline }, sessions),
      };
    }
    const probe = (): Promise<AnnotatedStatus> =>
      checkStatus({ cluster, files, nodes, milliseconds, identity: readTlsIdentity(cluster), now: Date.now }, source);
    try {
      if (flags["watch"] === true) return await watchStatus(probe, shell.results);
      const result = await probe();
      if (single(flags, "format") !== "prometheus") {
        // A few selected hosts may have missed the last change.
        const isRepresentative = nodes === undefined || nodes.size > cluster.nodes.length / 2;
        const judged = isRepresentative ? await withStaleness(result, { analysis, cluster, file }, shell) : result;
        return report(judged, shell, file, flags, nodes === undefined ? "cluster" : "nodes");
      }
      shell.results.write(statusMetrics(result.status, Date.now()));
      // Problems are part of the metrics. With exit code 1, `status > new && mv new old` would discard them.
      return 0;
    } catch (error) {
      if (!(error instanceof TextUnknown)) throw error;
      printNeededSecrets(error, analysis, shell.messages);
      return 2;
    } finally {
      await sessions?.close();
    }
  },
};

/** In milliseconds. */
function timeoutIn(flags: Flags): number {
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

/** `scope` is "nodes" if only some nodes were queried. */
function report(
  { status: found, unused }: AnnotatedStatus,
  shell: Shell,
  file: string,
  flags: Flags,
  scope: "cluster" | "nodes",
): ExitCode {
  const { results, messages } = shell;
  if (scope === "cluster") messages.write(printText(unused, messages.palette));
  if (single(flags, "format") === "json") {
    results.write(`${JSON.stringify(statusJson(found), undefined, 2)}\n`);
    messages.write(printNotCompared(found));
  } else {
    const details = scope === "nodes" ? printDetails(found, results.palette) : "";
    const history = found.history === undefined ? "" : printHistory(found.history, results.palette);
    results.write(
      printStatus(found, results.palette, { width: terminalWidth(results, defaultWidth), details: history + details }),
    );
  }
  const output = single(flags, "save");
  // Read after printing the results: a corrupt state file is an error, but must not hide the health of the cluster.
  const deployed = deployedState(shell, output ?? join(dirname(file), defaultOutputDirectory), found.cluster.name);
  messages.write(printUnreached(unreachableHosts(deployed), messages.palette));
  if (found.from === "programs") messages.write(printPendingHandovers(deployed, messages.palette));
  if (found.isStale !== true) messages.write(printPendingRemovals(deployed, found.cluster, messages.palette));
  if (output !== undefined) save(shell, output, file, found);
  return openProblems(found).every(isAdvisory) ? 0 : 1;
}

/** Reports a stale checkout first, because it is the likely cause of any problem that follows. */
async function withStaleness(
  result: AnnotatedStatus,
  { file, ...project }: { readonly analysis: Analysis; readonly cluster: CheckedCluster; readonly file: string },
  shell: Shell,
): Promise<AnnotatedStatus> {
  const facts = result.status.membership;
  if (facts === undefined) return result;
  const output = locationOf(shell, join(dirname(file), defaultOutputDirectory), file);
  const hasProblems = !openProblems(result.status).every(isAdvisory);
  const { stale, warnings } = await judgeCheckout({ ...project, output, facts, hasProblems }, shell);
  for (const line of [stale, ...warnings].filter(Boolean)) shell.messages.write(`${visible(line)}\n\n`);
  return { ...result, status: { ...result.status, isStale: stale !== "" } };
}

function printNeededSecrets({ missing }: TextUnknown, { missingSecrets }: Analysis, messages: Stream): void {
  const needed = missingSecrets.filter(({ name }) => missing.includes(name)).map(({ diagnostic }) => diagnostic);
  messages.write(printText(needed, messages.palette));
  messages.write(`status needs ${needed.length === 1 ? "this secret" : "these secrets"} to authenticate\n`);
}

/** Updates the state file next to the output directory. Secrets are hashed with the key of that directory. */
function save(shell: Shell, output: string, file: string, found: ClusterStatus): void {
  const location = locationOf(shell, output, file);
  const directory = location.root;
  if (!existsSync(`${directory}/${MANIFEST}`) && !existsSync(directory + STATE_SUFFIX)) {
    throw new UsageError(
      `--save ${visible(output)}: not an output directory`,
      "use the directory that `mesosc compile -o` wrote",
    );
  }
  updateState(location, (lines, digestOf) => {
    requireCluster(lines, location.shown, found.cluster.name);
    return withStatus(lines, found, digestOf);
  });
}

/** The number in the message about a counter changes with each sample, while the problem remains the same. */
function identifyProblem(problem: Problem): readonly [key: string, message: string] {
  const { code, message } = describe(problem.diagnostic);
  const excess = readExcess(problem);
  return [excess ? [code, excess.node, excess.service, excess.isPast].join() : message, visible(message)];
}

const watchInterval = 5000;

/** Runs until the user interrupts it. */
async function watchStatus(probe: () => Promise<AnnotatedStatus>, results: Stream): Promise<never> {
  let before: ReadonlyMap<string, string> = new Map();
  let lastVerdict = "";
  for (let isFirst = true; ; isFirst = false) {
    const { status } = await probe();
    const time = new Date().toTimeString().slice(0, 8);
    if (results.terminal === "terminal") {
      // Moves the cursor to the top left and clears the screen.
      const text = printStatus(status, results.palette, { width: terminalWidth(results, defaultWidth) });
      results.write(`\u001b[H\u001b[J${text}\nchecked at ${time}\n`);
    } else {
      const now = new Map(openProblems(status).map(identifyProblem));
      const verdict = headline(verdictOf(status), status);
      const lines = [
        ...(verdict === lastVerdict ? [] : [`${time} ${verdict}\n`]),
        ...[...now].filter(([key]) => !before.has(key)).map(([, problem]) => `${time} ${problem}\n`),
        ...[...before].filter(([key]) => !now.has(key)).map(([, problem]) => `${time} resolved: ${problem}\n`),
      ];
      if (isFirst && now.size === 0) lines.push(`${time} ${summarySentence(status)}\n`);
      results.write(lines.join(""));
      before = now;
      lastVerdict = verdict;
    }
    await setTimeout(watchInterval);
  }
}
