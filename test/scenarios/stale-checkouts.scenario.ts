// `apply`, `restore` and `status` agree on whether a checkout is stale.
import { afterEach, describe, expect, it } from "vitest";
import { lacks, rollouts } from "../helpers/needs.ts";
import { quickJava } from "../helpers/java.ts";
import { closeLabs } from "../e2e/boot/lab.ts";
import { assertSucceeded } from "./harness/assertions.ts";
import { clusterFile, nodeRange } from "./harness/cluster-files.ts";
import { defaultTimeout, playbook } from "./harness/driver.ts";
import { openEnvironment } from "./harness/environment.ts";
import { firstToStop, isListening, shell } from "./harness/hosts.ts";
import { createLog } from "./harness/report.ts";

const ssh = '--ssh-config "$SSH_CONFIG"';
const status = `mesosc status --ssh ${ssh}`;
const restore = (copy: string): string => `mesosc restore ${copy} --confirm main ${ssh} ${defaultTimeout}`;
const slow = { deadline: 900 };

// The lab gives every service this variable, which `status` would otherwise report as drift.
const labSettings = `environment { JAVA_TOOL_OPTIONS = "${quickJava}" }`;

function serversOn(...ids: readonly number[]): string {
  const settings = `${labSettings}  ids = { ${ids.map((id) => `z${id}: ${id}`).join(", ")} }`;
  return clusterFile({ nodes: nodeRange(ids.join(",")), settings });
}

function keeping(count: number, more = ""): string {
  return clusterFile({ settings: `${labSettings}  backup { to = "/backup"  every = 24h  keep = ${count} }  ${more}` });
}

describe.skipIf(lacks(...rollouts))("a stale checkout", () => {
  afterEach(closeLabs);

  it("stays stale after its restore, and a killed run doesn't make its own checkout stale", async () => {
    const run = await openEnvironment(3, createLog("stale-restore"));
    const { z1, z2, z3 } = run.hosts;
    const alice = run.checkout;
    assertSucceeded(await alice.rollOut(keeping(2), defaultTimeout, slow));
    const bob = run.clone("bob");
    assertSucceeded(await alice.rollOut(keeping(48)));
    const archive = await shell(z1, "systemctl start zookeeper-backup.service; ls /backup/*Z.tar | tail -n 1");
    assertSucceeded(await bob.run(restore(`z1:${archive}`), slow));

    expect.soft((await bob.run(status)).output).toContain("This checkout is stale");
    expect.soft((await alice.run(status)).output).not.toContain("stale");
    expect.soft((await alice.rollOut(keeping(48), "--dry-run")).output).not.toContain("stale");
    expect.soft((await bob.rollOut(keeping(2))).exit).not.toBe(0);
    expect.soft(await shell(z1, "cat /etc/mesosc/zookeeper-backup.sh")).toMatch(/keep='?48/);

    // Alice's state file is updated after each restart, so the kill has to precede the end of the first one.
    const job = alice.rollOut(keeping(48, "maxClientCnxns = 99"), "--allow revert", slow);
    await firstToStop([z1, z2, z3]);
    job.kill();
    await job;
    expect.soft((await alice.run(status)).output).not.toContain("stale");
  });

  it("lists the colleague's settings that its restore reverts", async () => {
    const run = await openEnvironment(3, createLog("stale-settings"));
    assertSucceeded(await run.checkout.rollOut(keeping(2), defaultTimeout, slow));
    const bob = run.clone("bob");
    assertSucceeded(await run.checkout.rollOut(keeping(48, "maxClientCnxns = 99"), defaultTimeout, slow));
    const archive = await shell(run.hosts.z1, "systemctl start zookeeper-backup.service; ls /backup/*Z.tar");
    const restored = await bob.run(restore(`z1:${archive}`), slow);
    assertSucceeded(restored);
    expect(restored.output).toMatch(/maxClientCnxns 99 → 60[^]*keep 48 → 2[^]*\nRevert: /);
  });

  it("starts no second ensemble on hosts that have left, until the ensemble is removed", async () => {
    const run = await openEnvironment(6, createLog("stale-hosts"));
    const { z1, z2, z3 } = run.hosts;
    const original = serversOn(1, 2, 3);
    assertSucceeded(await run.checkout.rollOut(original, defaultTimeout, slow));
    const [clone, other, pipeline] = [run.clone("clone"), run.clone("other"), run.clone("pipeline")];
    async function expectVerdict(expected: RegExp): Promise<void> {
      for (const command of ["mesosc status", status]) {
        const { output } = await clone.run(`${command} 2>/dev/null`);
        expect.soft(output.replaceAll("\n  ", " ")).toMatch(expected);
        expect.soft(output).not.toMatch(/no leader|stopped on its host/);
      }
    }

    clone.write("prod.mesos", serversOn(1, 2, 3, 4, 5));
    await expectVerdict(/^warning: ensemble main is serving, and tolerates 1 failure; z\[4\.\.5] aren't members\n/);
    clone.write("prod.mesos", original);
    for (const [file, verdict] of [
      [serversOn(1, 2, 3, 4, 5), /^warning: ensemble main is serving, .*the cluster file lacks 2 members/],
      [serversOn(3, 4, 5), /^warning: ensemble main is serving, .*z\[1\.\.2] aren't members/],
      [serversOn(4, 5, 6), /^\w+: ensemble main is not running on the hosts in the cluster file/],
    ] as const) {
      assertSucceeded(await run.checkout.rollOut(file, defaultTimeout, slow));
      await expectVerdict(verdict);
    }

    const { output } = await clone.run(status);
    expect.soft(output).toContain("This checkout is stale");
    expect.soft(output).toMatch(/^unknown: /m);
    expect.soft(output).not.toContain("run `mesosc apply");
    expect.soft((await other.run(restore("z3:/var/lib/zookeeper"), slow)).output).toContain("second ensemble");
    expect.soft((await clone.rollOut(original, "--allow revert", slow)).output).toContain("second ensemble");
    await pipeline.run("rm out.deployed");
    const withPlaybook = { ...slow, driver: playbook };
    expect.soft((await pipeline.rollOut(original, "", withPlaybook)).output).toContain("second ensemble");
    expect.soft([z1, z2, z3].filter(isListening).map(({ name }) => name)).toEqual([]);
    expect((await run.checkout.run(status)).output).not.toContain("stale");

    assertSucceeded(await run.checkout.rollOut("cluster c { os = debian12 }\n", "--confirm main", slow), "the removal");
    assertSucceeded(await pipeline.rollOut(original, defaultTimeout, withPlaybook), "the reuse of the first hosts");
  });
});
