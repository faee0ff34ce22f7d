// `mesosc restart`, `stop` and `start`, as a sudo user.
import { assert } from "vitest";
import { quickJava } from "../helpers/java.ts";
import { assertFailed, assertNoOutage, assertSucceeded, assertUntouched, untilServing } from "./harness/assertions.ts";
import { clusterFile, harmlessChange, harmlessSetting, nodeRange } from "./harness/cluster-files.ts";
import { playbook } from "./harness/driver.ts";
import { isListening, pids, shell, waitFor } from "./harness/hosts.ts";
import { scenario } from "./harness/scenario.ts";
import { measure, problemsOf, tasksOf } from "./mesos/cluster.ts";
import { mesosScenario } from "./mesos/scenario.ts";
import { assertPatchedOnce, login, operate, patch } from "./harness/operator.ts";
import { unwrapped } from "../helpers/status-output.ts";

scenario("a rolling reboot, with a pending edit and drift", {}, async (run) => {
  const operator = await operate(run, run.servers);
  const [before, state] = [await pids(run.servers), run.checkout.read("out.deployed")];
  run.checkout.write("prod.mesos", harmlessChange);
  const edited = await shell(run.hosts.z1, "cd /etc/zookeeper/conf; echo maxClientCnxns=99 >>zoo.cfg; cat zoo.cfg");
  const failed = await operator.mesosc("restart --run 'echo E: $((6 * 7)) >&2; exit 100' --reboot");
  assertFailed(failed);
  assert.match(failed.output, /exit status 100.*E: 42/s);
  await assertUntouched(run.servers, before);

  const result = await operator.mesosc(patch);
  assertSucceeded(result);
  await assertPatchedOnce(operator, run.servers);
  assert.equal(operator.reboots.at(-1)?.name, /(z\d) is the leader/.exec(result.output)?.[1]);
  assertSucceeded(await operator.mesosc("restart zookeeper z1"));
  assert.equal(await shell(run.hosts.z1, "cat /etc/zookeeper/conf/zoo.cfg"), edited);
  assert.equal(run.checkout.read("out.deployed"), state);
  assertNoOutage(run);
});

scenario("a rolling reboot is killed, and resumed from another checkout", {}, async (run) => {
  const operator = await operate(run, run.servers);
  const job = operator.mesosc(patch);
  for (const count of [1, 2]) await waitFor("a reboot", () => operator.reboots.length === count);
  job.kill();
  await job;
  const colleague = run.clone("colleague");
  await colleague.run("rm out.deployed");
  assertSucceeded(await operator.mesosc(patch, colleague));
  await assertPatchedOnce(operator, run.servers);
  assert.include((await operator.mesosc(`${patch} --dry-run`)).output, "z1, z2 and z3: run the command, reboot");
  assertNoOutage(run);
});

scenario("a host doesn't return from its reboot", {}, async (run) => {
  const operator = await operate(run, run.servers);
  const before = await pids(run.servers);
  operator.staysOff = true;
  assertFailed(await operator.mesosc(`${patch} --set reboot_timeout=30`));
  const [dead] = operator.reboots;
  assert(dead !== undefined);
  assertFailed(await operator.mesosc(`${patch} --set down=${dead.name}`));
  await assertUntouched(
    run.servers.filter((host) => host !== dead),
    before,
  );
  operator.staysOff = false;
  await run.boot(dead);
  assertSucceeded(await operator.mesosc(patch));
  await assertPatchedOnce(operator, run.servers);
  assertNoOutage(run);
});

// The lab gives every service this variable, which `status` would otherwise report as drift.
const labSettings = `environment { JAVA_TOOL_OPTIONS = "${quickJava}" }  backup { to = "/backup" }`;
const five = (more = ""): string => clusterFile({ nodes: nodeRange("1..5"), settings: `${labSettings}  ${more}` });

scenario(
  "a stopped node stays down across a reboot and rollouts",
  { hosts: 5, servers: 5, baseline: five() },
  async (run) => {
    const { z2 } = run.hosts;
    const [operator, colleague] = [await operate(run, run.servers), run.clone("colleague")];
    assertSucceeded(await operator.mesosc("stop z2 --reason 'new disk, $5'"));
    await z2.stop();
    await run.boot(z2);
    await shell(z2, "systemctl start zookeeper zookeeper-backup");
    assertFailed(await operator.mesosc("stop z3 z4"));
    const status = `mesosc status --ssh ${login}`;
    assert.match(
      unwrapped((await colleague.run(status)).output),
      /stopped by root@.* UTC \(new disk, \$5\).*1 of 5 services stopped\n/s,
    );
    assert.match((await colleague.run(`${status} --format json`)).output, /"reason": ?"new disk, \$5"/);
    for (const options of [{}, { driver: playbook }]) {
      const result = await colleague.rollOut(five(harmlessSetting), "", options);
      assertSucceeded(result);
      assert.match(result.output, /4 of 5 healthy.*z2 was stopped.*Skipped/s);
    }
    assert.isFalse(isListening(z2));
    const started = await operator.mesosc("start z2", colleague);
    assertSucceeded(started);
    assert.include(started.output, "z2 is out of date");
    assertSucceeded(await operator.mesosc("apply", colleague));
    assertSucceeded(await colleague.run(status));
    assertNoOutage(run);
  },
);

const weights = 'group.1 = "1:2:3:4:5"  weight.1 = 2  weight.2 = 2';

scenario("weights decide what a quorum is", { hosts: 5, servers: 5, baseline: five(weights) }, async (run) => {
  const operator = await operate(run, run.servers);
  const changed = five(`${weights}  ${harmlessSetting}`);
  assertSucceeded(await operator.mesosc("stop z1"));
  // z3, z4 and z5 are a majority of the servers, but have only 3 of the 7 votes.
  const before = await pids([run.hosts.z2]);
  for (const command of ["restart zookeeper z2", "stop z2"]) assertFailed(await operator.mesosc(command));
  const refused = await run.checkout.rollOut(changed);
  assertFailed(refused);
  assert.include(unwrapped(refused.output), "a weighted quorum of the other members must be healthy");
  await assertUntouched([run.hosts.z2], before);

  assertSucceeded(await operator.mesosc("start z1"));
  assertSucceeded(await run.checkout.rollOut(changed));
  // z1 and z2 are no majority of the servers, but have 4 of the 7 votes.
  assertSucceeded(await operator.mesosc("stop z3 z4 z5"));
  await run.workload.writes(15);
  assertSucceeded(await operator.mesosc("start z3 z4 z5"));
});

mesosScenario(
  "Mesos with frameworks: a rolling reboot, a full stop and a start",
  { isFinal: true },
  async (cluster) => {
    const hosts = [...cluster.masters, ...cluster.agents];
    const operator = await operate(cluster, hosts);
    // The simulated Chronos has one instance, and runs its job only once.
    assertSucceeded(
      await measure(cluster, () => operator.mesosc(`${patch} --allow downtime --set ignore_lost_tasks=true`)),
    );
    await assertPatchedOnce(operator, hosts);
    assert.isAtLeast(tasksOf(cluster).length, 3);
    assertSucceeded(await operator.mesosc("stop --allow downtime"));
    assert.isEmpty(tasksOf(cluster));
    assertSucceeded(await operator.mesosc("start"));
    await untilServing(cluster, cluster.masters);
    assert.isEmpty(await problemsOf(cluster));
  },
);
