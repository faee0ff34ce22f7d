// Declares a scenario: deploys its baseline, starts the workload, runs its body, and checks that no write was lost.
import { expect, it } from "vitest";
import { closeLabs } from "../../e2e/boot/lab.ts";
import type { Node } from "../../e2e/boot/node.ts";
import { assertSucceeded, untilServing } from "./assertions.ts";
import { clusterFile } from "./cluster-files.ts";
import { openEnvironment, type Environment } from "./environment.ts";
import { createLog, report } from "./report.ts";
import { startWorkload, type Measurements, type Workload, type WorkloadOptions } from "./workload.ts";
import { lacks, rollouts, type Need } from "../../helpers/needs.ts";

export interface Setup extends WorkloadOptions {
  /** How many hosts are booted; three by default. */
  readonly hosts?: number;
  /** How many of them run a server in the baseline; three by default. */
  readonly servers?: number;
  /** The cluster file that is rolled out first; `false` if `prepare` starts the servers, or none run. */
  readonly baseline?: string | false;
  /** Runs on blank hosts, before the baseline is rolled out. */
  readonly prepare?: (environment: Environment) => Promise<void> | void;
  /** Whether ZooKeeper itself can lose writes in this scenario. The loss is then reported, but is no failure. */
  readonly mayLoseWrites?: boolean;
  /** The programs that the scenario requires, in addition to those of a rollout. */
  readonly needs?: readonly Need[];
}

export interface Scenario extends Environment {
  /** The hosts of the baseline, to which the workload writes. */
  readonly servers: readonly Node[];
  readonly workload: Workload;
  /** The hosts whose data is checked at the end. Initially the servers. */
  readonly verified: Node[];
}

/** The snapshots of deployed baselines, by cluster file. */
const snapshots = new Map<string, string>();

export function scenario(name: string, setup: Setup, body: (scenario: Scenario) => Promise<void>): void {
  it.skipIf(lacks(...rollouts, "mvn", ...(setup.needs ?? [])))(name, async ({ onTestFinished }) => {
    onTestFinished(closeLabs);
    const running = await begin(setup, createLog(name));
    let failure = await body(running).catch((error: unknown) => error);
    const measurements = await running.workload.finish(running.verified).catch((error: unknown) => {
      failure ??= error;
      return undefined;
    });
    failure ??= measurements && dataLoss(measurements, setup);
    report({ name, failure, rollouts: running.rollouts, measurements });
    if (failure instanceof Error) throw failure;
    expect(failure).toBeUndefined();
  });
}

function dataLoss({ lost, acknowledged, faults }: Measurements, { mayLoseWrites = false }: Setup): Error | undefined {
  if (lost === undefined) return new Error("no server serves clients");
  if (acknowledged === 0) return new Error("no write was acknowledged");
  return lost > 0 && !mayLoseWrites
    ? new Error(`acknowledged writes were lost, such as ${faults.values().next().value}`)
    : undefined;
}

async function begin(setup: Setup, log: string): Promise<Scenario> {
  const { hosts = 3, servers: serverCount = 3, baseline = clusterFile(), prepare } = setup;
  const isShared = baseline !== false && prepare === undefined;
  const snapshot = isShared ? snapshots.get(baseline) : undefined;
  const environment = await openEnvironment(hosts, log, { snapshot });
  const servers = Object.values(environment.hosts).slice(0, serverCount);
  await prepare?.(environment);
  if (baseline !== false && snapshot === undefined) {
    await deploy(environment, baseline, servers);
    if (isShared) snapshots.set(baseline, environment.snapshot());
  }
  const isRunning = baseline !== false || prepare !== undefined;
  if (isRunning) await untilServing(environment, servers);
  const workload = startWorkload(environment.lab, servers, setup);
  if (isRunning) await workload.writes(15);
  return { ...environment, servers, workload, verified: [...servers] };
}

async function deploy(environment: Environment, baseline: string, servers: readonly Node[]): Promise<void> {
  assertSucceeded(await environment.checkout.rollOut(baseline), "the rollout of the baseline");
  await untilServing(environment, servers);
  environment.rollouts.length = 0;
}
