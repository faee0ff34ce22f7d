// One byte changes in the current log of a server, while a client writes. The operator only follows the printed advice.
import { assert, beforeAll, describe, expect, it } from "vitest";
import { prepareE2eSuite } from "../e2e/boot/e2e-cluster.ts";
import type { Node } from "../e2e/boot/node.ts";
import { lacks, rollouts } from "../helpers/needs.ts";
import { assertFailed, assertSucceeded, assertUntouched } from "./harness/assertions.ts";
import { clusterFile } from "./harness/cluster-files.ts";
import { openEnvironment } from "./harness/environment.ts";
import { pids, shell } from "./harness/hosts.ts";
import { createLog } from "./harness/report.ts";
import { assertRestored, restore, takeBackup, type Backup, type Run } from "./harness/restores.ts";
import { readTrees, startWorkload } from "./harness/workload.ts";
import { unwrapped } from "../helpers/status-output.ts";

const file = clusterFile({ settings: 'backup { to = "/srv/backup"  every = 24h  keep = 2 }' });
const script = "/etc/mesosc/zookeeper-backup.sh";

describe.skipIf(lacks(...rollouts))("a corrupt log", () => {
  prepareE2eSuite();
  let run: Run;
  let servers: readonly [Node, Node, Node];
  let good: Backup;
  let corrupt: string;

  const mesosc = (command: string) => run.checkout.run(`mesosc ${command} --ssh-config "$SSH_CONFIG"`);

  async function lostWrites(): Promise<number> {
    const acknowledged = run.workload.acknowledged();
    const trees = await readTrees(run.lab, servers);
    const lost = acknowledged.filter((name) => trees.length === 0 || trees.some((tree) => !tree.has(name))).length;
    const outage = run.workload.outageSeconds();
    console.log(
      `${trees.length} servers serve; ${lost} of ${acknowledged.length} writes are lost; outage: ${outage} s`,
    );
    return lost;
  }

  beforeAll(async () => {
    const environment = await openEnvironment(0, createLog("corrupt-log"));
    const { z1, z2, z3 } = environment.hosts;
    servers = [z1, z2, z3];
    await environment.boot(...servers);
    assertSucceeded(await environment.checkout.rollOut(file), "the rollout of the baseline");
    run = { ...environment, workload: startWorkload(environment.lab, servers) };
  });

  it("doesn't evict the good backups", async () => {
    const [z1, z2] = servers;
    const before = await takeBackup(run, z1);
    await shell(
      z1,
      "printf x | dd of=$(ls -t /var/lib/zookeeper/version-2/log.* | head -n 1) bs=1 seek=48 conv=notrunc",
    );
    console.log(await shell(z1, `for run in 1 2; do ${script} run 2>&1 || true; done`));
    // As on a host that has too little memory for the check.
    corrupt = `z1:${await shell(z1, `MESOSC_BACKUP_LOAD_JAVA=/nonexistent ${script} take manual | tail -n 1`)}`;
    good = await takeBackup(run, z2);
    expect((await mesosc("backups prod.mesos")).output).toContain(before.archive);
  });

  it("is repaired by the command that `status` prints, without lost writes", async () => {
    const { output } = await mesosc("status prod.mesos --ssh");
    const [, flag] = /corrupt data:[^`]*`mesosc apply (--set resync=\S+)`/.exec(output) ?? [];
    assert.isDefined(flag, "status names no repair");
    assertSucceeded(await run.checkout.rollOut(file, flag), "the resync");
    expect((await mesosc("status prod.mesos --ssh")).output).not.toContain("resync=");
    await shell(servers[0], `${script} run`);
    expect((await mesosc("status prod.mesos --ssh")).output).not.toMatch(/corrupt|backup errors/);
    expect(await lostWrites()).toBe(0);
  });

  it("stops no server when its archive is restored, and the next best archive works", async () => {
    const before = await pids(servers);
    const refused = await restore(run, { ...good, archive: corrupt }, file);
    assertFailed(refused, "the restore of the corrupt archive");
    expect(await lostWrites()).toBe(0);
    await assertUntouched(servers, before);
    expect(refused.output).not.toMatch(/the same .*command again/);
    const [, archive = ""] = /next best archive.*: mesosc restore ([^\s"]+)/.exec(refused.output) ?? [];
    expect(archive).toBe(good.archive);
    assertSucceeded(await restore(run, good, file), "the restore of the next best archive");
    await assertRestored(run, servers, good);
    await lostWrites();
  });

  it("shows in `status` after a failed start, before any backup has read it", async () => {
    await shell(
      servers[2],
      `cd /var/lib/zookeeper/version-2; until ls log.*; do sleep 1; done; sleep 2; systemctl stop zookeeper
for log in log.*; do printf x | dd of=$log bs=1 seek=48 conv=notrunc; done; systemctl start zookeeper`,
    );
    const status = async (): Promise<string> => unwrapped((await mesosc("status prod.mesos --ssh --node z3")).output);
    await expect.poll(status).toMatch(/corrupt data: its log .*resync=z3:zookeeper/);
    assertSucceeded(await run.checkout.rollOut(file, "--set resync=z3:zookeeper"), "the resync");
    const repaired = await status();
    expect(repaired).not.toMatch(/corrupt data|resync=/);
    expect(repaired).toMatch(/healthy again:[^]*CRC check failed/);
  });
});
