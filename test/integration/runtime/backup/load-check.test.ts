// The load check, on the data of a real server. test/scenarios/backup.scenario.ts has more corruptions and versions.
import { cpSync, chmodSync, existsSync, readFileSync, truncateSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, test } from "vitest";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { runAsync } from "../../../helpers/installed.ts";
import { lacks } from "../../../helpers/needs.ts";
import {
  agrees,
  compareWithServer,
  corruptOwner,
  coveredGap,
  incompleteSnapshot,
  loadVerdict,
  savedData,
} from "./corruptions.ts";
import { filesIn } from "./script.ts";

const clusterWith = (settings: string): string => `cluster c { os = debian12 }
node zk at 127.56.0.1
# mesosc: allow ensemble-single it is a test
ensemble main on zk { ${settings} }`;

describe.skipIf(lacks("root", "util-linux", "java", "zookeeper"))("the load check", () => {
  test("agrees with a real server about corrupt data", async () => {
    const saved = await savedData();
    for (const seed of [1, 2, 3]) expect(await compareWithServer(saved, seed)).toSatisfy(agrees);
    // A server writes a snapshot of all its data when it starts. The earlier snapshots depend on timing.
    await compareWithServer(saved, () => "no damage");
    cpSync(saved.server.snapshots, saved.folder, { recursive: true });
    const { server, verdict } = await compareWithServer(saved, corruptOwner);
    expect(`${server}, ${verdict}`).toMatch(/^incomplete, no .* would delete a znode/);
    const covered = await compareWithServer(saved, coveredGap);
    expect(`${covered.server}, ${covered.verdict}`).toMatch(/^complete, yes /);
    // Version 3.4 would start, without the logs that it has purged.
    incompleteSnapshot(saved.folder);
    const words = [saved.folder, saved.folder];
    expect(await loadVerdict(saved.server.source, words, "load_version=3.4.14")).toMatch(/^no .* is unreadable/);
  });

  test("uses the package's JAR files and the server's limit, and changes no file", async () => {
    const limit = "jute.maxbuffer = 4MB";
    const { folder, zxid } = await savedData({ settings: `${limit}  snapshot.compression.method = snappy` }, 3e6);
    // A crash can leave this file, which newer servers delete.
    writeFileSync(join(folder, "log.ff"), "");
    // Large data gets other options for the JVM. Zeros at the end of a log are preallocated space.
    truncateSync(join(folder, "log.1"), 300e6);
    const before = filesIn(folder);
    const verdict = await loadVerdict(clusterWith(limit), [folder, folder]);
    expect(verdict).toMatch(new RegExp(`^yes ${zxid} (0|\\d{10}) ZooKeeper 3\\.\\d\\.\\d+ loads the data$`));
    expect(filesIn(folder)).toEqual(before);
    expect(await loadVerdict(clusterWith(""), [folder, folder, zxid])).toMatch(/^limited /);
    expect(await loadVerdict(clusterWith(""), [folder, folder, zxid], "load_version=3.99.0")).toMatch(
      /^unknown .*too old/,
    );
  });

  test("judges the final data by its digest, and not the intermediate states", async () => {
    const cases = [
      { ahead: "0", log: "1,2,3,1,2,3,4", verdict: /^yes 0x4 / },
      { ahead: "0", log: "1,2,3,1", verdict: /^yes 0x3 / },
      { ahead: "3", log: "1,2,3,4", verdict: /^yes 0x4 / },
      { ahead: "5", log: "1,2,3,4", verdict: /^disagrees 0x4 .* differs from the leader's at transaction 0x1,/ },
    ].map((each) => ({ ...each, folder: temporaryFolder() }));
    const words = cases.flatMap(({ folder, ahead, log }) => [folder, ahead, log]);
    await runAsync("java", [
      "-cp",
      "/usr/share/java/zookeeper.jar",
      join(import.meta.dirname, "WriteLog.java"),
      ...words,
    ]);
    for (const { folder, verdict } of cases) {
      const files = join(folder, "version-2");
      expect.soft(await loadVerdict(clusterWith(""), [files, files])).toMatch(verdict);
    }
  });

  const data = { "snapshot.5": "" };
  const program = (script: string, name: string): string => {
    const folder = temporaryFolder({ [name]: `#!/bin/sh\n${script}\n` });
    chmodSync(join(folder, name), 0o755);
    return folder;
  };

  test.each([
    ["Java is not installed", () => 'jvm { home = "/nonexistent" }'],
    ["ZooKeeper is not installed", () => 'packaging = tarball  prefix = "/nonexistent"'],
    ["probably for lack of memory", () => `jvm { home = "${program("exit 137", "bin/java")}" }`],
    ["didn't finish within 300 seconds", () => `jvm { home = "${program("exit 124", "bin/java")}" }`],
  ])("has no verdict if %s", async (reason, settings) => {
    const folder = temporaryFolder(data);
    expect(await loadVerdict(clusterWith(settings()), [folder, folder])).toMatch(
      new RegExp(`^unknown - 0 .*${reason}`),
    );
  });

  test("removes its temporary files", async () => {
    const home = program('for word; do case $word in */files) echo "verdict $word" ;; esac; done', "bin/java");
    const folder = temporaryFolder(data);
    const links = await loadVerdict(clusterWith(`jvm { home = "${home}" }`), [folder, folder]);
    expect([links, existsSync(dirname(links))]).toEqual([expect.stringMatching(/^\/tmp\/mesosc-load/), false]);
  });

  test("runs a container without a network, and mounts the files read-only", async () => {
    const [folder, tools] = [
      temporaryFolder(data),
      program('echo "$@" >"$0.words"; printf "\\nverdict yes"', "docker"),
    ];
    const path = `PATH=${tools}:${process.env["PATH"]}`;
    expect(await loadVerdict(clusterWith("packaging = container  version = 3.9.4"), [folder, folder], path)).toBe(
      "yes",
    );
    expect(readFileSync(join(tools, "docker.words"), "utf8")).toMatch(
      /--network none .*snapshot\.5",readonly --entrypoint timeout zookeeper:3\.9\.4 300 java /,
    );
  });
});
