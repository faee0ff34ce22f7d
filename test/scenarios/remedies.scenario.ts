// Advice that has to work as it is printed.
import { expect } from "vitest";
import { leaderOf } from "../e2e/boot/zookeeper.ts";
import { quickJava } from "../helpers/java.ts";
import { unwrapped } from "../helpers/status-output.ts";
import { assertSucceeded, untilServing } from "./harness/assertions.ts";
import { clusterFile, nodeRange } from "./harness/cluster-files.ts";
import { shell, waitFor } from "./harness/hosts.ts";
import { scenario } from "./harness/scenario.ts";

const ssh = '--ssh-config "$SSH_CONFIG"';
const settings = `environment { JAVA_TOOL_OPTIONS = "${quickJava}" }  backup { to = "/backup" }`;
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
