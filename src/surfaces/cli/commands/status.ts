// `mesosc status`: asks the running services whether they are as the cluster file says.
import { existsSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { setTimeout } from "node:timers/promises";
import { Option } from "commander";
import type { Analysis } from "../../../compiler/analysis.ts";
import { describe } from "../../../compiler/diagnostics/describe.ts";
import { printText } from "../../../compiler/diagnostics/formats/text.ts";
import { visible } from "../../../compiler/diagnostics/visible.ts";
import { changeDeployed, readState, requireCluster, type OutputLocation } from "../../../compiler/emit/deployed.ts";
import { DEPLOYED, MANIFEST } from "../../../compiler/emit/output.ts";
import { acceptProblems, type AcceptedStatus } from "../../../operations/live/accept.ts";
import { askCluster } from "../../../operations/live/ask-cluster.ts";
import { inspectMachines } from "../../../operations/live/inspect-machines.ts";
import { printDetails } from "../../../operations/live/print-details.ts";
import { printNotCompared, printStatus, summarySentence } from "../../../operations/live/print-status.ts";
import { withStatus } from "../../../operations/live/save-status.ts";
import { statusJson } from "../../../operations/live/status-json.ts";
import { openProblems, type ClusterStatus } from "../../../operations/live/status.ts";
import type { ClusterRecord } from "../../../compiler/record/record.ts";
import { deployedRecord, lineOfOtherCluster } from "../../../compiler/record/state-file.ts";
import { printUnreached, unreachedMachines } from "../../../compiler/record/unreached.ts";
import { TextUnknown } from "../../../support/secret.ts";
import { usualOutput } from "../../../compiler/workspace/workspace.ts";
import { analyseFile, printFindings } from "../analyse-files.ts";
import { clusterFileHelp, onlyClusterFile } from "../input-files.ts";
import { withExamples, type CliCommand } from "../command.ts";
import { machinesIn } from "../node-sources.ts";
import { selectedNodes } from "../node-selection.ts";
import { UsageError, type ExitCode, type Shell, type Stream } from "../shell.ts";
import { repeatable, repeated, single, withClusterSwitches, type Switches } from "../switches.ts";

export const status: CliCommand = {
  name: "status",
  summary: "Ask the running services whether they are as the cluster file says.",
  configure(command) {
    command
      .argument("[file]", clusterFileHelp)
      .addOption(repeatable("--node <nodes>", "ask only these nodes, and print all that they tell (repeatable)"))
      .option("--from <dir>", "compare files that were collected from the machines instead of asking services")
      .option("--watch", "ask again every 5 seconds: redraw, or print changes if it isn't a terminal")
      .option("--save <dir>", "output directory: remember what runs, for the next plan")
      .addOption(new Option("--timeout <seconds>", "how long to wait for each answer").default("2"))
      .addOption(new Option("--format <format>", "output format").choices(["text", "json"]).default("text"));
    withClusterSwitches(command);
    withExamples(command, {
      "mesosc status cluster.mesos": "ask all services, over the ports in the file",
      "mesosc status cluster.mesos --node slave7": "print all that the services of a node tell",
      "mesosc status cluster.mesos --from nodes/": "find changes by hand in files from `mesosc import --collector`",
      "mesosc status cluster.mesos --watch": "keep it on a screen",
    });
  },
  async run(shell, { operands: [file = onlyClusterFile(shell.folder)], switches }): Promise<ExitCode> {
    const milliseconds = timeoutIn(switches);
    refuseConflicts(switches);
    const analysis = await analyseFile(shell, file, switches);
    const { checked: cluster, files, targets } = analysis;
    if (cluster === undefined) {
      printFindings(shell, analysis);
      return 2;
    }
    const nodes = selectedNodes(repeated(switches, "node"), analysis);
    const from = single(switches, "from");
    const ask = async (): Promise<AcceptedStatus> => {
      if (from === undefined) return acceptProblems(await askCluster(cluster, nodes, milliseconds), files);
      return acceptProblems(inspectMachines(cluster, await machinesIn(from, shell, cluster, targets), nodes), files);
    };
    let answer: AcceptedStatus;
    try {
      if (switches["watch"] === true) return await watchStatus(ask, shell.results);
      answer = await ask();
    } catch (error) {
      if (!(error instanceof TextUnknown)) throw error;
      printNeededSecrets(error, analysis, shell.messages);
      return 2;
    }
    return report(answer, shell, file, switches, nodes === undefined ? "cluster" : "nodes");
  },
};

/** In milliseconds. */
function timeoutIn(switches: Switches): number {
  const milliseconds = 1000 * Number(single(switches, "timeout"));
  if (milliseconds >= 1 && milliseconds <= 600_000) return milliseconds;
  throw new UsageError("--timeout: not a number of seconds up to 600", "use a number such as 5");
}

const conflicts = [
  ["--watch", "--from"],
  ["--watch", "--save"],
  ["--watch", "--format json"],
  ["--from", "--save"],
] as const;

function refuseConflicts(switches: Switches): void {
  const isGiven = {
    "--watch": switches["watch"] === true,
    "--from": "from" in switches,
    "--save": "save" in switches,
    "--format json": single(switches, "format") === "json",
  };
  for (const [first, second] of conflicts) {
    if (isGiven[first] && isGiven[second])
      throw new UsageError(`${first} and ${second} can't be used together`, "remove one of them");
  }
}

/** `scope` says whether all nodes were asked, or only some. */
function report(
  { status: found, unused }: AcceptedStatus,
  shell: Shell,
  file: string,
  switches: Switches,
  scope: "cluster" | "nodes",
): ExitCode {
  const { results, messages } = shell;
  if (scope === "cluster") messages.write(printText(unused, messages.palette));
  if (single(switches, "format") === "json") {
    results.write(`${JSON.stringify(statusJson(found), undefined, 2)}\n`);
    messages.write(printNotCompared(found));
  } else {
    const details = scope === "nodes" ? printDetails(found, results.palette) : "";
    results.write(details + printStatus(found, results.palette));
  }
  const output = single(switches, "save");
  // After the results: a damaged state file is an error, but must not hide the health of the cluster.
  const known = knownMachines(shell, output ?? join(dirname(file), usualOutput), found.cluster.name);
  messages.write(printUnreached(unreachedMachines(known), messages.palette));
  if (output !== undefined) save(shell, output, found);
  return openProblems(found).length > 0 ? 1 : 0;
}

function printNeededSecrets({ missing }: TextUnknown, { missingSecrets }: Analysis, messages: Stream): void {
  const needed = missingSecrets.filter(({ name }) => missing.includes(name)).map(({ diagnostic }) => diagnostic);
  messages.write(printText(needed, messages.palette));
  messages.write(`status needs ${needed.length === 1 ? "this secret" : "these secrets"} to log in\n`);
}

/** The state file beside the output directory. Without --save, it can belong to another cluster file in the same directory. */
function knownMachines(shell: Shell, output: string, cluster: string): ClusterRecord {
  const lines = readState(locationOf(shell, output));
  const own = lineOfOtherCluster(lines, cluster) === undefined ? deployedRecord(lines) : undefined;
  return own ?? { cluster: undefined, nodes: [] };
}

function locationOf({ folder }: Shell, output: string): OutputLocation {
  return { root: resolve(folder, output), shown: output.replace(/(?<=.)\/+$/, "") };
}

/** The state file is next to the output directory, whose key makes the digests of secrets. */
function save(shell: Shell, output: string, found: ClusterStatus): void {
  const location = locationOf(shell, output);
  const directory = location.root;
  if (!existsSync(`${directory}/${MANIFEST}`) && !existsSync(directory + DEPLOYED)) {
    throw new UsageError(
      `--save ${visible(output)}: not an output directory`,
      "use the directory that `mesosc compile -o` wrote",
    );
  }
  changeDeployed(location, (lines, digestOf) => {
    requireCluster(lines, location.shown, found.cluster.name);
    return withStatus(lines, found, digestOf);
  });
}

const pause = 5000;

/** Ends when the user interrupts it. */
async function watchStatus(ask: () => Promise<AcceptedStatus>, results: Stream): Promise<never> {
  let before: ReadonlySet<string> = new Set();
  for (let isFirst = true; ; isFirst = false) {
    const { status } = await ask();
    const time = new Date().toTimeString().slice(0, 8);
    if (results.terminal === "terminal") {
      // Moves to the corner, and clears what is below.
      results.write(`\u001b[H\u001b[J${time}\n\n${printStatus(status, results.palette)}`);
    } else {
      const now = new Set(openProblems(status).map(({ diagnostic }) => visible(describe(diagnostic).message)));
      const lines = [
        ...[...now].filter((problem) => !before.has(problem)).map((problem) => `${time} ${problem}\n`),
        ...[...before].filter((problem) => !now.has(problem)).map((problem) => `${time} solved: ${problem}\n`),
      ];
      if (isFirst && now.size === 0) lines.push(`${time} ${summarySentence(status)}\n`);
      results.write(lines.join(""));
      before = now;
    }
    await setTimeout(pause);
  }
}
