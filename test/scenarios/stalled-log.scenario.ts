// A server whose disk hangs passes its health check, but `status` and the gate must not count its vote.
import { assert } from "vitest";
import { leaderOf } from "../e2e/boot/zookeeper.ts";
import { quickJava } from "../helpers/java.ts";
import { assertFailed, assertSucceeded, assertUntouched } from "./harness/assertions.ts";
import { clusterFile } from "./harness/cluster-files.ts";
import { hangDisk, pids } from "./harness/hosts.ts";
import { login, operate } from "./harness/operator.ts";
import { scenario, type Scenario } from "./harness/scenario.ts";

// The lab gives every service this variable, which `status` would otherwise report as drift.
const environment = `environment { JAVA_TOOL_OPTIONS = "${quickJava}" }`;
// With the usual `syncLimit`, the leader would drop a hung follower after 10 s.
const baseline = clusterFile({ settings: `${environment}  initLimit = 300  syncLimit = 300` }).replace(
  "service {",
  "service { stop_timeout = 5s ",
);

/** The exit code and the first paragraph, on one line. */
async function readVerdict({ checkout }: Scenario): Promise<string> {
  const { exit, output } = await checkout.run(`mesosc status --ssh ${login} 2>/dev/null`);
  return `${exit} ${output.split("\n\n")[0]?.replaceAll(/\s+/g, " ")}`;
}

for (const [role, repair] of [
  ["the leader", "stop"],
  ["a follower", "restart"],
] as const) {
  scenario(`the disk of ${role} hangs`, { baseline, needs: ["strace"] }, async (run) => {
    const operator = await operate(run, run.servers);
    const leader = await leaderOf(run.lab, run.servers);
    const [follower, other] = run.servers.filter((host) => host !== leader);
    const hung = role === "the leader" ? leader : follower;
    assert(hung !== undefined && other !== undefined);
    const before = await pids(run.servers);
    await hangDisk(hung);

    const verdict = await readVerdict(run);
    assert.match(verdict, /^1 degraded: ensemble main is serving, but tolerates no more failures/);
    assert.include(verdict, `stalled transaction log on ${hung.name}`);
    const refused = await operator.mesosc(`stop ${other.name}`);
    assertFailed(refused);
    assert.include(refused.output, `2 of 3 healthy; ${hung.name} has stopped writing its transaction log`);
    await assertUntouched(run.servers, before);
    await run.workload.writes(15);

    const repaired = await operator.mesosc(`${repair} ${hung.name}`);
    assertSucceeded(repaired);
    assert.match(
      repaired.output.replaceAll(/\s+/g, " "),
      /has a stalled transaction log: if it is the leader, writes can pause/,
    );
    if (repair === "stop") assertSucceeded(await operator.mesosc(`start ${hung.name}`));
    assert.match(await readVerdict(run), /^0 .*is serving, and tolerates 1 failure/);
  });
}

for (const [setting, reason] of [
  ["localSessionsEnabled = true", "with `localSessionsEnabled`"],
  ["leaderServes = no", "with `leaderServes = no`"],
] as const) {
  const hiding = clusterFile({ settings: `${environment}  ${setting}` });
  scenario(`a stalled log can't be checked with ${setting}`, { baseline: false }, async (run) => {
    // A baseline would wait until every server serves clients.
    assertSucceeded(await run.checkout.rollOut(hiding));
    await run.workload.writes(15);
    const operator = await operate(run, run.servers);
    const status = await run.checkout.run(`mesosc status --ssh ${login}`);
    assertSucceeded(status);
    assert.match(status.output.replaceAll(/\s+/g, " "), new RegExp(`Not checked: .*log stalls[^;]*\\(${reason}`));

    const leader = /leader (z\d)/.exec(status.output)?.[1] ?? assert.fail("no leader");
    const follower = run.servers.find(({ name }) => name !== leader) ?? assert.fail("no follower");
    const stopped = await operator.mesosc(`stop ${follower.name}`);
    assertSucceeded(stopped);
    const notice = new RegExp(
      `not checked: whether the transaction log of [^(]*${leader}[^(]* is stalled \\(${reason}`,
    );
    assert.match(stopped.output.replaceAll(/\s+/g, " "), notice);
    assertSucceeded(await operator.mesosc(`start ${follower.name}`));
  });
}
