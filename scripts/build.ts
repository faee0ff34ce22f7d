// Builds the package into dist/: the command line, the library for Node.js and for browsers, and the schemas.
// docs/internals/development.md says why it has each optimization.
import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { promisify } from "node:util";
import esbuild, { type BuildOptions, type Metafile } from "esbuild";
import manifest from "../package.json" with { type: "json" };
import { forBrowsers } from "./browser.ts";
import { billOfMaterials, bundledPackages, licensesOf } from "./bundled-packages.ts";
import { compiledTargets, compileTargets } from "./targets.ts";
import { precompiledTemplates } from "./templates.ts";

const root = join(import.meta.dirname, "..");
const dist = join(root, "dist");

const shared = {
  absWorkingDir: root,
  bundle: true,
  platform: "node",
  // VS Code runs the extension's copy on its own Node.js.
  target: "node24",
  // The package's `main` is a UMD module, whose imports esbuild can't follow.
  alias: { "jsonc-parser": "jsonc-parser/lib/esm/main.js" },
  // The licenses are in LICENSES.txt.
  legalComments: "none",
  metafile: true,
  logLevel: "warning",
} satisfies BuildOptions;

/** Bundles the command line. Each command is evaluated when it is first imported. */
async function buildProgram(): Promise<Metafile> {
  const { metafile } = await esbuild.build({
    ...shared,
    minify: true,
    entryPoints: ["src/surfaces/cli/mesosc.ts"],
    format: "cjs",
    plugins: [compiledTargets, precompiledTemplates],
    define: { "import.meta.dirname": "__dirname" },
    // The launcher calls this function.
    banner: { js: "(function (require, __dirname) {" },
    footer: { js: "})" },
    outfile: "dist/program.cjs",
  });
  // The launcher names its caches after the bundle's hash, so it is built second.
  const bundle = readFileSync(join(dist, "program.cjs"));
  await buildLauncher(createHash("sha256").update(bundle).digest("hex").slice(0, 16));
  writeFileSync(join(dist, "package.json"), '{ "type": "commonjs" }\n');
  return metafile;
}

function buildLauncher(bundleHash: string): Promise<unknown> {
  return esbuild.build({
    ...shared,
    entryPoints: ["scripts/launcher/main.ts"],
    // An unsupported Node.js must be able to parse the launcher, which then names the required version.
    target: "node12",
    define: { BUNDLE_HASH: JSON.stringify(bundleHash), "import.meta.dirname": "__dirname" },
    outfile: "dist/mesosc.js",
  });
}

async function buildLibrary(): Promise<Metafile> {
  const { metafile } = await esbuild.build({
    ...shared,
    entryPoints: ["src/surfaces/library/api.ts"],
    format: "esm",
    plugins: [compiledTargets, precompiledTemplates],
    // Some of the packages inside are CommonJS.
    banner: { js: 'import * as __module from "node:module"; const require = __module.createRequire(import.meta.url);' },
    outfile: "dist/api.mjs",
  });
  return metafile;
}

async function buildBrowserLibrary(): Promise<Metafile> {
  const { metafile } = await esbuild.build({
    ...forBrowsers,
    metafile: true,
    entryPoints: ["src/surfaces/library/browser.ts"],
    outfile: "dist/browser.mjs",
  });
  return metafile;
}

async function buildTypes(): Promise<void> {
  await node("node_modules/native-typescript/bin/tsc", "--singleThreaded", "--project", "scripts/tsconfig.types.json");
  writeFileSync(join(dist, "types/package.json"), '{ "type": "module" }\n');
}

/** The JSON Schemas of the command output and of mesosc.json. */
function copySchemas(): void {
  mkdirSync(join(dist, "schemas"));
  const generated = [
    "compiler/diagnostics/diagnostics",
    "operations/backup/backups",
    "operations/certs/certs",
    "operations/deploy/apply",
    "operations/export/export",
    "operations/plan/plan",
    "operations/ports/ports",
    "operations/preflight/preflight",
    "operations/backup/restore/copies",
    "operations/backup/restore/restore",
    "operations/status/status",
  ].map((path) => `${path}.schema.generated`);
  for (const path of [...generated, "compiler/settings/settings.schema"])
    copy(`src/${path}.json`, `schemas/${basename(path).split(".")[0]}.json`);
}

/** Copies a file into dist/ without its mode, which depends on the umask of the checkout. */
function copy(source: string, name: string): void {
  writeFileSync(join(dist, name), readFileSync(join(root, source)));
}

function node(...words: readonly string[]): Promise<unknown> {
  return promisify(execFile)(process.execPath, words, { cwd: root });
}

process.umask(0o022);
rmSync(dist, { recursive: true, force: true });
mkdirSync(dist);
compileTargets();
const [, ...metafiles] = await Promise.all([buildTypes(), buildProgram(), buildLibrary(), buildBrowserLibrary()]);
const packages = metafiles.flatMap((metafile) => bundledPackages(root, metafile));
writeFileSync(join(dist, "LICENSES.txt"), licensesOf(packages));
writeFileSync(join(dist, "bom.cdx.json"), billOfMaterials(manifest, packages));
copySchemas();
