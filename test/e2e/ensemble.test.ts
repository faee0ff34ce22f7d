// The ensemble from `mesosc init` serves its clients and keeps its data, from blank hosts to five TLS-only servers.
import { copyFileSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { mesosc } from "../helpers/cli.ts";
import { withDebianPackage } from "../helpers/cluster-files.ts";
import { runInBash } from "../helpers/console.ts";
import { nextZooKeeper, unpackedDebianPackage } from "../helpers/debian-packages.ts";
import { docExample } from "../helpers/doc-examples.ts";
import { scaledSeconds } from "../helpers/timeouts.ts";
import { lacks, rollouts } from "../helpers/needs.ts";
import { certify } from "./boot/certificates.ts";
import { actionsIn, startE2eCluster, prepareE2eSuite, type E2eCluster } from "./boot/e2e-cluster.ts";
import { openLab, type Lab } from "./boot/lab.ts";
import type { Node } from "./boot/node.ts";
import { mainProcess, outputOf, untilRestarted } from "./boot/services.ts";
import { serveSsh } from "./boot/ssh.ts";
import { blankTrees } from "./boot/trees.ts";
import { keepWriting } from "./boot/writer.ts";
import { responseOf, leaderOf, modeOf, plain, untilModes, zkCli, zkCliAt, type Port } from "./boot/zookeeper.ts";

const addresses = { zk1: "10.75.0.1", zk2: "10.75.0.2", zk3: "10.75.0.3", zk4: "10.75.0.4", zk5: "10.75.0.5" };
const client = "10.75.0.254";

const nextVersion = unpackedDebianPackage(nextZooKeeper);
const install =
  "cd /usr/share/java && cp /opt/next/*.jar . && rm -f zookeeper-3.*.jar && ln -s zookeeper.jar zookeeper-3.9.3.jar";
const withInstall = `--set install.zookeeper='${install}'`;
/** The changes that a real upgrade to Debian 13 makes besides the JAR files. */
const recordUpgrade = `sed -i '/^Package: .*zookeeper/,/^Version/s/^Version: .*/Version: 3.9.3-1/' /var/lib/dpkg/status
sed -i --follow-symlinks 's/^VERSION_ID=.*/VERSION_ID="13"/' /etc/os-release
echo 13.0 >/etc/debian_version`;

/** The parts of the example in docs/tls.md. */
const [, keys = "", tls = ""] = /([^]*?)ensemble .*\n([^]*)\}\n$/.exec(docExample("tls", "Your own files")) ?? [];

/** Adds settings to the ensemble, which ends before the clients. */
const withSettings = (text: string, settings: string): string =>
  text.replace(/\}\n(?=\n# The clients)/, () => `${settings}\n}\n`);

describe.skipIf(lacks(...rollouts, "openssl") || nextVersion === undefined)("an ensemble", () => {
  const folder = prepareE2eSuite();
  const secure: Port = { number: 2281, certificate: join(folder, "client.pem") };
  let lab: Lab;
  let e2e: E2eCluster<keyof typeof addresses>;
  let three: readonly [Node, Node, Node];
  /** The current source of the cluster file. */
  let text: string;

  /**
   * Rolls out the cluster file while a client writes. No write may be lost, or wait for the given number of seconds.
   */
  async function whileWriting(port: Port, seconds: number, options = ""): Promise<string> {
    const stopWriting = keepWriting(lab, three, port);
    const output = await e2e.succeed(text, options);
    const { lost, count, longestPauseSeconds } = await stopWriting();
    expect(lost).toBe(0);
    expect(count).toBeGreaterThan(0);
    expect(longestPauseSeconds).toBeLessThan(scaledSeconds(seconds));
    return output;
  }

  function untilRead(node: Node, path: string, data: string): Promise<void> {
    return expect.poll(() => zkCli(node, "get", path)).toContain(data);
  }

  async function znodeCount(node: Node): Promise<number> {
    return Number(/Node count: (\d+)/.exec(await responseOf(lab, node, "srvr", secure))?.[1]);
  }

  /** The server has a system call filter and no capabilities, and can't write outside its directories. */
  async function expectHardened(node: Node): Promise<void> {
    const pid = await mainProcess(node, "zookeeper");
    expect(await outputOf(node, "cat", `/proc/${pid}/status`)).toMatch(/CapBnd:\s0+\n[^]*NoNewPrivs:\s1\nSeccomp:\s2/);
    const writable = `for each in /var/tmp /var/lib/zookeeper; do [ ! -w /proc/${pid}/root$each ] || echo $each; done`;
    expect(await outputOf(node, "sh", "-c", writable)).toBe("/var/lib/zookeeper");
  }

  beforeAll(async () => {
    certify(folder, { ...addresses, client });
    lab = await openLab(client);
    const trees = blankTrees(lab, Object.keys(addresses));
    for (const name of Object.keys(addresses)) {
      const next = join(trees.folder, name, "opt/next");
      mkdirSync(next, { recursive: true });
      for (const jar of ["zookeeper.jar", "zookeeper-jute.jar"])
        copyFileSync(join(nextVersion ?? "", "usr/share/java", jar), join(next, jar));
    }
    e2e = await startE2eCluster(folder, lab, trees, addresses);
    three = [e2e.nodes.zk1, e2e.nodes.zk2, e2e.nodes.zk3];
    // A rollout doesn't need Python on the hosts.
    await Promise.all(Object.values(e2e.nodes).map((node) => node.run("sh", "-c", "rm /usr/bin/python3*")));
  });

  it("is installed on blank hosts, and runs as its own user in a sandbox", async () => {
    const { results } = await mesosc(["init", "--for", "kafka", "--nodes", "10.75.0.[1..3]"]);
    text = withDebianPackage(results)
      // The scenarios of the manual run this starter with its firewall.
      .replace("firewall = nftables", "firewall = none")
      .replace(/^client [^]*/m, "client kafka { zk = main/kafka }\n")
      .replace("heap = 1GB", "heap = 128MB")
      .replace("hardening = true", "hardening = true  restart_delay = 1s  MemoryMax = 2GB  After = time-sync.target");
    await e2e.succeed(text);
    await untilModes(lab, three, ["leader", "follower", "follower"]);
    expect(await runInBash("mesosc plan prod.mesos --from out/", e2e.session)).toContain("no changes");
    for (const node of three) {
      expect(await outputOf(node, "systemctl", "is-system-running", "--wait")).toBe("running");
      expect(await outputOf(node, "systemctl", "is-active", "zookeeper")).toBe("active");
      expect(await outputOf(node, "ps", "-C", "java", "-o", "user=")).toBe("zookeeper");
      await expectHardened(node);
      // systemd's warnings about a unit start with the file name and the line number.
      expect(await node.journal()).not.toMatch(/zookeeper\.service:\d+:/);
    }
  });

  it("accepts a client with the settings that Kafka gets", async () => {
    const { results } = await mesosc(["client-config", "-", "--for", "kafka"], { input: text });
    const connect = /^zookeeper\.connect=(.*)$/m.exec(results)?.[1] ?? "";
    expect(await zkCliAt(connect, three[0], "create", "/", "brokers")).toContain("Created");
    await untilRead(three[1], "/kafka", "brokers");
  });

  it("lets Java's tools attach to a server", async () => {
    const pid = await mainProcess(three[0], "zookeeper");
    expect(await outputOf(three[0], "runuser", "-u", "zookeeper", "jcmd", pid, "VM.version")).toContain("JDK");
  });

  it("restarts a killed server", async () => {
    const [killed] = three;
    const before = await mainProcess(killed, "zookeeper");
    await killed.run("kill", "-KILL", before);
    expect(await untilRestarted(killed, "zookeeper", before)).toMatch(/^[1-9]\d*$/);
    await untilModes(lab, three, ["leader", "follower", "follower"]);
  });

  it("keeps its data while the leader's host is down, and that host catches up after it boots", async () => {
    const former = await leaderOf(lab, three);
    const other = former === three[0] ? three[1] : three[0];
    await former.stop();
    await untilModes(lab, three, ["leader", "follower", "silent"]);
    await untilRead(other, "/kafka", "brokers");
    expect(await zkCli(other, "set", "/kafka", "while-one-was-down")).not.toContain("Exception");
    await former.boot();
    await untilModes(lab, three, ["leader", "follower", "follower"]);
    expect(await modeOf(lab, former)).toBe("follower");
    await untilRead(former, "/kafka", "while-one-was-down");
    await serveSsh(folder, [former]);
  });

  it("changes its election port, and moves its transaction log", async () => {
    text = withSettings(text, 'electionPort = 3999  dataLogDir = "/srv/zookeeper-log"');
    await whileWriting(plain, 60, "--allow downtime");
    await untilModes(lab, three, ["leader", "follower", "follower"]);
  });

  it("enables TLS between its servers in three restarts, and keeps its plaintext port until clients have moved", async () => {
    text = keys + withSettings(text, tls);
    const lines = (pattern: string) => outputOf(three[0], "grep", "-i", pattern, "/etc/zookeeper/conf/zoo.cfg");
    const first = await whileWriting(plain, 30);
    expect(first).toMatch(/clients can use both ports.*Reconfigure them, and run `mesosc apply` again/);
    expect(await lines("^[a-z]*clientport=")).toBe("clientPort=2181\nsecureClientPort=2281");
    const second = await whileWriting(secure, 30, "--set clients_updated=kafka");
    expect(await lines("^[a-z]*clientport=")).toBe("secureClientPort=2281");
    expect(await lines("^sslQuorum=\\|portUnification")).toBe("sslQuorum=true");
    await untilModes(lab, three, ["leader", "follower", "follower"], secure);
    // Keys are neither on a command line nor in the output.
    expect(first + second).not.toContain("PRIVATE KEY");
  });

  it("is upgraded from 3.8 to 3.9 with a rolling restart, and enables dynamic reconfiguration", async () => {
    text = withSettings(text.replace("os = debian12", "os = debian13"), "reconfigEnabled = true");
    await Promise.all(Object.values(e2e.nodes).map((node) => node.run("sh", "-c", recordUpgrade)));
    const output = await whileWriting(secure, 30, withInstall);
    expect(output).toMatch(/^ +1 +zookeeper: .*rolling restart of zk\[1\.\.3\], leader last/m);
    for (const node of three) expect(await responseOf(lab, node, "srvr", secure)).toContain("version: 3.9.3");
  });

  it("returns to a backup, which discards the later writes", async () => {
    text = withSettings(text, 'backup { to = "/srv/backup"  every = 24h }');
    await e2e.succeed(text);
    const saved = await znodeCount(three[0]);
    const archive = await outputOf(three[0], "sh", "-c", "/etc/mesosc/zookeeper-backup.sh run | tail -n 1");
    const stopWriting = keepWriting(lab, three, secure);
    await expect.poll(() => znodeCount(three[0])).toBeGreaterThan(saved);
    await stopWriting();
    const restore = `mesosc restore zk1:${archive} prod.mesos --confirm main --ssh-config "$SSH_CONFIG"`;
    expect(await runInBash(`${restore}; echo "exit code $?"`, e2e.session)).toMatch(/exit code 0\n$/);
    for (const node of three) expect(await znodeCount(node)).toBe(saved);
    for (const node of three) await expectHardened(node);
  });

  it("takes a backup, grows from three servers to five, and counts their votes", async () => {
    text = text.replaceAll("[1..3]", "[1..5]");
    await whileWriting(secure, 30, `${withInstall} --allow downtime`);
    const modes = ["leader", "follower", "follower", "follower", "follower"] as const;
    await untilModes(lab, Object.values(e2e.nodes), modes, secure);
    expect(await responseOf(lab, three[0], "conf", secure)).toContain("server.5=10.75.0.5:2888:3999:participant");
    expect(await outputOf(three[0], "ls", "/srv/backup")).toMatch(/-membership\.tar$/m);
  });

  it("can try a change on a canary server first", async () => {
    const output = await e2e.succeed(withSettings(text, "maxClientCnxns = 99"), "--node zk1");
    expect(actionsIn(output)).toEqual(["1 zookeeper zk1"]);
    expect(await outputOf(three[0], "grep", "-c", "maxClientCnxns=99", "/etc/zookeeper/conf/zoo.cfg")).toBe("1");
  });

  it("is recognized by status, plan and import once the canary is reverted", async () => {
    await e2e.succeed(text);
    await e2e.expectRecognized(e2e.nodes);
  });
});
