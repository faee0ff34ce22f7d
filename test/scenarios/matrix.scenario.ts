// One life cycle on hosts that aren't copies of the test host: install, deploy, change, status, backup, restore and reboot.
import { cpSync } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, expect, it } from "vitest";
import { closeLabs } from "../e2e/boot/lab.ts";
import type { Node } from "../e2e/boot/node.ts";
import { quickJava } from "../helpers/java.ts";
import { lacks, rollouts } from "../helpers/needs.ts";
import { scaledSeconds } from "../helpers/timeouts.ts";
import { assertFailed, assertSucceeded } from "./harness/assertions.ts";
import { mirror, serveRepository, serveTarballs } from "./harness/blank-hosts.ts";
import { controllerAddress, network } from "./harness/cluster-files.ts";
import { openEnvironment, type Environment } from "./harness/environment.ts";
import { pids, shell, within } from "./harness/hosts.ts";
import { login, operate, type Operator } from "./harness/operator.ts";
import { createLog } from "./harness/report.ts";
import { minimalDebian, type System } from "./harness/roots.ts";
import { configureClients, startWorkload } from "./harness/workload.ts";

const [previous, version] = ["3.9.6", "3.9.7"];

interface Run extends Environment {
  readonly servers: readonly Node[];
  readonly operator: Operator;
  /** Replaces text in the cluster file. */
  edit(before: string | RegExp, after: string): void;
}

/** A booted host can't change its network settings, and ZooKeeper's container uses the host's network. */
async function configureDocker(folder: string, names: readonly string[]): Promise<void> {
  const settings = { bridge: "none", iptables: false, ip6tables: false, "ip-forward": false };
  for (const directory of names.map((name) => join(folder, name, "etc/docker"))) {
    await mkdir(directory, { recursive: true });
    await writeFile(join(directory, "daemon.json"), JSON.stringify(settings));
  }
}

/** Boots three hosts, and writes the cluster file of `init --production` and its certificates. */
async function begin(name: string, os: string, { root, repository }: System, hasDocker = false): Promise<Run> {
  const environment = await openEnvironment(3, createLog(name), { root, hasDocker, install: configureDocker });
  const { checkout, hosts, lab } = environment;
  const servers = [hosts.z1, hosts.z2, hosts.z3];
  await serveRepository(environment, servers, repository);
  await serveTarballs(environment, hasDocker ? [previous, version] : [version]);
  const init = `mesosc init --production --nodes '${network}.[1..3]' --clients ${controllerAddress} -o cluster.mesos`;
  assertSucceeded(await checkout.run(`${init} && mesosc certs`));
  const edit: Run["edit"] = (before, after) => {
    expect(checkout.read("cluster.mesos")).toMatch(before);
    checkout.write("cluster.mesos", checkout.read("cluster.mesos").replace(before, after));
  };
  edit("os = debian12", `os = ${os}`);
  edit(/version += .*/, `version = ${version}  software { mirror = "${mirror}" }`);
  edit("heap = 1GB", "heap = 96MB");
  edit("packaging = tarball", `environment { JAVA_TOOL_OPTIONS = "${quickJava}" }  $&`);
  const [pem, ca] = [checkout.read("secrets/certs/prod/clients/app.pem"), checkout.read("certs/prod/trust.pem")];
  configureClients(lab, { pem, ca });
  return { ...environment, servers, operator: await operate(environment, servers), edit };
}

/** Resolves with the output. */
async function inspect({ checkout }: Run, command: string): Promise<string> {
  const result = await checkout.run(`mesosc ${command} ${login}`, { deadline: 900 });
  assertSucceeded(result, command);
  return result.output;
}

/** Deploys the cluster, unless it is deployed already. The client must lose no write. */
async function completeLifeCycle(run: Run): Promise<void> {
  const { operator, lab, servers } = run;
  assertSucceeded(await operator.mesosc("apply"));
  expect(await inspect(run, "preflight")).not.toMatch(/requirement-unknown|port-filtered/);
  const workload = startWorkload(lab, servers);
  await workload.writes(15);
  run.edit("every = 1h", "every = 2h");
  run.edit("metrics = true", "$&  autopurge.purgeInterval = 12h");
  assertSucceeded(await operator.mesosc("apply"));
  expect(await inspect(run, "status --ssh")).toMatch(/certificate expiry [\d-]+,?\s+in sync/);
  expect(await workload.finish(servers)).toMatchObject({ lost: 0 });

  const [, archive] = /Saved and verified (\S+\.tar)/.exec(await inspect(run, "backups --take")) ?? [];
  await inspect(run, `restore ${archive} --confirm main`);
  const afterRestore = startWorkload(lab, servers);
  await afterRestore.writes(15);
  assertSucceeded(await operator.mesosc("restart --reboot"));
  expect(operator.reboots).toHaveLength(3);
  expect(await afterRestore.finish(servers)).toMatchObject({ lost: 0 });
  expect(await inspect(run, "status --ssh")).toContain("in sync");
}

function lifeCycle(name: string, body: (name: string) => Promise<void>): void {
  it.skipIf(lacks(...rollouts, "debootstrap", "mvn"))(name, { timeout: scaledSeconds(1800) * 1000 }, () => body(name));
}

afterEach(closeLabs);

lifeCycle("minimal Debian 11", async (name) => {
  await completeLifeCycle(await begin(name, "debian11", minimalDebian("bullseye")));
});

lifeCycle("minimal Debian 13", async (name) => {
  await completeLifeCycle(await begin(name, "debian13", minimalDebian("trixie")));
});

lifeCycle("Debian 13 with firewalld", async (name) => {
  const run = await begin(name, "debian13", minimalDebian("trixie", "firewalld"));
  const { operator, servers, hosts } = run;
  const refused = await operator.mesosc("apply");
  assertFailed(refused);
  const [, command = ""] = /firewalld blocks[^]*?`(firewall-cmd [^`]*)`/.exec(refused.output) ?? [];
  expect(command.match(/(?<=--add-port=)\d+/g)).toEqual(["2281", "2888", "3888", "7000"]);
  for (const host of servers) await shell(host, `! type java && test ! -e /etc/zookeeper && ${command}`);
  await completeLifeCycle(run);

  // These hosts also have D-Bus, which inhibitors need.
  const inhibit = "systemd-run --quiet systemd-inhibit --what=shutdown --why=tape sleep 600";
  await shell(hosts.z1, `${inhibit}; until systemd-inhibit --list | grep -q tape; do sleep 0.2; done`);
  const before = await pids(servers);
  const inhibited = await operator.mesosc("restart zk1 --reboot");
  assertFailed(inhibited);
  expect(inhibited.output).toMatch(/inhibit a shutdown[^]*tape/);
  expect(await pids(servers)).toEqual(before);
});

/** Like the official image, it has its installation as the working directory, and runs the server as user 1000. */
const buildImage = `cd /build; mkdir -p root/zookeeper
tar -xzf apache-zookeeper-$1-bin.tar.gz --strip-components=1 -C root/zookeeper
printf '%s\\n' '#!/bin/bash' 'chown -R 1000 "$ZOO_DATA_DIR" "$ZOO_DATA_LOG_DIR"' \\
  'exec setpriv --reuid=1000 --regid=1000 --clear-groups "$@"' >root/entrypoint
chmod -R a+rX root; chmod +x root/entrypoint
tar -c -C / --exclude='usr/bin/docker*' --exclude='usr/bin/c[ot][nr]*' bin lib lib64 etc/alternatives etc/passwd tmp usr/bin usr/lib64 \\
  usr/lib/x86_64-linux-gnu -C /build java -C /build/root zookeeper entrypoint |
  docker import --change 'WORKDIR /zookeeper' --change 'ENV PATH=/zookeeper/bin:/java/bin:/usr/bin ZOO_LOG_DIR=/tmp' \\
    --change 'ENTRYPOINT ["/entrypoint"]' --change 'CMD ["zkServer.sh", "start-foreground"]' - "zookeeper:$1"
rm -r root`;

lifeCycle("Debian 13 with Docker", async (name) => {
  const run = await begin(name, "debian13", minimalDebian("trixie", "docker.io docker-cli docker-compose"), true);
  const { checkout, operator, servers } = run;
  const modules = "java.se,jdk.crypto.ec,jdk.management,jdk.management.agent,jdk.unsupported";
  const gather = `jlink --add-modules ${modules} --output build/java && cp mirror/*/*.tar.gz build`;
  assertSucceeded(await checkout.run(gather));
  for (const host of servers) cpSync(join(checkout.folder, "build"), `${host.proc()}/root/build`, { recursive: true });
  await Promise.all(servers.map((host) => shell(host, buildImage, previous)));
  run.edit("packaging = tarball", "packaging = container");
  run.edit(/version = .*/, `version = ${previous}`);
  run.edit("service { hardening = true }", "");
  const deployed = await operator.mesosc("apply");
  assertSucceeded(deployed);
  expect(deployed.output).toContain("the login user deploy");

  run.edit(`version = ${previous}`, `version = ${version}`);
  const before = await pids(servers);
  const withoutImage = await operator.mesosc("apply");
  assertFailed(withoutImage);
  expect(withoutImage.output).toContain(`zookeeper:${version} can't be pulled`);
  expect(await pids(servers)).toEqual(before);
  await Promise.all(servers.map((host) => shell(host, buildImage, version)));
  await completeLifeCycle(run);
  for (const host of servers) expect(await shell(host, "docker ps --format {{.Image}}")).toBe(`zookeeper:${version}`);

  await shell(run.hosts.z1, "echo tickTime=x >>/etc/zookeeper/conf/zoo.cfg; systemctl restart zookeeper");
  let output = "";
  await within(60, async () =>
    ({ output } = await checkout.run(`mesosc status --ssh ${login}`)).output.includes(" error "),
  );
  expect(output).toMatch(/ error +(?!.*zookeeper-1).*(Invalid|NumberFormat)/);
  const log = await shell(run.hosts.z1, /journalctl .*/.exec(output)?.[0] ?? "false");
  expect(log).toContain("NumberFormatException");
});
