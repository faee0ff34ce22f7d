// `npm run test:install` installs everything in the table of needs. It requires root on Debian 12.
import { spawnSync } from "node:child_process";
import { mkdirSync, realpathSync } from "node:fs";
import { join } from "node:path";
import { findProgram } from "./installed.ts";
import { needs } from "./needs.ts";
import { lintersFolder } from "./suites.ts";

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

execute("apt-get", "update");
execute("apt-get", "install", "--yes", "--no-install-recommends", "--no-upgrade", ...packages);

// ansible-lint brings its own Ansible, which must not replace Debian's on the PATH.
execute("python3", "-m", "venv", "--clear", lintersFolder);
execute(join(lintersFolder, "bin/pip"), "install", "--quiet", "--requirement", ".ci/requirements.txt");
mkdirSync(join(lintersFolder, "path"), { recursive: true });
// A version manager's Python starts through a slow script, so the tests get the interpreter itself.
const python = realpathSync(join(lintersFolder, "bin/python3"));
execute("ln", "-sf", python, join(lintersFolder, "path/python3"));
execute("ln", "-sf", "../bin/ruff", "../bin/ansible-lint", join(lintersFolder, "path"));

execute("npm", "run", "vscode");
