// Unpacks a tar archive of a host's files into memory.
import { posix } from "node:path";
import { getBOMEncoding } from "@exodus/bytes/encoding-lite.js";
import { extract, type Extract } from "tar-stream";
import { storeOf, type FileStore } from "../files/node-files.ts";
import { maxArchiveFiles, maxArchiveSize, maxFileSize } from "../../../support/limits.ts";
import { Secret, type Text } from "../../../support/secret.ts";
import { decodeText, withoutMark } from "../../../compiler/text/decode.ts";

/** Replaces the contents of binary files, because an archive can contain a host's entire file system. */
const binary = "\uFFFD";

/** The number of bytes that are inspected to detect a binary file. */
const binaryProbe = 8000;

/** Uses git's heuristic, a NUL near the start. Collected command lines and UTF-16 also contain NULs, and are exempt. */
function isBinary(bytes: Uint8Array, path: string): boolean {
  return getBOMEncoding(bytes) === null && !path.includes("/mesosc/") && bytes.subarray(0, binaryProbe).includes(0);
}

function joined(chunks: readonly Uint8Array[]): Uint8Array {
  const bytes = new Uint8Array(chunks.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const chunk of chunks) {
    bytes.set(chunk, at);
    at += chunk.length;
  }
  return bytes;
}

/** Mimics a system error, so that callers report it like any other problem with a file. */
function tooLarge(): Error {
  const limits = `${maxArchiveFiles.toLocaleString("en-US")} files or ${maxArchiveSize / 1e6} MB of text`;
  return Object.assign(new Error(`it has more than ${limits}; archive only the host's /etc`), {
    code: "EFBIG",
    syscall: "read",
  });
}

/** Write the archive to `archive`, then call `files`. Paths that would escape the tree are confined to it. */
export function unpack(): { readonly archive: Extract; readonly files: () => FileStore } {
  const files: { kind: "file" | "link"; path: string; content: Text }[] = [];
  const markedFiles = new Map<string, Uint8Array>();
  let total = 0;
  const archive = extract();
  archive.on("entry", ({ name, type, linkname, size, mode }, stream, next) => {
    const at = posix.join("/", name);
    const isRead = type === "file" && size <= maxFileSize;
    const chunks: Uint8Array[] = [];
    let length = 0;
    let isWanted = isRead;
    stream.on("data", (chunk) => {
      if (!isWanted || !(chunk instanceof Uint8Array)) return;
      chunks.push(chunk);
      // Keep only the start of a binary file.
      if (length < binaryProbe && length + chunk.length >= binaryProbe) isWanted = !isBinary(joined(chunks), at);
      length += chunk.length;
    });
    stream.on("end", () => {
      const bytes = joined(chunks);
      const text = isBinary(bytes, at) ? binary : decodeText(bytes);
      total += text.length;
      if (withoutMark(text) !== text) markedFiles.set(at, bytes);
      if (type === "symlink") files.push({ kind: "link", path: at, content: linkname });
      // If tar is given a file twice, it stores the second copy as a link to itself.
      if (type === "link" && posix.join("/", linkname) !== at)
        files.push({ kind: "link", path: at, content: posix.join("/", linkname) });
      if (isRead) files.push({ kind: "file", path: at, content: (mode & 0o077) === 0 ? new Secret(text) : text });
      next(files.length > maxArchiveFiles || total > maxArchiveSize ? tooLarge() : undefined);
    });
    stream.resume();
  });
  return { archive, files: () => ({ ...storeOf(files), bytes: (path) => markedFiles.get(path) }) };
}
