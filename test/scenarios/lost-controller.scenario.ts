// The controller is lost, and a fresh clone takes over. Each command is one that an earlier command has printed.
import { assert } from "vitest";
import { assertNoOutage, assertSucceeded, assertUntouched } from "./harness/assertions.ts";
import type { Checkout } from "./harness/checkout.ts";
import { clusterFile, controllerAddress } from "./harness/cluster-files.ts";
import { driver } from "./harness/driver.ts";
import { pids } from "./harness/hosts.ts";
import { scenario, type Scenario, type Setup } from "./harness/scenario.ts";
import { configureClients, startWorkload } from "./harness/workload.ts";

const settings = `tls = true
  users { writer = secret("file:secrets/writer") }
  peer_users { quorum = secret("file:secrets/quorum") }
  backup { to = "/backup"  after = "echo '\${token}' >/root/token" }`;
const file = `let token = secret("file:secrets/token")
${clusterFile({ settings })}client app at ${controllerAddress} { zk = main/app  user = writer }\n`;

async function outputOf(checkout: Checkout, command: string): Promise<string> {
  const result = await checkout.run(command);
  assertSucceeded(result, command);
  return result.output;
}

function updateClient({ lab }: Scenario, checkout: Checkout): void {
  configureClients(lab, { pem: checkout.read("certs/c/clients/app.pem"), ca: checkout.read("certs/c/trust.pem") });
}

const setup: Setup = { baseline: false, password: "it's$ecret" };

async function freshClone(run: Scenario, ignored: string): Promise<Checkout> {
  const { checkout } = run;
  checkout.write("prod.mesos", file);
  await outputOf(checkout, "mesosc certs && for name in quorum token; do openssl rand -hex 9 >secrets/$name; done");
  checkout.write("secrets/writer", setup.password ?? "");
  updateClient(run, checkout);
  assertSucceeded(await checkout.rollOut(file));
  await run.workload.writes(15);
  const commit = "git add -A && git -c user.name=ops -c user.email=ops@example.com commit -qm deployed";
  await outputOf(run.checkout, `git init -q && printf '%s\\n' out/ ${ignored} >.gitignore && ${commit}`);
  const clone = run.clone("fresh");
  await outputOf(
    clone,
    `find . -mindepth 1 -delete && git clone -q "${run.checkout.folder}" . && ! git grep -q 'PRIVATE KEY'`,
  );
  return clone;
}

async function rotateAndRenew(run: Scenario, clone: Checkout): Promise<void> {
  // The scenario's own workload also saw the time before the first rollout.
  const workload = startWorkload(run.lab, run.servers, setup);
  assert.include((await clone.rollOut(file)).output, "Client app must change");
  updateClient(run, clone);
  await outputOf(clone, driver.resume("--set clients_updated=app"));
  await outputOf(clone, "rm -r out && mesosc plan --check && mesosc certs --renew 'z*'");
  assert.include(await outputOf(clone, "mesosc plan"), "certificate renewed");
  assertSucceeded(await clone.rollOut(file));
  await outputOf(clone, "mesosc plan --check && mesosc certs --check && mesosc status");
  await assertNoOutage({ ...run, workload });
  assert.equal((await workload.finish(run.verified)).lost, 0);
}

const recover = 'mesosc certs --recover --ssh-config "$SSH_CONFIG"';

scenario("a lost controller, with the state file", setup, async (run) => {
  const clone = await freshClone(run, "");
  const before = await pids(run.servers);
  for (const command of ["mesosc plan", "mesosc status", driver.rollOut("")])
    assert.include((await clone.run(command)).output, "mesosc certs --recover", command);
  assert.include(await outputOf(clone, recover), "mesosc certs --new-ca");
  assertSucceeded(await clone.rollOut(file));
  await outputOf(clone, "mesosc plan --check");
  await assertUntouched(run.servers, before);
  const backup =
    "/etc/mesosc/zookeeper-backup.sh run >/dev/null; cat /root/token; stat -c %a /var/lib/zookeeper/version-2";
  assert.equal((await run.hosts.z1.run("sh", "-c", backup)).stdout, `${clone.read("secrets/token")}750\n`);
  await outputOf(clone, "mesosc certs --new-ca");
  await rotateAndRenew(run, clone);
});

scenario("a lost controller, without the state file", setup, async (run) => {
  const clone = await freshClone(run, "out.deployed");
  assert.include((await clone.run("mesosc certs")).output, "mesosc certs --recover --new-ca");
  await outputOf(clone, `${recover} --new-ca`);
  await rotateAndRenew(run, clone);
});
