// Converts the values of a JSON file. Their parts have spans in that file, so that errors point there.
import { groupsOfSeveral } from "../../../support/group-by.ts";
import type { JsonEntry, JsonNode } from "../../../support/locate-json.ts";
import { memoize } from "../../../support/memoize.ts";
import type { Datum, DatumEntry } from "../../catalog/datum.ts";
import { allOf, type Report } from "../../catalog/value-type.ts";
import { diagnose } from "../../diagnostics/code.ts";
import { excerpt } from "../../syntax/problem.ts";
import type { Source, Span } from "../../text/source.ts";
import { jsonInvalid } from "../codes.ts";
import { isSensitive, outputOf, unsafeValueOf } from "./json-wrappers.ts";

export type JsonObject = Extract<JsonNode, { kind: "map" }>;

export interface JsonFile {
  readonly root: JsonNode;
  readonly text: string;
  /** The text for diagnostics, in which passwords are masked. */
  readonly shown: string;
}

export interface JsonValue {
  readonly file: JsonFile;
  /** The file, as one call reads it. */
  readonly source: Source;
  readonly node: JsonNode;
}

/** A scalar, or an opening bracket. */
export function headOf({ kind, start, end }: JsonNode, source: Source): Span {
  return { source, start, end: kind === "scalar" ? end : start + 1 };
}

export function isNull(node: JsonNode): boolean {
  return node.kind === "scalar" && node.value === null;
}

/** The value of an output of Terraform. `next` is the key that follows, which can name the wrapper's `value` itself. */
export function unwrap(node: JsonNode, source: Source, report: Report, next?: string): JsonNode | undefined {
  if (!isSensitive(node)) return next === "value" ? node : (outputOf(node) ?? node);
  const words = {
    message: "`json(…)` can't read a sensitive output, because its values are not treated as secrets",
    label: "sensitive",
    help: 'select a different output with "PATH#/NAME"; read passwords with `secret(…)`',
  };
  return report(diagnose(jsonInvalid, headOf(node, source), words));
}

/** Reports the second of several entries with one key. */
export function onlyEntry(
  [first, second]: readonly JsonEntry[],
  source: Source,
  report: Report,
): JsonEntry | undefined {
  if (second === undefined) return first;
  const words = { message: `duplicate key \`${excerpt(second.key)}\``, label: "duplicate", help: "remove one of them" };
  return report(diagnose(jsonInvalid, { source, start: second.start, end: second.end }, words));
}

const converted = memoize((_: JsonValue): { datum?: Datum | undefined } => ({}));

/** Converts a value once, although its call can be evaluated for each node. Undefined if an error was reported. */
export function datumOf(value: JsonValue, report: Report): Datum | undefined {
  const cache = converted(value);
  if (!("datum" in cache)) cache.datum = convert(value.node, value, report);
  return cache.datum;
}

/** `within` is a value of the same file. */
export function convert(node: JsonNode, within: JsonValue, report: Report): Datum | undefined {
  const unsafe = unsafeValueOf(node);
  if (unsafe !== undefined) return convert(unsafe, within, report);
  const span = headOf(node, within.source);
  if (node.kind === "list") {
    const items = allOf(node.items.map((item) => convert(item, within, report)));
    return items && { kind: "list", items, span };
  }
  if (node.kind === "map") return convertObject(node, within, report);
  if (typeof node.value === "string") return { kind: "string", text: node.value, span };
  if (node.value !== null) return { kind: "word", text: within.file.text.slice(node.start, node.end), span };
  const help = "the value may not have been known when the file was written; generate the file again";
  return report(diagnose(jsonInvalid, span, { message: "expected a value, found `null`", label: "no value", help }));
}

/** As in Terraform, a field whose value is `null` is omitted. */
function convertObject(object: JsonObject, within: JsonValue, report: Report): Datum | undefined {
  const { file, source } = within;
  const repeated = groupsOfSeveral(object.entries, ({ key }) => key);
  for (const same of repeated.values()) onlyEntry(same, source, report);
  if (repeated.size > 0) return undefined;
  const entries = allOf(
    object.entries
      .filter(({ value }) => !isNull(value))
      .map(({ key, start, end, value: written }): DatumEntry | undefined => {
        const node = object === file.root ? unwrap(written, source, report) : written;
        const value = node && convert(node, within, report);
        return value && { key, keySpan: { source, start, end }, value };
      }),
  );
  return entries && { kind: "map", entries, span: headOf(object, source) };
}
