// `mesosc status` reports whether writes commit, with and without `--ssh`.
import { expect } from "vitest";
import { quickJava } from "../helpers/java.ts";
import { assertSucceeded, untilServing } from "./harness/assertions.ts";
import { clusterFile, controllerAddress } from "./harness/cluster-files.ts";
import { hangDisk, shell, waitFor } from "./harness/hosts.ts";
import { scenario, type Scenario } from "./harness/scenario.ts";
import { configureClients } from "./harness/workload.ts";

const ssh = '--ssh --ssh-config "$SSH_CONFIG"';
// The lab gives every service this variable, which `status` would otherwise report as drift.
const common = `environment { JAVA_TOOL_OPTIONS = "${quickJava}" }`;
const healthy = "0 ok: ensemble main is serving, and tolerates 1 failure";

/** The exit code and the first paragraph, on one line. */
async function readVerdict({ checkout }: Scenario, flags = ""): Promise<string> {
  const { exit, output } = await checkout.run(`mesosc status ${flags} 2>/dev/null`);
  return `${exit} ${output.split("\n\n")[0]?.replaceAll(/\s+/g, " ")}`;
}

const baseline = clusterFile({ settings: common });

scenario("no write commits with a stopped server and a hung disk", { baseline, needs: ["strace"] }, async (run) => {
  const { z1, z2, z3 } = run.hosts;
  expect.soft(await readVerdict(run)).toBe(healthy);
  expect.soft(await readVerdict(run, ssh)).toBe(healthy);

  await shell(z1, "systemctl stop zookeeper");
  await untilServing(run, [z2, z3]);
  await hangDisk(z3);
  for (const flags of ["", ssh, "--timeout 30"])
    expect.soft(await readVerdict(run, flags)).toMatch(/^1 down: ensemble main accepts no writes; z1 is down/);

  await shell(z1, "systemctl start zookeeper");
  await shell(z3, "systemctl stop hung-disk");
  await untilServing(run, run.servers);
  await waitFor("a healthy verdict", async () => (await readVerdict(run)) === healthy);
});

const password = "moon-42";
const secured = `${clusterFile({
  settings: `${common}  tls = true  users { writer = secret("file:secrets/writer") }`,
})}client app at ${controllerAddress} { zk = main/app  user = writer }\n`;

scenario("writes are checked with only TLS, and with required SASL", { baseline: false, password }, async (run) => {
  const { checkout, lab } = run;
  checkout.write("prod.mesos", secured);
  await checkout.run("mkdir -p secrets");
  checkout.write("secrets/writer", password);
  assertSucceeded(await checkout.run("mesosc certs"));
  configureClients(lab, { pem: checkout.read("certs/c/clients/app.pem"), ca: checkout.read("certs/c/trust.pem") });
  assertSucceeded(await checkout.rollOut(secured));
  await run.workload.writes(15);

  // The servers log an error for each of these unauthenticated sessions.
  for (const flags of ["", "", ssh]) expect.soft(await readVerdict(run, flags)).toBe(healthy);

  const { output } = await checkout.run("rm -r secrets/certs; mesosc status");
  expect.soft(output).toContain("Not checked: whether ensemble main accepts writes");
});
