// Times a backup of 1 GB beside tar, and its load check beside a server. operations.md says what is counted.
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { compile } from "../src/surfaces/library/api.ts";
import { median, medianRatio, printRow, printPaired } from "./measure.ts";
import { sized } from "./size.ts";

interface Shape {
  readonly name: string;
  /** Each takes 1.1 kB of the snapshot. */
  readonly znodes: number;
  readonly transactionBytes: number;
}

/** The average length of a full log with the default `snapCount`. */
const transactions = sized(75_000, 500);

const zookeeperJar = "/usr/share/java/zookeeper.jar";
const serverClass = "org.apache.zookeeper.server.ZooKeeperServerMain";

const shapes: readonly Shape[] = [
  { name: "mostly a snapshot", znodes: sized(890_000, 500), transactionBytes: 1024 },
  { name: "mostly a log", znodes: sized(22_000, 500), transactionBytes: 13_900 },
];

interface Measurement {
  readonly seconds: number;
  readonly cpuSeconds: number;
  /** The peak resident size of the largest process. */
  readonly megabytes: number;
  readonly stdout: string;
}

if (process.getuid?.() !== 0 || !["/usr/bin/time", "/usr/bin/javac", zookeeperJar].every((path) => existsSync(path))) {
  console.log("SKIPPED: needs root, GNU time, a JDK and Debian's ZooKeeper");
  process.exit();
}
const rounds = Number(process.argv[2] ?? sized(5, 1));
// On a disk, because a backup waits until its archive is durable.
const folder = mkdtempSync(join(tmpdir(), "mesosc-bench-"));
process.on("exit", () => rmSync(folder, { recursive: true, force: true }));
process.on("SIGINT", () => process.exit(130));

async function writeScript(): Promise<void> {
  const text = `cluster bench { os = debian12  firewall = none }
node zk at 127.56.1.1
# mesosc: allow ensemble-single only its files are used
ensemble main on zk { clientPort = 22181  dataDir = "${folder}/data"  backup { to = "${folder}/to" } }`;
  await (await compile({ source: { text }, folder })).write("out");
  const script = readFileSync(join(folder, "out/zk/etc/mesosc/zookeeper-backup.sh"), "utf8");
  const relocated = script.replaceAll("/etc/mesosc/lib/", `${folder}/out/zk/etc/mesosc/lib/`);
  writeFileSync(join(folder, "backup.sh"), relocated.replace(/^records=.*$/m, `records=${folder}/records`));
}

function writeData({ znodes, transactionBytes }: Shape): void {
  rmSync(join(folder, "data"), { recursive: true, force: true });
  const program = join(import.meta.dirname, "WriteData.java");
  const sizes = [znodes, transactions, transactionBytes].map(String);
  measure("java", "-cp", zookeeperJar, program, "data", ...sizes);
  measure("sh", "-c", "chmod -R a+rX . && sync data/version-2/*");
}

/** The function that the backup script and a restore call, with the script's variables. */
function checkLoading(): Measurement {
  const script = `. <(sed '/^# The library /,$d' backup.sh)
. "$0/load-class.generated.sh"; . "$0/load.sh"; load_verdict data/version-2 data/version-2`;
  const result = measure("bash", "-c", script, join(import.meta.dirname, "../targets/runtime/host/lib"));
  if (!result.stdout.startsWith("yes ")) throw new Error(`the load check failed: ${result.stdout}`);
  return result;
}

/** The checksums and the load check of an archive. */
function verifyArchive(): Measurement {
  const result = measure("bash", "backup.sh", "verify", "archive.tar");
  if (!result.stdout.includes("Verified")) throw new Error(`the archive wasn't verified: ${result.stdout}`);
  return result;
}

/** From its start until it has loaded the data. A server then writes a snapshot before it serves, which isn't counted. */
async function startServer(): Promise<Measurement> {
  const settings = "clientPortAddress=127.56.1.1\nclientPort=22181\ndataDir=copy\nadmin.enableServer=false\n";
  writeFileSync(join(folder, "zoo.cfg"), settings);
  measure("sh", "-c", "rm -rf copy && cp -al data copy");
  const words = ["-cp", `${zookeeperJar}:/usr/share/java/slf4j-simple.jar`, serverClass, "zoo.cfg"];
  const start = performance.now();
  const server = spawn("java", ["-Xmx3g", ...words], { cwd: folder, stdio: ["ignore", "ignore", "pipe"] });
  for await (const line of createInterface(server.stderr)) {
    if (!line.includes("Snapshot loaded in")) continue;
    const seconds = (performance.now() - start) / 1000;
    const kilobytes = /VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${server.pid}/status`, "utf8"))?.[1];
    // utime and stime, in hundredths of a second.
    const ticks = readFileSync(`/proc/${server.pid}/stat`, "utf8").split(" ").slice(13, 15);
    const cpuSeconds = (Number(ticks[0]) + Number(ticks[1])) / 100;
    server.kill("SIGKILL");
    await once(server, "exit");
    return { seconds, cpuSeconds, megabytes: Number(kilobytes) / 1024, stdout: "" };
  }
  throw new Error("the server didn't load the data");
}

function measure(...command: readonly string[]): Measurement {
  rmSync(join(folder, "to"), { recursive: true, force: true });
  mkdirSync(join(folder, "to"));
  // Otherwise, the command would wait for the deletion of the previous archive.
  spawnSync("sync", [folder]);
  const options = { cwd: folder, encoding: "utf8" } as const;
  const { status, stdout, stderr } = spawnSync("/usr/bin/time", ["-f", "%e %M %U %S", ...command], options);
  if (status !== 0) throw new Error(`${command.join(" ")} failed: ${stderr}`);
  const [seconds = NaN, kilobytes = NaN, user = NaN, system = NaN] = (stderr.trimEnd().split("\n").at(-1) ?? "")
    .split(" ")
    .map(Number);
  return { seconds, cpuSeconds: user + system, megabytes: kilobytes / 1024, stdout };
}

function withoutChecksums({ seconds, stdout }: Measurement): number {
  return seconds - Number(/compared the copy in (\d+) ms/.exec(stdout)?.[1]) / 1000;
}

function inSeconds(times: readonly number[]): string {
  return `${median(times).toFixed(2)} s`;
}

function peakOf(measurements: readonly Measurement[]): string {
  return `${Math.max(...measurements.map(({ megabytes }) => megabytes)).toFixed(1)} MB`;
}

function compareCopying(shape: Shape): void {
  const results = Array.from({ length: rounds }, () => ({
    cached: measure("tar", "-cf", "to/data.tar", "data"),
    flushed: measure("sh", "-c", "tar -cf to/data.tar data && sync to/data.tar"),
    backup: measure("env", "MESOSC_BACKUP_LOAD_JAVA=", "bash", "backup.sh", "take", "manual"),
  }));
  const copies = results.map(({ backup }) => withoutChecksums(backup));
  const seconds = (name: "cached" | "flushed" | "backup"): number[] => results.map((result) => result[name].seconds);
  const [cached, flushed] = [seconds("cached"), seconds("flushed")];
  printRow(`backup of 1 GB, ${shape.name}`, inSeconds(copies));
  printPaired("  tar -c && sync", inSeconds(flushed), [copies, flushed], 1.5);
  printRow("  tar -c, into the page cache", inSeconds(cached), `${medianRatio(copies, cached).toFixed(2)} ×`);
  printRow("  with checksums", inSeconds(seconds("backup")));
  printRow("  peak memory", peakOf(results.map(({ backup }) => backup)));
  printRow("  peak memory of tar", peakOf(results.map((result) => result.cached)));
}

async function compareLoading(): Promise<void> {
  const checks: Measurement[] = [];
  const starts: Measurement[] = [];
  const verifications: Measurement[] = [];
  measure("sh", "-c", "MESOSC_BACKUP_LOAD_JAVA= bash backup.sh take manual && mv to/*.tar archive.tar");
  while (checks.length < rounds) {
    verifications.push(verifyArchive());
    checks.push(checkLoading());
    starts.push(await startServer());
  }
  const [checking, starting] = [checks.map(({ seconds }) => seconds), starts.map(({ seconds }) => seconds)];
  printRow("  load check", inSeconds(checking));
  printPaired("  a server's load", inSeconds(starting), [checking, starting], 1);
  const verifying = verifications.map(({ seconds }) => seconds);
  printPaired("  verify, with checksums", inSeconds(verifying), [verifying, starting], 1);
  for (const [name, all] of Object.entries({ "the check": checks, verify: verifications, "the server": starts }))
    printRow(`  CPU time of ${name}`, inSeconds(all.map(({ cpuSeconds }) => cpuSeconds)));
  printRow("  peak memory of the check", peakOf(checks));
  printRow("  peak memory of the server", peakOf(starts));
}

await writeScript();
printRow("", "", "ratio", "goal");
for (const shape of shapes) {
  writeData(shape);
  compareCopying(shape);
  await compareLoading();
}
