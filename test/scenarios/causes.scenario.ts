// Outages whose log messages suggest a cause that the other servers contradict.
import { join } from "node:path";
import { assert } from "vitest";
import type { Node } from "../e2e/boot/node.ts";
import { leaderOf } from "../e2e/boot/zookeeper.ts";
import { quickJava } from "../helpers/java.ts";
import { assertSucceeded, untilServing } from "./harness/assertions.ts";
import { clusterFile, nodeRange } from "./harness/cluster-files.ts";
import { shell, waitFor, within } from "./harness/hosts.ts";
import { scenario, type Scenario } from "./harness/scenario.ts";
import { killGroup, startInLab } from "./harness/scripts.ts";

const environment = `environment { JAVA_TOOL_OPTIONS = "${quickJava}" }`;
const baseline = clusterFile({ settings: environment });

async function findRoles({ lab, servers }: Scenario): Promise<{ leader: Node; follower: Node }> {
  const leader = await leaderOf(lab, servers);
  return { leader, follower: servers.find((host) => host !== leader) ?? assert.fail("no follower") };
}

function untilLogged(host: Node, text: string): Promise<unknown> {
  const count = `journalctl -u zookeeper | grep -c '${text}' || true`;
  return waitFor(text, async () => (await shell(host, count)) !== "0");
}

/** Waits until the status shows this, and returns it as one line. */
async function statusWith({ checkout }: Scenario, expected: RegExp): Promise<string> {
  let output = "";
  await within(20, async () => {
    const result = await checkout.run('mesosc status --ssh --ssh-config "$SSH_CONFIG"');
    output = result.output.replaceAll(/\s+/g, " ");
    return expected.test(output);
  });
  assert.match(output, expected);
  return output;
}

const ssh = '--ssh-config "$SSH_CONFIG"';
const data = "/var/lib/zookeeper/version-2";

/** Runs the comparison that the status advises for a later epoch. Returns the last zxid of each server's data. */
async function compareData(run: Scenario): Promise<(host: Node) => bigint> {
  const status = await statusWith(run, /is less than accepted epoch/);
  assert.include(status, "cause this server has accepted a later epoch");
  assert.notMatch(status, /new servers|resync=/);
  const command = /compare their data first: `([^`]+)`/.exec(status)?.[1] ?? assert.fail(status);
  const { output } = await run.checkout.run(`${command} ${ssh}`);
  return ({ name }) => BigInt(new RegExp(`(0x\\w+) .* server +${name}:`).exec(output)?.[1] ?? assert.fail(output));
}

const blankHosts = { baseline: false, hosts: 5, servers: 5 } as const;

scenario("the oldest server has accepted a later epoch than its new peers", blankHosts, async (run) => {
  const { z1, z4, z5 } = run.hosts;
  for (const ids of [
    [1, 2, 3],
    [1, 2, 4],
    [1, 4, 5],
  ]) {
    const settings = `${environment}  ids = { ${ids.map((id) => `z${id}: ${id}`).join(", ")} }`;
    assertSucceeded(await run.checkout.rollOut(clusterFile({ nodes: nodeRange(ids.join(",")), settings })));
    await run.workload.writes(15);
  }
  run.verified.splice(0, 5, z1, z4, z5);
  await shell(z1, "systemctl stop zookeeper");
  await untilServing(run, [z4, z5]);
  await run.workload.writes(30);
  await shell(z1, `printf $(($(cat ${data}/acceptedEpoch) + 7)) >${data}/acceptedEpoch; systemctl start zookeeper`);

  const zxidOf = await compareData(run);
  assert.isTrue(zxidOf(z1) < zxidOf(await leaderOf(run.lab, [z4, z5])));
  const topic = await run.checkout.run("mesosc explain resync");
  const resync = /mesosc apply .*/.exec(topic.output)?.[0].replace("NODE:SERVICE", "z1:zookeeper");
  assertSucceeded(await run.checkout.run(`${resync} --yes ${ssh}`));
  await untilServing(run, run.verified);
  assert.include(await shell(z1, `ls ${data}.*`), "acceptedEpoch");
});

scenario("two empty servers have elected a leader without the third", { baseline }, async (run) => {
  const { z1, z2, z3 } = run.hosts;
  // The empty ensemble starts in epoch 1, so the data must be in a later one.
  await shell(await leaderOf(run.lab, run.servers), "systemctl restart zookeeper");
  await untilServing(run, run.servers);
  await run.workload.writes(15);
  // This stands for stopping the clients, whose writes to the empty ensemble would be lost.
  const cut = "table inet cut { chain input { type filter hook input priority 0; iif != lo tcp dport 2181 drop; }; }";
  for (const host of run.servers) await shell(host, `nft '${cut}'`);
  for (const host of run.servers) await shell(host, "systemctl stop zookeeper");
  const empty = `rm -r ${data} /var/lib/mesosc/zookeeper.data; systemctl start zookeeper`;
  for (const host of [z2, z3]) await shell(host, empty);
  await waitFor("epoch 1", async () => (await shell(z2, `cat ${data}/currentEpoch || true`)) === "1");
  await shell(z1, "systemctl start zookeeper");

  const zxidOf = await compareData(run);
  assert.isTrue(zxidOf(z1) > zxidOf(z2) && zxidOf(z1) > zxidOf(z3));
  assertSucceeded(await run.checkout.run(`mesosc restore z1:${data} --confirm main ${ssh}`));
  for (const host of run.servers) await shell(host, `ls -d ${data}.before-restore-* && nft delete table inet cut`);
  await untilServing(run, run.servers);
});

scenario("a follower drops large packets", { baseline }, async (run) => {
  const { leader, follower } = await findRoles(run);
  const rule = `ip saddr ${leader.address} meta length gt 300 drop`;
  await shell(follower, `nft 'table inet cut { chain input { type filter hook input priority 0; ${rule}; }; }'`);
  await shell(follower, "systemctl stop zookeeper");
  await run.workload.writes(50);
  await shell(follower, "systemctl start zookeeper");
  await untilLogged(follower, "Read timed out");
  const status = await statusWith(run, /Read timed out/);
  await shell(follower, "nft delete table inet cut");
  assert.include(status, "cause the connection between this server and the leader loses");
});

scenario("the leader's heap is full", { baseline }, async (run) => {
  const { leader } = await findRoles(run);
  // Only the server to which a client is connected stores its watches.
  const classes = ["zookeeper", "zookeeper-jute", "slf4j-api"].map((jar) => `/usr/share/java/${jar}.jar`).join(":");
  const strain = [join(import.meta.dirname, "scripts/Strain.java"), leader.address, "watches", "1000000"];
  const client = startInLab(run.lab, ["java", "-XX:TieredStopAtLevel=1", "-cp", classes, ...strain]);
  try {
    await untilLogged(leader, "OutOfMemoryError");
  } finally {
    killGroup(client);
  }
  const status = await statusWith(run, /OutOfMemoryError/);
  assert.include(status, "cause the process needs more memory");
  assert.notInclude(status, "Open the port");
});
