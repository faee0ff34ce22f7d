// Takes backups on booted hosts, restores them with `mesosc restore`, and checks which writes the servers have then.
import { copyFileSync, existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { assert, expect } from "vitest";
import { scaledSeconds } from "../../helpers/timeouts.ts";
import type { Node } from "../../e2e/boot/node.ts";
import { assertSucceeded, assertUntouched, isServing } from "./assertions.ts";
import type { Job } from "./checkout.ts";
import { clusterFile, nodeRange, positionalIds, type ClusterOptions } from "./cluster-files.ts";
import { driver } from "./driver.ts";
import type { Environment } from "./environment.ts";
import { pids, shell, within } from "./hosts.ts";
import { report } from "./report.ts";
import { readTrees, type Workload } from "./workload.ts";

export interface Run extends Environment {
  readonly workload: Workload;
}

export interface Backup {
  /** The operand of `mesosc restore`. */
  readonly archive: string;
  /** The writes that were acknowledged before the backup began. */
  readonly saved: readonly string[];
  /** Some writes that began after it had ended. */
  readonly later: readonly string[];
}

const backupDirectory = "/srv/backup";

/** The cluster file for consecutive hosts. The servers take a snapshot every few seconds. */
export function withBackups(servers: readonly Node[], options: ClusterOptions = {}): string {
  const ids = servers.map(({ name }) => name.slice(1));
  const stated = ids[0] === "1" ? "" : positionalIds(servers.map(({ name }) => name));
  const backup = `backup { to = "${backupDirectory}"  every = 24h }`;
  return clusterFile({
    ...options,
    nodes: nodeRange(`${ids[0]}..${ids.at(-1)}`),
    settings: `${stated}  snapCount = 600  dataLogDir = "/srv/txlog"  ${backup}`,
  });
}

/** Runs the service of a host's backup timer. The archive stays on the host. */
export async function takeBackup(run: Run, host: Node): Promise<Backup> {
  const { workload } = run;
  const saved = await currentWrites(run, host);
  const path = await shell(host, `systemctl start zookeeper-backup.service; ls ${backupDirectory}/*Z.tar | tail -n 1`);
  return { archive: `${host.name}:${path}`, saved, later: await laterWrites(workload) };
}

/** Like `takeBackup`, and copies the archive into the checkout. */
export async function takeOffsiteBackup(run: Run, host: Node): Promise<Backup> {
  const backup = await takeBackup(run, host);
  const path = backup.archive.slice(`${host.name}:`.length);
  copyFileSync(`${host.proc()}/root${path}`, join(run.checkout.folder, basename(path)));
  return { ...backup, archive: basename(path) };
}

/** The acknowledged writes that no earlier restore has discarded. */
export async function currentWrites({ lab, workload }: Run, host: Node): Promise<readonly string[]> {
  await workload.writes(1);
  const start = workload.acknowledged().length;
  const [tree = []] = await readTrees(lab, [host]);
  await workload.writes(10);
  return [...tree, ...workload.acknowledged().slice(start)];
}

/** Waits for writes that begin from now on, and returns them. */
export async function laterWrites(workload: Workload): Promise<readonly string[]> {
  await workload.writes(15);
  return workload.acknowledged().slice(-10);
}

/** Writes the cluster file, and restores the backup. */
export function restore({ checkout }: Run, { archive }: Backup, file: string, args = ""): Job {
  checkout.write("prod.mesos", file);
  const command = `mesosc restore ${archive} prod.mesos --confirm main --ssh-config "$SSH_CONFIG"`;
  return checkout.run(`${command} ${driver.restoreArguments(`--set tries=${scaledSeconds(60)} ${args}`)}`);
}

/** The host's record of its last restore: the backup, the epoch and the phase. */
export function restoreProgress(host: Node): string {
  const file = `${host.proc()}/root/var/lib/mesosc/zookeeper.restore/progress`;
  return existsSync(file) ? readFileSync(file, "utf8").trim() : "";
}

/**
 * Checks that each server has the backup's writes and those in `kept`, has none of the later ones, and accepts new ones.
 * It ends with the workload's check of values and ACLs, which restarts all servers.
 */
export async function assertRestored(
  run: Run,
  servers: readonly Node[],
  { saved, later }: Backup,
  kept: readonly string[] = [],
): Promise<void> {
  for (const host of servers) assert.isTrue(await within(3, () => isServing(run, host)), `${host.name} is unhealthy`);
  const expected = [...saved, ...kept, ...(await laterWrites(run.workload))];
  const trees = await readTrees(run.lab, servers);
  assert.lengthOf(trees, servers.length, "a server doesn't serve clients");
  for (const tree of trees) {
    const lost = expected.filter((name) => !tree.has(name));
    assert.isEmpty(lost, `${lost.length} of ${expected.length} acknowledged writes were lost`);
    const remaining = later.filter((name) => tree.has(name));
    assert.isEmpty(remaining, "writes from after the backup are still there");
  }
  run.workload.expectRestore();
  const measurements = await run.workload.check(servers);
  const [fault] = measurements.faults.values();
  const failure = fault === undefined ? undefined : new Error(fault);
  report({ name: expect.getState().currentTestName ?? "a restore", failure, rollouts: [], measurements });
  assert.isUndefined(fault);
  assert.equal(measurements.copies, servers.length, "a server can't be read");
}

/** Checks that `plan` is empty, and that an ordinary rollout changes nothing. */
export async function assertInSync({ checkout }: Run, servers: readonly Node[], file: string): Promise<void> {
  assertSucceeded(await checkout.run("mesosc plan prod.mesos --check"), "mesosc plan --check");
  const before = await pids(servers);
  const result = await checkout.rollOut(file);
  assertSucceeded(result, "the rollout after the restore");
  assert.notMatch(result.output, driver.changed, "the rollout after the restore changed a host");
  await assertUntouched(servers, before);
}
