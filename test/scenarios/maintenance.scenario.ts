// `mesosc restart`, `stop` and `start`, as a sudo user. A reboot ends a host's container, and the scenario boots it again.
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { assert, expect, it } from "vitest";
import { closeLabs } from "../e2e/boot/lab.ts";
import { leadingMarathon, runApp } from "../e2e/boot/marathon.ts";
import type { Node } from "../e2e/boot/node.ts";
import { installPackages, installRealMesos } from "../e2e/boot/packages.ts";
import { quickJava } from "../helpers/java.ts";
import { lacks, rollouts } from "../helpers/needs.ts";
import { contractVersions, java8Home, mesosRoot } from "../integration/simulators/real-daemons.ts";
import { assertFailed, assertNoOutage, assertSucceeded, assertUntouched, untilServing } from "./harness/assertions.ts";
import type { Checkout, Job } from "./harness/checkout.ts";
import { addresses, clusterFile, harmlessChange, harmlessSetting, nodeRange } from "./harness/cluster-files.ts";
import { playbook } from "./harness/driver.ts";
import { openEnvironment, type Environment } from "./harness/environment.ts";
import { isListening, pids, shell, waitFor } from "./harness/hosts.ts";
import { createLog } from "./harness/report.ts";
import { scenario } from "./harness/scenario.ts";
import { scriptCommand, startInLab } from "./harness/scripts.ts";
import { measure, problemsOf, tasksOf } from "./mesos/cluster.ts";
import { mesosScenario } from "./mesos/scenario.ts";
import { command, endedTasks, runningTasks } from "./mesos/tasks.ts";

const login = '--ssh-config "$SSH_CONFIG" --ssh-user ops --sudo';
const patch = `restart --run '! test -t 0 && echo "$(id -un) {{ x }}" >>/root/patched' --reboot`;

interface Operator {
  mesosc(args: string, checkout?: Checkout): Job;
  /** The hosts that have shut down, in order. */
  readonly reboots: Node[];
  /** While this is set, they stay off. */
  staysOff: boolean;
}

async function operate(environment: Environment, hosts: readonly Node[]): Promise<Operator> {
  for (const host of hosts)
    await shell(host, "id ops || useradd -m -p '*' ops; echo 'ops ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/ops");
  const bootId = (host: Node): Promise<string> => shell(host, "cat /proc/sys/kernel/random/boot_id");

  async function powerOn(host: Node, job: Job): Promise<void> {
    if (host.proc() === undefined) return;
    const before = await bootId(host);
    while ((await Promise.race([job, sleep(200)])) === undefined) {
      if (host.proc() !== undefined) continue;
      operator.reboots.push(host);
      if (operator.staysOff) return;
      await sleep(2000);
      await environment.boot(host);
      assert.notEqual(await bootId(host), before);
    }
  }

  const operator: Operator = {
    reboots: [],
    staysOff: false,
    mesosc(args, checkout = environment.checkout) {
      const job = checkout.run(`mesosc ${args} --yes ${login}`, { deadline: 1200 });
      const result = Promise.all([job, ...hosts.map((host) => powerOn(host, job))]).then(([ended]) => {
        environment.rollouts.push(ended);
        return ended;
      });
      return Object.assign(result, { kill: () => job.kill() });
    },
  };
  return operator;
}

async function assertPatchedOnce({ reboots }: Operator, hosts: readonly Node[]): Promise<void> {
  assert.sameMembers(reboots, [...hosts]);
  for (const host of hosts) assert.equal(await shell(host, "cat /root/patched"), "root {{ x }}");
}

scenario("a rolling reboot, with a pending edit and drift", {}, async (run) => {
  const operator = await operate(run, run.servers);
  const [before, state] = [await pids(run.servers), run.checkout.read("out.deployed")];
  run.checkout.write("prod.mesos", harmlessChange);
  const edited = await shell(run.hosts.z1, "cd /etc/zookeeper/conf; echo maxClientCnxns=99 >>zoo.cfg; cat zoo.cfg");
  const failed = await operator.mesosc("restart --run 'echo E: $((6 * 7)) >&2; exit 100' --reboot");
  assertFailed(failed);
  assert.match(failed.output, /exit status 100.*E: 42/s);
  await assertUntouched(run.servers, before);

  const result = await operator.mesosc(patch);
  assertSucceeded(result);
  await assertPatchedOnce(operator, run.servers);
  assert.equal(operator.reboots.at(-1)?.name, /(z\d) is the leader/.exec(result.output)?.[1]);
  assertSucceeded(await operator.mesosc("restart zookeeper z1"));
  assert.equal(await shell(run.hosts.z1, "cat /etc/zookeeper/conf/zoo.cfg"), edited);
  assert.equal(run.checkout.read("out.deployed"), state);
  assertNoOutage(run);
});

scenario("a rolling reboot is killed, and resumed from another checkout", {}, async (run) => {
  const operator = await operate(run, run.servers);
  const job = operator.mesosc(patch);
  for (const count of [1, 2]) await waitFor("a reboot", () => operator.reboots.length === count);
  job.kill();
  await job;
  const colleague = run.clone("colleague");
  await colleague.run("rm out.deployed");
  assertSucceeded(await operator.mesosc(patch, colleague));
  await assertPatchedOnce(operator, run.servers);
  assert.include((await operator.mesosc(`${patch} --dry-run`)).output, "z1, z2 and z3: run the command, reboot");
  assertNoOutage(run);
});

scenario("a host doesn't return from its reboot", {}, async (run) => {
  const operator = await operate(run, run.servers);
  const before = await pids(run.servers);
  operator.staysOff = true;
  assertFailed(await operator.mesosc(`${patch} --set reboot_timeout=30`));
  const [dead] = operator.reboots;
  assert(dead !== undefined);
  assertFailed(await operator.mesosc(`${patch} --set down=${dead.name}`));
  await assertUntouched(
    run.servers.filter((host) => host !== dead),
    before,
  );
  operator.staysOff = false;
  await run.boot(dead);
  assertSucceeded(await operator.mesosc(patch));
  await assertPatchedOnce(operator, run.servers);
  assertNoOutage(run);
});

// The lab gives every service this variable, which `status` would otherwise report as drift.
const labSettings = `environment { JAVA_TOOL_OPTIONS = "${quickJava}" }  backup { to = "/backup" }`;
const five = (more = ""): string => clusterFile({ nodes: nodeRange("1..5"), settings: `${labSettings}  ${more}` });

scenario(
  "a stopped node stays down across a reboot and rollouts",
  { hosts: 5, servers: 5, baseline: five() },
  async (run) => {
    const { z2 } = run.hosts;
    const [operator, colleague] = [await operate(run, run.servers), run.clone("colleague")];
    assertSucceeded(await operator.mesosc("stop z2 --reason 'new disk, $5'"));
    await z2.stop();
    await run.boot(z2);
    await shell(z2, "systemctl start zookeeper zookeeper-backup");
    assertFailed(await operator.mesosc("stop z3 z4"));
    const status = `mesosc status --ssh ${login}`;
    assert.match(
      (await colleague.run(status)).output,
      /stopped by root@.* UTC \(new disk, \$5\).*1 of 5 services stopped\n/s,
    );
    assert.match((await colleague.run(`${status} --format json`)).output, /"reason": ?"new disk, \$5"/);
    for (const options of [{}, { driver: playbook }]) {
      const result = await colleague.rollOut(five(harmlessSetting), "", options);
      assertSucceeded(result);
      assert.match(result.output, /4 of 5 healthy.*z2 was stopped.*Skipped/s);
    }
    for (const release of process.env["OLDER_MESOSC"]?.split(":") ?? []) {
      const compile = `rm -rf out out.deployed && node ${release} compile prod.mesos -o out/ --format ansible`;
      assert.match((await run.clone("old").run(`${compile} && ${playbook.resume("")}`)).output, /a newer mesosc/);
    }
    assert.isFalse(isListening(z2));
    const started = await operator.mesosc("start z2", colleague);
    assertSucceeded(started);
    assert.include(started.output, "z2 is out of date");
    assertSucceeded(await operator.mesosc("apply", colleague));
    assertSucceeded(await colleague.run(status));
    assertNoOutage(run);
  },
);

mesosScenario(
  "Mesos with frameworks: a rolling reboot, a full stop and a start",
  { isFinal: true },
  async (cluster) => {
    const hosts = [...cluster.masters, ...cluster.agents];
    const operator = await operate(cluster, hosts);
    // The simulated Chronos has one instance, and runs its job only once.
    assertSucceeded(
      await measure(cluster, () => operator.mesosc(`${patch} --allow downtime --set ignore_lost_tasks=true`)),
    );
    await assertPatchedOnce(operator, hosts);
    assert.isAtLeast(tasksOf(cluster).length, 3);
    assertSucceeded(await operator.mesosc("stop --allow downtime"));
    assert.isEmpty(tasksOf(cluster));
    assertSucceeded(await operator.mesosc("start"));
    await untilServing(cluster, cluster.masters);
    assert.isEmpty(await problemsOf(cluster));
  },
);

it.skipIf(lacks(...rollouts, "curl"))("a rolling reboot stops while replacements crash", async ({ onTestFinished }) => {
  onTestFinished(closeLabs);
  const environment = await openEnvironment(3, createLog("a rolling reboot stops while replacements crash"), {
    install: (folder, names) => installPackages(folder, names, contractVersions, "system"),
  });
  const { z1, z2, z3 } = environment.hosts;
  await shell(z1, "id marathon || useradd --system marathon");
  const source = `cluster c { os = debian12  versions { mesos = ${contractVersions.mesos}  marathon = ${contractVersions.marathon} } }
${nodeRange("1..3")}
ensemble main on z1 { jvm { heap = 64MB } }
masters on z1
agents on z[2..3] { launcher = posix  resources { cpus = 2  mem = 1GB  disk = 1GB } }
framework marathon on z1 { jvm { heap = 256MB }  environment { JAVA_HOME = "${java8Home}" } }
`;
  assertSucceeded(await environment.checkout.rollOut(source, "--set tries=300", { deadline: 900 }));
  const agents = [z2, z3];
  const cmd = `if [ -e /etc/broken ]; then sleep 2; exit 1; fi; ${command("pinned")}`;
  const app = { id: "/web", cmd, instances: 2, constraints: [["hostname", "UNIQUE"]] };
  await runApp(environment.lab, await leadingMarathon(environment.lab, [z1]), app);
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
  assertSucceeded(await operator.mesosc(reboot));
  expect(operator.reboots).toEqual(agents);
  expect(runningTasks(agents)).toHaveLength(2);
});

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
    const source = `cluster c { os = debian12  versions { mesos = ${contractVersions.mesos} } }
${nodeRange("1..6")}
ensemble main on z[1..3] { jvm { heap = 64MB } }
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
