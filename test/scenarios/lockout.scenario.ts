// The servers already accept two kinds of clients, and a change locks one kind out. It has to wait for the operator.
import { assert } from "vitest";
import { assertFinishes, assertUntouched } from "./harness/assertions.ts";
import { clusterFile, controllerAddress } from "./harness/cluster-files.ts";
import { pids } from "./harness/hosts.ts";
import { scenario } from "./harness/scenario.ts";
import { readTrees } from "./harness/workload.ts";

const password = "12345678";

function withUsers(settings: string): string {
  const file = clusterFile({ settings: `users { writer = "${password}"  app = "87654321" }  ${settings}` });
  return `${file.replace("firewall = none", "firewall = nftables")}client app at ${controllerAddress} { zk = main/app }\n`;
}

const [optional, required] = [withUsers("sessionRequireClientSASLAuth = false"), withUsers("")];

scenario("optional passwords become required", { baseline: optional, password }, async (run) => {
  const admitsAnonymous = async (): Promise<number> => (await readTrees(run.lab, run.servers)).length;
  const before = await pids(run.servers);
  await run.checkout.rollOut(required);
  assert.equal(await admitsAnonymous(), 3, "a client without credentials was locked out");
  const { output } = await run.checkout.rollOut(required);
  await assertUntouched(run.servers, before);
  assert.include(output, "clients_updated=app");

  await assertFinishes(run, required, "--set clients_updated=app");
  assert.equal(await admitsAnonymous(), 0, "the servers still accept a client without credentials");
});
