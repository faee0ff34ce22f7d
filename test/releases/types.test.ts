// TypeScript that uses the library of a release compiles with today's declarations.
import { spawnSync } from "node:child_process";
import { mkdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../helpers/folder.ts";
import { releasesWith, root } from "./releases.ts";

/** Types that users derive from `NodeTree`, whose `record` and `bundles` must be both optional and defined. */
const derived = `import { compile, type CompileResult, type NodeTree } from "mesosc";
const tree: NodeTree = { node: "a", address: undefined, os: "debian12", files: [], services: [], releases: {}, fixed: {}, ids: {}, optionFolders: [] };
interface Labeled extends NodeTree { readonly label: string }
const labeled: Labeled = { ...tree, record: { name: "a", services: [] }, bundles: [], label: "a" };
const names = ({ bundles, record }: Omit<NodeTree, "files">): string[] => [record.name, ...bundles.map(({ name }) => name)];
const result: CompileResult = await compile({ source: { text: "" } });
[labeled, ...result.nodes()].map(names);
(it: Pick<NodeTree, "bundles">): NodeTree["bundles"][number] | undefined => it.bundles[0];
`;

/** Compiles with the settings of `tsc --init`, and returns the lines with errors as `FILE: code`. */
function rejectedLines(
  compiler: string,
  files: Readonly<Record<string, string>>,
  ...flags: string[]
): readonly string[] {
  const cwd = temporaryFolder({ ...files, "package.json": '{ "type": "module" }' });
  mkdirSync(join(cwd, "node_modules"));
  symlinkSync(root, join(cwd, "node_modules/mesosc"));
  const tsc = (...words: string[]) =>
    spawnSync(process.execPath, [join(root, "node_modules", compiler, "bin/tsc"), ...words], { cwd, encoding: "utf8" });
  expect(tsc("--init").status).toBe(0);
  const { status, stdout, stderr } = tsc("--noEmit", "--pretty", "false", "--lib", "es2022", ...flags);
  const errors = stdout.split("\n").filter((line) => /^\S/.test(line));
  expect(status === 0, stdout + stderr).toBe(errors.length === 0);
  return errors.map((error) => {
    const [, file = "", line] = /^(.*?)\((\d+),/.exec(error) ?? [];
    const code = files[file]?.split("\n")[Number(line) - 1];
    if (code === undefined) throw new Error(stdout);
    return `${file}: ${code}`;
  });
}

const strictest = "--noPropertyAccessFromIndexSignature";

test("the consumer of each release compiles with the settings of tsc --init, with and without exact optional properties", () => {
  const all = releasesWith("consumer.ts");
  const files = Object.fromEntries(all.map(([version, release]) => [`${version}.ts`, release.text("consumer.ts")]));
  const exact = rejectedLines("native-typescript", files, strictest);
  const inexact = rejectedLines("native-typescript", files, "--exactOptionalPropertyTypes", "false");
  const rejected = [...exact, ...inexact.filter((line) => !exact.includes(line)).map((line) => `${line} (inexact)`)];
  for (const [version, release] of all) {
    const prefix = `${version}.ts: `;
    const own = rejected.filter((line) => line.startsWith(prefix));
    release.expectOnlyExceptions(
      "types",
      own.map((line) => line.slice(prefix.length)),
    );
  }
});

test.each(["native-typescript", "typescript"])("types derived from NodeTree compile with %s", (compiler) => {
  expect(rejectedLines(compiler, { "derived.ts": derived }, strictest)).toEqual([]);
});
