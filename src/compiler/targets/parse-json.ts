// Parses JSON with source positions, so that errors in a target or in mesosc.json point to the right place.
import { JsonError, locateJson, type JsonNode } from "../../support/locate-json.ts";
import { maxJsonFileDepth, maxValueSize } from "../../support/limits.ts";
import type { Source, Span } from "../text/source.ts";
import { conflictIn } from "../text/decode.ts";

export interface ParsedJson<Value = unknown> {
  readonly value: Value;
  readonly source: Source;
  readonly root: JsonNode;
}

/** The keys and indices that lead to a value. */
export type JsonPath = readonly (string | number)[];

/** `ports[0].setting`, or `the file` for the root. */
export function pathText(path: JsonPath): string {
  const text = path.map((step) => (typeof step === "number" ? `[${step}]` : keyText(step))).join("");
  return text === "" ? "the file" : text.replace(/^\./, "");
}

function keyText(key: string): string {
  return /^[\w-]+$/.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`;
}

/** `"a", "b"`. */
export function listText(names: readonly string[]): string {
  return names.map((name) => JSON.stringify(name)).join(", ");
}

/** The span of the value at `path`, or of its key. If nothing is there, the span of the closest enclosing value. */
export function spanAt(json: ParsedJson, path: JsonPath, part: "key" | "value" = "value"): Span {
  const { source, root } = json;
  let [node, key]: [JsonNode, Pick<Span, "start" | "end"> | undefined] = [root, undefined];
  for (const step of path) {
    const entry = node.kind === "map" ? node.entries.find((each) => each.key === step) : undefined;
    const next = node.kind === "list" ? node.items[Number(step)] : entry?.value;
    if (next === undefined) break;
    [node, key] = [next, entry];
  }
  if (part === "key" && key !== undefined) return { source, start: key.start, end: key.end };
  // Only the opening bracket of an object or array: underlining all of it would obscure the error.
  return { source, start: node.start, end: node.kind === "scalar" ? node.end : node.start + 1 };
}

/** Stops at the first error. Duplicate keys are errors, because parsers disagree about which one takes precedence. */
export function parseJson(source: Source): ParsedJson | { readonly span: Span; readonly problem: string } {
  const { text } = source;
  if (text.length > maxValueSize)
    return { span: { source, start: 0, end: 1 }, problem: `the file has more than ${maxValueSize / 1e6} MB` };
  const conflict = conflictIn(text);
  if (conflict !== undefined)
    return { span: { source, start: conflict, end: conflict + 7 }, problem: "the file contains Git conflict markers" };
  try {
    const root = locateJson(text, maxJsonFileDepth);
    return { value: toPlainValue(root), source, root };
  } catch (error) {
    if (!(error instanceof JsonError)) throw error;
    const { offset: start, message } = error;
    return { span: { source, start, end: Math.min(start + 1, text.length) }, problem: `invalid JSON: ${message}` };
  }
}

function toPlainValue(node: JsonNode): unknown {
  if (node.kind === "scalar") return node.value;
  if (node.kind === "list") return node.items.map(toPlainValue);
  const names = new Set<string>();
  for (const { key, start } of node.entries) {
    if (names.has(key)) throw new JsonError(start, `duplicate key ${JSON.stringify(key)}`);
    names.add(key);
  }
  return Object.fromEntries(node.entries.map(({ key, value }) => [key, toPlainValue(value)]));
}
