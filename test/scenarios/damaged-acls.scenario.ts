// Forced snapshots damage znodes with new ACLs on the versions that Debian packages (ZOOKEEPER-4846).
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { assert, expect } from "vitest";
import { programOf } from "../../bench/release.ts";
import type { Node } from "../e2e/boot/node.ts";
import { leaderOf } from "../e2e/boot/zookeeper.ts";
import { follow } from "../helpers/manual.ts";
import { assertFinishes, assertNoOutage, assertSucceeded, untilServing } from "./harness/assertions.ts";
import { mirror, serveTarballs } from "./harness/blank-hosts.ts";
import { clusterFile, defaultInstallation, installations } from "./harness/cluster-files.ts";
import { settings, ssh, systemctl } from "./harness/divergence.ts";
import { apply, defaultTimeout } from "./harness/driver.ts";
import type { Environment } from "./harness/environment.ts";
import { shell, writeOnHost } from "./harness/hosts.ts";
import { manualScenario, onHost, prod } from "./harness/reader.ts";
import { scenario } from "./harness/scenario.ts";
import { startWorkload } from "./harness/workload.ts";

const version = "3.9.7";

const withInstallation = (installation: string): string =>
  clusterFile({ installation, settings }).replace("firewall = none", "$&  install = true");

const withoutVersion = withInstallation("");
/** The results of the error's two quick fixes. */
const moved = withInstallation(`packaging = tarball  version = ${version}  software { mirror = "${mirror}" }`);
const kept = withInstallation("forceSnapshotSync = true");

async function deployNewCluster(environment: Environment): Promise<void> {
  const { checkout } = environment;
  await serveTarballs(environment, [version]);
  checkout.writeVerbatim();
  checkout.write("prod.mesos", withoutVersion);
  const isAccepted = (await checkout.run("mesosc check --strict prod.mesos")).exit === 0;
  assertSucceeded(await checkout.rollOut(isAccepted ? withoutVersion : moved, defaultTimeout));
}

scenario(
  "a new cluster that named no version keeps its ACLs through rolling restarts",
  { baseline: false, prepare: deployNewCluster, acls: "new" },
  async ({ checkout }) => {
    for (let count = 0; count < 2; count++)
      assertSucceeded(await checkout.rollOut(checkout.read("prod.mesos"), `${defaultTimeout} --set restart=zookeeper`));
  },
);

async function deployWithOldDefault(environment: Environment): Promise<void> {
  const { checkout } = environment;
  await serveTarballs(environment, [version]);
  checkout.writeVerbatim();
  checkout.write("prod.mesos", withoutVersion);
  assertSucceeded(await checkout.run(apply.rollOut(defaultTimeout).replace("mesosc", `node '${programOf("0.12.0")}'`)));
}

// On the old version, no setting protects new ACLs, so the manual says to pause the clients that create them.
for (const [title, file, acls] of [
  ["moves to the tarball", moved, "new"],
  ["keeps its package", kept, "shared"],
] as const) {
  scenario(
    `a cluster that 0.12.0 deployed from Debian's package ${title}`,
    { baseline: false, prepare: deployWithOldDefault, acls, needs: ["git"] },
    async (run) => {
      await assertFinishes(run, file, defaultTimeout);
      assertNoOutage(run);
      const status = await run.checkout.run(`mesosc status --ssh ${ssh}`);
      expect(status).toMatchObject({ exit: 0, output: expect.stringContaining("in sync") });
    },
  );
}

const page = readFileSync(join(import.meta.dirname, "../../docs/damaged-znodes.md"), "utf8");

/** Gives one znode an ACL number that doesn't exist, and another one a different ACL. */
const damage = `import org.apache.zookeeper.server.*;
public class Damage {
  public static void main(String[] paths) throws Exception {
    var data = new java.io.File("/var/lib/zookeeper");
    var files = new org.apache.zookeeper.server.persistence.FileTxnSnapLog(data, data);
    var database = new ZKDatabase(files);
    database.loadDataBase();
    var acl = DataNode.class.getDeclaredField("acl");
    acl.setAccessible(true);
    acl.set(database.getNode(paths[0]), 1_000_000L);
    database.getDataTree().setACL(paths[1], org.apache.zookeeper.cli.AclParser.parse("world:anyone:ra"), 0);
    files.save(database.getDataTree(), database.getSessionWithTimeOuts(), true);
  }
}`;

const injectDamage = 'runuser -u zookeeper -- java -cp /usr/share/java/zookeeper.jar /var/tmp/Damage.java "$@"';

/** By path, the rest of each line that the manual's program prints. */
async function listAcls(host: Node): Promise<Map<string, string>> {
  await follow("docs/damaged-znodes.md#find-damaged-znodes", onHost(host));
  const lines = (await shell(host, "grep write- ~/acls.txt")).split("\n");
  return new Map(lines.map((line) => [line.slice(0, line.indexOf(" ")), line.slice(line.indexOf(" ") + 1)]));
}

manualScenario("the manual: damaged znodes are found and repaired", {}, async (reader) => {
  const { lab, servers, terminal, edit, run } = reader;
  for (const host of servers)
    await writeOnHost(host, "/var/tmp/Acls.java", /```java\n([^]*?)```/.exec(page)?.[1] ?? "");
  edit(prod().replace(installations[defaultInstallation], installations.debian));
  await run("mesosc apply");
  const workload = startWorkload(lab, servers, { acls: "new" });
  await workload.writes(30);
  await workload.stop();
  // ZooKeeper causes the damage only in a race, so this writes the same result into each server's snapshot.
  const paths = [...(await listAcls(reader.hosts.z1)).keys()];
  const [unreadable = "", wrong = ""] = paths.filter((path) => /^\/tree.*\d$/.test(path));
  await systemctl("stop", ...servers);
  for (const host of servers) await writeOnHost(host, "/var/tmp/Damage.java", damage);
  await Promise.all(servers.map((host) => shell(host, injectDamage, unreadable, wrong)));
  await systemctl("start", ...servers);
  await untilServing(reader, servers);
  for (const host of servers) expect((await listAcls(host)).get(unreadable)).toBe("UNREADABLE");

  const leader = await leaderOf(lab, servers);
  await follow("docs/damaged-znodes.md#repair-unreadable-znodes: mesosc stop", terminal);
  await follow("docs/damaged-znodes.md#repair-unreadable-znodes: sudo", onHost(leader), {
    values: { LOGDIR: "/var/lib/zookeeper", "'ACL'": "world:anyone:cdrwa" },
  });
  await follow("docs/damaged-znodes.md#repair-unreadable-znodes: mesosc restore", terminal, {
    values: { LEADER: leader.name.replace("z", "zk") },
  });
  for (const host of servers) expect([...(await listAcls(host)).values()]).not.toContain("UNREADABLE");

  // Only the client has a record of the right ACLs.
  const { faults } = await workload.finish(servers);
  expect([...faults.keys()]).toContain(wrong);
  for (const [path, fault] of faults) {
    const [, owner = ""] = /instead of "[^"]*" of "([^"]*)"/.exec(fault) ?? assert.fail(fault);
    const acl = `world:anyone:cdrwa${owner === "" ? "" : `,digest:${owner}:hash:r`}`;
    await follow("docs/damaged-znodes.md#correct-a-wrong-acl", onHost(leader), {
      values: { ZNODE: path, "'ACL'": acl },
    });
  }
  expect(await workload.finish(servers)).toMatchObject({ copies: 3, lost: 0 });
});
