// Resyncing one server from the others.
import { assert } from "vitest";
import type { Node } from "../e2e/boot/node.ts";
import { leaderOf } from "../e2e/boot/zookeeper.ts";
import { assertFinishes, assertNoOutage, assertRefuses, assertUntouched } from "./harness/assertions.ts";
import { assertFailed, assertSucceeded, isServing, untilServing } from "./harness/assertions.ts";
import { clusterFile, harmlessChange, nodeRange } from "./harness/cluster-files.ts";
import { pids, shell, within } from "./harness/hosts.ts";
import { scenario, type Scenario } from "./harness/scenario.ts";

/** Overwrites a transaction in the middle of each log, so that its checksum is wrong. */
const damageLogs = `for log in /var/lib/zookeeper/version-2/log.*; do printf damaged | dd of="$log" bs=1 seek=40 conv=notrunc; done`;
const corruptLogs = `systemctl stop zookeeper; ${damageLogs}; systemctl start zookeeper || true`;

async function logsAside(host: Node): Promise<string> {
  return shell(host, "find /var/lib/zookeeper -path '*/version-2.*/log.*'");
}

async function assertResyncs(run: Scenario, host: Node, name: string): Promise<void> {
  const others = run.servers.filter((each) => each !== host);
  const [before, aside] = [await pids(others), await logsAside(host)];
  await assertFinishes(run, clusterFile(), `--set resync=${name}`);
  await assertUntouched(others, before);
  assert.notEqual(await logsAside(host), aside, "no data was moved aside");
}

scenario("a server with a corrupt log is resynced, but not without a majority", {}, async (run) => {
  const { z1, z2, z3 } = run.hosts;
  await shell(z1, corruptLogs);
  assert.isFalse(await within(5, () => isServing(run, z1)), "the server started with its corrupt log");
  await shell(z2, "systemctl stop zookeeper");
  for (const name of ["z1", "z3:zookeeper"]) await assertRefuses(run, clusterFile(), [z3], `--set resync=${name}`);
  assert.isEmpty((await logsAside(z1)) + (await logsAside(z3)), "data was moved without a majority");
  await shell(z2, "systemctl start zookeeper");
  await untilServing(run, [z2, z3]);
  await assertResyncs(run, z1, "z1");
});

scenario("a restart meets a corrupt log, and the operator follows the advice", {}, async (run) => {
  await shell(run.hosts.z2, damageLogs);
  const failed = await run.checkout.rollOut(harmlessChange);
  assertFailed(failed);
  assert.include(failed.output, "CRC check failed");
  await assertFinishes(
    run,
    harmlessChange,
    `--set resync=${/resync=([\w:-]+)/.exec(failed.output)?.[1] ?? assert.fail("no advice")}`,
  );
});

scenario("the healthy leader is resynced, and then a server that hangs", {}, async (run) => {
  const leader = await leaderOf(run.lab, run.servers);
  await assertResyncs(run, leader, `${leader.name}:zookeeper`);
  assertNoOutage(run);
  await shell(leader, "systemctl kill --kill-whom=main --signal=STOP zookeeper");
  await assertResyncs(run, leader, leader.name);
});

scenario("a full restart requires a resync of a waiting server whose data has no ID", {}, async (run) => {
  const { z1, z2, z3 } = run.hosts;
  const chain = `type filter hook input priority 0; ip saddr { ${z2.address}, ${z3.address} } drop;`;
  await shell(z1, `nft 'table inet cut { chain input { ${chain} }; }'`);
  await shell(z1, "rm /var/lib/zookeeper/version-2/mesosc.id; systemctl restart zookeeper");
  await untilServing(run, [z2, z3]);
  const before = await pids(run.servers);
  const refused = await run.checkout.rollOut(clusterFile(), "--set full_restart=zookeeper");
  assertFailed(refused);
  assert.match(refused.output, /lacks\s+their\s+ID[^]*resync=z1/);
  await assertUntouched(run.servers, before);
  await shell(z1, "systemctl stop zookeeper; nft delete table inet cut");
  await assertFinishes(run, clusterFile(), "--set full_restart=zookeeper --set resync=z1");
});

scenario("a full restart doesn't stop a serving server that couldn't start again", {}, async (run) => {
  const { z1, z2, z3 } = run.hosts;
  await shell(z1, "systemctl stop zookeeper");
  await untilServing(run, [z2, z3]);
  await shell(z2, "mv /usr/share/zookeeper/bin/zkServer.sh /root/hidden");
  await assertRefuses(run, clusterFile(), [z2, z3], "--set full_restart=zookeeper");
  await shell(z2, "mv /root/hidden /usr/share/zookeeper/bin/zkServer.sh");
  await assertFinishes(run, clusterFile(), "--set full_restart=zookeeper");
});

/** The workload must not write to that server, so its client port is closed. */
async function makeStandalone(host: Node): Promise<void> {
  const chain = "type filter hook input priority 0; iif != lo tcp dport 2181 reject with tcp reset;";
  await shell(host, `systemctl stop zookeeper; nft 'table inet cut { chain input { ${chain} }; }'`);
  await shell(host, "rm /var/lib/zookeeper/version-2/mesosc.id; sed -i '/^server[.]/d' /etc/zookeeper/conf/zoo.cfg");
  await shell(host, "systemctl start zookeeper");
  const answer = "{ exec 3<>/dev/tcp/127.0.0.1/2181 && echo srvr >&3 && cat <&3; } 2>&1 || true";
  assert.isTrue(await within(60, async () => (await shell(host, `bash -c '${answer}'`)).includes("standalone")));
}

scenario("a stopped server keeps its short list until enough servers follow the leader", { hosts: 4 }, async (run) => {
  const { z1, z2, z3, z4 } = run.hosts;
  const four = clusterFile({ nodes: nodeRange("1..4") }).replace(
    /^ensemble/m,
    "# mesosc: allow ensemble-even temporary\n$&",
  );
  await run.checkout.rollOut(four, "--node z4");
  await makeStandalone(z4);
  await shell(z2, "systemctl stop zookeeper");
  await untilServing(run, [z1, z3]);
  const refused = await run.checkout.rollOut(four, "--set resync=z4:zookeeper --set tries=15");
  assert.match(refused.output, /Too few servers follow the leader/);
  await shell(z2, "systemctl start zookeeper");
  await untilServing(run, [z2]);
  assertSucceeded(await run.checkout.rollOut(four, "--set resync=z4:zookeeper"));
  await shell(z4, "nft delete table inet cut");
});
