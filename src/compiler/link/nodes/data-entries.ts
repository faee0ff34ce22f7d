// Presents the data of `node PATTERN from DATA` as entries with fields, whether it is a JSON object or a map in the cluster file.
//
// An entry is converted only if a declaration selects it, and the error in a field is reported only if something uses the field.
import { groupBy } from "../../../support/group-by.ts";
import type { JsonEntry, JsonNode } from "../../../support/locate-json.ts";
import { memoize } from "../../../support/memoize.ts";
import { plainText, type Datum, type DatumKey } from "../../catalog/datum.ts";
import type { Report } from "../../catalog/value-type.ts";
import type { Diagnostic } from "../../diagnostics/code.ts";
import { asSeen } from "../../text/decode.ts";
import type { Span } from "../../text/source.ts";
import { convert, headOf, isNull, onlyEntry, unwrap, type JsonObject, type JsonValue } from "../values/json-values.ts";
import { unsafeValueOf } from "../values/json-wrappers.ts";

export interface DataMap {
  readonly span: Span;
  /** The same array for all declarations that read the same map. */
  readonly names: readonly string[];
  readonly keyOf: (name: string) => DatumKey;
  readonly entryOf: (name: string) => DataEntry;
}

/** It has a value or an error, unless it is `null`. */
export interface Field extends DatumKey {
  readonly value?: Datum | undefined;
  readonly error?: Diagnostic | undefined;
}

/** An object has `fields` instead of a value. */
export interface DataEntry extends Field {
  readonly fields?: readonly Field[];
}

type DatumMap = Extract<Datum, { kind: "map" }>;

/** Anything but a map is returned as a datum. Undefined if an error was reported. */
export function asDataMap(data: Datum | JsonValue, report: Report): DataMap | Datum | undefined {
  if ("kind" in data) return data.kind === "map" ? writtenMap(data) : data;
  const { node, source, file } = data;
  if (node.kind !== "map") return convert(node, data, report);
  const { names, byName } = indexOf(node);
  const sameAs = (name: string): readonly JsonEntry[] => byName.get(name) ?? [];
  const keyOf = (key: string): DatumKey => {
    const { start, end } = sameAs(key)[0] ?? node;
    return { key, keySpan: { source, start, end } };
  };
  const entryOf = (name: string): DataEntry => {
    let error: Diagnostic | undefined;
    const note: Report = (diagnostic) => void (error ??= diagnostic);
    const written = onlyEntry(sameAs(name), source, note)?.value;
    const value = written && node === file.root ? unwrap(written, source, note) : written;
    if (value === undefined) return { error, ...keyOf(name) };
    if (value.kind !== "map" || unsafeValueOf(value) !== undefined) return readField(keyOf(name), value, data);
    return { fields: readFields(value, data), ...keyOf(name) };
  };
  return { span: headOf(node, source), names, keyOf, entryOf };
}

const indexOf = memoize(({ entries }: JsonObject) => {
  const byName = groupBy(entries, ({ key }) => asSeen(key));
  return { names: [...byName.keys()], byName };
});

function readFields({ entries }: JsonObject, within: JsonValue): readonly Field[] {
  const { source } = within;
  return Array.from(
    groupBy(entries, ({ key }) => asSeen(key)),
    ([key, same]): Field => {
      const [{ start, end, value }] = same;
      const keySpan = { source, start, end };
      let error: Diagnostic | undefined;
      onlyEntry(same, source, (diagnostic) => void (error = diagnostic));
      return error === undefined ? readField({ key, keySpan }, value, within) : { key, keySpan, error };
    },
  );
}

function readField({ key, keySpan }: DatumKey, node: JsonNode, within: JsonValue): Field {
  let error: Diagnostic | undefined;
  const value = isNull(node) ? undefined : convert(node, within, (diagnostic) => void (error ??= diagnostic));
  return { key, keySpan, value, error };
}

const writtenMap = memoize(({ entries, span }: DatumMap): DataMap => {
  const byName = new Map(entries.map((entry) => [entry.key, entry]));
  const entryOf = (key: string): DataEntry => {
    const { keySpan = span, value } = byName.get(key) ?? {};
    return value?.kind === "map" ? { key, keySpan, fields: value.entries } : { key, keySpan, value };
  };
  return { span, names: [...byName.keys()], keyOf: entryOf, entryOf };
});

/** The fields that are set. Inventories often repeat the name, and `null` or an empty string stands for a label that isn't set. */
export function fieldsOf({ fields = [] }: DataEntry): readonly Field[] {
  return fields.filter(({ key, value, error }) => {
    if (key === "name") return false;
    return value === undefined ? error !== undefined : asSeen(plainText(value) ?? "-") !== "";
  });
}
