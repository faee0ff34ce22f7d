// A server with different data is reported and repaired, and healthy operations never look like that.
import { expect, it } from "vitest";
import type { Node } from "../e2e/boot/node.ts";
import { leaderOf, modeOf } from "../e2e/boot/zookeeper.ts";
import { lacks, rollouts } from "../helpers/needs.ts";
import { scaledSeconds } from "../helpers/timeouts.ts";
import { assertSucceeded, assertUntouched, untilServing } from "./harness/assertions.ts";
import { mirror, serveTarballs } from "./harness/blank-hosts.ts";
import { clusterFile, nodeRange } from "./harness/cluster-files.ts";
import { diverge, elect, followAdvice, mesosc, open, serversOf } from "./harness/divergence.ts";
import { settings, ssh, systemctl, unsafeFile, values } from "./harness/divergence.ts";
import { defaultTimeout, playbook } from "./harness/driver.ts";
import type { Environment } from "./harness/environment.ts";
import { pids, shell, waitFor } from "./harness/hosts.ts";
import { report } from "./harness/report.ts";
import { startWorkload, type Workload } from "./harness/workload.ts";

const options = { timeout: scaledSeconds(1500) * 1000 };

async function assertIsReported(environment: Environment, culprit: Node): Promise<void> {
  for (const args of ["status", `status --ssh ${ssh}`]) {
    const { exit, output } = await mesosc(environment, args);
    expect(output).toMatch(new RegExp(`^degraded: .* tolerates no more failures; ${culprit.name} has diverged`));
    expect([...output.matchAll(/resync=(\w+)/g)].map(([, name]) => name)).toEqual([culprit.name]);
    expect(exit).toBe(1);
  }
  const { exit, output } = await mesosc(environment, `apply --yes ${ssh}`);
  expect(output).toMatch(new RegExp(`2 of 3 healthy; ${culprit.name} has diverged.*resync=${culprit.name}:zookeeper`));
  expect(exit).toBe(1);
}

async function assertRequiresConsent(environment: Environment, culprit: Node): Promise<void> {
  const servers = serversOf(environment);
  const before = await pids(servers);
  const { name } = servers.find((each) => each !== culprit) ?? culprit;
  for (const args of ["restart", `stop ${name}`, `apply --set resync=${name}:zookeeper`]) {
    const { exit, output } = await mesosc(environment, `${args} --yes ${ssh}`);
    expect(output).toMatch(new RegExp(`resync=${culprit.name}:zookeeper.*--confirm main`));
    expect(exit).toBe(1);
  }
  await assertUntouched(servers, before);
}

async function assertLosesNothing(environment: Environment, workload: Workload, name: string): Promise<void> {
  const measurements = await workload.finish(serversOf(environment));
  report({ name, failure: undefined, rollouts: environment.rollouts, measurements });
  expect(measurements.acknowledged).toBeGreaterThan(0);
  expect(measurements.lost).toBe(0);
}

it.skipIf(lacks(...rollouts)).for(["follower", "leader"])("a diverged %s is repaired", options, async (role, test) => {
  const environment = await open(test);
  const servers = serversOf(environment);
  assertSucceeded(await environment.checkout.rollOut(unsafeFile(), defaultTimeout));
  const culprit = await diverge(environment, async ({ name }) => {
    const { exit, output } = await mesosc(environment, `start ${name} --yes ${ssh}`);
    expect(output).toContain(`${name} counted digest mismatches`);
    expect(exit).toBe(1);
  });
  if (role === "leader") await elect(environment, culprit);
  const workload = startWorkload(environment.lab, servers, { acls: "shared" });

  await assertIsReported(environment, culprit);
  await assertRequiresConsent(environment, culprit);
  expect(await followAdvice(environment)).toBe(1);
  for (const server of servers) expect(await values(environment, server, "stale")).toBe(0);
  await assertLosesNothing(environment, workload, test.task.name);
});

it.skipIf(lacks(...rollouts))("a diverged leader is repaired beside a stopped voter", options, async (test) => {
  const environment = await open(test);
  const servers = serversOf(environment);
  const status = async (): Promise<string> => (await mesosc(environment, `status --ssh ${ssh}`)).output;
  assertSucceeded(await environment.checkout.rollOut(unsafeFile(), defaultTimeout));
  const culprit = await diverge(environment);
  await elect(environment, culprit);
  const stopped = servers.find((each) => each !== culprit) ?? culprit;
  await systemctl("stop", stopped);

  const unconfirmed = await status();
  expect(unconfirmed).toContain(`Don't start ${stopped.name} yet`);
  expect(unconfirmed).not.toContain("mesosc start");
  assertSucceeded(await mesosc(environment, `stop ${culprit.name} --yes --allow downtime --confirm main ${ssh}`));

  const [start, resync] = [`start zookeeper ${stopped.name}`, `apply --set resync=${culprit.name}:zookeeper`];
  expect(await status()).toMatch(new RegExp(`^down: .*different data.*mesosc ${start}\`, and then \`mesosc ${resync}`));
  const startAll = await mesosc(environment, `start --yes ${ssh}`);
  expect(startAll.output).toContain("--confirm main");
  expect(startAll.exit).toBe(1);

  assertSucceeded(await mesosc(environment, `${start} --yes ${ssh}`));
  const restarted = await status();
  expect(restarted).toContain(`Don't start ${culprit.name}`);
  expect([...restarted.matchAll(/resync=(\w+)/g)].map(([, name]) => name)).toEqual([culprit.name]);
  await followAdvice(environment);
  for (const server of servers) expect(await values(environment, server, "stale")).toBe(0);
});

it.skipIf(lacks(...rollouts))("no command calls an ensemble with two leaders healthy", options, async (test) => {
  const environment = await open(test);
  const { checkout, hosts, lab } = environment;
  assertSucceeded(await checkout.rollOut(clusterFile({ settings }), defaultTimeout));
  const alone = String.raw`-e '/^server\.[12]=/d' -e '/^standaloneEnabled=/d' -e '/^server\.3=/a standaloneEnabled=false'`;
  await shell(hosts.z3, `sed -i ${alone} /etc/zookeeper/conf/zoo.cfg; systemctl restart zookeeper`);
  await waitFor("the second leader", async () => (await modeOf(lab, hosts.z3)) === "leader");
  await untilServing(environment, [hosts.z1, hosts.z2]);
  await leaderOf(lab, [hosts.z1, hosts.z2]);

  const commands = ["status", "status --ssh", "apply --yes", "restart --yes", "start --yes", "restore --dry-run"];
  const scripts = commands.map((args) => `mesosc ${args} ${args === "status" ? "" : ssh}`);
  for (const script of [...scripts, playbook.rollOut(defaultTimeout)]) {
    const { output } = await checkout.run(script);
    expect.soft(output, script).toMatch(/several leaders|reported leaders/);
    expect.soft(output, script).not.toMatch(/\d healthy|is healthy/);
  }
});

const withVersion = (version: string): string => `cluster c { os = debian12  firewall = none  install = true }
${nodeRange("1..3")}
ensemble main on z* {
  packaging = tarball  version = ${version}  user = zookeeper  software { mirror = "${mirror}" }
  forceSnapshotSync = ${version !== "3.9.4"}
  jvm { heap = 96MB }
  ${settings}
}
`;

it.skipIf(lacks(...rollouts, "mvn"))("ten healthy operations cause no report of divergence", options, async (test) => {
  const environment = await open(test);
  await serveTarballs(environment, ["3.5.10", "3.6.4", "3.8.4", "3.9.4"]);
  assertSucceeded(await environment.checkout.rollOut(withVersion("3.5.10"), defaultTimeout));
  const workload = startWorkload(environment.lab, serversOf(environment), { acls: "shared" });
  await workload.writes(15);
  expect((await mesosc(environment, "status")).output).toMatch(/Not checked: .*digests/);

  const operations = [
    ["3.6.4", "apply --node z1"],
    ["3.6.4", "apply"],
    ["3.6.4", "restart"],
    ["3.6.4", "apply --set resync=z1:zookeeper"],
    ["3.8.4", "apply"],
    ["3.8.4", "apply --set resync=z2:zookeeper"],
    ["3.8.4", "restart"],
    ["3.9.4", "apply"],
    ["3.9.4", "apply --set resync=z3:zookeeper"],
    ["3.9.4", "restart"],
  ] as const;
  for (const [version, args] of operations) {
    environment.checkout.write("prod.mesos", withVersion(version));
    assertSucceeded(await mesosc(environment, `${args} --yes ${ssh}`), `${args} with ${version}`);
    const { output } = await environment.checkout.run(`mesosc status --ssh --format json ${ssh}`);
    expect(output).toContain('"verdict"');
    expect(output).not.toContain("data-diverged");
  }
  expect((await mesosc(environment, "status")).output).not.toContain("digests");
  await assertLosesNothing(environment, workload, test.task.name);
});
