// Builds dist/ if it is missing, as it is when npm installs from git. `npm ci` and `npm pack` keep an existing one.
// It also keeps the `prepare` script out of the package, because npm warns about it when it installs an archive.
// This script is JavaScript, so that a Node.js that can't run TypeScript gets a message.
// @ts-check
import { spawnSync } from "node:child_process";
import { existsSync, lstatSync, mkdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";

if (parseInt(process.versions.node) < 26) {
  console.error(`error: mesosc requires Node.js 26 or newer, but ${process.execPath} is ${process.version}`);
  process.exit(2);
}

const root = join(import.meta.dirname, "..");

/** @param {readonly string[]} words */
function npm(...words) {
  const command = [process.env["npm_execpath"] ?? "", ...words];
  const { status, stdout } = spawnSync(process.execPath, command, { cwd: root, stdio: ["ignore", "pipe", "inherit"] });
  if (status !== 0) process.exit(1);
  return String(stdout).trim();
}

/**
 * Before npm 12, `npm install --global` links its temporary clone into the global directory, where the package has to
 * be installed, and doesn't install the clone's build dependencies: https://github.com/npm/cli/issues/8440
 */
function unlinkClone() {
  const link = join(npm("root", "--global"), "mesosc");
  if (lstatSync(link, { throwIfNoEntry: false })?.isSymbolicLink() && realpathSync(link) === realpathSync(root)) {
    rmSync(link);
    mkdirSync(link);
  }
}

/**
 * Renames a script in package.json, and keeps the file's formatting. npm packs that file as it is on disk.
 * @param {string} from
 * @param {string} to
 */
function renameScript(from, to) {
  const path = join(root, "package.json");
  writeFileSync(path, readFileSync(path, "utf8").replace(`"${from}":`, `"${to}":`));
}

const { npm_config_global: isGlobal, npm_lifecycle_event: event } = process.env;
// npm sets this variable only for its own temporary clones, which it packs without running `prepack`.
const isTemporaryClone = process.env["_PACOTE_NO_PREPARE_"] !== undefined;

if (!existsSync(join(root, "dist"))) {
  if (isGlobal === "true" && isTemporaryClone) unlinkClone();
  if (!existsSync(join(root, "node_modules/esbuild"))) {
    npm("ci", "--global=false", "--include=dev", "--ignore-scripts", "--no-audit", "--no-fund");
  }
  await import("./build.ts");
}

if (event === "postpack") renameScript("_prepare", "prepare");
else if (event === "prepack" || isTemporaryClone) renameScript("prepare", "_prepare");
