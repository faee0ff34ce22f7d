// Starts Git so that the files of a checkout can't choose a program.
//
// Git's own search for a repository accepts any directory with `HEAD`, `objects` and `refs`. A commit can supply those, along
// with a `config` that names programs, and `safe.bareRepository` prevents that only since Git 2.38. No commit can supply a
// `.git`, so only a `.git` counts here. The executor's checkout.py follows the same rules.
import type * as ChildProcess from "node:child_process";
import { existsSync, realpathSync, statSync } from "node:fs";
import { delimiter, dirname, isAbsolute, join, parse, resolve } from "node:path";
import { nodeModule } from "./node-module.ts";
import { tryTo } from "./try-to.ts";

export interface GitFailure {
  readonly reason: string;
  /** Whether Git isn't installed. */
  readonly isMissing?: boolean;
}

interface GitOptions {
  readonly input?: string;
  /** Additional environment variables. */
  readonly environment?: NodeJS.ProcessEnv;
}

/**
 * The user's own configuration can name programs in the checkout, such as husky's hooks. Filters stay enabled, because files
 * that git-crypt encrypts are unreadable without them. Before Git 2.36, `core.fsmonitor=false` would run a program named `false`.
 */
const settings: readonly string[] = ["-c", "core.fsmonitor=", "-c", "core.hooksPath=/dev/null"];

/** The output of a Git command that runs in `directory`. */
export function runGit(directory: string, words: readonly string[], options: GitOptions = {}): string | GitFailure {
  const path = tryTo(() => realpathSync(directory));
  if (path === undefined) return { reason: `cannot open ${directory}` };
  const root = findRoot(path);
  const repository = pathVariable("GIT_DIR") ?? (root === undefined ? undefined : join(root, ".git"));
  if (repository === undefined) return { reason: "not a git repository (or any of the parent directories): .git" };
  // Git checks the repository's owner (`safe.directory`) only without `--git-dir`. This command runs no other program.
  const workTree = spawnGit(root ?? path, ["rev-parse", "--show-toplevel"], {});
  if (typeof workTree !== "string") return workTree;
  return spawnGit(path, [`--git-dir=${repository}`, `--work-tree=${workTree.replace(/\n$/, "")}`, ...words], options);
}

/** The nearest directory with a `.git`. Like Git, it skips an empty `.git`, and doesn't ascend into a ceiling directory. */
function findRoot(start: string): string | undefined {
  const ceilings = (process.env["GIT_CEILING_DIRECTORIES"] ?? "")
    .split(delimiter)
    .filter((ceiling) => isAbsolute(ceiling))
    .map((ceiling) => tryTo(() => realpathSync(ceiling)));
  let damaged: string | undefined;
  for (let path = start; ; path = dirname(path)) {
    const entry = tryTo(() => statSync(join(path, ".git")));
    // In a linked work tree or a submodule, `.git` is a file.
    if (entry?.isFile() === true || existsSync(join(path, ".git", "HEAD"))) return path;
    if (entry !== undefined) damaged ??= path;
    if (dirname(path) === path || ceilings.includes(dirname(path))) return damaged;
  }
}

/** A server's hooks have `GIT_DIR=.`, which must not come to mean a directory of the checkout. */
function pathVariable(name: string): string | undefined {
  const value = process.env[name] ?? "";
  return value === "" ? undefined : resolve(value);
}

function spawnGit(directory: string, words: readonly string[], options: GitOptions): string | GitFailure {
  // Loaded lazily, because it pulls in Node's network modules.
  const { spawnSync } = nodeModule("node:child_process") as typeof ChildProcess;
  const { status, stdout, stderr, error } = spawnSync("git", ["-C", directory, ...settings, ...words], {
    // Windows searches the working directory for `git`, and so does a PATH with an empty entry.
    cwd: parse(process.execPath).root,
    encoding: "utf8",
    maxBuffer: Infinity,
    input: options.input ?? "",
    env: {
      ...process.env,
      GIT_DIR: pathVariable("GIT_DIR"),
      GIT_WORK_TREE: pathVariable("GIT_WORK_TREE"),
      GIT_OPTIONAL_LOCKS: "0",
      ...options.environment,
    },
  });
  if (status === 0) return stdout;
  if (error === undefined) return { reason: /^(?:fatal: |error: )?(.+)/.exec(stderr)?.[1] ?? "`git` failed" };
  const isMissing = (error as NodeJS.ErrnoException).code === "ENOENT";
  return { reason: isMissing ? "`git` is not on the PATH" : error.message, isMissing };
}
