// Builds dist/ if it is missing, as it is when npm installs from git. `npm ci` and `npm pack` keep an existing one.
import { spawnSync } from "node:child_process";
import { existsSync, lstatSync, mkdirSync, realpathSync, rmSync } from "node:fs";
import { join } from "node:path";

const root = join(import.meta.dirname, "..");

function npm(...words) {
  const stdio = ["ignore", "pipe", "inherit"];
  const { status, stdout } = spawnSync(process.execPath, [process.env.npm_execpath, ...words], { cwd: root, stdio });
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
  await import("./build.mjs");
}
