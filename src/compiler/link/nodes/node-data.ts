// Reads the entries of `node PATTERN from DATA`.
//
// `{ "m1": "10.0.0.1", "a1": { "ip": "10.0.1.1", "rack": "a" } }` has the entries a1 and m1, in this order. a1 has the fields `ip`,
// which is its address, and `rack`.
import { wrongType } from "../../catalog/codes.ts";
import { plainText, showDatum, type Datum, type DatumEntry, type DatumKey } from "../../catalog/datum.ts";
import type { Report } from "../../catalog/value-type.ts";
import { diagnose, replaceText, type Diagnostic } from "../../diagnostics/code.ts";
import { formatList } from "../../diagnostics/wording.ts";
import type { Address } from "../../model/cluster.ts";
import { excerpt } from "../../syntax/problem.ts";
import type { AddressSyntax } from "../../syntax/syntax.ts";
import { spanText, type Span } from "../../text/source.ts";
import { addressUnmapped, emptySelector, jsonInvalid } from "../codes.ts";
import { joinNames } from "../names/collapse-ranges.ts";
import { compileGlob, isGlob } from "../names/glob.ts";
import { invalid } from "../values/node-view.ts";
import type { Resolver } from "../values/resolve.ts";
import { readAddress } from "./node-addresses.ts";

type DataMap = Extract<Datum, { kind: "map" }>;

export interface NodeData {
  /** The entries that the pattern selects, sorted by name, so that the order of the keys has no effect. */
  readonly entries: readonly DataEntry[];
  /** The entries that it doesn't select. */
  readonly others: readonly DatumKey[];
}

export interface DataEntry extends DatumKey {
  /** Undefined for `null`. */
  readonly value: Datum | undefined;
}

/** The fields that have a node's address. The first one that an entry has is used. */
export const addressFields: readonly string[] = ["address", "ip", "ansible_host"];

/** `terms` are the names or globs of the pattern. Undefined if an error was reported. */
export function readNodeData(
  data: AddressSyntax,
  pattern: Span,
  terms: readonly string[],
  { resolver, report }: { readonly resolver: Resolver; readonly report: Report },
): NodeData | undefined {
  const map = resolver.datum(data, undefined);
  if (map === undefined) return undefined;
  if (map.kind !== "map") return reportNoMap(map, data, report);
  // A host whose entry is `null` still exists, but its address wasn't known.
  const all: readonly DataEntry[] = [...map.entries, ...(map.nulls ?? []).map((key) => ({ ...key, value: undefined }))];
  if (all.length === 0) {
    const help = "the command that writes the file may have failed; run it again";
    return report(diagnose(jsonInvalid, map.span, { message: "the map of nodes is empty", label: "no entries", help }));
  }

  const names = new Set(terms.filter((term) => !isGlob(term)));
  const globs = terms.filter(isGlob).map(compileGlob);
  const isSelected = ({ key }: DatumKey): boolean => names.has(key) || globs.some((matches) => matches(key));
  const entries = all.filter(isSelected);
  const others = entries.length === all.length ? [] : all.filter((entry) => !isSelected(entry));
  for (const { key } of entries) names.delete(key);
  if (entries.length === 0 || names.size > 0) return reportUnmatched(pattern, [...names], map, report);
  return { entries: sortByName(entries), others };
}

/** `a2` comes before `a10`. The order reaches the generated files, so it doesn't depend on the collation of Node.js. */
function sortByName(entries: readonly DataEntry[]): readonly DataEntry[] {
  const keyed = entries.map((entry) => ({
    entry,
    order: entry.key.replaceAll(/\d+/g, (digits) => digits.padStart(10, "0")),
  }));
  keyed.sort((left, right) =>
    (left.order === right.order ? left.entry.key < right.entry.key : left.order < right.order) ? -1 : 1,
  );
  return keyed.map(({ entry }) => entry);
}

function reportNoMap(datum: Datum, data: AddressSyntax, report: Report): undefined {
  const problem = { key: "from", expected: "a map with an entry for each node", found: showDatum(datum) };
  if (datum.kind === "list") {
    const hint = "use the names of the nodes as keys, because a position in a list doesn't identify a host";
    return report(diagnose(wrongType, datum.span, { ...problem, hint }));
  }
  const isPath = datum.span === data.span && data.kind !== "call";
  const call = isPath
    ? `json(${data.kind === "string" ? spanText(data.span) : `"${spanText(data.span)}"`})`
    : undefined;
  const hint = `write \`${excerpt(call ?? 'json("PATH#/KEY")')}\``;
  return report(
    diagnose(
      wrongType,
      datum.span,
      { ...problem, hint },
      { fix: call === undefined ? undefined : replaceText(data.span, call) },
    ),
  );
}

function reportUnmatched(pattern: Span, missing: readonly string[], map: DataMap, report: Report): undefined {
  const related = [{ span: map.span, message: "the map is here" }];
  const keys = `the entries are ${formatList(map.entries.map(({ key }) => excerpt(key)))}`;
  if (missing.length === 0) {
    const words = { message: `no entry matches \`${spanText(pattern)}\``, label: "no matching entry", help: keys };
    return report(diagnose(emptySelector, pattern, words, { related }));
  }
  const words = {
    message: `the map of nodes has no entry for ${joinNames(missing)}`,
    label: `no entry for ${joinNames(missing)}`,
    help: `add the entry, or write a wildcard such as \`*\` to take the nodes that exist; ${keys}`,
  };
  return report(diagnose(addressUnmapped, pattern, words, { related }));
}

/** The fields of an entry. Inventories often repeat the name, and an empty string stands for a label that isn't set. */
export function fieldsOf({ value }: DataEntry): readonly DatumEntry[] {
  if (value?.kind !== "map") return [];
  return value.entries.filter((field) => field.key !== "name" && plainText(field.value) !== "");
}

const adviceOnNull = "the value may not have been known when the file was written; generate the file again";

/** The error for an entry that is neither an address nor the object of one host. */
export function diagnoseEntry({ key, keySpan, value }: DataEntry): Diagnostic | undefined {
  const label = "expected an address, or an object with an address and labels";
  if (value === undefined) {
    const words = { message: `the entry \`${excerpt(key)}\` is \`null\``, label, help: adviceOnNull };
    return diagnose(addressUnmapped, keySpan, words);
  }
  const isContainer =
    value.kind === "list" ||
    (value.kind === "map" && value.entries.length > 0 && value.entries.every((field) => field.value.kind === "map"));
  const help = 'select the map of the hosts, as in `json("PATH#/KEY")`, or convert the file to such a map with jq';
  if (!isContainer) return undefined;
  return diagnose(addressUnmapped, keySpan, { message: `the entry \`${excerpt(key)}\` is not a node`, label, help });
}

/** An entry without an address is an error, because its name may not resolve. */
export function addressOfEntry(entry: DataEntry, report: Report): Address | typeof invalid {
  const value = entry.value?.kind === "map" ? findAddressField(entry, entry.value, report) : entry.value;
  if (value === undefined) return invalid;
  const text = plainText(value);
  if (text !== undefined) return readAddress({ text, span: value.span }, report, entry.key);
  report(diagnose(wrongType, value.span, { key: entry.key, expected: "one address", found: showDatum(value) }));
  return invalid;
}

/** Undefined if an error was reported. */
function findAddressField(
  { key, keySpan }: DatumKey,
  { entries, nulls = [] }: DataMap,
  report: Report,
): Datum | undefined {
  const message = (): string => `the entry \`${excerpt(key)}\` has no address`;
  for (const name of addressFields) {
    const field = entries.find((each) => each.key === name);
    if (field !== undefined) return field.value;
    // The next field may have an address in a different network.
    const unknown = nulls.find((each) => each.key === name);
    if (unknown === undefined) continue;
    return report(
      diagnose(addressUnmapped, unknown.keySpan, { message: message(), label: "is `null`", help: adviceOnNull }),
    );
  }
  const label = `no field ${formatList(
    addressFields.map((field) => `\`${field}\``),
    "or",
  )}`;
  const other = entries.find((field) => /^(?:private|internal)\w*(?:ip|addr)/i.test(field.key))?.key ?? "FIELD";
  const help = `add one of these fields, or name another one after \`json(…)\`: \`at "\${node.${other}}"\``;
  return report(diagnose(addressUnmapped, keySpan, { message: message(), label, help }));
}
