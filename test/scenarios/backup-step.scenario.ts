// The backup that precedes a risky change.
import { assert } from "vitest";
import type { Node } from "../e2e/boot/node.ts";
import { assertFailed, assertFinishes, assertNoOutage, assertRefuses, assertSucceeded } from "./harness/assertions.ts";
import { clusterFile, ignorePreflight, nodeRange } from "./harness/cluster-files.ts";
import { firstToStop, shell } from "./harness/hosts.ts";
import { scenario } from "./harness/scenario.ts";
import { openBlankCluster } from "./mesos/cluster.ts";
import { daemonVersions } from "./mesos/cluster-files.ts";
import { mesosScenario } from "./mesos/scenario.ts";

const backup = 'backup { to = "/backup/zoo keeper"  every = 7d }';

/** The checksum and the path of each archive with this reason. */
async function archives(hosts: readonly Node[], reason: string): Promise<string[]> {
  const script = '[ ! -d /backup ] || find /backup -name "*-$1.tar" -exec sha256sum {} +';
  const lists = await Promise.all(hosts.map((host) => shell(host, script, reason)));
  return lists.flatMap((list) => list.split("\n").filter(Boolean));
}

scenario("a membership change adds `backup`, and is killed and repeated", { hosts: 5 }, async (run) => {
  const { z1, z4, z5 } = run.hosts;
  const grown = clusterFile({ nodes: nodeRange("1..5"), settings: backup });
  const job = run.checkout.rollOut(grown);
  await firstToStop(run.servers);
  job.kill();
  await job;
  const all = [...run.servers, z4, z5];
  const before = await archives(all, "membership");
  assert.lengthOf(before, 3, "each old server has one backup");
  await assertFinishes(run, grown, "", all);
  assert.deepEqual(await archives(all, "membership"), before, "the second run kept the backups, and took no others");
  await shell(z1, "/etc/mesosc/zookeeper-backup.sh verify /backup/*/*-membership.tar; ! ls /var/lib/mesosc/*.backups");
  run.verified.push(z4, z5);
});

scenario("without a state file, the backup of a data move fails, and then the move", {}, async (run) => {
  const { z2 } = run.hosts;
  const settings = `${backup}  dataLogDir = "/srv/log"`;
  await run.checkout.run("rm -r out out.deployed");
  await shell(z2, "mkdir /backup; mount -t tmpfs -o size=64k full /backup");
  await assertRefuses(run, clusterFile({ settings }));
  await shell(z2, "umount /backup");

  await run.checkout.run("rm -r out out.deployed");
  const broken = clusterFile({ settings, jvm: 'options = ["-XX:+NoSuchOption"]' });
  const result = await run.checkout.rollOut(broken, ignorePreflight);
  assertFailed(result);
  assert.match(result.output, /mesosc restore 'z1:\/backup\/zoo keeper\/c-main-z1-\w+-data-move.tar'/);
  const before = await archives(run.servers, "data-move");
  await assertFinishes(run, clusterFile({ settings }));
  assert.includeMembers(await archives(run.servers, "data-move"), before);
  assertNoOutage(run);
});

function withMasters(settings: string): string {
  return `cluster c { os = debian12  firewall = none  versions { mesos = ${daemonVersions.mesos} } }
${nodeRange("1..3")}
ensemble main on z1 { jvm { heap = 64MB }  ${backup} }
masters on z* { ${settings} }
`;
}

mesosScenario(
  "the masters save their logs during a data move, and one is resynced",
  { open: (log) => openBlankCluster(log, []) },
  async ({ checkout, masters, hosts: { z2 } }) => {
    const moved = withMasters('work_dir = "/srv/mesos"');
    assertSucceeded(await checkout.rollOut(withMasters("")));
    await shell(z2, "mkdir /backup; mount -t tmpfs -o size=64k full /backup");
    assertFailed(await checkout.rollOut(moved));
    await shell(z2, "systemctl is-active mesos-master; test ! -e /srv/mesos/replicated_log; umount /backup");
    assertSucceeded(await checkout.rollOut(moved));
    for (const host of masters)
      assert.include(await shell(host, "tar -tf /backup/*/c-masters-*-data-move.tar"), "data/replicated_log/CURRENT");
    assertSucceeded(await checkout.rollOut(moved, "--set resync=z2:mesos-master"));
    await shell(z2, "ls /srv/mesos/replicated_log.*/CURRENT");
  },
);
