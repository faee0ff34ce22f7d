// Writes single files without leaving partial content after an error: cluster files, diagrams, and the output of `import`.
import {
  accessSync,
  chmodSync,
  chownSync,
  closeSync,
  constants,
  fstatSync,
  ftruncateSync,
  openSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
  writeSync,
  type Stats,
} from "node:fs";
import { basename, dirname, join } from "node:path";
import { attempt } from "./system.ts";

/** Throws a system error if the file exists, or doesn't fit on the disk. */
export function createFile(path: string, text: string | Uint8Array, mode = 0o666): void {
  const file = openSync(path, "wx", mode);
  try {
    writeFileSync(file, text);
  } catch (error) {
    rmSync(path);
    throw withPath(error, path);
  } finally {
    closeSync(file);
  }
}

/** Errors on a file descriptor have no path, and the name of a temporary file would mean nothing to the user. */
function withPath(error: unknown, path: string): unknown {
  return error instanceof Error ? Object.assign(error, { path }) : error;
}

/**
 * Replaces the content of a file, keeping its owner, its mode and links to it. If this throws a system error, the file is unchanged.
 * A read-only file is an error even in a writable directory.
 */
export function replaceFile(path: string, text: string | Uint8Array): void {
  const place = attempt(() => realpathSync(path), "ENOENT");
  if (typeof place !== "string") return createFile(path, text);
  const before = statSync(place);
  // Such as /dev/null.
  if (!before.isFile()) return writeFileSync(place, text);
  accessSync(place, constants.W_OK);
  const temporary = join(dirname(place), `.${basename(place)}.mesosc-${process.pid}`);
  try {
    // Renaming would break hard links, and lose an owner that we can't set.
    const canRename =
      before.nlink === 1 &&
      attempt(() => createFile(temporary, text, 0o600), "EACCES") === undefined &&
      copyOwnership(temporary, before);
    if (canRename) renameSync(temporary, place);
    else overwrite(place, Buffer.from(text));
  } catch (error) {
    throw withPath(error, path);
  } finally {
    rmSync(temporary, { force: true });
  }
}

/** Copies owner and mode to a file; false if the owner cannot be changed. */
function copyOwnership(path: string, { uid, gid, mode }: Stats): boolean {
  const own = statSync(path);
  const isOwned = own.uid === uid && own.gid === gid;
  if (!isOwned && attempt(() => chownSync(path, uid, gid), "EPERM") !== undefined) return false;
  chmodSync(path, mode & 0o7777);
  return true;
}

/** Appends the extra bytes first, because only they need free disk space. Then overwrites the existing bytes in place. */
function overwrite(path: string, content: Buffer): void {
  const file = openSync(path, "r+");
  try {
    const { size } = fstatSync(file);
    try {
      writeAt(file, content.subarray(size), size);
    } catch (error) {
      ftruncateSync(file, size);
      throw error;
    }
    writeAt(file, content.subarray(0, size), 0);
    ftruncateSync(file, content.length);
  } finally {
    closeSync(file);
  }
}

function writeAt(file: number, content: Buffer, start: number): void {
  let written = 0;
  while (written < content.length)
    written += writeSync(file, content, written, content.length - written, start + written);
}
