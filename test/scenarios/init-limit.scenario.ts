// An ensemble whose data has outgrown `initLimit` isn't restarted until the limit is raised.
import { assert, expect, it } from "vitest";
import { closeLabs } from "../e2e/boot/lab.ts";
import { leaderOf } from "../e2e/boot/zookeeper.ts";
import { lacks, rollouts } from "../helpers/needs.ts";
import { scaledSeconds } from "../helpers/timeouts.ts";
import { assertSucceeded, assertUntouched } from "./harness/assertions.ts";
import type { Result } from "./harness/checkout.ts";
import { clusterFile, harmlessSetting, installations } from "./harness/cluster-files.ts";
import { defaultTimeout } from "./harness/driver.ts";
import { openEnvironment } from "./harness/environment.ts";
import { pids } from "./harness/hosts.ts";
import { createLog, report } from "./harness/report.ts";
import { scriptCommand } from "./harness/scripts.ts";
import { startWorkload } from "./harness/workload.ts";

const options = { timeout: scaledSeconds(1500) * 1000 };

const withSettings = (settings: string): string =>
  clusterFile({ installation: installations.debian, settings: `syncLimit = 3  ${settings}` }).replace("64MB", "768MB");

it.skipIf(lacks(...rollouts))("a rollout that raises initLimit follows a refusal", options, async (test) => {
  test.onTestFinished(closeLabs);
  const { lab, hosts, checkout, rollouts: runs } = await openEnvironment(3, createLog(test.task.name));
  const servers = [hosts.z1, hosts.z2, hosts.z3];
  const mesosc = (args: string): Promise<Result> => checkout.run(`mesosc ${args} --ssh-config "$SSH_CONFIG"`);
  const adviceIn = ({ exit, output }: Result, expectedExit: Result["exit"]): string => {
    assert.equal(exit, expectedExit, output);
    return /set\s+`(initLimit\s+=\s+\d+)`/.exec(output)?.[1]?.replaceAll(/\s+/g, " ") ?? assert.fail(output);
  };
  assertSucceeded(await checkout.rollOut(withSettings("initLimit = 3"), defaultTimeout));
  const { status, stderr } = await lab.run(...scriptCommand("values"), `${hosts.z1.address}:2181`, "fill");
  assert.equal(status, 0, stderr);

  // Nothing keeps a follower from returning.
  const follower = (await leaderOf(lab, servers)) === hosts.z1 ? "z2" : "z1";
  assertSucceeded(await mesosc(`stop ${follower} --yes`));
  // Its data is only in its log, so the size is unknown while it is stopped.
  const start = await mesosc(`start ${follower} --yes`);
  assertSucceeded(start);
  expect(start.output).toMatch(/can't check that `initLimit`/);

  const before = await pids(servers);
  adviceIn(await mesosc("preflight"), 1);
  adviceIn(await mesosc("restart --yes"), 1);
  const refusal = await checkout.rollOut(withSettings(`initLimit = 3  ${harmlessSetting}`), defaultTimeout);
  expect(refusal.exit).not.toBe(0);
  const advice = adviceIn(refusal, refusal.exit);
  await assertUntouched(servers, before);

  const workload = startWorkload(lab, servers, { acls: "shared" });
  assertSucceeded(await checkout.rollOut(withSettings(`${advice}  ${harmlessSetting}`), defaultTimeout));
  const measurements = await workload.finish(servers);
  report({ name: test.task.name, failure: undefined, rollouts: runs, measurements });
  expect(measurements.acknowledged).toBeGreaterThan(0);
  expect(measurements.lost).toBe(0);
});
