// The files of a node in a tar archive, in memory.
import { posix } from "node:path";
import { extract, type Extract } from "tar-stream";
import { storeOf, type FileStore } from "../arguments/node-files.ts";
import { maxArchiveFiles, maxArchiveSize, maxFileSize } from "../../support/limits.ts";
import { Secret, type Text } from "../../support/secret.ts";
import { decodeText } from "../../compiler/text/decode.ts";

/** Stands for the content of programs and pictures: an archive can have the whole machine. */
const binary = "\uFFFD";

/** How many bytes decide whether a file is a text. */
const binaryProbe = 8000;

/** As git has it: a text has no NUL near its start. Command lines that the collector found do, and so does UTF-16. */
function isBinary(bytes: Uint8Array, path: string): boolean {
  const isMarked = (bytes[0] === 0xff && bytes[1] === 0xfe) || (bytes[0] === 0xfe && bytes[1] === 0xff);
  return !isMarked && !path.includes("/mesosc/") && bytes.subarray(0, binaryProbe).includes(0);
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

/** Like an error of the system, which says what is wrong with a file. */
function tooLarge(): Error {
  const limits = `${maxArchiveFiles.toLocaleString("en-US")} files or ${maxArchiveSize / 1e6} MB of text`;
  return Object.assign(new Error(`it has more than ${limits}; pack only the node's /etc`), {
    code: "EFBIG",
    syscall: "read",
  });
}

/** Write the archive to `archive`, then ask for its files. Paths that lead out of the tree stay inside it. */
export function unpack(): { readonly archive: Extract; readonly files: () => FileStore } {
  const files: { kind: "file" | "link"; path: string; content: Text }[] = [];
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
      // Of a program, only the start is kept.
      if (length < binaryProbe && length + chunk.length >= binaryProbe) isWanted = !isBinary(joined(chunks), at);
      length += chunk.length;
    });
    stream.on("end", () => {
      const bytes = joined(chunks);
      const text = isBinary(bytes, at) ? binary : decodeText(bytes);
      total += text.length;
      if (type === "symlink") files.push({ kind: "link", path: at, content: linkname });
      // Tar packs a file that it is given twice as a link to itself.
      if (type === "link" && posix.join("/", linkname) !== at)
        files.push({ kind: "link", path: at, content: posix.join("/", linkname) });
      if (isRead) files.push({ kind: "file", path: at, content: (mode & 0o077) === 0 ? new Secret(text) : text });
      next(files.length > maxArchiveFiles || total > maxArchiveSize ? tooLarge() : undefined);
    });
    stream.resume();
  });
  return { archive, files: () => storeOf(files) };
}
