// `mesosc restart`, `stop` and `start` on agents with running tasks.
import { join } from "node:path";
import { expect, it } from "vitest";
import { closeLabs } from "../e2e/boot/lab.ts";
import { leadingMarathon, runApp } from "../e2e/boot/marathon.ts";
import type { Node } from "../e2e/boot/node.ts";
import { installPackages, installRealMesos } from "../e2e/boot/packages.ts";
import { lacks, rollouts } from "../helpers/needs.ts";
import { contractVersions, daemonsRoot, java8Home, mesosRoot } from "../integration/simulators/real-daemons.ts";
import { assertSucceeded } from "./harness/assertions.ts";
import { installations, addresses, nodeRange } from "./harness/cluster-files.ts";
import { defaultTimeout } from "./harness/driver.ts";
import { openEnvironment, type Environment } from "./harness/environment.ts";
import { shell, waitFor } from "./harness/hosts.ts";
import { createLog } from "./harness/report.ts";
import { scriptCommand, startInLab } from "./harness/scripts.ts";
import { command, endedTasks, runningTasks } from "./mesos/tasks.ts";
import { mesosScenario } from "./mesos/scenario.ts";
import { assertPatchedOnce, login, operate, patch } from "./harness/operator.ts";

const onePerAgent = { instances: 2, constraints: [["hostname", "UNIQUE"]] };

/** Everything but the agents is on z1. */
async function openTwoAgents(name: string): Promise<Environment> {
  const environment = await openEnvironment(3, createLog(name), {
    install: (folder, names) => installPackages(folder, names, contractVersions, "system"),
  });
  await shell(environment.hosts.z1, "id marathon || useradd --system marathon");
  const source = `cluster c { os = debian12  firewall = none  versions { mesos = ${contractVersions.mesos}  marathon = ${contractVersions.marathon} } }
${nodeRange("1..3")}
ensemble main on z1 { jvm { heap = 64MB } }
masters on z1
agents on z[2..3] { launcher = posix  resources { cpus = 2  mem = 1GB  disk = 1GB } }
framework marathon on z1 { jvm { heap = 256MB }  environment { JAVA_HOME = "${java8Home}" }  mesos_user = root }
`;
  assertSucceeded(await environment.checkout.rollOut(source, defaultTimeout, { deadline: 900 }));
  await leadingMarathon(environment.lab, [environment.hosts.z1]);
  return environment;
}

it.skipIf(lacks(...rollouts, "curl"))(
  "a rolling reboot stops while replacements crash",
  async ({ onTestFinished, task }) => {
    onTestFinished(closeLabs);
    const environment = await openTwoAgents(task.name);
    const { z1, z2, z3 } = environment.hosts;
    const agents = [z2, z3];
    const cmd = `if [ -e /etc/broken ]; then sleep 2; exit 1; fi; ${command("pinned")}`;
    await runApp(environment.lab, z1, { id: "/web", cmd, ...onePerAgent });
    const spread = { constraints: [["hostname", "MAX_PER", "2"]] };
    await runApp(environment.lab, z1, { id: "/other", cmd: "exec sleep 86400", instances: 4, ...spread });
    await waitFor("a task on each agent", () => agents.every((host) => runningTasks([host]).length === 1));
    for (const host of agents) await shell(host, "touch /etc/broken");

    const [operator, reboot] = [await operate(environment, [z1, ...agents]), "restart agents --reboot"];
    const stopped = await operator.mesosc(reboot);
    expect([stopped.exit, runningTasks(agents).length]).toEqual([1, 1]);
    expect(stopped.output).toContain("marathon web (1 of 2 missing");
    const other = await operator.mesosc("stop z3 --allow downtime", environment.clone("colleague"));
    expect([other.exit, runningTasks([z3]).length]).toEqual([1, 1]);
    expect(other.output).toContain("Not drained: z3");

    for (const host of agents) await shell(host, "rm /etc/broken");
    await waitFor("the replacement", () => runningTasks(agents).length === 2);
    await shell(z1, `curl -fsS -X PUT --json '{"instances": 3}' '${z1.address}:8080/v2/apps/other?force=true'`);
    assertSucceeded(await operator.mesosc(reboot));
    expect(operator.reboots).toEqual(agents);
    expect(runningTasks(agents)).toHaveLength(2);
  },
);

// The simulated Marathon has no constraints.
it.skipIf(daemonsRoot === undefined || lacks(...rollouts, "curl"))(
  "a rolling reboot stops while replacements fail Marathon's health check",
  async ({ onTestFinished, task }) => {
    onTestFinished(closeLabs);
    const environment = await openTwoAgents(task.name);
    const { z1, z2, z3 } = environment.hosts;
    // The check depends on a server that a reboot doesn't start again.
    const serve = (host: Node) => shell(host, "systemd-run --quiet python3 -m http.server 8099");
    await Promise.all([z2, z3].map(serve));
    const check = { protocol: "HTTP", port: 8099, gracePeriodSeconds: 20, intervalSeconds: 5, timeoutSeconds: 4 };
    const healthChecks = [{ ...check, maxConsecutiveFailures: 0 }];
    const web = { id: "/shop/web", cmd: command("pinned"), ...onePerAgent, healthChecks };
    const solo = { id: "/solo", cmd: "exec sleep 86400", instances: 1, constraints: [["hostname", "IS", z2.address]] };
    for (const app of [web, solo]) await runApp(environment.lab, z1, app);
    const healthy = (): Promise<string> =>
      shell(z1, `curl -fsS ${z1.address}:8080/v2/apps/shop/web | grep -o '"tasksHealthy":[0-9]*'`);
    await waitFor("the health checks", async () => (await healthy()).endsWith(":2"));

    const [operator, reboot] = [await operate(environment, [z1, z2, z3]), "restart z2 z3 --reboot"];
    const { exit, output } = await operator.mesosc(reboot);
    expect([exit, await healthy(), operator.reboots.length]).toEqual([1, '"tasksHealthy":1', 1]);
    expect(output).toContain("marathon web.shop (1 of 2 missing; failing their health check: 1)");
    expect(output).toMatch(/One agent has all instances of these apps.*: marathon solo on z2\./);

    await serve(z2);
    // The owner now wants only one instance, so the check on z3 doesn't matter.
    await shell(z1, `curl -fsS -X PUT --json '{"instances": 1}' '${z1.address}:8080/v2/apps/shop/web?force=true'`);
    const resumed = await operator.mesosc(reboot);
    assertSucceeded(resumed);
    expect(resumed.output).not.toContain("It is unknown");
    expect(await healthy()).toBe('"tasksHealthy":1');
  },
);

it.skipIf(mesosRoot === undefined || lacks(...rollouts))(
  "the real Mesos: a rolling reboot",
  async ({ onTestFinished }) => {
    onTestFinished(closeLabs);
    const environment = await openEnvironment(6, createLog("the real Mesos: a rolling reboot"), {
      install: (folder, names) => {
        for (const name of names) installRealMesos(mesosRoot ?? "", join(folder, name));
        return Promise.resolve();
      },
    });
    const hosts = Object.values(environment.hosts).slice(0, 6);
    const source = `cluster c { os = debian12  firewall = none  versions { mesos = ${contractVersions.mesos} } }
${nodeRange("1..6")}
ensemble main on z[1..3] { ${installations.debian}  jvm { heap = 64MB } }
masters on z[1..3] { service { restart_delay = 2s } }
agents on z[3..6] { launcher = posix  resources { cpus = 2  mem = 1GB  disk = 1GB } }
`;
    assertSucceeded(await environment.checkout.rollOut(source, "--set tries=200"));
    const masters = [addresses.z1, addresses.z2, addresses.z3];
    startInLab(environment.lab, [...scriptCommand("scheduler"), command("pinned"), "", ...masters]);
    await waitFor("the tasks", () => runningTasks(hosts).length === 4);
    const [operator, tasks] = [await operate(environment, hosts), runningTasks(hosts)];
    assertSucceeded(await operator.mesosc(`${patch} z1 z2`));
    assertSucceeded(await operator.mesosc("restart agents"));
    expect(endedTasks(tasks)).toEqual([]);
    const result = await operator.mesosc(`${patch} agents --set drain_batch=2`);
    assertSucceeded(result);
    expect(result.output).toContain("drain the agent on z5 and z6");
    await assertPatchedOnce(operator, hosts);
    expect(runningTasks(hosts)).toHaveLength(4);
    // Its task can't move.
    assertSucceeded(await operator.mesosc("stop z4 --set ignore_lost_tasks=true"));
    expect(runningTasks(hosts)).toHaveLength(3);
    assertSucceeded(await operator.mesosc("stop --allow downtime"));
    expect(runningTasks(hosts)).toEqual([]);
    assertSucceeded(await operator.mesosc("start"));
    await waitFor("new tasks", () => runningTasks(hosts).length === 4);
  },
);

mesosScenario("a reboot announces its effects, and spares the leading master", { isFinal: true }, async (cluster) => {
  const { checkout, masters, agents, monitor } = cluster;
  const operator = await operate(cluster, [...masters, ...agents]);
  const review = async (args: string): Promise<string> => (await checkout.run(`mesosc ${args} ${login}`)).output;
  const leadingMaster = async (): Promise<string | undefined> => {
    const { leader } = await monitor.observe();
    return masters.find(({ address }) => address === leader?.hostname)?.name;
  };
  for (const args of ["restart zookeeper", "restart --reboot", `stop ${await leadingMaster()}`])
    expect(await review(args)).toMatch(/this interrupts .*marathon/);
  const first = await leadingMaster();
  const standby = masters.find(({ name }) => name !== first)?.name;
  expect(await review(`stop mesos-master ${first}`)).toContain("for mesos-master, this interrupts marathon");
  const ofStandby = await review(`stop mesos-master ${standby}`);
  expect(ofStandby).toContain(`mesos-master: stop ${standby}`);
  expect(ofStandby).not.toContain("interrupt");
  expect(await review("restart agents --reboot")).toMatch(/would kill these running jobs: job on z[45]/);

  const tasks = runningTasks(agents);
  const leader = await leadingMaster();
  const reboot = "restart z1 z2 z3 --reboot --allow downtime";
  let result = await operator.mesosc(reboot);
  // A race in Chronos; see its messages.yaml.
  if (result.output.includes("run `mesosc restart chronos`")) {
    expect(await cluster.hosts.z3.journal("chronos")).toContain("FrameworkIdUtil.fetch");
    assertSucceeded(await operator.mesosc("restart chronos --allow downtime"));
    if (result.exit !== 0) result = await operator.mesosc(reboot);
  }
  assertSucceeded(result);
  expect(operator.reboots).toHaveLength(3);
  expect(endedTasks(tasks)).toEqual([]);
  expect(masters.map(({ name }) => name)).toContain(leader);
  expect(operator.reboots[0]?.name).not.toBe(leader);
});
