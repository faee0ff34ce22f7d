// Rollouts of Marathon and Chronos, with running tasks.
import { assert, describe, expect } from "vitest";
import { daemonsRoot, java8Home } from "../integration/simulators/real-daemons.ts";
import { assertFailed } from "./harness/assertions.ts";
import { shell } from "./harness/hosts.ts";
import {
  assertCompleted,
  assertFailedSafely,
  assertHarmless,
  assertKeptTasks,
  assertStaysHealthy,
} from "./mesos/assertions.ts";
import { installKeystore } from "./mesos/certificates.ts";
import { clusterFile, credentials } from "./mesos/cluster-files.ts";
import { openBlankCluster, rollOut, rollOutFile } from "./mesos/cluster.ts";
import { assertAnswers, hostsWith } from "./mesos/inspection.ts";
import { mesosScenario } from "./mesos/scenario.ts";

const unsafe = "--set unsafe=true";

mesosScenario("a setting fails only in the leading Marathon", {}, async (cluster) => {
  // With the flag, the rollback is tested even if the plan detects the problem.
  await assertFailedSafely(cluster, await rollOut(cluster, { marathon: "mesos_user = nobody" }, unsafe));
  const changed = await hostsWith(cluster.masters, "/etc/default/marathon", "nobody");
  assert.isEmpty(changed, `not rolled back on ${changed.join(", ")}`);
  assertHarmless(await rollOut(cluster, {}));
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

mesosScenario("Chronos restarts with a short failover timeout", {}, async (cluster) => {
  // Both a refusal and a restart that is fast enough are correct.
  const short = await rollOut(cluster, { chronos: "failover_timeout = 5s" });
  assertKeptTasks(short);
  if (short.exit === 0) assertKeptTasks(await rollOut(cluster, {}, "--set restart=chronos"));
  await assertStaysHealthy(cluster);
});

mesosScenario("a second Marathon replaces Chronos", { isFinal: true }, async (shared) => {
  const cluster = { ...shared, frameworks: ["marathon"] };
  const batch = `framework marathon as batch on z3 {
  framework_name = batch
  jvm { heap = 256MB  home = "${java8Home}" }
  software { command = "test -x ${java8Home}/bin/java" }
  mesos_user = root
}`;
  const source = clusterFile(cluster.deployed)
    .replace(/framework chronos[^]*/, batch)
    .replace("os = debian12", "$&  install = true");
  const status = async (): Promise<string> => (await cluster.checkout.run("mesosc status")).output;

  assertHarmless(await rollOutFile(cluster, source, "--node z1"));
  expect(await status()).toContain("lacks chronos on z3, which may still be running");
  expect((await cluster.checkout.run("mesosc plan")).output).toMatch(/^(?![^]*install Java)[^]*chronos: stop z3/);

  const replaced = await rollOutFile(cluster, source);
  assertCompleted(replaced);
  expect(replaced.output).toContain("marathon (batch)");
  expect(await status()).toMatch(/^(?![^]*lacks chronos)[^]*marathon \(batch\)/);
});

mesosScenario("an installation fails on all hosts", { open: (log) => openBlankCluster(log, []) }, async (cluster) => {
  for (const host of [...cluster.masters, ...cluster.agents]) await shell(host, "rm /usr/bin/mesos-init-wrapper");
  const source = clusterFile()
    .replace("os = debian12", "$&  install = true")
    .replaceAll(/^(masters|agents) on .*/gm, '$& software { command = "true" }');
  const result = await cluster.checkout.rollOut(source);
  assertFailed(result);
  expect(result.output.match(/Preflight failed.*/g)).toEqual(["Preflight failed on z1, z2, z3, z4 and z5:"]);
});
