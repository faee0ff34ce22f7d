// Rollouts on a Mesos cluster with running tasks. Scenarios that leave the shared cluster usable come first.
import { describe } from "vitest";
import { daemonsRoot } from "../integration/simulators/real-daemons.ts";
import { assert } from "vitest";
import type { Node } from "../e2e/boot/node.ts";
import { mainProcess } from "../e2e/boot/services.ts";
import { assertFailed } from "./harness/assertions.ts";
import { assertInSync } from "./harness/collector.ts";
import { shell, waitFor, within } from "./harness/hosts.ts";
import { assertCompleted, assertFailedSafely, assertHarmless } from "./mesos/assertions.ts";
import { assertKeptTasks, assertStaysHealthy } from "./mesos/assertions.ts";
import { createCertificates, installKeystore } from "./mesos/certificates.ts";
import { openBlankCluster, rollOut, rollOutFile, tasksOf, type Cluster } from "./mesos/cluster.ts";
import { clusterFile, credentials, marathonAddresses, masterAddresses, readmeCluster } from "./mesos/cluster-files.ts";
import { mesosScenario } from "./mesos/scenario.ts";
import { endedTasks, startApps } from "./mesos/tasks.ts";

const unsafe = "--set unsafe=true";

/** The names of the hosts on which a file, or a file in a directory, contains a string. */
async function hostsWith(hosts: readonly Node[], path: string, string: string): Promise<string[]> {
  const results = await Promise.all(hosts.map((host) => host.run("grep", "-rqF", string, path)));
  return hosts.filter((_, index) => results[index]?.status === 0).map(({ name }) => name);
}

function mainProcesses(hosts: readonly Node[], service: string): Promise<string[]> {
  return Promise.all(hosts.map((host) => mainProcess(host, service)));
}

/**
 * Checks the HTTP status of a URL on every instance. `HOST` stands for the instance's address, and 0 for no response.
 */
async function assertAnswers(
  { lab }: Cluster,
  url: string,
  expected: number,
  addresses = marathonAddresses,
): Promise<void> {
  for (const address of addresses) {
    const target = url.replace("HOST", address);
    const { stdout } = await lab.run("curl", "-sk", "-m", "20", "-o", "/dev/null", "-w", "%{http_code}", target);
    assert.equal(Number(stdout), expected, `${target} answered with ${stdout}`);
  }
}

mesosScenario(
  "the README's cluster starts",
  { open: (log) => openBlankCluster(log, ["marathon"]) },
  async (cluster) => {
    assertCompleted(await rollOutFile(cluster, readmeCluster()));
    await startApps(cluster.lab);
    await waitFor("the tasks", () => tasksOf(cluster).length === 3);
    await assertStaysHealthy(cluster);
  },
);

mesosScenario("status and plan are clean after a rollout", {}, async ({ checkout, masters, agents }) => {
  await assertInSync(checkout, [...masters, ...agents]);
});

mesosScenario("the masters restart", {}, async (cluster) => {
  assertHarmless(await rollOut(cluster, { masters: "max_completed_frameworks = 40" }));
  await assertStaysHealthy(cluster);
});

mesosScenario("ZooKeeper restarts", {}, async (cluster) => {
  assertHarmless(await rollOut(cluster, {}, "--set restart=zookeeper"));
  await assertStaysHealthy(cluster);
  // The outage depends on the load, but systemd's share of it doesn't.
  const delay = await shell(cluster.hosts.z1, "systemctl show -P RestartUSec marathon");
  assert.match(delay, /^(\d+ms|\ds)$/, `Marathon waits ${delay} before it restarts`);
});

mesosScenario("a setting fails only in the leading master", {}, async (cluster) => {
  // On a busy host, a master sometimes reads the registry before the timer starts, so writing has to time out too.
  const masters = "registry_fetch_timeout = 1ns  registry_store_timeout = 1ns";
  await assertFailedSafely(cluster, await rollOut(cluster, { masters }));
  const changed = await hostsWith(cluster.masters, "/etc/mesos-master/registry_fetch_timeout", "1ns");
  assert.isEmpty(changed, `not rolled back on ${changed.join(", ")}`);
  assertHarmless(await rollOut(cluster, {}));
});

mesosScenario("a setting fails only in the leading Marathon", {}, async (cluster) => {
  // With the flag, the rollback is tested even if the plan detects the problem.
  await assertFailedSafely(cluster, await rollOut(cluster, { marathon: "mesos_user = nobody" }, unsafe));
  const changed = await hostsWith(cluster.masters, "/etc/default/marathon", "nobody");
  assert.isEmpty(changed, `not rolled back on ${changed.join(", ")}`);
  assertHarmless(await rollOut(cluster, {}));
});

mesosScenario("an agent exits with its new settings", {}, async (cluster) => {
  // The default timeout is far longer than the masters wait for an agent.
  const rollout = await rollOut(cluster, { agents: 'modules_dir = "/srv/missing"' }, "--set tries=300");
  await assertFailedSafely(cluster, rollout);
  assertHarmless(await rollOut(cluster, {}));
});

mesosScenario("agents with new attributes are replaced", {}, async (cluster) => {
  const change = { agents: "attributes { rack = r1 }" };
  const agentIds = async (): Promise<string[]> => {
    const { leader } = await cluster.monitor.observe();
    return leader?.slaves.filter(({ active }) => active).map(({ id }) => id) ?? [];
  };
  const oldIds = await agentIds();
  const oldTasks = tasksOf(cluster);
  const processes = await mainProcesses(cluster.agents, "mesos-slave");
  const refused = await rollOut(cluster, change);
  assertFailed(refused, "the run without permission");
  assertKeptTasks(refused);
  assert.deepEqual(await mainProcesses(cluster.agents, "mesos-slave"), processes, "an agent was restarted");

  const replaced = await rollOut(cluster, change, unsafe);
  assertCompleted(replaced);
  assert.match(refused.output + replaced.output, /would kill these running jobs: job on z[45][^]*has killed job/);
  assert.lengthOf(endedTasks(oldTasks), oldTasks.length, "tasks of the old agents are still running");
  assert.isFalse(
    (await agentIds()).some((id) => oldIds.includes(id)),
    "an old agent is still active",
  );
  const appTasks = (): number => tasksOf(cluster).filter(({ kind }) => kind !== "job").length;
  assert.isTrue(await within(30, () => appTasks() === 3), "Marathon didn't replace its tasks");
});

const withCredentials = (value: string): string => `http_credentials = "${value}"`;

mesosScenario("Marathon's password changes", {}, async (cluster) => {
  assertHarmless(await rollOut(cluster, { marathon: withCredentials(credentials.first) }));
  assertHarmless(await rollOut(cluster, { marathon: withCredentials(credentials.second) }));
  await assertAnswers(cluster, `http://${credentials.second}@HOST:8080/v2/apps`, 200);
  await assertAnswers(cluster, `http://${credentials.first}@HOST:8080/v2/apps`, 401);
});

mesosScenario("Marathon's password is removed", {}, async (cluster) => {
  const marathon = withCredentials(credentials.second);
  if (cluster.deployed.marathon !== marathon) assertHarmless(await rollOut(cluster, { marathon }));
  assertHarmless(await rollOut(cluster, { marathon: "" }));
  await assertAnswers(cluster, "http://HOST:8080/v2/apps", 200);
});

// The simulated Marathon reads no JKS keystore.
describe.skipIf(daemonsRoot === undefined)("with the real daemons", () => {
  mesosScenario("Marathon turns HTTP off", {}, async (cluster) => {
    const [path, password] = ["/srv/marathon.jks", "keystore-password"];
    await installKeystore(cluster, path, password);
    const https = `ssl_keystore_path = "${path}"  ssl_keystore_password = "${password}"`;
    assertHarmless(await rollOut(cluster, { marathon: https }));
    assertHarmless(await rollOut(cluster, { marathon: `${https}  disable_http = true` }));
    await assertAnswers(cluster, "https://HOST:8443/v2/apps", 200);
    await assertAnswers(cluster, "http://HOST:8080/v2/apps", 0);
  });
});

// As in docs/examples/mesos-tls.mesos.
const tls = {
  environment: `
    LIBPROCESS_SSL_ENABLED            = true
    LIBPROCESS_SSL_KEY_FILE           = secret("file:\${node.name}.key")
    LIBPROCESS_SSL_CERT_FILE          = file("\${node.name}.crt")
    LIBPROCESS_SSL_CA_FILE            = file("ca.pem")
    LIBPROCESS_SSL_VERIFY_SERVER_CERT = true
    LIBPROCESS_SSL_VERIFY_IPADD       = true
  `,
  agentEnvironment: "LIBPROCESS_SSL_SUPPORT_DOWNGRADE = true",
};

mesosScenario("status reaches masters that don't have TLS yet", {}, async (cluster) => {
  await createCertificates(cluster);
  cluster.checkout.write("tls.mesos", clusterFile({ ...cluster.deployed, ...tls }));
  await cluster.checkout.run("mesosc status tls.mesos --timeout 20 --format json >status.json");
  const { services } = JSON.parse(cluster.checkout.read("status.json")) as {
    readonly services: readonly { readonly node: string; readonly service: string; readonly state: string }[];
  };
  const down = services.filter(({ state }) => state === "down").map(({ service, node }) => `${service} on ${node}`);
  assert.isEmpty(down, `reported as down: ${down.join(", ")}`);
});

// The simulated Mesos has no TLS.
describe.skipIf(daemonsRoot === undefined)("with the real daemons", () => {
  mesosScenario("TLS is turned on", { isFinal: true }, async (cluster) => {
    await createCertificates(cluster);
    assertHarmless(await rollOut(cluster, tls));
    await assertStaysHealthy(cluster);
    await assertAnswers(cluster, "https://HOST:5050/health", 200, masterAddresses);
    await assertAnswers(cluster, "http://HOST:5050/health", 0, masterAddresses);
  });
});

mesosScenario("Chronos restarts with a short failover timeout", {}, async (cluster) => {
  // Both a refusal and a restart that is fast enough are correct.
  const short = await rollOut(cluster, { chronos: "failover_timeout = 5s" });
  assertKeptTasks(short);
  if (short.exit === 0) assertKeptTasks(await rollOut(cluster, {}, "--set restart=chronos"));
  await assertStaysHealthy(cluster);
});

mesosScenario("an agent is removed", { isFinal: true }, async (cluster) => {
  const { z4, z5 } = cluster.hosts;
  const runsMovable = (host: Node): boolean =>
    tasksOf(cluster).some((task) => task.kind === "movable" && task.host === host);
  const [removed, kept] = runsMovable(z4) ? [z4, z5] : [z5, z4];
  const keptTasks = tasksOf(cluster).filter(({ host }) => host === kept);
  assertCompleted(await rollOut(cluster, { agentHosts: [kept === z4 ? "z4" : "z5"] }));
  const orphans = tasksOf(cluster).filter(({ host }) => host === removed).length;
  const moved = await within(20, () => runsMovable(kept));
  const { output } = await rollOut(cluster, {});
  const recap = output.slice(output.lastIndexOf("PLAY RECAP"));

  assert.equal(orphans, 0, `${orphans} tasks still run on the removed agent`);
  assert.isTrue(moved, "the task didn't move to the other agent");
  assert.isEmpty(endedTasks(keptTasks), "the other agent lost tasks");
  assert.equal(await mainProcess(removed, "mesos-slave"), "0", "the removed agent still runs");
  assert.isFalse(
    recap.includes(removed.name) || recap.includes(removed.address),
    "a later run contacted the removed host",
  );
});
