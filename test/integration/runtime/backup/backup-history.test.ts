// Pruning neither counts nor deletes the archives of another history. test/scenarios/backup-history.scenario.ts has booted hosts.
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, test } from "vitest";
import { hostScript } from "../../../../src/operations/runtime-files.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { run } from "../../../helpers/installed.ts";
import { lacks } from "../../../helpers/needs.ts";
import { startEnsemble } from "./ensemble.ts";
import { log, snapshot, zxid, zxids } from "./files.ts";
import { clusterFile, host, listen, type Files } from "./host.ts";
import { archiveOf, filesIn, installScript, scriptOf, withStubbedJava } from "./script.ts";
import { keepWriting } from "./writer.ts";
import { withPrivateMounts } from "../../private-mounts.ts";

/** A log whose first transaction is from this day in January 2020. */
function logFrom(day: number, epoch: number): Buffer {
  const content = log(zxids(epoch, 1, 5));
  content.writeBigUInt64BE(BigInt(Date.UTC(2020, 0, day)), 48);
  return content;
}

/** Data at the zxid 0x500000005, without the ensemble's first transaction. */
const purged: Files = { "snapshot.500000002": snapshot(), "log.500000001": logFrom(20, 5) };

interface Case {
  /** The properties of the archives from January 11, 12 and so on. */
  readonly archives: readonly string[];
  readonly id?: string;
  readonly files?: Files;
  readonly epoch?: number;
  readonly hasTakenBackups?: boolean;
}

const nameOf = (day: number, suffix = ""): string => `prod-main-zk1-202001${day}T000000Z${suffix}.tar`;

async function hostWith(
  { archives, id = "a", files = purged, epoch = 5, hasTakenBackups }: Case,
  reason = "scheduled",
) {
  const server = { zxid: zxid(epoch, 5) };
  const made = await host({ files: { ...files, "mesosc.id": `${id}\n` }, server, settings: "keep = 1" });
  for (const [index, properties] of archives.entries()) {
    const common = `node=zk1 reason=${reason} time=2020-01-${11 + index}T00:00:00Z`;
    const name = nameOf(11 + index, reason === "scheduled" ? "" : `-${reason}`);
    made.addArchive(name, `${common} ${properties}`.replaceAll(" ", "\n"));
  }
  mkdirSync(join(made.folder, "records"));
  if (hasTakenBackups === true) writeFileSync(join(made.folder, "records/zookeeper.last-mount"), "");
  return made;
}

const [early, later, ahead] = ["zxid=0x100000002", "zxid=0x100000003", "zxid=0x900000001"];
const founded = (day: number, epoch: number) => ({
  files: { "snapshot.0": snapshot(), [`log.${epoch}00000001`]: logFrom(day, epoch) },
  epoch,
});

describe.skipIf(lacks("root", "util-linux"))("pruning", () => {
  test.each<[string, Case, number[]]>([
    ["one history", { archives: [`${early} data_id=a`, `${later} data_id=a`] }, []],
    ["a resync from the first transaction", { archives: [`${early} data_id=a`], ...founded(10, 1) }, []],
    ["imported data", { archives: [early, later], id: "" }, []],
    ["an upgrade from 0.5", { archives: [early, later], hasTakenBackups: true }, []],
    ["data that has gained an ID", { archives: [early, `${later} data_id=a`] }, []],
    ["an empty start with another ID", { archives: [`${early} data_id=b`, `${later} data_id=b`] }, [11, 12]],
    ["an empty start without an ID", { archives: [`${early} data_id=b`], id: "" }, [11]],
    ["an empty start with the same ID", { archives: [`${early} data_id=a`, `${ahead} data_id=a`] }, [11, 12]],
    ["an empty start that has overtaken them", { archives: [`${early} data_id=a`], ...founded(20, 1) }, [11]],
    ["an empty start with several elections", { archives: [`${early} data_id=a`], ...founded(20, 3) }, [11]],
    ["a wiped host with archives of 0.5", { archives: [early, later] }, [11, 12]],
    ["an empty start under 0.7", { archives: [`${ahead} data_id=a`, `${early} data_id=a`] }, [11]],
    ["a restore", { archives: [`${early} data_id=a`, `${later} data_id=restore-3`], id: "restore-4" }, [11, 12]],
    ["a restore beside archives of 0.5", { archives: [early], id: "restore-4", hasTakenBackups: true }, [11]],
    ["a restore that was undone", { archives: [`${early} data_id=a`, `${ahead} data_id=restore-9`] }, [12]],
  ])("keeps only the archives of other histories after %s", async (_, setup, kept) => {
    const { backup, to } = await hostWith(setup);
    const result = await backup("run");
    expect(filesIn(to)).toEqual([...kept.map((day) => nameOf(day)), basename(archiveOf(result))]);
    expect(result.stdout.includes("never pruned")).toBe(kept.length > 0);
  });

  test("remembers an empty start after its evidence is gone", async () => {
    const { backup, to, data } = await hostWith({ archives: [`${early} data_id=a`], ...founded(20, 3) });
    archiveOf(await backup("run"));
    rmSync(join(data, "snapshot.0"));
    writeFileSync(join(data, "snapshot.300000002"), snapshot());
    archiveOf(await backup("run"));
    const newest = archiveOf(await backup("run"));
    expect(filesIn(to)).toEqual([nameOf(11), basename(newest)]);
  });

  test("continues beside an archive from the future", async () => {
    const { backup, to, addArchive } = await hostWith({ archives: [`${later} data_id=a`] });
    const future = "prod-main-zk1-29990101T000000Z.tar";
    addArchive(future, `node=zk1\nreason=scheduled\n${early}\ndata_id=a`);
    const newest = archiveOf(await backup("run"));
    expect(filesIn(to)).toEqual([basename(newest), future]);
  });

  test("keeps the backups of another history's rollouts", async () => {
    const { backup, to } = await hostWith({ archives: Array<string>(5).fill(`${early} data_id=b`) }, "upgrade");
    archiveOf(await backup("take", "upgrade"));
    expect(filesIn(to)).toHaveLength(6);
  });

  test("keeps the backups of the masters' earlier log", async () => {
    const folder = temporaryFolder({ "work/replicated_log/CURRENT": "", "work/replicated_log/mesosc.id": "a\n" });
    const ensemble = clusterFile(3, 2181, "/data", `to = "${folder}/to"`);
    const masters = `masters on zk* { port = ${await listen(undefined, "")}  work_dir = "${folder}/work" }`;
    const backup = installScript(folder, scriptOf(`${ensemble}\n${masters}`, "zk1", "mesos-master"));
    mkdirSync(join(folder, "to"));
    const names = ["b", "a", "a", "a", "a", "a"].map((id, index) => {
      const name = `prod-masters-zk1-2020011${index}T000000Z-upgrade.tar`;
      const properties = `cluster=prod\nensemble=masters\nnode=zk1\nreason=upgrade\ndata_id=${id}\n`;
      writeFileSync(join(folder, "backup.properties"), properties);
      run("tar", ["-C", folder, "-cf", join(folder, "to", name), "backup.properties"]);
      return name;
    });
    const newest = archiveOf(await backup("take", "upgrade"));
    expect(filesIn(join(folder, "to"))).toEqual([...names.toSpliced(1, 1), basename(newest)]);
  });
});

test.skipIf(lacks("root", "util-linux", "java", "zookeeper"))(
  "the first transaction of a real server shows an empty start, although neither an ID nor the zxid does",
  async () => {
    const [server] = startEnsemble({ voters: 1 });
    const writer = keepWriting([server.endpoint]);
    await writer.after(1);
    await writer.stop();
    const earlier = archiveOf(await server.backup("run"));
    await server.stop();
    rmSync(server.snapshots, { recursive: true });
    // The script allows 5 seconds for a backup's own session.
    await sleep(6000);
    server.start();
    await keepWriting([server.endpoint]).after(100);
    expect((await server.backup("run")).stdout).toContain("never pruned; this node has 1 in");
    expect((await server.backup("list")).stdout).toContain(
      `history_after=${/\d{8}T\d{6}Z/.exec(basename(earlier))?.[0]}`,
    );
  },
);

test.skipIf(lacks("namespaces", "dash"))("a lower `keep` makes no room at the cost of another history", async () => {
  const script = scriptOf(clusterFile(1, await listen(undefined, ""), "/srv/data", 'to = "/srv/to"  keep = 1'), "zk1");
  const folder = temporaryFolder({
    "data/version-2/snapshot.2": snapshot(),
    "data/version-2/mesosc.id": "a\n",
    "preflight.sh": `${hostScript("preflight")}
requirements() { require 1 backup_space /srv/to prod-main-zk1 1 /srv/data; }; preflight | grep '^preflight 1'`,
    filler: Buffer.alloc(1_500_000),
  });
  writeFileSync(join(folder, "backup.sh"), withStubbedJava(script, folder));
  const { stdout, stderr } =
    withPrivateMounts(`cd ${folder}; cp -r data /srv; disk /srv/to; mount -o remount,size=5m /srv/to
for each in 1b 2b 3a; do
  printf '%s\\n' cluster=prod ensemble=main node=zk1 reason=scheduled "data_id=\${each#?}" >backup.properties
  tar -cf /srv/to/prod-main-zk1-2020010\${each%?}T000000Z.tar backup.properties filler
done
bash preflight.sh; bash backup.sh run || true; ls /srv/to | wc -l`);
  expect(stdout).toBe("preflight 1 small the next one needs 3 MB, but only 0 MB are free\n3\n");
  expect(stderr).toContain("Archives from before a restore or an empty start are never pruned.");
});
