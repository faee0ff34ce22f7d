// The backup script, with handmade files and with one real server. test/scenarios/backup.scenario.ts has the slow cases.
import { appendFileSync, readFileSync, rmSync, statSync, symlinkSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { gzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { archiveForms, compressedForms, keptAs } from "../../../helpers/archive-forms.ts";
import { generate } from "../../../../src/compiler/generate/generate.ts";
import { hostScript } from "../../../../src/operations/runtime-files.ts";
import { plainArchive } from "../../../../src/operations/restore/plain-archive.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { run } from "../../../helpers/installed.ts";
import { lacks } from "../../../helpers/needs.ts";
import { startEnsemble, treeIn } from "./ensemble.ts";
import { corruptLog, log, preallocated, record, snapshot, zxid, zxids } from "./files.ts";
import { clusterFile, host, listen, simple, type Files, type Setup } from "./host.ts";
import { archiveOf, clusterIn, extract, filesIn, installScript, scriptOf, withStubbedJava } from "./script.ts";
import { keepWriting } from "./writer.ts";
import { withPrivateMounts } from "../../private-mounts.ts";

const impatient = "MESOSC_BACKUP_PATIENCE=0";

test.skipIf(lacks("root", "util-linux", "java", "zookeeper"))(
  "a backup of a real server has every write that was acknowledged before it began, and detects later corruption",
  async () => {
    const [server] = startEnsemble({ voters: 1, settings: "standaloneEnabled = false" });
    const writer = keepWriting([server.endpoint]);
    const acknowledged = await writer.after(50);
    const archive = archiveOf(await server.backup("run"));
    expect(await server.backup("verify", archive)).toMatchObject({
      status: 0,
      stdout: expect.stringContaining("Verified"),
    });

    // Otherwise, new snapshots would make the corrupt logs obsolete.
    await writer.stop();
    for (const name of filesIn(server.logs).filter((each) => each.startsWith("log.")))
      corruptLog(join(server.logs, name));
    await server.backup("run");
    expect((await server.backup("list")).stdout).toMatch(/^corrupt=CRC check failed/m);
    await server.stop();
    expect(await treeIn(archive)).toEqual(expect.arrayContaining([...acknowledged]));
  },
);

describe.skipIf(lacks("root", "util-linux"))("the backup script", () => {
  test("saves the newest complete snapshot, and the logs up to the server's zxid", async () => {
    const { members, to } = await host({
      server: { zxid: zxid(2, 3) },
      files: {
        "snapshot.100000002": snapshot(),
        "snapshot.100000008": snapshot(3_000_000),
        "snapshot.200000001": snapshot().subarray(0, 60),
        "log.100000001": preallocated(log(zxids(1, 1, 5))),
        "log.100000006": preallocated(log(zxids(1, 6, 300))),
        "log.200000001": preallocated(log(zxids(2, 1, 9))),
        currentEpoch: "1",
        acceptedEpoch: "3",
      },
    });
    const found = await members();
    expect(Object.entries(found).map(([name, { length }]) => [name, length])).toEqual([
      ["backup.properties", expect.any(Number)],
      ["data/version-2/snapshot.100000008", snapshot(3_000_000).length],
      ["log/version-2/log.100000006", log(zxids(1, 6, 300)).length],
      ["log/version-2/log.200000001", log(zxids(2, 1, 3)).length],
      ["data/version-2/currentEpoch", 1],
      ["data/version-2/acceptedEpoch", 1],
      ["SHA256SUMS", expect.any(Number)],
    ]);
    expect(found["log/version-2/log.100000006"]?.equals(log(zxids(1, 6, 300)))).toBe(true);
    expect([found["data/version-2/currentEpoch"], found["data/version-2/acceptedEpoch"]].join()).toBe("2,3");
    expect(String(found["backup.properties"])).toMatch(
      /^format=1\ndaemon=zookeeper\ncluster=prod\nensemble=main\nnode=zk1\nversion=3.6.4\nzxid=0x200000003\ntime=20\S+Z\nreason=manual\nloadable=yes\n$/,
    );
    expect(filesIn(to)).toEqual([expect.stringMatching(/^prod-main-zk1-\d{8}T\d{6}Z-manual\.tar$/)]);
    expect(statSync(join(to, filesIn(to).join())).mode & 0o777).toBe(0o600);
  });

  test("waits for a server to log what it has applied, and keeps a snapshot that is purged meanwhile", async () => {
    const onRequest = (data: string): void => {
      rmSync(join(data, "snapshot.2"));
      appendFileSync(join(data, "log.1"), record(6n).subarray(0, 40));
      setTimeout(() => appendFileSync(join(data, "log.1"), record(6n).subarray(40)), 500);
    };
    const files = { ...simple, "log.1": log(zxids(0, 1, 5)) };
    const found = await (await host({ server: { zxid: 6n, onRequest }, files })).members();
    expect(found["data/version-2/snapshot.2"]).toEqual(snapshot());
    expect(found["log/version-2/log.1"]?.length).toBe(log(zxids(0, 1, 6)).length);
  });

  test("selects again if the server loads its leader's snapshot meanwhile", async () => {
    const onRequest = (data: string): void => {
      if (filesIn(data).includes("snapshot.50")) return;
      writeFileSync(join(data, "snapshot.50"), snapshot());
      writeFileSync(join(data, "log.100000001"), log(zxids(1, 1, 1)));
    };
    const { members } = await host({ server: { zxid: zxid(1, 1), onRequest }, files: simple });
    expect(Object.keys(await members()).slice(1, -1)).toEqual([
      "data/version-2/snapshot.50",
      "log/version-2/log.100000001",
    ]);
  });

  test.each<[string, Files, string[]]>([
    ["no snapshot", { "log.1": log(zxids(0, 1, 5)) }, ["log.1"]],
    ["no log after the snapshot", { ...simple, "snapshot.5": snapshot() }, ["snapshot.5"]],
    ["an empty last log", { ...simple, "log.6": "" }, ["snapshot.2", "log.1"]],
    ["the log that a restore adds", { ...simple, "log.3": log(zxids(7, 1, 3)) }, ["snapshot.2", "log.1", "log.3"]],
    [
      "compressed snapshots",
      { ...simple, "snapshot.3.gz": gzipSync(snapshot()), "snapshot.4.gz": gzipSync(snapshot()).subarray(0, 20) },
      ["snapshot.3.gz", "log.1"],
    ],
  ])("saves a stopped standalone server with %s", async (_, files, expected) => {
    const names = Object.keys(await (await host({ files })).members());
    expect(names.slice(1, -1).map((name) => basename(name))).toEqual(expected);
  });

  test("saves version 3.4 without a snapshot, even if its first write was in a later epoch", async () => {
    const { backup } = await host({ files: { "log.300000001": log(zxids(3, 1, 5)) } });
    expect(await backup("MESOSC_BACKUP_VERSION=3.4.14", "take", "manual")).toMatchObject({ status: 0 });
  });

  test("leaves out a torn last record", async () => {
    const torn = Buffer.concat([log(zxids(0, 1, 5)), record(6n).subarray(0, 50)]);
    const found = await (await host({ files: { "log.1": preallocated(torn) } })).members();
    expect(found["log/version-2/log.1"]?.length).toBe(log(zxids(0, 1, 5)).length);
    expect(String(found["backup.properties"])).toContain("zxid=0x5\n");
  });

  const rewrite = (data: string): void => writeFileSync(join(data, "snapshot.2"), snapshot(200));
  test.each<[string, Setup, string]>([
    ["has no quorum", { files: simple, server: {} }, "is not serving clients"],
    ["is stopped", { files: simple, servers: 3 }, "is not running"],
    ["hasn't logged its zxid", { files: simple, server: { zxid: 9n } }, "has reached transaction 0x9"],
    ["lacks a log", { files: { ...simple, "log.8": log([8n]) } }, "transactions after 0x5 are missing"],
    ["has a foreign log", { files: { ...simple, "log.6": "x".repeat(99) } }, "log.6 is damaged"],
    ["has only incomplete snapshots", { files: { ...simple, "snapshot.2": "ZKSN" } }, "is complete"],
    [
      "has lost its snapshots and older logs",
      { files: { "log.300000001": log(zxids(3, 1, 5)) }, server: { zxid: zxid(3, 5) } },
      "has no transactions before log.300000001",
    ],
    ["has no data", { files: { "mesosc.id": "" } }, "has no data"],
    ["rewrites its snapshot", { files: simple, server: { zxid: 5n, onRequest: rewrite } }, "rewrote its snapshot"],
  ])("fails, and deletes nothing, if the server %s", async (_, setup, message) => {
    const { backup, to, addArchive } = await host({ ...setup, settings: "keep = 1" });
    addArchive("prod-main-zk1-20200101T000000Z.tar", "node=zk1\nreason=scheduled");
    expect(await backup(impatient, "run")).toMatchObject({ status: 1, stderr: expect.stringContaining(message) });
    expect(filesIn(to)).toEqual(["prod-main-zk1-20200101T000000Z.tar"]);
    expect((await backup("list")).stdout).toMatch(new RegExp(`last_result=failed\nlast_error=.*${message}`));
  });

  test("refuses a stopped server whose log directory is missing, even on request", async () => {
    const { backup, to } = await host({ files: simple, servers: 3 });
    const data = temporaryFolder({ "version-2/snapshot.2": snapshot() });
    const directories = `MESOSC_BACKUP_DIRECTORIES=${data}\n${data}/unmounted`;
    const result = await backup(impatient, directories, "take", "--allow-stale", "manual");
    expect(result).toMatchObject({ status: 1, stderr: expect.stringContaining("transaction logs of") });
    expect(filesIn(to)).toEqual([]);
  });

  test("reports a broken link to the destination, instead of listing no backups", async () => {
    const { backup, folder } = await host({ files: simple });
    symlinkSync(join(folder, "unmounted"), join(folder, "backups"));
    const problem = expect.stringContaining(`links to ${folder}/unmounted, which doesn't exist`);
    expect(await backup("list")).toMatchObject({ status: 1, stdout: problem });
    expect(await backup("run")).toMatchObject({ status: 1, stderr: problem });
  });

  test("saves a server without a quorum on request, and marks the archive", async () => {
    const { members } = await host({ files: simple, server: {} });
    expect(String((await members("--allow-stale"))["backup.properties"])).toContain("stale=true\n");
  });

  test("takes one backup for an ID, even if asked twice at once, unless that backup is damaged", async () => {
    const { backup, to } = await host({ files: simple });
    const take = () => backup("take", "upgrade", "a1");
    const [first = "", second] = (await Promise.all([take(), take()])).map(archiveOf);
    expect([second, filesIn(to).length]).toEqual([first, 1]);
    expect((await backup("verify", first)).status).toBe(0);
    writeFileSync(first, readFileSync(first, "latin1").replace("tree", "free"), "latin1");
    expect(await backup("verify", first)).toMatchObject({ status: 1, stderr: expect.stringContaining("is damaged") });
    expect(await take()).toMatchObject({ status: 0, stderr: expect.stringContaining("ignoring") });
    expect(filesIn(to)).toHaveLength(2);
  });

  test("verifies a gzipped archive, and doesn't report checksums for a file that isn't a backup", async () => {
    const { backup, folder } = await host({ files: simple });
    const copy = join(folder, "copy");
    writeFileSync(copy, gzipSync(readFileSync(archiveOf(await backup("take", "manual")))));
    expect(await backup("verify", copy)).toMatchObject({
      status: 0,
      stdout: `${copy} is intact.\nVerified: ZooKeeper loads the backup.\n`,
    });
    writeFileSync(copy, "encrypted ".repeat(999));
    expect(await backup("verify", copy)).toMatchObject({ status: 1, stderr: expect.stringContaining("is encrypted") });
  });

  test("verifies the same forms of a backup as `mesosc restore`", async () => {
    const { backup } = await host({ files: simple });
    for (const [title, commands, refusal = ""] of archiveForms) {
      const { status, stderr } = await backup("verify", keptAs(commands));
      expect(stderr, title).toContain(refusal);
      expect(status, `${title}: ${stderr}`).toBe(refusal === "" ? 0 : 1);
    }
  });

  test.skipIf(lacks("compressors"))("reads the same compressions as `mesosc restore`", async () => {
    const { backup } = await host({ files: simple });
    for (const [title, commands, refusal = ""] of compressedForms) {
      const archive = keptAs(commands);
      const verified = await backup("verify", archive);
      expect([verified.status, verified.stderr], title).toEqual([refusal ? 1 : 0, expect.stringContaining(refusal)]);
      const converted = plainArchive("kept", archive, temporaryFolder({})).then(
        () => "",
        (error) => error.problem.code,
      );
      expect(await converted, title).toBe(refusal && `archive-${refusal}`);
    }
  });

  test("lists the archives with a former name of the node on request", async () => {
    const { backup, addArchive } = await host({ files: simple });
    addArchive("prod-main-old1-20200110T000000Z.tar", "node=old1\nreason=scheduled");
    expect((await backup("list")).stdout).not.toContain("old1");
    expect((await backup("MESOSC_BACKUP_NODES=all", "list")).stdout).toContain("archive=prod-main-old1-");
  });

  test("prunes only its own archives with the same reason", async () => {
    const { backup, to, addArchive } = await host({ files: simple, server: { zxid: 5n }, settings: "keep = 2" });
    const name = (day: number, suffix = ""): string => `prod-main-zk1-202001${day}T000000Z${suffix}.tar`;
    addArchive(name(10, "-manual"), "node=zk1\nreason=manual");
    addArchive(name(11, "-data-move"), "node=zk1\nreason=data-move");
    for (const day of [12, 13, 14, 15, 16]) addArchive(name(day, "-upgrade"), "node=zk1\nreason=upgrade");
    addArchive(name(17), "node=zk2\nreason=scheduled");
    for (const day of [18, 19, 20]) addArchive(name(day), "node=zk1\nreason=scheduled");
    writeFileSync(join(to, name(21)), "unreadable");
    const deletedBy = async (...words: readonly string[]): Promise<readonly string[]> => {
      const before = filesIn(to);
      archiveOf(await backup(...words));
      return before.filter((file) => !filesIn(to).includes(file));
    };
    expect(await deletedBy("run")).toEqual([name(18), name(19)]);
    expect(await deletedBy("take", "upgrade")).toEqual([name(12, "-upgrade")]);
    expect(await deletedBy(`MESOSC_BACKUP_KEEP=${join(to, name(13, "-upgrade"))}`, "take", "upgrade")).toEqual([]);
    expect(await deletedBy("take", "manual")).toEqual([]);
    const [header, ...archives] = (await backup("list")).stdout.split("\n\n");
    expect(header).toMatch(/^format=1\nnow=\S+\nevery=3600\nkeep=2\nto=.*\nlast_run=\S+\nlast_result=ok$/);
    expect(archives).toContain(`archive=${name(21)}\nsize=10\ndamaged=true`);
    expect(archives).toHaveLength(filesIn(to).length - 1);
  });

  test("never displaces a verified archive with an unverified one, and keeps a limited number of those", async () => {
    const { backup, to, addArchive, judge } = await host({ files: simple, server: { zxid: 5n }, settings: "keep = 2" });
    const name = (day: number): string => `prod-main-zk1-202001${day}T000000Z.tar`;
    for (const day of [10, 11]) addArchive(name(day), "node=zk1\nreason=scheduled\nloadable=yes");
    for (const day of [12, 13]) addArchive(name(day), "node=zk1\nreason=scheduled");
    judge("unknown");
    const result = await backup("run");
    expect(result.stdout).toContain("Not verified: it is a test.");
    const unverified = basename(archiveOf(result));
    expect(filesIn(to)).toEqual([name(10), name(11), name(13), unverified]);
    judge("yes");
    const verified = basename(archiveOf(await backup("run")));
    expect(filesIn(to)).toEqual([name(11), unverified, verified]);
  });

  test("keeps the archives from the start of a disagreement, even after later ones are verified", async () => {
    const { backup, to, addArchive, judge } = await host({ files: simple, server: { zxid: 5n }, settings: "keep = 1" });
    const name = (day: number): string => `prod-main-zk1-202001${day}T000000Z.tar`;
    for (const day of [10, 11]) addArchive(name(day), "node=zk1\nreason=scheduled\nloadable=yes");
    const earlierVerdict = "loadable=no\nload_problem=a digest shows that transactions are missing after 0x4";
    for (const day of [12, 13]) addArchive(name(day), `node=zk1\nreason=scheduled\n${earlierVerdict}`);
    judge("no");
    await backup("run");
    judge("disagrees");
    const disagreeing = basename(archiveOf(await backup("run")));
    expect(filesIn(to)).toEqual([name(10), name(11), name(12), disagreeing]);
    expect((await backup("list")).stdout).not.toMatch(/^(corrupt=|loadable=no)/m);
    judge("yes");
    archiveOf(await backup("run"));
    const verified = basename(archiveOf(await backup("run")));
    expect(filesIn(to)).toEqual([name(11), name(12), verified]);
  });

  test("keeps a limited number of archives if the verdicts alternate", async () => {
    const { backup, to, addArchive, judge } = await host({ files: simple, server: { zxid: 5n }, settings: "keep = 1" });
    const name = (day: number): string => `prod-main-zk1-202001${day}T000000Z.tar`;
    for (let day = 10; day < 24; day++)
      addArchive(name(day), `node=zk1\nreason=scheduled\nloadable=${day % 2 === 0 ? "yes" : "disagrees"}`);
    judge("yes");
    const verified = basename(archiveOf(await backup("run")));
    expect(filesIn(to)).toEqual([...[10, 11, 16, 17, 18, 19, 20, 21, 22, 23].map(name), verified]);
  });

  test("saves corrupt data only on request, and reports it until the data is replaced", async () => {
    const { backup, to, data, judge } = await host({ files: simple, server: { zxid: 5n }, settings: "keep = 1" });
    const good = archiveOf(await backup("run"));
    judge("no");
    expect(await backup("run")).toMatchObject({ status: 1, stderr: expect.stringContaining("resync=zk1:zookeeper") });
    expect(filesIn(to)).toEqual([basename(good)]);
    archiveOf(await backup("take", "--allow-stale", "manual"));
    expect((await backup("verify", good)).status).toBe(1);
    expect((await backup("list")).stdout.match(/^(corrupt|loadable)=.*/gm)).toEqual([
      "corrupt=it is a test",
      "loadable=no",
      "loadable=no",
    ]);
    writeFileSync(join(data, "snapshot.2"), snapshot(200));
    expect((await backup("list")).stdout).not.toContain("corrupt=");
  });

  test("never displaces the backups of a running server with those of a stopped one", async () => {
    const { backup, to, addArchive } = await host({ files: simple, settings: "keep = 1" });
    addArchive("prod-main-zk1-20200101T000000Z.tar", "node=zk1\nreason=scheduled");
    archiveOf(await backup("run"));
    const newest = archiveOf(await backup("run"));
    expect(filesIn(to)).toEqual(["prod-main-zk1-20200101T000000Z.tar", basename(newest)]);
  });

  test("reaches a server that still runs with other settings", async () => {
    const { backup } = await host({ files: { "mesosc.id": "" }, servers: 3 });
    const old = temporaryFolder({ "data/version-2/snapshot.2": snapshot(), "logs/version-2/log.1": log([1n, 2n, 3n]) });
    const port = await listen({ zxid: 3n }, "");
    const settings = [`MESOSC_BACKUP_DIRECTORIES=${old}/data\n${old}/logs`, `MESOSC_BACKUP_PORT=${port}`];
    const archive = archiveOf(await backup(impatient, ...settings, "take", "upgrade"));
    expect(extract(archive, join(old, "x")).slice(1, -1)).toEqual(["data/version-2/snapshot.2", "log/version-2/log.1"]);
  });

  test("passes the archive to `after`, and keeps it if the command fails", async () => {
    const { backup, to } = await host({ files: simple, settings: String.raw`after = "cp \"$1\" \"$1.copy\"; exit 3"` });
    expect(await backup("run")).toMatchObject({ status: 1, stderr: expect.stringContaining("exited with status 3") });
    expect(filesIn(to)).toEqual([expect.stringMatching(/\.tar$/), expect.stringMatching(/\.tar\.copy$/)]);
    const single = await host({ files: simple, settings: 'after = "basename"' });
    expect(archiveOf(await single.backup("run"))).toBe(filesIn(single.to).join());
  });

  test("reports a killed run as failed, and removes what it left behind", async () => {
    const states: string[] = [];
    let kill = (): void => {};
    const { backup, to, folder } = await host({ files: simple, server: { zxid: 5n, onRequest: () => kill() } });
    // Bash reads this file first.
    writeFileSync(join(folder, "save-pid"), `echo $$ >${folder}/pid; unset BASH_ENV`);
    kill = () => {
      states.push(run("bash", [join(folder, "backup.sh"), "list"]).stdout);
      process.kill(Number(readFileSync(join(folder, "pid"), "utf8")), "SIGKILL");
    };
    await backup(`BASH_ENV=${folder}/save-pid`, "run");
    states.push((await backup("list")).stdout);
    expect(states.map((state) => /last_result=(.*)/.exec(state)?.[1])).toEqual(["running", "failed"]);
    expect(filesIn(to)).toEqual([".prod-main-zk1.zookeeper.part"]);
    kill = () => {};
    const archive = archiveOf(await backup("run"));
    expect(filesIn(to)).toEqual([basename(archive)]);
  });

  test("saves the replicated log of a master only while it is stopped", async () => {
    const folder = temporaryFolder({ "old/replicated_log/CURRENT": "MANIFEST-2\n", "old/replicated_log/LOCK": "" });
    const master = (port: number) => {
      const ensemble = clusterFile(3, 2181, "/data", `to = "${folder}/to"`);
      return installScript(folder, scriptOf(`${ensemble}\nmasters on zk* { port = ${port} }`, "zk1", "mesos-master"));
    };
    const take = [`MESOSC_BACKUP_DIRECTORIES=${folder}/old`, "MESOSC_BACKUP_VERSION=1.4.1", "take", "upgrade"];
    expect((await master(await listen({}, ""))(...take)).stderr).toContain("may be running");
    const archive = archiveOf(await master(await listen(undefined, ""))(...take));
    expect(basename(archive)).toMatch(/^prod-masters-zk1-\w+-upgrade\.tar$/);
    expect(extract(archive, join(folder, "x")).slice(1, -1)).toEqual([
      "data/replicated_log/CURRENT",
      "data/replicated_log/LOCK",
    ]);
    expect(readFileSync(join(folder, "x/backup.properties"), "utf8")).toMatch(
      /daemon=mesos-master\n[^]*version=1.4.1\ntime/,
    );
  });
});

describe.skipIf(lacks("namespaces", "dash"))("the backup script's disks", () => {
  test.each([
    ["is missing", "echo '/dev/sdz /srv/to ext4 defaults' >/etc/fstab", "/srv/to is not mounted"],
    ["was mounted by hand", "disk /srv/to; bash backup.sh run >/dev/null; umount /srv/to", "/srv/to is not mounted"],
    ["is full", "disk /srv/to; mount -o remount,size=1m /srv/to", "/srv/to has 0.9 MB free, but the backup needs"],
    ["runs out of inodes", "mkdir /srv/to; mount -t tmpfs -o nr_inodes=3 tmpfs /srv/to", "No space left on device"],
    ["would leave the server no room", "mount -o remount,size=100m /srv", "including room for the data of zookeeper"],
  ])("fails if the backup disk %s", async (_, prepare, message) => {
    const script = scriptOf(clusterFile(1, await listen(undefined, ""), "/srv/data", 'to = "/srv/to"'), "zk1");
    const folder = temporaryFolder({ "data/version-2/snapshot.2": snapshot() });
    writeFileSync(join(folder, "backup.sh"), withStubbedJava(script, folder));
    const { stdout, stderr } = withPrivateMounts(`cd ${folder}; cp -r data /srv; ${prepare}
bash backup.sh run || echo "status $?"; find /srv -path '/srv/to/*'`);
    expect(stderr).toContain(message);
    expect(stdout).toBe("status 1\n");
  });

  test("preflight reports a full backup disk, and a lower `keep` makes room", async () => {
    const script = scriptOf(clusterFile(1, await listen(undefined, ""), "/srv/data", 'to = "/srv/to"'), "zk1");
    const folder = temporaryFolder({
      "data/version-2/snapshot.2": snapshot(1_500_000),
      "preflight.sh": `${hostScript("preflight")}
requirements() { require 1 backup_space /srv/to prod-main-zk1 "$keep" /srv/data; }; preflight | grep '^preflight 1'`,
      "backup.properties": "cluster=prod\nensemble=main\nnode=zk1\nreason=scheduled\n",
      filler: Buffer.alloc(1_500_000),
    });
    writeFileSync(join(folder, "backup.sh"), withStubbedJava(script, folder).replace(/^keep=.*\n/m, ""));
    const { stdout } = withPrivateMounts(`cd ${folder}; cp -r data /srv; disk /srv/to; mount -o remount,size=5m /srv/to
for day in 1 2 3; do tar -cf /srv/to/prod-main-zk1-2020010\${day}T000000Z.tar backup.properties filler; done
cat /dev/zero >/srv/to/other 2>/dev/null || true
for keep in 3 2 1; do export keep; bash preflight.sh; bash backup.sh run >/dev/null 2>&1 && echo saved || echo failed; done
cat /dev/zero >>/srv/to/other 2>/dev/null || true; bash preflight.sh`);
    expect(stdout).toBe(
      [
        "preflight 1 short the next one needs 3 MB, but only 0 MB are free; it fits with keep = 1",
        "failed",
        "preflight 1 short the next one needs 3 MB, but only 1 MB are free; it fits with keep = 1",
        "failed",
        "preflight 1 ok ",
        "saved",
        "preflight 1 small the next one needs 3 MB, but only 1 MB are free",
        "",
      ].join("\n"),
    );
  });
});

test.skipIf(lacks("shellcheck"))("the backup scripts pass shellcheck", () => {
  const source = `${clusterFile(3, 2181, "/data", 'to = "/backup"')}\nmasters on zk*`;
  const [node] = generate(clusterIn(source)).nodes();
  const own = node?.files.filter(({ path }) => path.endsWith("backup.sh")) ?? [];
  expect(own).toHaveLength(3);
  const scripts = Object.fromEntries(own.map(({ path, content }) => [basename(path), String(content)]));
  const folder = temporaryFolder(scripts);
  const files = Object.keys(scripts).map((name) => join(folder, name));
  expect(run("shellcheck", ["--format=gcc", ...files])).toMatchObject({ status: 0, stdout: "" });
});
