// Finds cluster files, the files that they include or refer to, and mesosc.json.
import { basename, dirname, join, relative, resolve } from "node:path";
import type { Disk } from "../../support/disk.ts";
import { exceededGlobLimit } from "../../support/glob-limits.ts";
import { maxFiles } from "../../support/limits.ts";
import type { FindFiles, FoundFile } from "../link/includes.ts";
import { isManifest, type SettingsFile } from "../settings/settings.ts";
import { withUnixLines } from "../text/decode.ts";
import type { Source } from "../text/source.ts";
import { tryTo } from "../../support/try-to.ts";

/** A file's name in generated files: relative to the main file's directory, so it is the same on every computer. */
function nameOf(path: string, mainFolder: string): string {
  return relative(mainFolder, path).replaceAll("\\", "/");
}

/** How messages name a file: relative to `folder` if it is inside. */
function displayPath(path: string, folder: string): string {
  const inside = relative(folder, path);
  return inside.startsWith("..") ? path : inside;
}

/** Reads the main file; `-` is standard input, whose includes are relative to `folder`. Throws system errors. */
export function readMain(disk: Disk, file: string, folder: string, standardInput: () => string): FoundFile {
  if (file === "-") {
    return { identity: resolve(folder, "-"), source: { uri: "<stdin>", name: "-", text: standardInput() } };
  }
  const path = resolve(folder, file);
  const text = disk.textOfAny(path);
  return { identity: disk.identity(path), source: { uri: file, name: basename(path), text } };
}

/** Finds included files, relative to the file that includes them. */
export function findOnDisk(disk: Disk, main: FoundFile, folder: string): FindFiles {
  const mainFolder = dirname(main.identity);
  return (pattern, from) => {
    const base = dirname(from.identity);
    const isGlob = /[*?[\]{}!]/.test(pattern);
    // `**` from the root, or from `../../..`, would search the whole disk.
    if (pattern.includes("**") && dirname(resolve(base, pattern.replace(/[*?[{!].*/s, "x"))) === resolve("/")) {
      return { reason: "`**` would search the whole disk; start the path with a directory" };
    }
    const excess = exceededGlobLimit(pattern);
    if (excess !== undefined) return { reason: `the glob has more than ${excess}` };
    // Names the match of a glob that can't be read, such as a broken link.
    let match = "";
    try {
      const paths = isGlob ? disk.glob(pattern, base) : [resolve(base, pattern)];
      if (paths.length === 0) return { reason: "no file matches" };
      if (paths.length > maxFiles) return { reason: `more than ${maxFiles.toLocaleString("en-US")} files match` };
      if (paths.some((path) => disk.kind(path) === "folder"))
        return {
          reason: `it is a directory; to include the files in it, write \`${pattern.replace(/\/+$/, "")}/*.mesos\``,
        };
      return paths.map((path) => {
        if (isGlob) match = `${relative(base, path)}: `;
        return {
          source: { uri: displayPath(path, folder), name: nameOf(path, mainFolder), text: disk.text(path) },
          identity: disk.identity(path),
        };
      });
    } catch (error) {
      return { reason: match + reasonOf(error) };
    }
  };
}

/** The absolute path of a file that the cluster file called `name` refers to. */
export function resolveReference(path: string, name: string, main: Pick<FoundFile, "identity">): string {
  return resolve(dirname(main.identity), dirname(name), path);
}

/** The names of a file that the cluster file called `name` refers to. */
export function nameReference(
  path: string,
  name: string,
  main: FoundFile,
  folder: string,
): Pick<Source, "uri" | "name"> {
  const absolute = resolveReference(path, name, main);
  return { uri: displayPath(absolute, folder), name: nameOf(absolute, dirname(main.identity)) };
}

/** Reads a file that the cluster file `name` refers to, with Unix line endings; undefined if it can't be read. */
export function readReference(disk: Disk, path: string, name: string, main: FoundFile): string | undefined {
  const text = textOnDisk(disk, resolveReference(path, name, main));
  return text === undefined ? undefined : withUnixLines(text);
}

/** Undefined if the file can be read, or doesn't exist. A file in a directory that denies access may exist. */
export function whyUnreadable(disk: Disk, path: string): string | undefined {
  const error = errorOfReading(disk, path);
  if (error === undefined) return undefined;
  return disk.kind(path) !== undefined || codeOf(error) === "EACCES" ? reasonOf(error) : undefined;
}

export function isOversized(disk: Disk, path: string): boolean {
  return codeOf(errorOfReading(disk, path)) === "EFBIG";
}

function errorOfReading(disk: Disk, path: string): unknown {
  try {
    disk.text(path);
    return undefined;
  } catch (error) {
    return error;
  }
}

function codeOf(error: unknown): string {
  return error instanceof Error && "code" in error ? String(error.code) : "";
}

const settingsName = "mesosc.json";

/**
 * Finds the mesosc.json with settings for a directory, in it or the closest directory above. Skips manifests, which
 * have the same name. Paths in messages are relative to `folder`. Throws system errors.
 */
export function findSettings(disk: Disk, start: string, folder: string): SettingsFile | undefined {
  for (let at = resolve(folder, start); ; at = dirname(at)) {
    const found = settingsIn(disk, at, folder);
    if (found !== undefined || dirname(at) === at) return found;
  }
}

/** Like `findSettings`, for one directory without those above it. */
export function settingsIn(disk: Disk, at: string, folder: string): SettingsFile | undefined {
  const path = join(at, settingsName);
  const beginning = disk.beginning(path);
  if (beginning === undefined || isManifest(beginning)) return undefined;
  return { source: { uri: displayPath(path, folder), name: settingsName, text: disk.text(path) }, folder: at };
}

/** The names of the cluster files in a directory; none if it can't be read. */
export function clusterFilesIn(disk: Disk, folder: string): readonly string[] {
  return disk.entries(folder).flatMap(({ name, kind }) => (kind === "file" && name.endsWith(".mesos") ? [name] : []));
}

/** The text of a file; undefined if it can't be read. */
export function textOnDisk(disk: Disk, path: string): string | undefined {
  return tryTo(() => disk.text(path));
}

/** How many parent directories are searched for the main file outside a repository. */
const maxFolders = 5;

/**
 * The directories above a file, the closest first. Stops at the root of the repository or the user's home, and never
 * includes the root directory.
 */
export function foldersAbove(disk: Disk, path: string): readonly string[] {
  const home = disk.identity(disk.home);
  const folders: string[] = [];
  for (let folder = dirname(path); dirname(folder) !== folder; folder = dirname(folder)) {
    folders.push(folder);
    if (disk.kind(join(folder, ".git")) !== undefined) return folders;
    if (folder === home) break;
  }
  return folders.slice(0, maxFolders);
}

/** Why a file can't be read, for messages. */
export function reasonOf(error: unknown): string {
  return reasons.get(codeOf(error)) ?? (error instanceof Error ? error.message : String(error));
}

const reasons = new Map([
  ["ENOENT", "no such file"],
  ["EACCES", "permission denied"],
  ["EPERM", "permission denied"],
  ["EISDIR", "it is a directory"],
  ["ELOOP", "its symbolic links form a loop"],
]);
