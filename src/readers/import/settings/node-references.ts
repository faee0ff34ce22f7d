// Replaces a node's own name and address in its settings with references, so that nodes can share `"${node.name}.example.com"`.
import { plainText, type NewValue } from "../../../compiler/syntax/literal-value.ts";
import type { ImportedNode } from "../nodes/imported-node.ts";
import { stringOf, type StringPart } from "./setting-values.ts";
import { writeValue } from "../../../formatter/write-value.ts";

export type OnNode = readonly [node: ImportedNode, value: NewValue];

/** Uses references only if they make some of the values equal, or if there is a single node. */
export function withReferences(values: readonly OnNode[]): readonly OnNode[] {
  const isOnly = values.length === 1;
  const before = countDistinct(values);
  if (before < 2 && !isOnly) return values;
  const referring = values.map(([node, value]): OnNode => [node, refer(value, node, isOnly)]);
  return isOnly || countDistinct(referring) < before ? referring : values;
}

function countDistinct(values: readonly OnNode[]): number {
  return new Set(values.map(([, value]) => writeValue(value))).size;
}

/** With only one node, its name is replaced only if a domain follows. Other matches could be coincidental. */
function refer(value: NewValue, node: ImportedNode, isOnly: boolean): NewValue {
  if (value.kind === "list") return { ...value, items: value.items.map((item) => refer(item, node, isOnly)) };
  const { name, address = name } = node;
  const text = plainText(value) ?? "";
  const referenceTo = (found: string): StringPart => ({
    kind: "interpolation",
    path: found === name ? "node.name" : "node.address",
  });
  // This common case avoids compiling a regular expression for each node.
  if (text === address || (text === name && !isOnly)) return { kind: "string", parts: [referenceTo(text)] };
  if (!text.includes(name) && !text.includes(address)) return value;
  const parts: StringPart[] = [];
  let done = 0;
  for (const { 0: found, index } of text.matchAll(patternFor(name, address, isOnly))) {
    parts.push({ kind: "text", text: text.slice(done, index) }, referenceTo(found));
    done = index + found.length;
  }
  return parts.length === 0 ? value : stringOf([...parts, { kind: "text", text: text.slice(done) }]);
}

/** Finds the name and the address as whole words: not `a1` in `a10`, or `10.0.0.1` in `10.0.0.1.5`. */
function patternFor(name: string, address: string, needsDomain: boolean): RegExp {
  const escape = (text: string): string => text.replaceAll(/\W/g, "\\$&");
  const start = "(?<=^|[^A-Za-z\\d.]|-D)";
  const afterAddress = "(?![A-Za-z\\d]|\\.\\d)";
  const afterName = needsDomain ? "(?=\\.[A-Za-z])" : "(?![A-Za-z\\d])";
  return new RegExp(`${start}(?:${escape(address)}${afterAddress}|${escape(name)}${afterName})`, "g");
}
