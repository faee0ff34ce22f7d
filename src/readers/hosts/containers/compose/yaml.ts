// Parses the YAML of a Compose file or a manifest, and provides accessors for values of any shape.
import { CORE_SCHEMA, loadAll, Type, YAMLException, type EventType, type State } from "js-yaml";
import { isObject } from "../../../../support/json.ts";
import { createRecorder, findEntry } from "./yaml-positions.ts";
import { decoded, join, toText, toTraced, type Traceable, type Traced } from "../../syntax/traced.ts";

export type Fields = Readonly<Record<string, unknown>>;

/** A value tagged `!override` replaces the value from earlier files. `!reset` removes it, and has no value. */
export class Replacement {
  readonly value: unknown;
  constructor(value: unknown) {
    this.value = value;
  }
}

const schema = CORE_SCHEMA.extend({
  implicit: [new Type("tag:yaml.org,2002:merge", { kind: "scalar", resolve: (text) => text === "<<" })],
  explicit: (["scalar", "sequence", "mapping"] as const).flatMap((kind) => [
    new Type("!override", { kind, construct: (value) => new Replacement(value) }),
    new Type("!reset", { kind, construct: () => new Replacement(undefined) }),
  ]),
});

export interface YamlError {
  readonly problem: "invalid YAML" | "not a Compose file";
  readonly cause: string;
  readonly line?: number;
}

/** Returns the top-level keys of a file's first document, and those of all documents, or an error. */
export function parseYaml(
  file: Traceable,
): { readonly fields: Fields; readonly documents: readonly Fields[] } | YamlError {
  const parsed = parseYamlDocuments(file);
  if (!("documents" in parsed)) return parsed;
  const { documents } = parsed;
  if (!documents.every(isObject)) return { problem: "not a Compose file", cause: "expected a mapping" };
  return { fields: documents[0] ?? {}, documents };
}

interface ParsedDocuments {
  readonly documents: readonly unknown[];
  /** YAML reads the tag in `port: {{ port }}` as a map whose key is a map. */
  readonly hasMapAsKey: boolean;
}

/** Omits empty documents. `entryOf` has the positions of their values. Call `validateAliases` before traversing one. */
export function parseYamlDocuments(file: Traceable, { allowsRepeatedKeys = false } = {}): ParsedDocuments | YamlError {
  const traced = toTraced(file);
  const record = traced.origin && createRecorder(traced, withoutTag);
  let hasMapAsKey = false;
  const listener = (event: EventType, state: State): void => {
    record?.(event, state);
    // js-yaml converts every key to a string.
    hasMapAsKey ||= event === "close" && "[object Object]" in fieldsOf(state.result);
  };
  try {
    const documents = loadAll(traced.text, null, { schema, listener, json: allowsRepeatedKeys });
    return { documents: documents.filter((document) => document !== null), hasMapAsKey };
  } catch (error) {
    if (!(error instanceof YAMLException)) return { problem: "invalid YAML", cause: "it is nested too deeply" };
    // js-yaml has no error codes, and its reason can end with the name of an alias or a tag, which can be an unquoted password.
    const cause = error.reason.replace(/(?: "| !<|: ).*/s, "");
    const line = (error.mark as YAMLException["mark"] | undefined)?.line;
    return { problem: "invalid YAML", cause, ...(line !== undefined && { line: line + 1 }) };
  }
}

export function withoutTag(value: unknown): unknown {
  return value instanceof Replacement ? value.value : value;
}

export function fieldsOf(value: unknown): Fields {
  if (value instanceof Replacement) return fieldsOf(value.value);
  return isObject(value) ? value : {};
}

/** A single value is a list of one. */
export function listOf(value: unknown): readonly unknown[] {
  if (value === undefined || value === null) return [];
  return Array.isArray(value) ? (value as readonly unknown[]) : [value];
}

export function textOf(value: unknown): string | undefined {
  if (value instanceof Replacement) return textOf(value.value);
  if (typeof value === "string") return value;
  return typeof value === "number" || typeof value === "boolean" ? String(value) : undefined;
}

/** A value of a parsed file, with the place at which it is written. */
export interface YamlEntry {
  /** Undefined for the item of a list. */
  readonly key: Traced | undefined;
  readonly value: unknown;
  readonly sourceText: Traced;
}

/** `parent` is a map or a list, as it was parsed. */
export function entryOf(parent: unknown, key: string | number): YamlEntry {
  const collection = withoutTag(parent);
  const value = typeof key === "number" ? listOf(collection)[key] : fieldsOf(collection)[key];
  const position = findEntry(collection, String(key));
  const writtenKey = typeof key === "number" ? undefined : decoded(position?.key ?? { text: "" }, key);
  return { key: writtenKey, value, sourceText: position?.value ?? { text: "" } };
}

/** Like `textOf`, with the position. */
export function traceText({ value, sourceText }: YamlEntry): Traced | undefined {
  const text = textOf(value);
  return text === undefined ? undefined : decoded(sourceText, text);
}

/** `a: 1` and `- a=1` mean the same, and so do `a:` and `- a`. */
export function traceTexts(entry: YamlEntry): readonly Traced[] {
  const value = withoutTag(entry.value);
  if (!isObject(value)) return traceItems(entry);
  return Object.keys(value).flatMap((name) => {
    const entry = entryOf(value, name);
    const [key, texts] = [entry.key ?? { text: name }, traceItems(entry)];
    return texts.length === 0 ? [key] : texts.map((text) => join([key, "=", text]));
  });
}

function traceItems(entry: YamlEntry): readonly Traced[] {
  const value = withoutTag(entry.value);
  const items = Array.isArray(value) ? value.map((_, index) => entryOf(value, index)) : [entry];
  return items.flatMap((item) => traceText(item) ?? []);
}

export function textsOf(value: unknown): readonly string[] {
  return traceTexts({ key: undefined, value, sourceText: { text: "" } }).map(toText);
}
