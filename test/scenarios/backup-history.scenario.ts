// Archives outlive the data that they were taken from.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { lacks, rollouts } from "../helpers/needs.ts";
import { prepareE2eSuite } from "../e2e/boot/e2e-cluster.ts";
import { assertSucceeded } from "./harness/assertions.ts";
import { clusterFile } from "./harness/cluster-files.ts";
import { defaultTimeout } from "./harness/driver.ts";
import { openEnvironment } from "./harness/environment.ts";
import { shell } from "./harness/hosts.ts";
import { createLog } from "./harness/report.ts";

const file = clusterFile({ settings: 'backup { to = "/backup"  every = 7d  keep = 2 }' });

describe.skipIf(lacks(...rollouts))("an empty start beside backups", () => {
  prepareE2eSuite();

  it("names the restore, and never prunes the earlier archives", async () => {
    const environment = await openEnvironment(0, createLog("backup-history"));
    const { checkout, hosts } = environment;
    const { z1, z2, z3 } = hosts;
    const blankDisks = environment.snapshot();
    /** Returns the archives that remain. */
    async function backUp(times: number): Promise<string[]> {
      await shell(z1, `for _ in $(seq ${times}); do /etc/mesosc/zookeeper-backup.sh run; done`);
      return (await shell(z1, "ls /backup/*.tar")).split("\n");
    }

    await environment.boot(z1, z2, z3);
    assertSucceeded(await checkout.rollOut(file));
    const earlier = await backUp(2);

    const saved = join(checkout.folder, "saved");
    execFileSync("cp", ["-a", `${z1.proc()}/root/backup`, saved]);
    for (const host of [z1, z2, z3]) {
      await host.cut();
      environment.replaceDisk(host, blankDisks);
    }
    await environment.boot(z1, z2, z3);
    execFileSync("cp", ["-a", saved, `${z1.proc()}/root/backup`]);
    await checkout.run("rm -r out out.deployed");
    const started = await checkout.rollOut(file, "--set start_empty=main");
    assertSucceeded(started);
    expect.soft(started.output.split("The rollout has finished")[1]).toContain("mesosc restore");
    const afterStart = await backUp(3);
    expect(afterStart).toEqual([...earlier, expect.any(String), expect.any(String)]);

    // A resynced server continues the history.
    assertSucceeded(await checkout.rollOut(file, "--set resync=z1:zookeeper"));
    const afterResync = await backUp(2);
    expect(afterResync.filter((archive) => afterStart.includes(archive))).toEqual(earlier);

    assertSucceeded(await checkout.run('mesosc backups --ssh-config "$SSH_CONFIG"'));
    const restore = `mesosc restore z1:${earlier[1]} --confirm main --ssh-config "$SSH_CONFIG" ${defaultTimeout}`;
    assertSucceeded(await checkout.run(restore));
    expect(await backUp(3)).toEqual([...afterResync, expect.any(String), expect.any(String)]);
  });
});
