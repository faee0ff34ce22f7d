// Routine work and a restore on hosts that the previous release has deployed.
import { beforeAll, describe, expect, it } from "vitest";
import { previousRelease } from "../../bench/release.ts";
import { prepareE2eSuite } from "../e2e/boot/e2e-cluster.ts";
import { lacks, rollouts } from "../helpers/needs.ts";
import { waitFor } from "./harness/hosts.ts";
import { assertSucceeded } from "./harness/assertions.ts";
import { clusterFile, nodeRange } from "./harness/cluster-files.ts";
import { applyWithoutDowntime, playbook } from "./harness/driver.ts";
import { openEnvironment } from "./harness/environment.ts";
import { shell } from "./harness/hosts.ts";
import { createLog } from "./harness/report.ts";
import { assertRestored, restore, takeBackup, type Backup, type Run } from "./harness/restores.ts";
import { startWorkload } from "./harness/workload.ts";

function withThird(id: number): string {
  const settings = `ids = { z1: 1, z2: 2, z${id}: ${id} }  backup { to = "/srv/backup"  every = 24h }`;
  return clusterFile({ nodes: nodeRange(`1,2,${id}`), settings });
}

const withPreviousRelease = (command: string): string =>
  command.replace("mesosc", `node '${previousRelease().program}'`);

describe.skipIf(lacks(...rollouts, "git"))("an ensemble from the previous release", () => {
  prepareE2eSuite();
  let run: Run;
  let backup: Backup;

  beforeAll(async () => {
    const environment = await openEnvironment(4, createLog("previous-release"));
    const { checkout, lab, hosts } = environment;
    checkout.writeVerbatim();
    checkout.write("prod.mesos", withThird(3));
    assertSucceeded(await checkout.run(withPreviousRelease(playbook.rollOut(""))));
    run = { ...environment, workload: startWorkload(lab, [hosts.z1, hosts.z2, hosts.z3, hosts.z4]) };
    backup = await takeBackup(run, hosts.z1);
  });

  it("is restarted", async () => {
    const { output } = await run.checkout.run('mesosc restart --yes --ssh-config "$SSH_CONFIG"');
    expect(output).toContain("The restart has finished");
  });

  it("has a server replaced under a new ID, after that release was killed halfway", async () => {
    const { z1, z2, z3, z4 } = run.hosts;
    run.checkout.write("prod.mesos", withThird(4));
    const killed = run.checkout.run(withPreviousRelease(applyWithoutDowntime.rollOut("")));
    await waitFor("the fourth voter", async () =>
      (await shell(z3, "cat /etc/zookeeper/conf/zoo.cfg")).includes("server.4"),
    );
    killed.kill();
    expect((await killed).exit).toBe("killed");
    await shell(z3, "flock /var/lib/mesosc/lock true");
    const { output } = await run.checkout.rollOut(withThird(4), "", { driver: applyWithoutDowntime });
    expect(output).toContain("The rollout has finished");
    await assertRestored(run, [z1, z2, z4], { ...backup, saved: run.workload.acknowledged(), later: [] });
  });

  it("is restored from an archive of that release", async () => {
    const { z1, z2, z4 } = run.hosts;
    expect((await restore(run, backup, withThird(4))).output).toContain("Restored ensemble main");
    await assertRestored(run, [z1, z2, z4], backup);
  });
});
