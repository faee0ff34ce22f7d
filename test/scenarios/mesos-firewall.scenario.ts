// Every port that a Mesos cluster with an app and a pod listens on, probed from z6, which no cluster file declares.
import { assert, describe, expect, it } from "vitest";
import { programOf } from "../../bench/release.ts";
import { requestJson } from "../e2e/boot/http.ts";
import { leadingMarathon, runApp } from "../e2e/boot/marathon.ts";
import { leadingMaster } from "../e2e/boot/mesos.ts";
import type { Node } from "../e2e/boot/node.ts";
import { installPackages } from "../e2e/boot/packages.ts";
import { leaderOf } from "../e2e/boot/zookeeper.ts";
import { lacks, rollouts } from "../helpers/needs.ts";
import { agentService, daemonsRoot } from "../integration/simulators/real-daemons.ts";
import { assertSucceeded, untilServing } from "./harness/assertions.ts";
import { openCheckout } from "./harness/checkout.ts";
import { apply, defaultTimeout } from "./harness/driver.ts";
import { openEnvironment, type Environment } from "./harness/environment.ts";
import { shell, waitFor } from "./harness/hosts.ts";
import { createLog } from "./harness/report.ts";
import { assertHarmless, assertKeptTasks, assertStaysHealthy } from "./mesos/assertions.ts";
import { daemonVersions, launcher, readmeCluster, readmeVersions } from "./mesos/cluster-files.ts";
import { isHealthyWithin, measure, openBlankCluster, rollOutFile, tasksOf, type Cluster } from "./mesos/cluster.ts";
import { listenersOf, networkOf, reachable, type Listener } from "./mesos/listeners.ts";
import { mesosScenario } from "./mesos/scenario.ts";
import { runningTasks, startAppAndPod } from "./mesos/tasks.ts";

/** The executor of an app, the executor of a pod, and the app's server. */
const taskPrograms = ["mesos-executor", "mesos-default-e", "python3"];

async function untilTasksListen(agent: Node): Promise<void> {
  await waitFor(`the app and the pod on ${agent.name}`, async () => {
    const programs = (await listenersOf(agent)).map(({ program }) => program);
    return runningTasks([agent]).length === 2 && taskPrograms.every((program) => programs.includes(program));
  });
}

/** Checks that z6 reaches only SSH, which also shows that it reaches the host. Returns the other listeners. */
async function assertClosed({ lab, hosts }: Environment, host: Node): Promise<Listener[]> {
  const listeners = await listenersOf(host);
  const ssh = listeners.filter(({ program }) => program === "sshd");
  assert.isNotEmpty(ssh);
  assert.deepEqual(await reachable(networkOf(lab, hosts.z6), host, listeners), ssh, `open ports on ${host.name}`);
  const closed = listeners.filter((listener) => !ssh.includes(listener));
  // The silence of a UDP port shows that it is closed only if its program answers.
  for (const { port, program } of closed) if (port.endsWith("/udp")) assert.equal(program, "python3", port);
  if (runningTasks([host]).length > 0)
    assert.includeMembers(
      closed.map(({ program }) => program),
      taskPrograms,
    );
  console.log(`closed on ${host.name}: ${closed.map(({ port, program }) => `${port} ${program}`).join(", ")}`);
  return closed;
}

/** Checks that the controller, which is a declared client, reaches ZooKeeper, the APIs and the tasks, and nothing else. */
async function assertRestricted(cluster: Cluster): Promise<void> {
  const isForClients = ({ port }: Listener): boolean => /^(2181|5050|5051|8080|31\d{3}|32000)\//.test(port);
  await Promise.all(
    [...cluster.masters, ...cluster.agents].map(async (host) => {
      const closed = await assertClosed(cluster, host);
      const expected = closed.filter((listener) => isForClients(listener) && !listener.isLoopback);
      assert.deepEqual(await reachable(cluster.lab, host, closed), expected, `the client's ports on ${host.name}`);
    }),
  );
}

/** The IDs of the running tasks according to the leading master, and their processes. */
async function taskIdentities(cluster: Cluster): Promise<string[]> {
  const { lab, masters } = cluster;
  const page = { port: 5050, path: "/master/tasks" };
  const reply = await requestJson<{ readonly tasks: readonly { readonly id: string; readonly state: string }[] }>(
    lab,
    await leadingMaster(lab, masters),
    page,
  );
  const ids = (reply?.tasks ?? []).filter(({ state }) => state === "TASK_RUNNING").map(({ id }) => id);
  return [...ids, ...tasksOf(cluster).map(({ kind, host, pid }) => `${kind} ${host.name} ${pid}`)].sort();
}

async function assertSurvives(cluster: Cluster, fault: () => Promise<unknown>): Promise<void> {
  assertKeptTasks(await measure(cluster, () => fault().then(() => ({ exit: 0, output: "" }))));
  await isHealthyWithin(cluster, 90);
  await assertStaysHealthy(cluster);
}

const loopbackCluster = `cluster dev { os = debian12  versions { mesos = ${daemonVersions.mesos}  marathon = ${daemonVersions.marathon} } }
node dev at 127.0.0.1
ensemble main on dev
masters on dev
agents on dev { ${launcher}  work_dir = "/var/lib/mesos-agent" }
framework marathon on dev { mesos_user = root }
`;

// The simulators have no executors and no pods.
describe.skipIf(daemonsRoot === undefined || lacks(...rollouts, "curl", "git", "python3"))("the real daemons", () => {
  it("a cluster at a loopback address listens only there", async () => {
    const environment = await openEnvironment(1, createLog("loopback cluster"), {
      install: (folder, names) => installPackages(folder, names, daemonVersions, "system"),
    });
    const { z1: host } = environment.hosts;
    await shell(host, "id marathon || useradd --system marathon");
    const lab = networkOf(environment.lab, host);
    const checkout = openCheckout(environment.checkout.folder, { ...environment, lab });
    checkout.writeVerbatim();
    assertSucceeded(await checkout.rollOut(loopbackCluster, defaultTimeout, { deadline: 900 }));
    await startAppAndPod(lab, "http://127.0.0.1:8080", 1);
    await untilTasksListen(host);

    const closed = await assertClosed(environment, host);
    expect(closed.filter(({ isLoopback }) => !isLoopback)).toEqual([]);
    expect(await reachable(lab, { ...host, address: "127.0.0.1" }, closed)).toEqual(closed);
    assertSucceeded(await checkout.run("mesosc status --timeout 20"), "status");
  });

  mesosScenario(
    "the firewall closes every port of a running cluster from 0.11.0, which then survives failovers",
    { open: (log) => openBlankCluster(log, ["marathon"]) },
    async (cluster) => {
      const { checkout, lab, masters, agents, hosts } = cluster;
      const marathons = [hosts.z1, hosts.z2];
      const file = readmeCluster()
        .replace(readmeVersions.mesos, daemonVersions.mesos)
        .replace(/^agents .*/m, `$& { ${launcher} }`);
      const widened = await networkOf(lab, hosts.z5).run("sysctl", "net.ipv4.ip_local_port_range=1024 65535");
      assert.equal(widened.status, 0, widened.stderr);
      checkout.writeVerbatim();
      checkout.write("prod.mesos", file.replace("firewall = nftables", ""));
      const firstRollout = apply.rollOut(defaultTimeout).replace("mesosc", `node '${programOf("0.11.0")}'`);
      assertSucceeded(await checkout.run(firstRollout, { deadline: 900 }), "the rollout with 0.11.0");
      await startAppAndPod(lab, `http://${hosts.z1.address}:8080`, agents.length);
      for (const agent of agents) await untilTasksListen(agent);
      await waitFor("four IDs and four processes", async () => (await taskIdentities(cluster)).length === 8);
      const tasks = await taskIdentities(cluster);

      assertHarmless(await rollOutFile(cluster, file.replace("firewall = nftables", "firewall = none")));
      for (const host of [...masters, ...agents]) {
        const exposed = (await listenersOf(host)).filter(({ isLoopback }) => !isLoopback);
        assert.deepEqual(await reachable(networkOf(lab, hosts.z6), host, exposed), exposed);
        const programs = exposed.map(({ program }) => program);
        assert.includeMembers(programs, agents.includes(host) ? taskPrograms : ["java", "mesos-master"]);
        console.log(`open on ${host.name}: ${exposed.map(({ port, program }) => `${port} ${program}`).join(", ")}`);
      }

      assertHarmless(await rollOutFile(cluster, file));
      await assertRestricted(cluster);
      assert.deepEqual(await taskIdentities(cluster), tasks);

      await assertSurvives(cluster, () =>
        Promise.all(agents.map((host) => shell(host, `systemctl restart ${agentService}`))),
      );
      await assertSurvives(cluster, async () => {
        const leader = await leadingMaster(lab, masters);
        await leader.cut();
        await leadingMaster(
          lab,
          masters.filter((host) => host !== leader),
        );
        await cluster.boot(leader);
      });
      await assertSurvives(cluster, async () => {
        const leader = await leadingMarathon(lab, marathons);
        await shell(leader, "systemctl stop marathon");
        await leadingMarathon(
          lab,
          marathons.filter((host) => host !== leader),
        );
        await shell(leader, "systemctl start marathon");
      });
      await assertSurvives(cluster, async () => {
        const leader = await leaderOf(lab, masters);
        await shell(leader, "systemctl stop zookeeper");
        await untilServing(
          cluster,
          masters.filter((host) => host !== leader),
        );
        await shell(leader, "systemctl start zookeeper");
        await untilServing(cluster, masters);
      });
      assert.deepEqual(await taskIdentities(cluster), tasks);

      await runApp(lab, await leadingMarathon(lab, marathons), { id: "/later", cmd: "exec sleep 86400", instances: 1 });
      await assertRestricted(cluster);
      assertSucceeded(await checkout.run("mesosc plan --check && mesosc status --timeout 20"), "plan or status");
    },
  );
});
