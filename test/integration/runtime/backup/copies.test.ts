// `mesosc restore` finds, checks and packs the data of a real server. The fake `ssh` runs the scripts locally.
import {
  chmodSync,
  cpSync,
  existsSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { CopiesJson } from "../../../../src/operations/backup/restore/copies-json.ts";
import { groupBy } from "../../../../src/support/group-by.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { runAsync } from "../../../helpers/installed.ts";
import { quickJava } from "../../../helpers/java.ts";
import { lacks } from "../../../helpers/needs.ts";
import { scaledSeconds } from "../../../helpers/timeouts.ts";
import { eventually } from "../../simulators/harness/processes.ts";
import { clientPort, debianRelease, startEnsemble, treeIn, type Server } from "./ensemble.ts";
import { archiveOf } from "./script.ts";
import { keepWriting } from "./writer.ts";

function onlyServer({ address, home }: Server): string {
  return `cluster prod { os = debian12 }
node zk1 at ${address}
# mesosc: allow ensemble-single it is a test
ensemble main on zk1 {
  packaging = custom  user = root  version = ${debianRelease.version}  clientPort = ${clientPort}
  jvm { classpath = ${JSON.stringify(debianRelease.classPath)} }
  dataDir = "${home}/data"  dataLogDir = "${home}/log"
  backup { to = "${home}/backups" }
}`;
}

function project(files: Readonly<Record<string, string>>) {
  const folder = temporaryFolder({
    ...files,
    "bin/ansible-playbook": "#!/bin/sh\ncp tmp/*/copy.tar restored.tar\n",
    "bin/ssh": "#!/bin/sh\nexec bash -s\n",
    "tmp/.keep": "",
  });
  for (const name of ["ansible-playbook", "ssh"]) chmodSync(join(folder, "bin", name), 0o755);
  const environment = { PATH: `${folder}/bin:${process.env["PATH"]}`, TMPDIR: "tmp", ANSIBLE_REMOTE_USER: "root" };
  const restore = (...words: string[]) => mesosc(["restore", ...words], { folder, environment });
  const list = async (): Promise<CopiesJson> => {
    const { exitCode, results, messages } = await restore("c.mesos", "--dry-run", "--format", "json");
    expect(exitCode, messages).toBe(0);
    return JSON.parse(results) as CopiesJson;
  };
  return { restore, list, restored: join(folder, "restored.tar") };
}

function corruptNewest(directory: string, kind: string, offset: number): void {
  const names = readdirSync(directory).filter((name) => name.startsWith(kind));
  const path = join(directory, names.toSorted().at(-1) ?? "");
  const bytes = readFileSync(path);
  bytes.writeUInt8(bytes.readUInt8(offset) ^ 1, offset);
  writeFileSync(path, bytes);
}

test.skipIf(lacks("root", "util-linux", "java", "zookeeper"))(
  "restores every acknowledged write from a data directory, and recommends no damaged one",
  async () => {
    const [server] = startEnsemble({ voters: 1, hasLogDirectory: true, settings: "standaloneEnabled = false" });
    const { snapshots, logs } = server;
    const { restore, list, restored } = project({ "c.mesos": onlyServer(server) });
    const writer = keepWriting([server.endpoint]);
    await writer.after(5);
    writeFileSync(join(snapshots, "mesosc.id"), "abc\n");
    const backup = `zk1:${archiveOf(await server.backup("run"))}`;
    const acknowledged = await writer.after(30);
    // For a damaged log, the check tries every snapshot, so their number must not depend on the speed of the machine.
    await writer.stop();
    expect(await list()).toMatchObject({ health: "healthy", recommended: null });
    await server.stop();
    expect((await restore(backup, "--dry-run")).results).toMatch(
      /data\/version-2 is newer: it has \d+ more transactions/,
    );

    const newestLog =
      readdirSync(logs)
        .toSorted()
        .findLast((name) => name.startsWith("log.")) ?? "";
    renameSync(join(logs, newestLog), join(snapshots, newestLog));
    expect((await restore(`zk1:${snapshots}`, "--dry-run")).messages).toContain(`but belong in ${logs}`);
    renameSync(join(snapshots, newestLog), join(logs, newestLog));

    // A server would fall back to the previous snapshot.
    corruptNewest(snapshots, "snapshot.", 100);
    for (const directory of [snapshots, logs]) renameSync(directory, `${directory}.20261227-031500`);
    const { exitCode, results, messages } = await restore("--confirm", "main");
    expect(results).toContain(`Recommended: zk1:${snapshots}.20261227-031500,`);
    expect(results).toMatch(/0x10000\w{4} +20\S+Z \(\d+s ago\) +moved aside/);
    expect(exitCode, messages).toBe(0);
    expect(await treeIn(restored)).toEqual(expect.arrayContaining([...acknowledged]));

    for (const directory of [snapshots, logs]) cpSync(`${directory}.20261227-031500`, directory, { recursive: true });
    for (const directory of [logs, `${logs}.20261227-031500`]) corruptNewest(directory, "log.", 28);
    const { copies, recommended } = await list();
    expect(copies.map(({ damage }) => damage !== null)).toEqual([true, true, false]);
    expect(recommended).toBe(backup);
    expect((await restore(`zk1:${snapshots}`, "--confirm", "main")).messages).toContain("is damaged");
  },
);

async function runJava(file: string, ...words: readonly string[]): Promise<void> {
  const { status, stderr } = await runAsync("java", [
    ...quickJava.split(" "),
    "-cp",
    "/usr/share/java/zookeeper.jar",
    join(import.meta.dirname, file),
    ...words,
  ]);
  expect(status, stderr).toBe(0);
}

/** All servers begin with four transactions, but zk3 has an additional znode. It wins the election against zk2. */
async function startWithDivergedLeader(): Promise<readonly [Server, Server, Server]> {
  const data = temporaryFolder();
  await runJava("WriteLog.java", join(data, "usual"), "0", "1,2,3,4", join(data, "diverged"), "5", "1,2,3,4");
  const [first, second, third] = startEnsemble({
    voters: 3,
    // A full sync would overwrite the data of the others.
    settings: "forceSnapshotSync = false",
    prepare({ home, snapshots }) {
      cpSync(join(data, home.endsWith("zk3") ? "diverged" : "usual", "version-2"), snapshots, { recursive: true });
      writeFileSync(join(snapshots, "mesosc.id"), "abc\n");
    },
  });
  if (second === undefined || third === undefined) throw new Error("a server is missing");
  await first.stop();
  await eventually("a leader", third.mode, third.output);
  first.start();
  for (const server of [first, second]) await eventually("a follower", server.mode, server.output);
  return [first, second, third];
}

/** The state file after an import, which shows that the servers are the cluster's. */
function importedState(servers: readonly Server[]): string {
  const service = { name: "zookeeper", program: "zookeeper", role: "main" };
  const lines = servers.map(({ address }, index) => ({
    format: 2,
    cluster: "prod",
    node: `zk${index + 1}`,
    address,
    service,
  }));
  return lines.map((line) => `${JSON.stringify(line)}\n`).join("");
}

test.skipIf(lacks("root", "util-linux", "java", "zookeeper"))(
  "calls neither side of a disagreement damaged, and recommends neither",
  { timeout: scaledSeconds(300) * 1000 },
  async () => {
    const servers = await startWithDivergedLeader();
    const [follower, behind, leader] = servers;
    const { restore, list, restored } = project({ "c.mesos": leader.source, "out.deployed": importedState(servers) });
    /** The servers on each side, and those with damaged copies. */
    const findSides = async (): Promise<readonly string[]> => {
      const { copies, ...listing } = await list();
      expect(listing).toMatchObject({ disagreement: true, recommended: null });
      const sides = groupBy(copies, ({ side, damage }) => (damage === null ? side : "damaged"));
      sides.delete(null);
      const names = [...sides].map(
        ([side, own]) =>
          [...new Set(own.map(({ copy }) => /\/(zk\d)\//.exec(copy)?.[1]))].toSorted().join(" ") +
          (side === "damaged" ? " damaged" : ""),
      );
      return names.toSorted();
    };

    for (const server of [follower, behind]) archiveOf(await server.backup("run"));
    expect((await follower.backup("list")).stdout.match(/^(corrupt|loadable)=.*/gm)).toEqual(["loadable=disagrees"]);
    await behind.stop();
    archiveOf(await leader.backup("run"));
    await Promise.all([follower.stop(), leader.stop()]);
    expect(await findSides()).toEqual(["zk1 zk2", "zk3"]);
    expect([(await restore("--confirm", "main")).exitCode, existsSync(restored)]).toEqual([1, false]);
    const named = await restore(`zk1:${follower.snapshots}`, "--confirm", "main");
    expect([named.exitCode, named.results]).toEqual([0, expect.stringContaining("The copies disagree")]);

    // Later snapshots hide the mismatches, and the leader's is newer than all of zk2's data.
    for (const { home } of servers) rmSync(join(home, "backups"), { recursive: true });
    await runJava("Snapshot.java", ...[leader, behind].map(({ home }) => join(home, "data")));
    // The follower loses the end of the first epoch, which leaves no gap in its zxids.
    for (const name of readdirSync(follower.snapshots).filter((each) => /^snapshot\.[^0]/.test(each)))
      rmSync(join(follower.snapshots, name));
    const log = join(follower.logs, "log.1");
    truncateSync(log, readFileSync(log).lastIndexOf("/4"));
    expect(await findSides()).toEqual(["zk1 damaged", "zk2", "zk3"]);
  },
);
