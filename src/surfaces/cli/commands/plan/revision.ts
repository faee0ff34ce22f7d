// Reads cluster files as they were at a git revision.
import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, relative, resolve } from "node:path";
import { visible } from "../../../../compiler/diagnostics/visible.ts";
import { UsageError } from "../../../../compiler/shell.ts";

/**
 * Checks out the revision to a temporary directory and calls `read` with the file's path in it, and with its former
 * name if it was renamed since. Returns undefined if the file is new.
 */
export async function atRevision<Result>(
  file: string,
  revision: string,
  read: (copy: string, formerName: string | undefined) => Promise<Result>,
): Promise<Result | undefined> {
  const path = realpathSync(resolve(file));
  const copy = mkdtempSync(join(tmpdir(), "mesosc-"));
  const git = (...words: readonly string[]): string => {
    const { status, stdout, stderr, error } = spawnSync("git", ["-C", dirname(path), ...words], {
      encoding: "utf8",
      // Leaves the repository's own index untouched.
      env: { ...process.env, GIT_INDEX_FILE: join(copy, "index") },
    });
    if (error !== undefined) throw new UsageError("--since requires git", error.message);
    if (status !== 0) {
      if (words.includes("--verify")) {
        throw new UsageError(
          `--since ${visible(revision)}: unknown git revision`,
          "use a branch, a tag or a commit, such as HEAD~1",
        );
      }
      const reason =
        stderr
          .trim()
          .split("\n")[0]
          ?.replace(/^(?:fatal|error): /, "") ?? "";
      throw new UsageError(`--since ${visible(revision)}: ${visible(reason)}`);
    }
    return stdout.trim();
  };
  try {
    const root = git("rev-parse", "--show-toplevel");
    const tree = git("rev-parse", "--verify", "--end-of-options", `${revision}^{tree}`);
    git("read-tree", tree);
    git("-C", root, "checkout-index", "--all", `--prefix=${copy}/tree/`);
    const old = join(copy, "tree", relative(root, path));
    if (existsSync(old)) return await read(old, undefined);
    const formerName = renamedFrom(root, tree, path);
    return formerName === undefined ? undefined : await read(join(copy, "tree", formerName), formerName);
  } finally {
    rmSync(copy, { recursive: true, force: true });
  }
}

/** The name that a file has in `tree`, relative to the repository's root, if git detects a rename. */
function renamedFrom(root: string, tree: string, path: string): string | undefined {
  const words = ["-C", root, "diff-index", "--find-renames", "--diff-filter=R", "--name-status", "-z", tree];
  const { status, stdout, stderr } = spawnSync("git", words, { encoding: "utf8", maxBuffer: Infinity });
  if (status !== 0) throw new UsageError("--since: can't search for renamed files", visible(stderr.trim()));
  const renames = [...stdout.matchAll(/R\d+\0([^\0]+)\0([^\0]+)\0/g)];
  return renames.find(([, , name = ""]) => resolve(root, name) === path)?.[1];
}

/** Whether the file's repository has a branch, tag or commit with this name. */
export function isRevision(file: string, revision: string): boolean {
  const words = ["-C", dirname(file), "rev-parse", "--verify", "--end-of-options", `${revision}^{tree}`];
  return spawnSync("git", words).status === 0;
}
