// The commands in the guides to importing, deploying from CI, and deploying with Ansible.
import { copyFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import type { Node } from "../e2e/boot/node.ts";
import { responseOf } from "../e2e/boot/zookeeper.ts";
import { follow } from "../helpers/manual.ts";
import { untilServing } from "./harness/assertions.ts";
import { network } from "./harness/cluster-files.ts";
import { writeOnHost } from "./harness/hosts.ts";
import { unit } from "./harness/launchers.ts";
import { manualScenario, onHost, prod, type Reader } from "./harness/reader.ts";

async function expectLimit({ lab, servers }: Reader, limit: number): Promise<void> {
  for (const host of servers) expect(await responseOf(lab, host, "conf")).toContain(`maxClientCnxns=${limit}\n`);
}

async function startByHand(servers: readonly Node[]): Promise<void> {
  const settings = `tickTime=2000
initLimit=10
syncLimit=5
dataDir=/var/lib/zookeeper
clientPort=2181
maxClientCnxns=70
admin.enableServer=false
4lw.commands.whitelist=*
${servers.map(({ address }, index) => `server.${index + 1}=${address}:2888:3888\n`).join("")}`;
  for (const [index, host] of servers.entries()) {
    await writeOnHost(host, "/etc/zookeeper/conf/zoo.cfg", settings);
    await writeOnHost(host, "/var/lib/zookeeper/myid", `${index + 1}\n`);
    await unit("zookeeper")(host, "/usr/share/zookeeper/bin/zkServer.sh start-foreground", "zookeeper");
  }
}

manualScenario("the manual: import, and deploy from CI", {}, async (reader) => {
  const { terminal, edit, run, servers, checkout, variables } = reader;
  await startByHand(servers);
  await untilServing(reader, servers);

  await follow("docs/adopt.md#1-collect-the-files: mesosc import --collector", terminal);
  await run("mkdir nodes");
  for (const host of servers) {
    await writeOnHost(host, "/root/collect.sh", checkout.read("collect.sh"));
    await follow("docs/adopt.md#1-collect-the-files: mkdir", onHost(host));
    await follow("docs/adopt.md#1-collect-the-files: sudo", onHost(host));
    copyFileSync(`${host.proc()}/root/root/nodes/${host.name}.tar`, join(checkout.folder, `nodes/${host.name}.tar`));
  }
  expect(await follow("docs/adopt.md#1-collect-the-files: mesosc import nodes/", terminal)).toContain("identical");
  await run("rm -r nodes collect.sh cluster.mesos out.deployed");
  const values = { "zk[1..3]": `${network}.[1..3]` };
  const report = await follow("docs/adopt.md#1-collect-the-files: mesosc import --ssh", terminal, { values });
  expect(report).toContain("identical");
  await run(`git init --quiet; git config user.name Operator; git config user.email operator@lab.test
git add cluster.mesos out.deployed; git commit --quiet --message Import`);
  await follow("docs/adopt.md#3-roll-out", terminal);
  await expectLimit(reader, 70);

  /** A job starts with the committed files, and without a login or a terminal. */
  async function merge(limit: number): Promise<void> {
    edit(checkout.read("cluster.mesos").replace(/(?<=maxClientCnxns += )\d+/, String(limit)));
    await run("git commit --quiet --message Change cluster.mesos; git reset --hard; git clean -dfx; rm -rf ~/.ssh");
  }
  const job = (script: string) => terminal(`(${script}\n) </dev/null 2>&1 | cat; exit "\${PIPESTATUS[0]}"`);
  const keyFile = variables["ANSIBLE_PRIVATE_KEY_FILE"] ?? "";
  const knownHosts = await run(
    `ssh-keyscan ${servers.map(({ address }) => address).join(" ")} 2>&- | tee ~/known_hosts`,
  );
  const temporary = (await run("mktemp -d -p ~")).trim();

  await merge(80);
  const key = readFileSync(keyFile, "utf8").trim();
  Object.assign(variables, { SSH_KEY: key, SSH_KNOWN_HOSTS: knownHosts.trim(), RUNNER_TEMP: temporary });
  await follow("docs/pipelines.md#deploy: umask", (script) => job(`cd "$RUNNER_TEMP"\n${script}`));
  await follow("docs/pipelines.md#deploy: mesosc apply cluster.mesos --yes --ssh-config", job);
  await expectLimit(reader, 80);

  await merge(90);
  Object.assign(variables, { SSH_KEY: keyFile, SSH_KNOWN_HOSTS: `${variables["HOME"]}/known_hosts` });
  await follow("docs/pipelines.md#deploy: install", job);
  await follow("docs/pipelines.md#deploy: echo", job);
  await follow("docs/pipelines.md#deploy: mesosc apply cluster.mesos --yes --set", job);
  await expectLimit(reader, 90);
});

manualScenario("the manual: Ansible", { hosts: 5 }, async (reader) => {
  const { terminal, edit, run, checkout, hosts } = reader;
  edit(prod("4lw.commands.whitelist = [srvr, conf]  maxClientCnxns = 70"));
  await follow("docs/ansible.md#deploy-with-ansible", terminal);
  await expectLimit(reader, 70);

  await run("rm -r out out.deployed; sed -i 's/= 70/= 80/' cluster.mesos");
  await follow("docs/ansible.md#deploy-without-a-state-file", terminal);
  await expectLimit(reader, 80);

  for (const [name, host] of Object.entries({ kafka: hosts.z4, solr: hosts.z5 })) {
    const source = prod().replace("cluster prod", `cluster ${name}`);
    checkout.write(`${name}.mesos`, source.replace(/node .*/, `node zk-${name} at ${host.address}`));
    await run(`mesosc compile ${name}.mesos -o ${name}/ --format ansible`);
  }
  const page = readFileSync(join(import.meta.dirname, "../../docs/ansible.md"), "utf8");
  checkout.write("site.yml", /^# site\.yml\n[^`]*/m.exec(page)?.[0] ?? "");
  await follow("docs/ansible.md#multiple-clusters", terminal);
  await untilServing(reader, [hosts.z4, hosts.z5]);
});
