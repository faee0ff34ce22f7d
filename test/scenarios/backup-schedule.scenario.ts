// The schedule of backups on booted hosts: a real timer and a real cron entry, delivered without a restart.
import { assert } from "vitest";
import { quickJava } from "../helpers/java.ts";
import type { Node } from "../e2e/boot/node.ts";
import { assertFinishes, assertUntouched, untilServing } from "./harness/assertions.ts";
import { clusterFile, network } from "./harness/cluster-files.ts";
import { pids, shell, waitFor } from "./harness/hosts.ts";
import { install, startUnit } from "./harness/launchers.ts";
import { scenario, type Scenario } from "./harness/scenario.ts";

// The lab gives every service this variable, which `status` would otherwise report as drift.
const labVariable = `environment { JAVA_TOOL_OPTIONS = "${quickJava}" }`;
const withBackups = (more = ""): string =>
  clusterFile({ settings: `${labVariable}  backup { to = "/backup/100% zk"  every = 1m  ${more} }` });

const baseline = clusterFile({ settings: labVariable });
const everyMinute = withBackups();
const withCopy = withBackups(String.raw`keep = 2  after = "cp \"$1\" /srv/copy.tar"`);

const timer = "/etc/systemd/system/zookeeper-backup.timer";

/** Runs a command that must exit with this status, and returns its output. */
async function outputOf({ checkout }: Scenario, command: string, status: number): Promise<string> {
  const { exit, output } = await checkout.run(command);
  assert.equal(exit, status, `${command}\n${output}`);
  return output;
}

const status = 'mesosc status --ssh --ssh-config "$SSH_CONFIG"';

/** Waits for an archive that is newer than this call, and verifies it. */
async function untilBackup(host: Node, pattern = "/backup/100% zk/*.tar"): Promise<void> {
  await shell(host, "touch /srv/since");
  const find = (): Promise<string> => shell(host, 'find /backup /srv -path "$1" -newer /srv/since || true', pattern);
  await waitFor(`a backup on ${host.name}`, async () => (await find()) !== "");
  await shell(host, '/etc/mesosc/zookeeper-backup.sh verify "$1"', (await find()).split("\n")[0] ?? "");
}

scenario("a backup timer is added, changed, repaired and removed without a restart", { baseline }, async (run) => {
  const { servers, hosts } = run;
  const before = await pids(servers);
  await assertFinishes(run, everyMinute);
  await Promise.all(servers.map((host) => untilBackup(host)));
  await outputOf(run, `mesosc plan --check && ${status}`, 0);

  const { output } = await run.checkout.rollOut(withCopy, "--dry-run");
  assert.match(output, /keep 48 → 2|^-.*keep=48\n(?:.*\n)*\+.*keep=2$/m);
  await assertFinishes(run, withCopy);

  await shell(hosts.z1, `echo '# edited' >>${timer}`);
  await shell(hosts.z2, "systemctl stop zookeeper-backup.timer");
  await shell(hosts.z3, "systemctl disable zookeeper-backup.timer");
  const drift = await outputOf(run, status, 1);
  for (const host of servers) assert.match(drift, new RegExp(`^${host.name} +zookeeper-backup `, "m"));
  await assertFinishes(run, withCopy);
  await outputOf(run, status, 0);
  const imported = await outputOf(run, `mesosc import --ssh '${network}.[1..3]' --ssh-config "$SSH_CONFIG"`, 0);
  assert.match(imported, /keep += 2/);
  await assertUntouched(servers, before);

  await hosts.z1.stop();
  await run.boot(hosts.z1);
  await untilServing(run, servers);
  await untilBackup(hosts.z1, "/srv/copy.tar");

  const afterReboot = await pids(servers);
  await assertFinishes(run, baseline);
  await assertUntouched(servers, afterReboot);
  for (const host of servers) {
    assert.isEmpty(
      await shell(host, "find /etc -name '*zookeeper-backup*'; systemctl list-units -q 'zookeeper-backup*'"),
    );
    assert.isNotEmpty(await shell(host, "ls /backup/*"), "the archives were removed");
  }
  assert.notInclude(run.checkout.read("out.deployed"), "bundle");
});

const sysv = (settings = ""): string => clusterFile({ settings: `init = sysv  ${settings}` });

scenario("cron takes the backups of a SysV service", { baseline: sysv() }, async (run) => {
  const { servers, hosts } = run;
  const file = sysv('backup { to = "/backup/100% zk"  every = 1m }');
  const processes = (): Promise<string[]> => Promise.all(servers.map((host) => shell(host, "pgrep -x java")));
  const before = await processes();
  for (const host of [hosts.z1, hosts.z2]) {
    install(host, {
      name: "cron",
      version: "3.0pl1-162",
      sha256: "c1e12d9c993460e6396107668aa7ba79f8633decebb53aa6c38049584448be3f",
    });
    await shell(host, "mkdir -p /var/spool/cron/crontabs /etc/cron.d; touch /etc/crontab");
  }
  await startUnit(hosts.z1, "real-cron", "[Service]\nExecStart=/usr/sbin/cron -f");

  run.checkout.write("prod.mesos", file);
  const preflight = await outputOf(run, 'mesosc preflight --ssh-config "$SSH_CONFIG"', 0);
  assert.match(preflight, /z2: .*cron is not running/);
  assert.match(preflight, /z3: .*cron is not installed/);

  await assertFinishes(run, file);
  await untilBackup(hosts.z1);
  await assertFinishes(run, sysv());
  assert.isEmpty(await shell(hosts.z1, "find /etc -name '*zookeeper-backup*'"));
  assert.deepEqual(await processes(), before);
});
