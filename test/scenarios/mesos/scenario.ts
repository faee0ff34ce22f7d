// Declares Mesos scenarios. They share one booted cluster for as long as it is usable, because a boot takes a minute.
import { appendFileSync, readFileSync, writeFileSync } from "node:fs";
import { afterAll, expect, it } from "vitest";
import { closeLabs } from "../../e2e/boot/lab.ts";
import { appendRow, createLog } from "../harness/report.ts";
import { openBaseline, problemsOf, tasksOf, type Cluster, type Rollout } from "./cluster.ts";
import { lacks, rollouts } from "../../helpers/needs.ts";

export interface Setup {
  /** Boots the scenario's own cluster instead of the shared one. */
  readonly open?: (log: string) => Promise<Cluster>;
  /** Whether other scenarios can't continue with the cluster, even if this one passes. */
  readonly isFinal?: boolean;
}

let shared: Cluster | undefined;

afterAll(discard);

async function discard(): Promise<void> {
  shared = undefined;
  await closeLabs();
}

export function mesosScenario(name: string, setup: Setup, body: (cluster: Cluster) => Promise<void>): void {
  it.skipIf(lacks(...rollouts, "curl"))(name, async () => {
    const log = createLog("current Mesos scenario");
    const cluster = await begin(setup, log).catch((error: unknown) => {
      writeFileSync(createLog(name), readFileSync(log));
      report(`${name} (setup)`, error, []);
      throw error;
    });
    const failure = await body(cluster).catch((error: unknown) => error);
    report(name, failure, cluster.measured);
    await saveLogs(name, cluster, failure !== undefined);
    if (setup.open === undefined && setup.isFinal !== true && (await isReusable(cluster, failure))) shared = cluster;
    if (failure instanceof Error) throw failure;
    expect(failure).toBeUndefined();
  });
}

async function begin({ open }: Setup, log: string): Promise<Cluster> {
  const previous = shared;
  shared = undefined;
  if (open !== undefined || previous === undefined) {
    await discard();
    return (open ?? openBaseline)(log);
  }
  previous.measured.length = 0;
  return previous;
}

/** A scenario that stopped after a failed rollout can leave a change pending. */
async function isReusable(cluster: Cluster, failure: unknown): Promise<boolean> {
  if (failure !== undefined && cluster.measured.some(({ exit }) => exit !== 0)) return false;
  return tasksOf(cluster).length === 4 && (await problemsOf(cluster)).length === 0;
}

function report(name: string, failure: unknown, rollouts: readonly Rollout[]): void {
  const each = (format: (rollout: Rollout) => string): string => rollouts.map(format).join(", ");
  appendRow(
    "mesos.md",
    { name, failure, rollouts },
    {
      duration: each(({ seconds }) => `${seconds.toFixed(0)} s`),
      "tasks lost": each(({ tasksLost, tasksBefore }) => `${tasksLost} of ${tasksBefore}`),
      "no leading master": each(({ leaderSeconds }) => `${leaderSeconds.toFixed(0)} s`),
      "no Marathon API": each(({ marathonSeconds }) => `${marathonSeconds.toFixed(0)} s`),
    },
  );
}

/** Saves the output of the scenario's commands, and after a failure the journals too. */
async function saveLogs(name: string, { log, masters, agents }: Cluster, hasFailed: boolean): Promise<void> {
  writeFileSync(createLog(name), readFileSync(log));
  if (!hasFailed) return;
  const journals = createLog(`${name} journals`);
  for (const host of [...masters, ...agents]) appendFileSync(journals, await host.journal());
}
