// Trouble that only the logs show. `status --ssh` has to name its cause.
import { assert } from "vitest";
import { leaderOf } from "../e2e/boot/zookeeper.ts";
import { assertSucceeded, untilServing } from "./harness/assertions.ts";
import type { Result } from "./harness/checkout.ts";
import { clusterFile, nodesByName } from "./harness/cluster-files.ts";
import { shell, waitFor, within } from "./harness/hosts.ts";
import { labVariable } from "./harness/reader.ts";
import { restore, restoreProgress, takeBackup, withBackups } from "./harness/restores.ts";
import { scenario, type Setup } from "./harness/scenario.ts";

const oneLine = (result: Result | undefined): string => result?.output.replaceAll(/\s+/g, " ") ?? "";

const settings = `maxClientCnxns = 20  jvm.pause.monitor = true  environment { ${labVariable} }`;

scenario(
  "status names the trouble that servers log",
  { baseline: clusterFile({ nodes: nodesByName, settings }) },
  async (run) => {
    const { checkout, lab, servers, hosts } = run;
    const status = () => checkout.run('mesosc status --ssh --ssh-config "$SSH_CONFIG"');

    /** Also clears the logs for the next fault. */
    async function expectStatus(expected: RegExp, exitCode: number): Promise<void> {
      let result: Result | undefined;
      await within(60, async () => expected.test(oneLine((result = await status()))));
      assert.match(oneLine(result), expected);
      assert.equal(result?.exit, exitCode);
      for (const host of servers) await shell(host, "journalctl --quiet --rotate --vacuum-time=1s");
    }

    await run.workload.writes(200);
    assert.notInclude((await status()).output, "logging errors");

    // The server logs a burst of rejections only once, which doesn't count in its first minute. A real client keeps trying.
    const connect = `exec {fd}<>/dev/tcp/${hosts.z1.address}/2181`;
    await lab.run("bash", "-c", `for each in {1..30}; do ${connect}; sleep 0.2; done`);
    await expectStatus(/on z1, running, but logging errors: .*Too many connections.*maxClientCnxns/, 0);

    await lab.run(
      "bash",
      "-c",
      `for each in 1 2 3; do printf '\\0\\x20\\0\\0' >/dev/tcp/${hosts.z2.address}/2181; done`,
    );
    await expectStatus(/on z2, running, but logging errors: .*Len error.*jute\.maxbuffer/, 0);

    const leader = await leaderOf(lab, servers);
    await shell(leader, 'id=$(systemctl show -P MainPID zookeeper); kill -STOP "$id"; sleep 14; kill -CONT "$id"');
    await expectStatus(/Detected pause in JVM.*the server paused/, 0);

    await shell(
      hosts.z1,
      "cp /etc/hosts /root; grep -v 'z[23].lab' /root/hosts >/etc/hosts; systemctl restart zookeeper",
    );
    await expectStatus(/UnknownHostException.*hostname doesn't resolve/, 1);
    await shell(hosts.z1, "cp /root/hosts /etc/hosts");
  },
);

scenario("trouble that has stopped explains no later outage", { baseline: clusterFile({ settings }) }, async (run) => {
  const { checkout, lab, servers } = run;
  const leader = await leaderOf(lab, servers);
  const follower = servers.find((host) => host !== leader) ?? assert.fail("no follower");
  const block = (rule: string) =>
    shell(follower, `nft 'table inet cut { chain output { type filter hook output priority 0; ${rule}; }; }'`);
  let output = "";
  const status = async () => (output = oneLine(await checkout.run('mesosc status --ssh --ssh-config "$SSH_CONFIG"')));

  await block("tcp dport 2888 reject with tcp reset");
  await shell(follower, "systemctl restart zookeeper");
  const hasRetried = async () => (await shell(follower, "journalctl -u zookeeper | grep -c tries=2 || true")) !== "0";
  await waitFor("the retries of the follower", hasRetried);
  await shell(follower, "nft delete table inet cut");
  await untilServing(run, servers);

  // Like a server with a full heap, it doesn't respond, and logs nothing about that.
  await block("tcp sport 2181 drop");
  const isUnexplained = async () => (await status()).includes(`on ${follower.name}: cause unknown`);
  await within(180, isUnexplained);
  assert.include(output, `on ${follower.name}: cause unknown`);
  assert.notMatch(output, /Open the port|, past .*remedy/);
  await shell(follower, "nft delete table inet cut");
});

scenario(
  "the connection tests of preflight aren't mistaken for an incorrect password",
  {
    baseline: clusterFile({ settings: 'peer_users { quorum = secret("file:quorum") }' }),
    prepare: ({ checkout }) => checkout.write("quorum", "abcdefghijklmnopqrstuvwx"),
  },
  async ({ checkout, lab, servers }) => {
    for (let count = 0; count < 2; count++) await checkout.run('mesosc preflight --ssh-config "$SSH_CONFIG"');
    await shell(await leaderOf(lab, servers), "journalctl -u zookeeper | grep 'Failed to authenticate using SASL'");
    const status = oneLine(await checkout.run('mesosc status --ssh --ssh-config "$SSH_CONFIG"'));
    assert.include(status, "tolerates 1 failure");
    assert.notMatch(status, /password|SASL/);
  },
);

const restoring = {
  baseline: false,
  prepare: async ({ checkout, hosts: { z1, z2, z3 } }) =>
    assertSucceeded(await checkout.rollOut(withBackups([z1, z2, z3]))),
  mayLoseWrites: true,
} satisfies Setup;

scenario("a killed restore hides no errors once a later run has finished it", restoring, async (run) => {
  const { checkout, lab, servers, hosts } = run;
  const status = async () => oneLine(await checkout.run('mesosc status --ssh --ssh-config "$SSH_CONFIG"'));
  const backup = await takeBackup(run, hosts.z1);
  const job = restore(run, backup, withBackups(servers));
  await within(300, () => servers.some((host) => /stopped|swap/.test(restoreProgress(host))));
  job.kill();
  assert.equal((await job).exit, "killed");
  const interrupted = await status();
  assert.match(interrupted, /The restore of .*`mesosc restore` shows how to continue/);
  assert.notMatch(interrupted, /rollout|mesosc (apply|start)/);

  assertSucceeded(await restore(run, backup, withBackups(servers)));
  const send = `printf '\\0\\x20\\0\\0' >/dev/tcp/${hosts.z2.address}/2181`;
  await lab.run("bash", "-c", `for each in 1 2 3; do sleep 1; ${send}; done`);
  assert.match(await status(), /on z2, running, but logging errors: .*Len error/);
});
