// Encodes the input of commands, without a copy of their shared script for each host.
import { memoize } from "../../../support/memoize.ts";

const encode = (bytes: Buffer): Buffer => Buffer.from(bytes.toString("base64"));

/** Base64 encodes groups of three bytes, so a part has an encoding for each offset at which its first group can begin. */
const encodingsOf = memoize((_: Buffer): (Buffer | undefined)[] => []);

/** The Base64 encoding of the joined parts. */
export function base64Chunks(parts: readonly Buffer[]): readonly Buffer[] {
  const chunks: Buffer[] = [];
  let rest: Buffer = Buffer.alloc(0);
  for (const part of parts) {
    const start = (3 - rest.length) % 3;
    rest = Buffer.concat([rest, part.subarray(0, start)]);
    if (part.length < start) continue;
    const end = part.length - ((part.length - start) % 3);
    chunks.push(encode(rest), (encodingsOf(part)[start] ??= encode(part.subarray(start, end))));
    rest = part.subarray(end);
  }
  return [...chunks, encode(rest)];
}
