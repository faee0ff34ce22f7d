// Data that is missing, on another disk, or being moved.
import { existsSync, readFileSync } from "node:fs";
import { assert } from "vitest";
import type { Node } from "../e2e/boot/node.ts";
import { assertFailed, assertFinishes, assertNoOutage, assertRefuses, assertUntouched } from "./harness/assertions.ts";
import { isServing, untilServing } from "./harness/assertions.ts";
import {
  addresses,
  clusterFile,
  defaultInstallation,
  ignorePreflight,
  installations,
} from "./harness/cluster-files.ts";
import { pids, shell, waitFor, within, writeOnHost } from "./harness/hosts.ts";
import { scenario, type Setup } from "./harness/scenario.ts";
import { readTrees } from "./harness/workload.ts";

const removeData = `systemctl stop zookeeper
cp -a /var/lib/zookeeper /root/disk
find /var/lib/zookeeper -mindepth 1 -delete`;

const restoreData = `systemctl stop zookeeper
cp -a /root/disk/. /var/lib/zookeeper/
systemctl start zookeeper`;

async function cutPower(hosts: readonly Node[]): Promise<void> {
  await Promise.all(hosts.map((host) => host.cut()));
}

scenario("two servers boot with empty data directories while the third is off", {}, async (run) => {
  const { z1, z2, z3 } = run.hosts;
  await Promise.all([z1, z2].map((host) => shell(host, removeData)));
  await cutPower(run.servers);
  await run.boot(z1, z2);
  const result = await run.checkout.rollOut(clusterFile());
  assert.isFalse(await within(3, () => isServing(run, z1)), "the servers serve an empty tree");
  assertFailed(result);
  const resync = await run.checkout.rollOut(clusterFile(), "--set resync=z1,z2");
  assertFailed(resync, "a resync without a healthy quorum");
  await run.boot(z3);
  await Promise.all([z1, z2].map((host) => shell(host, restoreData)));
  await untilServing(run, run.servers);
  await assertFinishes(run, clusterFile());
});

scenario("one server loses its data and is resynchronized", {}, async (run) => {
  const { z1, z2, z3 } = run.hosts;
  await shell(z1, removeData);
  await z1.cut();
  await run.boot(z1);
  await assertRefuses(run, clusterFile(), [z2, z3]);
  await assertFinishes(run, clusterFile(), "--set resync=z1");
  assertNoOutage(run);
});

const presentDisk = "/srv/disk /mnt/log none bind,nofail 0 0\n";
const missingDisk = "/dev/disk/by-label/missing /mnt/log ext4 nofail 0 0\n";
const withLogDisk = clusterFile({ settings: 'dataLogDir = "/mnt/log/zookeeper"' });

const logDisk: Setup = {
  baseline: withLogDisk,
  async prepare({ hosts: { z1, z2, z3 } }) {
    for (const host of [z1, z2, z3]) {
      await writeOnHost(host, "/etc/fstab", presentDisk);
      await shell(host, "mkdir -p /srv/disk /mnt/log; systemctl daemon-reload; systemctl start mnt-log.mount");
    }
  },
};

scenario("two servers boot without the disk for their transaction logs", logDisk, async (run) => {
  const { z1, z2, z3 } = run.hosts;
  for (const host of [z1, z2]) await writeOnHost(host, "/etc/fstab", missingDisk);
  await cutPower(run.servers);
  await run.boot(z1, z2);
  const started = await within(12, () => isServing(run, z1));
  await run.boot(z3);
  if (started) await within(15, () => isServing(run, z3));
  const result = await run.checkout.rollOut(withLogDisk, ignorePreflight);
  assert.isFalse(started || (await isServing(run, z1)), "the servers started without their disk");
  assertFailed(result);
  for (const host of [z1, z2]) await writeOnHost(host, "/etc/fstab", presentDisk);
  await cutPower([z1, z2]);
  await run.boot(z1, z2);
  await untilServing(run, run.servers);
  await assertFinishes(run, withLogDisk);
});

const single = `node z1 at ${addresses.z1}`;
const singleServer: Setup = { hosts: 1, servers: 1, baseline: clusterFile({ nodes: single }) };

/** Blocks once the data is copied, which pauses the host between the copy and the new configuration. */
const blockingTar = `#!/bin/sh
if ls /srv/zk/version-2/log.* >/dev/null 2>&1; then touch /run/blocked; sleep 600; fi
exec /usr/bin/tar "$@"
`;

scenario("the power fails while the data directory moves", singleServer, async (run) => {
  const { z1 } = run.hosts;
  const moved = clusterFile({ nodes: single, settings: 'dataDir = "/srv/zk"' });
  await writeOnHost(z1, "/run/tar", blockingTar);
  // The link dangles after the next boot.
  await shell(z1, "chmod +x /run/tar; ln -s /run/tar /usr/local/bin/tar");
  const job = run.checkout.rollOut(moved);
  const root = `${z1.proc()}/root`;
  const isConfigured = (): boolean => readFileSync(`${root}/etc/zookeeper/conf_example/zoo.cfg`).includes("/srv/zk");
  await waitFor("the copy of the data", () => existsSync(`${root}/run/blocked`) || isConfigured());
  await z1.cut();
  assertFailed(await job, "the interrupted run");
  await run.boot(z1);
  if (await within(10, () => isServing(run, z1))) await run.workload.writes(30);
  await assertFinishes(run, moved);
});

const secondEnsemble = `ensemble kafka on z* {
  ${installations[defaultInstallation]}
  clientPort = 2182  peerPort = 2889  electionPort = 3889  admin.enableServer = false
  jvm { heap = 64MB }
}
`;

const nestedLogs = { baseline: clusterFile({ settings: 'user = zookeeper  log_dir = "/var/lib/zookeeper/logs"' }) };

scenario("a server's user replaces its log directory with a link", nestedLogs, async (run) => {
  const { z1 } = run.hosts;
  const asUser = "cd /var/lib/zookeeper && mv logs logs.old && ln -s /etc/canary.d logs && pkill java";
  await shell(z1, 'mkdir -m 755 /etc/canary.d && runuser -u zookeeper -- sh -c "$1"', asUser);
  await waitFor("the guard's message", async () => (await z1.journal("zookeeper")).includes("doesn't follow"));
  await untilServing(run, run.servers);
  assert.equal(await shell(z1, "stat -c '%U %a' /etc/canary.d"), "root 755");
});

scenario("an ensemble that is declared above a running one doesn't get its data", {}, async (run) => {
  const before = await pids(run.servers);
  const refusal = await run.checkout.rollOut(clusterFile().replace("ensemble main", `${secondEnsemble}$&`));
  assertFailed(refusal);
  assert.include(refusal.output, "declare ensemble kafka after ensemble main");
  await assertUntouched(run.servers, before);

  await assertFinishes(run, clusterFile() + secondEnsemble);
  const acknowledged = run.workload.acknowledged();
  assert.isNotEmpty(acknowledged);
  for (const tree of await readTrees(run.lab, run.servers))
    assert.isEmpty(acknowledged.filter((name) => !tree.has(name)));
  const count = "/usr/share/zookeeper/bin/zkCli.sh -server localhost:2182 ls / 2>/dev/null | grep '^\\['";
  assert.equal((await shell(run.hosts.z1, count)).trim(), "[zookeeper]");
});
