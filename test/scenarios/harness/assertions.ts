// Assertions about rollouts. None of them depends on the wording of a message.
import { assert } from "vitest";
import { scaledSeconds } from "../../helpers/timeouts.ts";
import type { Node } from "../../e2e/boot/node.ts";
import { modeOf } from "../../e2e/boot/zookeeper.ts";
import type { Result } from "./checkout.ts";
import type { Environment } from "./environment.ts";
import { isListening, pids, waitFor, within } from "./hosts.ts";
import type { Scenario } from "./scenario.ts";

/** Enough for the election after a leader's restart. */
const electionSeconds = 10;

export function assertSucceeded({ exit }: Result, subject = "the run"): void {
  assert.equal(exit, 0, `${subject} failed`);
}

export function assertFailed({ exit }: Result, subject = "the run"): void {
  assert.isNumber(exit, `${subject} didn't end in time`);
  assert.notEqual(exit, 0, `${subject} exited with 0`);
}

/** Checks that these hosts still have the PIDs in `before`. */
export async function assertUntouched(hosts: readonly Node[], before: Record<string, string>): Promise<void> {
  const now = await pids(hosts);
  const touched = Object.keys(now).filter((name) => now[name] !== before[name]);
  assert.isEmpty(touched, `stopped or restarted ${touched.join(", ")}`);
}

/** Checks that a majority of the servers ran at all times, and that any downtime was no longer than an election. */
export function assertNoOutage({ workload, servers }: Scenario): void {
  const fewest = workload.fewestRunning();
  assert.isAbove(fewest, servers.length / 2, `only ${fewest} of ${servers.length} servers were running`);
  assert.isBelow(workload.outageSeconds(), scaledSeconds(electionSeconds), "clients had an outage");
}

export async function isServing({ lab }: Environment, host: Node): Promise<boolean> {
  return isListening(host) && !["silent", "not serving"].includes(await modeOf(lab, host));
}

export async function untilServing(environment: Environment, hosts: readonly Node[]): Promise<void> {
  for (const host of hosts) await waitFor(`${host.name} to serve`, () => isServing(environment, host));
}

/** Runs a rollout that must succeed, and leave these hosts healthy. */
export async function assertFinishes(run: Scenario, file: string, args = "", hosts = run.servers): Promise<void> {
  assertSucceeded(await run.checkout.rollOut(file, args), args === "" ? "the run" : `the run with ${args}`);
  for (const host of hosts)
    assert.isTrue(await within(3, () => isServing(run, host)), `${host.name} is unhealthy after a successful run`);
}

/** Runs a rollout that must fail without stopping any of these hosts. */
export async function assertRefuses(run: Scenario, file: string, hosts = run.servers, args = ""): Promise<void> {
  const before = await pids(hosts);
  const result = await run.checkout.rollOut(file, args);
  await assertUntouched(hosts, before);
  assertFailed(result);
}
