// Advice that has to work as it is printed.
import { expect } from "vitest";
import { leaderOf } from "../e2e/boot/zookeeper.ts";
import { quickJava } from "../helpers/java.ts";
import { unwrapped } from "../helpers/status-output.ts";
import { assertNoOutage, assertSucceeded, untilServing } from "./harness/assertions.ts";
import type { Result } from "./harness/checkout.ts";
import { clusterFile, installations, nodeRange } from "./harness/cluster-files.ts";
import { firstToStop, shell, waitFor } from "./harness/hosts.ts";
import { scenario, type Scenario, type Setup } from "./harness/scenario.ts";

const ssh = '--ssh-config "$SSH_CONFIG"';
const declared = `environment { JAVA_TOOL_OPTIONS = "${quickJava}" }`;
const settings = `${declared}  backup { to = "/backup" }`;
const baseline = clusterFile({ settings });

scenario("two of three servers can't parse an edited setting, and a backup fails", { baseline }, async (run) => {
  const { checkout, hosts } = run;
  /** Waits until the status advises such a command, and runs it. */
  async function follow(advice: RegExp, flags = ""): Promise<string> {
    let command: string | undefined;
    await waitFor(`the advice ${advice}`, async () => {
      command = advice.exec(unwrapped((await checkout.run(`mesosc status --ssh ${ssh}`)).output))?.[1];
      return command !== undefined;
    });
    const result = await checkout.run(`${command} ${flags} ${ssh}`);
    assertSucceeded(result);
    return result.output;
  }

  const edit = "sed -i 's/^syncLimit=.*/syncLimit=10 # more/' /etc/zookeeper/conf/zoo.cfg";
  for (const host of [hosts.z1, hosts.z2]) await shell(host, `${edit}; systemctl restart zookeeper || true`);
  await shell(hosts.z2, "! MESOSC_BACKUP_PATIENCE=1 /etc/mesosc/zookeeper-backup.sh run");

  const refused = await checkout.run(`mesosc apply --yes ${ssh}`);
  expect.soft(refused.output).toContain("full_restart=zookeeper");
  expect.soft(refused.output).not.toContain("passed");
  const applied = await follow(/remedy +Run `(mesosc apply[^`]*)` to undo/, "--yes");
  expect.soft(applied).not.toMatch(/passed[^]*is healthy after/);
  expect.soft(applied).toContain("health check: passed");
  await untilServing(run, run.servers);

  expect.soft(await follow(/`(mesosc backups --take[^`]*)`/)).toContain("Saved and verified z2:");
  expect.soft((await checkout.run(`mesosc status --ssh ${ssh}`)).output).not.toContain("backup failed");
});

const five = { baseline: clusterFile({ nodes: nodeRange("1..5") }), hosts: 5, servers: 5 };

scenario("status counts neither servers that would fail at a restart, nor dead hosts", five, async (run) => {
  const { z1, z2, z3 } = run.hosts;
  async function status(): Promise<string> {
    const { output } = await run.checkout.run(`mesosc status --ssh ${ssh}`);
    return output.replaceAll(/\s+/g, " ");
  }
  const data = "/var/lib/zookeeper/version-2";
  const started = Date.now();
  const healthy = await status();
  const usualMilliseconds = Date.now() - started;
  expect.soft(healthy).toContain("is serving, and tolerates 2 failures");
  expect.soft(healthy).not.toContain("restart (");

  await shell(z1, "mv /usr/bin/java /usr/bin/java.removed");
  expect.soft(await status()).toMatch(/^degraded: .* tolerates 1 failure; z1 is at risk .*election: .*java/);
  await shell(z2, `chown root: ${data}`);
  await shell(z3, "mv /etc/mesosc/lib/start-guard.sh /root");
  const atRisk = await status();
  expect.soft(atRisk).toContain("is serving, but tolerates no failures; z[1..3] are at risk");
  expect.soft(atRisk).toMatch(/z3 zookeeper [^]*its start guard refuses/);
  expect.soft(await shell(z2, `stat -c %U ${data}`)).toContain("root");
  await shell(z1, "mv /usr/bin/java.removed /usr/bin/java");
  await shell(z2, /can't write to \S+ run `([^`]+)`/.exec(atRisk)?.[1] ?? "false");
  await shell(z3, "mv /root/guard.sh /etc/mesosc/lib");
  expect.soft(await status()).toContain("is serving, and tolerates 2 failures");

  const drop = "nft 'table inet cut { chain input { type filter hook input priority 0; policy drop; }; }'";
  const leader = await leaderOf(run.lab, run.servers);
  const followers = run.servers.filter((host) => host !== leader).slice(0, 2);
  for (const [index, host] of followers.entries()) {
    await shell(host, drop);
    const before = Date.now();
    expect.soft(await status()).toContain(`${index + 1} of 5 services down`);
    expect.soft(Date.now() - before).toBeLessThan(usualMilliseconds + 15_000);
  }
  for (const host of followers) await shell(host, "nft delete table inet cut");
  await untilServing(run, run.servers);
});

/** Runs a command of mesosc, and joins the lines of its output. */
async function mesosc({ checkout }: Scenario, command: string): Promise<Result> {
  const { exit, output } = await checkout.run(`${command} ${ssh}`);
  return { exit, output: output.replaceAll(/\s+/g, " ") };
}

const fromPackage: Setup = {
  baseline: clusterFile({ installation: installations.debian, settings: declared }),
  acls: "shared",
};

const startByHand = "systemctl stop zookeeper; /usr/share/zookeeper/bin/zkServer.sh start </dev/null >/dev/null 2>&1";

scenario("a server was started by hand", fromPackage, async (run) => {
  const { z1, z2 } = run.hosts;
  await shell(z1, startByHand);
  await untilServing(run, run.servers);

  await shell(z2, "systemctl stop zookeeper");
  expect
    .soft((await mesosc(run, "mesosc status --ssh")).output)
    .toMatch(/keep it running, because the quorum needs it/);
  const needed = (await mesosc(run, "mesosc apply --yes")).output;
  const [, repair = "false"] = /Keep that process running.* Run `([^`]+)`/.exec(needed) ?? [];
  assertSucceeded(await mesosc(run, `${repair} --yes`));

  const { output } = await mesosc(run, "mesosc status --ssh");
  expect.soft(output).not.toContain("isn't enabled");
  const [, kill = "false", pid, start] = /run `(kill (\d+))` on z1, and then run `([^`]+)`/.exec(output) ?? [];
  const advice = new RegExp(`PID ${pid} .* Stop that process, on this host only, and run \`${start}\``);
  expect.soft((await mesosc(run, "mesosc apply --yes")).output).toMatch(advice);
  await shell(z1, kill);
  assertSucceeded(await mesosc(run, `${start} --yes`));
  assertSucceeded(await mesosc(run, "mesosc status --ssh"));
  assertSucceeded(await mesosc(run, "mesosc apply --yes"));
  assertNoOutage(run);
});

scenario("all servers were started by hand", fromPackage, async (run) => {
  for (const host of run.servers) {
    await shell(host, startByHand);
    await untilServing(run, run.servers);
  }
  const { output } = await mesosc(run, "mesosc status --ssh");
  for (const host of run.servers) {
    const advice = new RegExp(`on one host at a time, run \`(kill \\d+)\` on ${host.name}, and then run \`([^\`]+)\``);
    const [, kill = "false", start] = advice.exec(output) ?? [];
    await shell(host, kill);
    assertSucceeded(await mesosc(run, `${start} --yes`));
  }
  assertSucceeded(await mesosc(run, "mesosc status --ssh"));
  assertNoOutage(run);
});

// Every booted host has JAVA_TOOL_OPTIONS in its DefaultEnvironment.
scenario("systemd passes variables to the servers, and the rollout that declares them is killed", {}, async (run) => {
  const { z1 } = run.hosts;
  await shell(z1, "systemctl set-environment JDK_JAVA_OPTIONS=-Dteam=ads");
  assertSucceeded(await mesosc(run, "mesosc restart zookeeper z1 --yes"));
  const { output } = await mesosc(run, "mesosc status --ssh");
  expect
    .soft(output)
    .toMatch(/JAVA_TOOL_OPTIONS to every service from DefaultEnvironment in \S+\/java.conf, .* Declare it/);
  expect.soft(output).toMatch(/JDK_JAVA_OPTIONS to every service from .* `systemctl set-environment`/);
  expect.soft(output).not.toContain("until it restarts");

  await shell(z1, "systemctl unset-environment JDK_JAVA_OPTIONS");
  const rollout = run.checkout.rollOut(clusterFile({ settings: declared }));
  await firstToStop(run.servers);
  rollout.kill();
  await rollout;
  await untilServing(run, run.servers);
  const interrupted = (await mesosc(run, "mesosc status --ssh")).output;
  expect.soft(interrupted).toContain("the next run on this machine takes the lock over");
  expect.soft(interrupted).not.toContain("unlock");
  assertSucceeded(await mesosc(run, "mesosc apply --yes"));
  assertSucceeded(await mesosc(run, "mesosc status --ssh"));
});
