// Replaces a node's own name and address in its settings with references, so that nodes can share `"${node.name}.example.com"`.
import { plainText, type NewValue } from "../../../compiler/syntax/literal-value.ts";
import { groupBy } from "../../../support/group-by.ts";
import { isAddress } from "../nodes/host-names.ts";
import type { ImportedNode } from "../nodes/imported-node.ts";
import { stringOf, type StringPart } from "./setting-values.ts";
import { writeValue } from "../../../formatter/write-value.ts";

export type NodeValue = readonly [node: ImportedNode, value: NewValue];

/** Uses a reference only if it makes the values of several nodes equal, because any other match can be a coincidence. */
export function withReferences(setting: string, values: readonly NodeValue[]): readonly NodeValue[] {
  if (values.length === 1) return values.map(([node, value]) => [node, referAlone(setting, value, node)]);
  if (countDistinct(values) < 2) return values;
  const pairs = values.map(([node, value]) => ({ node, value, referring: refer(value, node, true) }));
  const groups = groupBy(pairs, ({ referring }) => writeValue(referring));
  const referring = pairs.map(({ node, value, referring }): NodeValue => {
    const isShared = (groups.get(writeValue(referring))?.length ?? 0) > 1;
    return [node, isShared ? referring : value];
  });
  return countDistinct(referring) < countDistinct(values) ? referring : values;
}

function countDistinct(values: readonly NodeValue[]): number {
  return new Set(values.map(([, value]) => writeValue(value))).size;
}

/**
 * A single value has nothing to be compared with. On the node `zookeeper`, neither `/srv/zookeeper` nor `-Dzookeeper.log.dir`
 * refers to the node, so the name counts only in a setting for a host. A path never does: it must not change with an address.
 */
function referAlone(setting: string, value: NewValue, node: ImportedNode): NewValue {
  if (plainText(value)?.startsWith("/") === true) return value;
  return refer(value, node, /host|address/i.test(setting));
}

/** Without `includesName`, only an IP address or a name with a domain is replaced. */
function refer(value: NewValue, node: ImportedNode, includesName: boolean): NewValue {
  if (value.kind === "list") return { ...value, items: value.items.map((item) => refer(item, node, includesName)) };
  const { name, address = name } = node;
  if (!includesName && !/[.:]/.test(address)) return value;
  const text = plainText(value) ?? "";
  const referenceTo = (matched: string): StringPart => ({
    kind: "interpolation",
    path: matched === name ? "node.name" : "node.address",
  });
  // This common case avoids compiling a regular expression for each node.
  if (text === address || (text === name && includesName)) return { kind: "string", parts: [referenceTo(text)] };
  if (!text.includes(name) && !text.includes(address)) return value;
  const parts: StringPart[] = [];
  let done = 0;
  for (const { 0: matched, index } of text.matchAll(patternFor(includesName ? name : address, address))) {
    parts.push({ kind: "text", text: text.slice(done, index) }, referenceTo(matched));
    done = index + matched.length;
  }
  return parts.length === 0 ? value : stringOf([...parts, { kind: "text", text: text.slice(done) }]);
}

/** Finds the name and the address as whole words: not `a1` in `a10`, or `10.0.0.1` in `10.0.0.1.5`. */
function patternFor(name: string, address: string): RegExp {
  const start = "(?<=^|[^A-Za-z\\d.]|-D)";
  const afterAddress = "(?![A-Za-z\\d]|\\.\\d)";
  const afterName = isAddress(name) ? afterAddress : "(?![A-Za-z\\d])";
  return new RegExp(`${start}(?:${RegExp.escape(address)}${afterAddress}|${RegExp.escape(name)}${afterName})`, "g");
}
