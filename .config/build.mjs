// Builds the package into dist/: the command line with V8's code cache, the library for Node.js and for browsers, and the schemas.
import { spawnSync } from "node:child_process";
import { chmodSync, copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import esbuild from "esbuild";
import { forBrowsers } from "./browser.mjs";
import { licensesOf } from "./licenses.mjs";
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

/** Commander imports it to run external subcommands. mesosc has none, and the import would load Node's network modules. */
const withoutChildProcess = {
  name: "commander without child_process",
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^node:child_process$/ }, ({ path, importer }) =>
      /node_modules[\\/]commander/.test(importer) ? { path, namespace: "unused" } : undefined,
    );
    onLoad({ filter: /./, namespace: "unused" }, () => ({ contents: "" }));
  },
};

/** Chevrotain's lexer fills a table for all 65,536 character codes at startup. Computing the few that it needs is faster. */
const withoutCharacterTable = {
  name: "chevrotain without its character table",
  setup({ onLoad }) {
    onLoad({ filter: /chevrotain[\\/]lib[\\/]src[\\/]scan[\\/]lexer\.js$/ }, ({ path }) => {
      const replacements = [
        ["        initCharCodeToOptimizedIndexMap();", ""],
        ["charCodeToOptimizedIdxMap[charCode]", "255 + ~~(charCode / 255)"],
      ];
      let contents = readFileSync(path, "utf8");
      for (const [original, replacement] of replacements) {
        if (!contents.includes(original)) throw new Error(`${path} has changed: it lacks ${original.trim()}`);
        contents = contents.replace(original, replacement);
      }
      return { contents };
    });
  },
};

/** The synchronous functions that mesosc calls in modules that are slow to load and that most runs don't need. */
const lazyFunctions = {
  "fast-glob": ["sync"],
  "tar-stream": ["pack", "extract"],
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

/** Omits the dynamic imports that one command never reaches: the other commands, and the entry point of worker threads. */
const onlyCommand = (command) => ({
  name: `only ${command}`,
  setup({ onResolve }) {
    onResolve({ filter: /^\.\/(commands\/|hosts\/read-ahead-worker\.ts$)/ }, ({ path, kind }) =>
      kind === "dynamic-import" && basename(path) !== `${command}.ts` ? { path, external: true } : undefined,
    );
  },
});

/** Omits the libraries that issue certificates, which would slow down the start of every command. They are in certs.cjs. */
const withoutX509 = {
  name: "without X.509",
  setup({ onResolve }) {
    onResolve({ filter: /\/run-certs\.ts$/ }, ({ path }) => ({ path, external: true }));
  },
};

/** Bundles the command line as `dist/NAME.cjs`. Each command is evaluated when it is first imported. */
async function bundleCommands(name, ...plugins) {
  const { metafile } = await esbuild.build({
    ...shared,
    minify: true,
    entryPoints: ["src/surfaces/cli/mesosc.ts"],
    format: "cjs",
    plugins: [
      ...plugins,
      withoutChildProcess,
      withoutCharacterTable,
      lazyModules,
      compiledTargets,
      precompiledTemplates,
    ],
    define: { "import.meta.dirname": "__dirname" },
    // The wrapper that Node puts around a CommonJS module, for the launcher.
    banner: { js: "(function (exports, require, module, __filename, __dirname) {" },
    footer: { js: "})" },
    outfile: `dist/${name}.cjs`,
  });
  return metafile;
}

const launcher = `#!/usr/bin/env node
// Runs a bundle with V8's code cache from the build. A different version of Node ignores the cache.
"use strict";
const { existsSync, readFileSync } = require("node:fs");
const { Script } = require("node:vm");
// check.cjs is the part of program.cjs that "mesosc check" needs. It loads faster, and is optional.
// Only certs.cjs has the libraries that issue certificates.
const command = process.argv[process.argv[2] === "--" ? 3 : 2];
const hasOwnBundle = command === "certs" || (command === "check" && existsSync(__dirname + "/check.cjs"));
const bundle = __dirname + "/" + (hasOwnBundle ? command : "program");
const filename = bundle + ".cjs";
// Most commands end before optimized code has paid for its compilation, so V8 is set to optimize later, and without inlining.
// Otherwise, large clusters take half again as much CPU time, or more. Node 22 optimizes in smaller steps.
// Pretenuring raises the peak memory of about every second large compile by 20 MB.
// Growing the young generation in one step saves five garbage collections during startup.
const flags = "--semi-space-growth-factor=16 --interrupt-budget=200000 --no-turbo-inlining --no-allocation-site-pretenuring";
if (process.version.startsWith("v20.")) require("node:v8").setFlagsFromString(flags);
const cachedData = existsSync(bundle + ".cache") ? readFileSync(bundle + ".cache") : undefined;
const script = new Script(readFileSync(filename, "latin1"), { filename, cachedData });
module.exports = script;
script.runInThisContext()(exports, require, module, filename, __dirname);
`;

/** Runs a command once, so that the cache has the functions that it calls. Without a cache, a small check takes twice as long. */
function writeCodeCache(name, ...words) {
  const code = `const script = require("./dist/mesosc.js");
    process.once("exit", () => require("fs").writeFileSync("dist/${name}.cache", script.createCachedData()));`;
  run("-e", code, "mesosc", ...words);
}

async function buildProgram() {
  const metafiles = await Promise.all([
    bundleCommands("program", withoutX509),
    ...["check", "certs"].map((name) => bundleCommands(name, onlyCommand(name))),
  ]);
  writeFileSync(join(dist, "package.json"), '{ "type": "commonjs" }\n');
  writeFileSync(join(dist, "mesosc.js"), launcher);
  chmodSync(join(dist, "mesosc.js"), 0o755);
  const example = "fixtures/walkthrough/cluster.mesos";
  writeCodeCache("check", "check", example);
  writeCodeCache("program", "compile", example, "-o", "dist/out");
  rmSync(join(dist, "out"), { recursive: true });
  return metafiles;
}

async function buildLibrary() {
  const forNode = await esbuild.build({
    ...shared,
    entryPoints: ["src/surfaces/library/api.ts"],
    format: "esm",
    plugins: [compiledTargets, precompiledTemplates],
    // Some of the packages inside are CommonJS.
    banner: { js: 'import * as __module from "node:module"; const require = __module.createRequire(import.meta.url);' },
    outdir: "dist",
    outExtension: { ".js": ".mjs" },
  });
  const browser = {
    ...forBrowsers,
    metafile: true,
    entryPoints: ["src/surfaces/library/browser.ts"],
    outfile: "dist/browser.mjs",
  };
  const forBrowser = await esbuild.build(browser);
  run("node_modules/native-typescript/bin/tsc", "--project", ".config/tsconfig.types.json");
  writeFileSync(join(dist, "types/package.json"), '{ "type": "module" }\n');
  return [forNode.metafile, forBrowser.metafile];
}

/** The JSON Schemas of the command output and of mesosc.json. */
function copySchemas() {
  mkdirSync(join(dist, "schemas"));
  const generated = [
    "compiler/diagnostics/diagnostics",
    "operations/backup/backups",
    "operations/certs/certs",
    "operations/plan/plan",
    "operations/ports/ports",
    "operations/preflight/preflight",
    "operations/backup/restore/restore",
    "operations/status/status",
  ].map((path) => `${path}.schema.generated`);
  for (const path of [...generated, "compiler/settings/settings.schema"])
    copyFileSync(join(root, `src/${path}.json`), join(dist, `schemas/${basename(path).split(".")[0]}.json`));
}

function run(...words) {
  const { status, stdout, stderr } = spawnSync(process.execPath, words, { cwd: root, encoding: "utf8" });
  if (status !== 0) throw new Error(`node ${words.join(" ")} failed:\n${stdout}${stderr}`);
}

rmSync(dist, { recursive: true, force: true });
compileTargets();
const program = await buildProgram();
writeFileSync(join(dist, "LICENSES.txt"), licensesOf(root, ...program, ...(await buildLibrary())));
copySchemas();
