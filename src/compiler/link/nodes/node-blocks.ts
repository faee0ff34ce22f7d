// Reads the block of a `node` declaration, and its labels. A label, or custom setting, is a key of the user's choice.
import { emptyValue, wrongType } from "../../catalog/codes.ts";
import { plainText, type Datum } from "../../catalog/datum.ts";
import { rejectValue } from "../../catalog/types/text.ts";
import { allOf, type Report } from "../../catalog/value-type.ts";
import { diagnose } from "../../diagnostics/code.ts";
import type { Address, NodeSetting } from "../../model/cluster.ts";
import { failureDomains } from "../../model/failure-domains.ts";
import type { BlockSyntax } from "../../syntax/syntax.ts";
import type { Span } from "../../text/source.ts";
import { readBlock, type Block, type Entry } from "../values/blocks.ts";
import { languageSetting, sectionsIn } from "../values/language-settings.ts";
import { invalid, type NodeView } from "../values/node-view.ts";
import type { Resolver } from "../values/resolve.ts";
import { asTyped } from "../values/json-text.ts";

export interface NodeContext {
  readonly resolver: Resolver;
  readonly report: Report;
}

export interface Labels {
  readonly settings: ReadonlyMap<string, NodeSetting>;
  /** The keys whose value was rejected with an error. */
  readonly invalidKeys: ReadonlySet<string>;
}

/** A node whose values haven't been read yet. */
export interface DeclaredNode {
  readonly name: string;
  readonly nameSpan: Span;
  readonly block: Block;
  /** These two are set for a node from data. */
  readonly entry?: NodeView["entry"];
  readonly labels?: Labels;
  readonly readAddress: (view: NodeView) => Address | typeof invalid | undefined;
}

export const noLabels: Labels = { settings: new Map(), invalidKeys: new Set() };

const nodeBlock = {
  title: "a node block",
  sections: sectionsIn.node,
  // Any key can be a label, so there is no list of known settings.
  settings: { has: () => false },
  // A node block can't contain `on NODES { … }`, so it needs no list of the keys that such a block must not set (`wholeRole`).
  narrowings: "refused",
  wholeRole: new Set<string>(),
} as const;

export function readNodeBlock(syntax: BlockSyntax | undefined, context: NodeContext): Block {
  return readBlock(syntax, nodeBlock, context);
}

/** The values of `${node.…}` for a node that has only `head` and these labels so far. */
export function withLabels(head: NodeView, labels: Labels): NodeView {
  if (labels === noLabels) return head;
  const { settings, invalidKeys } = labels;
  return {
    name: head.name,
    entry: head.entry,
    keys: () => [...head.keys(), ...settings.keys()],
    lookUp: (key) => (invalidKeys.has(key) ? invalid : (settings.get(key)?.text ?? head.lookUp(key))),
    itemsOf: (key) => settings.get(key)?.items,
    valueSpan: (key) => settings.get(key)?.span,
  };
}

/** Adds a block's labels to those that a node has from data. Reads them once for all nodes, unless a value depends on the node. */
export function createLabelReader(block: Block, context: NodeContext): (head: NodeView, fromData: Labels) => Labels {
  // `firewall` is a setting, but can also be a label (firewall.ts decides), so its value is always stored as a label too.
  const isLabel = ({ key }: Entry): boolean => key === "firewall" || languageSetting(key, "node") === undefined;
  const entries = [...block.settings.values()].filter(isLabel);
  const isPerNode = entries.some(({ value }) => context.resolver.dependsOnNode(value));
  let shared: Labels | undefined;
  return (head, fromData) => {
    if (entries.length === 0) return fromData;
    if (isPerNode || fromData !== noLabels) return readLabels(entries, head, fromData, context);
    return (shared ??= readLabels(entries, head, fromData, context));
  };
}

function readLabels(
  entries: readonly Entry[],
  head: NodeView,
  fromData: Labels,
  { resolver, report }: NodeContext,
): Labels {
  const settings = new Map(fromData.settings);
  const invalidKeys = new Set(fromData.invalidKeys);
  const view: NodeView = {
    ...withLabels(head, { settings, invalidKeys }),
    keySpan: (key) => entries.find((entry) => entry.key === key)?.keySpan,
  };
  const missing = entries.filter(({ key }) => !settings.has(key) && !invalidKeys.has(key));
  // Resolve constant values first, so that node-dependent values can use them regardless of their order in the block.
  const dependsOnNode = ({ value }: Entry): boolean => resolver.dependsOnNode(value);
  for (const { key, value } of [...missing.filter((each) => !dependsOnNode(each)), ...missing.filter(dependsOnNode)]) {
    const datum = resolver.datum(value, view);
    const label = datum && readLabel(key, datum, report);
    if (label === undefined) invalidKeys.add(key);
    else settings.set(key, label);
  }
  return { settings, invalidKeys };
}

/** Undefined if an error was reported. */
export function readLabel(key: string, datum: Datum, report: Report): NodeSetting | undefined {
  const { span } = datum;
  const textOf = (written: Datum): string | undefined => {
    const item = asTyped(written, report);
    if (item === undefined) return undefined;
    const text = plainText(item);
    if (text === "") return report(diagnose(emptyValue, item.span, { key }));
    return text ?? rejectValue(item, { name: key }, "a string or a list of strings", report);
  };
  if (datum.kind !== "list") {
    const text = textOf(datum);
    return text === undefined ? undefined : { key, text, span };
  }
  if (failureDomains.includes(key)) {
    const hint =
      span.source.readBy === undefined
        ? `all nodes of a declaration get the same value; declare the nodes of each ${key} separately`
        : `a node is in only one ${key}`;
    return report(diagnose(wrongType, span, { key, expected: "a single string", found: "a list", hint }));
  }
  const items = allOf(datum.items.map(textOf));
  return items && { key, text: items.join(","), items, span };
}
