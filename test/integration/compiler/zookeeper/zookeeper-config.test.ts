// ZooKeeper parses zoo.cfg as intended, and servers that use it elect a leader.
import { spawn, type ChildProcess } from "node:child_process";
import { closeSync, mkdirSync, openSync, readFileSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { fileURLToPath } from "node:url";
import { describe, expect, onTestFinished, test } from "vitest";
import { generate } from "../../../../src/compiler/generate/generate.ts";
import { reveal } from "../../../../src/support/secret.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { quickJava } from "../../../helpers/java.ts";
import { waitTimeout, scaledSeconds } from "../../../helpers/timeouts.ts";
import { run } from "../../../helpers/installed.ts";
import { lacks } from "../../../helpers/needs.ts";

const jar = "/usr/share/java/zookeeper.jar";
const classPath = `${jar}:/usr/share/java/slf4j-nop.jar`;
const java = quickJava.split(" ");
const reader = fileURLToPath(new URL("ReadConfig.java", import.meta.url));

function canReadConfig(): boolean {
  return !lacks("java", "zookeeper");
}

/** Writes zoo.cfg and myid of every server to `folder`, which contains `dataDir`. Returns the paths by node. */
function layOut(folder: string, text: string): Map<string, string> {
  const { checked, diagnostics } = analysisOf(text);
  if (checked === undefined) throw new Error(diagnostics.map(({ code }) => code.code).join());
  const paths = new Map<string, string>();
  for (const { node, files } of generate(checked).nodes()) {
    mkdirSync(`${folder}/${node}`);
    for (const name of ["zoo.cfg", "myid"]) {
      const file = files.find(({ path }) => path === `/etc/zookeeper/conf/${name}`);
      if (file === undefined) throw new Error(`${node} has no ${name}`);
      writeFileSync(`${folder}/${node}/${name}`, reveal(file.content));
    }
    paths.set(node, `${folder}/${node}/zoo.cfg`);
  }
  return paths;
}

const dataDir = (folder: string): string => `dataDir = "${folder}/\${node.name}"`;

describe.skipIf(!canReadConfig())("ZooKeeper's own parser", () => {
  const cases: readonly (readonly [title: string, text: string, expected: readonly string[]])[] = [
    [
      "three members with custom timing",
      "node z[1..3] at 10.0.0.[1..3]\nensemble main on z* { tickTime = 3000  initLimit = 7  syncLimit = 4  DATA }",
      ["z1", "z2", "z3"].map(
        (_, index) =>
          `id ${index + 1} PARTICIPANT client 2181 timing 3000 7 4 voters 3 | 1 PARTICIPANT 10.0.0.1 2888 3888 | 2 PARTICIPANT 10.0.0.2 2888 3888 | 3 PARTICIPANT 10.0.0.3 2888 3888`,
      ),
    ],
    [
      "observers, which have ids and no votes",
      "node z[1..5] at 10.0.0.[1..5]\nensemble main on z[1..3] { observers = z[4..5]  DATA }",
      [1, 2, 3, 4, 5].map(
        (id) =>
          `id ${id} ${id > 3 ? "OBSERVER" : "PARTICIPANT"} client 2181 timing 2000 10 5 voters 3 | ${[1, 2, 3, 4, 5]
            .map((each) => `${each} ${each > 3 ? "OBSERVER" : "PARTICIPANT"} 10.0.0.${each} 2888 3888`)
            .join(" | ")}`,
      ),
    ],
    [
      "five members and two observers",
      "node z[1..7] at 10.0.0.[1..7]\nensemble main on z[1..5] { observers = z[6..7]  DATA }",
      [1, 2, 3, 4, 5, 6, 7].map((id) => expect.stringMatching(`^id ${id} .* voters 5 `) as string),
    ],
    [
      "IPv6 addresses and custom ports",
      "node z[1..3] at 2001:db8::[1..3]\nensemble main on z* { clientPort = 12181  peerPort = 12888  electionPort = 13888  DATA }",
      [1, 2, 3].map(
        (id) =>
          `id ${id} PARTICIPANT client 12181 timing 2000 10 5 voters 3 | ${[1, 2, 3]
            .map((each) => `${each} PARTICIPANT 2001:db8:0:0:0:0:0:${each} 12888 13888`)
            .join(" | ")}`,
      ),
    ],
    [
      "client ports in the server lines",
      `node z[1..3] at 10.0.0.[1..3]
      # mesosc: allow ensemble-even two voters keep the expectation short
      ensemble main on z[1..2] { observers = z3  advertiseClientPort = true  on z2 { clientPortAddress = 10.0.0.2  clientPort = 2182 }  DATA }`,
      ["1 PARTICIPANT client 2181", "2 PARTICIPANT client 2182", "3 OBSERVER client 2181"].map(
        (own) =>
          `id ${own} timing 2000 10 5 voters 2 | 1 PARTICIPANT 10.0.0.1 2888 3888 ;0.0.0.0:2181 | 2 PARTICIPANT 10.0.0.2 2888 3888 ;10.0.0.2:2182 | 3 OBSERVER 10.0.0.3 2888 3888 ;0.0.0.0:2181`,
      ),
    ],
    [
      "a second address for an observer",
      `node z[1..4] at 10.0.0.[1..4]
      ensemble main on z[1..3] { observers = z4  jvm { options = ["-Dzookeeper.multiAddress.enabled=true"] }  on z4 { otherPeerAddresses = [10.1.0.4]  advertiseClientPort = true }  DATA }`,
      [1, 2, 3, 4].map(
        () => expect.stringMatching(/ voters 3 .* \| 4 OBSERVER 10.0.0.4\+10.1.0.4 2888 3888 ;0.0.0.0:2181$/) as string,
      ),
    ],
    [
      "chosen ids",
      "node z[1..3] at 10.0.0.[1..3]\nensemble main on z* { ids = { z1: 20, z2: 255 }  DATA }",
      [20, 255, 3].map(
        (id) =>
          `id ${id} PARTICIPANT client 2181 timing 2000 10 5 voters 3 | 3 PARTICIPANT 10.0.0.3 2888 3888 | 20 PARTICIPANT 10.0.0.1 2888 3888 | 255 PARTICIPANT 10.0.0.2 2888 3888`,
      ),
    ],
  ];

  // In one JVM, which compiles the reader first.
  test("reads each ensemble as intended", () => {
    const paths = cases.map(([, text]) => {
      const folder = temporaryFolder();
      return [...layOut(folder, `cluster c { os = debian12 }\n${text.replace("DATA", dataDir(folder))}`).values()];
    });
    const { stdout, stderr } = run("java", [
      ...java,
      "-Dzookeeper.multiAddress.enabled=true",
      "-cp",
      classPath,
      reader,
      ...paths.flat(),
    ]);
    const lines = stdout.trimEnd().split("\n");
    const found = cases.map(([title], index) => [title, lines.splice(0, paths[index]?.length)]);
    expect(found, stderr).toEqual(cases.map(([title, , expected]) => [title, expected]));
  });
});

describe.skipIf(!canReadConfig())("three voters and an observer on one host", () => {
  test("elect a leader, which all of them follow", async () => {
    const folder = temporaryFolder();
    // Below the ephemeral ports.
    const client = 12_000 + (process.pid % 5_000);
    const ports = `clientPort = ${client}  peerPort = ${client + 5_000}  electionPort = ${client + 10_000}`;
    const paths = layOut(
      folder,
      `cluster c { os = debian12 }
node z[1..4] at 127.0.0.[1..4]
ensemble main on z[1..3] { observers = z4  advertiseClientPort = true  clientPortAddress = "\${node.address}"  ${ports}  ${dataDir(folder)} }`,
    );
    const servers = [...paths].map(([node, path]) => start(path, `${folder}/${node}/log`));
    onTestFinished(() => Promise.all(servers.map(end)).then(() => undefined));
    const deadline = Date.now() + waitTimeout;
    let modes: readonly string[] = [];
    const expected = ["follower", "follower", "leader", "observer"];
    while (modes.join() !== expected.join()) {
      if (Date.now() > deadline || servers.some(({ exitCode }) => exitCode !== null)) break;
      await new Promise((resolve) => setTimeout(resolve, 500));
      modes = (await Promise.all([1, 2, 3, 4].map((id) => modeOf(`127.0.0.${id}`, client)))).sort();
    }
    const logs = [...paths.keys()].map((node) => readFileSync(`${folder}/${node}/log`, "utf8").slice(-2000));
    expect(modes, logs.join("\n")).toEqual(expected);
  });
});

function start(config: string, log: string): ChildProcess {
  const main = "org.apache.zookeeper.server.quorum.QuorumPeerMain";
  const words = ["-Xmx128m", ...java, "-cp", `${jar}:/usr/share/java/slf4j-simple.jar`, main, config];
  const output = openSync(log, "w");
  const server = spawn("java", words, { stdio: ["ignore", output, output] });
  closeSync(output);
  return server;
}

function end(server: ChildProcess): Promise<void> {
  return new Promise((resolve) => {
    if (server.exitCode !== null || server.signalCode !== null) return resolve();
    server.once("exit", () => resolve());
    server.kill("SIGKILL");
  });
}

/** The mode of a server; empty if it doesn't respond. */
function modeOf(host: string, port: number): Promise<string> {
  return new Promise((resolve) => {
    let text = "";
    const socket = connect({ host, port, timeout: scaledSeconds(2) * 1000 }, () => socket.write("srvr"));
    socket.on("data", (bytes) => (text += String(bytes)));
    socket.on("timeout", () => socket.destroy());
    socket.on("error", () => socket.destroy());
    socket.on("close", () => resolve(/^Mode: (\w+)$/m.exec(text)?.[1] ?? ""));
  });
}
