// Measures the playbook and preflight on hosts in namespaces. Requires root.
import { join, resolve } from "node:path";
import { missingIn, beginRun, endRun, enterRun } from "../../test/helpers/test-run.ts";
import { lacks, rollouts } from "../../test/helpers/needs.ts";
import { previousRelease } from "../release.mjs";
import { median, printRatio, printRow } from "../measure.mjs";
import { hostCount, measurePreflight, type Times } from "./preflight.ts";
import { measureRestarts } from "./restart.ts";
import { agentCount, measureUnchangedAgents } from "./unchanged-agents.ts";

const project = join(import.meta.dirname, "../..");
const current = resolve(process.env["MESOSC"] ?? join(project, "dist/mesosc.js"));
const restartLimit = 2;

const inSeconds = (seconds: number): string => `${seconds.toFixed(1)} s`;

async function printRestart(): Promise<void> {
  const rounds = await measureRestarts(current);
  const ratio = median(rounds.map(({ playbook, loop }) => playbook / loop));
  const seconds = median(rounds.map(({ playbook }) => playbook));
  printRatio("rolling restart of 3 servers", inSeconds(seconds), ratio, restartLimit);
  printRow("  SSH loop", inSeconds(median(rounds.map(({ loop }) => loop))));
}

async function printAgents(): Promise<void> {
  const previous = previousRelease();
  const before = await measureUnchangedAgents(previous.program);
  const now = await measureUnchangedAgents(current);
  printRow(`run without changes on ${agentCount} agents`, inSeconds(now), `${(now / before).toFixed(2)} ×`);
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

const parts = { restart: printRestart, agents: printAgents, preflight: printPreflight };

const [part] = process.argv.slice(2);
if (part !== undefined && !Object.hasOwn(parts, part)) {
  console.error(`unknown rollout benchmark "${part}": use ${Object.keys(parts).join(", ")}`);
  process.exit(2);
}

const run = beginRun();
process.on("exit", () => endRun(run));
process.on("SIGINT", () => process.exit(130));
enterRun(run);

if (!lacks(...rollouts)) {
  printRow("", "", "ratio", "target");
  for (const [name, print] of Object.entries(parts)) if (part === undefined || part === name) await print();
} else {
  console.log(`Skipped the rollout benchmark, which requires ${missingIn(run).join(", ")}.`);
}
