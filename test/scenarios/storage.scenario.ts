// A single server with its data in memory. Neither a rollout nor a reboot may lose that data without the operator's consent.
import { expect, it } from "vitest";
import { closeLabs } from "../e2e/boot/lab.ts";
import { lacks, rollouts } from "../helpers/needs.ts";
import { assertSucceeded } from "./harness/assertions.ts";
import { clusterFile, harmlessSetting, nodeRange } from "./harness/cluster-files.ts";
import { openEnvironment } from "./harness/environment.ts";
import { shell, waitFor } from "./harness/hosts.ts";
import { createLog } from "./harness/report.ts";

const server = (settings = ""): string => clusterFile({ nodes: nodeRange("1..1"), settings });
const inMemory = 'dataDir = "/run/zookeeper"';
const consent = "--allow downtime";
const name = "data in memory requires consent";

it.skipIf(lacks(...rollouts))(name, async ({ onTestFinished }) => {
  onTestFinished(closeLabs);
  const environment = await openEnvironment(1, createLog(name));
  const { checkout, hosts } = environment;
  const snapshotsIn = (path: string) => shell(hosts.z1, `ls ${path}/version-2 2>/dev/null | grep -c ^snapshot || true`);
  const reboot = `mesosc restart --reboot --yes ${consent} --set reboot_timeout=20 --ssh-config "$SSH_CONFIG"`;
  assertSucceeded(await checkout.rollOut(server()), "the first rollout");

  const refused = await checkout.rollOut(server(inMemory), consent);
  expect.soft(refused.output).toContain("the data would move to /run/zookeeper");
  expect.soft(await snapshotsIn("/run/zookeeper")).toBe("0");
  const allowed = server(`${inMemory}  # mesosc: allow storage-volatile the data is disposable`);
  const accept = `${consent} --set ignore_preflight=all`;
  assertSucceeded(await checkout.rollOut(server(inMemory), accept), "the deliberate move");
  const changed = await checkout.rollOut(server(`${inMemory}  ${harmlessSetting}`), consent);
  assertSucceeded(changed, "a change that leaves the data in memory");
  expect.soft(changed.output).toContain("a reboot erases the data in /run/zookeeper");

  // The deployed directory counts, whatever the cluster file says.
  for (const file of [server(), allowed]) {
    checkout.write("prod.mesos", file);
    expect((await checkout.run(reboot)).output).toContain("--confirm main");
    expect(await snapshotsIn("/run/zookeeper")).not.toBe("0");
  }

  const confirmed = checkout.run(`${reboot} --confirm main`);
  await waitFor("the shutdown of z1", () => hosts.z1.proc() === undefined);
  await environment.boot(hosts.z1);
  await confirmed;
  expect(await snapshotsIn("/run/zookeeper")).toBe("0");
});
