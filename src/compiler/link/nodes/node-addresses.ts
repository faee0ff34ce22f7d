// Validates the addresses of a node declaration, and assigns them to its nodes, one to one and in order.
import { partSpan, plainText, type Datum } from "../../catalog/datum.ts";
import { wrongType } from "../../catalog/codes.ts";
import { rejectValue } from "../../catalog/types/text.ts";
import type { Report } from "../../catalog/value-type.ts";
import { diagnose } from "../../diagnostics/code.ts";
import type { NodeSyntax } from "../../syntax/syntax.ts";
import { partOf, spanText } from "../../text/source.ts";
import type { Address } from "../../model/cluster.ts";
import { addressCount, patternMalformed } from "../codes.ts";
import { bracketRange, expandPattern } from "../names/patterns.ts";
import { invalid, type NodeView } from "../values/node-view.ts";
import type { Resolver } from "../values/resolve.ts";
import { isIPv4, isIPv6 } from "../../catalog/ip-address.ts";

/** Returns the address of the node at an index in its declaration; `invalid` if an error was reported. */
export type AddressOf = (index: number, node: NodeView) => Address | typeof invalid | undefined;

export type AddressText = Pick<Address, "text" | "span">;

const hints: Partial<Readonly<Record<AddressFault, string>>> = {
  port: "remove the port: ports are set by the options of each daemon",
  "prefix-length": "remove the prefix length: a node has a single address",
  ipv4: "an IPv4 address consists of four numbers between 0 and 255, without leading zeros",
};

/** Assigns the addresses of `syntax` to its `count` nodes. */
export function assignAddresses(syntax: NodeSyntax, count: number, resolver: Resolver, report: Report): AddressOf {
  const [only] = syntax.addresses;
  if (only === undefined) return () => undefined;
  if (syntax.addresses.length === 1 && resolver.dependsOnNode(only)) {
    return (_index, node) => {
      const texts = expandAddresses(resolver.datum(only, node), report);
      const [first] = texts ?? [];
      if (texts === undefined || first === undefined) return invalid;
      return texts.length === 1 ? readAddress(first, report) : reportCount(syntax, 1, texts.length, report);
    };
  }
  const texts: AddressText[] = [];
  for (const address of syntax.addresses) {
    const expanded = expandAddresses(resolver.datum(address, undefined), report);
    if (expanded === undefined) return () => invalid;
    for (const text of expanded) texts.push(text);
  }
  if (texts.length !== count) {
    reportCount(syntax, count, texts.length, report);
    return () => invalid;
  }
  return (index) => {
    const text = texts[index];
    return text === undefined ? invalid : readAddress(text, report);
  };
}

function reportCount(syntax: NodeSyntax, nodes: number, addresses: number, report: Report): typeof invalid {
  const [first] = syntax.addresses;
  const last = syntax.addresses.at(-1);
  const span =
    first === undefined || last === undefined ? syntax.span : partOf(first.span, 0, last.span.end - first.span.start);
  const pattern = syntax.pattern?.text ?? "";
  const range = bracketRange(pattern, addresses) ?? bracketRange(spanText(span), nodes);
  report(diagnose(addressCount, span, { pattern, nodes, addresses, range }));
  return invalid;
}

/** Undefined if an error was reported. */
export function expandAddresses(datum: Datum | undefined, report: Report): readonly AddressText[] | undefined {
  if (datum === undefined) return undefined;
  const text = plainText(datum);
  if (text === undefined) return rejectValue(datum, { name: "at" }, "addresses", report);
  const expansion = expandPattern(text);
  if ("names" in expansion) return expansion.names.map((name) => ({ text: name, span: datum.span }));
  const { fault, start, end } = expansion.problem;
  return report(diagnose(patternMalformed, partSpan(datum, start, end), { pattern: text, fault }));
}

export function readAddress({ text, span }: AddressText, report: Report): Address | typeof invalid {
  const reading = classifyAddress(text);
  if ("kind" in reading) return { text, kind: reading.kind, span };
  const hint = hints[reading.fault];
  const found = text === "" ? "an empty string" : `\`${text}\``;
  const data = { key: "at", expected: "an IP address or host name", found, ...(hint === undefined ? {} : { hint }) };
  report(diagnose(wrongType, span, data));
  return invalid;
}

export type AddressFault = "empty" | "ipv4" | "ipv6" | "port" | "prefix-length" | "name";

export type AddressReading = { readonly kind: Address["kind"] } | { readonly fault: AddressFault };

/** Accepts an IPv4 address, an IPv6 address (without brackets or zone) or a DNS name. */
export function classifyAddress(text: string): AddressReading {
  if (text === "") return { fault: "empty" };
  if (/^[^/]*\/\d+$/.test(text)) return { fault: "prefix-length" };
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
