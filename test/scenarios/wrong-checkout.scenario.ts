// If the checkout differs from healthy hosts, `status` reports the difference, and blames no host.
import { assert } from "vitest";
import { leaderOf } from "../e2e/boot/zookeeper.ts";
import { quickJava } from "../helpers/java.ts";
import { assertSucceeded, assertUntouched } from "./harness/assertions.ts";
import { clusterFile } from "./harness/cluster-files.ts";
import { pids, shell, waitFor } from "./harness/hosts.ts";
import { scenario, type Scenario } from "./harness/scenario.ts";
import { configureClients } from "./harness/workload.ts";

const environment = `environment { JAVA_TOOL_OPTIONS = "${quickJava}" }`;
const withSettings = (settings: string): string => clusterFile({ settings: `${environment}  ${settings}` });
const ssh = '--ssh --ssh-config "$SSH_CONFIG"';

/** The exit code and the output, on one line. */
async function readStatus({ checkout }: Scenario, flags: string): Promise<string> {
  const { exit, output } = await checkout.run(`mesosc status ${flags}`);
  return `${exit} ${output.replaceAll(/\s+/g, " ")}`;
}

async function assertOnlyOutOfSync(run: Scenario, settings: string): Promise<void> {
  run.checkout.write("prod.mesos", withSettings(settings));
  for (const flags of ["", ssh]) {
    const status = await readStatus(run, flags);
    assert.match(status, /^1 .*warning: ensemble main is serving, and tolerates 1 failure.* 3 out of sync/, settings);
    assert.notMatch(status, /restart|check the service's log/, settings);
  }
}

scenario("a port in the checkout isn't deployed", { baseline: withSettings("") }, async (run) => {
  const before = await pids(run.servers);
  const admin = "admin.enableServer = true  admin.serverPort = 2181";
  for (const settings of [
    "clientPort = 2182",
    `clientPort = 2182  ${admin}`,
    "tls = true",
    "clientPortAddress = 127.0.0.1",
  ])
    await assertOnlyOutOfSync(run, settings);
  await assertUntouched(run.servers, before);
});

scenario("a follower can't reach the leader", { baseline: withSettings("") }, async (run) => {
  const leader = await leaderOf(run.lab, run.servers);
  const follower = run.servers.find((host) => host !== leader) ?? assert.fail("no follower");
  const rule = `ip saddr ${leader.address} drop`;
  await shell(follower, `nft 'table inet cut { chain input { type filter hook input priority 0; ${rule}; }; }'`);
  const count = "journalctl -u zookeeper | grep -cE 'transaction timeout|Read timed out' || true";
  await waitFor("the leader to drop the follower", async () => (await shell(leader, count)) !== "0");
  let status = "";
  await waitFor("the diagnosis", async () => (status = await readStatus(run, ssh)).includes("cause the network"));
  await shell(follower, "nft delete table inet cut");
  assert.notMatch(status, /slow|took longer/);
});

const withTls = withSettings("tls = true");

scenario("the checkout has different TLS settings or a different CA", { baseline: false }, async (run) => {
  const { checkout, lab } = run;
  checkout.write("prod.mesos", withTls);
  assertSucceeded(await checkout.run("mesosc certs"));
  configureClients(lab, { pem: checkout.read("certs/c/mesosc.pem"), ca: checkout.read("certs/c/ca.pem") });
  assertSucceeded(await checkout.rollOut(withTls));
  await run.workload.writes(15);
  for (const settings of ["tls = true  secureClientPort = 2282", ""]) await assertOnlyOutOfSync(run, settings);

  checkout.write("prod.mesos", withTls);
  assertSucceeded(await checkout.run("rm -rf certs secrets && mesosc certs"));
  for (const flags of ["", ssh]) {
    const status = await readStatus(run, flags);
    assert.match(status, /is from a CA that this checkout lacks.*`mesosc certs --recover`/);
    assert.notMatch(status, /`mesosc apply|the service's log/);
  }
  const review = 'mesosc apply --dry-run --ssh-config "$SSH_CONFIG"';
  assert.include((await checkout.run(review)).output, "the CA changes");
  assertSucceeded(await checkout.run('mesosc certs --recover --ssh-config "$SSH_CONFIG"'));
  assert.notInclude(await readStatus(run, ssh), "--recover");
  assertSucceeded(await checkout.run(review));
});
