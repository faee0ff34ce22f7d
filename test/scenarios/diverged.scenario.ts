// A server with different data is reported and repaired, and healthy operations never look like that.
import { expect, it } from "vitest";
import type { Node } from "../e2e/boot/node.ts";
import { lacks, rollouts } from "../helpers/needs.ts";
import { scaledSeconds } from "../helpers/timeouts.ts";
import { assertSucceeded, assertUntouched } from "./harness/assertions.ts";
import { mirror, serveTarballs } from "./harness/blank-hosts.ts";
import { clusterFile, nodeRange } from "./harness/cluster-files.ts";
import { diverge, elect, followAdvice, mesosc, open, serversOf } from "./harness/divergence.ts";
import { settings, ssh, unsafeSettings, values } from "./harness/divergence.ts";
import { defaultTimeout } from "./harness/driver.ts";
import type { Environment } from "./harness/environment.ts";
import { pids } from "./harness/hosts.ts";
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
  assertSucceeded(await environment.checkout.rollOut(clusterFile({ settings: unsafeSettings }), defaultTimeout));
  const culprit = await diverge(environment, async ({ name }) => {
    const { exit, output } = await mesosc(environment, `start ${name} --yes ${ssh}`);
    expect(output).toContain(`${name} counted digest mismatches`);
    expect(exit).toBe(1);
  });
  if (role === "leader") await elect(environment, culprit);
  const workload = startWorkload(environment.lab, servers);

  await assertIsReported(environment, culprit);
  await assertRequiresConsent(environment, culprit);
  // The followers of a diverged leader have counters to clear.
  expect(await followAdvice(environment)).toBe(role === "leader" ? 3 : 1);
  for (const server of servers) expect(await values(environment, server, "stale")).toBe(0);
  await assertLosesNothing(environment, workload, test.task.name);
});

const withVersion = (version: string): string => `cluster c { os = debian12  firewall = none  install = true }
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
