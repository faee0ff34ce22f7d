// TypeScript that reads or constructs the library types of a released version compiles with today's declarations.
import { mkdirSync, readdirSync, readFileSync, symlinkSync } from "node:fs";
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../helpers/folder.ts";

const root = join(import.meta.dirname, "../../..");
const released = join(root, "fixtures/released");

/** Uses that a later release contradicts, so that no declaration can satisfy both. */
const superseded: Readonly<Record<string, readonly string[]>> = {
  // 0.2.0 wraps secrets in objects, and has more required properties.
  fdad47d: [
    "read CompileResult",
    "read NodePlan",
    "read PlannedFile",
    "read Service",
    "read compile",
    "construct CheckResult",
    "construct CompileResult",
    "construct NodePlan",
    "construct PlannedFile",
    "construct Service",
  ],
  // In every other release, the files of this type have `secret`.
  dbf0407: ["construct CompileResult"],
};

const prelude = `import type * as api from "mesosc";
import type * as browser from "mesosc/browser";
type Secret = Exclude<api.TreeFile["content"], string>;
type SecretDigest = ReturnType<Secret["digestWith"]>;
type Opaque = string | number | boolean | null | undefined | Secret | SecretDigest | ((...words: never) => unknown);
/** T, written as an object literal. */
type Literal<T> = T extends () => Iterable<infer N extends object> ? () => Iterable<Literal<N>> : T extends Opaque ? T : { [K in keyof T]: Literal<T[K]> };
/** The result of reading each property of Old from New. */
type Read<New, Old> = [New, Old] extends [() => Iterable<infer N>, () => Iterable<infer O>] ? () => Iterable<Read<N, O>>
  : [Old] extends [Opaque | readonly unknown[]] ? New
  : [keyof Old] extends [never] ? New
  : { [K in keyof Old]: K extends keyof New ? Read<New[K], Old[K]> : unknown };
`;

/** The declarations of a release, followed by one labeled line for each use. */
function programFor(release: string): string {
  const types = readFileSync(join(released, release, "types.d.ts"), "utf8");
  const exports = /^export type \{ (.*) \}/m.exec(types)?.[1]?.split(", ") ?? [];
  expect(exports).toContain("Input");
  const uses = exports.flatMap((entry) => {
    const [old = "", name = old] = entry.split(" as ");
    const current = `${["Compiled", "Files"].includes(name) ? "browser" : "api"}.${name}`;
    return [
      `(value: Literal<${old}>): ${current} => value; // construct ${name}`,
      `(value: Read<${current}, ${old}>): ${old} => value; // read ${name}`,
    ];
  });
  uses.push("(value: typeof api.compile): ((input: Input) => Promise<CompileResult>) => value; // read compile");
  uses.push("(value: typeof api.check): ((input: Input) => Promise<CheckResult>) => value; // read check");
  return prelude + types + uses.filter((use) => !superseded[release]?.some((label) => use.endsWith(label))).join("\n");
}

const example = `import { compile, type CompileResult, type NodeTree } from "mesosc";
const tree: NodeTree = { node: "a", address: undefined, os: "debian12", files: [], services: [], releases: {}, fixed: {}, ids: {}, optionFolders: [] };
interface Labeled extends NodeTree { readonly label: string }
const labeled: Labeled = { ...tree, record: { name: "a", services: [] }, bundles: [], label: "a" };
const names = ({ bundles, record }: NodeTree): string[] => [record.name, ...bundles.map(({ name }) => name)];
const result: CompileResult = await compile({ source: { text: "" } });
[labeled, ...result.nodes()].map(names);
`;

test("code that reads or constructs the types of a released version compiles", () => {
  const programs = Object.fromEntries(readdirSync(released).map((release) => [`${release}.mts`, programFor(release)]));
  programs["example.mts"] = example;
  const cwd = temporaryFolder(programs);
  mkdirSync(join(cwd, "node_modules"));
  symlinkSync(root, join(cwd, "node_modules/mesosc"));
  const tsc = join(root, "node_modules/native-typescript/bin/tsc");
  const flags = "--ignoreConfig --noEmit --strict --skipLibCheck --pretty --module nodenext --lib es2022".split(" ");
  const { status, stdout } = spawnSync(process.execPath, [tsc, ...flags, ...Object.keys(programs)], {
    cwd,
    encoding: "utf8",
  });
  expect(status, stdout).toBe(0);
});
