// Builds the package into dist/: the command line with V8's code cache, the library for Node.js and for browsers, and the schemas.
// In `check`, compiling YAML to JSON and V8's code cache each save about 270 ms, and minification, the separate bundle and lazy imports
// 10 to 20 ms each. Precompiled templates save 90 ms in `compile`.
import { execFile } from "node:child_process";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { promisify } from "node:util";
import esbuild from "esbuild";
import { forBrowsers } from "./browser.mjs";
import { billOfMaterials, bundledPackages, licensesOf } from "./bundled-packages.mjs";
import { compiledTargets, compileTargets } from "./targets.mjs";
import { precompiledTemplates } from "./templates.mjs";

const root = join(import.meta.dirname, "..");
const dist = join(root, "dist");

const shared = {
  absWorkingDir: root,
  bundle: true,
  platform: "node",
  target: "node20",
  // The licenses are in LICENSES.txt.
  legalComments: "none",
  metafile: true,
  logLevel: "warning",
};

/** The synchronous functions that mesosc calls in modules that are slow to load and that most runs don't need. */
const lazyFunctions = {
  "fast-glob": ["sync"],
  "tar-stream": ["pack", "extract"],
  "node:child_process": ["spawn", "spawnSync"],
  "node:os": ["homedir", "tmpdir"],
  "node:zlib": ["createGunzip", "gzipSync"],
  "node:module": ["createRequire"],
  "certificate-issuer.ts": ["issuerKeyOf"],
};

/** Loads each of these modules on the first call. */
const lazyModules = {
  name: "lazy modules",
  setup({ onResolve, onLoad }) {
    const filter = new RegExp(`(^|/)(${Object.keys(lazyFunctions).join("|")})$`);
    onResolve({ filter }, ({ path, namespace, resolveDir }) =>
      namespace === "lazy" ? undefined : { path, namespace: "lazy", pluginData: resolveDir },
    );
    onLoad({ filter: /./, namespace: "lazy" }, ({ path, pluginData: resolveDir }) => ({
      contents: lazyFunctions[basename(path)]
        .map((name) => `exports.${name} = (...values) => require("${path}").${name}(...values);`)
        .join("\n"),
      resolveDir,
    }));
  },
};

/** Equivalent code for two slow parts of Chevrotain's start, by file. */
const chevrotainEdits = {
  // Computes an entry when it is needed, instead of a table of 65,536.
  "lexer.js": [
    ["initCharCodeToOptimizedIndexMap();", ""],
    ["charCodeToOptimizedIdxMap[charCode]", "255 + ~~(charCode / 255)"],
  ],
  // Recording the grammar adds and deletes 89 properties. After `toFastProperties`, each of these changes rebuilds the object.
  "parser.js": [
    ["toFastProperties(this);", ""],
    ["this.disableRecording();", "this.disableRecording(); toFastProperties(this);"],
  ],
};

const fasterChevrotain = {
  name: "faster Chevrotain",
  setup({ onLoad }) {
    onLoad({ filter: /[\\/]chevrotain[\\/]lib[\\/].*[\\/](lexer|parser)\.js$/ }, ({ path }) => {
      let contents = readFileSync(path, "utf8");
      for (const [before, after] of chevrotainEdits[basename(path)]) {
        if (contents.split(before).length !== 2) throw new Error(`${path} has changed: review \`chevrotainEdits\``);
        contents = contents.replace(before, after);
      }
      return { contents };
    });
  },
};

/** Editors and Git hooks run `check` on every change, and it starts faster without the other commands and `--fix`. */
const onlyCheck = {
  name: "only check",
  setup({ onResolve }) {
    onResolve({ filter: /^\.\.?\/(commands\/|hosts\/read-ahead-worker|fix-files)/ }, ({ path }) =>
      path.endsWith("/check.ts") ? undefined : { external: true },
    );
  },
};

/** Bundles the command line. Each command is evaluated when it is first imported. */
async function bundleCommands(name, ...plugins) {
  const { metafile } = await esbuild.build({
    ...shared,
    minify: true,
    entryPoints: ["src/surfaces/cli/mesosc.ts"],
    format: "cjs",
    plugins: [...plugins, lazyModules, fasterChevrotain, compiledTargets, precompiledTemplates],
    define: { "import.meta.dirname": "__dirname" },
    // The wrapper that Node puts around a CommonJS module, for the launcher.
    banner: { js: "(function (exports, require, module, __filename, __dirname) {" },
    footer: { js: "})" },
    outfile: `dist/${name}.cjs`,
  });
  return metafile;
}

async function buildProgram() {
  const metafiles = await Promise.all([bundleCommands("program"), bundleCommands("check", onlyCheck)]);
  writeFileSync(join(dist, "package.json"), '{ "type": "commonjs" }\n');
  copy("scripts/launcher.cjs", "mesosc.js", 0o755);
  // Without the walkthrough's settings, the cluster has diagnostics, so the caches include the code that prints them.
  copy("fixtures/walkthrough/cluster.mesos", "cluster.mesos");
  await Promise.all([writeCodeCache("compile"), writeCodeCache("check")]);
  for (const name of ["cluster.mesos", "out"]) rmSync(join(dist, name), { recursive: true });
  return metafiles;
}

/** Runs a command once, so that the bundle's cache has the functions that it calls. */
function writeCodeCache(command) {
  const code = `const { script, cache } = require("./dist/mesosc.js");
    process.once("exit", () => require("fs").writeFileSync(cache, script.createCachedData()));`;
  return node("-e", code, "mesosc", command, "dist/cluster.mesos");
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
function copy(source, name, mode = 0o644) {
  writeFileSync(join(dist, name), readFileSync(join(root, source)), { mode });
}

function node(...words) {
  return promisify(execFile)(process.execPath, words, { cwd: root });
}

process.umask(0o022);
rmSync(dist, { recursive: true, force: true });
mkdirSync(dist);
compileTargets();
const [, ...metafiles] = await Promise.all([buildTypes(), buildProgram(), buildLibrary(), buildBrowserLibrary()]);
const packages = metafiles.flat().flatMap((metafile) => bundledPackages(root, metafile));
const manifest = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
writeFileSync(join(dist, "LICENSES.txt"), licensesOf(packages));
writeFileSync(join(dist, "bom.cdx.json"), billOfMaterials(manifest, packages));
copySchemas();
