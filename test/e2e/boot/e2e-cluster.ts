// Booted hosts for end-to-end tests of the playbook. Each test in a suite continues from the state that the previous
// one left.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeEach, expect } from "vitest";
import type { Ansible } from "../../helpers/ansibles.ts";
import { runInBash, type Session } from "../../helpers/console.ts";
import { temporaryFolder } from "../../helpers/folder.ts";
import { closeLabs, type Lab } from "./lab.ts";
import { makeNodes, type Node } from "./node.ts";
import { quickAnsible } from "./quick-ansible.ts";
import { expectRecognized } from "./recognized.ts";
import { serveSsh } from "./ssh.ts";
import type { Trees } from "./trees.ts";

export interface E2eCluster<Name extends string> {
  readonly nodes: Readonly<Record<Name, Node>>;
  /** A shell in the lab, from which Ansible reaches the nodes. */
  readonly session: Session;
  /**
   * Compiles this source as `prod.mesos`, and runs the playbook with `prefix` before its command. Resolves with the
   * output.
   */
  rollOut(text: string, options?: string, prefix?: string): Promise<string>;
  /** Like `rollOut`, but the rollout has to succeed on all hosts. */
  succeed(text: string, options?: string): Promise<string>;
  /**
   * Calls `expectRecognized` after a successful rollout of `prod.mesos`, and expects no finding from preflight.
   * `hosts` has the cluster's hosts by node name.
   */
  expectRecognized(hosts: Readonly<Record<string, Node>>): Promise<void>;
}

/** Adds the hooks of an end-to-end suite to a `describe`. Returns the directory for its cluster file. */
export function prepareE2eSuite(): string {
  afterAll(closeLabs);
  beforeEach(({ task, skip }) => {
    // After a failure, the remaining tests would only time out.
    if (task.suite?.tasks.some(({ result }) => result?.state === "fail")) skip("an earlier step failed");
  });
  return temporaryFolder({}, (remove) => afterAll(remove));
}

/** Boots the hosts, and sets up SSH for Ansible: the installed version, or a different one. */
export async function startE2eCluster<Name extends string>(
  folder: string,
  lab: Lab,
  trees: Trees,
  addresses: Readonly<Record<Name, string>>,
  ansible?: Ansible,
): Promise<E2eCluster<Name>> {
  const nodes = await makeNodes(lab, trees, addresses);
  await Promise.all(Object.values<Node>(nodes).map((node) => node.boot()));
  const sshVariables = await serveSsh(folder, Object.values(nodes));
  const environment = { ...ansible?.environment, ...quickAnsible(folder), ...sshVariables };
  const session = { folder, enter: lab.enter, environment };

  function rollOut(text: string, options = "", prefix = ""): Promise<string> {
    writeFileSync(join(folder, "prod.mesos"), text);
    const playbook = `${prefix} ansible-playbook -i out/inventory.yml out/rollout.yml ${options}`;
    return runInBash(`mesosc compile prod.mesos -o out/ --format ansible && ${playbook}`, session);
  }

  async function succeed(text: string, options = ""): Promise<string> {
    const output = await rollOut(text, options);
    expect([...new Set(output.match(/failed=\d+/g))], output).toEqual(["failed=0"]);
    return output;
  }

  async function expectReadyAndRecognized(hosts: Readonly<Record<string, Node>>): Promise<void> {
    const preflight = await runInBash('mesosc preflight prod.mesos --ssh-config "$SSH_CONFIG"', session);
    expect.soft(preflight).toMatch(/^all \d hosts are ready\n$/);
    await expectRecognized(session, hosts);
  }

  return { nodes, session, rollOut, succeed, expectRecognized: expectReadyAndRecognized };
}
