// Reads the entries of `node PATTERN from DATA`.
//
// `{ "m1": "10.0.0.1", "a1": { "ip": "10.0.1.1", "rack": "a" } }` has the entries a1 and m1, in this order. a1 has the fields `ip`,
// which is its address, and `rack`.
import { wrongType } from "../../catalog/codes.ts";
import { plainText, showDatum, type Datum, type DatumKey } from "../../catalog/datum.ts";
import type { Report } from "../../catalog/value-type.ts";
import { diagnose, replaceText, type Diagnostic, type Words } from "../../diagnostics/code.ts";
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
import { asDataMap, type DataEntry, type DataMap, type Field } from "./data-entries.ts";
import { asTyped } from "../values/json-text.ts";

export interface NodeData {
  readonly map: DataMap;
  /** The entries that the pattern selects, sorted by name, so that the order of the keys has no effect. */
  readonly names: readonly string[];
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
  const value = resolver.data(data);
  const map = value && asDataMap(value, report);
  if (map === undefined) return undefined;
  if ("kind" in map) return reportNoMap(map, data, report);
  if (map.names.length === 0) {
    const help = "the command that writes the file may have failed; run it again";
    return report(diagnose(jsonInvalid, map.span, { message: "the map of nodes is empty", label: "no entries", help }));
  }

  const listed = new Set(terms.filter((term) => !isGlob(term)));
  const globs = terms.filter(isGlob).map(compileGlob);
  const names = map.names.filter((name) => listed.has(name) || globs.some((matches) => matches(name)));
  const missing = [...listed.difference(new Set(names))];
  if (names.length === 0 || missing.length > 0) return reportUnmatched(pattern, missing, map, report);
  return { map, names: sortNames(names) };
}

/** `a2` comes before `a10`. The order reaches the generated files, so it doesn't depend on the collation of Node.js. */
function sortNames(names: readonly string[]): readonly string[] {
  return names
    .map((name) => ({ name, order: name.replaceAll(/\d+/g, (digits) => digits.padStart(10, "0")) }))
    .sort((left, right) => ((left.order === right.order ? left.name < right.name : left.order < right.order) ? -1 : 1))
    .map(({ name }) => name);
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
  const keys = `the entries are ${formatList(map.names.map(excerpt))}`;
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

const adviceOnNull = "the value may not have been known when the file was written; generate the file again";

/** The error for an entry that is neither an address nor the object of one host. */
export function diagnoseEntry({ key, keySpan, value, fields, error }: DataEntry): Diagnostic | undefined {
  if (error !== undefined) return error;
  const label = "expected an address, or an object with an address and labels";
  if (value === undefined && fields === undefined) {
    const words = { message: `the entry \`${excerpt(key)}\` is \`null\``, label, help: adviceOnNull };
    return diagnose(addressUnmapped, keySpan, words);
  }
  const isContainer =
    value?.kind === "list" ||
    (fields !== undefined && fields.length > 0 && fields.every((field) => field.value?.kind === "map"));
  const help = 'select the map of the hosts, as in `json("PATH#/KEY")`, or convert the file to such a map with jq';
  if (!isContainer) return undefined;
  return diagnose(addressUnmapped, keySpan, { message: `the entry \`${excerpt(key)}\` is not a node`, label, help });
}

/** An entry without an address is an error, because its name may not resolve. */
export function addressOfEntry(entry: DataEntry, report: Report): Address | typeof invalid {
  const written = entry.fields === undefined ? entry.value : findAddressField(entry, entry.fields, report);
  const value = written && asTyped(written, report);
  if (value === undefined) return invalid;
  const text = plainText(value);
  if (text !== undefined) return readAddress({ text, span: value.span }, report, entry.key);
  report(diagnose(wrongType, value.span, { key: entry.key, expected: "one address", found: showDatum(value) }));
  return invalid;
}

/** Undefined if an error was reported. */
function findAddressField({ key, keySpan }: DatumKey, fields: readonly Field[], report: Report): Datum | undefined {
  const message = (): string => `the entry \`${excerpt(key)}\` has no address`;
  for (const name of addressFields) {
    const field = fields.find((each) => each.key === name);
    if (field === undefined) continue;
    // After `null`, the next field isn't tried, because it may have an address in a different network.
    const words = (): Words => ({ message: message(), label: "is `null`", help: adviceOnNull });
    return field.value ?? report(field.error ?? diagnose(addressUnmapped, field.keySpan, words()));
  }
  const label = `no field ${formatList(
    addressFields.map((field) => `\`${field}\``),
    "or",
  )}`;
  const other = fields.find((field) => /^(?:private|internal)\w*(?:ip|addr)/i.test(field.key))?.key ?? "FIELD";
  const help = `add one of these fields, or name another one after \`json(…)\`: \`at "\${node.${other}}"\``;
  return report(diagnose(addressUnmapped, keySpan, { message: message(), label, help }));
}
