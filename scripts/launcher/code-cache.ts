// Keeps V8's compiled code between runs, in a directory of the current user. A cache that can't be used only costs time.
// Node's own compile cache isn't used, because it is created before a module runs, and so lacks nearly all functions.
import fs from "node:fs";
import { join } from "node:path";
import { Script } from "node:vm";
import { crc32 } from "node:zlib";
import { isPrivate, openCacheDirectory } from "./cache-directory.ts";

/** A cache takes up about 3 MB, and there is one for each command, build of mesosc and build of Node. */
const maxCaches = 24;
/** The first run may have been untypical, so a run after this many milliseconds adds the functions that it has called. */
const refreshInterval = 60 * 60 * 1000;
const checksumLength = 4;

/**
 * Compiles a script from its cache, and saves the cache at exit if it is missing, unusable or due for a refresh.
 * @param key Must change with the source, of which V8 only compares the length.
 */
export function compileWithCache(source: string, filename: string, key: string): Script {
  const directory = process.env["NODE_DISABLE_COMPILE_CACHE"] ? undefined : openCacheDirectory();
  if (directory === undefined) return new Script(source, { filename });

  const file = join(directory, `${key}-${identifyNode()}.cache`);
  const cache = readCache(file);
  const script = new Script(source, { filename, cachedData: cache?.data });
  const isUsed = cache !== undefined && !script.cachedDataRejected;
  if (isUsed && cache.age < refreshInterval) return script;

  // V8 compiles each function on its first call, so the cache is complete only at exit.
  process.once("exit", (status) => {
    // With this exit code, the command has stopped early, and may not even exist.
    if (status === 2) return;
    const data = script.createCachedData();
    // During a long run, V8 discards the code of idle functions, so a refresh can yield less than the cache has.
    const larger = isUsed && cache.data.length > data.length ? cache.data : data;
    try {
      saveCache(file, larger);
      removeOldestFiles(directory);
    } catch {
      // The disk may be full. The command has done its work, so that must not change its exit code.
    }
  });
  return script;
}

/**
 * V8 only compares its own version, so two releases of Node can accept each other's caches, and then crash.
 * The size of the executable distinguishes two builds of one release.
 */
function identifyNode(): string {
  return `${process.version}-${process.arch}-${fs.statSync(process.execPath, { throwIfNoEntry: false })?.size}`;
}

/**
 * Returns undefined if the cache is missing or damaged, or isn't private.
 * @returns | undefined}
 */
function readCache(file: string): { readonly data: Buffer; readonly age: number } | undefined {
  try {
    const status = fs.lstatSync(file);
    // The directory is private now, but may not always have been.
    if (!status.isFile() || !isPrivate(status)) return undefined;
    const content = fs.readFileSync(file);
    const data = content.subarray(0, -checksumLength);
    if (data.length === 0 || !checksum(data).equals(content.subarray(-checksumLength))) return undefined;
    return { data, age: Date.now() - status.mtimeMs };
  } catch {
    return undefined;
  }
}

function saveCache(file: string, data: Buffer): void {
  // The rename is atomic, so a concurrent run never reads half of a cache.
  const temporary = `${file}.${process.pid}`;
  try {
    fs.writeFileSync(temporary, Buffer.concat([data, checksum(data)]), { mode: 0o600, flag: "wx" });
    fs.renameSync(temporary, file);
  } finally {
    fs.rmSync(temporary, { force: true });
  }
}

/** V8 doesn't verify a cache's content, and can crash on a damaged one, so each file ends with the CRC-32 of its data. */
function checksum(data: Buffer): Buffer {
  const bytes = Buffer.alloc(checksumLength);
  bytes.writeUInt32LE(crc32(data));
  return bytes;
}

/** The oldest files belong to builds that are out of use, or to interrupted runs. */
function removeOldestFiles(directory: string): void {
  const files = fs.readdirSync(directory).map((name) => {
    const path = join(directory, name);
    return { path, modified: fs.statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0 };
  });
  files.sort((left, right) => right.modified - left.modified);
  for (const { path } of files.slice(maxCaches)) fs.rmSync(path, { force: true });
}
