// The firewall on booted hosts, with the real nftables. The controller runs the workload and `status`.
import { assert } from "vitest";
import { programOf } from "../../bench/release.ts";
import { quickJava } from "../helpers/java.ts";
import type { Node } from "../e2e/boot/node.ts";
import { assertFailed, assertFinishes, assertSucceeded, assertUntouched, untilServing } from "./harness/assertions.ts";
import { addresses, clusterFile, controllerAddress, network, nodeRange } from "./harness/cluster-files.ts";
import { applyWithoutDowntime, playbook } from "./harness/driver.ts";
import type { Environment } from "./harness/environment.ts";
import { pids, shell, waitFor } from "./harness/hosts.ts";
import { assertRestored, restore, takeOffsiteBackup, withBackups } from "./harness/restores.ts";
import { scenario, type Scenario } from "./harness/scenario.ts";
import { startWorkload } from "./harness/workload.ts";
import { unwrapped } from "../helpers/status-output.ts";

// The lab gives every service this variable, which `status` would otherwise report as drift.
const settings = `environment { JAVA_TOOL_OPTIONS = "${quickJava}" }`;
const unrestricted = clusterFile({ settings });

function withFirewall(file: string, clients = controllerAddress): string {
  return `${file.replace("firewall = none", "firewall = nftables")}client app at ${clients} { zk = main/app }\n`;
}

const three = withFirewall(unrestricted);
const sshConfig = '--ssh-config "$SSH_CONFIG"';

/** The ports of `to` that accept a connection from `from`. */
function openPorts(from: Node, to: Node): Promise<string> {
  const script = 'for port in 22 2181 3888; do ! timeout 3 bash -c ": </dev/tcp/$1/$port" || echo $port; done | xargs';
  return shell(from, script, to.address);
}

async function outputOf({ checkout }: Scenario, command: string, status = 0): Promise<string> {
  const { exit, output } = await checkout.run(command);
  assert.equal(exit, status, `${command}\n${output}`);
  return output;
}

async function assertInSync(run: Scenario): Promise<void> {
  await outputOf(run, `mesosc plan --check && mesosc status && mesosc status --ssh ${sshConfig}`);
}

async function assertNoFirewall(host: Node): Promise<void> {
  assert.notInclude(await shell(host, "nft list tables"), "mesosc");
  assert.isEmpty(await shell(host, "find /etc /run /var/lib/mesosc/b* -name '*c-firewall*' 2>/dev/null || true"));
}

scenario("a firewall is enabled, changed, repaired and removed", { hosts: 4, baseline: unrestricted }, async (run) => {
  const { servers, hosts } = run;
  const { z1, z2, z3, z4: client } = hosts;
  const before = await pids(servers);
  await shell(z3, "nft 'table inet other { chain input { type filter hook input priority 0; tcp dport 99 drop; }; }'");
  const foreign = await shell(z3, "nft list ruleset");

  await assertFinishes(run, withFirewall(unrestricted, `${controllerAddress}, ${addresses.z4}`));
  assert.equal(await openPorts(client, z1), "22 2181");
  assert.match(await openPorts(z2, z1), /3888/);
  await assertFinishes(run, three);
  for (const host of servers) assert.equal(await openPorts(client, host), "22");
  await assertInSync(run);
  assert.include(
    await outputOf(run, `mesosc import --ssh '${network}.[1..3]' ${sshConfig} || true`),
    "firewall = nftables",
  );

  for (const command of ["enable --now", "reload", "restart", "stop"])
    await shell(z1, `systemctl ${command} nftables && /etc/mesosc/c-firewall.sh verify`);

  await shell(z1, "echo invalid >>/etc/mesosc/c-firewall.nft");
  await shell(z2, "systemctl stop c-firewall; nft flush ruleset");
  await shell(z3, "systemctl stop c-firewall; nft add rule inet mesosc-c allowed accept");
  const drift = await outputOf(run, `mesosc status --ssh ${sshConfig}`, 1);
  assert.match(unwrapped(drift), /^z1 +c-firewall .*differs/m);
  assert.match(unwrapped(drift), /^z\[2\.\.3\] +c-firewall .*missing or modified/m);
  await assertFinishes(run, three);
  await assertUntouched(servers, before);

  // z1 boots with nftables.service, and z2 without.
  for (const host of [z1, z2]) {
    await host.stop();
    await run.boot(host);
    await untilServing(run, servers);
    const time = async (unit: string, event: string): Promise<number> =>
      Number(await shell(host, `systemctl show --value -p ExecMain${event}TimestampMonotonic ${unit}`));
    assert.isAbove(await time("c-firewall", "Start"), 0);
    assert.isAtMost(await time("c-firewall", "Start"), await time("zookeeper", "Start"));
  }
  for (const host of servers) assert.equal(await openPorts(client, host), "22");
  await assertInSync(run);

  await assertFinishes(run, unrestricted);
  for (const host of servers) await assertNoFirewall(host);
  assert.equal(await shell(z3, "nft list ruleset"), foreign);
  assert.equal(await openPorts(client, z1), "22 2181 3888");
});

const withClient = withFirewall(unrestricted, `${controllerAddress}, ${addresses.z4}`);

async function deployWithOldRelease({ checkout }: Environment): Promise<void> {
  checkout.writeVerbatim();
  checkout.write("prod.mesos", withClient);
  assertSucceeded(
    await checkout.run(applyWithoutDowntime.rollOut("").replace("mesosc", `node '${programOf("0.12.0")}'`)),
  );
}

scenario(
  "an upgrade from 0.12.0 keeps a client's session, which ends once that client isn't declared",
  { hosts: 4, baseline: false, prepare: deployWithOldRelease, needs: ["git"] },
  async (run) => {
    const { servers, hosts } = run;
    const cli = "/opt/zookeeper/bin/zkCli.sh -server";
    const all = servers.map(({ address }) => address).join();
    // The servers aren't clients of each other.
    const session = (): Promise<string> => shell(hosts.z1, `${cli} 127.0.0.1 stat /session 2>&1 || true`);
    const starts = (): Promise<string[]> =>
      Promise.all(servers.map((host) => shell(host, "journalctl -u zookeeper -o cat | grep -c '^Starting zookeeper'")));
    await shell(hosts.z4, `systemd-run sh -c '{ echo create -e /session; sleep 3600; } | ${cli} ${all}'`);
    await waitFor("the session", async () => (await session()).includes("ephemeralOwner"));
    const before = await starts();

    await assertFinishes(run, withClient);
    assert.deepEqual(
      (await starts()).map(Number),
      before.map((count) => Number(count) + 1),
    );
    await assertInSync(run);
    assert.include(await session(), "ephemeralOwner");

    assertFailed(await run.checkout.rollOut(three));
    await assertFinishes(run, three, `--set ignore_preflight=connected:${addresses.z4}`);
    await waitFor("the end of the session", async () => (await session()).includes("Node does not exist"));
  },
);

scenario("an ensemble behind a firewall grows and shrinks", { hosts: 5, baseline: three }, async (run) => {
  const { z1, z4, z5 } = run.hosts;
  assert.equal(await openPorts(z4, z1), "22");
  await assertFinishes(run, withFirewall(clusterFile({ settings, nodes: nodeRange("1..5") })), "", [
    ...run.servers,
    z4,
    z5,
  ]);
  await assertInSync(run);
  await assertFinishes(run, three);
  await assertInSync(run);
  assert.equal(await openPorts(z4, z1), "22");
  for (const host of [z4, z5]) await assertNoFirewall(host);
});

scenario(
  "a server behind a firewall is replaced, with a reboot in between",
  { hosts: 4, baseline: three },
  async (run) => {
    const { z1, z2, z3, z4 } = run.hosts;
    const nodes = `${nodeRange("1..2")}\nnode z4 at ${addresses.z4}`;
    const file = withFirewall(clusterFile({ settings: `${settings}  ids = { z4: 3 }`, nodes }));
    // Only the playbook can stop after it has opened the ports.
    assertSucceeded(await run.checkout.rollOut(file, "--tags c-firewall", { driver: playbook }));
    assert.include(unwrapped(await outputOf(run, `mesosc status --ssh ${sshConfig} || true`)), "temporary rules");
    await z1.stop();
    await run.boot(z1);
    await untilServing(run, run.servers);
    for (const [from, to] of [
      [z3, z1],
      [z4, z1],
      [z4, z3],
    ] as const)
      assert.match(await openPorts(from, to), /3888/);
    await assertFinishes(run, file, "", [z1, z2, z4]);
    run.verified.splice(2, 1, z4);
    assert.equal(await openPorts(z3, z4), "22");
    await assertNoFirewall(z3);
    await assertInSync(run);
  },
);

scenario("a firewall that cuts the servers off is refused, or undone", { baseline: unrestricted }, async (run) => {
  for (const host of run.servers) {
    const device = `dev $(ip -o address show to ${host.address} | cut -d ' ' -f 2)`;
    await shell(
      host,
      `ip address add $1/32 ${device} && ip route add ${network}.0/29 ${device} src $1`,
      `${host.address}0`,
    );
  }
  await Promise.all(run.servers.map((host) => shell(host, "systemctl restart zookeeper")));
  await untilServing(run, run.servers);
  assertFailed(await run.checkout.rollOut(three));
  for (const host of run.servers) await assertNoFirewall(host);
  const result = await run.checkout.rollOut(three, "--set ignore_preflight=all");
  assertFailed(result);
  assert.include(result.output, "open again");
  await untilServing(run, run.servers);
});

scenario("a backup is restored onto new hosts behind a firewall", { hosts: 6, baseline: false }, async (run) => {
  const { z4, z5, z6, z1 } = run.hosts;
  const old = [z4, z5, z6];
  await assertFinishes(run, withFirewall(withBackups(old)), "", old);
  const workload = startWorkload(run.lab, old);
  const backup = await takeOffsiteBackup({ ...run, workload }, z4);
  await workload.finish(old);
  const file = withFirewall(withBackups(run.servers));
  assertSucceeded(await restore(run, backup, file), "the restore");
  await assertRestored(run, run.servers, backup);
  assert.equal(await openPorts(z4, z1), "22");
  await assertFinishes(run, file);
  await assertNoFirewall(z4);
  await outputOf(run, "mesosc plan --check");
});
