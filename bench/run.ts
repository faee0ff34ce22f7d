// Benchmarks mesosc against peers, lower bounds and its previous release. docs/reference/performance.md describes the method.
import { execFileSync, spawnSync } from "node:child_process";
import { lstatSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync, type Stats } from "node:fs";
import { cpus } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { agentsWithFirewall, clientNetworks, clusterOf, labeledClusterOf, rolesOf, withNewSetting } from "./cluster.ts";
import { measureKeystrokes } from "./editor.ts";
import { alternate, peakMemory, printRatio, printRow, time, timeAndMemory, printPaired } from "./measure.ts";
import { layouts, zooCfg } from "./plain-files.ts";
import { sized } from "./size.ts";
import {
  current,
  firstCompile,
  inMilliseconds,
  memory,
  mesosc,
  previous,
  project,
  release,
  removed,
  scratch,
  writeInput,
  writeInventory,
  type Build,
} from "./builds.ts";
import { inventoryOf } from "./inventory.ts";
import { measureScaling } from "./scaling.ts";
import { measureJsonnet } from "./jsonnet.ts";

const parts: Readonly<Record<string, () => void | Promise<void>>> = {
  scaling: measureScaling,
  jsonnet: measureJsonnet,
  startup: measureStartup,
  check: measureCheck,
  "zoo-cfg": measureZooCfg,
  hosts: measurePlainHosts,
  compile: measureCompile,
  json: measureJsonNodes,
  size: measureOutputSize,
  editor: measureEditor,
  plan: measurePlan,
  since: measureSince,
  large: measureLargeCluster,
};

// The playbooks require the Ansible that `npm run test:install` provides.
process.env["PATH"] = [join(project, "node_modules/.cache/python-tools/path"), process.env["PATH"]].join(delimiter);

const selected = process.argv.slice(2);
/** Benchmarks that need root, and have their own arguments. */
const programs = new Map([
  ["rollout", "rollout/main.ts"],
  ["backup", "backup.ts"],
  ["restore", "restore.ts"],
]);
const separate = programs.get(selected[0] ?? "");
if (separate !== undefined) {
  const command = [join(import.meta.dirname, separate), ...selected.slice(1)];
  process.exit(spawnSync(process.execPath, command, { cwd: project, stdio: "inherit" }).status ?? 1);
}
if (selected.some((name) => !Object.hasOwn(parts, name))) {
  console.error(
    `usage: npm run bench [-- PART...]\n       npm run bench -- rollout [apply-restart | apply-agents | restart | agents | preflight]...`,
  );
  console.error("       npm run bench -- {backup | restore} [ROUNDS]");
  console.error(`parts: ${Object.keys(parts).join(", ")}`);
  process.exit(2);
}

type Measure = (build: Build) => number | Promise<number>;

interface LowerBound {
  readonly name: string;
  readonly limit?: number;
  readonly measure: () => number;
}

/** Measures the current build, the previous release, and optionally a lower bound. */
async function compare(name: string, rounds: number, measure: Measure, bound?: LowerBound): Promise<void> {
  const times = await alternate(rounds, {
    previous: () => measure(previous),
    current: () => measure(current),
    bound: bound?.measure ?? (() => 0),
  });
  printRow(name, inMilliseconds(times.current));
  if (bound) printPaired(`  ${bound.name}`, inMilliseconds(times.bound), [times.current, times.bound], bound.limit);
  printPaired(`  mesosc ${release.version}`, inMilliseconds(times.previous), [times.current, times.previous], 1);
}

function printMemory(name: string, limit: number, ...words: readonly string[]): void {
  printMegabytes(name, peakMemory(current.program, ...words), limit);
}

function printMegabytes(name: string, megabytes: number, limit: number): void {
  printRow(name, `${megabytes.toFixed(0)} MB`, "", `≤ ${limit} MB`, megabytes > limit ? "MISSED" : "");
}

/** Checks the walkthrough with the Node that built both releases, and with each executable in `OTHER_NODES`. */
async function measureStartup(): Promise<void> {
  const input = writeInput("walkthrough.mesos", readFileSync(join(project, "fixtures/walkthrough/cluster.mesos")));
  const otherNodes = process.env["OTHER_NODES"]?.split(delimiter) ?? [];
  for (const node of [process.execPath, ...otherNodes]) {
    const check = ({ program }: Build, env = process.env): number => time([node, program, "check", input], { env });
    const times = await alternate(41, {
      previous: () => check(previous),
      current: () => check(current),
      first: () => check(current, { ...process.env, XDG_CACHE_HOME: removed(join(scratch, "empty-cache")) }),
      bound: () => time([node, "-e", "0"]),
    });
    const version = execFileSync(node, ["--version"], { encoding: "utf8" }).trim();
    const printBaseline = (name: string, baseline: readonly number[], limit?: number): void =>
      printPaired(`  ${name}`, inMilliseconds(baseline), [times.current, baseline], limit);
    printRow(`check of the walkthrough, Node ${version}`, inMilliseconds(times.current));
    printBaseline("first run, which writes the code cache", times.first);
    printBaseline("node -e 0", times.bound);
    printBaseline(`mesosc ${release.version}`, times.previous, 1);
  }
  if (otherNodes.length === 0) printRow("check with other Nodes", "", "", "", "SKIPPED: OTHER_NODES is not set");
}

async function measureCheck(): Promise<void> {
  const roles = writeInput("roles.mesos", rolesOf(2_000));
  await compare("check of 10,000 lines with 2,000 roles", 5, (build) => mesosc(build, "check", roles));
}

async function measureZooCfg(): Promise<void> {
  const check = (file: string, status: number) => (): number =>
    time([process.execPath, current.program, "check", file], { status });
  const times = await alternate(21, {
    cluster: check(join(project, "fixtures/walkthrough/cluster.mesos"), 0),
    correct: check(writeInput("zoo.cfg", zooCfg(["z1", "z2", "z3"])), 0),
    // The warning has to hold for every plausible version, which is the slowest case.
    even: check(writeInput("even.cfg", zooCfg(["z1", "z2", "z3", "z4"], "").replace("/var/lib", "/tmp")), 1),
  });
  printRow("check of the walkthrough", inMilliseconds(times.cluster));
  printPaired("  a correct zoo.cfg", inMilliseconds(times.correct), [times.correct, times.cluster], 1.5);
  printPaired("  a zoo.cfg with findings", inMilliseconds(times.even), [times.even, times.cluster], 1.5);
}

/** Four times the hosts may take four times the time and memory. Quadratic growth would approach 16. */
function measurePlainHosts(): void {
  for (const [name, filesOf] of Object.entries(layouts)) {
    const measure = (hosts: number): ReturnType<typeof timeAndMemory> => {
      const folder = removed(join(scratch, "hosts"));
      for (const [path, text] of Object.entries(filesOf(sized(hosts, 6)))) {
        mkdirSync(dirname(join(folder, path)), { recursive: true });
        writeFileSync(join(folder, path), text);
      }
      return timeAndMemory([current.program, "check", folder], { status: name.includes("mistakes") ? 1 : 0 });
    };
    const [small, large] = [measure(250), measure(1_000)];
    printRow(`check of ${name}`);
    const timeRatio = large.milliseconds / small.milliseconds;
    printRatio("  time for 1,000 hosts, ratio to 250", inMilliseconds([large.milliseconds]), timeRatio, 4);
    printRatio("  peak memory, ratio to 250", `${large.megabytes.toFixed(0)} MB`, large.megabytes / small.megabytes, 4);
  }
}

async function measureCompile(): Promise<void> {
  const input = writeInventory("main", inventoryOf(997));
  const copy = join(scratch, "copy");
  await compare("first compile of 1,000 nodes", 9, (build) => firstCompile(build, input), {
    name: "cp -r of the output",
    limit: 1.5,
    measure: () => time(["cp", "-r", current.out, removed(copy)]),
  });
  removed(copy);
  await compare("compile of 1,000 unchanged nodes", 9, (build) => mesosc(build, "compile", input, "-o", build.out), {
    name: "first compile",
    measure: () => firstCompile(current, input),
  });
}

async function measureJsonNodes(): Promise<void> {
  const { fromPattern, fromJson, json } = labeledClusterOf(10_000);
  writeInput("terraform.json", json);
  const inputs = { pattern: writeInput("pattern.mesos", fromPattern), json: writeInput("json.mesos", fromJson) };
  async function row(name: string, rounds: number, measure: (input: string) => number): Promise<void> {
    const times = await alternate(rounds, { pattern: () => measure(inputs.pattern), json: () => measure(inputs.json) });
    printRow(`${name} of 10,000 nodes from JSON`, inMilliseconds(times.json));
    printPaired("  the same nodes as patterns", inMilliseconds(times.pattern), [times.json, times.pattern], 1.2);
  }
  await row("check", 9, (input) => mesosc(current, "check", input));
  await row("first compile", 3, (input) => firstCompile(current, input));
  removed(current.out);
}

function measureOutputSize(): void {
  printMegabytes("Ansible output for 1,000 agents with a firewall", ansibleMegabytes(1_000, 1).stored, 40);
  const [half, scattered] = [ansibleMegabytes(500, 2), ansibleMegabytes(1_000, 2)];
  printMegabytes("  if no addresses are adjacent", scattered.stored, 40);
  printRow("    500 agents", `${half.stored.toFixed(0)} MB`, `${(scattered.stored / half.stored).toFixed(2)} ×`);
  printRow("    1,000 agents, without hard links", `${scattered.copied.toFixed(0)} MB`);
}

/** `stored` counts hard links to one file once, as `du` does. */
function ansibleMegabytes(count: number, distance: 1 | 2): Record<"stored" | "copied", number> {
  const input = writeInput("firewall.mesos", agentsWithFirewall(count, distance));
  mesosc(current, "compile", input, "-o", removed(current.out), "--format", "ansible");
  const files = readdirSync(current.out, { recursive: true, encoding: "utf8" }).map((path) =>
    lstatSync(join(current.out, path)),
  );
  const total = (sizeOf: (file: Stats) => number): number =>
    files.reduce((sum, each) => sum + (each.isFile() ? sizeOf(each) : 0), 0) / 1e6;
  return { stored: total(({ size, nlink }) => size / nlink), copied: total(({ size }) => size) };
}

async function measureEditor(): Promise<void> {
  await compare("diagnostics after a keystroke, 1,000 lines", 7, keystrokesIn(4));
  await compare("diagnostics after a keystroke, 10,000 lines", 3, keystrokesIn(40));
}

function keystrokesIn(racks: number): Measure {
  return (build) => measureKeystrokes(build.program, join(build.directory, `racks${racks}`), racks);
}

async function measurePlan(): Promise<void> {
  const input = writeInventory("main", inventoryOf(997));
  for (const build of [previous, current]) firstCompile(build, input);
  await comparePlans("1,000", writeInventory("changed", inventoryOf(997, { isChanged: true })), 7);
  const { small, large } = await alternate(3, { small: planOfNetworks(2_000), large: planOfNetworks(20_000) });
  printRow("plan of 20,000 changed client networks", inMilliseconds(large));
  printPaired("  2,000 networks", inMilliseconds(small), [large, small], 10);
}

/** Half of the unrelated files are next to the cluster file, so Git has to list them. */
async function measureSince(): Promise<void> {
  const repository = join(scratch, "repository");
  for (let index = 0; index < sized(30_000, 10); index++) {
    const directory = index % 2 === 0 ? repository : join(repository, "other", String(index % 300));
    mkdirSync(directory, { recursive: true });
    writeFileSync(join(directory, `file${index}`), `file ${index}\n`);
  }
  const git = (...words: readonly string[]): number =>
    time(["git", "-C", repository, "-c", "user.name=a", "-c", "user.email=a@example.com", "-c", "gc.auto=0", ...words]);
  git("init");
  for (const nodes of [6, 1_000]) {
    const input = writeInput("repository/cluster.mesos", clusterOf(nodes));
    git("add", ".");
    git("commit", "--quiet", "--no-gpg-sign", "--message", `${nodes} nodes`);
    firstCompile(current, input);
    writeFileSync(input, clusterOf(nodes).replace("agents on r* {", "$&\n  gc_delay = 2d"));
    const { since, from } = await alternate(11, {
      since: () => mesosc(current, "plan", input, "--since", "HEAD"),
      from: () => mesosc(current, "plan", input, "--from", current.out),
    });
    printRow(`plan --since, ${nodes.toLocaleString("en")} nodes, 30,000 other files`, inMilliseconds(since));
    printPaired("  plan --from", inMilliseconds(from), [since, from], 1.5);
  }
  removed(repository);
}

function planOfNetworks(count: number): () => number {
  const write = (variant: number): string => writeInput(`${count}-${variant}.mesos`, clientNetworks(count, variant));
  const [before, after] = [write(1), write(2)];
  const out = join(scratch, `networks-${count}`);
  mesosc(current, "compile", before, "-o", out);
  return () => mesosc(current, "plan", after, "--from", out);
}

/** Plans a new setting on every agent of the cluster that both builds compiled last. */
async function comparePlans(nodes: string, changed: string, rounds: number): Promise<void> {
  const name = `plan of ${nodes} changed nodes`;
  await compare(name, rounds, (build) => mesosc(build, "plan", changed, "--from", build.out));
  printMemory("  peak memory", 200, "plan", changed, "--from", current.out);
}

async function measureLargeCluster(): Promise<void> {
  const input = writeInput("cluster.mesos", clusterOf(10_000));
  firstCompile(previous, input);
  printMemory("compile of 10,000 nodes, peak memory", 150, "compile", input, "-o", removed(current.out));
  await comparePlans("10,000", writeInput("changed.mesos", withNewSetting(clusterOf(10_000))), 3);
  const words = ({ directory, out }: Build): readonly string[] => [
    "import",
    out,
    "-o",
    join(mkdtempSync(join(directory, "import-")), "cluster.mesos"),
  ];
  await compare("import of 10,000 nodes", 3, (build) => mesosc(build, ...words(build)));
  printMemory("  peak memory", 500, ...words(current));
  for (const { out } of [previous, current]) removed(out);
}

console.log(`Node ${process.version}, ${cpus().length} × ${cpus()[0]?.model}, files in ${memory}\n`);
printRow("", "", "ratio", "goal");
for (const name of selected.length > 0 ? selected : Object.keys(parts)) await parts[name]?.();
