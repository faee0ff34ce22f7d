// Prints what mesosc costs, each figure beside its limit. Takes a few minutes; needs a machine that does nothing else.
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { run } from "./child.mjs";
import { clusterOf, rolesOf } from "./cluster.mjs";
import { measureKeystrokes } from "./editor.mjs";
import { buildRelease } from "./release.mjs";
import { median, printRatio, printRow } from "./table.mjs";

const project = join(import.meta.dirname, "..");
const [part, ...partArguments] = process.argv.slice(2);
if (part === "rollout") {
  const command = ["--import=tsx", join(import.meta.dirname, "rollout/main.ts"), ...partArguments];
  process.exit(spawnSync(process.execPath, command, { cwd: project, stdio: "inherit" }).status ?? 1);
}
if (part !== undefined) {
  console.error("usage: npm run bench [-- rollout [restart | agents]]");
  process.exit(2);
}

const release = "0.3.0";
const releasedProgram = buildRelease(project, release);

// It makes every start of Node slower.
delete process.env.NODE_EXTRA_CA_CERTS;

// In memory, where there is such a folder: a disk would be measured more than the program.
const memory = statSync("/dev/shm", { throwIfNoEntry: false })?.isDirectory() ? "/dev/shm" : tmpdir();
const folder = mkdtempSync(join(memory, "mesosc-bench-"));
process.on("exit", () => rmSync(folder, { recursive: true, force: true }));
process.on("SIGINT", () => process.exit(130));
// The release keeps a cache of its own.
process.env.XDG_CACHE_HOME = join(folder, "cache");

/**
 * A build of mesosc, and where it writes.
 * @typedef {{ program: string, folder: string, out: string }} Build
 * @returns {Build}
 */
function buildAt(program, name) {
  mkdirSync(join(folder, name));
  return { program, folder: join(folder, name), out: join(folder, name, "out") };
}

const current = buildAt(join(project, "dist/mesosc.js"), "current");
const released = buildAt(releasedProgram, "released");

/** @param {Build} build */
function mesosc({ program }, ...words) {
  return run([process.execPath, program, ...words]);
}

function fileWith(name, text) {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

function inMilliseconds(times) {
  return `${Math.round(median(times)).toLocaleString("en")} ms`;
}

/**
 * Measures both builds in turns, so that a busy moment hits both.
 * @param {{ rounds: number, limit: number }} options `limit` is for the time in proportion to that of the release.
 * @param {(build: Build) => Promise<{ milliseconds: number }>} measure
 */
async function compare(what, { rounds, limit }, measure) {
  const times = [];
  const ratios = [];
  for (let round = 0; round < rounds; round++) {
    const before = await measure(released);
    const now = await measure(current);
    times.push(now.milliseconds);
    ratios.push(now.milliseconds / before.milliseconds);
  }
  printRatio(what, inMilliseconds(times), median(ratios), limit);
}

/** The memory that the current build needs for a command. */
async function printMemory(what, limit, ...words) {
  const { peakMegabytes } = await run([process.execPath, current.program, ...words], { measurePeak: true });
  printRow(what, `${peakMegabytes.toFixed(0)} MB`, "", `${limit} MB`, peakMegabytes > limit ? "OVER" : "");
}

/** How long this machine takes for something that isn't mesosc. */
async function printOther(what, rounds, measure) {
  const times = [];
  for (let round = 0; round < rounds; round++) times.push((await measure()).milliseconds);
  printRow(`  (${what})`, inMilliseconds(times));
}

async function measureChecks() {
  const walkthrough = join(project, "fixtures/walkthrough/cluster.mesos");
  await compare("check of the walkthrough", { rounds: 101, limit: 0.98 }, (build) =>
    mesosc(build, "check", walkthrough),
  );
  await printOther("`node -e 0`", 21, () => run([process.execPath, "-e", "0"]));
  // Each agent has its own role, as people write them one by one.
  const roles = fileWith("roles.mesos", rolesOf(2_000));
  await compare("check of 10,000 lines with 2,000 roles", { rounds: 7, limit: 1 }, (build) =>
    mesosc(build, "check", roles),
  );
}

async function measureEditor() {
  for (const [racks, rounds, size] of [
    [4, 5, "1,000 lines in 5 files"],
    [40, 1, "10,000 lines in 41 files"],
  ]) {
    await compare(`diagnostics after a keystroke, ${size}`, { rounds, limit: 1 }, (build) =>
      measureKeystrokes(build.program, join(build.folder, `racks${racks}`), racks),
    );
  }
}

/** @param {Build} build */
function compileAnew(build, input) {
  rmSync(build.out, { recursive: true, force: true });
  return mesosc(build, "compile", input, "-o", build.out);
}

async function measureCompile() {
  const input = fileWith("cluster.mesos", clusterOf(1_000));
  await compare("first compile of 1,000 nodes", { rounds: 21, limit: 0.95 }, (build) => compileAnew(build, input));
  const copy = join(folder, "copy");
  await printOther("`cp -r` of its output", 5, () => {
    rmSync(copy, { recursive: true, force: true });
    return run(["cp", "-r", current.out, copy]);
  });
  // The release reads no file that its cache knows. Without a cache, reading a file costs as much as writing it.
  await compare("the same again", { rounds: 7, limit: 1.2 }, (build) =>
    mesosc(build, "compile", input, "-o", build.out),
  );
}

/** Plans another setting for every agent of the cluster that was compiled last. */
async function measurePlan(nodes, rounds) {
  const changed = fileWith("changed.mesos", clusterOf(nodes).replace("agents on r* {", "$&\n  gc_delay = 2d"));
  await compare(`plan of ${nodes.toLocaleString("en")} changed agents`, { rounds, limit: 1 }, (build) =>
    mesosc(build, "plan", changed, "--from", build.out),
  );
  await printMemory("  its memory", 200, "plan", changed, "--from", current.out);
}

async function measureLargeCompile() {
  const input = fileWith("cluster.mesos", clusterOf(10_000));
  await compileAnew(released, input);
  rmSync(current.out, { recursive: true });
  await printMemory("memory of a compile of 10,000 nodes", 150, "compile", input, "-o", current.out);
}

async function measureImport() {
  /** @param {Build} build */
  const words = (build) => [
    "import",
    build.out,
    "-o",
    join(mkdtempSync(join(build.folder, "import-")), "cluster.mesos"),
  ];
  await compare("import of 10,000 nodes", { rounds: 1, limit: 1 }, (build) => mesosc(build, ...words(build)));
  await printMemory("  its memory", 500, ...words(current));
}

printRow("", "", `to ${release}`, "limit");
await measureChecks();
await measureEditor();
await measureCompile();
await measurePlan(1_000, 11);
await measureLargeCompile();
await measurePlan(10_000, 3);
await measureImport();
