// Converts a backup, in any form that people keep it in, to the plain tar file that the backup script writes and the hosts read.
// targets/runtime/host/backup/forms.sh accepts the same forms, and test/helpers/archive-forms.ts has the cases for both.
import { spawn } from "node:child_process";
import { createReadStream, createWriteStream, lstatSync, readdirSync, rmSync, statSync } from "node:fs";
import { open, type FileHandle } from "node:fs/promises";
import { join } from "node:path";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { createGunzip } from "node:zlib";
import { pack } from "tar-stream";
import { damaged, foreign, unexpectedMember } from "../backup/archive-codes.ts";
import { metadataMember } from "../backup/metadata.ts";
import {
  blockSize,
  isTarHeader,
  padded,
  tarEntries,
  TarError,
  type ReadAt,
  type TarEntry,
} from "../backup/tar-entries.ts";
import { refusal } from "../backup/verify.ts";

/** An entry, and the file that has its content. */
interface Stored extends TarEntry {
  readonly path: string;
}

/** By their names in a plain archive. */
type Members = ReadonlyMap<string, Stored>;

/** Captures the top directory, and the plain name. verify.ts checks which of these files belong to a backup. */
const memberName = /^(.*\/)?(backup\.properties|SHA256SUMS|(?:(?:data|log)\/version-2|data\/replicated_log)\/[^/]+)$/;
const macOsFile = /(^|\/)(\._[^/]*|\.DS_Store)$/;

/** The first bytes of each format. A compression is named after its program. */
const compressions = { gzip: "1f8b", xz: "fd377a58", bzip2: "425a68", zstd: "28b52ffd" };
const refusedFormats = { zip: "504b", "7z": "377abcaf" };

/** In bytes. */
const chunkSize = 2 ** 20;
const maxPadding = 21 * blockSize;

const maxEntries = 100_000;

/**
 * `path` is a tar file, a compressed one, or an unpacked backup, and `archive` is its name in messages. Returns `path` if that is
 * plain, and otherwise a file in the directory `scratch`. Doesn't verify the contents. Throws `OutputError`.
 */
export async function plainArchive(archive: string, path: string, scratch: string): Promise<string> {
  const [uncompressed, repacked] = [join(scratch, "uncompressed"), join(scratch, "repacked")];
  if (statSync(path).isDirectory()) return repack(await membersOf(archive, filesIn(path)), repacked);
  const compression = await compressionOf(path);
  const tar = compression === undefined ? path : uncompressed;
  const members = await (compression === undefined
    ? tarMembers(archive, path)
    : decompressedMembers(archive, decompress(archive, path, compression), tar));
  if (isPlain(members, statSync(tar).size)) return tar;
  await repack(members, repacked);
  rmSync(uncompressed, { force: true });
  return repacked;
}

/** Whether `plainArchive` returns the file itself, so that it needs no directory. Throws like that function. */
export async function isPlainArchive(archive: string, path: string): Promise<boolean> {
  const stats = statSync(path);
  if (!stats.isFile() || (await compressionOf(path)) !== undefined) return false;
  return isPlain(await tarMembers(archive, path), stats.size);
}

/** The metadata comes first, and nothing precedes or follows a member but its header and padding. */
function isPlain(members: Members, bytes: number): boolean {
  let end = 0;
  for (const [name, entry] of members) {
    if (entry.name !== name || entry.position !== end + blockSize) return false;
    end = entry.position + padded(entry.size);
  }
  return members.keys().next().value === metadataMember && bytes - end <= maxPadding;
}

async function compressionOf(path: string): Promise<string | undefined> {
  const file = await open(path);
  const first = await readAt(file, 0, blockSize).finally(() => file.close());
  return isTarHeader(first) ? undefined : formatOf(first, compressions);
}

function formatOf(first: Buffer, signatures: Readonly<Record<string, string>>): string | undefined {
  return Object.entries(signatures).find(([, hex]) => first.toString("hex").startsWith(hex))?.[0];
}

async function readAt(file: FileHandle, position: number, length: number): Promise<Buffer> {
  const { buffer, bytesRead } = await file.read(Buffer.alloc(length), 0, length, position);
  return buffer.subarray(0, bytesRead);
}

async function tarMembers(archive: string, path: string): Promise<Members> {
  const file = await open(path);
  const entries = entriesIn(archive, path, (position, length) => readAt(file, position, length));
  return membersOf(archive, entries).finally(() => file.close());
}

/** Node.js only has gzip built in. */
async function* decompress(archive: string, path: string, compression: string): AsyncGenerator<Buffer, undefined> {
  const failure = (reason: string): Error =>
    refusal(damaged, { archive, what: `it can't be decompressed (${reason})` });
  if (compression === "gzip") {
    const gunzip = createGunzip({ chunkSize });
    // The iterator reports the errors.
    pipeline(createReadStream(path), gunzip).catch(() => undefined);
    try {
      return yield* gunzip as AsyncIterable<Buffer, undefined>;
    } catch (error) {
      throw String((error as { code?: string }).code).startsWith("Z_") ? failure((error as Error).message) : error;
    }
  }
  using child = spawn(compression, ["-d", "-c"], { stdio: ["pipe", "pipe", "ignore"] });
  const exit = new Promise<number | null | Error>((resolve) => child.once("error", resolve).once("close", resolve));
  pipeline(createReadStream(path), child.stdin).catch(() => undefined);
  yield* child.stdout as AsyncIterable<Buffer>;
  const status = await exit;
  if (status instanceof Error) throw refusal(foreign, { archive, container: compression, isReadable: true });
  if (status !== 0) throw failure(`${compression} has failed`);
}

/** Decompresses into `to` only as far as the headers are read, so a large file that isn't a backup is refused at once. */
async function decompressedMembers(
  archive: string,
  chunks: AsyncGenerator<Buffer, undefined>,
  to: string,
): Promise<Members> {
  const file = await open(to, "w+");
  let size = 0;
  const read: ReadAt = async (position, length) => {
    for (let chunk; size < position + length && (chunk = (await chunks.next()).value); size += chunk.length)
      await file.appendFile(chunk);
    return readAt(file, position, length);
  };
  try {
    const members = await membersOf(archive, entriesIn(archive, to, read));
    // The checksum is at the very end.
    while ((await chunks.next()).done !== true);
    return members;
  } finally {
    await chunks.return(undefined);
    await file.close();
  }
}

async function* entriesIn(archive: string, path: string, read: ReadAt): AsyncGenerator<Stored> {
  const first = await read(0, blockSize);
  const container = formatOf(first, refusedFormats);
  if (!isTarHeader(first)) {
    if (container !== undefined) throw refusal(foreign, { archive, container });
    if (first.length === blockSize) throw refusal(foreign, { archive });
    throw refusal(damaged, { archive, what: "it is empty, or ends before its metadata" });
  }
  let last = "its first header";
  try {
    for await (const entry of tarEntries(read)) {
      yield { ...entry, path };
      last = entry.name;
    }
  } catch (error) {
    throw error instanceof TarError ? refusal(damaged, { archive, what: `it ${error.message} at ${last}` }) : error;
  }
}

function* filesIn(root: string, directory = "."): Generator<Stored> {
  for (const entryName of readdirSync(join(root, directory)).sort()) {
    const name = join(directory, entryName);
    const path = join(root, name);
    const stats = lstatSync(path);
    if (stats.isDirectory()) yield* filesIn(root, name);
    else yield { name, type: stats.isFile() ? "file" : "other", path, position: 0, size: stats.size };
  }
}

async function membersOf(archive: string, entries: AsyncIterable<Stored> | Iterable<Stored>): Promise<Members> {
  const members = new Map<string, Stored>();
  let [top, count] = [undefined as string | undefined, 0];
  for await (const entry of entries) {
    const reject = (what: string): Error => refusal(unexpectedMember, { archive, member: entry.name, what });
    const parts = entry.name.split("/").filter((part) => part !== "" && part !== ".");
    if (entry.name.startsWith("/") || parts.includes("..")) throw reject("leads outside the archive");
    if (entry.type === "other") throw reject("isn't a regular file");
    if (++count > maxEntries) throw reject(`follows ${maxEntries} other members`);
    if (entry.type === "directory" || macOsFile.test(entry.name)) continue;
    const [, directory = "", name] = memberName.exec(parts.join("/")) ?? [];
    if (name === undefined && members.size === 0) throw refusal(foreign, { archive, member: entry.name });
    if (name === undefined || directory !== (top ??= directory)) throw reject("isn't part of a backup");
    if (members.has(name)) throw reject("occurs twice");
    members.set(name, entry);
  }
  if (!members.has(metadataMember)) throw refusal(foreign, { archive });
  return members;
}

/** The result depends only on the contents, because the playbook's confirmation is tied to its checksum. */
async function repack(members: Members, to: string): Promise<string> {
  const tar = pack();
  const rank = (name: string): string => (name === metadataMember ? "" : name);
  const add = async (): Promise<void> => {
    for (const [name, { path, position, size }] of [...members].sort(([a], [b]) => (rank(a) < rank(b) ? -1 : 1))) {
      const range = { start: position, end: position + size - 1, highWaterMark: chunkSize };
      const content = size === 0 ? Readable.from([]) : createReadStream(path, range);
      await pipeline(content, tar.entry({ name, size, mode: 0o600, mtime: new Date(0) }));
    }
    tar.finalize();
  };
  await Promise.all([pipeline(tar, createWriteStream(to)), add()]);
  return to;
}
