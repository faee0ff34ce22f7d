// Removing an ensemble, decommissioning a cluster, and declaring it again. The operator only follows the printed advice.
import { assert } from "vitest";
import type { Node } from "../e2e/boot/node.ts";
import { assertFailed, assertFinishes, assertSucceeded, assertUntouched } from "./harness/assertions.ts";
import type { Result } from "./harness/checkout.ts";
import { clusterFile, controllerAddress, nodeRange } from "./harness/cluster-files.ts";
import { defaultTimeout } from "./harness/driver.ts";
import { isListening, pids, shell } from "./harness/hosts.ts";
import { scenario, type Scenario } from "./harness/scenario.ts";
import { readTrees } from "./harness/workload.ts";
import { openBlankCluster } from "./mesos/cluster.ts";
import { daemonVersions } from "./mesos/cluster-files.ts";
import { mesosScenario } from "./mesos/scenario.ts";

function declared(range: string, name = "main", ids = ""): string {
  const file = clusterFile({ nodes: nodeRange(range), settings: `backup { to = "/backup"  every = 7d }  ${ids}` });
  const restricted = file.replace("firewall = none", "firewall = nftables");
  return `${restricted}client app at ${controllerAddress} { zk = main/app }\n`.replaceAll("main", name);
}

const withoutNodes = "cluster c { os = debian12 }\n";
const withoutEnsemble = `${withoutNodes}${nodeRange("1..3")}\n`;

async function countArchives(host: Node): Promise<number> {
  return Number(await shell(host, "{ ls /backup 2>/dev/null || true; } | { grep -c manual.tar || true; }"));
}

/** The advice is a flag to add, or a whole command that ends with that flag. */
function advisedFlag({ output }: Result): string {
  return /(?:add|^ +mesosc apply .*) ((?:--confirm|--set|-e) [\w=]+)/m.exec(output)?.[1] ?? "";
}

/** The plan warns, the first run refuses, and the second one has the flag that the refusal printed. */
async function abandon({ checkout }: Scenario, file: string, hosts: readonly Node[]): Promise<void> {
  const [before, archives] = [await pids(hosts), await Promise.all(hosts.map(countArchives))];
  checkout.write("prod.mesos", file);
  assert.include((await checkout.run("mesosc plan prod.mesos")).output, "abandons the data");
  const refusal = await checkout.rollOut(file);
  assertFailed(refusal);
  await assertUntouched(hosts, before);
  const flag = advisedFlag(refusal);
  let result = await checkout.rollOut(file, flag);
  if (result.output.includes("has paused")) result = await checkout.rollOut(file, `${flag} ${advisedFlag(result)}`);
  assertSucceeded(result);
  assert.include(result.output, "stays in /var/lib/zookeeper/version-2, and its backups in /backup");
  for (const [index, host] of hosts.entries()) {
    assert.isFalse(isListening(host), `${host.name} still serves`);
    assert.isAbove(await countArchives(host), archives[index] ?? 0, `archives on ${host.name}`);
    assert.notMatch(await shell(host, "nft list tables; systemctl list-timers --all"), /mesosc|zookeeper/);
  }
}

async function assertReturned(run: Scenario): Promise<void> {
  const acknowledged = run.workload.acknowledged();
  const trees = await readTrees(run.lab, run.servers);
  assert.lengthOf(trees, 3);
  assert.isEmpty(acknowledged.filter((name) => trees.some((tree) => !tree.has(name))));
  await run.workload.writes(15);
}

const baseline = declared("1..3");

scenario("reinstalled servers without a state file don't start beside their backups", { baseline }, async (run) => {
  const { z1, z3 } = run.hosts;
  await abandon(run, withoutEnsemble, run.servers);
  for (const host of run.servers) await shell(host, "mv /var/lib/mesosc /var/lib/zookeeper/version-2 /root");
  await shell(z3, "rm /backup/*.tar");
  await run.checkout.run("rm -r out out.deployed");
  const review = await run.checkout.rollOut(baseline, "--dry-run");
  assert.include(review.output, "would start without data, but there are backups of it on z1 and z2.");
  assert.isFalse(isListening(z1));
  for (const host of run.servers) await shell(host, "mv /root/mesosc /var/lib; mv /root/version-2 /var/lib/zookeeper");
  await assertFinishes(run, baseline);
  await assertReturned(run);
});

scenario(
  "an ensemble is removed, its cluster is decommissioned, and it returns each time",
  { baseline },
  async (run) => {
    const { z1, z3 } = run.hosts;
    await abandon(run, withoutEnsemble, run.servers);
    await z1.cut();
    await run.boot(z1);
    await run.checkout.run("rm -r out out.deployed");
    await assertFinishes(run, declared("3,1,2"));
    await assertReturned(run);

    await abandon(run, withoutNodes, run.servers);
    assertSucceeded(await run.checkout.rollOut(withoutNodes));
    await shell(z3, "rm -r /var/lib/zookeeper/version-2");
    await assertFinishes(run, baseline, defaultTimeout);
    await assertReturned(run);
  },
);

scenario("a removed ensemble is restored from the backup of any one server", { baseline }, async (run) => {
  await abandon(run, withoutEnsemble, run.servers);
  const last = run.workload.acknowledged().at(-1);
  for (const host of run.servers) await shell(host, `grep -qaF '${last}' /backup/*-manual.tar`);
  for (const host of run.servers) await shell(host, "rm -r /var/lib/zookeeper/version-2");
  for (const host of run.servers.slice(1)) await shell(host, "rm -r /var/lib/mesosc /backup");
  assert.include((await run.checkout.rollOut(baseline)).output, "run `mesosc restore`");
  assertSucceeded(await run.checkout.run('mesosc restore --ssh-config "$SSH_CONFIG" --set tries=120 --confirm main'));
  await assertReturned(run);
});

scenario("an ensemble is renamed and moved, and that is reverted", { hosts: 6, baseline }, async (run) => {
  const allowing = (file: string, reason = "the data isn't needed"): string =>
    file.replaceAll(/^(?:ensemble|client) /gm, `# mesosc: allow state-moved ${reason}\n$&`);
  await abandon(run, allowing(declared("4..6", "other", "ids = { z4: 1, z5: 2, z6: 3 }")), run.servers);
  // This run pauses for the client before it stops `other`, so it needs no name.
  await assertFinishes(run, allowing(baseline, "the old data is still there"));
  await assertReturned(run);
});

function withMasters(masters: string): string {
  return `cluster c { os = debian12  firewall = none  versions { mesos = ${daemonVersions.mesos} } }
${nodeRange("1..4")}
ensemble main on z1 { jvm { heap = 64MB }  backup { to = "/backup"  every = 7d } }
masters on ${masters}
agents on z4
`;
}

mesosScenario(
  "a Mesos cluster is decommissioned, and returns with its registry",
  { open: (log) => openBlankCluster(log, []) },
  async ({ checkout, masters, hosts: { z4 } }) => {
    const logs = (): Promise<string[]> =>
      Promise.all(masters.map((host) => shell(host, "stat -c %i /var/lib/mesos/replicated_log*")));
    assertSucceeded(await checkout.rollOut(withMasters("z[1..3]")));
    const before = await logs();
    assertFailed(await checkout.rollOut(withoutNodes, "--confirm main"));
    assertSucceeded(await checkout.rollOut(withoutNodes, "--confirm main,masters"));
    for (const host of [...masters, z4]) await shell(host, "! systemctl is-active zookeeper mesos-master mesos-slave");
    for (const host of masters)
      assert.include(await shell(host, "tar -tf /backup/c-masters-*-manual.tar"), "data/replicated_log/CURRENT");
    assertFailed(await checkout.rollOut(withMasters("z1")));
    assertSucceeded(await checkout.rollOut(withMasters("z[1..3]")));
    assert.deepEqual(await logs(), before);
  },
);
