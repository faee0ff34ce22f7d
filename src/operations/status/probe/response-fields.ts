// Parses a service's response into named fields, whether it is JSON, lines of text, or a binary message that contains either.
import { isObject, parseJson } from "../../../support/json.ts";

export type Fields = Readonly<Record<string, unknown>>;

/** `tickTime=2000`, `Mode: leader`, or a metric with optional labels in braces, a tab and its value. */
const fieldLine = /^([A-Za-z][\w./ ]*(?:\{.*\})?)(?:\t|=|: ?)(.*)$/gm;

/** Undefined if there are no fields. */
export function parseFields(body: Buffer): Fields | undefined {
  const isBinary = body.includes(0);
  const text = isBinary ? extractStrings(body) : body.toString("utf8");
  const json = parseJson(text);
  if (isObject(json)) return json;
  const lines = [...text.matchAll(fieldLine)];
  return lines.length === 0 ? undefined : Object.fromEntries(lines.map(([, name = "", value = ""]) => [name, value]));
}

const prefixBytes = 4;
/** A smaller number is more likely to be some other integer of the message than a length. */
const minStringBytes = 8;

/** Finds the length-prefixed strings in a binary response without decoding its structure, and puts each on its own line. */
function extractStrings(body: Buffer): string {
  const strings: string[] = [];
  let offset = 0;
  while (offset + prefixBytes < body.length) {
    const length = body.readUInt32BE(offset);
    const start = offset + prefixBytes;
    const bytes = body.subarray(start, start + length);
    const isString = length >= minStringBytes && bytes.length === length && !bytes.includes(0);
    if (isString) strings.push(bytes.toString("utf8"));
    offset = isString ? start + length : offset + 1;
  }
  return strings.join("\n");
}
