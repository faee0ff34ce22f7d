// Assertions about rollouts on a Mesos cluster.
import { assert } from "vitest";
import { assertFailed, assertSucceeded } from "../harness/assertions.ts";
import { within } from "../harness/hosts.ts";
import { problemsOf, type Cluster, type Rollout } from "./cluster.ts";

/** Longer than a master or a Marathon with unusable settings survives its election. */
const stableSeconds = 10;

/** Checks that the rollout succeeded, and exited only when the cluster was healthy. */
export function assertCompleted(rollout: Rollout): void {
  assertSucceeded(rollout);
  assert.isEmpty(rollout.problemsAtExit, `at the end of the run, ${rollout.problemsAtExit.join(", ")}`);
}

export function assertKeptTasks({ tasksLost }: Rollout): void {
  assert.equal(tasksLost, 0, "tasks were lost");
}

export function assertHarmless(rollout: Rollout): void {
  assertCompleted(rollout);
  assertKeptTasks(rollout);
}

export async function assertStaysHealthy(cluster: Cluster): Promise<void> {
  let problems: string[] = [];
  await within(stableSeconds, async () => (problems = await problemsOf(cluster)).length > 0);
  assert.isEmpty(problems, `after the run, ${problems.join(", ")}`);
}

/** Checks that a rollout failed, and left a healthy cluster with all its tasks. */
export async function assertFailedSafely(cluster: Cluster, rollout: Rollout): Promise<void> {
  assertFailed(rollout);
  assertKeptTasks(rollout);
  await assertStaysHealthy(cluster);
}
