// The commands in the guides to backups and restores.
import { basename } from "node:path";
import { expect } from "vitest";
import type { Node } from "../e2e/boot/node.ts";
import { zkCli } from "../e2e/boot/zookeeper.ts";
import { follow } from "../helpers/manual.ts";
import { untilServing } from "./harness/assertions.ts";
import { shell } from "./harness/hosts.ts";
import { manualScenario, onHost, prod } from "./harness/reader.ts";
import { readTrees } from "./harness/workload.ts";

const source = prod('backup { to = "/backup/zookeeper"  every = 24h }');
const alone = (host: Node): string => source.replace(/node .*/, `node zk1 at ${host.address}`);
const shownArchive = "prod-main-zk1-20261227T020700Z.tar";

manualScenario("the manual: backups and restores", { hosts: 5 }, async (reader) => {
  const { terminal, edit, run, servers, lab } = reader;
  const { z1, z2, z3, z4, z5 } = reader.hosts;
  async function expectZnodes(hosts: readonly Node[], ...names: readonly string[]): Promise<void> {
    await untilServing(reader, hosts);
    expect(await readTrees(lab, hosts)).toEqual(hosts.map(() => new Set([...names, "zookeeper"])));
  }
  edit(source);
  await run("mesosc apply");
  await zkCli(z1, "create", "/saved");
  await follow("docs/backup.md#take-a-backup-now", onHost(z1));
  const archive = await shell(z1, "ls /backup/zookeeper/*Z.tar");
  expect(await follow("docs/backup.md#list-the-backups", terminal)).toContain(`zk1:${archive}`);
  await follow("docs/backup.md#monitor-the-backups", terminal);

  await zkCli(z1, "create", "/later");
  await follow("docs/restore.md#resync-one-server", terminal);
  await expectZnodes(servers, "saved", "later");

  for (const host of [z2, z3]) await shell(host, "systemctl stop zookeeper; rm -r /var/lib/zookeeper/version-2");
  await follow("docs/restore.md#restore", terminal, { exit: 1 });
  await follow("docs/restore.md#restore-the-ensemble", terminal);
  await expectZnodes(servers, "saved", "later");

  await z3.cut();
  await follow("docs/restore.md#a-server-is-down: mesosc restore", terminal, { values: { ARCHIVE: `zk1:${archive}` } });
  await reader.boot(z3);
  await follow("docs/restore.md#a-server-is-down: mesosc apply", terminal);
  await expectZnodes(servers, "saved");

  await shell(z1, "/etc/mesosc/zookeeper-backup.sh take upgrade");
  const beforeUpgrade = await shell(z1, "ls /backup/zookeeper/*-upgrade.tar");
  await zkCli(z1, "create", "/upgraded");
  await follow("docs/restore.md#undo-a-failed-upgrade", terminal, {
    values: { "/backup/zookeeper/prod-main-zk1-20261227T030000Z-upgrade.tar": beforeUpgrade },
  });
  await expectZnodes(servers, "saved");

  await run("mkdir staging");
  reader.checkout.write("staging/cluster.mesos", alone(z4).replace("cluster prod", "cluster staging"));
  await run("cd staging; mesosc apply");
  await follow("docs/restore.md#clone-to-staging", terminal, {
    values: { "USER@ADDRESS": `root@${z1.address}`, [shownArchive]: basename(archive) },
  });
  await expectZnodes([z4], "saved");

  await Promise.all(servers.map((host) => host.cut()));
  edit(alone(z5));
  await run(`mv prod.tar ${shownArchive}`);
  await follow("docs/restore.md#restore-onto-new-hosts", terminal, {
    values: { "10.0.0.11,10.0.0.12,10.0.0.13": servers.map(({ address }) => address).join() },
  });
  await expectZnodes([z5], "saved");
  await run("mesosc plan --check");
});
