// Reads the archive of a backup as a stream, so that the memory use doesn't depend on its size.
//
// A backup is a tar file that a script on the host has written, such as prod-main-zk1-20261227T020700Z.tar. Before a restore:
//
//     this file          reads its members
//     metadata.ts        parses the first one, with the cluster, the ensemble, the version and the last zxid
//     verify.ts          checks that the archive is complete and unmodified
//     compatibility.ts   chooses the ensemble, and decides whether its servers can start from the backup
//     restore/           plans the restore. restore/copy-inventory.ts explains how a copy is chosen if the user names none.
//
// `mesosc backups` downloads no archive. listing.ts parses each host's list of backups, and print-backups.ts shows it.
import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import type { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { extract, type Header } from "tar-stream";
import { errnoOf } from "../../compiler/emit/system.ts";

export interface ArchiveMember {
  readonly name: string;
  /** As in tar: `file`, `directory`, `symlink` and so on. Null for an unknown type. */
  readonly type: string | null;
  readonly sha256: string;
  /** The last bytes of the content, or all of it for the members that the caller named. */
  readonly tail: Buffer;
}

export interface ArchiveContents {
  /** The members that were read to their end. */
  readonly members: readonly ArchiveMember[];
  /** Why the rest can't be read. */
  readonly failure: "truncated" | "corrupt" | undefined;
  /** Of the whole file, unless there is a failure. */
  readonly sha256: string;
  readonly bytes: number;
}

/** In bytes. */
const chunkSize = 2 ** 20;
const tailSize = 128;
const maxTextSize = 2 ** 24;

/** A backup has one member for each transaction log. */
const maxMembers = 100_000;

/** `texts` names the members whose whole content is needed. Throws only system errors. */
export async function readBackup(path: string, texts: readonly string[]): Promise<ArchiveContents> {
  const hash = createHash("sha256");
  let bytes = 0;
  const file = createReadStream(path, { highWaterMark: chunkSize }).on("data", (chunk) => {
    hash.update(chunk);
    bytes += chunk.length;
  });

  const members: ArchiveMember[] = [];
  const unreadTexts = new Set(texts);
  const archive = extract().on("entry", (header, content, next) => {
    memberOf(header, content as unknown as Readable, unreadTexts.delete(header.name) ? maxTextSize : tailSize).then(
      (member) => next(members.push(member) < maxMembers ? undefined : new Error("too many members")),
      // The pipeline reports the error.
      () => undefined,
    );
  });

  let failure: ArchiveContents["failure"];
  try {
    await pipeline(file, archive);
  } catch (error) {
    if (errnoOf(error) !== undefined) throw error;
    failure = /unexpected end/i.test(String(error)) ? "truncated" : "corrupt";
  }
  return { members, failure, sha256: hash.digest("hex"), bytes };
}

async function memberOf({ name, type }: Header, content: Readable, kept: number): Promise<ArchiveMember> {
  const hash = createHash("sha256");
  let tail = Buffer.alloc(0);
  for await (const chunk of content as AsyncIterable<Buffer>) {
    hash.update(chunk);
    tail = Buffer.concat([tail, chunk.subarray(-kept)]).subarray(-kept);
  }
  return { name, type, sha256: hash.digest("hex"), tail };
}
