// A Vite plugin with which Node itself loads src/ and grammar/. Vitest's module runner would request each module from the
// main process, and call a getter for each use of an import.
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { build } from "esbuild";
import type { Plugin } from "vitest/config";

const root = join(import.meta.dirname, "..");
/** Vitest leaves the modules below node_modules to Node. */
const cache = join(root, "node_modules/.cache/sources");

/** Translates each source to one module with a source map. */
async function transpile(): Promise<void> {
  const { outputFiles } = await build({
    absWorkingDir: root,
    entryPoints: ["src/**/*.ts", "grammar/*.ts"],
    outdir: cache,
    outExtension: { ".js": ".mjs" },
    target: `node${process.versions.node}`,
    sourcemap: "inline",
    sourcesContent: false,
    write: false,
  });
  for (const { path, text } of outputFiles) {
    const original = join(root, relative(cache, dirname(path)));
    const code = text
      .replace(/((?:from |import\(?\s*)"\.[^"]*)\.ts"/g, '$1.mjs"')
      .replace(/from "(\.[^"]*\.json)"/g, `from "${relative(dirname(path), original)}/$1"`)
      .replaceAll("import.meta.dirname", () => JSON.stringify(original));
    update(path, code);
  }
  // An import of a deleted source must fail.
  const current = new Set(outputFiles.map(({ path }) => path));
  for (const name of readdirSync(cache, { recursive: true, encoding: "utf8" }))
    if (name.endsWith(".mjs") && !current.has(join(cache, name))) rmSync(join(cache, name), { force: true });
}

/** Replaces the file atomically, because another test run may be reading it. */
function update(path: string, text: string): void {
  if (existsSync(path) && readFileSync(path, "utf8") === text) return;
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(`${path}.${process.pid}`, text);
  renameSync(`${path}.${process.pid}`, path);
}

export const nativeSources: Plugin = {
  name: "native sources",
  enforce: "pre",
  configResolved: transpile,
  resolveId(specifier, importer) {
    if (importer === undefined || !specifier.startsWith(".")) return undefined;
    const path = relative(root, join(dirname(importer), specifier));
    return /^(src|grammar)\/.*\.ts$/.test(path) ? join(cache, path.replace(/ts$/, "mjs")) : undefined;
  },
};
