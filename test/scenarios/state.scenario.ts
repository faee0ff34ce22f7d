// State files and secrets that differ from the hosts.
import { assert } from "vitest";
import { assertFailed, assertFinishes, assertNoOutage, assertSucceeded } from "./harness/assertions.ts";
import { assertUntouched, untilServing } from "./harness/assertions.ts";
import { clusterFile, nodeRange, positionalIds } from "./harness/cluster-files.ts";
import { driver, playbook } from "./harness/driver.ts";
import { isListening, pids, shell, writeOnHost } from "./harness/hosts.ts";
import { scenario, type Setup } from "./harness/scenario.ts";

for (const [name, firstArgs] of [
  ["all servers are replaced at once, and the refused run is repeated", ""],
  ["all servers are replaced at once, in a pipeline that starts with a dry run", "--dry-run"],
] as const) {
  scenario(name, { hosts: 6 }, async (run) => {
    const { z4, z5, z6 } = run.hosts;
    const replaced = clusterFile({ nodes: nodeRange("4..6"), settings: positionalIds(["z4", "z5", "z6"]) });
    const before = await pids(run.servers);
    await run.checkout.rollOut(replaced, firstArgs);
    const state = run.checkout.read("out.deployed");
    const second = await run.checkout.rollOut(replaced);
    assert.isFalse([z4, z5, z6].some(isListening), "an empty ensemble started beside the old one");
    assertFailed(second, "the second run");
    for (const { address } of run.servers)
      for (const text of [state, run.checkout.read("out.deployed")])
        assert.include(text, `"${address}"`, "the state file lost a server");
    await assertFinishes(run, clusterFile());
    await assertUntouched(run.servers, before);
  });
}

scenario("growth to five is killed, then reverted with the committed state file", { hosts: 5 }, async (run) => {
  const { z4, z5 } = run.hosts;
  const committed = run.checkout.read("out.deployed");
  const job = run.checkout.rollOut(clusterFile({ nodes: nodeRange("1..5") }));
  await untilServing(run, [z4]);
  job.kill();
  await job;
  run.checkout.write("out.deployed", committed);
  // The plan is stale, so the first run may stop and require another compile.
  const { exit } = await run.checkout.rollOut(clusterFile());
  if (exit !== 0) await assertFinishes(run, clusterFile());
  assert.isFalse([z4, z5].some(isListening), "a server that isn't in the cluster file keeps running");
  assertNoOutage(run);
});

const withUsers = clusterFile({ settings: 'users { writer = secret("file:writer")  app = secret("file:app") }' });

const rotatedPassword: Setup = {
  baseline: withUsers,
  password: "writer-password",
  prepare({ checkout }) {
    checkout.write("writer", "writer-password");
    checkout.write("app", "current-password");
  },
};

scenario("a colleague's checkout has an old password", rotatedPassword, async (run) => {
  const colleague = run.clone("colleague");
  colleague.write("writer", "writer-password");
  colleague.write("app", "old-password");
  const hasOldPassword = async (): Promise<boolean> =>
    (await shell(run.hosts.z1, "cat /etc/zookeeper/users")).includes("old-password");
  const before = await pids(run.servers);
  const result = await colleague.rollOut(withUsers);
  assert.isFalse(await hasOldPassword(), "the old password was restored");
  assertFailed(result);
  await assertUntouched(run.servers, before);
  await assertFinishes({ ...run, checkout: colleague }, withUsers, "--set replace_secrets=true");
  assert.isTrue(await hasOldPassword(), "the password wasn't replaced on request");
  assertNoOutage(run);
});

scenario("a hand-written drop-in has a password, and the run shows the differences", {}, async (run) => {
  const password = "drop-in-password";
  const dropIn = `[Service]\nEnvironment="JVMFLAGS=-Dzookeeper.ssl.keyStore.password=${password}"\n`;
  await writeOnHost(run.hosts.z1, "/etc/systemd/system/zookeeper.service.d/local.conf", dropIn);
  for (const args of ["--dry-run", driver === playbook ? "--diff" : ""]) {
    const result = await run.checkout.rollOut(clusterFile(), args);
    assert.notInclude(result.output, password, `the run ${args} printed the password`);
    assertSucceeded(result);
  }
  assertNoOutage(run);
});
