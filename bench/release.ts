// Builds releases of mesosc from the Git history. The previous one is the baseline of the regression guard.
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdtempDisposableSync, readdirSync, readFileSync, renameSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";

const project = join(import.meta.dirname, "..");

const git = (...words: readonly string[]): Buffer =>
  execFileSync("git", words, { cwd: project, maxBuffer: Infinity, stdio: "pipe" });

/** The version below the current one in CHANGELOG.md, and the path of its `dist/mesosc.js`. `MESOSC_PREVIOUS` overrides the path. */
export function previousRelease(): Readonly<Record<"version" | "program", string>> {
  const program = process.env["MESOSC_PREVIOUS"];
  if (program !== undefined)
    return {
      version: execFileSync(process.execPath, [program, "--version"], { encoding: "utf8" }).match(/\d\S*/)?.[0] ?? "",
      program: resolve(program),
    };
  const [, version = ""] = readFileSync(join(project, "CHANGELOG.md"), "utf8").match(/(?<=^## )\d+\.\d+\.\d+/gm) ?? [];
  return { version, program: programOf(version) };
}

/** The directory of a release in fixtures/released is named after its commit. */
function commitOf(version: string): string {
  const released = join(project, "fixtures/released");
  const commit = readdirSync(released).find(
    (name) => readFileSync(join(released, name, "version"), "utf8").trim() === version,
  );
  if (commit === undefined) throw new Error(`mesosc ${version} is not in fixtures/released`);
  return commit;
}

function sourcesOf(version: string, commit: string): Buffer {
  try {
    return git("archive", commit);
  } catch {
    throw new Error(`mesosc ${version} is not in the Git history: run \`git fetch --unshallow\``);
  }
}

/** The path of a release's `dist/mesosc.js`. The build is cached for later runs. */
export function programOf(version: string): string {
  const commit = commitOf(version);
  const directory = join(project, "node_modules/.cache", `mesosc-${commit}`);
  const program = join(directory, "dist/mesosc.js");
  if (existsSync(program)) return program;
  console.error(`building mesosc ${version} (${commit})`);
  // Node.js doesn't run the build's TypeScript below node_modules.
  using sources = mkdtempDisposableSync(join(tmpdir(), "mesosc-release-"));
  execFileSync("tar", ["-x", "-C", sources.path], { input: sourcesOf(version, commit) });
  // The `prepare` script runs the build.
  execFileSync("npm", ["ci", "--no-audit", "--loglevel=error"], {
    cwd: sources.path,
    // A test run renames this variable.
    env: { NODE_EXTRA_CA_CERTS: process.env["REGISTRY_CA_CERTS"], ...process.env },
    stdio: ["ignore", "ignore", "inherit"],
  });
  rmSync(join(sources.path, "node_modules"), { recursive: true });
  const unfinished = `${directory}.part`;
  rmSync(unfinished, { recursive: true, force: true });
  cpSync(sources.path, unfinished, { recursive: true, verbatimSymlinks: true });
  renameSync(unfinished, directory);
  return program;
}
