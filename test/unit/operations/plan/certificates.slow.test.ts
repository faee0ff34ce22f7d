// Renewals and CA rotations. Each deployed state consists of the records that the playbook would store.
import { execFileSync } from "node:child_process";
import { cpSync, rmSync, writeFileSync } from "node:fs";
import { afterEach, describe, expect, test, vi } from "vitest";
import { storesOf } from "../../../../src/compiler/record/tls-stores.ts";
import { linkedBuiltinTargets } from "../../../../src/compiler/workspace/workspace.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { lacks } from "../../../helpers/needs.ts";
import {
  hosts,
  ensemble,
  type Progress,
  type Project,
  deployed,
  rotating,
  files,
  oldCa,
  newCa,
  oldKey,
  newKey,
} from "./tls-project.ts";

const mesos = (tls = "tls = true"): string => `${hosts}ensemble main on z* { ${tls} }
masters on z* { ${tls} }
agents on z* { ${tls} }
framework marathon on z* { ${tls}  mesos_user = root }
client ops { uses = [masters, marathon] }
`;

const allStages = "trust-both, stop, switch-certificates, drop-old-ca";

afterEach(() => void vi.useRealTimers());

test.skipIf(lacks("git"))("--since compares with the committed certificates", async () => {
  const project = await deployed();
  const commit =
    "git init -q; git add cluster.mesos certs; git -c user.name=a -c user.email=a@example.com commit -qm a";
  execFileSync("sh", ["-ec", commit], { cwd: project.folder });
  expect(await project.stages("--since HEAD")).toBe("");
  await project.run("certs --renew z1");
  expect(await project.run("plan --since HEAD")).toMatch(/^z1 +zookeeper +certificate renewed/);
  project.replaceCa();
  expect(await project.stages("--since HEAD")).toBe(allStages);
  for (const node of ["z1", "z2", "z3"]) rmSync(project.path(`certs/c/nodes/${node}.pem`));
  expect(await project.stages("--since HEAD")).toBe(allStages);
});

test("a renewal is one rolling restart", async () => {
  const project = await deployed();
  await project.run("certs --renew z1 z2");
  expect(await project.plan()).toMatchInlineSnapshot(`
    "z[1..2]  zookeeper  certificate renewed  restart

    Steps
       1  zookeeper: rolling restart of z[1..2], leader last

    0 nodes to add, 2 to change, 0 to remove. 2 restarts."
  `);
});

describe("a new CA", () => {
  test("takes three restarts, and clients change once", async () => {
    expect(await (await rotating()).plan()).toMatchInlineSnapshot(`
      "z[1..3]  zookeeper  CA and certificate replaced  restart

      Steps
         1  zookeeper: rolling restart of z[1..3], leader last; after that, the old and the new CA are both trusted; the rollout pauses here: update the clients (app), then run it again
         2  zookeeper: rolling restart of z[1..3], leader last; after that, the new certificates are in use
         3  zookeeper: rolling restart of z[1..3], leader last; after that, only the new CA is trusted

      Clients
         -  Client app must change before step 2, or it is cut off. Trust the new CA of ensemble main in addition to the old one.
         -  Client app must change after step 1 and before step 3, or it is cut off. Present a certificate from a CA in the new truststore of ensemble main.

      Manual actions outside the cluster file
         -  zookeeper: when the rollout pauses, give each TLS client certs/c/trust.pem, which has both CAs, and its new certificate

      0 nodes to add, 3 to change, 0 to remove. 9 restarts. 1 client to update."
    `);
  });

  test("reaches all roles before any of them switches", async () => {
    const project = await rotating(mesos());
    expect(await project.plan()).toMatchInlineSnapshot(`
      "z[1..3]  zookeeper     CA and certificate replaced  restart
      z[1..3]  mesos-master  CA and certificate replaced  restart
      z[1..3]  mesos-slave   CA and certificate replaced  restart, tasks keep running
      z[1..3]  marathon      CA and certificate replaced  restart, tasks keep running

      Steps
         1  zookeeper: rolling restart of z[1..3], leader last; after that, the old and the new CA are both trusted; this interrupts marathon (it exits when its ZooKeeper connection drops)
         2  mesos-master: rolling restart of z[1..3], leader last; after that, the old and the new CA are both trusted; this interrupts marathon (its leader exits when another master is elected)
         3  mesos-slave: rolling restart of z[1..3]; after that, the old and the new CA are both trusted
         4  marathon: rolling restart of z[1..3]; after that, the old and the new CA are both trusted; the rollout pauses here: update the clients (ops), then run it again
         5  zookeeper: rolling restart of z[1..3], leader last; after that, the new certificates are in use; this interrupts marathon (it exits when its ZooKeeper connection drops)
         6  mesos-master: rolling restart of z[1..3], leader last; after that, the new certificates are in use; this interrupts marathon (its leader exits when another master is elected)
         7  mesos-slave: rolling restart of z[1..3]; after that, the new certificates are in use
         8  marathon: rolling restart of z[1..3]; after that, the new certificates are in use
         9  zookeeper: rolling restart of z[1..3], leader last; after that, only the new CA is trusted; this interrupts marathon (it exits when its ZooKeeper connection drops)
        10  mesos-master: rolling restart of z[1..3], leader last; after that, only the new CA is trusted; this interrupts marathon (its leader exits when another master is elected)
        11  mesos-slave: rolling restart of z[1..3]; after that, only the new CA is trusted
        12  marathon: rolling restart of z[1..3]; after that, only the new CA is trusted

      Clients
         -  Client ops must change before step 6, or it is cut off. Trust the new CA of masters in addition to the old one.
         -  Client ops must change before step 8, or it is cut off. Trust the new CA of marathon in addition to the old one.

      Manual actions outside the cluster file
         -  zookeeper: when the rollout pauses, give each TLS client certs/c/trust.pem, which has both CAs, and its new certificate
         -  mesos-master: when the rollout pauses, give each HTTPS client certs/c/trust.pem, which has both CAs
         -  marathon: when the rollout pauses, give each HTTPS client certs/c/trust.pem, which has both CAs

      0 nodes to add, 3 to change, 0 to remove. 36 restarts. 1 client to update."
    `);
    await project.compile();
    for (const service of ["zookeeper", "mesos-master", "mesos-slave", "marathon"]) {
      expect(["round1/", "round2/", ""].map((phase) => project.delivered(phase + service, files))).toEqual([
        [oldCa, newCa, oldKey],
        [oldCa, newCa, newKey],
        [newCa, newKey],
      ]);
    }
  });

  test.each<[Progress, Progress, string]>([
    ["round1/records", "former", allStages],
    ["round1/records", "round1/records", "switch-certificates, drop-old-ca"],
    ["round2/records", "round1/records", "switch-certificates, drop-old-ca"],
    ["round2/records", "round2/records", "each"],
    ["records", "round2/records", "each"],
    ["former", "records", "each"],
  ])("resumes from %s on one server and %s on the others", async (first, others, stages) => {
    const project = await rotating();
    await project.compile();
    project.deploy(first, others);
    expect(await project.stages()).toBe(stages);
  });

  test("can be replaced again during its rollout", async () => {
    const project = await rotating();
    await project.compile();
    project.deploy("round2/records", "round1/records");
    await project.run("certs --new-ca");
    expect(await project.stages()).toBe(allStages);
    await project.compile();
    expect(project.delivered("round1/zookeeper", files)).toEqual([oldCa, newCa, newKey]);
  });

  test("takes two restarts if the old CA remains trusted", async () => {
    const project = await rotating();
    writeFileSync(project.path("certs/c/ca.pem"), project.read(newCa) + project.read(oldCa));
    expect(await project.stages()).toBe("trust-both, stop, switch-certificates");
  });

  test("replaces certificates that were made by hand", async () => {
    const project = await deployed(
      ensemble(`sslQuorum = true  ssl.quorum.trustStore.location = file("old/ca.pem")
      ssl.quorum.keyStore.location = secret("file:old/nodes/\${node.name}.pem")`),
    );
    project.replaceCa();
    project.edit(ensemble("tls = true  clientPort = 2181"));
    rmSync(project.path("certs/c/previous"), { recursive: true });
    expect(await project.plan()).toContain("can't find the deployed CA certificates");
    cpSync(project.path("old"), project.path("certs/c/previous/mine"), { recursive: true });
    expect(await project.stages()).toBe(allStages);
  });

  test("is blocked without the old keys, and a full restart if that is allowed", async () => {
    const project = await rotating();
    rmSync(project.path("certs/c/previous"), { recursive: true });
    cpSync(project.path(oldCa), project.path("certs/c/previous/ca.pem"));
    expect(await project.plan()).toContain("can't find the deployed keys");
    project.edit(ensemble().replace("ensemble", "# mesosc: allow way-unsafe the keys are lost\nensemble"));
    expect(await project.stages()).toBe("together");
  });

  test("is blocked without the digest key", async () => {
    const project = await rotating();
    rmSync(project.path("out"), { recursive: true });
    expect(await project.plan()).toContain("the old and the new CA are both trusted");
    rmSync(project.path("secrets"), { recursive: true });
    expect(await project.plan()).toContain("can't find the deployed keys");
  });

  test("has the same plan in a checkout without private keys", async () => {
    const project = await rotating();
    for (const name of ["previous", "nodes"]) rmSync(project.path(`certs/c/${name}`), { recursive: true });
    cpSync(project.path(oldCa), project.path("certs/c/previous/ca.pem"));
    expect(await project.stages()).toBe(allStages);
  });

  test("is blocked together with a new server", async () => {
    const project = await rotating();
    project.edit(ensemble().replaceAll("1..3", "1..5"));
    await project.run("certs");
    expect(await project.plan()).toContain("a new member has a certificate from the new CA");
  });

  test("takes a full restart if the old one has expired", async () => {
    const project = await deployed();
    vi.setSystemTime(Date.now() + 20 * 365 * 86_400_000);
    await project.run("certs --new-ca");
    expect(await project.plan()).toMatchInlineSnapshot(`
      "z[1..3]  zookeeper  CA and certificate replaced  restart

      Steps
         1  zookeeper: full restart of z[1..3] (a few seconds of downtime)

      Clients
         -  Client app must change before step 1, or it is cut off. Trust the new CA of ensemble main in addition to the old one.
         -  Client app must change during step 1, and is cut off until it does. Present a certificate from a CA in the new truststore of ensemble main.

      Manual actions outside the cluster file
         -  zookeeper: the deployed certificates have expired: run mesosc apply --set full_restart=zookeeper
         -  zookeeper: during the rollout, give each TLS client certs/c/trust.pem, which has both CAs, and its new certificate

      0 nodes to add, 3 to change, 0 to remove. 3 restarts. 1 client to update."
    `);
  });
});

describe("`tls = true`", () => {
  test("is turned on", async () => {
    const project = await deployed(mesos(""));
    project.edit(mesos());
    expect((await project.plan()).replace(/^z\[[^]*?\nSteps/m, "Steps")).toMatchInlineSnapshot(`
      "Steps
         1  zookeeper: rolling restart of z[1..3] with sslQuorum = false and portUnification = true, leader last; after that, servers accept connections with and without TLS; this interrupts marathon (it exits when its ZooKeeper connection drops)
         2  zookeeper: rolling restart of z[1..3] with portUnification = true, leader last; after that, servers use TLS; this interrupts marathon (it exits when its ZooKeeper connection drops)
         3  zookeeper: rolling restart of z[1..3] with portUnification = false, leader last; this interrupts marathon (it exits when its ZooKeeper connection drops)
         4  mesos-master: rolling restart of z[1..3] with LIBPROCESS_SSL_SUPPORT_DOWNGRADE = true, leader last; after that, all services accept connections with and without TLS; this interrupts marathon (its leader exits when another master is elected)
         5  marathon: rolling restart of z[1..3] with LIBPROCESS_SSL_SUPPORT_DOWNGRADE = true; after that, all services accept connections with and without TLS
         6  mesos-slave: rolling restart of z[1..3]; the rollout pauses here: update the clients (ops), then run it again
         7  mesos-master: rolling restart of z[1..3] without LIBPROCESS_SSL_SUPPORT_DOWNGRADE, leader last; this interrupts marathon (its leader exits when another master is elected)
         8  marathon: rolling restart of z[1..3] without LIBPROCESS_SSL_SUPPORT_DOWNGRADE

      Clients
         -  Client ops must change after step 4 and before step 7, or it is cut off. Turn TLS on in its addresses for masters.
         -  Client ops must change during step 5, and is cut off until it does. Turn TLS on; in its addresses for marathon, change port 8080 to 8443.

      Manual actions outside the cluster file
         -  zookeeper: update the port in clients outside the cluster file: otherwise they can't connect
         -  zookeeper: check that clients trust the new server certificates
         -  zookeeper: check that the new truststore contains the CAs of all client certificates
         -  zookeeper: check that every client supports at least one of the TLS versions
         -  zookeeper: check that every client supports at least one of the cipher suites
         -  mesos-master: update links and tools that use the web interface or the API: use https only if TLS is enabled
         -  mesos-slave: update links and tools that use the web interface or the API: use https only if TLS is enabled
         -  marathon: update load balancers and API clients with the new URL
         -  marathon: send requests directly to the leader until all instances have restarted: the other instances can't forward them

      0 nodes to add, 3 to change, 0 to remove. 24 restarts. 1 client to update."
    `);
  });

  test("isn't turned off without the certificate directory", async () => {
    const project = await deployed();
    project.edit(ensemble(""));
    rmSync(project.path("certs"), { recursive: true });
    expect((await mesosc(["plan"], { folder: project.folder })).messages).toContain("keep the certificates");
  });

  test("is turned off with the deployed files", async () => {
    const project = await deployed(mesos());
    project.edit(mesos(""));
    expect((await project.plan()).replace(/^z\[[^]*?\nSteps/m, "Steps")).toMatchInlineSnapshot(`
      "Steps
         1  zookeeper: rolling restart of z[1..3] with sslQuorum = true, portUnification = true and the previous ssl.quorum.*, secureClientPort*, serverCnxnFactory and ssl.*, leader last; after that, servers accept connections with and without TLS, and clients can use both ports; this interrupts marathon (it exits when its ZooKeeper connection drops)
         2  zookeeper: rolling restart of z[1..3] with portUnification = true and the previous ssl.quorum.*, secureClientPort*, serverCnxnFactory and ssl.*, leader last; after that, servers don't use TLS, and clients can use both ports; this interrupts marathon (it exits when its ZooKeeper connection drops); the rollout pauses here: update the clients, then run it again
         3  zookeeper: rolling restart of z[1..3] with portUnification = false and without the previous ssl.quorum.*, secureClientPort*, serverCnxnFactory and ssl.*, leader last; this interrupts marathon (it exits when its ZooKeeper connection drops)
         4  mesos-master: rolling restart of z[1..3] with LIBPROCESS_SSL_SUPPORT_DOWNGRADE = true and the previous environment LIBPROCESS_SSL_*, leader last; after that, all services accept connections with and without TLS; this interrupts marathon (its leader exits when another master is elected)
         5  marathon: rolling restart of z[1..3] with LIBPROCESS_SSL_SUPPORT_DOWNGRADE = true and the previous environment LIBPROCESS_SSL_*; after that, all services accept connections with and without TLS; the rollout pauses here: update the clients (ops), then run it again
         6  mesos-master: rolling restart of z[1..3] without LIBPROCESS_SSL_SUPPORT_DOWNGRADE and the previous environment LIBPROCESS_SSL_*, leader last; this interrupts marathon (its leader exits when another master is elected)
         7  mesos-slave: rolling restart of z[1..3] without LIBPROCESS_SSL_SUPPORT_DOWNGRADE and the previous environment LIBPROCESS_SSL_*
         8  marathon: rolling restart of z[1..3] without LIBPROCESS_SSL_SUPPORT_DOWNGRADE and the previous environment LIBPROCESS_SSL_*

      Clients
         -  Client ops must change after step 4 and before step 6, or it is cut off. Turn TLS off in its addresses for masters.
         -  Client ops must change during step 5, and is cut off until it does. Turn TLS off; in its addresses for marathon, change port 8443 to 8080.

      Manual actions outside the cluster file
         -  zookeeper: update the port in clients outside the cluster file: otherwise they can't connect
         -  mesos-master: update links and tools that use the web interface or the API: use https only if TLS is enabled
         -  mesos-slave: update links and tools that use the web interface or the API: use https only if TLS is enabled
         -  marathon: update load balancers and API clients with the new URL
         -  marathon: send requests directly to the leader until all instances have restarted: the other instances can't forward them

      0 nodes to add, 3 to change, 0 to remove. 24 restarts. 1 client to update."
    `);
    await project.compile();
    // Agents accept plaintext anyway, so they have no phase.
    for (const service of ["zookeeper", "mesos-master", "marathon"]) {
      expect(project.delivered(`round1/${service}`, files)).toEqual([oldCa, oldKey]);
      expect(project.delivered(service, files)).toEqual([]);
    }
  });

  test.each([
    ["on", ensemble(""), ensemble()],
    ["off", ensemble(), ensemble("")],
  ])("still stops for clients if turning it %s was interrupted", async (_, before, after) => {
    const project = await deployed(before);
    project.edit(after);
    await project.compile();
    project.deploy("round1/records");
    expect(await project.stages()).toBe("each, stop, each");
  });
});

describe("Mesos and its frameworks", () => {
  const withChronos = (tls = "tls = true"): string =>
    `${mesos(tls)}framework chronos on z1 { ${tls}  zk_path = /chronos  chronos.user = root }\n`;

  async function mayDisconnect(project: Project): Promise<boolean> {
    await project.compile();
    return (JSON.parse(project.read("out/plan.json")) as { mayDisconnect: boolean }).mayDisconnect;
  }

  test("every daemon that supports `tls = true` declares its stores, so that it takes part in rotations", () => {
    const withTls = [...linkedBuiltinTargets().daemons.values()].filter(({ features }) => "tls" in features);
    expect(withTls.filter((target) => storesOf(target).length === 0).map(({ name }) => name)).toEqual([]);
  });

  test("all frameworks must stay registered during a rotation", async () => {
    const project = await rotating(withChronos());
    expect(await mayDisconnect(project)).toBe(false);
    expect(project.delivered("round1/chronos", files)).toEqual([oldCa, newCa, oldKey]);
  });

  test("Chronos doesn't block turning TLS off", async () => {
    const project = await deployed(withChronos());
    project.edit(withChronos(""));
    expect(await project.plan()).not.toContain("way-unsafe");
  });

  test("services with expired certificates have to register only after their own steps", async () => {
    const project = await deployed(mesos());
    vi.setSystemTime(Date.now() + 400 * 86_400_000);
    await project.run("certs");
    expect(await mayDisconnect(project)).toBe(true);
  });
});
