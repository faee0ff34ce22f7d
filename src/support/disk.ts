// The file system interface that cluster files are read through: the real disk, or files in memory.
import type { PemReader } from "./pem.ts";

export interface Disk {
  /** The text of a regular file without its byte-order mark. Throws for anything else: devices and pipes may never end. */
  text(path: string): string;
  /** The text of a file that the user named, which may be a pipe. Keeps the byte order mark, so that `fmt` can remove it. */
  textOfAny(path: string): string;
  /** The bytes of a regular file. Undefined for files in memory, which have no encoding. */
  readonly bytes?: (path: string) => Uint8Array | undefined;
  /** The first characters of a file, enough to recognize it; undefined if there is none. Throws if it is unreadable. */
  beginning(path: string): string | undefined;
  /** The canonical path, with symbolic links resolved. Returns the path unchanged if the file doesn't exist. */
  identity(path: string): string;
  kind(path: string): Entry["kind"] | undefined;
  /** The sorted entries of a directory; none if it can't be read. */
  entries(folder: string): readonly Entry[];
  /** The sorted absolute paths of the files that match a glob. */
  glob(pattern: string, folder: string): readonly string[];
  /** The absolute paths of the cluster files below a directory, and then those of the links to cluster files. */
  clusterFilesBelow(folder: string): readonly string[];
  /** The user's home directory. */
  readonly home: string;
  /** Undefined in browsers, which can't read certificates. */
  readonly pem?: PemReader;
}

export interface Entry {
  readonly name: string;
  /** Anything other than a directory counts as a file. */
  readonly kind: "file" | "folder";
}
