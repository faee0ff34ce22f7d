// Recovery on hosts with misplaced data, a stopped server, or no software. Each test continues with the previous one's ensemble.
import { beforeAll, describe, expect, it } from "vitest";
import { lacks, rollouts } from "../helpers/needs.ts";
import { prepareE2eSuite } from "../e2e/boot/e2e-cluster.ts";
import type { Node } from "../e2e/boot/node.ts";
import { assertFailed, assertSucceeded, isServing } from "./harness/assertions.ts";
import { mirror, removeSoftware, serveRepository, serveTarballs } from "./harness/blank-hosts.ts";
import { defaultInstallation, ignorePreflight, installations, labTarball } from "./harness/cluster-files.ts";
import { openEnvironment } from "./harness/environment.ts";
import { shell } from "./harness/hosts.ts";
import { createLog } from "./harness/report.ts";
import { assertInSync, assertRestored, restore, takeOffsiteBackup, withBackups } from "./harness/restores.ts";
import type { Backup, Run } from "./harness/restores.ts";
import { startWorkload } from "./harness/workload.ts";

const misplaceLogs = "systemctl stop zookeeper; mv /srv/txlog/version-2/log.* /var/lib/zookeeper/version-2";

describe.skipIf(lacks(...rollouts))("recovery", () => {
  prepareE2eSuite();
  let run: Run;
  let backup: Backup;
  let blankDisks: string;
  let servers: readonly Node[];

  beforeAll(async () => {
    const environment = await openEnvironment(0, createLog("restore-hosts"));
    const { z1, z2, z3, z4 } = environment.hosts;
    [servers, blankDisks] = [[z1, z2, z3], environment.snapshot()];
    await environment.boot(...servers);
    assertSucceeded(await environment.checkout.rollOut(withBackups(servers)), "the rollout of the baseline");
    run = { ...environment, workload: startWorkload(environment.lab, [...servers, z4]) };
    backup = await takeOffsiteBackup(run, z1);
  });

  it("resyncs a server with misplaced logs", async () => {
    await shell(run.hosts.z2, misplaceLogs);
    const result = await run.checkout.rollOut(withBackups(servers), "--set resync=z2");
    assertSucceeded(result);
    expect(result.output).not.toContain("data-misplaced");
  });

  it("restores such a server, and one that is out of service", async () => {
    assertSucceeded(await run.checkout.run('mesosc stop z3 --yes --ssh-config "$SSH_CONFIG"'), "mesosc stop");
    await shell(run.hosts.z2, misplaceLogs);
    const result = await restore(run, backup, withBackups(servers));
    assertSucceeded(result);
    expect(result.output).toContain("The restore starts it again");
    await assertRestored(run, servers, backup);
    await assertInSync(run, servers, withBackups(servers));
  });

  it("shows one server's errors if all fail alike", async () => {
    const other = await takeOffsiteBackup(run, run.hosts.z1);
    const file = withBackups(servers).replace("heap = 64MB", 'heap = 64MB  options = ["-XX:+NoSuchOption"]');
    const result = await restore(run, other, file, ignorePreflight);
    assertFailed(result, "the restore");
    expect(result.output.match(/first errors/g)).toHaveLength(1);
  });

  it("installs the software on a reinstalled host and on a new one", async () => {
    const { z1, z2, z3, z4 } = run.hosts;
    const other = await takeOffsiteBackup(run, z1);
    await z3.cut();
    run.replaceDisk(z3, blankDisks);
    await run.boot(z3, z4);
    await serveRepository(run, [z2, z3, z4]);
    for (const host of [z3, z4]) await removeSoftware(host);
    await serveTarballs(run, [labTarball.version]);
    const software = defaultInstallation === "tarball" ? `software { mirror = "${mirror}" }` : "";
    const installation = `${installations[defaultInstallation]}  ${software}`;
    const file = withBackups([z2, z3, z4], { installation }).replace("debian12", "debian12  install = true");
    const result = await restore(run, other, file);
    assertSucceeded(result);
    expect(result.output).toContain("Installed on");
    await assertRestored(run, [z2, z3, z4], other);
    await assertInSync(run, [z2, z3, z4], file);
  });

  it("accepts a limit for Ansible only if it includes the former servers", async () => {
    const { z2, z4 } = run.hosts;
    const other = await takeOffsiteBackup(run, z2);
    run.checkout.write("prod.mesos", withBackups(servers));
    const command = `mesosc restore ${other.archive} prod.mesos --confirm main --ssh-config "$SSH_CONFIG" -- --limit`;
    for (const limit of ["z2", "z?", `all,!${z4.address}`])
      expect((await run.checkout.run(`${command} '${limit}'`)).output).toContain("has to find all old servers");
    expect(await isServing(run, z4)).toBe(true);
    assertSucceeded(await run.checkout.run(`${command} zookeeper`));
    expect(await isServing(run, z4)).toBe(false);
    await assertRestored(run, servers, other);
  });
});
