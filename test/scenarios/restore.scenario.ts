// Restores with `mesosc restore` while a client writes. Each test continues with the ensemble that the previous one left.
import { rmSync } from "node:fs";
import { join } from "node:path";
import { assert, beforeAll, describe, expect, it } from "vitest";
import { lacks, rollouts } from "../helpers/needs.ts";
import { prepareE2eSuite } from "../e2e/boot/e2e-cluster.ts";
import type { Node } from "../e2e/boot/node.ts";
import { assertFailed, assertSucceeded, assertUntouched } from "./harness/assertions.ts";
import { untilServing } from "./harness/assertions.ts";
import type { Job } from "./harness/checkout.ts";
import { openEnvironment } from "./harness/environment.ts";
import { isListening, pids, shell, within } from "./harness/hosts.ts";
import { createLog } from "./harness/report.ts";
import { assertInSync, assertRestored, laterWrites } from "./harness/restores.ts";
import { restore, restoreProgress, takeBackup, takeOffsiteBackup, withBackups } from "./harness/restores.ts";
import type { Backup, Run } from "./harness/restores.ts";
import { startWorkload } from "./harness/workload.ts";

type Servers = readonly [Node, Node, Node];

describe.skipIf(lacks(...rollouts))("a restore", () => {
  prepareE2eSuite();
  let run: Run;
  let blankDisks: string;
  let servers: Servers;
  /** The blank hosts, which are off. */
  let spares: Servers;

  beforeAll(async () => {
    const environment = await openEnvironment(0, createLog("restore"));
    const { z1, z2, z3, z4, z5, z6 } = environment.hosts;
    [servers, spares, blankDisks] = [[z1, z2, z3], [z4, z5, z6], environment.snapshot()];
    await environment.boot(...servers);
    assertSucceeded(await environment.checkout.rollOut(withBackups(servers)), "the rollout of the baseline");
    run = { ...environment, workload: startWorkload(environment.lab, [...servers, ...spares]) };
  });

  /** Switches the servers off, erases their disks, and boots the spare hosts in their place. */
  async function loseAllDisks(): Promise<void> {
    await Promise.all(servers.map((host) => host.cut()));
    for (const host of servers) run.replaceDisk(host, blankDisks);
    [servers, spares] = [spares, servers];
    await run.boot(...servers);
  }

  /** Kills the controller's processes as soon as one host has reached one of these phases, and returns that host. */
  async function killAt(phases: RegExp, job: Job, earlier: string): Promise<Node> {
    let hasEnded = false;
    void job.then(() => (hasEnded = true));
    const hasReached = (host: Node): boolean => restoreProgress(host) !== earlier && phases.test(restoreProgress(host));
    await within(300, () => hasEnded || servers.some(hasReached));
    job.kill();
    assert.equal((await job).exit, "killed", `the restore ended before it was killed at ${phases.source}`);
    return servers.find(hasReached) ?? assert.fail(`no host has reached ${phases.source}`);
  }

  /** Runs the restore six times, and kills each run but the last one step later than the previous one. */
  async function restoreWithKills(backup: Backup, args = ""): Promise<void> {
    const file = withBackups(servers);
    const earlier = restoreProgress(servers[0]);
    const killedAt = (phases: RegExp): Promise<Node> => killAt(phases, restore(run, backup, file, args), earlier);
    await killedAt(/staged/);
    await killedAt(/stopped/);
    const rebooted = await killedAt(/swapping|swapped/);
    await rebooted.cut();
    await run.boot(rebooted);
    assertFailed(await run.checkout.rollOut(file), "a rollout during the restore");
    assert.isFalse(servers.some(isListening), "a server started during the restore");
    const status = await run.checkout.run('mesosc status prod.mesos --ssh --ssh-config "$SSH_CONFIG"');
    assert.include(status.output, "an unfinished restore has stopped it");
    await killedAt(/started/);
    await killedAt(/finished/);
    const kept = await laterWrites(run.workload);
    assertSucceeded(await restore(run, backup, file, args));
    await assertRestored(run, servers, backup, kept);
    await assertInSync(run, servers, file);
  }

  it("of a running ensemble is killed at each step, and keeps the previous data", async () => {
    const backup = await takeBackup(run, servers[0]);
    await restoreWithKills(backup);
    const repeated = await restore(run, backup, withBackups(servers));
    expect(repeated.output).toContain("If you haven't restarted the clients since that restore");
    for (const host of servers)
      expect(await shell(host, "ls -d /{var/lib/zookeeper,srv/txlog}/version-2.before-restore-* | wc -l")).toBe("2");
  });

  it("while a server is down isn't undone when that server returns", async () => {
    const [first, second, down] = servers;
    const file = withBackups(servers);
    const backup = await takeBackup(run, first);
    await down.cut();
    const before = await pids([first, second]);
    assertFailed(await restore(run, backup, file), "the restore without mesosc_down");
    await assertUntouched([first, second], before);
    assertSucceeded(await restore(run, backup, file, `--set down=${down.name}`));
    const kept = await laterWrites(run.workload);
    await run.boot(down);
    await untilServing(run, [down]);
    await assertRestored(run, servers, backup, kept);
    expect((await run.checkout.rollOut(file)).exit).toBe(0);
    await assertRestored(run, servers, backup, kept);
  });

  it("that one server has missed survives the loss of another server's data", async () => {
    const [first, , down] = servers;
    const file = withBackups(servers);
    const backup = await takeBackup(run, first);
    await down.cut();
    assertSucceeded(await restore(run, backup, file, `--set down=${down.name}`));
    const kept = await laterWrites(run.workload);
    await run.boot(down);
    await untilServing(run, [down]);
    await shell(first, "systemctl stop zookeeper; rm -r /{var/lib/zookeeper,srv/txlog}/version-2");
    await untilServing(run, servers.slice(1));
    const { output } = await run.checkout.rollOut(file);
    expect(output).toContain(`the data on ${down.name} is from before the last restore`);
    // After two faults, the manual's "No advice helps" applies: a majority is serving, so the lost data needs a resync.
    expect(output).toMatch(new RegExp(`^ +${first.name} .* lost +stopped$`, "m"));
    expect(output).not.toContain("mesosc restore");
    assertSucceeded(await run.checkout.rollOut(file, `--set resync=${first.name}`));
    await assertRestored(run, servers, backup, kept);
    await assertInSync(run, servers, file);
  });

  it("onto three new hosts follows the loss of all disks", async () => {
    const backup = await takeOffsiteBackup(run, servers[1]);
    await loseAllDisks();
    const file = withBackups(servers);
    assertFailed(await restore(run, backup, file), "the restore without mesosc_gone");
    expect(servers.filter(isListening)).toEqual([]);
    assertSucceeded(await restore(run, backup, file, `--set gone=${spares.map(({ address }) => address).join()}`));
    await assertRestored(run, servers, backup);
    await assertInSync(run, servers, file);
  });

  it("onto three new hosts, without the state file, is killed at each step", async () => {
    const backup = await takeOffsiteBackup(run, servers[2]);
    await loseAllDisks();
    for (const name of ["out", "out.deployed"]) rmSync(join(run.checkout.folder, name), { recursive: true });
    await restoreWithKills(backup, "--set gone=unknown");
    expect(await shell(servers[0], "systemctl is-active zookeeper-backup.timer")).toBe("active");
  });

  it("changes three servers to five, and then to one", async () => {
    const all = Object.values(run.hosts);
    const five = servers[0] === all[0] ? all.slice(0, 5) : all.slice(1);
    const fromThree = await takeBackup(run, servers[0]);
    await run.boot(...five.filter((host) => spares.includes(host)));
    assertSucceeded(await restore(run, fromThree, withBackups(five)));
    await assertRestored(run, five, fromThree);
    await assertInSync(run, five, withBackups(five));

    const one = [servers[1]];
    const fromFive = await takeOffsiteBackup(run, servers[2]);
    assertSucceeded(await restore(run, fromFive, withBackups(one)));
    expect(five.filter(isListening)).toEqual(one);
    await assertRestored(run, one, fromFive);
    await assertInSync(run, one, withBackups(one));
  });
});
