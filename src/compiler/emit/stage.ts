// Writes new and changed files to the staging directory.
import { chmodSync, linkSync, mkdirSync, statSync, symlinkSync, writeFileSync } from "node:fs";
import { tryTo } from "../../support/try-to.ts";
import { parentOf, type Output } from "./output.ts";
import { attempt, pathOf } from "./system.ts";

export interface Stage {
  readonly path: string;
  /** Reflects the umask, and whether new files inherit the directory's group. */
  readonly mode: number;
  /** The path of a staged file for each `linkKey`. */
  readonly originals: Map<string, string>;
}

export function createStage(staging: string): Stage {
  const path = `${staging}/stage`;
  mkdirSync(path);
  return { path, mode: statSync(path).mode, originals: new Map() };
}

/**
 * With `mayChangeDirectory`, the stage is the working directory during the call. Like the path from `openDirectory`, that keeps
 * referring to the same directory, but the kernel doesn't have to resolve it for every file, which takes a third of the time.
 */
export function writeToStage(stage: Stage, outputs: readonly Output[], mayChangeDirectory = false): void {
  const { path } = stage;
  const previous = mayChangeDirectory ? restorableDirectory() : undefined;
  if (previous === undefined) return writeAll(`${path}/`, stage, outputs);
  process.chdir(path);
  try {
    writeAll("", stage, outputs);
  } catch (error) {
    const file = pathOf(error);
    throw file === undefined
      ? error
      : Object.assign(error as Error, { path: `${path}/${file}`, dest: `${path}/${file}` });
  } finally {
    process.chdir(previous);
  }
}

/** The working directory; undefined if the process couldn't return to it, or if this is a worker thread. */
function restorableDirectory(): string | undefined {
  return tryTo(() => {
    const directory = process.cwd();
    process.chdir(directory);
    return directory;
  });
}

function writeAll(prefix: string, { mode: stageMode, originals }: Stage, outputs: readonly Output[]): void {
  const created = new Set([""]);

  /** Creates directories with mode 0755 regardless of the umask, and keeps the setgid bit. */
  function createDirectory(path: string): void {
    if (created.has(path)) return;
    createDirectory(parentOf(path));
    created.add(path);
    if (attempt(() => mkdirSync(prefix + path, 0o755), "EEXIST") !== undefined) return;
    if ((stageMode & 0o755) !== 0o755) chmodSync(prefix + path, 0o755 | (stageMode & 0o2000));
  }

  /** Fails if the file system has no hard links, or has reached its limit for the original. */
  function linkToOriginal(path: string, key: string): boolean {
    const original = originals.get(key);
    if (original === undefined) return false;
    const link = (): true => {
      linkSync(prefix + original, prefix + path);
      return true;
    };
    return tryTo(link) ?? false;
  }

  for (const { path, kind, mode, content, linkKey } of outputs) {
    createDirectory(parentOf(path));
    if (kind === "link") {
      symlinkSync(content.toString(), prefix + path);
      continue;
    }
    if (linkKey !== undefined) {
      if (linkToOriginal(path, linkKey)) continue;
      originals.set(linkKey, path);
    }
    // Node uses its fast path for strings only if the encoding is explicit.
    writeFileSync(prefix + path, content, { encoding: "utf8", flag: "wx", mode });
    if ((mode & ~stageMode) !== 0) chmodSync(prefix + path, mode);
  }
}
