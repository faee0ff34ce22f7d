// Builds dist/ if it is missing, as it is when npm installs from git. `npm ci` and `npm pack` keep an existing one.
// This script is JavaScript, so that a Node.js that can't run TypeScript gets a message.
// @ts-check
import { spawnSync } from "node:child_process";
import { existsSync, lstatSync, mkdirSync, realpathSync, rmSync } from "node:fs";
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
 * `npm install --global` links its temporary clone into the global directory, where the package has to be installed,
 * and doesn't install the clone's build dependencies: https://github.com/npm/cli/issues/8440
 */
function unlinkClone() {
  const link = join(npm("root", "--global"), "mesosc");
  if (lstatSync(link, { throwIfNoEntry: false })?.isSymbolicLink() && realpathSync(link) === realpathSync(root)) {
    rmSync(link);
    mkdirSync(link);
  }
}

if (!existsSync(join(root, "dist"))) {
  const { npm_config_global: isGlobal, _PACOTE_NO_PREPARE_: clones } = process.env;
  // npm sets the second variable only for its own clones.
  if (isGlobal === "true" && clones !== undefined) unlinkClone();
  if (!existsSync(join(root, "node_modules/esbuild"))) {
    npm("ci", "--global=false", "--include=dev", "--ignore-scripts", "--no-audit", "--no-fund");
  }
  await import("./build.ts");
}
