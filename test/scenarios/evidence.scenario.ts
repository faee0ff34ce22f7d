// Nothing is reported as fine without evidence: a lost quorum, a host without tar, and a client that a firewall would cut off.
import { assert } from "vitest";
import { quickJava } from "../helpers/java.ts";
import { assertFailed, assertFinishes, assertNoOutage, isServing, untilServing } from "./harness/assertions.ts";
import { clusterFile, controllerAddress, network } from "./harness/cluster-files.ts";
import { shell, waitFor } from "./harness/hosts.ts";
import { scenario, type Scenario } from "./harness/scenario.ts";
import { unwrapped } from "../helpers/status-output.ts";

// The lab gives every service this variable, which `status` would otherwise report as drift.
const baseline = clusterFile({ settings: `environment { JAVA_TOOL_OPTIONS = "${quickJava}" }` });

function admitting(client: string): string {
  return `${baseline.replace("firewall = none", "firewall = nftables")}client app at ${client} { zk = main/app }\n`;
}

async function assertStatus({ checkout }: Scenario, status: number, pattern: RegExp): Promise<void> {
  const { exit, output } = await checkout.run('mesosc status --ssh --ssh-config "$SSH_CONFIG"');
  assert.equal(exit, status, output);
  assert.match(unwrapped(output), pattern);
}

const blockPeers =
  "nft 'table inet peers { chain input { type filter hook input priority 0; tcp dport { 2888, 3888 } reject with tcp reset; }; }'";

scenario("status --ssh reports a lost quorum", { baseline }, async (run) => {
  for (const host of run.servers) await shell(host, blockPeers);
  for (const host of run.servers)
    await waitFor(`${host.name} to lose its quorum`, async () => !(await isServing(run, host)));
  await assertStatus(run, 1, /^down: ensemble main has no quorum[^]*3 of 3 services unhealthy/);
  for (const host of run.servers) await shell(host, "nft delete table inet peers");
  await untilServing(run, run.servers);
  await assertStatus(run, 0, /leader z\d/);
});

scenario("a host without tar is not in sync", { baseline }, async (run) => {
  await shell(run.hosts.z2, 'echo maxClientCnxns=7 >>/etc/zookeeper/conf/zoo.cfg; mv "$(command -v tar)" /root/tar');
  const result = await run.checkout.rollOut(baseline);
  assertFailed(result);
  assert.include(result.output, "tar is missing");
  await assertStatus(run, 1, /z2 .*tar is missing/);
});

scenario("a firewall that would cut off a connected client is refused", { baseline }, async (run) => {
  const result = await run.checkout.rollOut(admitting(`${network}.99`));
  assertFailed(result);
  assert.include(result.output, `would cut off ${controllerAddress}`);
  for (const host of run.servers) assert.notInclude(await shell(host, "nft list tables"), "mesosc");
  await assertFinishes(run, admitting(controllerAddress));
  assertNoOutage(run);
});

const reinstall = `systemctl disable --now zookeeper c-firewall
nft flush ruleset
find /etc/systemd/system -name '*c-firewall*' -delete
rm -rf /var/lib/mesosc /etc/mesosc /var/lib/zookeeper/version-2`;

scenario("a reinstalled host gets its firewall first", { baseline: admitting(controllerAddress) }, async (run) => {
  const { z2 } = run.hosts;
  await shell(z2, reinstall);
  await untilServing(run, [run.hosts.z1, run.hosts.z3]);
  await assertFinishes(run, admitting(controllerAddress), "--set resync=z2");
  // The start guard writes its marker just before the first start.
  await shell(
    z2,
    "cd /var/lib/mesosc; test -e bundle@c-firewall.facts; test zookeeper.data -nt bundle@c-firewall.facts",
  );
});
