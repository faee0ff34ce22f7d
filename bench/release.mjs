// Builds the release that the bench compares with. How long a command takes says more about the machine than about the program.
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";

const commits = { "0.3.0": "d0070e4", "0.4.0": "9857d54e" };

/**
 * Takes it from the history, installs what it needs, and keeps it for the next run.
 * @param {string} project
 * @param {keyof typeof commits} release
 * @returns {string} The path of its command.
 */
export function buildRelease(project, release) {
  const folder = join(project, "node_modules/.cache", `mesosc-${release}`);
  const command = join(folder, "dist/mesosc.js");
  if (existsSync(command)) return command;
  const archive = sourcesIn(project, release);
  console.error(`building mesosc ${release}, once`);
  const unfinished = `${folder}.part`;
  rmSync(unfinished, { recursive: true, force: true });
  mkdirSync(unfinished, { recursive: true });
  execFileSync("tar", ["-x", "-C", unfinished], { input: archive });
  // This builds it, too.
  execFileSync("npm", ["ci", "--no-audit", "--loglevel=error"], {
    cwd: unfinished,
    stdio: ["ignore", "ignore", "inherit"],
  });
  rmSync(join(unfinished, "node_modules"), { recursive: true });
  renameSync(unfinished, folder);
  return command;
}

function sourcesIn(project, release) {
  try {
    return execFileSync("git", ["archive", commits[release]], { cwd: project, maxBuffer: Infinity, stdio: "pipe" });
  } catch {
    console.error(`the bench needs the history of the project, with mesosc ${release}: try \`git fetch --unshallow\``);
    return process.exit(2);
  }
}
