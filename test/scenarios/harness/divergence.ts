// Makes a real server diverge, and follows the advice of `status`.
import { assert, expect, type TestContext } from "vitest";
import { closeLabs } from "../../e2e/boot/lab.ts";
import type { Node } from "../../e2e/boot/node.ts";
import { leaderOf, modeOf, responseOf } from "../../e2e/boot/zookeeper.ts";
import { quickJava } from "../../helpers/java.ts";
import { assertSucceeded, untilServing } from "./assertions.ts";
import type { Result } from "./checkout.ts";
import { clusterFile } from "./cluster-files.ts";
import { openEnvironment, type Environment } from "./environment.ts";
import { shell, waitFor } from "./hosts.ts";
import { createLog } from "./report.ts";
import { scriptCommand } from "./scripts.ts";

export const ssh = '--ssh-config "$SSH_CONFIG"';
/** The lab gives every service JAVA_TOOL_OPTIONS, which `status` would otherwise report as drift. */
export const settings = `environment { JAVA_TOOL_OPTIONS = "${quickJava}" }`;

export function open({ task, onTestFinished }: TestContext): Promise<Environment> {
  onTestFinished(closeLabs);
  return openEnvironment(3, createLog(task.name));
}

export function serversOf({ hosts: { z1, z2, z3 } }: Environment): Node[] {
  return [z1, z2, z3];
}

export async function mesosc({ checkout }: Environment, args: string): Promise<Result> {
  const { exit, output } = await checkout.run(`mesosc ${args}`);
  return { exit, output: output.replaceAll(/\s+/g, " ") };
}

export async function values({ lab }: Environment, host: Node, action: string): Promise<number> {
  const { status, stdout, stderr } = await lab.run(...scriptCommand("values"), `${host.address}:2181`, action);
  assert.equal(status, 0, stderr);
  return Number(stdout);
}

export async function systemctl(command: string, ...hosts: readonly Node[]): Promise<void> {
  await Promise.all(hosts.map((host) => shell(host, `systemctl ${command} zookeeper`)));
}

/** Debian's package with ZooKeeper's own defaults, with which a leader syncs a follower from its log. */
export function unsafeFile(more = ""): string {
  const installation = "snapshotSizeFactor = 0.33  forceSnapshotSync = false";
  return clusterFile({ installation, settings: `${settings}  ${more}` });
}

/** Makes a follower miss 600 updates, through a defect of ZooKeeper: a leader syncs it from a log that has a hole. Needs `unsafeFile`. */
export async function diverge(
  environment: Environment,
  startFollower = (host: Node): Promise<void> => systemctl("start", host),
): Promise<Node> {
  const { lab } = environment;
  const { z1, z2, z3 } = environment.hosts;
  await values(environment, z1, "create");
  await values(environment, z1, "touch");
  // z1 falls far behind, while the others start new log files.
  await systemctl("kill --kill-whom=main --signal=STOP", z1);
  await systemctl("stop", z2, z3);
  await systemctl("start", z2, z3);
  await untilServing(environment, [z2, z3]);
  await values(environment, z2, "update");
  // z1 gets a snapshot, and later appends to its old log file.
  await systemctl("kill --kill-whom=main --signal=CONT", z1);
  const leader = await leaderOf(lab, [z2, z3]);
  // A session would be a transaction, so this only compares the zxids.
  const zxidOf = async (host: Node): Promise<unknown> => /^Zxid: .*/m.exec(await responseOf(lab, host, "srvr"))?.[0];
  await waitFor("z1's snapshot", async () => (await zxidOf(z1)) === (await zxidOf(leader)));
  const follower = leader === z2 ? z3 : z2;
  await systemctl("stop", follower);
  await values(environment, z1, "touch");
  // z1 becomes the leader, and has never logged the follower's last transaction.
  await systemctl("stop", leader);
  await startFollower(follower);
  await untilServing(environment, [z1, follower]);
  await values(environment, z1, "touch");
  await systemctl("start", leader);
  await untilServing(environment, [leader]);
  expect(await values(environment, follower, "stale")).toBe(600);
  return follower;
}

/** The server with the latest transaction wins the election. */
export async function elect(environment: Environment, host: Node): Promise<void> {
  const servers = serversOf(environment);
  const leader = await leaderOf(environment.lab, servers);
  const behind = servers.filter((each) => each !== host && each !== leader);
  await systemctl("stop", ...behind);
  await values(environment, host, "touch");
  await systemctl("stop", leader);
  await systemctl("start", ...behind);
  await waitFor("the election", async () => (await modeOf(environment.lab, host)) === "leader");
  await systemctl("start", leader);
  await untilServing(environment, servers);
}

/** Runs the first command that `status` prints, until it finds no problem. Returns the number of commands. */
export async function followAdvice(environment: Environment): Promise<number> {
  for (let count = 0; count <= 3; count++) {
    const { exit, output } = await mesosc(environment, `status --ssh ${ssh}`);
    if (exit === 0) return count;
    const [, args] = /`mesosc (apply --set resync=[^`]*)`/.exec(output) ?? assert.fail(`no advice in:\n${output}`);
    assertSucceeded(await mesosc(environment, `${args ?? ""} --yes ${ssh}`), args);
  }
  return assert.fail("the advice doesn't end");
}
