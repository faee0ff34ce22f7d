// An upgrade of Debian's package fails, and the backup that it began with is restored on the previous version.
import { copyFileSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { assert, describe, expect, it } from "vitest";
import { nextZooKeeper, unpackedDebianPackage } from "../helpers/debian-packages.ts";
import { lacks, rollouts } from "../helpers/needs.ts";
import { prepareE2eSuite } from "../e2e/boot/e2e-cluster.ts";
import type { Node } from "../e2e/boot/node.ts";
import { leaderOf, responseOf } from "../e2e/boot/zookeeper.ts";
import { assertFailed, assertSucceeded, isServing } from "./harness/assertions.ts";
import { installations } from "./harness/cluster-files.ts";
import { openEnvironment } from "./harness/environment.ts";
import { shell } from "./harness/hosts.ts";
import { createLog } from "./harness/report.ts";
import { assertInSync, assertRestored, currentWrites, laterWrites, restore, withBackups } from "./harness/restores.ts";
import { startWorkload } from "./harness/workload.ts";

const nextVersion = unpackedDebianPackage(nextZooKeeper);

const install = (command: string): string => `--set install.zookeeper='${command}'`;

/** Replaces the JAR files with those in /opt/VERSION, and records the version as dpkg would. */
const installVersion = (version: string): string =>
  install(`cd /usr/share/java && rm zookeeper.jar zookeeper-jute.jar zookeeper-3.*.jar && cp /opt/${version}/*.jar . &&
ln -s zookeeper.jar zookeeper-${version}.jar &&
sed -i "/^Package: .*zookeeper/,/^Version/s/^Version: .*/Version: ${version}-1/" /var/lib/dpkg/status`);

function provideVersion(host: Node, version: string, root: string): void {
  const folder = `${host.proc()}/root/opt/${version}`;
  mkdirSync(folder, { recursive: true });
  for (const jar of ["zookeeper.jar", "zookeeper-jute.jar"])
    copyFileSync(join(root, "usr/share/java", jar), join(folder, jar));
}

/** With Debian's package, the version of ZooKeeper follows from that of the operating system. */
async function recordDebian(hosts: readonly Node[], version: number): Promise<void> {
  const script = `sed -i --follow-symlinks 's/^VERSION_ID=.*/VERSION_ID="${version}"/' /etc/os-release
echo ${version}.0 >/etc/debian_version`;
  for (const host of hosts) await shell(host, script);
}

describe.skipIf(lacks(...rollouts) || nextVersion === undefined)("a restore", () => {
  prepareE2eSuite();

  it("undoes a failed upgrade, from the backup that the upgrade began with", async () => {
    const environment = await openEnvironment(3, createLog("restore-upgrade"));
    const servers = Object.values(environment.hosts).slice(0, 3);
    const file = withBackups(servers, { installation: installations.debian });
    assertSucceeded(await environment.checkout.rollOut(file), "the rollout of the baseline");
    const run = { ...environment, workload: startWorkload(environment.lab, servers, { acls: "shared" }) };
    for (const host of servers) {
      provideVersion(host, "3.8.0", "/");
      provideVersion(host, "3.9.3", nextVersion ?? "");
    }
    // The leader is upgraded last, so the other servers already run the new version when its damaged package fails.
    const broken = await leaderOf(run.lab, servers);
    await shell(broken, ": >/opt/3.9.3/zookeeper-jute.jar");
    const saved = await currentWrites(run, broken);
    await recordDebian(servers, 13);
    const upgrade = await run.checkout.rollOut(file.replace("debian12", "debian13"), installVersion("3.9.3"));
    assertFailed(upgrade, "the upgrade");
    assert.isFalse(await isServing(run, broken), "the damaged package works");
    const [, archive = ""] = /mesosc restore (z\d:\S+-upgrade\.tar)/.exec(upgrade.output) ?? [];
    assert.isNotEmpty(archive, "the summary doesn't say how to restore the backup");

    await recordDebian(servers, 12);
    const backup = { archive, saved, later: await laterWrites(run.workload) };
    assertSucceeded(await restore(run, backup, file, installVersion("3.8.0")));
    await assertRestored(run, servers, backup);
    for (const host of servers) expect(await responseOf(run.lab, host, "srvr")).toContain("version: 3.8.0");
    await assertInSync(run, servers, file);
  });
});
