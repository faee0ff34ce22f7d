// Reads the files of a node from a tar archive on disk.
import { createReadStream, readFileSync, statSync } from "node:fs";
import { finished, pipeline } from "node:stream/promises";
import { createGunzip } from "node:zlib";
import type { FileStore } from "../arguments/node-files.ts";
import { errnoOf } from "../../compiler/emit/system.ts";
import { unpack } from "./unpack.ts";

export const archiveName = /\.(?:tar|tar\.gz|tgz)$/;

/** In bytes; a stream costs more than all else for a small archive, and there is one for each node. */
const smallArchive = 2 ** 20;

/** In bytes; each chunk is a round trip to another thread, and Node's own are a sixteenth of this. */
const chunkSize = 2 ** 18;

/** Undefined if the file is no archive, or an incomplete one. */
export async function readArchive(path: string): Promise<FileStore | undefined> {
  const { archive, files } = unpack();
  try {
    if (path.endsWith("gz")) await pipeline(createReadStream(path), createGunzip({ chunkSize }), archive);
    else if (statSync(path).size > smallArchive) await pipeline(createReadStream(path), archive);
    else await finished(archive.end(readFileSync(path)));
  } catch (error) {
    if (errnoOf(error) !== undefined) throw Object.assign(error as Error, { path });
    return undefined;
  }
  return files();
}
