// Compiles the YAML under targets/ to the JSON that the package ships. Users' targets can copy or refer to these files.
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Plugin } from "esbuild";
import { builtinFormat } from "../src/compiler/workspace/builtin-format.ts";

const root = join(import.meta.dirname, "..");

/** `path` is relative to the project. */
export const readYaml = (path: string): unknown =>
  JSON.parse(builtinFormat.toJson(readFileSync(join(root, path), "utf8"), path));

/** Writes a JSON file next to each YAML file. Git ignores them. */
export function compileTargets(): void {
  const paths = readdirSync(join(root, "targets"), { recursive: true, encoding: "utf8" })
    .map((path) => `targets/${path.replaceAll("\\", "/")}`)
    .filter((path) => !/^targets\/(runtime|schemas|texts)\//.test(path));
  for (const path of paths) if (path.endsWith(".json")) rmSync(join(root, path));
  for (const path of paths)
    if (path.endsWith(".yaml")) writeFileSync(join(root, path.replace(/yaml$/, "json")), `${print(readYaml(path))}\n`);
}

/** Compact enough to parse quickly, with line breaks so that a copy can be edited: one line for each option or file. */
function print(value: unknown, indent = ""): string {
  const compact = JSON.stringify(value);
  if (typeof value !== "object" || value === null || compact.length <= 200) return compact;
  const inner = `${indent}\t`;
  if (Array.isArray(value)) {
    const items = value.map((item) => (indent === "" ? JSON.stringify(item) : print(item, inner)));
    return `[\n${items.map((item) => inner + item).join(",\n")}\n${indent}]`;
  }
  const entries = Object.entries(value).map(([key, item]) => `${inner}${JSON.stringify(key)}:${print(item, inner)}`);
  return `{\n${entries.join(",\n")}\n${indent}}`;
}

/** An esbuild plugin: the bundle reads the compiled files. */
export const compiledTargets: Plugin = {
  name: "compiled targets",
  setup({ onLoad }) {
    onLoad({ filter: /[\\/]builtin-format\.ts$/ }, () => ({
      contents: 'export { jsonFormat as builtinFormat } from "../targets/read-folder.ts";',
    }));
  },
};
