// Finds files by glob or below a directory, in the same order on every file system.
import { lstatSync, readdirSync, realpathSync, statSync, type Dirent } from "node:fs";
import { dirname, join, resolve } from "node:path";
import fastGlob from "fast-glob";
import { maxRevisits } from "../../support/limits.ts";
import { tryTo } from "../../support/try-to.ts";
import { reasonOf } from "./cluster-files.ts";

/** The calls with which a glob searches. They throw like those of `node:fs`. */
export interface GlobSource {
  readonly realPath: (path: string) => string;
  readonly list: (directory: string) => readonly (FileType & { readonly name: string })[];
  readonly stat: (path: string) => FileType;
  readonly lstat: (path: string) => FileType;
}

export type FileType = Pick<Dirent, Extract<keyof Dirent, `is${string}`>>;

export const localFiles: GlobSource = {
  realPath: (path) => realpathSync.native(path),
  list: (directory) => readdirSync(directory, { withFileTypes: true }),
  stat: (path) => statSync(path),
  lstat: (path) => lstatSync(path),
};

/** A path that a search has left out, although it is a cluster file or can contain some. */
export interface SkippedPath {
  readonly path: string;
  /** The system error. Undefined for a name that starts with a dot. */
  readonly cause?: Error;
}

/**
 * The absolute paths of everything but directories that matches, so a broken link fails when it is read. Follows links, and throws a
 * system error if they multiply the search. Unreadable directories are added to `skipped`.
 */
export function globFiles(
  pattern: string,
  folder: string,
  skipped: SkippedPath[] = [],
  source: GlobSource = localFiles,
): string[] {
  const realPaths = new Map<string, string>();
  const visited = new Set<string>();
  let revisits = 0;

  function readDirectory(directory: string): ReturnType<GlobSource["list"]> {
    const path = resolve(directory);
    const real = source.realPath(path);
    // Two links to their own directory would give `**` 2^40 paths.
    if (pattern.includes("**") && parentsOf(path).some((parent) => realPaths.get(parent) === real)) return [];
    // A link to one of these would make it search the whole disk.
    if (pattern.includes("**") && (real === "/" || isKernelDirectory(real))) return [];
    // Links can multiply the paths without a cycle, if each of 40 directories has two links to the next one.
    if (visited.has(real) && !realPaths.has(path) && ++revisits > maxRevisits) return [];
    visited.add(real);
    realPaths.set(path, real);
    try {
      return source.list(path);
    } catch (cause) {
      if (source.stat(path).isDirectory()) skipped.push({ path, cause: cause as Error });
      return [];
    }
  }

  const fs = {
    readdirSync: readDirectory as unknown as typeof readdirSync,
    statSync: source.stat as typeof statSync,
    lstatSync: source.lstat as typeof lstatSync,
  };
  const options = { cwd: folder, absolute: true, onlyFiles: false, markDirectories: true, suppressErrors: true, fs };
  const paths = fastGlob.sync(pattern, options).filter((path) => !path.endsWith("/"));
  if (revisits <= maxRevisits) return paths.sort();
  const reason = `symbolic links lead to the same directories more than ${maxRevisits.toLocaleString("en-US")} times`;
  throw Object.assign(new Error(reason), { code: "E2BIG", syscall: "scandir", path: pattern });
}

function parentsOf(path: string): readonly string[] {
  return dirname(path) === path ? [] : [dirname(path), ...parentsOf(dirname(path))];
}

/** Reading a file in it can block, or never end. */
export function isKernelDirectory(realPath: string): boolean {
  return /^\/(?:proc|sys)(?:\/|$)/.test(realPath);
}

/** The paths in each list are absolute and sorted. */
export interface Listing {
  /** The regular files named `*.mesos`. */
  readonly files: string[];
  /** The symbolic links of any name, and the special files named `*.mesos`. */
  readonly others: string[];
  readonly skipped: SkippedPath[];
}

/** Lists a directory and its subdirectories, without following links. Skips the real directories in `visited`, and adds the others. */
export function listClusterFiles(root: string, visited = new Set<string>()): Listing {
  const listing: Listing = { files: [], others: [], skipped: [] };
  const pending = [{ folder: root, real: tryTo(() => realpathSync.native(root)) ?? root }];
  // The loop also visits the directories that it adds.
  for (const { folder, real } of pending) {
    if (visited.has(real) || isKernelDirectory(real)) continue;
    visited.add(real);
    try {
      for (const entry of readdirSync(folder, { withFileTypes: true })) {
        if (isIgnored(entry) || (entry.isFile() && !entry.name.endsWith(".mesos"))) continue;
        const path = join(folder, entry.name);
        if (entry.name.startsWith(".")) {
          if (hasClusterFile(entry, path)) listing.skipped.push({ path });
        } else if (entry.isDirectory()) pending.push({ folder: path, real: join(real, entry.name) });
        else if (entry.isFile()) listing.files.push(path);
        else if (entry.isSymbolicLink() || entry.name.endsWith(".mesos")) listing.others.push(path);
      }
    } catch (cause) {
      listing.skipped.push({ path: folder, cause: cause as Error });
    }
  }
  listing.files.sort();
  listing.others.sort();
  listing.skipped.sort((left, right) => (left.path < right.path ? -1 : 1));
  return listing;
}

/** `.#c.mesos` is a lock of Emacs, and `._c.mesos` has the attributes of a file from macOS. */
function isIgnored({ name }: Dirent): boolean {
  return name === ".git" || name === "node_modules" || name.startsWith(".#") || name.startsWith("._");
}

function hasClusterFile(entry: Dirent, path: string): boolean {
  if (!entry.isDirectory()) return entry.name.endsWith(".mesos");
  const entries = tryTo(() => readdirSync(path, { withFileTypes: true })) ?? [];
  return entries.some((each) => !isIgnored(each) && hasClusterFile(each, join(path, each.name)));
}

/**
 * Why a search doesn't read a file named `*.mesos`; undefined if it does. A commit can contain the link `c.mesos -> /etc/shadow`,
 * and the syntax errors would quote its target.
 */
export function whyNotClusterFile(path: string): string | undefined {
  try {
    if (!statSync(path).isFile()) return "it is not a regular file";
    return realpathSync.native(path).endsWith(".mesos") ? undefined : "it links to a file that isn't named *.mesos";
  } catch (error) {
    return whyUnreachable(error);
  }
}

/** For the error of a path that a search has found. If that path doesn't exist, it is a link. */
export function whyUnreachable(error: unknown): string {
  const isMissing = error instanceof Error && "code" in error && (error.code === "ENOENT" || error.code === "ENOTDIR");
  return isMissing ? "it is a broken link" : reasonOf(error);
}
