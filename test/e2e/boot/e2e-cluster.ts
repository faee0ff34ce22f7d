// Booted hosts for end-to-end tests. Each test in a suite continues from the state that the previous one left.
import { join } from "node:path";
import { afterAll, beforeEach, expect } from "vitest";
import { runInBash, type Session } from "../../helpers/console.ts";
import { temporaryFolder, writeCluster } from "../../helpers/folder.ts";
import { closeLabs, type Lab } from "./lab.ts";
import { makeNodes, type Node } from "./node.ts";
import { quickAnsible } from "./quick-ansible.ts";
import { expectRecognized } from "./recognized.ts";
import { serveSsh } from "./ssh.ts";
import type { Trees } from "./trees.ts";

export interface E2eCluster<Name extends string> {
  readonly nodes: Readonly<Record<Name, Node>>;
  /** A shell in the lab, from which mesosc and Ansible reach the nodes. */
  readonly session: Session;
  /** Applies this source as `prod.mesos`, and expects exit code 0. Resolves with the output. */
  succeed(text: string, options?: string): Promise<string>;
  /** Like `succeed`, but expects exit code 1. */
  fail(text: string, options?: string): Promise<string>;
  /** Like `succeed`, but kills mesosc a second after its first action has begun. */
  killHalfway(text: string, options?: string): Promise<string>;
  /**
   * Calls `expectRecognized` after a successful rollout of `prod.mesos`, and expects no finding from preflight.
   * `hosts` has the cluster's hosts by node name.
   */
  expectRecognized(hosts: Readonly<Record<string, Node>>): Promise<void>;
}

const applyCommand = 'mesosc apply prod.mesos --yes --ssh-config "$SSH_CONFIG"';

/** With job control, the command gets its own process group. */
const killedHalfway = (command: string): string => `set -m; ${command} >log 2>&1 & set +m
until grep -qs "^started 1 " log || ! kill -0 $!; do sleep 0.2; done
sleep 1
kill -KILL -- -$!
cat log
wait $!`;

/** Adds the hooks of an end-to-end suite to a `describe`. Returns the directory for its cluster file. */
export function prepareE2eSuite(): string {
  afterAll(closeLabs);
  beforeEach(({ task, skip }) => {
    // After a failure, the remaining tests would only time out.
    if (task.suite?.tasks.some(({ result }) => result?.state === "fail")) skip("an earlier step failed");
  });
  return temporaryFolder({}, (remove) => afterAll(remove));
}

/** Boots the hosts, and sets up SSH. */
export async function startE2eCluster<Name extends string>(
  folder: string,
  lab: Lab,
  trees: Trees,
  addresses: Readonly<Record<Name, string>>,
): Promise<E2eCluster<Name>> {
  const nodes = await makeNodes(lab, trees, addresses);
  await Promise.all(Object.values<Node>(nodes).map((node) => node.boot()));
  const sshVariables = await serveSsh(folder, Object.values(nodes));
  const environment = { ...quickAnsible(folder), ...sshVariables };
  const session = { folder, enter: lab.enter, environment };

  async function apply(text: string, command: string, exitCode: number): Promise<string> {
    writeCluster(join(folder, "prod.mesos"), text);
    const output = await runInBash(`${command}; echo "exit code $?"`, session);
    expect(output.trimEnd().split("\n").at(-1), output).toBe(`exit code ${exitCode}`);
    return output;
  }

  async function expectReadyAndRecognized(hosts: Readonly<Record<string, Node>>): Promise<void> {
    const preflight = await runInBash('mesosc preflight prod.mesos --ssh-config "$SSH_CONFIG"', session);
    expect.soft(preflight).toMatch(/^all \d hosts are ready\n$/);
    await expectRecognized(session, hosts);
  }

  return {
    nodes,
    session,
    succeed: (text, options = "") => apply(text, `${applyCommand} ${options}`, 0),
    fail: (text, options = "") => apply(text, `${applyCommand} ${options}`, 1),
    killHalfway: (text, options = "") => apply(text, killedHalfway(`${applyCommand} ${options}`), 137),
    expectRecognized: expectReadyAndRecognized,
  };
}

/** The actions that the output of `apply` reports as done or failed, such as `2 zookeeper zk1`. Health checks have no host. */
export function actionsIn(output: string): readonly string[] {
  return Array.from(output.matchAll(/^(?:done|failed) +(\d+) +(\S+) +(\S+)(?: {2}|$)/gm), (found) =>
    found.slice(1).join(" "),
  );
}
