// Queries Git about the files in a directory, and distinguishes a failure from a directory outside any repository.
import { existsSync, realpathSync } from "node:fs";
import { dirname, join } from "node:path";
import { pathExists } from "../../../compiler/emit/system.ts";
import { runGit, type GitFailure } from "../../../support/git.ts";

/** The output of a Git command. Empty if the directory doesn't exist, or isn't in a work tree. */
export function queryWorkTree(directory: string, words: readonly string[], input = ""): string | GitFailure {
  if (!existsSync(directory)) return "";
  const output = runGit(directory, words, { input });
  return typeof output === "string" || isInWorkTree(realpathSync(directory)) ? output : "";
}

/** Git's own answer doesn't suffice: it also reports a damaged repository as "not a git repository". */
function isInWorkTree(path: string): boolean {
  return pathExists(join(path, ".git")) || (dirname(path) !== path && isInWorkTree(dirname(path)));
}
