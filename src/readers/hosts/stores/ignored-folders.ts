// Asks Git which directories it ignores, because only Git has all the rules, and the list of tracked files.
import { dirname, join } from "node:path";
import { pathExists } from "../../../compiler/emit/system.ts";
import { memoizeText } from "../../../support/memoize.ts";
import { tryTo } from "../../../support/try-to.ts";
import { queryWorkTree } from "./work-tree.ts";

/**
 * Returns a test for the directories below the `named` ones, which the user has passed. A directory counts as ignored if all of
 * its files are. Nothing is ignored outside a repository, or if Git fails. Nor is anything ignored in a named directory that a
 * rule such as `hosts/` or `hosts/*` covers entirely, because the user has asked for that directory.
 */
export function ignoredByGit(named: readonly string[]): (folder: string) => boolean {
  const roots = new Set(named);
  // A nested repository has its own rules.
  const rootOf: (folder: string) => string = memoizeText((folder) => {
    const isRoot = roots.has(folder) || dirname(folder) === folder || isRepository(folder);
    return isRoot ? folder : rootOf(dirname(folder));
  });
  const ignoredIn = memoizeText(listIgnored);
  const isBelowNamed = (folder: string): boolean => named.some((root) => folder.startsWith(join(root, "/")));
  return (folder) => isBelowNamed(folder) && ignoredIn(rootOf(dirname(folder))).has(`${folder}/`);
}

function isRepository(folder: string): boolean {
  return tryTo(() => pathExists(join(folder, ".git"))) === true;
}

function listIgnored(root: string): ReadonlySet<string> {
  const names = askGit(root, "ls-files -z --others --ignored --exclude-standard --directory").split("\0");
  // Only a rule such as `hosts/*` matches a made-up name. At the top of a repository, that rule is `/*`, which is followed by
  // exceptions such as `!/src`. The other directories there are meant to be ignored, so the top is exempt.
  const ignoresAll = (): boolean => !isRepository(root) && askGit(root, "check-ignore any-directory/") !== "";
  const folders = names.filter((name) => name.endsWith("/"));
  const isRootIgnored = folders.includes("./");
  if (folders.length === 0 || isRootIgnored || ignoresAll()) return new Set();
  return new Set(folders.map((name) => join(root, name)));
}

/** Empty if Git fails. */
function askGit(folder: string, command: string): string {
  const output = queryWorkTree(folder, command.split(" "));
  return typeof output === "string" ? output : "";
}
