// Finds files by glob, in the same order on every file system.
import { readdirSync, realpathSync, type Dirent } from "node:fs";
import { dirname, resolve } from "node:path";
import fastGlob from "fast-glob";
import { maxRevisits } from "../../support/limits.ts";

/** The absolute paths of all files that match. Follows links, and throws a system error if they multiply the search. */
export function globFiles(pattern: string, folder: string): string[] {
  const realPaths = new Map<string, string>();
  const visited = new Set<string>();
  let revisits = 0;

  function readDirectory(directory: string, options: { withFileTypes: true }): Dirent[] {
    const path = resolve(directory);
    const real = realpathSync.native(path);
    // Two links to their own directory would give `**` 2^40 paths.
    if (pattern.includes("**") && parentsOf(path).some((parent) => realPaths.get(parent) === real)) return [];
    // A link to one of these would make it search the whole disk.
    if (pattern.includes("**") && /^\/(?:$|(?:proc|sys)(?:\/|$))/.test(real)) return [];
    // Links can multiply the paths without a cycle, if each of 40 directories has two links to the next one.
    if (visited.has(real) && !realPaths.has(path) && ++revisits > maxRevisits) return [];
    visited.add(real);
    realPaths.set(path, real);
    return readdirSync(path, options);
  }

  const fs = { readdirSync: readDirectory as typeof readdirSync };
  const paths = fastGlob.sync(pattern, { cwd: folder, absolute: true, onlyFiles: true, suppressErrors: true, fs });
  if (revisits <= maxRevisits) return paths.sort();
  const reason = `symbolic links lead to the same directories more than ${maxRevisits.toLocaleString("en-US")} times`;
  throw Object.assign(new Error(reason), { code: "E2BIG", syscall: "scandir", path: pattern });
}

function parentsOf(path: string): readonly string[] {
  return dirname(path) === path ? [] : [dirname(path), ...parentsOf(dirname(path))];
}

/**
 * The relative paths of the files below a directory whose names end with `ending`. Skips hidden directories and
 * `node_modules`, and does not follow links. Throws if a directory cannot be read, unless `suppressErrors` is set.
 */
export function filesBelow(folder: string, ending: string, { suppressErrors = false } = {}): string[] {
  const options = { cwd: folder, onlyFiles: true, followSymbolicLinks: false, ignore: ["**/node_modules/**"] };
  return fastGlob.sync(`**/*${ending}`, { ...options, suppressErrors }).sort();
}
