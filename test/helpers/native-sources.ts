// A Vite plugin with which Node itself loads src/ and grammar/. Vitest's module runner would request each module from the
// main process, and call a getter for each use of an import.
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, realpathSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { transform, version } from "esbuild";
import glob from "fast-glob";
import type { Plugin } from "vitest/config";

const root = join(import.meta.dirname, "../..");
const checkout = createHash("sha256").update(root).digest("hex").slice(0, 8);
/** Vitest leaves the modules below node_modules to Node. Several Git worktrees can share that directory through a link. */
const cache = join(realpathSync(join(root, "node_modules")), `.cache/sources-${checkout}`);

const read = (path: string): string => readFileSync(path, "utf8");
const moduleOf = (source: string): string => join(cache, source.replace(/ts$/, "mjs"));

const tsconfigRaw = read(join(root, "tsconfig.json"));
/** Everything besides its source that a module depends on. */
const tools = [root, process.version, version, tsconfigRaw, read(join(root, "test/helpers/native-sources.ts"))].join();

async function transpileAll(): Promise<void> {
  const sources = glob.sync(["src/**/*.ts", "grammar/*.ts"], { cwd: root });
  await Promise.all(sources.map(transpile));
  // An import of a deleted source must fail.
  const current = new Set(sources.map(moduleOf));
  for (const path of glob.sync("**/*.mjs", { cwd: cache, absolute: true }))
    if (!current.has(path)) rmSync(path, { force: true });
}

/** Translates a source to one module with a source map, unless the digest at the module's end is current. */
async function transpile(source: string): Promise<void> {
  const [original, path] = [join(root, source), moduleOf(source)];
  const text = read(original);
  const digest = `// ${createHash("sha256").update(tools).update(text).digest("hex")}\n`;
  if (existsSync(path) && read(path).endsWith(digest)) return;
  const sourcefile = relative(dirname(path), original);
  const target = `node${process.versions.node}`;
  const options = { loader: "ts", sourcemap: "inline", sourcesContent: false } as const;
  const code = (await transform(text, { ...options, sourcefile, target, tsconfigRaw })).code
    .replace(/((?:from |import\(?\s*)"\.[^"]*)\.ts"/g, '$1.mjs"')
    .replace(/from "(\.[^"]*\.json)"/g, `from "${dirname(sourcefile)}/$1"`)
    .replaceAll("import.meta.dirname", () => JSON.stringify(dirname(original)));
  // Another test run may be reading the module.
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(`${path}.${process.pid}`, code + digest);
  renameSync(`${path}.${process.pid}`, path);
}

export const nativeSources: Plugin = {
  name: "native sources",
  enforce: "pre",
  configResolved: transpileAll,
  resolveId(specifier, importer) {
    if (importer === undefined || !specifier.startsWith(".")) return undefined;
    const path = relative(root, join(dirname(importer), specifier));
    return /^(src|grammar)\/.*\.ts$/.test(path) ? moduleOf(path) : undefined;
  },
};
