// The commands in the Mesos guides, and the Mesos starter of `init`, with the simulators.
import { rmSync } from "node:fs";
import { expect } from "vitest";
import { leadingMaster, masterState, registeredAgent } from "../e2e/boot/mesos.ts";
import { installPackages } from "../e2e/boot/packages.ts";
import { mainProcess } from "../e2e/boot/services.ts";
import { follow } from "../helpers/manual.ts";
import { library } from "../integration/simulators/install.ts";
import { clusterdVersion } from "../integration/simulators/real-daemons.ts";
import { serveTarballs } from "./harness/blank-hosts.ts";
import { controllerAddress, installations, network } from "./harness/cluster-files.ts";
import { shell, waitFor } from "./harness/hosts.ts";
import { labVariable, manualScenario } from "./harness/reader.ts";

const versions = { mesos: "1.10.0", marathon: "1.9.109", chronos: "3.0.2" };

const source = `cluster prod { os = debian12  firewall = none  versions { mesos = ${versions.mesos}  marathon = ${versions.marathon} } }
node m[1..3] at ${network}.[1..3]
node a[1..2] at ${network}.[4..5]
ensemble main on m* { ${installations.tarball}  jvm { heap = 64MB }  environment { ${labVariable} } }
masters on m*
agents on a* { launcher = posix  resources { cpus = 2  mem = 1GB  disk = 1GB } }
framework marathon on m1 { user = root  jvm { heap = 256MB }  mesos_user = root }
`;

const install = (folder: string, names: readonly string[]) => installPackages(folder, names, versions);

manualScenario("the manual: Mesos", { hosts: 5, install }, async (reader) => {
  const { terminal, edit, run, servers, lab, variables } = reader;
  const { z1, z4, z5 } = reader.hosts;
  edit(source);
  await follow("docs/mesos/deploy.md#deploy: mesosc apply", terminal);
  await follow("docs/mesos/deploy.md#deploy: mesosc status", terminal);

  const processes = () =>
    Promise.all([mainProcess(z1, "mesos-master"), mainProcess(z1, "marathon"), mainProcess(z4, "mesos-slave")]);
  const before = await processes();
  await follow("docs/mesos/operate.md#after-a-restore-of-zookeeper", terminal);
  expect((await processes()).filter((pid, index) => pid === before[index])).toEqual([]);

  const upgraded = source.replace(versions.mesos, "1.11.0");
  edit(upgraded);
  variables["install"] = `sed -i 's/"mesos":"${versions.mesos}"/"mesos":"1.11.0"/' ${library}/settings.json`;
  await follow("docs/mesos/operate.md#upgrade-mesos-and-its-frameworks: mesosc apply", terminal);
  expect(await run(`curl -s ${z1.address}:5050/version ${z5.address}:5051/version`)).toMatch(/1\.11\.0.*1\.11\.0/s);

  const leader = await leadingMaster(lab, servers);
  const id = await registeredAgent(lab, z5);
  const drain = JSON.stringify({ type: "DRAIN_AGENT", drain_agent: { agent_id: { value: id } } });
  await run(`curl -fsS ${leader.address}:5050/api/v1 -H 'Content-Type: application/json' -d '${drain}'`);
  const isDrained = async () => (await run(`curl -fsS ${leader.address}:5050/slaves`)).includes("DRAINED");
  await waitFor("the drain", isDrained);
  await follow("docs/mesos/operate.md#drain-an-agent: curl", terminal, {
    values: { "m1:": `${leader.address}:`, '"ID"': `"${id}"` },
  });
  expect(await isDrained()).toBe(false);

  edit(upgraded.replace(/node a.*/, `node a1 at ${z4.address}`));
  await follow("docs/mesos/operate.md#drain-an-agent: mesosc apply", terminal);
  expect((await masterState(lab, leader))?.slaves.map(({ hostname }) => hostname)).toEqual([z4.address]);
});

async function installClusterd(folder: string, names: readonly string[]): Promise<void> {
  await installPackages(folder, names, { ...versions, mesos: clusterdVersion }, "system");
  // This script simulates the frameworks. With it on the PATH, `status` reports that ZooKeeper runs a different Java.
  for (const name of names) rmSync(`${folder}/${name}/usr/local/bin/java`, { force: true });
}

manualScenario("the Mesos starter of init", { hosts: 4, install: installClusterd }, async (reader) => {
  const { checkout, edit, run, servers, lab } = reader;
  await run(`mesosc init --nodes '${network}.[1..4]' --clients ${controllerAddress} -o cluster.mesos`);
  const starter = checkout.read("cluster.mesos");
  edit(starter.replace("packaging = tarball", `environment { ${labVariable} }  $&`));

  // The starter leaves the installation of ZooKeeper to its user.
  const [, zooKeeper = ""] = /^ +version += (.*)/m.exec(starter) ?? [];
  await serveTarballs(reader, [zooKeeper]);
  for (const { address } of servers)
    await run(`cat mirror/*/*.tar.gz | ssh ${address} sudo tar -xzf - --no-same-owner -C /opt`);

  expect(await run("mesosc check")).toContain("no problems found");
  await run("mesosc compile -o out/\nmesosc apply --sudo");
  await registeredAgent(lab, reader.hosts.z4);

  // The firewall is loaded by now, and must admit both ways to check the cluster.
  await run("mesosc status");
  expect(await run("mesosc status --ssh --sudo")).toContain("all 7 services are in sync");
  for (const host of [...servers, reader.hosts.z4]) {
    expect(await shell(host, "nft list tables")).toContain("mesosc-example");
    expect(await shell(host, "ls -A /var/log/mesos 2>/dev/null || true")).toBe("");
  }
  expect(await shell(await leadingMaster(lab, servers), "journalctl --unit=mesos-master")).toContain("Elected");
});
