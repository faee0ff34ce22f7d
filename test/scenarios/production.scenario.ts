// From blank hosts to a production ensemble in three commands, as a sudo user, followed by routine work.
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, assert, expect, it } from "vitest";
import { quickJava } from "../helpers/java.ts";
import { scaledSeconds } from "../helpers/timeouts.ts";
import { lacks, rollouts } from "../helpers/needs.ts";
import { closeLabs } from "../e2e/boot/lab.ts";
import { makeNetwork } from "../e2e/boot/node.ts";
import { assertSucceeded } from "./harness/assertions.ts";
import { mirror, removeSoftware, serveRepository, serveTarballs } from "./harness/blank-hosts.ts";
import type { Result } from "./harness/checkout.ts";
import { controllerAddress, network } from "./harness/cluster-files.ts";
import { driver, playbook } from "./harness/driver.ts";
import { openEnvironment } from "./harness/environment.ts";
import { pids, shell, within } from "./harness/hosts.ts";
import { createLog, report } from "./harness/report.ts";
import { configureClients, startWorkload } from "./harness/workload.ts";
import { unwrapped } from "../helpers/status-output.ts";

const name = "three commands to production";
const [previous, version] = ["3.9.6", "3.9.7"];
const home = `apache-zookeeper-${version}-bin`;
const nodes = `${network}.[1..3]`;
const others = { prometheus: `${network}.20`, stranger: `${network}.21` };
const ssh = 'ssh -F "$SSH_CONFIG"';
const sshConfig = '--ssh-config "$SSH_CONFIG"';
const rollout =
  driver === playbook
    ? "mesosc compile -o out/ --format ansible && ANSIBLE_REMOTE_TMP=/tmp ansible-playbook -i out/inventory.yml out/rollout.yml"
    : `mesosc apply --yes ${sshConfig}`;

/** The lab gives every service JAVA_TOOL_OPTIONS, which `status` would otherwise report as drift. */
function forLab(starter: string): string {
  return starter
    .replace("sudo = true", "user = deploy  sudo = true")
    .replace(/version += .*/, `version = ${version}  software { mirror = "${mirror}" }`)
    .replace("heap = 1GB", "heap = 96MB")
    .replace("packaging = tarball", `environment { JAVA_TOOL_OPTIONS = "${quickJava}" }  $&`);
}

/** Runs `apply` on a terminal, answers its question, and records it for `scriptreplay`. */
function recordedApply(file: string): string {
  return `export -f mesosc; unset NO_COLOR; rm -f "${file}"
{ until grep -qsE 'y/N|Script done' "${file}"; do sleep 1; done; echo y; until grep -q 'Script done' "${file}"; do sleep 1; done; } |
SHELL=/bin/bash TERM=xterm script -qefT "${file}.timing" -c 'stty cols 110 rows 40; mesosc apply ${sshConfig}' "${file}"`;
}

afterAll(closeLabs);

it.skipIf(lacks(...rollouts))(name, { timeout: scaledSeconds(2400) * 1000 }, async () => {
  const environment = await openEnvironment(3, createLog(name));
  const { lab, hosts, checkout, log } = environment;
  const servers = [hosts.z1, hosts.z2, hosts.z3];
  async function outputOf(command: string): Promise<string> {
    const { exit, output } = await checkout.run(`set -e\n${command}`);
    expect.soft(exit, `${command}\n${output}`).toBe(0);
    return output;
  }
  async function deploy(command = rollout): Promise<Result> {
    const result = await checkout.run(command, { deadline: 900 });
    assertSucceeded(result);
    return result;
  }
  async function measure(title: string, change: () => Promise<Result>): Promise<void> {
    const workload = startWorkload(lab, servers);
    await workload.writes(15);
    const result = await change();
    const measurements = await workload.finish(servers);
    assert.equal(measurements.lost, 0, `${title} lost writes`);
    assert.isAtLeast(workload.fewestRunning(), 2);
    report({ name: title, failure: undefined, rollouts: [result], measurements });
  }
  await serveRepository(environment, servers);
  await serveTarballs(environment, [previous, version]);
  await Promise.all(servers.map(removeSoftware));
  for (const [other, address] of Object.entries(others)) await makeNetwork(lab, other, address);

  await outputOf(
    `mesosc init --production --nodes '${nodes}' --clients ${controllerAddress} ${others.prometheus} -o cluster.mesos`,
  );
  const clusterFile = forLab(checkout.read("cluster.mesos"));
  checkout.write("cluster.mesos", clusterFile.replace(version, previous));
  await outputOf("mesosc certs");
  await deploy(driver === playbook ? rollout : recordedApply(`${log}.terminal`));
  expect.soft((await deploy()).output).toContain("No changes");
  configureClients(lab, {
    pem: checkout.read("secrets/certs/prod/clients/app.pem"),
    ca: checkout.read("certs/prod/trust.pem"),
  });

  const state = async () => [await pids(servers), await Promise.all(servers.map((host) => shell(host, "ls -A /opt")))];
  const untouched = await state();
  checkout.write("cluster.mesos", clusterFile.replace("mirror =", `sha512 = "${"0".repeat(128)}"  mirror =`));
  const refused = await checkout.run(rollout);
  expect.soft(refused.exit).not.toBe(0);
  expect.soft(refused.output).toContain("differs from `sha512`");
  expect.soft(await state()).toEqual(untouched);

  checkout.write("cluster.mesos", clusterFile);
  await outputOf("mesosc check --strict; mesosc plan");
  await measure("an upgrade that installs its tarball", deploy);
  for (const host of servers) await shell(host, `test -x /opt/apache-zookeeper-${previous}-bin/bin/zkServer.sh`);

  expect.soft(unwrapped(await outputOf("mesosc status"))).toMatch(/leader zk\d, certificate expiry .* in sync/);
  expect.soft(unwrapped(await outputOf(`mesosc status --ssh ${sshConfig}`))).toMatch(/certificate expiry .* in sync/);
  await outputOf("mesosc plan --check");

  const scrapeConfig = await outputOf("mesosc client-config --for prometheus");
  for (const { address } of servers) {
    expect.soft(scrapeConfig).toContain(`${address}:7000`);
    await outputOf(`ip netns exec prometheus curl -fsS http://${address}:7000/metrics | grep ^znode_count`);
    const scan = `for port in 22 2281 3888 7000; do timeout 3 bash -c ": </dev/tcp/${address}/$port" && echo $port; done`;
    expect.soft(await outputOf(`ip netns exec stranger bash -c '${scan}' 2>/dev/null | xargs`)).toBe("22\n");
  }

  const session = await outputOf(`mesosc client-config --for operators >connect.sh
cp certs/prod/trust.pem ca.pem; cp secrets/certs/prod/clients/operators.pem client.pem
export PATH=$PWD/${home}/bin:$PATH ZOOCFGDIR=$PWD/out/zk1/etc/zookeeper/conf JAVA_TOOL_OPTIONS="${quickJava}"
printf '%s\\n' 'create /greeting hello' whoami quit | sh connect.sh`);
  expect.soft(session).toContain("Created /greeting");
  expect.soft(session).toContain("x509: CN=operators");

  const backUp = "systemctl start zookeeper-backup; journalctl -u zookeeper-backup; grep -rl /greeting /backup";
  await outputOf(`${ssh} ${hosts.z1.address} '${backUp}'`);
  expect.soft(await outputOf(`mesosc backups ${sshConfig}`)).toMatch(/scheduled +3\.9\.7 .* zk1:\/backup\/zookeeper\//);

  // A new client restarts no server.
  const before = await pids(servers);
  checkout.write("cluster.mesos", `${clusterFile}client other at ${others.stranger} { zk = main/other }\n`);
  await outputOf("mesosc certs; mesosc plan");
  await deploy();
  await outputOf(`ip netns exec stranger bash -c ': </dev/tcp/${hosts.z1.address}/2281'`);
  expect.soft(await pids(servers)).toEqual(before);

  await outputOf("mesosc certs --renew; mesosc plan");
  await deploy();
  for (const [index, { address }] of servers.entries()) {
    const presented = `openssl s_client -connect ${address}:2281 -cert client.pem </dev/null 2>/dev/null | openssl x509`;
    expect.soft(await outputOf(presented)).toBe(checkout.read(`certs/prod/nodes/zk${index + 1}.crt`));
  }

  await measure("a rolling reboot with TLS and a firewall", async () => {
    // A reboot ends a host's container.
    const boots = servers.map(async (host) => {
      assert(await within(600, () => host.proc() === undefined), `${host.name} wasn't rebooted`);
      await sleep(2000);
      await environment.boot(host);
    });
    const [result] = await Promise.all([deploy(`mesosc restart --reboot --yes ${sshConfig}`), ...boots]);
    return result;
  });
  await outputOf(`mesosc plan --check; mesosc status --ssh ${sshConfig}`);
});
