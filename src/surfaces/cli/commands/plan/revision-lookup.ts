// Finds a Git revision by its name, and the path that the cluster file has in it.
import { basename, dirname, extname, join, parse, relative, sep } from "node:path";
import { UsageError } from "../../../../compiler/cli-context.ts";
import { escapeControls } from "../../../../compiler/diagnostics/escape-controls.ts";
import { isWithin } from "../../../../compiler/workspace/is-within.ts";
import { findRepository, findSubmodule, runGit, runGitIn, type Repository } from "../../../../support/git.ts";
import { groupBy } from "../../../../support/group-by.ts";
import { memoizeText } from "../../../../support/memoize.ts";
import { git, splitRecords, type Checkout } from "./revision-objects.ts";

const verify: readonly string[] = ["rev-parse", "--verify", "--quiet", "--end-of-options"];

/** Whether the file's repository has a branch, tag or commit with this name. */
export function isRevision(file: string, revision: string): boolean {
  return typeof runGit(dirname(file), [...verify, `${revision}^{tree}`]) === "string";
}

/**
 * The revision in the repository of the working directory, as for Git itself: `origin/main` means something else in a submodule.
 * Only a `file` outside that repository uses its own. Both paths are real paths.
 */
export function findRevision(file: string, folder: string, revision: string): Checkout {
  const flag = `--since ${escapeControls(revision)}`;
  const working = findRepository(folder);
  const repository =
    "workTree" in working && isWithin(working.workTree, file) ? working : findRepository(dirname(file));
  if ("reason" in repository) {
    if (repository.isMissing === true) throw new UsageError("--since requires git", repository.reason);
    throw new UsageError(`${flag}: ${escapeControls(repository.reason)}`);
  }
  // A partial clone may lack the tree, and that is reported when the tree is read.
  const id = runGitIn(repository, [...verify, `${revision}^{object}`]);
  if (typeof id === "string") return { repository, id: id.trim(), root: repository.workTree };
  const isShallow = runGitIn(repository, ["rev-parse", "--is-shallow-repository"]) === "true\n";
  const help = isShallow
    ? "this clone is shallow; fetch that revision, or the whole history with `git fetch --unshallow`"
    : "use a branch, a tag or a commit, such as HEAD~1";
  throw new UsageError(`${flag}: unknown git revision`, help);
}

/** The path that a file has in the revision, if Git detects a rename. */
export function renamedFrom({ repository, id, root }: Checkout, path: string): string | undefined {
  // Git fetches every file that it compares, so only the deleted files that may be cluster files are candidates.
  const name = relative(root, path).replaceAll(sep, "/");
  const literal = (text: string): string => text.replaceAll(/[*?[\\]/g, String.raw`\$&`);
  const stem = literal(name.slice(0, name.length - extname(name).length));
  const patterns = ["*.mesos", `*${literal(parse(name).ext || basename(name))}`, stem, `${stem}.*`];
  const diff = (...words: readonly string[]): string[] => splitRecords(git(repository, ["diff-index", "-z", ...words]));
  const deleted = diff("--no-renames", "--diff-filter=D", "--name-only", id, "--", ...patterns);
  if (deleted.length === 0) return undefined;
  const paths = [name, ...deleted].map((each) => `:(literal)${each}`);
  const [, former] = diff("--find-renames", "--diff-filter=R", "--name-status", id, "--", ...paths);
  return former === undefined ? undefined : join(root, former);
}

/** One of these real paths in the working tree that Git ignores, so that no revision shows whether it existed. */
export function findIgnored(top: Checkout, paths: readonly string[]): string | undefined {
  const ownerOf: (directory: string) => Repository = memoizeText((directory: string) => {
    if (directory === top.root || !isWithin(top.root, directory)) return top.repository;
    const parent = ownerOf(dirname(directory));
    const nested = findSubmodule(directory);
    // A clone in an ignored directory is no submodule.
    return nested !== undefined && ignoredIn(parent, [directory]).length === 0 ? nested : parent;
  });
  const groups = groupBy(paths, (path) => ownerOf(dirname(path)));
  return [...groups].flatMap(([repository, group]) => ignoredIn(repository, group))[0];
}

function ignoredIn(repository: Repository, paths: readonly string[]): readonly string[] {
  const check = (candidates: readonly string[], ...flags: readonly string[]): readonly string[] => {
    const input = candidates.map((path) => `${path}\0`).join("");
    return splitRecords(git(repository, ["check-ignore", "-z", "--stdin", ...flags], { input, allowedStatus: 1 }));
  };
  // A tracked file isn't ignored, but the index is as large as the repository, so it is read only if a pattern matches.
  const matching = check(paths, "--no-index");
  return matching.length === 0 ? [] : check(matching);
}
