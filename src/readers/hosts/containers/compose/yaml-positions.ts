// Records where the keys and items of a YAML file are written, from the events of js-yaml's parser.
import { COLLECTION_STYLE, EVENT_ID, getScalarValue, type Event } from "js-yaml";
import { slice, trim, type Traced } from "../../syntax/traced.ts";

export interface TracedEntry {
  readonly key: Traced | undefined;
  readonly value: Traced;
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

/** A scalar, a list or a map. An alias has the node of its anchor. */
interface Node {
  /** Without its anchor, its tag, its quotes and the header of a block. */
  readonly sourceText: Traced;
  /** The decoded text of a scalar. */
  readonly text?: string;
  /** By key, or by index. */
  readonly children?: ReadonlyMap<string, Child>;
  readonly isList?: boolean;
}

interface Child {
  readonly key: Traced | undefined;
  readonly node: Node;
}

/** `documents` were constructed from `events`. `unwrap` returns the map or the list inside the value of a custom tag. */
export function recordPositions(
  file: Traced,
  events: readonly Event[],
  documents: readonly unknown[],
  unwrap: (value: unknown) => unknown,
): void {
  const record = (value: unknown, { children }: Node): void => {
    if (!isCollection(value) || children === undefined || entriesByParent.has(value)) return;
    const entries = new Map<string, TracedEntry>();
    entriesByParent.set(value, entries);
    for (const [name, { key, node }] of children) {
      // In `{A, B: 1}`, the first key has no value.
      entries.set(name, {
        key,
        value: node.sourceText.origin === undefined ? (key ?? node.sourceText) : node.sourceText,
      });
      if (Object.hasOwn(value, name)) record(unwrap(Reflect.get(value, name)), node);
    }
  };
  for (const [index, root] of rootsOf(file, events).entries()) record(unwrap(documents[index]), root);
}

const closingBracket = /["'\s,]*[\]}]/y;

function rootsOf(file: Traced, events: readonly Event[]): readonly Node[] {
  const roots: Node[] = [];
  const anchors = new Map<string, Node>();
  /** The documents, lists and maps that haven't ended yet. */
  const open: { readonly event: Event; readonly nodes: Node[] }[] = [];
  /** The end of the last scalar, alias or bracket. */
  let end = 0;
  const add = (node: Node, { anchorStart, anchorEnd }: { anchorStart: number; anchorEnd: number }): void => {
    if (anchorStart >= 0) anchors.set(file.text.slice(anchorStart, anchorEnd), node);
    open.at(-1)?.nodes.push(node);
  };
  for (const event of events) {
    if (event.type === EVENT_ID.SCALAR) {
      const sourceText = event.valueStart < 0 ? { text: "" } : slice(file, event.valueStart, event.valueEnd);
      add({ sourceText, text: getScalarValue(file.text, event) }, event);
      end = Math.max(end, event.valueEnd);
    } else if (event.type === EVENT_ID.ALIAS) {
      const anchor = anchors.get(file.text.slice(event.anchorStart, event.anchorEnd));
      const sourceText = slice(file, event.anchorStart - 1, event.anchorEnd);
      open.at(-1)?.nodes.push(anchor?.text === undefined ? { ...anchor, sourceText } : anchor);
      end = event.anchorEnd;
    } else if (event.type !== EVENT_ID.POP) {
      open.push({ event, nodes: [] });
      if ("start" in event) end = event.start + 1;
    } else {
      const { event: opening, nodes = [] } = open.pop() ?? {};
      if (opening?.type !== EVENT_ID.SEQUENCE && opening?.type !== EVENT_ID.MAPPING) {
        roots.push(...nodes);
        continue;
      }
      closingBracket.lastIndex = end;
      if (opening.style === COLLECTION_STYLE.FLOW && closingBracket.test(file.text)) end = closingBracket.lastIndex;
      const isList = opening.type === EVENT_ID.SEQUENCE;
      const children = isList ? itemsOf(nodes) : pairsOf(nodes);
      add({ sourceText: trim(slice(file, opening.start, end)), children, isList }, opening);
    }
  }
  return roots;
}

function itemsOf(nodes: readonly Node[]): ReadonlyMap<string, Child> {
  return new Map(nodes.map((node, index) => [String(index), { key: undefined, node }]));
}

/** `nodes` are keys and values, alternating. Includes the keys that `<<` adds, of which the first one counts. */
function pairsOf(nodes: readonly Node[]): ReadonlyMap<string, Child> {
  const pairs = new Map<string, Child>();
  for (let index = 0; index < nodes.length; index += 2) {
    const [key, node] = [nodes[index], nodes[index + 1]];
    if (key?.text === undefined || node === undefined) continue;
    if (key.text !== "<<") pairs.set(key.text, { key: key.sourceText, node });
    else {
      const merged = node.isList === true ? [...(node.children?.values() ?? [])].map((item) => item.node) : [node];
      for (const [name, child] of merged.flatMap(({ children = [] }) => [...children]))
        if (!pairs.has(name)) pairs.set(name, child);
    }
  }
  return pairs;
}
