// The playbook takes an ensemble through its life cycle, and keeps the promises of docs/ansible.md.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { runInBash } from "../helpers/console.ts";
import { lacks, rollouts } from "../helpers/needs.ts";
import { prepareE2eSuite, startE2eCluster, type E2eCluster } from "./boot/e2e-cluster.ts";
import { openLab, type Lab } from "./boot/lab.ts";
import type { Node } from "./boot/node.ts";
import { outputOf } from "./boot/services.ts";
import { onTerminal } from "./boot/terminal.ts";
import { blankTrees } from "./boot/trees.ts";
import { leaderOf, untilModes } from "./boot/zookeeper.ts";
import { writeCluster } from "../helpers/folder.ts";

const addresses = { z1: "10.77.0.1", z2: "10.77.0.2", z3: "10.77.0.3", z4: "10.77.0.4" };
const password = "password-of-the-app";

const playbook = "ansible-playbook -i out/inventory.yml out/rollout.yml";
const compile = "mesosc compile prod.mesos -o out/ --format ansible";

const cluster = (size: number, connections: number, more = ""): string => `cluster c { os = debian12  firewall = none }
node z[1..${size}] at 10.77.0.[1..${size}]
ensemble main on z* { # mesosc: allow ensemble-even it shrinks
  forceSnapshotSync = true
  tickTime       = 1000
  maxClientCnxns = ${connections}
  users   { app = secret("file:password") }
  jvm     { heap = 128MB }
  service { restart_delay = 1s }
  ${more}
}
`;

describe.skipIf(lacks(...rollouts, "sudo", "util-linux"))("the playbook", () => {
  const folder = prepareE2eSuite();
  let lab: Lab;
  let e2e: E2eCluster<keyof typeof addresses>;
  let three: readonly Node[];

  async function run(command: string, exitCode = 0): Promise<string> {
    const output = await runInBash(`${command}; echo "exit code $?"`, e2e.session);
    expect(output.trimEnd().split("\n").at(-1), output).toBe(`exit code ${exitCode}`);
    expect(output).not.toContain(password);
    return output;
  }

  function rollOut(text: string, options: string, exitCode = 0): Promise<string> {
    writeCluster(join(folder, "prod.mesos"), text);
    return run(`${compile} && ${playbook} ${options}`, exitCode);
  }

  async function expectUnlocked(): Promise<void> {
    for (const node of three) expect(await outputOf(node, "ls", "/var/lib/mesosc")).not.toMatch(/^rollout$/m);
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
    await expectUnlocked();
  });

  it("shows a change in a dry run, and changes nothing", async () => {
    const output = await rollOut(cluster(3, 80), "--check --diff");
    expect(output).toContain("\n-/etc/zookeeper/conf/zoo.cfg: maxClientCnxns=70\n");
    expect(output).toContain("\n+/etc/zookeeper/conf/zoo.cfg: maxClientCnxns=80\n");
    expect(output).toContain("Would do: step 1 of 1: zookeeper: rolling restart of z[1..3]");
    expect(output.match(/^z\d .*changed=1 /gm)).toHaveLength(3);
    expect(await connections()).toEqual(["70", "70", "70"]);
  });

  it("refuses a stale compile, but runs a copy of the output without Node, and restarts the leader last", async () => {
    const leader = await leaderOf(lab, three);
    writeCluster(join(folder, "prod.mesos"), cluster(3, 81));
    expect(await run(playbook, 2)).toContain("prod.mesos changed since then");
    const withoutNode = "mkdir bin && ln -s $(type -P ansible-playbook ssh sh) bin && PATH=$PWD/bin";
    const copy = "mkdir copy && cp -a out out.deployed copy && cd copy";
    const output = await run(`${copy} && ${withoutNode} ${playbook} && cp out.deployed ..`);
    const restarted = output.match(/(?<=^done +step 1 +)z\d/gm) ?? [];
    expect(restarted, output).toHaveLength(3);
    expect(restarted.at(-1)).toBe(leader.name);
    expect(await connections()).toEqual(["80", "80", "80"]);
  });

  it("leaves nothing to do for apply, which leaves nothing to do for the playbook", async () => {
    expect(await e2e.succeed(cluster(3, 80))).toContain("No changes.");
    expect(await rollOut(cluster(3, 80), "--check --diff")).not.toMatch(/changed=[1-9]/);
  });

  it("fails with --check if the real run is refused, as it is after drift with keep_drift", async () => {
    await e2e.nodes.z1.run("sed", "-i", "s/Cnxns=80/Cnxns=5/", "/etc/zookeeper/conf/zoo.cfg");
    for (const flags of ["--check", ""])
      expect(await run(`${playbook} -e mesosc_keep_drift=true ${flags}`, 2)).toContain("zoo.cfg on z1");
    expect(await connections()).toEqual(["5", "80", "80"]);
  });

  it("recreates the state file, and selects node-level files by their tag", async () => {
    const text = cluster(3, 80, 'backup { to = "/var/backups/zookeeper" }');
    await run("rm out.deployed");
    await rollOut(text, "--check");
    const output = await rollOut(text, "--tags zookeeper-backup");
    // On z1, the files wait for the correction of the drift.
    expect(output).toContain("Installed zookeeper-backup on z2 and z3.");
    expect(await connections()).toEqual(["5", "80", "80"]);
    await rollOut(cluster(3, 80), "--tags zookeeper");
    expect(await connections()).toEqual(["80", "80", "80"]);
  });

  it("requires consent to downtime, as a variable that its refusal prints", async () => {
    const text = cluster(3, 80, "electionPort = 3999");
    for (const flags of ["--check", ""])
      expect(await rollOut(text, flags, 2)).toContain("-e mesosc_allow_downtime=true");
    await rollOut(text, "--check -e mesosc_allow_downtime=true");
    expect(await outputOf(e2e.nodes.z1, "cat", "/etc/zookeeper/conf/zoo.cfg")).not.toContain("3999");
  });

  // With the play's host in these templates, the probes would all reach one server.
  it("stops in order at Ctrl-C, with templated addresses, sudo and vaults", async () => {
    const user = "useradd -m -p '*' deploy; echo 'deploy ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/deploy";
    await Promise.all(three.map((node) => node.run("sh", "-c", user)));
    writeCluster(join(folder, "prod.mesos"), cluster(3, 82));
    const variables = `ansible_host: "10.77.0.{{ inventory_hostname[1:] }}"
ansible_user: deploy
ansible_become: true
ansible_pipelining: false
ansible_remote_tmp: /home/deploy/tmp
mesosc_pause: 2
`;
    writeFileSync(join(folder, "variables.yml"), variables);
    const vault = "--vault-password-file vault-password";
    const encrypt = `echo key >vault-password && ansible-vault encrypt ${vault} variables.yml out/z*/.services/zookeeper.sh`;
    const distribute = "mkdir out/host_vars && for each in z1 z2 z3; do cp variables.yml out/host_vars/$each.yml; done";
    await run(`${compile} && ${encrypt} && ${distribute}`);

    const terminal = onTerminal(`sh -c 'trap : INT; ${playbook} ${vault} 2>&1 | (trap "" INT; cat)'`, e2e.session);
    await terminal.until("restart zookeeper on");
    terminal.type("\u0003");
    const screen = await terminal.end();
    expect(screen).toMatch(/Finishing the current action[^]*^done +step 1 +z\d[^]*^Still to do/m);
    expect(
      (await connections()).filter((each) => each === "80"),
      screen,
    ).toHaveLength(2);
    await expectUnlocked();

    await run(`${playbook} ${vault} && rm -r out`);
    await untilModes(lab, three, ["leader", "follower", "follower"]);
    expect(await connections()).toEqual(["82", "82", "82"]);
  });

  it("has the exit code of apply if a host is unreachable: 0, unless the host is needed", async () => {
    await e2e.nodes.z3.run("systemctl", "stop", "ssh-of-the-test");
    await e2e.nodes.z3.run("pkill", "sshd");
    await e2e.succeed(cluster(3, 82));
    expect(await rollOut(cluster(3, 82), "")).toContain("z3 can't be reached, and was skipped");
    await e2e.fail(cluster(3, 83));
    expect(await rollOut(cluster(3, 83), "", 2)).toContain("z3 can't be reached");
  });
});
