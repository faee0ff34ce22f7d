// The commands in the guides to rollouts, status, the firewall and maintenance, on one ensemble.
import { setTimeout as sleep } from "node:timers/promises";
import { assert, expect } from "vitest";
import { follow, type Shell } from "../helpers/manual.ts";
import { untilServing } from "./harness/assertions.ts";
import { controllerAddress, network } from "./harness/cluster-files.ts";
import { isListening, pids, shell, within } from "./harness/hosts.ts";
import { manualScenario, onHost, prod, type Reader } from "./harness/reader.ts";
import { killGroup, scriptCommand, startInLab } from "./harness/scripts.ts";
import { unwrapped } from "../helpers/status-output.ts";

/** The hosts whose server an action restarts. */
async function restartedBy({ servers }: Reader, action: () => Promise<unknown>): Promise<string[]> {
  const before = await pids(servers);
  await action();
  const after = await pids(servers);
  return Object.keys(after).filter((name) => after[name] !== before[name]);
}

const all = ["z1", "z2", "z3"];

manualScenario("the manual: rollouts and the firewall", {}, async (reader) => {
  const { terminal, edit, run, hosts, lab } = reader;
  edit(prod());
  await follow("docs/rollout-failures.md#a-host-isnt-ready", terminal);
  await follow("docs/rollout.md#apply-a-change", terminal);
  expect(await follow("docs/status.md#check-health-and-drift: mesosc status", terminal)).toContain("leader zk");
  expect(await follow("docs/status.md#check-health-and-drift: mesosc status --ssh", terminal)).toContain("in sync");
  await follow("docs/status.md#check-health-and-drift: mesosc status prod.mesos", terminal, {
    values: { "prod.mesos": "cluster.mesos" },
  });

  edit(prod("maxClientCnxns = 100"));
  const canary = () => follow("docs/rollout.md#partial-rollouts: mesosc apply --node", terminal);
  expect(await restartedBy(reader, canary)).toEqual(["z1"]);
  const others = () => follow("docs/rollout.md#partial-rollouts: mesosc apply", terminal);
  expect(await restartedBy(reader, others)).toEqual(["z2", "z3"]);

  for (const host of reader.servers) await shell(host, "systemctl stop zookeeper");
  await follow("docs/rollout-failures.md#full-restart", terminal);
  await untilServing(reader, reader.servers);

  const client = startInLab(lab, [...scriptCommand("hold-connections"), "1", `${hosts.z1.address}:2181`]);
  edit(`${prod("maxClientCnxns = 100", "firewall = nftables")}client app at ${network}.20 { uses = [main] }\n`);
  expect(await within(60, async () => (await shell(hosts.z1, "ss -Htn sport = :2181")) !== "")).toBe(true);
  expect(await terminal("mesosc apply")).toMatchObject({ exit: 1, output: expect.stringContaining(controllerAddress) });
  await follow("docs/firewall.md#connected-clients", terminal, { values: { "10.40.0.7": controllerAddress } });
  killGroup(client);
  const connect = `timeout 3 bash -c ': </dev/tcp/${hosts.z1.address}/2181'`;
  expect((await terminal(connect)).exit).not.toBe(0);
  expect(await follow("docs/firewall.md#if-a-connection-is-blocked", onHost(hosts.z1))).toContain("counter");
  await run(connect);
  await follow("docs/firewall.md#if-a-daemon-doesnt-start", onHost(hosts.z2));
});

manualScenario("the manual: maintenance and replacement", { hosts: 4 }, async (reader) => {
  const { terminal, edit, run, hosts, servers, checkout, variables } = reader;
  edit(prod());
  await run("mesosc apply");
  const rolling = () => follow("docs/maintenance.md#restart-services: mesosc restart zookeeper", terminal);
  expect(await restartedBy(reader, rolling)).toEqual(all);
  const single = () => follow("docs/maintenance.md#restart-services: mesosc restart zookeeper zk2", terminal);
  expect(await restartedBy(reader, single)).toEqual(["z2"]);

  // The lab has no route to the test host's repositories.
  for (const host of servers) await shell(host, "rm -rf /etc/apt/sources.list* /var/lib/apt/lists/*");
  const boots = servers.map(async (host) => {
    // A reboot ends a host's container.
    assert(await within(600, () => host.proc() === undefined), `${host.name} wasn't rebooted`);
    await sleep(2000);
    await reader.boot(host);
  });
  await Promise.all([follow("docs/maintenance.md#patch-and-reboot-the-hosts", terminal), ...boots]);

  await follow("docs/maintenance.md#take-a-node-out-of-service: mesosc stop", terminal);
  const status = await follow("docs/maintenance.md#take-a-node-out-of-service: mesosc status", terminal, { exit: 1 });
  expect(unwrapped(status)).toContain("new disk");
  // The metrics must also be written while the cluster has a problem.
  const cron: Shell = (table) => terminal(table.replace(/^(?:[\d*/]+ +){5}root +/gm, ""));
  await follow("docs/monitoring.md#3-schedule-status", cron, {
    values: {
      "PATH=": `PATH=${variables["HOME"]}/bin:`,
      "/srv/prod": checkout.folder,
      "/var/lib/prometheus/node-exporter": checkout.folder,
    },
  });
  for (const file of ["prod.prom", "prod-hosts.prom"]) expect(checkout.read(file)).toMatch(/^mesosc_.*node="zk2"/m);
  await follow("docs/maintenance.md#take-a-node-out-of-service: mesosc start", terminal);
  expect(servers.filter(isListening)).toEqual(servers);

  await follow("docs/maintenance.md#stop-the-whole-cluster: mesosc stop", terminal);
  expect(servers.filter(isListening)).toEqual([]);
  await follow("docs/maintenance.md#stop-the-whole-cluster: mesosc start", terminal);
  await untilServing(reader, servers);

  await hosts.z2.cut();
  edit(prod("ids = { zk1: 1, zk3: 3, zk4: 4 }").replaceAll("[1..3]", "[1,3,4]"));
  await follow("docs/replace.md#replace-a-dead-server", terminal, { values: { "10.0.0.12": hosts.z2.address } });
  await untilServing(reader, [hosts.z1, hosts.z3, hosts.z4]);
});
