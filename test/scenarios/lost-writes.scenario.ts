// The three defects of ZooKeeper that lose acknowledged writes when a follower syncs, on real servers at loopback addresses.
// Each sequence loses writes with ZooKeeper's own defaults, and none with the zoo.cfg that mesosc generates.
import { execFileSync } from "node:child_process";
import { randomInt } from "node:crypto";
import { cpSync, readFileSync, rmSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { describe, expect, onTestFinished, test } from "vitest";
import { temporaryFolder } from "../helpers/folder.ts";
import { lacks } from "../helpers/needs.ts";
import { debianRelease, type Release } from "../integration/runtime/backup/ensemble.ts";
import { eventually, makeProcesses, type Running } from "../integration/simulators/harness/processes.ts";
import { zooKeeperCommand } from "../integration/simulators/harness/zookeeper.ts";
import { mesoscBuild } from "./harness/checkout.ts";
import { releaseOf } from "./harness/zookeeper-releases.ts";
import { openSession, type Session } from "./scripts/session.ts";

const clientPort = 22181;

/** Servers are identified by their IDs. If their data is equal, the one with the highest ID wins an election. */
interface Ensemble {
  /** Doesn't wait for the servers. */
  launch(...ids: readonly number[]): void;
  /** Waits until the servers serve clients. */
  start(...ids: readonly number[]): Promise<void>;
  kill(...ids: readonly number[]): Promise<void>;
  signal(id: number, signal: NodeJS.Signals): void;
  srvr(id: number): Promise<string>;
  /** Waits until the servers have applied the same transaction, and returns its zxid. */
  settle(...ids: readonly number[]): Promise<bigint>;
  /** Creates znodes through one server. */
  write(id: number, count: number): Promise<void>;
  /** The path of a file in a server's `version-2` directory. */
  dataFile(id: number, name: string): string;
  /** For each server, the number of acknowledged znodes that it lacks. */
  countLost(): Promise<readonly number[]>;
}

/** Compiles a cluster file, and runs each server with its generated zoo.cfg and myid. */
function compileEnsemble(size: number, release: Release, settings: string): Ensemble {
  // Other tests may run at the same time.
  const network = `127.${randomInt(160, 250)}.${randomInt(256)}`;
  const data = temporaryFolder();
  const folder = temporaryFolder({
    "prod.mesos": `cluster prod { os = debian12  firewall = none }
node z[1..${size}] at ${network}.[1..${size}]
ensemble main on z* {
  packaging = custom  version = ${release.version}  user = zookeeper
  jvm { classpath = ${JSON.stringify(release.classPath)} }
  clientPort = ${clientPort}  clientPortAddress = "\${node.address}"  peerPort = 22888  electionPort = 23888
  dataDir = "${data}/\${node.name}"
  ${settings}
}`,
  });
  execFileSync(process.execPath, [mesoscBuild, "compile", "prod.mesos"], { cwd: folder, stdio: "pipe" });
  const all = Array.from({ length: size }, (_, index) => index + 1);
  for (const id of all) cpSync(join(folder, `out/z${id}`, data), data, { recursive: true });

  const processes = makeProcesses();
  onTestFinished(() => processes.stopAll());
  const running = new Map<number, Running>();
  const acknowledged: string[] = [];
  const logOf = (id: number) => (): string => running.get(id)?.output() ?? "";

  function srvr(id: number): Promise<string> {
    const socket = connect(clientPort, `${network}.${id}`);
    // A server that is starting may never close the connection.
    socket.setTimeout(2000, () => socket.destroy()).write("srvr");
    return text(socket).catch(() => "");
  }

  function launch(...ids: readonly number[]): void {
    for (const id of ids) {
      const configuration = join(folder, `out/z${id}/etc/mesosc/zookeeper/conf/zoo.cfg`);
      running.set(id, processes.start(zooKeeperCommand(configuration, release.classPath)));
    }
  }

  const zxidOf = async (id: number): Promise<string | undefined> => /^Zxid: (.*)$/m.exec(await srvr(id))?.[1];
  const sessionWith = (id: number): Promise<Session> =>
    eventually(`a session with z${id}`, () => openSession(`${network}.${id}:${clientPort}`), logOf(id));

  return {
    launch,
    srvr,
    async start(...ids) {
      launch(...ids);
      for (const id of ids) await eventually(`z${id} to serve`, () => zxidOf(id), logOf(id));
    },
    async kill(...ids) {
      for (const id of ids) running.get(id)?.child.kill("SIGKILL");
      for (const id of ids) await running.get(id)?.end;
    },
    signal: (id, signal) => void running.get(id)?.child.kill(signal),
    settle: (...ids) =>
      eventually(`the same zxid on servers ${ids.join()}`, async () => {
        const [first, ...others] = await Promise.all(ids.map(zxidOf));
        return first !== undefined && others.every((each) => each === first) ? BigInt(first) : undefined;
      }),
    async write(id, count) {
      const session = await sessionWith(id);
      for (let written = 0; written < count; written++) {
        const name = `w${acknowledged.length}`;
        await session.create(`/${name}`);
        acknowledged.push(name);
      }
      await session.end();
    },
    dataFile: (id, name) => join(data, `z${id}/version-2`, name),
    async countLost() {
      const counts: number[] = [];
      for (const id of all) {
        const session = await sessionWith(id);
        const present = new Set(await session.list());
        await session.end();
        counts.push(acknowledged.filter((name) => !present.has(name)).length);
      }
      return counts;
    },
  };
}

async function syncFromLogWithGap(ensemble: Ensemble): Promise<void> {
  await ensemble.start(2, 3);
  await ensemble.start(1);
  await ensemble.write(1, 5);
  await ensemble.settle(1, 2, 3);

  // z1 pauses, and misses more transactions than a leader caches. The others restart, and so begin new log files.
  ensemble.signal(1, "SIGSTOP");
  await ensemble.kill(2, 3);
  await ensemble.start(2, 3);
  await ensemble.write(2, 600);

  // z1 receives a snapshot, and then appends to its old log file, which now has a gap.
  ensemble.signal(1, "SIGCONT");
  await ensemble.settle(1, 2, 3);
  await ensemble.kill(2);
  await ensemble.write(1, 5);

  // z1 becomes the leader. It never logged z2's last transaction, so it rewinds z2 to the start of the gap.
  await ensemble.kill(3);
  await ensemble.start(2);
  await ensemble.write(1, 5);
  await ensemble.start(3);
}

async function crashDuringSync(ensemble: Ensemble): Promise<void> {
  await ensemble.start(2, 3);
  await ensemble.start(1);
  await ensemble.write(1, 5);
  const lastOfFirst = await ensemble.settle(1, 2, 3);
  await ensemble.kill(1);
  await ensemble.write(3, 100);
  await ensemble.kill(2, 3);

  // z1's next log file is a pipe that nobody reads, so z1 blocks before it logs the transactions that it has missed.
  // The pipe must not exist yet when z1 loads its data, which it has done once it answers.
  ensemble.launch(1);
  await eventually("z1 to load its data", async () => (await ensemble.srvr(1)) || undefined);
  const pipe = ensemble.dataFile(1, `log.${(lastOfFirst + 1n).toString(16)}`);
  execFileSync("mkfifo", [pipe]);
  const readEpoch = (): string => readFileSync(ensemble.dataFile(1, "currentEpoch"), "utf8");
  const oldEpoch = readEpoch();
  ensemble.launch(3);
  await eventually("z1 to record the new epoch", () => readEpoch() !== oldEpoch || undefined);
  await ensemble.kill(1, 3);
  rmSync(pipe);

  // z1 has a later epoch than z2, so it wins the election. Only z3 keeps the writes, in the snapshot that it took as the leader.
  await ensemble.start(1, 2);
  await ensemble.start(3);
}

async function leadAfterDiff(ensemble: Ensemble): Promise<void> {
  await ensemble.start(3, 4, 5);
  await ensemble.start(1, 2);
  await ensemble.write(5, 5);
  await ensemble.settle(1, 2, 3, 4, 5);
  await ensemble.kill(1);
  await ensemble.write(4, 5);
  await ensemble.settle(2, 3, 4, 5);

  // z4 receives ten writes as a diff, and doesn't cache them.
  await ensemble.kill(4);
  await ensemble.write(5, 10);
  await ensemble.start(4);
  await ensemble.write(4, 5);
  await ensemble.settle(2, 3, 4, 5);

  // z4 becomes the leader, and syncs z1 from its cache.
  await ensemble.kill(5);
  await eventually("z4 to lead", async () => (await ensemble.srvr(4)).includes("Mode: leader") || undefined);
  await ensemble.start(1);
  await ensemble.start(5);
}

const forced = "forceSnapshotSync = true";

/** mesosc generates the remedy for the first defect. */
const defects = [
  { name: "a gap in the leader's log", version: "3.9.4", reproduce: syncFromLogWithGap, lost: [0, 600, 0], remedy: "" },
  {
    name: "ZOOKEEPER-4785",
    version: debianRelease.version,
    reproduce: crashDuringSync,
    lost: [100, 100, 0],
    remedy: forced,
  },
  { name: "ZOOKEEPER-4925", version: "3.9.3", reproduce: leadAfterDiff, lost: [10, 0, 0, 0, 0], remedy: forced },
];

describe.skipIf(lacks("java", "zookeeper", "mvn")).each(defects)(
  "$name on $version",
  ({ version, reproduce, lost, remedy }) => {
    async function countLostWith(settings: string): Promise<readonly number[]> {
      const release = version === debianRelease.version ? debianRelease : releaseOf(version);
      if (release === undefined) throw new Error(`ZooKeeper ${version} couldn't be installed`);
      const ensemble = compileEnsemble(lost.length, release, settings);
      await reproduce(ensemble);
      return ensemble.countLost();
    }

    test("loses writes with ZooKeeper's defaults", async () => {
      expect(await countLostWith("snapshotSizeFactor = 0.33  forceSnapshotSync = false")).toEqual(lost);
    });

    test("loses no write with the remedy", async () => {
      expect(await countLostWith(remedy)).toEqual(lost.map(() => 0));
    });
  },
);
