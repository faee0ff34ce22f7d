// Builds the package into dist/: the command line with V8's code cache, the library for Node.js and for browsers, and the schemas.
// bench/build.md lists what each optimization saves.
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
    plugins: [...plugins, compiledTargets, precompiledTemplates],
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
  await writeCodeCaches();
  return metafiles;
}

/** Runs a typical command for each cache, so that the cache has the functions that this command calls. */
async function writeCodeCaches() {
  const sample = join(dist, "sample");
  mkdirSync(sample);
  // These settings leave some diagnostics on, so the caches include the code that prints them.
  writeFileSync(join(sample, "mesosc.json"), '{ "severities": { "framework-single": "off" }, "exclude": ["old/**"] }');
  copy("fixtures/walkthrough/cluster.mesos", "sample/cluster.mesos");
  const servers = [1, 2].map((id) => `server.${id}=z${id}:2888:3888\n`).join("");
  writeFileSync(
    join(sample, "zoo.cfg"),
    `tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/tmp\nclientPort=2181\n${servers}`,
  );
  // The zoo.cfg has an error, so that the cache includes the code that locates it.
  const code = `const { script, cache } = require("./dist/mesosc.js");
    process.once("exit", (status) => {
      require("fs").writeFileSync(cache, script.createCachedData());
      if (status === 1 && process.argv[3].endsWith(".cfg")) process.exitCode = 0;
    });`;
  const run = (command, file) => node("-e", code, "mesosc", command, `dist/sample/${file}`);
  await Promise.all([run("compile", "cluster.mesos"), run("check", "cluster.mesos"), run("check", "zoo.cfg")]);
  rmSync(sample, { recursive: true });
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
