// Stale compiles and stale checkouts.
import { assert } from "vitest";
import { quickJava } from "../helpers/java.ts";
import { assertFailed, assertNoOutage, assertSucceeded, assertUntouched } from "./harness/assertions.ts";
import type { Checkout } from "./harness/checkout.ts";
import { clusterFile, harmlessChange } from "./harness/cluster-files.ts";
import { pids, shell } from "./harness/hosts.ts";
import { scenario } from "./harness/scenario.ts";

const ssh = '--ssh-config "$SSH_CONFIG"';
const apply = `mesosc apply --yes ${ssh}`;
const playbook = "ansible-playbook -i out/inventory.yml out/rollout.yml";
const commit = "git add prod.mesos out.deployed && git -c user.name=a -c user.email=a@example.com commit -qm change";

// The lab gives every service this variable, which `status` would otherwise report as drift.
const labSettings = `environment { JAVA_TOOL_OPTIONS = "${quickJava}" }`;
const baseline = clusterFile({ settings: labSettings });

async function assertReports(checkout: Checkout, script: string, message: RegExp): Promise<void> {
  const result = await checkout.run(script);
  assertFailed(result, script);
  assert.match(result.output, message);
}

scenario("a stale compile and a stale checkout change nothing", { baseline }, async (run) => {
  const { checkout: alice, hosts, servers } = run;
  const before = await pids(servers);
  const bob = run.clone("bob");
  assertSucceeded(await alice.run(`git init -q && ${commit}`));
  assertSucceeded(await bob.run("rm prod.mesos out.deployed && git init -q && git pull -q ../operator"));

  alice.write("prod.mesos", harmlessChange);
  assertSucceeded(await alice.run("mesosc compile --format ansible && mesosc compile && git checkout -q prod.mesos"));
  await assertReports(alice, playbook, /compiled files are stale/);

  alice.write("prod.mesos", clusterFile({ settings: `${labSettings}  backup { to = "/var/backups/zookeeper" }` }));
  assertSucceeded(await alice.run(`${apply} && ${commit}`, { container: "laptop" }));
  for (const script of [apply, `mesosc compile --format ansible && ${playbook}`])
    await assertReports(bob, script, /stale.*@laptop,.*commit.*zookeeper-backup/s);
  await assertReports(bob, `mesosc status --ssh ${ssh}`, /^This checkout is stale.*@laptop,/);
  assertSucceeded(await bob.run(`git diff --exit-code && git pull -q ../operator && ${apply}`));

  assert.notMatch(await shell(hosts.z1, "ls /var/lib/mesosc"), /^rollout$/m, "a lock remains");
  assert.include(await shell(hosts.z1, "ls /etc/mesosc"), "zookeeper-backup.sh");

  await shell(hosts.z1, "mv /etc/mesosc/zookeeper-guard.sh /root");
  await assertReports(
    bob,
    `mesosc status --ssh ${ssh}`,
    /^\w+: ensemble .*zookeeper-guard\.sh\s+is\s+missing.*1 of 3/s,
  );
  // The final check of the data restarts the servers.
  await shell(hosts.z1, "mv /root/zookeeper-guard.sh /etc/mesosc");
  await assertUntouched(servers, before);
  assertNoOutage(run);
});
