// Lists a tar file by its headers, without reading the contents.
import { once } from "node:events";
import { setImmediate } from "node:timers/promises";
import { extract, type Header } from "tar-stream";

/** Returns fewer bytes only at the end of the file. */
export type ReadAt = (position: number, length: number) => Promise<Buffer>;

export interface TarEntry {
  readonly name: string;
  readonly type: "file" | "directory" | "other";
  /** Where the content begins. */
  readonly position: number;
  readonly size: number;
}

export class TarError extends Error {
  override readonly name = "TarError";
}

export const blockSize = 512;

/** In bytes, for all headers of one entry. macOS stores extended attributes in them. */
const maxHeaderSize = 2 ** 24;

export function padded(size: number): number {
  return Math.ceil(size / blockSize) * blockSize;
}

export function isTarHeader(block: Buffer): boolean {
  return block.length === blockSize && block.toString("latin1", 257, 262) === "ustar";
}

/** Like tar, ignores everything after the end mark. Throws `TarError`, whose message can follow "it". */
export async function* tarEntries(read: ReadAt): AsyncGenerator<TarEntry> {
  for (let start = 0; (await read(start, blockSize)).some((byte) => byte !== 0);) {
    const entry = await entryAt(read, start);
    yield entry;
    start = entry.position + padded(entry.size);
    if ((await read(start - 1, 1)).length === 0) throw new TarError("is truncated");
  }
}

/** tar-stream can't skip the contents, so each entry gets its own parser, which only receives the blocks of its headers. */
async function entryAt(read: ReadAt, start: number): Promise<TarEntry> {
  const parser = extract();
  const parsed = once(parser, "entry").then(
    ([header]) => header as Header,
    () => "invalid" as const,
  );
  for (let position = start; position - start < maxHeaderSize; position += blockSize) {
    const block = await read(position, blockSize);
    if (block.length < blockSize) throw new TarError("is truncated");
    parser.write(block);
    const header = await Promise.race([parsed, setImmediate()]);
    if (header === undefined) continue;
    if (header === "invalid" || !Number.isSafeInteger(header.size)) break;
    const { name, type, size } = header;
    const kind = type === "file" || type === "directory" ? type : "other";
    return { name, type: kind, position: position + blockSize, size: kind === "directory" ? 0 : size };
  }
  throw new TarError("can't be read");
}
