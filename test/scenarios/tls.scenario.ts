// The life cycle of `tls = true`. The workload verifies the servers, and changes its settings only when the rollout stops.
import { setTimeout as sleep } from "node:timers/promises";
import { assert, expect } from "vitest";
import { scaledSeconds } from "../helpers/timeouts.ts";
import { assertNoOutage, assertRefuses, assertSucceeded, assertUntouched } from "./harness/assertions.ts";
import type { Checkout } from "./harness/checkout.ts";
import { clusterFile, controllerAddress, nodeRange } from "./harness/cluster-files.ts";
import { applyWithoutDowntime, driver, playbook } from "./harness/driver.ts";
import { shortenValidity } from "./harness/expiry.ts";
import { firstToStop, pids, waitFor } from "./harness/hosts.ts";
import { report } from "./harness/report.ts";
import { scenario, type Scenario } from "./harness/scenario.ts";
import { configureClients, readTrees, startWorkload } from "./harness/workload.ts";
import { unwrapped } from "../helpers/status-output.ts";

function cluster(settings: string, nodes = "1..3"): string {
  const file = clusterFile({ settings, nodes: nodeRange(nodes) }).replace("firewall = none", "firewall = nftables");
  return `${file}client app at ${controllerAddress} { zk = main/app }\n`;
}

const [plaintext, withTls] = [cluster(""), cluster("tls = true")];
const updated = "--set clients_updated=app";

async function outputOf(checkout: Checkout, command: string): Promise<string> {
  const result = await checkout.run(command);
  assertSucceeded(result, command);
  return result.output;
}

function issue(checkout: Checkout, flags = "", file = withTls): Promise<string> {
  checkout.write("prod.mesos", file);
  return outputOf(checkout, `mesosc certs prod.mesos ${flags}`);
}

function updateClient({ lab, checkout }: Scenario, pem = checkout.read("certs/c/clients/app.pem")): void {
  configureClients(lab, { pem, ca: checkout.read("certs/c/trust.pem") });
}

async function rollOutUntilStop({ checkout }: Scenario, file: string, args = ""): Promise<void> {
  const { output } = await checkout.rollOut(file, args);
  assert.include(output, "again to resume");
  assert.include(output, "Client app must change");
}

async function assertComplete({ lab, checkout, verified }: Scenario): Promise<void> {
  await waitFor("all servers to serve", async () => (await readTrees(lab, verified)).length === verified.length);
  await outputOf(checkout, "mesosc plan --check");
}

/** Reports a change in a row of its own. */
async function measure(name: string, run: Scenario, change: () => Promise<void>): Promise<void> {
  const workload = startWorkload(run.lab, run.servers);
  await workload.writes(15);
  await change();
  await assertComplete(run);
  // A long outage fails the scenario, but the later changes are still measured.
  const failure = await Promise.resolve({ ...run, workload })
    .then(assertNoOutage)
    .catch((error: unknown) => error);
  expect.soft(failure).toBeUndefined();
  const measurements = await workload.finish(run.verified);
  assert.equal(measurements.lost, 0, `${name} lost writes`);
  report({ name, failure, rollouts: [], measurements });
}

async function assertRejected(run: Scenario, pem: string): Promise<void> {
  updateClient(run, pem);
  assert.isEmpty(await readTrees(run.lab, run.servers), "a server accepts the certificate");
  updateClient(run);
  await assertComplete(run);
}

scenario("TLS is enabled, renewed, given a new CA and disabled", { baseline: plaintext }, async (run) => {
  const { checkout } = run;
  await measure("plaintext to TLS", run, async () => {
    await issue(checkout);
    await rollOutUntilStop(run, withTls);
    updateClient(run);
    await outputOf(checkout, driver.resume(updated));
  });
  // Another checkout creates its own CA, for the same cluster and client names.
  const foreign = run.clone("foreign");
  await outputOf(foreign, "rm out.deployed");
  await issue(foreign);
  await assertRejected(run, foreign.read("certs/c/clients/app.pem"));

  await measure("renewal", run, async () => {
    await issue(checkout, "--renew");
    assert.include(await outputOf(checkout, "mesosc plan"), "certificate renewed");
    assertSucceeded(await checkout.rollOut(withTls));
  });

  const oldCertificate = checkout.read("certs/c/clients/app.pem");
  await measure("CA rotation", run, async () => {
    await issue(checkout, "--new-ca");
    await outputOf(checkout, "mesosc plan");
    await rollOutUntilStop(run, withTls);
    updateClient(run);
    await outputOf(checkout, driver.resume(updated));
  });
  await assertRejected(run, oldCertificate);

  await measure("TLS to plaintext", run, async () => {
    await rollOutUntilStop(run, plaintext);
    configureClients(run.lab);
    await outputOf(checkout, driver.resume(updated));
  });
});

/** Kills the rollout while it restarts a server for the `count`th time. Then reads the hosts in a dry run. */
async function interrupt(run: Scenario, count: number, args = ""): Promise<void> {
  const job = run.checkout.rollOut(withTls, args);
  for (let restart = 1; restart <= count; restart++) {
    const { first } = await firstToStop(run.servers);
    if (restart === count) job.kill();
    await waitFor(`${first.name} to serve`, async () => (await readTrees(run.lab, [first])).length === 1);
  }
  assert.equal((await job).exit, "killed");
  await outputOf(run.checkout, `${driver.resume(`--dry-run ${args}`)}; mesosc plan`);
}

scenario("a CA rotation is interrupted in each phase, and servers join", { hosts: 5, baseline: false }, async (run) => {
  const { checkout, servers, hosts } = run;
  await issue(checkout);
  updateClient(run);
  assertSucceeded(await checkout.rollOut(withTls));
  await issue(checkout, "--new-ca");

  // The playbook's first run has no state file, and its second one lacks only the digest key. `apply` plans again by itself.
  const colleague = run.clone("colleague");
  await outputOf(
    colleague,
    `rm out.deployed; mkdir secrets; for each in certs secrets/certs; do cp -a "${checkout.folder}/$each" $each; done`,
  );
  const before = await pids(servers);
  for (const reason of [
    ...(driver === playbook ? ["depend on the deployed state"] : []),
    "can't find the deployed keys",
  ])
    assert.include((await colleague.rollOut(withTls, `${updated} --set replace_secrets=true`)).output, reason);
  await assertUntouched(servers, before);

  await measure("interrupted CA rotation", run, async () => {
    await interrupt(run, 1);
    await rollOutUntilStop(run, withTls);
    await assertRefuses(run, withTls);
    updateClient(run);
    await interrupt(run, 1, updated);
    await interrupt(run, 4, updated);
    assertSucceeded(await checkout.rollOut(withTls, updated));
  });

  const five = cluster("tls = true", "1..5");
  await issue(checkout, "", five);
  assertSucceeded(await checkout.rollOut(five));
  run.verified.push(hosts.z4, hosts.z5);
  await assertComplete(run);
});

for (const includesCa of [false, true]) {
  scenario(
    `recovery from ${includesCa ? "an expired CA" : "expired certificates"}`,
    { baseline: false },
    async (run) => {
      const { checkout } = run;
      await issue(checkout);
      updateClient(run);
      const expiry = Date.now() + scaledSeconds(75) * 1000;
      await shortenValidity(checkout, expiry, includesCa);
      assertSucceeded(await checkout.rollOut(withTls));
      await run.workload.writes(15);
      await sleep(expiry + 1000 - Date.now());
      assert.isEmpty(await readTrees(run.lab, run.servers), "a client accepts an expired certificate");
      const status = await checkout.run('mesosc status --ssh --ssh-config "$SSH_CONFIG"');
      const advice = /expired on .*; run `(mesosc certs[^`]*)`.* `(mesosc apply[^`]*)`/.exec(unwrapped(status.output));
      const [, certs = "", apply = ""] = advice ?? assert.fail(status.output);
      assert.notInclude(status.output, "mesosc restore");

      await outputOf(checkout, certs);
      assert.include(await outputOf(checkout, "mesosc plan"), "full_restart=zookeeper");
      updateClient(run);
      await assertRefuses(run, withTls, run.servers, updated);
      assert.match(unwrapped(run.rollouts.at(-1)?.output ?? ""), /has expired\. To recover, .*full_restart=zookeeper/);
      assert.notInclude(run.rollouts.at(-1)?.output, "unchecked");
      await outputOf(checkout, `${apply} --yes --ssh-config "$SSH_CONFIG"`);
      await assertComplete(run);
    },
  );
}

scenario(
  "a healthy server is replaced with TLS, passwords and a firewall",
  { hosts: 4, baseline: false },
  async (run) => {
    const settings = 'tls = true  peer_users { peers = "3f9a1c77e0b24d58" }';
    const [before, after] = [cluster(settings), cluster(`${settings}  ids = { z4: 1, z2: 2, z3: 3 }`, "2..4")];
    await issue(run.checkout, "", before);
    updateClient(run);
    assertSucceeded(await run.checkout.rollOut(before));
    await run.workload.writes(15);
    await issue(run.checkout, "", after);
    assertSucceeded(await run.checkout.rollOut(after, "", { driver: applyWithoutDowntime }));
    run.verified.splice(0, 1, run.hosts.z4);
    await assertComplete(run);
  },
);
