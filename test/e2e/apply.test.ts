// `mesosc apply` and `mesosc restore` on three ZooKeeper servers, without Ansible, while a client writes.
import { mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { runInBash, type Session } from "../helpers/console.ts";
import { bootedHosts, lacks } from "../helpers/needs.ts";
import { scaledSeconds } from "../helpers/timeouts.ts";
import { prepareE2eSuite } from "./boot/e2e-cluster.ts";
import { openLab, type Lab } from "./boot/lab.ts";
import { makeNodes, type Node } from "./boot/node.ts";
import { outputOf } from "./boot/services.ts";
import { serveSsh } from "./boot/ssh.ts";
import { onTerminal } from "./boot/terminal.ts";
import { blankTrees } from "./boot/trees.ts";
import { keepWriting, type Written } from "./boot/writer.ts";
import { writeCluster } from "../helpers/folder.ts";

const addresses = { zk1: "10.79.0.1", zk2: "10.79.0.2", zk3: "10.79.0.3" };
const apply = 'mesosc apply --ssh-config "$SSH_CONFIG"';

describe.skipIf(lacks(...bootedHosts, "java", "zookeeper", "openssh", "python3"))("mesosc apply", () => {
  const folder = prepareE2eSuite();
  const [checkout, temporary] = [join(folder, "checkout"), join(folder, "tmp")];
  let lab: Lab;
  let nodes: Readonly<Record<keyof typeof addresses, Node>>;
  let session: Session;
  let stopWriting: () => Promise<Written>;

  function declare(jvm: string): void {
    const source = `cluster prod { os = debian12  firewall = none }
node zk[1..3] at 10.79.0.[1..3]
ensemble main on zk* {
  forceSnapshotSync = true
  jvm { ${jvm} }
  backup { to = "/var/backups/zookeeper" }
}`;
    writeCluster(join(checkout, "prod.mesos"), source);
  }

  const run = (command: string): Promise<string> => runInBash(`${command}; echo "exit $?"`, session);
  const onAll = (script: string): Promise<string[]> =>
    Promise.all(Object.values(nodes).map((node) => outputOf(node, "sh", "-c", script)));
  const heaps = (): Promise<string[]> => onAll("ps -C java -o args= | grep -o -e '-Xmx[0-9]*m'");

  async function snapshot(): Promise<readonly string[]> {
    const times = "-printf '%p %T@\\n'";
    return [await run(`find . ${times}`), ...(await onAll(`pgrep java; find /etc/zookeeper /var/lib/mesosc ${times}`))];
  }

  beforeAll(async () => {
    lab = await openLab("10.79.0.254");
    nodes = await makeNodes(lab, blankTrees(lab, Object.keys(addresses)), addresses);
    await Promise.all(Object.values(nodes).map((node) => node.boot()));
    const { SSH_CONFIG = "" } = await serveSsh(folder, Object.values(nodes));
    for (const each of [checkout, temporary]) mkdirSync(each);
    session = { folder: checkout, enter: lab.enter, environment: { SSH_CONFIG, TMPDIR: temporary } };
  });

  it("deploys to blank hosts", async () => {
    declare("heap = 128MB");
    expect(await run(`${apply} --yes`)).toMatch(/3 of 3 healthy.*exit 0/s);
    stopWriting = keepWriting(lab, Object.values(nodes));
  });

  it("then finds no changes, and neither does `plan`", async () => {
    expect(await run(`${apply} --yes && mesosc plan --check`)).toMatch(/No changes\..*exit 0/s);
  });

  it("changes nothing in a dry run, or without confirmation", async () => {
    declare("heap = 160MB");
    const before = await snapshot();
    expect(await run(`${apply} --dry-run`)).toMatch(/-Xmx160m.*rolling restart.*exit 0/s);
    expect(await run(apply)).toMatch(/no terminal.*mesosc apply .*--yes.*exit 2/s);
    expect(await snapshot()).toEqual(before);
  });

  it("changes the heap after confirmation", async () => {
    const terminal = onTerminal(apply, session);
    await terminal.until("Apply to cluster prod? [y/N]");
    terminal.type("y\n");
    const screen = await terminal.end();
    expect(screen).toMatch(/✓ 1 {2}zookeeper {2}zk1.*exit 0/s);
    expect(screen.split("\n").length, screen).toBeLessThan(30);
    expect(await heaps()).toEqual(["-Xmx160m", "-Xmx160m", "-Xmx160m"]);
  });

  it("shows drift, and stops if a host changes after the plan was shown", async () => {
    const edit = (line: string) => nodes.zk2.run("sh", "-c", `echo ${line} >>/etc/zookeeper/conf/zoo.cfg`);
    await edit("maxClientCnxns=500");
    const before = [await run("cat out.deployed"), await onAll("pgrep java")];
    const terminal = onTerminal(apply, session);
    await terminal.until("[y/N]");
    await edit("snapCount=5000");
    terminal.type("y\n");
    expect(await terminal.end()).toMatch(/zk2 +zookeeper +drift: maxClientCnxns 500 → unset.*have changed.*exit 1/s);
    expect([await run("cat out.deployed"), await onAll("pgrep java")]).toEqual(before);
  });

  it("corrects the drift from a fresh clone, in one run", async () => {
    const output = await run(`rm -r out out.deployed; ${apply} --yes && mesosc plan --check`);
    expect(output).toMatch(/drift: snapCount.*done +1 +zookeeper +zk2 .*has finished.*exit 0/s);
  });

  it("rolls back a failure, and ends with its cause, the state of the cluster and the next command", async () => {
    declare('heap = 160MB  options = ["-Dzookeeper.serverCnxnFactory=Missing"]');
    const screen = await onTerminal(`${apply} --yes`, session).end();
    expect(screen).toMatch(/✗.*Rolled back.*Missing.*Current state of zookeeper: 3 of 3 healthy.*\nNext: .*exit 1/s);
  });

  it("finishes the current action after Ctrl-C, and resumes", async () => {
    declare("heap = 192MB");
    const terminal = onTerminal(`${apply} --yes`, session);
    await terminal.until("1  zookeeper  zk");
    terminal.type("\u0003");
    expect(await terminal.end()).toMatch(/rollout was interrupted.*Current state of zookeeper.*exit 1/s);
    expect((await heaps()).sort()).toEqual(["-Xmx160m", "-Xmx160m", "-Xmx192m"]);
    expect(await onAll("find /var/lib/mesosc -name rollout")).toEqual(["", "", ""]);
    const resumed = await run(`${apply} --yes`);
    expect(resumed.match(/^done +1 +zookeeper +zk\d/gm), resumed).toHaveLength(2);
    expect(await heaps()).toEqual(["-Xmx192m", "-Xmx192m", "-Xmx192m"]);
  });

  it("has lost no write", async () => {
    const { count, lost, longestPauseSeconds } = await stopWriting();
    expect(count).toBeGreaterThan(0);
    expect(lost).toBe(0);
    expect(longestPauseSeconds).toBeLessThan(scaledSeconds(20));
  });

  it("restores a backup with the same display, and leaves no temporary files", async () => {
    await nodes.zk1.run("systemctl", "start", "zookeeper-backup.service");
    const archive = await outputOf(nodes.zk1, "sh", "-c", "find /var/backups/zookeeper -name '*.tar' | head -n 1");
    const terminal = onTerminal(`mesosc restore zk1:${archive} --ssh-config "$SSH_CONFIG"`, session);
    await terminal.until("type its name");
    terminal.type("main\n");
    const screen = await terminal.end();
    expect(screen).toMatch(/✓ 1.*exit 0/s);
    expect(screen.match(/^Steps/gm)).toHaveLength(1);
    expect(await run(`${apply} --yes`)).toMatch(/3 of 3 healthy.*No changes.*exit 0/s);
    expect(readdirSync(temporary).filter((name) => name.startsWith("mesosc-"))).toEqual([]);
  });
});
