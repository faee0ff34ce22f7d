// Reads cluster files as they were at a git revision.
import { existsSync, mkdtempSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, relative, resolve } from "node:path";
import { escapeControls } from "../../../../compiler/diagnostics/escape-controls.ts";
import { UsageError } from "../../../../compiler/cli-context.ts";
import { runGit } from "../../../../support/git.ts";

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
  const git = (directory: string, ...words: readonly string[]): string => {
    // Leaves the repository's own index untouched.
    const output = runGit(directory, words, { environment: { GIT_INDEX_FILE: join(copy, "index") } });
    if (typeof output === "string") return output.trim();
    if (output.isMissing === true) throw new UsageError("--since requires git", output.reason);
    if (!words.includes("--verify"))
      throw new UsageError(`--since ${escapeControls(revision)}: ${escapeControls(output.reason)}`);
    throw new UsageError(
      `--since ${escapeControls(revision)}: unknown git revision`,
      "use a branch, a tag or a commit, such as HEAD~1",
    );
  };
  try {
    const folder = dirname(path);
    const root = git(folder, "rev-parse", "--show-toplevel");
    const tree = git(folder, "rev-parse", "--verify", "--end-of-options", `${revision}^{tree}`);
    // Git would write the shared part of a split index into the repository.
    git(folder, "-c", "core.splitIndex=false", "read-tree", tree);
    git(folder, "-C", root, "checkout-index", "--all", `--prefix=${copy}/tree/`);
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
  const output = runGit(dirname(path), words);
  if (typeof output !== "string")
    throw new UsageError("--since: can't search for renamed files", escapeControls(output.reason));
  const renames = [...output.matchAll(/R\d+\0([^\0]+)\0([^\0]+)\0/g)];
  return renames.find(([, , name = ""]) => resolve(root, name) === path)?.[1];
}

/** Whether the file's repository has a branch, tag or commit with this name. */
export function isRevision(file: string, revision: string): boolean {
  return typeof runGit(dirname(file), ["rev-parse", "--verify", "--end-of-options", `${revision}^{tree}`]) === "string";
}
