// Hosts and services that fail during a rollout.
import { setTimeout as sleep } from "node:timers/promises";
import { assert } from "vitest";
import { scaledSeconds } from "../helpers/timeouts.ts";
import { leaderOf } from "../e2e/boot/zookeeper.ts";
import { assertFailed, assertFinishes, assertNoOutage, assertUntouched, untilServing } from "./harness/assertions.ts";
import { brokenChange, harmlessChange, ignorePreflight } from "./harness/cluster-files.ts";
import { defaultTimeout, playbook } from "./harness/driver.ts";
import { firstToStop, pids, shell, waitFor } from "./harness/hosts.ts";
import { scenario } from "./harness/scenario.ts";

const endSshSessions = `sshd=$(systemctl show -P MainPID ssh-of-the-test)
kill $(cat /proc/$sshd/task/$sshd/children)`;

scenario("an SSH session ends during a broken change", {}, async (run) => {
  const before = await pids(run.servers);
  const job = run.checkout.rollOut(brokenChange, ignorePreflight);
  const { first, others } = await firstToStop(run.servers);
  await shell(first, endSshSessions);
  assertFailed(await job);
  await assertUntouched(others, before);
  await assertFinishes(run, harmlessChange);
  assertNoOutage(run);
});

scenario("Ansible doesn't retry a restart whose SSH session has ended", {}, async (run) => {
  const { z1 } = run.hosts;
  const starts = async (): Promise<number> =>
    Number(await shell(z1, "journalctl -u zookeeper -o cat | grep -c '^Starting zookeeper' || true"));
  const before = await starts();
  const job = run.checkout.run(
    `export ANSIBLE_SSH_RETRIES=3; ${playbook.rollOut("--set restart=zookeeper --node z1")}`,
  );
  await waitFor("the restart", async () => (await starts()) > before);
  await shell(z1, endSshSessions);
  assertFailed(await job);
  await untilServing(run, run.servers);
  assert.equal(await starts(), before + 1);
});

scenario("a follower dies before its turn", {}, async (run) => {
  const leader = await leaderOf(run.lab, run.servers);
  const before = await pids(run.servers);
  const job = run.checkout.rollOut(harmlessChange, `--set pause=${scaledSeconds(5)}`);
  const { first, others } = await firstToStop(run.servers);
  const follower = others.find((host) => host !== leader);
  assert(follower !== undefined && first !== leader, "the leader restarted first");
  await untilServing(run, [first]);
  await follower.cut();
  const result = await job;
  await assertUntouched([leader], before);
  assertFailed(result);
  await run.boot(follower);
  await untilServing(run, [follower]);
  await assertFinishes(run, harmlessChange);
  assertNoOutage(run);
});

scenario("a server stops again after its restart", {}, async (run) => {
  const before = await pids(run.servers);
  const job = run.checkout.rollOut(harmlessChange, `--set pause=${scaledSeconds(8)}`);
  const { first, others } = await firstToStop(run.servers);
  await untilServing(run, [first]);
  // Long enough for the health check to pass, and shorter than the pause.
  await sleep(scaledSeconds(4) * 1000);
  await shell(first, "systemctl stop zookeeper");
  const result = await job;
  await assertUntouched(others, before);
  assertFailed(result);
  await assertFinishes(run, harmlessChange);
  assertNoOutage(run);
});

scenario("a host goes silent during its restart", {}, async (run) => {
  const before = await pids(run.servers);
  const job = run.checkout.rollOut(harmlessChange, "", { deadline: 150 });
  const { first, others } = await firstToStop(run.servers);
  await run.lab.run("ip", "link", "set", `to-${first.name}`, "nomaster");
  const result = await job;
  await run.lab.run("ip", "link", "set", `to-${first.name}`, "master", "bridge");
  assertFailed(result);
  await assertUntouched(others, before);
  await assertFinishes(run, harmlessChange);
  assertNoOutage(run);
});

scenario("Java exits at once with the new options", {}, async (run) => {
  const before = await pids(run.servers);
  const job = run.checkout.rollOut(brokenChange, `${defaultTimeout} ${ignorePreflight}`, { deadline: 45 });
  const { first, others } = await firstToStop(run.servers);
  const result = await job;
  assertFailed(result);
  assert.include(result.output, "Unrecognized VM option", "the output lacks Java's error");
  await assertUntouched(others, before);
  await untilServing(run, [first]);
  assertNoOutage(run);
});
