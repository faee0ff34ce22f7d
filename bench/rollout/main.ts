// Measures apply, the playbook and preflight on hosts in namespaces. Requires root.
import { join, resolve } from "node:path";
import { missingIn, beginRun, endRun, enterRun } from "../../test/helpers/test-run.ts";
import { lacks, rollouts } from "../../test/helpers/needs.ts";
import { previousRelease } from "../release.ts";
import { median, printRatio, printRow } from "../measure.ts";
import { applyDriver, playbookDriver, type Driver } from "./controller.ts";
import { hostCount, measurePreflight, type Times } from "./preflight.ts";
import { measureRestarts, slowRoundTrip, type Restart, type Round } from "./restart.ts";
import { agentCount, measureUnchangedApply, measureUnchangedPlaybook } from "./unchanged-agents.ts";

const project = join(import.meta.dirname, "../..");
const current = resolve(process.env["MESOSC"] ?? join(project, "dist/mesosc.js"));

const inSeconds = (seconds: number): string => `${seconds.toFixed(1)} s`;

function printAmount(name: string, amount: number, limit: number, unit = ""): void {
  printRow(name, `${amount.toFixed(0)}${unit}`, "", `≤ ${limit}${unit}`, amount > limit ? "MISSED" : "");
}

function printRounds(
  name: string,
  rounds: readonly Round[],
  figure: keyof Restart,
  limit?: number,
  peer = "SSH loop",
): void {
  const seconds = (kind: keyof Round): string => `${median(rounds.map((round) => round[kind][figure])).toFixed(2)} s`;
  const ratio = median(rounds.map(({ rollout, baseline }) => rollout[figure] / baseline[figure]));
  printRatio(name, seconds("rollout"), ratio, limit);
  printRow(`  ${peer}`, seconds("baseline"));
}

async function printRestart(name: "apply" | "playbook", driver: Driver, limits: Partial<Restart>): Promise<void> {
  const previous = name === "apply" ? previousRelease() : undefined;
  const { rounds, network } = await measureRestarts(driver, previous && applyDriver(previous.program));
  printRounds(`${name}: rolling restart of 3 servers`, rounds, "duration", limits.duration);
  printRounds(`${name}: longest pause between two writes`, rounds, "pause", limits.pause);
  if (network === undefined) return;
  printRounds(
    "apply: duration, against the last release",
    network.releaseRounds,
    "duration",
    1,
    `mesosc ${previous?.version}`,
  );
  printRounds(`apply: duration with a round trip of ${slowRoundTrip} ms`, network.slowRounds, "duration");
  printAmount("apply: uploaded in the restart", network.bytes / 1000, 800, " KB");
  printAmount("  round trips", network.roundTrips, 36);
}

async function printApplyAgents(): Promise<void> {
  const { rounds, megabytes, bytesPerHost } = await measureUnchangedApply(current);
  const ratio = median(rounds.map(({ apply, ssh }) => apply / ssh));
  const seconds = median(rounds.map(({ apply }) => apply));
  printRatio(`apply: run without changes on ${agentCount} agents`, inSeconds(seconds), ratio, 2);
  printRow("  ssh true, in parallel", inSeconds(median(rounds.map(({ ssh }) => ssh))));
  printAmount("  peak memory of mesosc, Python and ssh", megabytes, 300, " MB");
  printAmount("  uploaded to each host", bytesPerHost / 1000, 80, " KB");
}

async function printAgents(): Promise<void> {
  const previous = previousRelease();
  const before = await measureUnchangedPlaybook(previous.program);
  const now = await measureUnchangedPlaybook(current);
  printRatio(`playbook: run without changes on ${agentCount} agents`, inSeconds(now), now / before, 0.6);
  printRow(`  mesosc ${previous.version}`, inSeconds(before));
}

async function printPreflight(): Promise<void> {
  const rounds = await measurePreflight(current);
  const ratio = median(rounds.map(({ preflight, ssh }) => preflight.elapsed / ssh.elapsed));
  const rows = [
    ["preflight", `preflight on ${hostCount} hosts`, `${ratio.toFixed(2)} ×`],
    ["ssh", "  ssh true, in parallel", ""],
  ] as const;
  for (const [command, title, shownRatio] of rows) {
    const seconds = (kind: keyof Times): string => inSeconds(median(rounds.map((round) => round[command][kind])));
    printRow(title, seconds("elapsed"), shownRatio);
    printRow("    CPU time of the controller", seconds("controller"));
    printRow("    CPU time of all hosts", seconds("hosts"));
  }
}

const parts = {
  "apply-restart": () => printRestart("apply", applyDriver(current), { pause: 1 }),
  "apply-agents": printApplyAgents,
  restart: () => printRestart("playbook", playbookDriver(current), { duration: 2 }),
  agents: printAgents,
  preflight: printPreflight,
};

const selected = process.argv.slice(2);
const unknown = selected.find((name) => !Object.hasOwn(parts, name));
if (unknown !== undefined) {
  console.error(`unknown rollout benchmark "${unknown}": use ${Object.keys(parts).join(", ")}`);
  process.exit(2);
}

const run = beginRun();
process.on("exit", () => endRun(run));
process.on("SIGINT", () => process.exit(130));
enterRun(run);

if (!lacks(...rollouts)) {
  printRow("", "", "ratio", "target");
  for (const [name, print] of Object.entries(parts))
    if (selected.length === 0 || selected.includes(name)) await print();
} else {
  console.log(`Skipped the rollout benchmark, which requires ${missingIn(run).join(", ")}.`);
}
