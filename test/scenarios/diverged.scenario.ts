// A server with different data is reported and repaired, and healthy operations never look like that.
import { assert, expect, it, type TestContext } from "vitest";
import { closeLabs } from "../e2e/boot/lab.ts";
import type { Node } from "../e2e/boot/node.ts";
import { leaderOf, modeOf, responseOf } from "../e2e/boot/zookeeper.ts";
import { quickJava } from "../helpers/java.ts";
import { lacks, rollouts } from "../helpers/needs.ts";
import { scaledSeconds } from "../helpers/timeouts.ts";
import { assertSucceeded, assertUntouched, untilServing } from "./harness/assertions.ts";
import { mirror, serveTarballs } from "./harness/blank-hosts.ts";
import type { Result } from "./harness/checkout.ts";
import { clusterFile, nodeRange } from "./harness/cluster-files.ts";
import { defaultTimeout } from "./harness/driver.ts";
import { openEnvironment, type Environment } from "./harness/environment.ts";
import { pids, shell, waitFor } from "./harness/hosts.ts";
import { createLog, report } from "./harness/report.ts";
import { scriptCommand } from "./harness/scripts.ts";
import { startWorkload, type Workload } from "./harness/workload.ts";

const ssh = '--ssh-config "$SSH_CONFIG"';
const options = { timeout: scaledSeconds(1500) * 1000 };
/** The lab gives every service JAVA_TOOL_OPTIONS, which `status` would otherwise report as drift. */
const settings = `environment { JAVA_TOOL_OPTIONS = "${quickJava}" }`;

function open({ task, onTestFinished }: TestContext): Promise<Environment> {
  onTestFinished(closeLabs);
  return openEnvironment(3, createLog(task.name));
}

function serversOf({ hosts: { z1, z2, z3 } }: Environment): Node[] {
  return [z1, z2, z3];
}

async function mesosc({ checkout }: Environment, args: string): Promise<Result> {
  const { exit, output } = await checkout.run(`mesosc ${args}`);
  return { exit, output: output.replaceAll(/\s+/g, " ") };
}

async function values({ lab }: Environment, host: Node, action: string): Promise<number> {
  const { status, stdout, stderr } = await lab.run(...scriptCommand("values"), `${host.address}:2181`, action);
  assert.equal(status, 0, stderr);
  return Number(stdout);
}

async function systemctl(command: string, ...hosts: readonly Node[]): Promise<void> {
  await Promise.all(hosts.map((host) => shell(host, `systemctl ${command} zookeeper`)));
}

/** Makes a follower miss 600 updates, through a defect of ZooKeeper: a leader syncs it from a log that has a hole. */
async function diverge(environment: Environment): Promise<Node> {
  const { lab, checkout } = environment;
  const { z1, z2, z3 } = environment.hosts;
  assertSucceeded(await checkout.rollOut(clusterFile({ settings }), defaultTimeout));
  await values(environment, z1, "create");
  await values(environment, z1, "touch");
  // z1 falls far behind, while the others start new log files.
  await systemctl("kill --kill-whom=main --signal=STOP", z1);
  await systemctl("stop", z2, z3);
  await systemctl("start", z2, z3);
  await untilServing(environment, [z2, z3]);
  await values(environment, z2, "update");
  // z1 gets a snapshot, and later appends to its old log file.
  await systemctl("kill --kill-whom=main --signal=CONT", z1);
  const leader = await leaderOf(lab, [z2, z3]);
  // A session would be a transaction, so this only compares the zxids.
  const zxidOf = async (host: Node): Promise<unknown> => /^Zxid: .*/m.exec(await responseOf(lab, host, "srvr"))?.[0];
  await waitFor("z1's snapshot", async () => (await zxidOf(z1)) === (await zxidOf(leader)));
  const follower = leader === z2 ? z3 : z2;
  await systemctl("stop", follower);
  await values(environment, z1, "touch");
  // z1 becomes the leader, and has never logged the follower's last transaction.
  await systemctl("stop", leader);
  const { exit, output } = await mesosc(environment, `start ${follower.name} --yes ${ssh}`);
  expect(output).toContain(`${follower.name} counted digest mismatches`);
  expect(exit).toBe(1);
  await untilServing(environment, [z1, follower]);
  await values(environment, z1, "touch");
  await systemctl("start", leader);
  await untilServing(environment, [leader]);
  expect(await values(environment, follower, "stale")).toBe(600);
  return follower;
}

/** The server with the latest transaction wins the election. */
async function elect(environment: Environment, host: Node): Promise<void> {
  const servers = serversOf(environment);
  const leader = await leaderOf(environment.lab, servers);
  const behind = servers.filter((each) => each !== host && each !== leader);
  await systemctl("stop", ...behind);
  await values(environment, host, "touch");
  await systemctl("stop", leader);
  await systemctl("start", ...behind);
  await waitFor("the election", async () => (await modeOf(environment.lab, host)) === "leader");
  await systemctl("start", leader);
  await untilServing(environment, servers);
}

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

/** Runs the first command that `status` prints, until it finds no problem. Returns the number of commands. */
async function followAdvice(environment: Environment): Promise<number> {
  for (let count = 0; count <= 3; count++) {
    const { exit, output } = await mesosc(environment, `status --ssh ${ssh}`);
    if (exit === 0) return count;
    const [, args] = /`mesosc (apply --set resync=[^`]*)`/.exec(output) ?? assert.fail(`no advice in:\n${output}`);
    assertSucceeded(await mesosc(environment, `${args ?? ""} --yes ${ssh}`), args);
  }
  return assert.fail("the advice doesn't end");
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
  const culprit = await diverge(environment);
  if (role === "leader") await elect(environment, culprit);
  const workload = startWorkload(environment.lab, servers);

  await assertIsReported(environment, culprit);
  await assertRequiresConsent(environment, culprit);
  // The followers of a diverged leader have counters to clear.
  expect(await followAdvice(environment)).toBe(role === "leader" ? 3 : 1);
  for (const server of servers) expect(await values(environment, server, "stale")).toBe(0);
  await assertLosesNothing(environment, workload, test.task.name);
});

const withVersion = (version: string): string => `cluster c { os = debian12  install = true }
${nodeRange("1..3")}
ensemble main on z* {
  packaging = tarball  version = ${version}  user = zookeeper  software { mirror = "${mirror}" }
  jvm { heap = 96MB }
  ${settings}
}
`;

it.skipIf(lacks(...rollouts, "mvn"))("ten healthy operations cause no report of divergence", options, async (test) => {
  const environment = await open(test);
  await serveTarballs(environment, ["3.5.10", "3.6.4", "3.8.4", "3.9.4"]);
  assertSucceeded(await environment.checkout.rollOut(withVersion("3.5.10"), defaultTimeout));
  const workload = startWorkload(environment.lab, serversOf(environment));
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
