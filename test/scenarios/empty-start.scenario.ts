// Reinstalled hosts look like new ones, and the checkout has no state file. No rollout may start the ensemble empty.
import { readFileSync, writeFileSync } from "node:fs";
import { assert } from "vitest";
import type { Node } from "../e2e/boot/node.ts";
import { assertFailed, assertSucceeded, untilServing } from "./harness/assertions.ts";
import { clusterFile, network } from "./harness/cluster-files.ts";
import type { Environment } from "./harness/environment.ts";
import { isListening, shell } from "./harness/hosts.ts";
import { assertRestored, restore, takeBackup } from "./harness/restores.ts";
import { scenario, type Scenario } from "./harness/scenario.ts";

const settings = 'backup { to = "/srv/backup"  every = 24h }';
const baseline = clusterFile({ settings });
const renamed = clusterFile({ settings, nodes: `node zk[1..3] at ${network}.[1..3]` });
const withoutZ3 = clusterFile({
  settings: `${settings}  ids = { z1: 1, z2: 2, z4: 4 }`,
  nodes: `node z[1,2,4] at ${network}.[1,2,4]`,
});

let blankDisks: string;
const prepare = (environment: Environment): void => void (blankDisks = environment.snapshot());

/** The first host keeps its backup disk. The checkout loses its state file. */
async function reinstall(run: Scenario, hosts: readonly [Node, ...Node[]]): Promise<void> {
  const [first] = hosts;
  await shell(first, "tar -cf /root/disk.tar -C /srv backup");
  const disk = readFileSync(`${first.proc()}/root/root/disk.tar`);
  await Promise.all(run.servers.map((host) => host.cut()));
  for (const host of hosts) run.replaceDisk(host, blankDisks);
  await run.boot(...hosts);
  writeFileSync(`${first.proc()}/root/root/disk.tar`, disk);
  await shell(first, "tar -xf /root/disk.tar -C /srv");
  await run.checkout.run("rm -rf out out.deployed");
}

/** Returns the output. */
async function assertStartsNothing(run: Scenario, file: string, blank: readonly Node[], args = ""): Promise<string> {
  const result = await run.checkout.rollOut(file, args);
  assertFailed(result, "the rollout beside the data");
  assert.isFalse(blank.some(isListening), "a server has started empty");
  return result.output;
}

/** `mesosc restore` without an operand takes the recommended copy. */
const recommended = { archive: "", saved: [], later: [] };

scenario("reinstalled and renamed servers are restored from their backups", { baseline, prepare }, async (run) => {
  const { z1, z2, z3 } = run.hosts;
  const backup = await takeBackup(run, z2);
  await reinstall(run, [z2, z1, z3]);
  await assertStartsNothing(run, baseline, run.servers, "--dry-run");
  const refusal = await assertStartsNothing(run, renamed, run.servers);
  assert.include(refusal, "there are backups of it on zk2");
  assert.include(refusal, "mesosc restore");

  // No record lists the old servers, so the restore asks whether any others remain.
  const first = await restore(run, recommended, renamed);
  assert.notInclude(first.output, "foreign");
  assert.include(first.output, "gone=unknown");
  assertSucceeded(await restore(run, recommended, renamed, "--set gone=unknown"), "the restore");
  await assertRestored(run, run.servers, backup);
});

scenario("the only server with data is brought back, and keeps it", { baseline, prepare, hosts: 4 }, async (run) => {
  const { z1, z2, z3, z4 } = run.hosts;
  await takeBackup(run, z1);
  // From now on, each write needs the vote of z3, so the check at the end can require all of them.
  await shell(z2, "systemctl stop zookeeper");
  await run.workload.writes(30);
  await reinstall(run, [z1, z2]);
  const refusal = await assertStartsNothing(run, baseline, [z1, z2]);
  assert.notMatch(refusal, /remove (the|its) node/);
  assert.include(refusal, "Bring z3 back");
  await assertStartsNothing(run, withoutZ3, [z1, z2, z4]);

  await run.boot(z3);
  assert.include(await assertStartsNothing(run, baseline, [z1, z2]), "mesosc restore");
  const result = await restore(run, recommended, baseline);
  assertSucceeded(result, "the restore");
  assert.include(result.output, "Recommended: z3:");
  await untilServing(run, run.servers);
  await run.workload.writes(15);
});

scenario(
  "start_empty starts reinstalled servers beside their backups",
  { baseline, prepare, mayLoseWrites: true },
  async (run) => {
    const { z1, z2, z3 } = run.hosts;
    const { archive } = await takeBackup(run, z1);
    await run.checkout.run("cp out.deployed state");
    await reinstall(run, [z1, z2, z3]);
    await run.checkout.run("mv state out.deployed");
    assert.include(await assertStartsNothing(run, baseline, run.servers), "start_empty=main");
    const result = await run.checkout.rollOut(baseline, "--set start_empty=main --set full_restart=zookeeper");
    assertSucceeded(result);
    assert.include(result.output, "Its earlier backups on z1 are never pruned");
    await untilServing(run, run.servers);
    const list = await run.checkout.run('mesosc restore prod.mesos --ssh-config "$SSH_CONFIG"');
    assert.include(list.output, archive);
    assert.include(list.output, "backup, different history");
  },
);
