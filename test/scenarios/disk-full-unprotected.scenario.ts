// The log disks of all servers fill up under services that mesosc 0.12 has deployed, and that don't exit at the error.
import { assert } from "vitest";
import { programOf } from "../../bench/release.ts";
import type { Node } from "../e2e/boot/node.ts";
import { leaderOf } from "../e2e/boot/zookeeper.ts";
import { assertFailed, assertSucceeded, assertUntouched, untilServing } from "./harness/assertions.ts";
import { clusterFile } from "./harness/cluster-files.ts";
import { apply } from "./harness/driver.ts";
import type { Environment } from "./harness/environment.ts";
import { pids, shell, waitFor } from "./harness/hosts.ts";
import { scenario, type Scenario } from "./harness/scenario.ts";

const file = clusterFile({ settings: 'dataLogDir = "/srv/log"' });

async function prepare({ checkout, hosts }: Environment): Promise<void> {
  for (const host of [hosts.z1, hosts.z2, hosts.z3])
    await shell(host, "mkdir -p /srv/log && mount -t tmpfs -o size=100m,mode=755 log /srv/log");
  checkout.writeVerbatim();
  checkout.write("prod.mesos", file);
  assertSucceeded(await checkout.run(apply.rollOut("").replace("mesosc", `node '${programOf("0.12.0")}'`)));
}

/** The exit code and the output, on one line. */
async function mesosc({ checkout }: Scenario, args: string): Promise<string> {
  const { exit, output } = await checkout.run(`mesosc ${args} --ssh-config "$SSH_CONFIG"`);
  return `${exit} ${output.replaceAll(/\s+/g, " ")}`;
}

async function untilWriteFails(host: Node): Promise<void> {
  const count = "journalctl -u zookeeper | grep -cE 'FileTxnLog.(commit|append)' || true";
  await waitFor(`a failed write on ${host.name}`, async () => (await shell(host, count)) !== "0");
}

async function fillAndFree(run: Scenario): Promise<void> {
  await Promise.all(run.servers.map((host) => shell(host, "cat /dev/zero >/srv/log/junk || true")));
  for (const host of run.servers) await untilWriteFails(host);
  assert.notMatch(await mesosc(run, "status --ssh"), /mesosc start|full_restart|server exits/);
  await Promise.all(run.servers.map((host) => shell(host, "rm /srv/log/junk")));
  await untilServing(run, run.servers);
  await run.workload.writes(50);
}

for (const repair of ["restart", "apply"]) {
  scenario(`\`${repair}\` saves the writes after a full disk`, { baseline: false, prepare }, async (run) => {
    const before = await pids(run.servers);
    await fillAndFree(run);
    // The text log of z1 no longer shows the failure.
    await shell(run.hosts.z1, "journalctl --rotate && sleep 1 && journalctl --vacuum-time=1s");

    const status = await mesosc(run, "status --ssh");
    assert.match(status, /^1 degraded: ensemble main is serving, but tolerates no failures; z\[1\.\.3\] are at risk/);
    assert.include(status, "z[2..3] the running process has failed to write its transaction log");
    assert.include(status, "run `mesosc restart zookeeper`");
    const refusal = /^[1-9] .*transaction log of zookeeper on z1, z2 and z3 is damaged.*`mesosc restart zookeeper`/;
    assert.match(await mesosc(run, "stop --yes --allow downtime"), refusal);
    assert.match(await mesosc(run, "stop z1 z2 --yes --allow downtime"), refusal);
    assertFailed(await run.checkout.rollOut(file, "--set full_restart=zookeeper"));
    await assertUntouched(run.servers, before);

    if (repair === "restart") assert.match(await mesosc(run, "restart zookeeper --yes"), /^0 /);
    else assertSucceeded(await run.checkout.rollOut(file));
    const repaired = await mesosc(run, "status --ssh");
    assert.include(repaired, "is serving, and tolerates 1 failure");
    assert.notInclude(repaired, "at risk");
    assert.match(await mesosc(run, "stop --yes --allow downtime"), /^0 /);
    assert.match(await mesosc(run, "start --yes"), /^0 /);
    await run.workload.writes(15);
  });
}

scenario("a rolling restart doesn't spread a gap in a log", { baseline: false, prepare }, async (run) => {
  const leader = await leaderOf(run.lab, run.servers);
  const follower = run.servers.find((host) => host !== leader) ?? assert.fail("no follower");
  const pid = await shell(follower, "systemctl show -p MainPID --value zookeeper");
  const limit = `runuser -u zookeeper -- prlimit --pid ${pid} --fsize`;
  // Unlike a full disk, this limit rejects a write as a whole. The log remains readable, but lacks the transactions that were
  // queued, and the pause makes that queue long.
  await shell(follower, `kill -STOP ${pid}; ${limit}=1000:; sleep 3; kill -CONT ${pid}`);
  await untilWriteFails(follower);
  await shell(follower, `${limit}=unlimited:`);
  await untilServing(run, run.servers);
  await run.workload.writes(15);

  const others = run.servers.filter((host) => host !== follower);
  const before = await pids(others);
  const restart = await mesosc(run, "restart zookeeper --yes");
  // Whether a gap arises depends on a race in the server. The final check of the data applies either way.
  if (restart.startsWith("0 ")) return;
  const resync = `--set resync=${follower.name}:zookeeper`;
  assert.include(restart, resync);
  await assertUntouched(others, before);
  assertSucceeded(await run.checkout.rollOut(file, resync));
});
