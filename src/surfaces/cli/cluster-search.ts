// Searches a directory or a glob for cluster files, and records what it leaves out. For `envs`:
//
//     envs/dev.mesos                            found
//     envs/prod.mesos -> ../store/prod.mesos    found
//     envs/eu -> ../regions/eu                  searched, once
//     envs/old.mesos -> missing.mesos           unread
//     envs/key.mesos -> /etc/shadow             unread, because a message would quote the target
//     envs/.drafts/new.mesos, envs/up -> ..     ignored
import { statSync } from "node:fs";
import { dirname, extname, isAbsolute, join, relative, resolve } from "node:path";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import {
  globFiles,
  listClusterFiles,
  whyNotClusterFile,
  whyUnreachable,
  type SkippedPath,
} from "../../compiler/workspace/glob.ts";
import { isWithin } from "../../compiler/workspace/is-within.ts";
import { realDisk } from "../../compiler/workspace/real-disk.ts";
import { UsageError } from "../../compiler/cli-context.ts";
import { groupBy } from "../../support/group-by.ts";
import { tryTo } from "../../support/try-to.ts";

export interface Omission {
  /** A file or a directory, as messages name it. */
  readonly file: string;
  readonly reason: string;
}

interface SearchResult {
  /** A link comes after the regular files, so a file's first name is its own. */
  readonly files: string[];
  /** The number of cluster files that a mesosc.json excludes. */
  excluded: number;
  /** The cluster files and the directories that couldn't be read. */
  readonly unread: Omission[];
  /** What a search leaves out on purpose, although it may lead to cluster files. */
  readonly ignored: Omission[];
  /** The system error of a subdirectory that can't be read, unless a link leads to it. */
  error?: Error | undefined;
}

interface Search extends SearchResult {
  readonly nameOf: (path: string) => string;
  readonly isExcluded: (path: string) => Promise<boolean>;
}

/** Undefined if the operand is neither a directory nor a glob. `isExcluded` takes absolute paths. */
export async function searchClusterFiles(
  operand: string,
  folder: string,
  isExcluded: Search["isExcluded"],
): Promise<SearchResult | undefined> {
  const root = resolve(folder, operand);
  const status = statSync(root, { throwIfNoEntry: false });
  const isDirectory = status?.isDirectory() === true;
  if (!isDirectory && (status !== undefined || !/[*?[{]/.test(operand))) return undefined;
  const nameOf = (path: string): string => {
    if (isDirectory) return join(operand, relative(root, path));
    return isAbsolute(operand) ? path : relative(folder, path);
  };
  const search: Search = { files: [], excluded: 0, unread: [], ignored: [], nameOf, isExcluded };
  await (isDirectory ? searchDirectory(root, search) : searchGlob(operand, folder, search));
  return search;
}

async function searchGlob(pattern: string, folder: string, search: Search): Promise<void> {
  const skipped: SkippedPath[] = [];
  const paths = globFiles(pattern, folder, skipped);
  if (paths.length + skipped.length === 0) throw new UsageError(`no files match ${escapeControls(pattern)}`);
  for (const path of paths) {
    // A glob can match the files of daemons too.
    if (path.endsWith(".mesos")) await addFile(path, whyNotClusterFile(path), search);
    else if (tryTo(() => statSync(path).isFile()) === true) await addFile(path, undefined, search);
  }
  await addSkipped(skipped, search);
}

async function searchDirectory(root: string, search: Search): Promise<void> {
  const visited = new Set<string>();
  const pending = [root];
  // The loop also visits the linked directories that it adds. They come last, so a directory is found under its own name.
  for (const folder of pending) {
    const { files, others, skipped } = listClusterFiles(folder, visited);
    for (const path of files) await addFile(path, undefined, search);
    for (const path of others) {
      if (realDisk.kind(path) === "folder") {
        if (await shouldFollow(path, root, search)) pending.push(path);
      } else if (path.endsWith(".mesos")) await addFile(path, whyNotClusterFile(path), search);
      // It may stand for a directory, such as one in a missing submodule. But `secrets` can be such a link too.
      else if (extname(path) === "" && realDisk.kind(path) === undefined)
        await ignore(path, "it is a broken link", search);
    }
    const error = await addSkipped(skipped, search);
    if (folder === root) search.error = error;
  }
}

async function shouldFollow(link: string, root: string, search: Search): Promise<boolean> {
  const [target, realRoot] = [realDisk.identity(link), realDisk.identity(root)];
  if (target === realRoot || (await search.isExcluded(link))) return false;
  let reason: string | undefined;
  // A link to `/` would search the whole disk.
  if (isWithin(target, realRoot) || isWithin(target, realDisk.identity(dirname(link))))
    reason = isWithin(realRoot, target) ? undefined : "it links to a parent directory";
  else if (await search.isExcluded(target)) reason = "mesosc.json excludes its target";
  else return true;
  if (reason !== undefined) search.ignored.push({ file: search.nameOf(link), reason });
  return false;
}

async function addFile(path: string, problem: string | undefined, search: Search): Promise<void> {
  if (await search.isExcluded(path)) search.excluded++;
  else if (problem === undefined) search.files.push(search.nameOf(path));
  else search.unread.push({ file: search.nameOf(path), reason: problem });
}

/** Returns the first system error. */
async function addSkipped(skipped: readonly SkippedPath[], search: Search): Promise<Error | undefined> {
  let error: Error | undefined;
  for (const { path, cause } of skipped) {
    if (cause === undefined) await ignore(path, "it is hidden; name it on the command line to include it", search);
    else if (!(await search.isExcluded(path))) {
      search.unread.push({ file: search.nameOf(path), reason: whyUnreachable(cause) });
      error ??= cause;
    }
  }
  return error;
}

async function ignore(path: string, reason: string, search: Search): Promise<void> {
  if (!(await search.isExcluded(path))) search.ignored.push({ file: search.nameOf(path), reason });
}

const maxNamed = 5;

/** Lines such as `skipped a.mesos: it is a broken link`. */
export function printOmissions(omissions: readonly Omission[]): string {
  const lines = [...groupBy(omissions, ({ reason }) => reason)].flatMap(([reason, same]) => [
    ...same.slice(0, maxNamed).map(({ file }) => `skipped ${file}: ${reason}`),
    ...(same.length > maxNamed ? [`skipped ${same.length - maxNamed} more for the same reason`] : []),
  ]);
  return lines.map((line) => `${escapeControls(line)}\n`).join("");
}
