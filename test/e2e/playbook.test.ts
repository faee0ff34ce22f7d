// The installed Ansible takes an ensemble through its life cycle. other-clusters.test.ts runs the newest Ansible.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { runInBash } from "../helpers/console.ts";
import { lacks, rollouts } from "../helpers/needs.ts";
import { prepareE2eSuite, startE2eCluster, type E2eCluster } from "./boot/e2e-cluster.ts";
import { openLab, type Lab } from "./boot/lab.ts";
import type { Node } from "./boot/node.ts";
import { outputOf } from "./boot/services.ts";
import { blankTrees } from "./boot/trees.ts";
import { leaderOf, untilModes } from "./boot/zookeeper.ts";

const addresses = { z1: "10.77.0.1", z2: "10.77.0.2", z3: "10.77.0.3", z4: "10.77.0.4" };
const password = "password-of-the-app";

const cluster = (size: number, connections: number): string => `cluster c { os = debian12  firewall = none }
node z[1..${size}] at 10.77.0.[1..${size}]
ensemble main on z* { # mesosc: allow ensemble-even it shrinks
  tickTime       = 1000
  maxClientCnxns = ${connections}
  users   { app = secret("file:password") }
  jvm     { heap = 128MB }
  service { restart_delay = 1s }
}
`;

describe.skipIf(lacks(...rollouts))("the playbook", () => {
  const folder = prepareE2eSuite();
  let lab: Lab;
  let e2e: E2eCluster<keyof typeof addresses>;
  let three: readonly Node[];

  async function rollOut(text: string, options: string, exitCode = 0): Promise<string> {
    writeFileSync(join(folder, "prod.mesos"), text);
    const playbook = `ansible-playbook -i out/inventory.yml out/rollout.yml ${options}`;
    const command = `mesosc compile prod.mesos -o out/ --format ansible && ${playbook}; echo "exit code $?"`;
    const output = await runInBash(command, e2e.session);
    expect(output.trimEnd().split("\n").at(-1), output).toBe(`exit code ${exitCode}`);
    expect(output).not.toContain(password);
    return output;
  }

  const connections = (): Promise<readonly string[]> =>
    Promise.all(
      three.map((node) => outputOf(node, "sed", "-n", "s/^maxClientCnxns=//p", "/etc/zookeeper/conf/zoo.cfg")),
    );

  beforeAll(async () => {
    writeFileSync(join(folder, "password"), password, { mode: 0o600 });
    lab = await openLab("10.77.0.254");
    e2e = await startE2eCluster(folder, lab, blankTrees(lab, Object.keys(addresses)), addresses);
    three = [e2e.nodes.z1, e2e.nodes.z2, e2e.nodes.z3];
    await Promise.all(Object.values(e2e.nodes).map((node) => node.run("sh", "-c", "rm /usr/bin/python3*")));
  });

  it("installs an ensemble on hosts without Python, with an install command", async () => {
    await rollOut(
      cluster(4, 70),
      `--diff -e '${JSON.stringify({ mesosc_install: { zookeeper: "echo yes >/run/installed" } })}'`,
    );
    await untilModes(lab, Object.values(e2e.nodes), ["leader", "follower", "follower", "follower"]);
    expect(await outputOf(e2e.nodes.z1, "cat", "/run/installed")).toBe("yes");
  });

  it("stops the server of a removed host", async () => {
    await rollOut(cluster(3, 70), "");
    await untilModes(lab, three, ["leader", "follower", "follower"]);
    expect(await outputOf(e2e.nodes.z4, "systemctl", "is-active", "zookeeper")).toBe("inactive");
    expect(await outputOf(e2e.nodes.z4, "systemctl", "is-enabled", "zookeeper")).not.toBe("enabled");
  });

  it("rolls back a canary that doesn't start, and releases the lock", async () => {
    const { z2 } = e2e.nodes;
    const refusal =
      '1a [ "$1" = start-foreground ] && grep -q Cnxns=99 /etc/zookeeper/conf/zoo.cfg && echo No room && exit 1';
    await z2.run("sed", "-i", refusal, "/usr/share/zookeeper/bin/zkServer.sh");
    const output = await rollOut(cluster(3, 99), "--limit z2", 2);
    expect(output).toMatch(/^fatal: \[z2\][^]*Rolled back; the service is healthy[^]*No room/m);
    expect(output).not.toMatch(/^z[13] .*changed=[1-9]/m);
    expect(await connections()).toEqual(["70", "70", "70"]);
    for (const node of three) expect(await outputOf(node, "ls", "/var/lib/mesosc")).not.toMatch(/^rollout$/m);
  });

  it("shows a change, and restarts the leader last", async () => {
    const leader = await leaderOf(lab, three);
    const output = await rollOut(cluster(3, 80), "--diff");
    expect(output).toContain("\n-/etc/zookeeper/conf/zoo.cfg: maxClientCnxns=70\n");
    expect(output).toContain("\n+/etc/zookeeper/conf/zoo.cfg: maxClientCnxns=80\n");
    const steps = output.split("\nPLAY ").filter((play) => play.startsWith("[step 1 of 1: zookeeper: rolling restart"));
    const restarted = steps.flatMap((play) => play.match(/(?<=^changed: \[)\w+/gm) ?? []);
    expect(restarted, output).toHaveLength(3);
    expect(restarted.at(-1)).toBe(leader.name);
    expect(await connections()).toEqual(["80", "80", "80"]);
  });

  it("leaves nothing to do for apply, which leaves nothing to do for the playbook", async () => {
    expect(await e2e.succeed(cluster(3, 80))).toContain("No changes.");
    expect(await rollOut(cluster(3, 80), "--check --diff")).not.toMatch(/changed=[1-9]/);
  });
});
