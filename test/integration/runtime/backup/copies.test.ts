// `mesosc restore` finds, checks and packs the data of a real server. The fake `ssh` runs the scripts locally.
import { chmodSync, cpSync, readdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { CopiesJson } from "../../../../src/operations/backup/restore/copies-json.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { lacks } from "../../../helpers/needs.ts";
import { clientPort, debianRelease, startEnsemble, treeIn, type Server } from "./ensemble.ts";
import { archiveOf } from "./script.ts";
import { keepWriting } from "./writer.ts";

function project({ address, home }: Server) {
  const folder = temporaryFolder({
    "c.mesos": `cluster prod { os = debian12 }
node zk1 at ${address}
# mesosc: allow ensemble-single it is a test
ensemble main on zk1 {
  packaging = custom  user = root  version = ${debianRelease.version}  clientPort = ${clientPort}
  jvm { classpath = ${JSON.stringify(debianRelease.classPath)} }
  dataDir = "${home}/data"  dataLogDir = "${home}/log"
  backup { to = "${home}/backups" }
}`,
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
    const { restore, list, restored } = project(server);
    const writer = keepWriting([server.endpoint]);
    await writer.after(5);
    writeFileSync(join(snapshots, "mesosc.id"), "abc\n");
    const backup = `zk1:${archiveOf(await server.backup("run"))}`;
    const acknowledged = await writer.after(30);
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
