// Records where the keys and items of a YAML file are written, while js-yaml parses it.
//
// js-yaml 5 and the package `yaml` report positions themselves, but reject files that Compose and `kubectl` accept, such as those
// with a quoted string whose next line isn't indented. `yaml` also takes quadratic time for many keys or aliases.
import type { EventType, State } from "js-yaml";
import { slice, trim, type Traced } from "../../syntax/traced.ts";

export interface TracedEntry {
  readonly key: Traced | undefined;
  readonly value: Traced;
}

interface Node {
  readonly result: unknown;
  /** Without its anchor, its tag, its quotes and the header of a block. */
  readonly sourceText: Traced;
  /** Whether a colon follows, which makes it a key that has a value. */
  readonly hasValue: boolean;
}

/** An alias is the same object as its anchor, so it has the same entries. */
const entriesByParent = new WeakMap<object, ReadonlyMap<string, TracedEntry>>();

/** `key` can be the index of an item. */
export function findEntry(parent: unknown, key: string): TracedEntry | undefined {
  return isCollection(parent) ? entriesByParent.get(parent)?.get(key) : undefined;
}

/** A copy of a map or a list with only some of its entries, which keep their positions. */
export function selectEntries(parent: unknown, keys: readonly (string | number)[]): unknown {
  if (!isCollection(parent)) return parent;
  const isList = Array.isArray(parent);
  const pairs = keys.map((key) => [key, Reflect.get(parent, key)] as const);
  const copy = isList ? pairs.map(([, item]): unknown => item) : Object.fromEntries(pairs);
  const entries = new Map<string, TracedEntry>();
  for (const [index, key] of keys.entries()) {
    const entry = findEntry(parent, String(key));
    if (entry !== undefined) entries.set(String(isList ? index : key), entry);
  }
  entriesByParent.set(copy, entries);
  return copy;
}

function isCollection(value: unknown): value is object {
  return typeof value === "object" && value !== null;
}

/** `unwrap` returns the map or the list inside the value of a custom tag. */
export function createRecorder(
  file: Traced,
  unwrap: (value: unknown) => unknown,
): (event: EventType, state: State) => void {
  const open: { readonly start: number; readonly children: Node[] }[] = [];
  const anchors = new Map<string, Traced>();
  const colon = /\s*:/y;
  // The parser's offsets don't count a byte order mark.
  const shift = Number(file.text.startsWith("\uFEFF"));
  return (event, state) => {
    const position = Math.min(state.position + shift, file.text.length);
    if (event === "open") return void open.push({ start: position, children: [] });
    const { start = position, children = [] } = open.pop() ?? {};
    const result = unwrap(state.result);
    const { anchor, sourceText: undecorated } = withoutDecoration(slice(file, start, position));
    // The parser reports a value twice if it first tried to read the value as a key.
    const repeated = children.find((child) => child.result === result);
    const alias =
      undecorated.text.startsWith("*") && !isCollection(result) ? anchors.get(undecorated.text.slice(1)) : undefined;
    const sourceText = repeated?.sourceText ?? alias ?? undecorated;
    if (anchor !== undefined) anchors.set(anchor, sourceText);
    if (isCollection(result) && !entriesByParent.has(result))
      entriesByParent.set(result, Array.isArray(result) ? pairItems(result, children) : pairKeys(children));
    colon.lastIndex = position;
    open.at(-1)?.children.push({ result, sourceText, hasValue: colon.test(file.text) });
  };
}

const decoration = /\s+|#.*|!\S*|&([^\s,[\]{}]+)/gy;
const scalarStart = /^(?:[|>][-+\d]*[ \t]*(?:#.*)?|["'])/;

function withoutDecoration(node: Traced): { readonly anchor: string | undefined; readonly sourceText: Traced } {
  let anchor: string | undefined;
  let start = 0;
  for (const [text, name] of node.text.matchAll(decoration)) [start, anchor] = [start + text.length, name ?? anchor];
  const value = trim(slice(node, start));
  const [opening = ""] = scalarStart.exec(value.text) ?? [];
  const isQuoted = /^["']$/.test(opening);
  return { anchor, sourceText: slice(value, opening.length, value.text.length - Number(isQuoted)) };
}

/** The parser reports no node for an empty item. */
function pairItems(items: readonly unknown[], children: readonly Node[]): ReadonlyMap<string, TracedEntry> {
  const entries = new Map<string, TracedEntry>();
  const rest = children.toReversed();
  for (const [index, item] of items.entries()) {
    const node = item === null && rest.at(-1)?.result !== null ? undefined : rest.pop();
    if (node !== undefined) entries.set(String(index), { key: undefined, value: node.sourceText });
    // In `[A: 1]`, the item is a map that has no node of its own.
    if (node?.hasValue === true) rest.pop();
  }
  return entries;
}

/** Includes the keys that `<<` adds, of which the first one counts. */
function pairKeys(children: readonly Node[]): ReadonlyMap<string, TracedEntry> {
  const entries = new Map<string, TracedEntry>();
  const rest = children.toReversed();
  for (let key = rest.pop(); key !== undefined; key = rest.pop()) {
    // In `{A, B: 1}`, the first key has no value.
    const value = key.hasValue ? rest.pop() : undefined;
    if (key.result === "<<") {
      const merged = [value?.result].flat().filter(isCollection);
      for (const [name, entry] of merged.flatMap((each) => [...(entriesByParent.get(each) ?? [])]))
        if (!entries.has(name)) entries.set(name, entry);
    } else if (!isCollection(key.result) && key.sourceText.text !== "")
      entries.set(String(key.result), { key: key.sourceText, value: (value ?? key).sourceText });
  }
  return entries;
}
