// A rolling upgrade to the next series of ZooKeeper, with TLS, followed by the operations that depend on the version.
import { expect, it } from "vitest";
import { closeLabs } from "../e2e/boot/lab.ts";
import { quickJava } from "../helpers/java.ts";
import { lacks, rollouts } from "../helpers/needs.ts";
import { unwrapped } from "../helpers/status-output.ts";
import { scaledSeconds } from "../helpers/timeouts.ts";
import { assertSucceeded } from "./harness/assertions.ts";
import { mirror, serveTarballs } from "./harness/blank-hosts.ts";
import { controllerAddress, nodeRange } from "./harness/cluster-files.ts";
import { openEnvironment } from "./harness/environment.ts";
import { createLog, report } from "./harness/report.ts";
import { configureClients, readTrees, startWorkload } from "./harness/workload.ts";

const name = "an upgrade from 3.9 to 3.10 with TLS, a backup and a restore";
const [previous, next] = ["3.9.7", "3.10.0"];
const ssh = '--ssh-config "$SSH_CONFIG"';

/** The lab gives every service JAVA_TOOL_OPTIONS, which `status` would otherwise report as drift. */
const clusterFile = (version: string): string => `cluster c { os = debian12  firewall = none  install = true }
${nodeRange("1..3")}
ensemble main on z* {
  packaging = tarball  version = ${version}  user = zookeeper  software { mirror = "${mirror}" }
  tls = true
  backup { to = "/backup/zookeeper" }
  jvm { heap = 96MB }
  environment { JAVA_TOOL_OPTIONS = "${quickJava}" }
}
client app at ${controllerAddress} { zk = main/app }
`;

it.skipIf(lacks(...rollouts, "mvn"))(name, { timeout: scaledSeconds(1200) * 1000 }, async (test) => {
  test.onTestFinished(closeLabs);
  const environment = await openEnvironment(3, createLog(name));
  const { lab, checkout, hosts } = environment;
  const servers = [hosts.z1, hosts.z2, hosts.z3];
  async function outputOf(command: string): Promise<string> {
    const { exit, output } = await checkout.run(command);
    expect.soft(exit, `${command}\n${output}`).toBe(0);
    return unwrapped(output);
  }
  await serveTarballs(environment, [previous, next]);
  checkout.write("prod.mesos", clusterFile(previous));
  await outputOf("mesosc certs");
  assertSucceeded(await checkout.rollOut(clusterFile(previous)));
  configureClients(lab, {
    pem: checkout.read("secrets/certs/c/clients/app.pem"),
    ca: checkout.read("certs/c/trust.pem"),
  });

  const during = startWorkload(lab, servers);
  await during.writes(15);
  const upgrade = await checkout.rollOut(clusterFile(next));
  assertSucceeded(upgrade);
  await during.writes(15);
  const measurements = await during.finish(servers);
  expect(measurements.lost).toBe(0);
  expect(during.fewestRunning()).toBeGreaterThanOrEqual(2);
  report({ name, failure: undefined, rollouts: [upgrade], measurements });

  expect.soft(await outputOf(`mesosc status --ssh ${ssh}`)).toMatch(/3\.10\.0.* in sync/s);

  const taken = await outputOf(`mesosc backups --take ${ssh}`);
  expect.soft(taken).toMatch(/ manual +3\.10\.0 .* yes /);
  const [archive = ""] = /z\d:\/\S+-manual\.tar/.exec(taken) ?? [];
  const saved = await readTrees(lab, servers);
  const later = startWorkload(lab, servers);
  await later.writes(15);
  await later.finish(servers);
  expect(await readTrees(lab, servers)).not.toEqual(saved);

  await outputOf(`mesosc restore ${archive} --confirm main ${ssh}`);
  expect(await readTrees(lab, servers)).toEqual(saved);
  await outputOf(`mesosc status --ssh ${ssh}`);
});
