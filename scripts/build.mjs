// Builds the package into dist/: the command line, the library for Node.js and for browsers, and the schemas.
// bench/build.md lists what each optimization saves.
import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { promisify } from "node:util";
import esbuild from "esbuild";
import { forBrowsers } from "./browser.mjs";
import { billOfMaterials, bundledPackages, licensesOf } from "./bundled-packages.mjs";
import { libraryPatches } from "./library-patches.mjs";
import { compiledTargets, compileTargets } from "./targets.mjs";
import { precompiledTemplates } from "./templates.mjs";

const root = join(import.meta.dirname, "..");
const dist = join(root, "dist");

const shared = {
  absWorkingDir: root,
  bundle: true,
  platform: "node",
  target: "node20",
  // The package's `main` is a UMD module, whose imports esbuild can't follow.
  alias: { "jsonc-parser": "jsonc-parser/lib/esm/main.js" },
  // The licenses are in LICENSES.txt.
  legalComments: "none",
  metafile: true,
  logLevel: "warning",
};

/** Bundles the command line. Each command is evaluated when it is first imported. */
async function buildProgram() {
  const { metafile } = await esbuild.build({
    ...shared,
    minify: true,
    entryPoints: ["src/surfaces/cli/mesosc.ts"],
    format: "cjs",
    plugins: [compiledTargets, precompiledTemplates, libraryPatches],
    define: { "import.meta.dirname": "__dirname" },
    // The wrapper that Node puts around a CommonJS module, for the launcher.
    banner: { js: "(function (exports, require, module, __filename, __dirname) {" },
    footer: { js: "})" },
    outfile: "dist/program.cjs",
  });
  // The launcher names its caches after the bundle's hash, so it is built second.
  const bundle = readFileSync(join(dist, "program.cjs"));
  await buildLauncher(createHash("sha256").update(bundle).digest("hex").slice(0, 16));
  writeFileSync(join(dist, "package.json"), '{ "type": "commonjs" }\n');
  return metafile;
}

/** @param {string} bundleHash */
function buildLauncher(bundleHash) {
  return esbuild.build({
    ...shared,
    entryPoints: ["scripts/launcher/main.cjs"],
    define: { BUNDLE_HASH: JSON.stringify(bundleHash) },
    outfile: "dist/mesosc.js",
  });
}

async function buildLibrary() {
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

async function buildBrowserLibrary() {
  const { metafile } = await esbuild.build({
    ...forBrowsers,
    metafile: true,
    entryPoints: ["src/surfaces/library/browser.ts"],
    outfile: "dist/browser.mjs",
  });
  return metafile;
}

async function buildTypes() {
  await node("node_modules/native-typescript/bin/tsc", "--singleThreaded", "--project", "scripts/tsconfig.types.json");
  writeFileSync(join(dist, "types/package.json"), '{ "type": "module" }\n');
}

/** The JSON Schemas of the command output and of mesosc.json. */
function copySchemas() {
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
function copy(source, name) {
  writeFileSync(join(dist, name), readFileSync(join(root, source)));
}

function node(...words) {
  return promisify(execFile)(process.execPath, words, { cwd: root });
}

process.umask(0o022);
rmSync(dist, { recursive: true, force: true });
mkdirSync(dist);
compileTargets();
const [, ...metafiles] = await Promise.all([buildTypes(), buildProgram(), buildLibrary(), buildBrowserLibrary()]);
const packages = metafiles.flatMap((metafile) => bundledPackages(root, metafile));
const manifest = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
writeFileSync(join(dist, "LICENSES.txt"), licensesOf(packages));
writeFileSync(join(dist, "bom.cdx.json"), billOfMaterials(manifest, packages));
copySchemas();
