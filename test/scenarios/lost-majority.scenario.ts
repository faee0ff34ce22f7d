// Two of three servers are lost while a client writes. The operator only follows the printed advice.
import { copyFileSync } from "node:fs";
import { afterEach, assert, describe, expect, it } from "vitest";
import { lacks, rollouts } from "../helpers/needs.ts";
import { scaledSeconds } from "../helpers/timeouts.ts";
import { prepareE2eSuite } from "../e2e/boot/e2e-cluster.ts";
import { closeLabs } from "../e2e/boot/lab.ts";
import type { Node } from "../e2e/boot/node.ts";
import { assertFailed, assertSucceeded } from "./harness/assertions.ts";
import type { Job } from "./harness/checkout.ts";
import { addresses, nodeRange } from "./harness/cluster-files.ts";
import { openEnvironment } from "./harness/environment.ts";
import { shell, waitFor } from "./harness/hosts.ts";
import { createLog, report } from "./harness/report.ts";
import {
  assertInSync,
  assertRestored,
  restoreProgress,
  takeBackup,
  withBackups,
  type Run,
} from "./harness/restores.ts";
import { startWorkload } from "./harness/workload.ts";

async function deploy(name: string): Promise<Run & { readonly blankDisks: string }> {
  const environment = await openEnvironment(0, createLog(name));
  const { z1, z2, z3, z4, z5 } = environment.hosts;
  const blankDisks = environment.snapshot();
  await environment.boot(z1, z2, z3);
  assertSucceeded(await environment.checkout.rollOut(withBackups([z1, z2, z3])), "the rollout of the baseline");
  return { ...environment, blankDisks, workload: startWorkload(environment.lab, [z1, z2, z3, z4, z5]) };
}

function restore({ checkout }: Run, args: string): Job {
  return checkout.run(`mesosc restore --ssh-config "$SSH_CONFIG" --set tries=${scaledSeconds(60)} ${args}`);
}

async function countLost(name: string, run: Run, servers: readonly Node[]): Promise<number | undefined> {
  await run.workload.writes(10);
  const measurements = await run.workload.finish(servers);
  report({ name, failure: undefined, rollouts: run.rollouts, measurements });
  return measurements.lost;
}

describe.skipIf(lacks(...rollouts))("a lost majority", () => {
  prepareE2eSuite();
  afterEach(closeLabs);

  it("is restored from the survivor, although the restore is killed", async ({ task: { name } }) => {
    const run = await deploy(name);
    const { z1, z2, z3 } = run.hosts;
    const [servers, file] = [[z1, z2, z3], withBackups([z1, z2, z3])];
    await takeBackup(run, z1);
    const healthy = await restore(run, "--confirm main");
    expect([healthy.exit, restoreProgress(z1)]).toEqual([1, ""]);
    // From now on, z1 is part of every quorum.
    await z2.cut();
    await run.workload.writes(80);
    await z3.cut();
    for (const host of [z2, z3]) run.replaceDisk(host, run.blankDisks);
    await run.boot(z2, z3);

    const refused = await run.checkout.rollOut(file);
    assertFailed(refused, "the rollout");
    expect(refused.output).toContain("run `mesosc restore`");
    expect(refused.output).not.toContain("resync=");
    expect(refused.output).not.toMatch(/^started /m);
    const killed = restore(run, "--confirm main");
    await waitFor("the swap", () => /swapped|started/.test(restoreProgress(z1)));
    killed.kill();
    expect((await killed).output).toContain("Recommended: z1:/var/lib/zookeeper/version-2,");
    const [identity] = /^\S+ \d+/.exec(restoreProgress(z1)) ?? [];
    assertSucceeded(await restore(run, "--confirm main"));
    expect(restoreProgress(z1)).toBe(`${identity} finished`);
    await assertInSync(run, servers, file);
    const listed = await restore(run, "--dry-run");
    expect(listed.output).toMatch(/moved aside, before a restore +z1:\S+before-restore/);
    expect(await countLost(name, run, servers)).toBe(0);
  });

  it("at new addresses is restored from a backup that is newer than the survivor", async ({ task: { name } }) => {
    const run = await deploy(name);
    const { z1, z2, z3, z4, z5 } = run.hosts;
    await run.workload.writes(20);
    await shell(z1, "mkdir -p /srv/backup; systemctl stop zookeeper");
    await run.workload.writes(120);
    const { archive, saved } = await takeBackup(run, z2);
    // As if the servers shared the directory.
    const path = archive.slice("z2:".length);
    copyFileSync(`${z2.proc()}/root${path}`, `${z1.proc()}/root${path}`);
    await Promise.all([z2.cut(), z3.cut()]);
    await shell(z1, "systemctl start zookeeper");
    await run.boot(z4, z5);

    const nodes = `node z1 at ${addresses.z1}\nnode z2 at ${addresses.z4}\nnode z3 at ${addresses.z5}`;
    const file = withBackups([z1, z2, z3]).replace(nodeRange("1..3"), nodes);
    const refused = await run.checkout.rollOut(file, `--set down=${z2.address},${z3.address}`);
    assertFailed(refused, "the rollout");
    expect(refused.output).toContain("run `mesosc restore`");
    const first = await restore(run, "--confirm main");
    expect(first.output).toContain(`Recommended: z1:${path},`);
    const [gone] = /--set gone=\S+/.exec(first.output) ?? assert.fail("the restore doesn't ask about the old hosts");
    assertSucceeded(await restore(run, `--confirm main ${gone}`));
    await assertInSync(run, [z1, z4, z5], file);
    await assertRestored(run, [z1, z4, z5], { archive, saved, later: [] });
  });
});
