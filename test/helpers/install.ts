// `npm run test:install` installs everything in the table of needs. It requires root on Debian 12, and Python 3.15.
import { spawnSync } from "node:child_process";
import { mkdirSync, readdirSync, realpathSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { findProgram } from "./installed.ts";
import { needs } from "./needs.ts";
import { pythonTools } from "./suites.ts";

const packages = [...new Set(Object.values(needs).flatMap((need) => ("debian" in need ? need.debian.split(" ") : [])))];

function execute(program: string, ...words: readonly string[]): void {
  const env = { ...process.env, DEBIAN_FRONTEND: "noninteractive" };
  if (spawnSync(program, words, { env, stdio: "inherit" }).status === 0) return;
  console.error(`This command failed: ${program} ${words.join(" ")}`);
  process.exit(1);
}

if (!needs.root.isMet() || findProgram("apt-get") === undefined) {
  console.error(`Run this command as root on Debian 12. It installs these packages: ${packages.join(" ")}`);
  process.exit(1);
}

if (!needs.python3.isMet()) {
  console.error(`First ${needs.python3.advice}.`);
  process.exit(1);
}

execute("apt-get", "update");
execute("apt-get", "install", "--yes", "--no-install-recommends", "--no-upgrade", ...packages);

execute("python3", "-m", "venv", "--clear", pythonTools);
execute(join(pythonTools, "bin/pip"), "install", "--quiet", "--requirement", ".ci/requirements.txt");
const path = join(pythonTools, "path");
mkdirSync(path);
// A version manager's Python starts through a slow script, so the tests get the interpreter itself.
symlinkSync(realpathSync(join(pythonTools, "bin/python3")), join(path, "python3"));
for (const name of readdirSync(join(pythonTools, "bin")))
  if (/^(ansible.*|mypy|ruff)$/.test(name)) symlinkSync(`../bin/${name}`, join(path, name));

execute("npm", "run", "vscode");
