// Compares mesosc with go-jsonnet, which writes the same files from the same hosts, and checks nothing.
//
// Its program is derived from mesosc's output, by replacing the values of each host in the files with variables.
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import {
  current,
  firstCompile,
  inMilliseconds,
  project,
  removed,
  scratch,
  writeInput,
  writeInventory,
} from "./builds.ts";
import { inventoryOf } from "./inventory.ts";
import { alternate, medianRatio, printRow, time } from "./measure.ts";

const version = "0.22.0";

type Host = Readonly<Record<"ip" | "rack" | "cpus", string | number>>;

export async function measureJsonnet(): Promise<void> {
  const program = installJsonnet();
  if (program === undefined) return printRow("go-jsonnet", "", "", "", "SKIPPED: `go install` failed");
  for (const [nodes, goal] of [[6], [1_000, 2]] as const) {
    const inventory = inventoryOf(nodes - 3);
    const input = writeInventory("main", inventory);
    firstCompile(current, input);
    const expected = readFiles(current.out);
    const source = writeInput("main/cluster.jsonnet", deriveProgram(JSON.parse(inventory["hosts.json"]), expected));
    const output = join(scratch, "jsonnet");
    const times = await alternate(7, {
      own: () => firstCompile(current, input),
      peer: () => time([program, "--string", "--no-trailing-newline", "-c", "-m", removed(output), source]),
    });
    const actual = readFiles(output);
    const different = [...expected.keys(), ...actual.keys()].find((path) => expected.get(path) !== actual.get(path));
    if (different !== undefined) throw new Error(`go-jsonnet and mesosc differ in ${different}`);
    const factor = medianRatio(times.peer, times.own);
    const target = goal === undefined ? [] : [`≥ ${goal} ×`, factor < goal ? "MISSED" : ""];
    printRow(`first compile of ${nodes.toLocaleString("en")} nodes`, inMilliseconds(times.own));
    printRow(
      `  go-jsonnet ${version} (its time ÷ mesosc's)`,
      inMilliseconds(times.peer),
      `${factor.toFixed(2)} ×`,
      ...target,
    );
    removed(output);
  }
}

/** Undefined without Go. */
function installJsonnet(): string | undefined {
  const directory = join(project, `node_modules/.cache/jsonnet-${version}`);
  const program = join(directory, "jsonnet");
  const words = ["install", `github.com/google/go-jsonnet/cmd/jsonnet@v${version}`];
  if (!existsSync(program)) spawnSync("go", words, { env: { ...process.env, GOBIN: directory } });
  return existsSync(program) ? program : undefined;
}

/** The files of the nodes, by path. Jsonnet can't write links or set modes. */
function readFiles(root: string): ReadonlyMap<string, string> {
  const paths = readdirSync(root, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.parentPath !== root)
    .map(({ parentPath, name }) => join(parentPath, name));
  return new Map(paths.map((path) => [relative(root, path), readFileSync(path, "utf8")]));
}

/** Each distinct text is a constant or a function of the host, and hosts with the same texts share a list of files. */
function deriveProgram(hosts: Readonly<Record<string, Host>>, files: ReadonlyMap<string, string>): string {
  const [texts, kinds] = [new Map<string, number>(), new Map<string, number>()];
  const numberOf = (known: Map<string, number>, key: string): number =>
    known.get(key) ?? known.set(key, known.size).size - 1;
  const counts = new Map<string, number>();
  for (const text of files.values()) counts.set(text, (counts.get(text) ?? 0) + 1);
  const kindOf = Array.from(
    Map.groupBy(files, ([path]) => path.slice(0, path.indexOf("/"))),
    ([name, own]) => {
      const entries = own.map(([path, text]) => {
        const expression = expressionFor(text, name, hosts[name], counts.get(text) === 1);
        const isConstant = expression === JSON.stringify(text);
        const value = isConstant ? `texts[${numberOf(texts, expression)}]` : expression;
        return `[name + ${JSON.stringify(path.slice(name.length))}]: ${value}`;
      });
      return [name, numberOf(kinds, `function(name, host) { ${entries.join(", ")} }`)];
    },
  );
  return `local hosts = import "hosts.json";
local texts = [${[...texts.keys()].join(",\n")}];
local kinds = [${[...kinds.keys()].join(",\n")}];
local kindOf = ${JSON.stringify(Object.fromEntries(kindOf))};
{
  [path]: files[path]
  for name in std.objectFields(hosts)
  for files in [kinds[kindOf[name]](name, hosts[name])]
  for path in std.objectFields(files)
}
`;
}

/** A text that other hosts have too, such as a list of all agents, stays a constant. */
function expressionFor(text: string, name: string, host: Host | undefined, isUnique: boolean): string {
  const field = (["ip", "rack", "cpus"] as const).find((key) => text === `${host?.[key]}\n`);
  if (field !== undefined) return `host.${field} + "\\n"`;
  return (isUnique ? text.split(name) : [text]).map((part) => JSON.stringify(part)).join(" + name + ");
}
