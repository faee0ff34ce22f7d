// Validates the addresses of a node declaration, and assigns them to its nodes.
//
// An address from a JSON file, or from a list that `-D` passes, can change without an edit of the cluster file. Such an address
// gets `matchedBy`, with which the check `myid-unstable` decides whether server IDs could shift. It is "position" for one of
// several addresses in a list or a range, and "name" if it was selected for its node alone. Only the source of a JSON file has
// `readBy`.
import { partSpan, plainText, showDatum, type Datum, type DatumKey } from "../../catalog/datum.ts";
import { wrongType } from "../../catalog/codes.ts";
import { rejectValue } from "../../catalog/types/text.ts";
import type { Report } from "../../catalog/value-type.ts";
import { maxNodes } from "../../../support/limits.ts";
import { memoize } from "../../../support/memoize.ts";
import { diagnose, replaceText, type Diagnostic, type Fix, type Severity } from "../../diagnostics/code.ts";
import { existingFilesAt } from "../../diagnostics/spell.ts";
import { formatList } from "../../diagnostics/wording.ts";
import { excerpt } from "../../syntax/problem.ts";
import type { NodeSyntax } from "../../syntax/syntax.ts";
import { isWithin, partOf, spanText, type Span } from "../../text/source.ts";
import type { Address } from "../../model/cluster.ts";
import { addressCount, addressUnmapped, unusedDeclaration } from "../codes.ts";
import { bracketRange, diagnosePattern, expandPattern, resizeRange } from "../names/patterns.ts";
import { invalid, type NodeView } from "../values/node-view.ts";
import type { Resolver } from "../values/resolve.ts";
import { isIPv4, isIPv6 } from "../../catalog/ip-address.ts";
import { asTyped } from "../values/json-text.ts";

/** Returns the address of the node at an index in its declaration; `invalid` if an error was reported. */
export type AddressOf = (index: number, node: NodeView) => Address | typeof invalid | undefined;

export type AddressText = Pick<Address, "text" | "span" | "matchedBy">;

const hints: Partial<Readonly<Record<AddressFault, string>>> = {
  port: "remove the port: ports are set by the options of each daemon",
  "prefix-length": "remove the prefix length: a node has a single address",
  ipv4: "an IPv4 address consists of four numbers between 0 and 255, without leading zeros",
};

/** Each map of addresses, and the nodes that take their address from it. */
export type AddressMaps = Map<AddressMap, string[]>;

type AddressMap = Extract<Datum, { kind: "map" }>;

/** Assigns the addresses of `syntax` to its nodes: by name if they are a map, and otherwise in order. */
export function assignAddresses(
  syntax: NodeSyntax,
  names: readonly string[],
  maps: AddressMaps,
  { resolver, report }: { readonly resolver: Resolver; readonly report: Report },
): AddressOf {
  const [first, second] = syntax.addresses;
  if (first === undefined) return () => undefined;
  if (second === undefined && resolver.dependsOnNode(first)) {
    return (_index, node) => readSingleAddress(resolver.datum(first, node), syntax, report);
  }
  const texts: AddressText[] = [];
  for (const term of syntax.addresses) {
    const datum = resolver.datum(term, undefined);
    if (datum?.kind === "map" && second === undefined) return assignByName(datum, syntax, names, maps, report);
    const expanded = expandAddresses(datum, report);
    if (expanded === undefined) return () => invalid;
    // A network stands for an unknown number of addresses, so this precedes the count.
    const prefixed = expanded.find(({ text }) => hasPrefixLength.test(text));
    if (prefixed !== undefined) {
      const isOnlyAddress = second === undefined && expanded.length === 1;
      reportPrefixLength(prefixed, isOnlyAddress ? names.length : 1, report);
      return () => invalid;
    }
    const isOverridden = datum?.kind === "list" && resolver.origin(term).kind === "command-line";
    const matchedBy = expanded.length > 1 ? "position" : "name";
    for (const text of expanded) texts.push(isOverridden || isFromJson(text) ? { ...text, matchedBy } : text);
    if (texts.length > maxNodes) break;
  }
  if (texts.length !== names.length) {
    reportCount(syntax, names.length, texts, report);
    return () => invalid;
  }
  return (index) => {
    const text = texts[index];
    return text === undefined ? invalid : readAddress(text, report);
  };
}

const hasPrefixLength = /^[^/]*\/\d+$/;

/** Reports `10.0.1.5/24`, as `ip address` prints a host's address, or a network that is meant for `count` nodes. */
function reportPrefixLength({ text, span }: AddressText, count: number, report: Report): void {
  const [address = "", length = ""] = text.split("/");
  const octets = isIPv4(address) ? address.split(".").map(Number) : [];
  const size = 2 ** (32 - Number(length));
  const isNetwork = isIPv6(address)
    ? address.endsWith("::")
    : size > 2 && octets.length > 0 && octets.reduce((sum, octet) => sum * 256 + octet) % size === 0;
  const data = { key: "at", expected: "an IP address or host name", found: `\`${text}\`` };
  if (isNetwork || count > 1) {
    const start = (octets[3] ?? 0) + Number(isNetwork);
    const last = count === 1 ? String(start) : `[${start}..${start + count - 1}]`;
    const fits = octets.length > 0 && start + count <= 255 && count <= size - 2;
    const example = fits ? `, as in \`${[...octets.slice(0, 3), last].join(".")}\`` : "";
    // There is no fix, because only the user has the addresses.
    const hint = `write the address of each node${example}: mesosc doesn't assign addresses from a network`;
    report(diagnose(wrongType, span, { ...data, found: `the CIDR block ${data.found}`, hint }));
    return;
  }
  const written = spanText(span);
  const without = written.replace(/\/\d+(?="?$)/, "");
  const isFixable = without !== written && span.source.readBy === undefined;
  const fix = isFixable ? replaceText(span, without) : undefined;
  report(
    diagnose(wrongType, span, { ...data, hint: "remove the prefix length: a node has a single address" }, { fix }),
  );
}

function isFromJson({ span }: AddressText): boolean {
  return span.source.readBy !== undefined;
}

/** The address that was selected for one node, from a map or with `${node.…}`. */
function readSingleAddress(datum: Datum | undefined, syntax: NodeSyntax, report: Report): Address | typeof invalid {
  const texts = expandAddresses(datum, report);
  if (texts === undefined) return invalid;
  const [text] = texts;
  if (text === undefined || texts.length > 1) return reportCount(syntax, 1, texts, report);
  return readAddress(isFromJson(text) ? { ...text, matchedBy: "name" } : text, report);
}

const valuesOf = memoize(({ entries }: AddressMap) => new Map(entries.map(({ key, value }) => [key, value])));

function assignByName(
  map: AddressMap,
  syntax: NodeSyntax,
  names: readonly string[],
  maps: AddressMaps,
  report: Report,
): AddressOf {
  const values = valuesOf(map);
  const missing = names.filter((name) => !values.has(name));
  if (missing.length > 0) report(missingAddresses(map, missing, names.length, syntax));
  else if (maps.has(map)) for (const name of names) maps.get(map)?.push(name);
  else maps.set(map, [...names]);
  const object = names.map((name) => values.get(name)).find((value) => value?.kind === "map");
  if (object?.kind === "map") {
    const field = object.entries.find(({ key }) => /ip|host|addr/i.test(key))?.key ?? "KEY";
    const hint = `write \`from\` instead of \`at\` to read the labels too, or add \`/\${node.name}/${field}\` to the keys after \`#\``;
    const data = { key: "at", expected: "an IP address or host name", found: "a map" };
    report(diagnose(wrongType, object.span, object.span.source.readBy === undefined ? data : { ...data, hint }));
    return () => invalid;
  }
  return (_index, { name }) => readSingleAddress(values.get(name), syntax, report);
}

function missingAddresses(
  { entries, span }: AddressMap,
  missing: readonly string[],
  count: number,
  syntax: NodeSyntax,
): Diagnostic {
  const keys = formatList(entries.map(({ key }) => excerpt(key)));
  const isUnrelated = missing.length === count && entries.length > 0;
  const select =
    span.source.readBy === undefined ? "" : ', or select the value with the addresses: `json("PATH#/KEY")`';
  const words = {
    message: `the map of addresses has no entry for ${formatList(missing)}`,
    label: isUnrelated ? `has ${keys}` : `no address for ${formatList(missing)}`,
    help: isUnrelated
      ? `name the nodes like the keys of the map${select}`
      : "add the address, or remove the node from its pattern, as in `zk[1,3..5]`",
  };
  return diagnose(addressUnmapped, syntax.addresses[0]?.span ?? span, words, {
    related: [{ span, message: "the map is here" }],
  });
}

/** The entries of a map, and the nodes that use it. */
interface UsedMap {
  readonly entries: readonly DatumKey[];
  readonly names: readonly string[];
}

/**
 * Reports entries such as `zk4` next to `zk[1..3]`. In a map of `addresses`, entries with other names may be hosts outside of the
 * cluster. In `data`, they get a notice, because a pattern such as `a*` also ignores a new kind of host.
 */
export function reportUnusedEntries(
  addresses: readonly UsedMap[],
  data: readonly UsedMap[],
  nodes: { has(name: string): boolean },
  report: Report,
): void {
  const stemOf = (name: string): string => name.replaceAll(/\d+/g, "0");
  const reportEntries = (unused: readonly DatumKey[], severity: Severity): void => {
    if (unused[0] === undefined) return;
    const names = formatList(unused.map(({ key }) => excerpt(key)));
    const message = `${names} ${unused.length === 1 ? "has an entry, but is" : "have entries, but are"} not declared`;
    const help = "to add a host to the cluster, extend the pattern of its `node` declaration";
    const words = { what: "address", message, label: "unused entry", help };
    report(diagnose({ ...unusedDeclaration, severity }, unused[0].keySpan, words));
  };
  for (const map of [...addresses, ...data]) {
    const stems = new Set(map.names.map(stemOf));
    const unused = map.entries.filter(({ key }) => !nodes.has(key));
    reportEntries(
      unused.filter(({ key }) => stems.has(stemOf(key))),
      "warning",
    );
    if (data.includes(map))
      reportEntries(
        unused.filter(({ key }) => !stems.has(stemOf(key))),
        "information",
      );
  }
}

function reportCount(syntax: NodeSyntax, nodes: number, texts: readonly AddressText[], report: Report): typeof invalid {
  const addresses = texts.length;
  const [first] = syntax.addresses;
  const last = syntax.addresses.at(-1);
  const span =
    first === undefined || last === undefined ? syntax.span : partOf(first.span, 0, last.span.end - first.span.start);
  const pattern = syntax.pattern?.text ?? "";
  // A range may lack its brackets: `z1-3` for three addresses gives `z[1..3]`, and `192.0.2.1-3` for three nodes gives
  // `192.0.2.[1..3]`.
  const [nameRange, addressRange] = [bracketRange(pattern, addresses), bracketRange(spanText(span), nodes)];
  const listed = texts.find(isFromJson);
  const data = {
    pattern,
    nodes,
    addresses,
    range: nameRange ?? addressRange,
    resized: resizedAddresses(span, nodes),
    isFromJson: listed !== undefined,
  };
  const related = listed && [{ span: listed.span, message: "the list starts here" }];
  // `resized` is merely shown in the help, because either end of the range may be the mistake.
  const [wrong, right] = nameRange === undefined ? [span, addressRange] : [syntax.pattern?.span, nameRange];
  const fix =
    listed !== undefined || wrong === undefined || right === undefined ? undefined : replaceText(wrong, right);
  const isWritten = listed === undefined && fix === undefined && texts.every((text) => isWithin(text.span, span));
  const otherFix = isWritten ? addPlaceholders(span, nodes - addresses) : undefined;
  report(diagnose(addressCount, span, data, { related, fix, otherFix }));
  return invalid;
}

const maxPlaceholders = 20;

/** Adds a `""` for each missing address. A longer range would compile with addresses that nobody chose. */
function addPlaceholders(span: Span, missing: number): Fix | undefined {
  if (missing < 1 || missing > maxPlaceholders) return undefined;
  return {
    title:
      missing === 1 ? "Add a placeholder for the missing address" : `Add placeholders for ${missing} missing addresses`,
    edits: [{ span: { ...span, start: span.end }, text: ', ""'.repeat(missing) }],
    isUnfinished: true,
  };
}

/** Undefined if the resized range would contain an invalid address, such as 10.0.0.256. */
function resizedAddresses(span: Span, nodes: number): string | undefined {
  const resized = nodes > 1 ? resizeRange(spanText(span), nodes) : undefined;
  const expansion = expandPattern(resized?.replaceAll('"', "") ?? "");
  return "names" in expansion && "kind" in classifyAddress(expansion.names.at(-1) ?? "") ? resized : undefined;
}

/** Expands a pattern, or a list of patterns. Stops after `maxNodes` addresses. Undefined if an error was reported. */
export function expandAddresses(datum: Datum | undefined, report: Report): readonly AddressText[] | undefined {
  if (datum === undefined) return undefined;
  const texts: AddressText[] = [];
  for (const item of datum.kind === "list" ? datum.items : [datum]) {
    const expanded = expandAddress(item, report);
    if (expanded === undefined) return undefined;
    for (const text of expanded) texts.push(text);
    if (texts.length > maxNodes) break;
  }
  return texts;
}

function expandAddress(written: Datum, report: Report): readonly AddressText[] | undefined {
  const datum = asTyped(written, report);
  if (datum === undefined) return undefined;
  const text = plainText(datum);
  if (datum.kind === "file" || datum.kind === "list" || datum.kind === "map") {
    const hint =
      datum.kind === "file"
        ? 'read addresses from a JSON file with `json("PATH#/KEY")`'
        : "use a flat list of addresses, or a map from node names to addresses";
    return report(diagnose(wrongType, datum.span, { key: "at", expected: "addresses", found: showDatum(datum), hint }));
  }
  if (text === undefined) return rejectValue(datum, { name: "at" }, "addresses", report);
  const expansion = expandPattern(text);
  if ("names" in expansion) return expansion.names.map((name) => ({ text: name, span: datum.span }));
  const { start, end } = expansion.problem;
  return report(diagnosePattern(text, expansion.problem, partSpan(datum, start, end)));
}

/** What programs and people write for an address that they don't know. Each is a valid host name. */
const placeholder = /^(?:true|false|yes|no|null|none|nil|nan|undefined|unknown|pending|tbd|todo)$/i;

/** `key` is what messages call the value. */
export function readAddress(address: AddressText, report: Report, key = "at"): Address | typeof invalid {
  const { text, span } = address;
  if (isFromJson(address) && placeholder.test(text)) {
    const hint = "the address may not have been known when the file was written; generate the file again";
    report(diagnose(wrongType, span, { key, expected: "an IP address or host name", found: `\`${text}\``, hint }));
    return invalid;
  }
  const reading = classifyAddress(text);
  if ("kind" in reading) return { kind: reading.kind, ...address };
  // Daemons resolve `zk1.example.com.`, but mesosc couldn't put such a name into a certificate.
  const isAbsoluteName = text.endsWith(".") && isDnsName(text.slice(0, -1)) && !/(?:^|\.)\d+\.$/.test(text);
  if (isAbsoluteName && existingFilesAt(span) !== undefined) return { kind: "name", ...address };
  const hint = hints[reading.fault];
  const found = text === "" ? "an empty string" : `\`${text}\``;
  const data = { key, expected: "an IP address or host name", found, ...(hint === undefined ? {} : { hint }) };
  // Without its prefix length, the network `10.0.0.0/24` would compile as the address of a host.
  const hasSuffix = reading.fault === "port" || (reading.fault === "prefix-length" && /\/(?:32|128)$/.test(text));
  const otherFix = hasSuffix ? replaceText(span, spanText(span).replace(/[:/]\d+(?="?$)/, "")) : undefined;
  report(diagnose(wrongType, span, data, { otherFix }));
  return invalid;
}

export type AddressFault = "empty" | "ipv4" | "ipv6" | "port" | "prefix-length" | "name";

export type AddressReading = { readonly kind: Address["kind"] } | { readonly fault: AddressFault };

/** Accepts an IPv4 address, an IPv6 address (without brackets or zone) or a DNS name. */
export function classifyAddress(text: string): AddressReading {
  if (text === "") return { fault: "empty" };
  if (hasPrefixLength.test(text)) return { fault: "prefix-length" };
  if (/^[^:]*:\d+$/.test(text) || /^\[.*\]:\d+$/.test(text)) return { fault: "port" };
  // A zone (`fe80::1%eth0`) is only valid on one host.
  if (text.includes(":")) return isIPv6(text) && !text.includes("%") ? { kind: "ipv6" } : { fault: "ipv6" };
  // Resolvers treat a name whose last label is numeric as an IP address (RFC 3696, section 2).
  if (/(?:^|\.)\d+$/.test(text)) return isIPv4(text) ? { kind: "ipv4" } : { fault: "ipv4" };
  return isDnsName(text) ? { kind: "name" } : { fault: "name" };
}

/** Labels contain letters, digits, `-` and `_` (common in practice), up to 63 characters each and 253 in total. */
function isDnsName(text: string): boolean {
  return text.length <= 253 && text.split(".").every((label) => /^(?!-)[A-Za-z0-9_-]{1,63}(?<!-)$/.test(label));
}
