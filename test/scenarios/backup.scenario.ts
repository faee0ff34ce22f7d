// Backups of real ZooKeeper servers on loopback addresses, while a client writes. Each archive is then restored.
// The load check is compared with the same servers.
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, existsSync, readFileSync, watch, writeFileSync } from "node:fs";
import { createServer, type AddressInfo } from "node:net";
import { dirname, join } from "node:path";
import { pipeline } from "node:stream";
import { connect } from "node:tls";
import { describe, expect, onTestFinished, test } from "vitest";
import { temporaryFolder } from "../helpers/folder.ts";
import { run } from "../helpers/installed.ts";
import { quickJava } from "../helpers/java.ts";
import { lacks } from "../helpers/needs.ts";
import { agrees, compareWithServer, incompleteSnapshot, savedData } from "../integration/runtime/backup/corruptions.ts";
import type { Comparison } from "../integration/runtime/backup/corruptions.ts";
import { clientPort, debianRelease, startEnsemble, treeIn } from "../integration/runtime/backup/ensemble.ts";
import type { EnsembleSetup, Release, Server } from "../integration/runtime/backup/ensemble.ts";
import { archiveOf, password, scriptOf } from "../integration/runtime/backup/script.ts";
import { keepWriting, type Writer } from "../integration/runtime/backup/writer.ts";
import { certify } from "../e2e/boot/certificates.ts";
import { printedBy } from "../integration/runtime/rollout/host-scripts.ts";
import { restoreSteps } from "../integration/runtime/rollout/restore-steps.ts";
import { eventually, makeProcesses } from "../integration/simulators/harness/processes.ts";
import { scriptCommand } from "./harness/scripts.ts";
import { otherReleases } from "./harness/zookeeper-releases.ts";

const backupCount = 50;
const impatient = "MESOSC_BACKUP_PATIENCE=0";

interface Taken {
  readonly archive: string;
  /** The znodes whose creation was acknowledged before the backup began. */
  readonly acknowledged: readonly string[];
}

async function takeBackup(server: Server, writer: Writer, writes = 30): Promise<Taken> {
  const acknowledged = await writer.after(writes);
  return { archive: archiveOf(await server.backup("take", "manual")), acknowledged };
}

function lostIn(tree: readonly string[], { acknowledged }: Taken): readonly string[] {
  const restored = new Set(tree);
  return acknowledged.filter((name) => !restored.has(name));
}

function endpointsOf(servers: readonly Server[]): readonly string[] {
  return servers.map(({ endpoint }) => endpoint);
}

function serving(server: Server): Promise<string> {
  return eventually(`${server.endpoint} to serve`, server.mode, server.output);
}

function membersOf(archive: string): string {
  return run("tar", ["-tf", archive]).stdout;
}

function javaProgram(name: string): string {
  return join(import.meta.dirname, `../integration/runtime/backup/${name}.java`);
}

function keepPurging(servers: readonly Server[], { classPath }: Release): void {
  const processes = makeProcesses();
  onTestFinished(() => processes.stopAll());
  const program = javaProgram("Purge");
  const directories = servers.flatMap(({ logs, snapshots }) => [dirname(logs), dirname(snapshots)]);
  processes.start(["java", ...quickJava.split(" "), "-Xmx96m", "-cp", classPath.join(":"), program, ...directories]);
}

interface Activity {
  /** The number of snapshots that the server began. */
  snapshots: number;
  /** The names of the snapshots and logs that were deleted. */
  readonly purged: string[];
}

/** Watches a server's files until the returned function is called. */
function watchFiles({ snapshots, logs }: Server): () => Activity {
  const activity: Activity = { snapshots: 0, purged: [] };
  const watchers = [...new Set([snapshots, logs])].map((directory) =>
    watch(directory, (event, name) => {
      if (event !== "rename" || name === null || !/^(snapshot|log)\./.test(name)) return;
      if (!existsSync(join(directory, name))) activity.purged.push(name);
      else if (name.startsWith("snapshot.")) activity.snapshots++;
    }),
  );
  return () => {
    for (const watcher of watchers) watcher.close();
    return activity;
  };
}

async function crashLeader(servers: readonly Server[]): Promise<void> {
  const modes = await Promise.all(servers.map(serving));
  const leader = servers[modes.indexOf("leader")];
  await leader?.stop();
  leader?.start();
}

/**
 * Shell functions for a blank host with one server. `stage ARCHIVE` runs the first host command of a restore, which
 * produces the restored files, and `put_back ARCHIVE` also moves them into place. `tree [COMMAND]` starts the server, runs
 * the command, and prints the children of the root.
 */
function restoreHost({ classPath }: Release): string {
  return `${restoreSteps}
printf '%s\\n' tickTime=2000 clientPort=2181 dataDir=/srv/data dataLogDir=/srv/log admin.enableServer=false >/srv/zoo.cfg
directories=$'/srv/data\\n/srv/log' pack z z
stage() {
  rm -rf /srv/{data,log} && mkdir /srv/{data,log}
  cp "$1" /backup.tar
  backup=$(tar -xOf "$1" SHA256SUMS | sha256sum | cut -d ' ' -f 1) epoch=$((epoch + 100))
  step stage >&2
}
put_back() { stage "$1" && { step stop; step swap 'c 1'; } >&2; }
zookeeper() { exec java ${quickJava} -Xmx128m -cp '${classPath.join(":")}' "$@"; }
tree() {
  zookeeper org.apache.zookeeper.server.ZooKeeperServerMain /srv/zoo.cfg >/server.log 2>&1 &
  until srvr 2>/dev/null | grep -q ^Mode; do
    kill -0 $! || { cat /server.log >&2; exit; }
    /bin/sleep 0.2
  done
  "$@"
  until '${process.execPath}' /given/list.mjs '' 127.0.0.1:2181 | grep zookeeper; do :; done
  { kill -9 $! && wait; } 2>/dev/null
}
# A server that is starting may never close the connection.
srvr() { exec 3<>/dev/tcp/127.0.0.1/2181 && printf srvr >&3 && timeout 1 cat <&3; }
`;
}

/** Runs the steps with the archives /given/0.tar and so on, and returns each tree that they print. */
async function restoredTrees(release: Release, taken: readonly Taken[], steps: string): Promise<string[][]> {
  const folder = temporaryFolder();
  copyFileSync(scriptCommand("list")[1], join(folder, "list.mjs"));
  copyFileSync(javaProgram("Load"), join(folder, "Load.java"));
  for (const [index, { archive }] of taken.entries()) copyFileSync(archive, join(folder, `${index}.tar`));
  const printed = await printedBy(restoreHost(release) + steps, folder);
  return printed.split("\n").map((line) => (JSON.parse(line) as string[][]).flat());
}

/** Returns an endpoint without TLS that leads to the server. */
async function decrypt({ address, home }: Server): Promise<string> {
  const pem = readFileSync(join(home, "own.pem"));
  const options = { host: address, port: clientPort, key: pem, cert: pem, ca: readFileSync(join(home, "ca.pem")) };
  const proxy = createServer((client) => pipeline(client, connect(options), client, () => undefined));
  await once(proxy.listen(0, address), "listening");
  onTestFinished(() => void proxy.close());
  return `${address}:${(proxy.address() as AddressInfo).port}`;
}

/** Writes `own.pem`, and the same key as `own.p12` and `own.jks`. */
function createKeyStores({ address, home }: Server): void {
  certify(home, { own: address });
  writeFileSync(join(home, "password"), password);
  const script = `openssl pkcs12 -export -in own.pem -out own.p12 -passout "pass:$0" &&
    keytool -importkeystore -srckeystore own.p12 -srcstorepass "$0" -destkeystore own.jks -deststoretype JKS -deststorepass "$0"`;
  execFileSync("sh", ["-c", script, password], { cwd: home, stdio: "pipe" });
}

/** Corrupts a server's files with this many seeds, and returns the cases in which the load check and the server disagree. */
async function disagreements(release: Release, count: number, settings = ""): Promise<readonly Comparison[]> {
  const saved = await savedData({ release, settings });
  const results = [await compareWithServer(saved, incompleteSnapshot)];
  for (let seed = 0; seed < count; seed++) results.push(await compareWithServer(saved, seed));
  // Only a digest can show that a snapshot includes transactions that are in no log. Versions before 3.6 have none.
  const isUnprovable = ({ server, verdict }: Comparison): boolean =>
    /^3\.[45]\./.test(release.version) && server === "complete" && /^no .* transactions are missing/.test(verdict);
  return results.filter((each) => !agrees(each) && !isUnprovable(each));
}

const canRun = !lacks("util-linux", "namespaces", "java", "zookeeper");

describe.skipIf(!canRun)("under load", () => {
  test.each([
    { title: "3.8.0 with a dataLogDir", release: debianRelease, hasLogDirectory: true },
    // The oldest and the newest version. The tests below run all of them.
    ...otherReleases
      .filter((_, index) => index === 0 || index === otherReleases.length - 1)
      .map((release) => ({ title: release.version, release, hasLogDirectory: false })),
  ])("every backup of $title restores all earlier writes", async ({ title, release, hasLogDirectory }) => {
    const servers = startEnsemble({ voters: 3, release, hasLogDirectory });
    await Promise.all(servers.map(serving));
    keepPurging(servers, release);
    const writer = keepWriting(endpointsOf(servers));
    const taken: (Taken & Activity)[] = [];
    let begun = 0;
    const keepTaking = async (server: Server): Promise<void> => {
      while (begun++ < backupCount) {
        const crash = begun % 16 === 10 ? crashLeader(servers) : undefined;
        const acknowledged = await writer.after(3);
        const stopWatching = watchFiles(server);
        const result = await server.backup("MESOSC_BACKUP_PATIENCE=600", "take", "manual");
        const archive = archiveOf(result);
        expect(result.stdout).toMatch(/^Copied .*\nVerified: /);
        taken.push({ archive, acknowledged, ...stopWatching() });
        await crash;
      }
    };
    await Promise.all(servers.map(keepTaking));
    await Promise.all(servers.map((server) => server.stop()));

    // One JVM loads all of them, which is much faster than starting a server for each.
    const all = `{0..${backupCount - 1}}`;
    const steps = `for index in ${all}; do
  stage /given/$index.tar
  for part in data log; do mkdir -p /srv/$index/$part && mv /srv/$part/version-2.* /srv/$index/$part/version-2; done
done
(zookeeper /given/Load.java /srv/${all}) 2>/load.log || tail /load.log >&2`;
    const trees = await restoredTrees(release, taken, steps);
    const lost = taken.flatMap((each, index) => lostIn(trees[index] ?? [], each));
    const withSnapshot = taken.filter(({ snapshots }) => snapshots > 0);
    const withPurge = taken.filter(({ purged }) => purged.length > 0);
    const withOwnPurge = taken.filter(({ archive, purged }) =>
      purged.some((name) => membersOf(archive).includes(`/${name}\n`)),
    );
    console.log(`${title}: ${trees.length} backups restored, ${lost.length} of ${Math.max(...taken.map(({ acknowledged }) => acknowledged.length))} writes lost
  ${taken.reduce((sum, { snapshots }) => sum + snapshots, 0)} snapshots began during ${withSnapshot.length} backups
  ${taken.flatMap(({ purged }) => purged).length} files were purged during ${withPurge.length} backups
  ${withOwnPurge.length} backups contain a file that was purged before they ended`);
    expect(lost).toEqual([]);
    expect(Math.min(withSnapshot.length, withPurge.length)).toBeGreaterThan(backupCount / 2);
  });
});

describe.skipIf(!canRun).each([debianRelease, ...otherReleases])("ZooKeeper $version", (release) => {
  test("a single server is saved while it runs, after a crash, and after a restore", async () => {
    const [server] = startEnsemble({ voters: 1, release });
    const writer = keepWriting([server.endpoint]);
    // ZooKeeper 3.4 has no snapshot yet.
    const early = await takeBackup(server, writer, 1);
    await writer.after(30);
    await server.stop();
    const crashed = await takeBackup(server, writer, 0);
    const script = scriptOf(
      `cluster prod { os = debian12  firewall = none }
node zk1 at 127.0.0.1
# mesosc: allow ensemble-single it is a test
ensemble main on zk1 { dataDir = "/srv/data"  dataLogDir = "/srv/log"  backup { to = "/srv/backups" } }`,
      "zk1",
    );
    const steps = `base64 -d <<<${Buffer.from(script).toString("base64")} >/backup.sh
save() { cp "$(bash /backup.sh take manual | tail -n 1)" "$1"; }
put_back /given/0.tar; tree
put_back /given/1.tar; save /unstarted.tar; tree save /started.tar
put_back /unstarted.tar; tree
put_back /started.tar; tree`;
    const trees = await restoredTrees(release, [early, crashed], steps);
    expect(trees.map((tree, index) => lostIn(tree, index === 0 ? early : crashed))).toEqual([[], [], [], []]);
  });

  test("the load check agrees with the server about corrupt data", async () => {
    expect(await disagreements(release, release === debianRelease ? 60 : 20)).toEqual([]);
  });

  test("an observer is saved, and a server without a quorum only on request", async () => {
    const servers = startEnsemble({ voters: 3, observers: 1, release, hasLogDirectory: true });
    const [first, second, third, observer = first] = servers;
    const writer = keepWriting(endpointsOf(servers));
    expect(await serving(observer)).toBe("observer");
    const taken = await takeBackup(observer, writer);
    await Promise.all([second?.stop(), third?.stop()]);
    await eventually("the loss of the quorum", async () => (await first.mode()) === undefined || undefined);
    expect((await first.backup(impatient, "run")).stderr).toContain("is not serving clients");
    const stale = archiveOf(await first.backup("take", "--allow-stale", "manual"));
    for (const archive of [taken.archive, stale]) expect(lostIn(await treeIn(archive, release), taken)).toEqual([]);
  });
});

describe.skipIf(!canRun)("settings", () => {
  const users = 'users { writer = secret("env:PASSWORD") }';
  const localSessions = "localSessionsEnabled = true  tickTime = 500  initLimit = 60  syncLimit = 4";
  const single = (settings: string): EnsembleSetup => ({ voters: 1, settings });

  test.each<[string, EnsembleSetup, RegExp?]>([
    ["no whitelist entry for srvr", single('4lw.commands.whitelist = ["ruok"]')],
    ["gzip", single('snapshot.compression.method = "gz"'), /snapshot\.\w{2,}\.gz/],
    ["Snappy", single('snapshot.compression.method = "snappy"'), /snapshot\.\w{2,}\.snappy/],
    ["required authentication", single(users)],
    ["local sessions", { voters: 3, settings: localSessions }],
    ["local sessions and required authentication", { voters: 3, settings: `${localSessions}  ${users}` }],
    ["a leader that serves no clients", { voters: 3, settings: 'leaderServes = "no"' }],
  ])("every server is saved with %s", async (_, setup, member = /SHA256SUMS/) => {
    const servers = startEnsemble(setup);
    const writer = keepWriting(endpointsOf(servers), setup.settings?.includes(users) === true ? password : "");
    const taken: Taken[] = [];
    for (const server of servers) taken.push(await takeBackup(server, writer, 50));
    await Promise.all(servers.map((server) => server.stop()));
    for (const each of taken) {
      expect(membersOf(each.archive)).toMatch(member);
      expect(lostIn(await treeIn(each.archive), each)).toEqual([]);
    }
  });

  test.each(["gz", "snappy"])("the load check agrees with the server about corrupt %s snapshots", async (method) => {
    expect(await disagreements(debianRelease, 20, `snapshot.compression.method = ${method}`)).toEqual([]);
  });

  test.each([
    ["own.pem", ""],
    ["own.p12", 'ssl.keyStore.password = secret("env:PASSWORD")'],
    ["own.jks", 'ssl.keyStore.passwordPath = "$home/password"'],
  ])("a server that only accepts TLS is saved with the key store %s", async (keyStore, more) => {
    const settings = `clientPort = 0  secureClientPort = ${clientPort}  secureClientPortAddress = "\${node.address}"
      serverCnxnFactory = "org.apache.zookeeper.server.NettyServerCnxnFactory"  ssl.clientAuth = need
      ssl.trustStore.location = "$home/ca.pem"  ssl.keyStore.location = "$home/${keyStore}"  ${more}`;
    const [server] = startEnsemble({ voters: 1, settings, prepare: createKeyStores });
    const taken = await takeBackup(server, keepWriting([await decrypt(server)]));
    // A certificate from another CA.
    const other = temporaryFolder();
    certify(other, { other: server.address });
    const rejected = await server.backup(impatient, `MESOSC_BACKUP_KEY_STORE=${other}/other.pem`, "take", "manual");
    expect(rejected).toMatchObject({ status: 1, stderr: expect.stringContaining("rejected its own certificate") });
    expect(lostIn(await treeIn(taken.archive), taken)).toEqual([]);
  });
});
