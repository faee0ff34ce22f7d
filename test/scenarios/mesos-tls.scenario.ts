// The life cycle of `tls = true` on a Mesos cluster with running tasks. It needs the real daemons: the simulators have no TLS.
import { X509Certificate } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { assert, describe } from "vitest";
import type { StatusJson } from "../../src/operations/status/status-json.ts";
import { follow } from "../helpers/manual.ts";
import { scaledSeconds } from "../helpers/timeouts.ts";
import { mainProcess } from "../e2e/boot/services.ts";
import { daemonsRoot } from "../integration/simulators/real-daemons.ts";
import { assertFailed, assertSucceeded } from "./harness/assertions.ts";
import { controllerAddress } from "./harness/cluster-files.ts";
import { assertInSync } from "./harness/collector.ts";
import { shortenValidity } from "./harness/expiry.ts";
import { shell, waitFor } from "./harness/hosts.ts";
import { assertCompleted, assertHarmless, assertKeptTasks, assertStaysHealthy } from "./mesos/assertions.ts";
import { openBlankCluster, rollOutFile, tasksOf, type Cluster } from "./mesos/cluster.ts";
import { clusterFile, marathonAddresses, masterAddresses, readmeCluster } from "./mesos/cluster-files.ts";
import { mesosScenario } from "./mesos/scenario.ts";
import { startApps } from "./mesos/tasks.ts";

const tls = "tls = true";
const withTls = clusterFile({ masters: tls, agents: tls, marathon: tls, chronos: tls });
const marathonUrl = `https://${marathonAddresses[0]}:8443`;
const fullRestart = "full_restart=mesos-master";

/** The default. With TLS, an elected master can stall for a minute before the next one takes over. */
const patience = "--set tries=300";

async function issue({ checkout }: Cluster, flags = "", file = withTls): Promise<void> {
  checkout.write("prod.mesos", file);
  assertSucceeded(await checkout.run(`mesosc certs ${flags}`), "certs");
}

/** Resumes the rollout if it stops for the clients. */
async function change(cluster: Cluster, file: string): Promise<void> {
  cluster.checkout.write("prod.mesos", file);
  assertSucceeded(await cluster.checkout.run("mesosc plan"), "plan");
  let rollout = await rollOutFile(cluster, file, patience);
  if (rollout.output.includes("again to resume")) {
    assertKeptTasks(rollout);
    await assertStaysHealthy(cluster);
    rollout = await rollOutFile(cluster, file, `${patience} --set clients_updated=all`);
  }
  assertHarmless(rollout);
  await assertStaysHealthy(cluster);
  await assertLaunchesTasks(cluster);
  await assertInSync(cluster.checkout, [...cluster.masters, ...cluster.agents]);
}

/** Replacing a task takes every connection: from its executor to the agent, the master and Marathon, and back. */
async function assertLaunchesTasks(cluster: Cluster): Promise<void> {
  const old = tasksOf(cluster).find(({ kind }) => kind === "movable");
  assert.isDefined(old);
  await shell(old.host, `kill ${old.pid}`);
  await waitFor("a new task", () => tasksOf(cluster).some(({ kind, pid }) => kind === "movable" && pid !== old.pid));
}

/** Checks with curl that only the current CA works, and with `status` that each service presents its node's certificate. */
async function assertEncrypted({ checkout }: Cluster, directory = "certs/c"): Promise<void> {
  const works = async (url: string): Promise<boolean> =>
    (await checkout.run(`curl -fsS -m 20 -o /dev/null --cacert ${directory}/ca.pem ${url}`)).exit === 0;
  for (const address of masterAddresses) {
    assert.isTrue(await works(`https://${address}:5050/health`), `HTTPS on the master ${address}`);
    assert.isFalse(await works(`http://${address}:5050/health`), `HTTP on the master ${address}`);
  }
  for (const address of marathonAddresses) {
    assert.isTrue(await works(`https://${address}:8443/v2/apps`), `HTTPS on Marathon ${address}`);
    assert.isFalse(await works(`http://${address}:8080/v2/apps`), `HTTP on Marathon ${address}`);
  }
  assertSucceeded(await checkout.run("mesosc status --timeout 20 --format json >status.json"), "status");
  const { services } = JSON.parse(checkout.read("status.json")) as StatusJson;
  const encrypted = services.filter(({ service }) => /mesos|marathon/.test(service));
  assert.lengthOf(encrypted, 7);
  for (const { node, service, certificates } of encrypted) {
    const { fingerprint256 } = new X509Certificate(checkout.read(`${directory}/nodes/${node}.crt`));
    assert.equal(certificates?.[0]?.fingerprint, fingerprint256, `the certificate of ${service} on ${node}`);
  }
}

describe.skipIf(daemonsRoot === undefined)("real daemons", () => {
  mesosScenario(
    "TLS is enabled, renewed, given a new CA and disabled for Mesos",
    { isFinal: true },
    async (cluster) => {
      for (const flags of ["", "--renew", "--new-ca"]) {
        await issue(cluster, flags);
        await change(cluster, withTls);
        await assertEncrypted(cluster);
      }
      await change(cluster, clusterFile());
    },
  );

  mesosScenario("the manual's commands enable TLS", { isFinal: true }, async (cluster) => {
    cluster.checkout.write("prod.mesos", withTls);
    const values = { apply: `apply --yes --ssh-config "$SSH_CONFIG" ${patience} --set clients_updated=all` };
    await follow("docs/mesos/security.md#tls", (script) => cluster.checkout.run(script, { deadline: 900 }), { values });
    await assertEncrypted(cluster);
  });

  // TLS makes this race likely. Resetting the masters' connections during the election makes it certain.
  mesosScenario("the elected master loses its first request", { isFinal: true }, async (cluster) => {
    const { masters } = cluster;
    const processes = (): Promise<string[]> => Promise.all(masters.map((host) => mainProcess(host, "mesos-master")));
    const before = await processes();
    const running = rollOutFile(cluster, clusterFile({ masters: "max_completed_frameworks = 40" }), patience);
    await waitFor("the leader's restart", async () => (await processes()).every((pid, at) => pid !== before[at]));
    const rule = `iif != lo ip saddr { ${masterAddresses.join(", ")} } tcp dport 5050 reject with tcp reset`;
    for (const host of masters)
      await shell(host, `nft 'table inet fault { chain input { type filter hook input priority 0; ${rule}; }; }'`);
    await sleep(20_000);
    for (const host of masters) await shell(host, "nft delete table inet fault");
    const rollout = await running;
    assertHarmless(rollout);
    assert.include(rollout.output, "Another master took over");
  });

  mesosScenario(
    "the README's cluster starts with TLS and a firewall",
    { open: (log) => openBlankCluster(log, ["marathon"]) },
    async (cluster) => {
      const file =
        `${readmeCluster()}client operators at ${controllerAddress} { uses = [main, masters, agents, marathon] }\n`
          .replace("debian12", "debian12  firewall = nftables")
          .replaceAll(/^(?:ensemble|masters|agents|framework) [^{\n]*$/gm, "$& { }")
          .replaceAll(/^(?:ensemble|masters|agents|framework) [^{]*\{/gm, `$& ${tls} `);
      await issue(cluster, "", file);
      assertCompleted(await rollOutFile(cluster, file));
      await startApps(cluster.lab, marathonUrl);
      await waitFor("the tasks", () => tasksOf(cluster).length === 3);
      await assertEncrypted(cluster, "certs/prod");
      await issue(cluster, "--renew", file);
      await change(cluster, file);
    },
  );

  mesosScenario(
    "Mesos recovers from expired certificates",
    { open: (log) => openBlankCluster(log, ["marathon", "chronos"]) },
    async (cluster) => {
      await issue(cluster);
      const expiry = Date.now() + scaledSeconds(120) * 1000;
      await shortenValidity(cluster.checkout, expiry, false);
      assertCompleted(await rollOutFile(cluster, withTls));
      await startApps(cluster.lab, marathonUrl);
      await waitFor("the tasks", () => tasksOf(cluster).length === 3);
      await sleep(expiry + 1000 - Date.now());

      await issue(cluster);
      assert.include((await cluster.checkout.run("mesosc status")).output, "expired");
      assert.include((await cluster.checkout.run("mesosc plan")).output, fullRestart);
      const refused = await rollOutFile(cluster, withTls);
      assertFailed(refused);
      assert.include(refused.output, fullRestart);
      assert.equal(refused.leaderSeconds, 0, "the refused run restarted the leader");
      assertKeptTasks(refused);
      assertHarmless(await rollOutFile(cluster, withTls, `${patience} --set ${fullRestart}`));
      await assertEncrypted(cluster);
      await assertLaunchesTasks(cluster);
    },
  );
});
