// Parses JSON that may be invalid.
import { tryTo } from "./try-to.ts";

/** Returns undefined for invalid JSON. */
export function parseJson(text: string): unknown {
  return tryTo(() => JSON.parse(text) as unknown);
}

export function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** `a.b` refers to a nested field, unless a field has that name. */
export function valueAt(json: unknown, path: string): unknown {
  if (isObject(json) && path in json) return json[path];
  return path.split(".").reduce((value, key) => (isObject(value) ? value[key] : undefined), json);
}

/** Empty unless the value is an array. */
export function itemsOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

/** A JSON value and its offsets in the source. */
export type JsonNode = { readonly start: number; readonly end: number } & (
  | { readonly kind: "scalar"; readonly value: string | number | boolean | null }
  | { readonly kind: "list"; readonly items: readonly JsonNode[] }
  | { readonly kind: "map"; readonly entries: readonly JsonEntry[] }
);

/** The offsets are those of the key. */
export interface JsonEntry {
  readonly key: string;
  readonly start: number;
  readonly end: number;
  readonly value: JsonNode;
}

/** The first syntax error in a JSON document. */
export class JsonError extends Error {
  readonly offset: number;

  constructor(offset: number, message: string) {
    super(message);
    this.offset = offset;
  }
}

/** The document may be valid, but exceeds the limit for nesting. */
export class JsonDepthError extends JsonError {}

function isBlank(code: number): boolean {
  return code === 32 || code === 10 || code === 13 || code === 9;
}

const scalar =
  /"(?:[^"\\\u0000-\u001f]|\\(?:["\\/bfnrt]|u[\da-fA-F]{4}))*"|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null/y;

/** Like `JSON.parse`, but with offsets, and with the same errors in every version of Node.js. Throws a `JsonError`. */
export function locateJson(text: string, maxDepth: number): JsonNode {
  let offset = 0;
  let depth = 0;

  /** Skips whitespace, and then the token if it is next. */
  function accept(token: string): boolean {
    while (isBlank(text.charCodeAt(offset))) offset += 1;
    if (!text.startsWith(token, offset)) return false;
    offset += token.length;
    return true;
  }

  function expected(what: string): JsonError {
    return new JsonError(offset, `expected ${what}${offset < text.length ? "" : ", found the end of the text"}`);
  }

  function readScalar() {
    scalar.lastIndex = offset;
    if (!scalar.test(text)) {
      if (text[offset] !== '"') throw expected("a value");
      throw new JsonError(offset, "unterminated string, or one with a control character or invalid escape sequence");
    }
    const start = offset;
    offset = scalar.lastIndex;
    const found = text.slice(start, offset);
    const isPlainString = found.startsWith('"') && !found.includes("\\");
    const value = isPlainString ? found.slice(1, -1) : (JSON.parse(found) as string | number | boolean | null);
    return { kind: "scalar", value, start, end: offset } as const;
  }

  function readItems<Item>(close: string, readItem: () => Item): readonly Item[] {
    const items: Item[] = [];
    if (accept(close)) return items;
    if (++depth > maxDepth) throw new JsonDepthError(offset, `nested more than ${maxDepth} levels deep`);
    do items.push(readItem());
    while (accept(","));
    depth--;
    if (!accept(close)) throw expected(`\`,\` or \`${close}\``);
    return items;
  }

  function readEntry(): JsonEntry {
    accept("");
    if (text[offset] !== '"') throw expected("a key in double quotes");
    const { value: key, start, end } = readScalar();
    if (!accept(":")) throw expected("`:`");
    return { key: String(key), start, end, value: read() };
  }

  function read(): JsonNode {
    accept("");
    const start = offset;
    if (accept("[")) return { kind: "list", items: readItems("]", read), start, end: offset };
    if (accept("{")) return { kind: "map", entries: readItems("}", readEntry), start, end: offset };
    return readScalar();
  }

  const whole = read();
  accept("");
  if (offset < text.length) throw expected("the end of the text");
  return whole;
}

/** Keeps only the keys, the punctuation and the length of a text that should be JSON. Any value may be a secret. */
export function maskValues(text: string): string {
  return text.replaceAll(/"[^"\\\n]*(?:\\.[^"\\\n]*)*"?( *:)?|[^\s"{}[\],:]+/g, (token, colon: string | undefined) =>
    colon === undefined ? token.replaceAll(/[^"]/g, "*") : token,
  );
}
