// The local file system.
import {
  closeSync,
  fstatSync,
  lstatSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  realpathSync,
  statSync,
} from "node:fs";
import { homedir } from "node:os";
import type { Disk, Entry } from "../../support/disk.ts";
import { maxFileSize } from "../../support/limits.ts";
import { readPem } from "../../support/pem.ts";
import { decodeText, withoutMark } from "../text/decode.ts";
import { globFiles, listClusterFiles, whyNotClusterFile } from "./glob.ts";
import { tryTo } from "../../support/try-to.ts";

/** Opens the file once for both its content and its mode: an import can read a hundred thousand small files. */
export function openText(path: string): { readonly text: string; readonly mode: number } {
  using stack = new DisposableStack();
  const descriptor = stack.adopt(openSync(path, "r"), closeSync);
  const { mode, size } = fstatSync(descriptor);
  checkSize(path, size);
  const whole = size <= buffer.length ? buffer : Buffer.allocUnsafe(size);
  // A file with size 0 can be a pipe.
  const isRead = size > 0 && readSync(descriptor, whole, 0, size, 0) === size;
  const bytes = isRead ? whole.subarray(0, size) : readFileSync(descriptor);
  return { text: decodeText(bytes), mode };
}

const buffer = Buffer.allocUnsafeSlow(2 ** 16);

/** Throws an error in the form of a system error, so that callers handle it like any unreadable file. */
export function checkSize(path: string, size: number): void {
  if (size <= maxFileSize) return;
  throw Object.assign(new Error(`it is larger than ${maxFileSize / 1e6} MB`), { code: "EFBIG", syscall: "read", path });
}

/** Undefined for anything but a readable regular file, because a pipe can be read only once. */
export function readBytes(path: string): Uint8Array | undefined {
  return tryTo(() => (statSync(path).isFile() ? readFileSync(path) : undefined));
}

function notRegular(path: string): Error {
  return Object.assign(new Error("it is not a regular file"), { code: "EINVAL", syscall: "read", path });
}

function kindOf(entry: { isDirectory(): boolean }): Entry["kind"] {
  return entry.isDirectory() ? "folder" : "file";
}

export const realDisk: Disk = {
  text(path) {
    const stat = statSync(path);
    if (stat.isDirectory()) throw new Error("it is a directory");
    if (!stat.isFile()) throw new Error("it is not a regular file");
    return withoutMark(openText(path).text);
  },
  textOfAny(path) {
    // `<(command)` is a link in /dev/fd to a pipe. Any other link may come from a commit, and reading a pipe or a terminal would block.
    const isLink = lstatSync(path).isSymbolicLink() && !/^\/(?:dev\/fd\/|dev\/stdin$|proc\/)/.test(path);
    if (isLink && !statSync(path).isFile()) throw notRegular(path);
    return openText(path).text;
  },
  bytes: readBytes,
  beginning(path) {
    if (lstatSync(path, { throwIfNoEntry: false }) === undefined) return undefined;
    if (!statSync(path).isFile()) throw notRegular(path);
    const descriptor = openSync(path, "r");
    const bytes = Buffer.alloc(256);
    const length = readSync(descriptor, bytes);
    closeSync(descriptor);
    return bytes.toString("utf8", 0, length);
  },
  identity: (path) => tryTo(() => realpathSync(path)) ?? path,
  kind: (path) => tryTo(() => kindOf(statSync(path))),
  entries: (folder) =>
    (tryTo(() => readdirSync(folder, { withFileTypes: true })) ?? [])
      .map((entry) => ({ name: entry.name, kind: kindOf(entry) }))
      .sort((left, right) => (left.name < right.name ? -1 : 1)),
  glob: globFiles,
  clusterFilesBelow(folder) {
    const { files, others } = listClusterFiles(folder);
    return [...files, ...others.filter((path) => path.endsWith(".mesos") && whyNotClusterFile(path) === undefined)];
  },
  get home() {
    return homedir();
  },
  get pem() {
    return { now: Date.now(), read: readPem };
  },
};
