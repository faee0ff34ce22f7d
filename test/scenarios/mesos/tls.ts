// Deploys and checks `tls = true`. That needs the real daemons: the simulators have no TLS.
import { X509Certificate } from "node:crypto";
import { assert } from "vitest";
import type { StatusJson } from "../../../src/operations/status/output/status-json.ts";
import { assertSucceeded } from "../harness/assertions.ts";
import { assertInSync } from "../harness/collector.ts";
import { defaultTimeout } from "../harness/driver.ts";
import { shell, waitFor } from "../harness/hosts.ts";
import { assertHarmless, assertKeptTasks, assertStaysHealthy } from "./assertions.ts";
import { rollOutFile, tasksOf, type Cluster } from "./cluster.ts";
import { clusterFile, marathonAddresses, masterAddresses } from "./cluster-files.ts";

export const tls = "tls = true";
export const withTls = clusterFile({ masters: tls, agents: tls, marathon: tls, chronos: tls });
export const marathonUrl = `https://${marathonAddresses[0]}:8443`;

export async function issue({ checkout }: Cluster, flags = "", file = withTls): Promise<void> {
  checkout.write("prod.mesos", file);
  assertSucceeded(await checkout.run(`mesosc certs ${flags}`), "certs");
}

/** Resumes the rollout if it stops for the clients. */
export async function change(cluster: Cluster, file: string): Promise<void> {
  cluster.checkout.write("prod.mesos", file);
  assertSucceeded(await cluster.checkout.run("mesosc plan"), "plan");
  let rollout = await rollOutFile(cluster, file, defaultTimeout);
  if (rollout.output.includes("again to resume")) {
    assertKeptTasks(rollout);
    await assertStaysHealthy(cluster);
    rollout = await rollOutFile(cluster, file, `${defaultTimeout} --set clients_updated=all`);
  }
  assertHarmless(rollout);
  await assertStaysHealthy(cluster);
  await assertLaunchesTasks(cluster);
  await assertInSync(cluster.checkout, [...cluster.masters, ...cluster.agents]);
}

/** Replacing a task takes every connection: from its executor to the agent, the master and Marathon, and back. */
export async function assertLaunchesTasks(cluster: Cluster): Promise<void> {
  const old = tasksOf(cluster).find(({ kind }) => kind === "movable");
  assert.isDefined(old);
  await shell(old.host, `kill ${old.pid}`);
  await waitFor("a new task", () => tasksOf(cluster).some(({ kind, pid }) => kind === "movable" && pid !== old.pid));
}

/** Checks with curl that only the current CA works, and with `status` that each service presents its node's certificate. */
export async function assertEncrypted({ checkout }: Cluster, directory = "certs/c"): Promise<void> {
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
