// Creates the nodes: expands patterns, assigns addresses and looks up operating systems.
//
// For `node z[1..3] at 192.0.2.[1..3] { rack = r1 }`:
//
//     this file           expands the pattern             z1, z2 and z3, each with the label `rack`
//     node-addresses.ts   assigns the addresses           192.0.2.1 for z1
//     cluster-block.ts    determines the platform         the cluster's `os`, since the block has none
//     firewall.ts         reads `firewall`                none
//     selectors.ts        later resolves `on z*`          z1, z2 and z3
//     labels.ts           reports ineffective labels      none, because `rack` is a failure domain
//
// A label, or custom setting, is a key of the user's choice in a node's block. A view supplies the values of `${node.…}`. The
// head of a declaration is the part before its block: the name and the address.
import { plainText, type Datum } from "../../catalog/datum.ts";
import { emptyValue, wrongType } from "../../catalog/codes.ts";
import { rejectValue } from "../../catalog/types/text.ts";
import { allOf, type Report } from "../../catalog/value-type.ts";
import { diagnose } from "../../diagnostics/code.ts";
import type { Address, Node, NodeSetting } from "../../model/cluster.ts";
import { failureDomains } from "../../model/failure-domains.ts";
import type { FileSyntax, NodeSyntax } from "../../syntax/syntax.ts";
import { partOf, type Span } from "../../text/source.ts";
import { maxNodes } from "../../../support/limits.ts";
import { duplicateName, limitExceeded, nameMalformed } from "../codes.ts";
import { compileGlob } from "../names/glob.ts";
import { nodeNameFault } from "../names/legal-name.ts";
import { diagnosePattern, expandPattern } from "../names/patterns.ts";
import { readBlock, type Block, type Entry } from "../values/blocks.ts";
import { languageSetting, sectionsIn } from "../values/language-settings.ts";
import { invalid, type NodeView } from "../values/node-view.ts";
import type { Resolver } from "../values/resolve.ts";
import type { NodePlatform } from "./cluster-block.ts";
import type { NodeFirewall } from "./firewall.ts";
import { assignAddresses, reportUnusedAddresses, type AddressMaps } from "./node-addresses.ts";

/** A node with the declaration that it comes from. */
export interface NodeDraft {
  readonly node: Node;
  /** The block of its declaration, shared by all nodes of the pattern. */
  readonly block: Block;
  readonly syntax: NodeSyntax;
  /** Keys of the block, or `address`, whose value was rejected with an error. */
  readonly invalidKeys: ReadonlySet<string>;
}

export interface Nodes {
  /** By name, in declaration order. */
  readonly drafts: ReadonlyMap<string, NodeDraft>;
  /** Whether an invalid declaration would have created a node with this name. */
  readonly isRejected: (name: string) => boolean;
  /** Whether an invalid declaration would have created a node that matches this glob. */
  readonly matchesRejected: (glob: string) => boolean;
}

export interface NodesContext {
  readonly resolver: Resolver;
  readonly report: Report;
  /** The platform that the node's block or the cluster block sets. */
  readonly platformOf: (block: Block, view: NodeView) => NodePlatform;
  readonly firewallOf: (block: Block, view: NodeView) => NodeFirewall;
}

/** Creates the nodes of all files. Nodes with an invalid or duplicate name are reported and omitted. */
export function makeNodes(files: readonly FileSyntax[], context: NodesContext): Nodes {
  const { report } = context;
  const drafts = new Map<string, NodeDraft>();
  const byLowerCase = new Map<string, NodeDraft>();
  const rejectedNames = new Set<string>();
  const rejectedPrefixes: string[] = [];
  const addressMaps: AddressMaps = new Map();

  for (const syntax of files.flatMap((file) => file.declarations)) {
    if (syntax.kind !== "node") continue;
    const { pattern } = syntax;
    const block = readBlock(syntax.block, nodeBlock, context);
    if (pattern === undefined) continue;
    const expansion = expandPattern(pattern.text);
    if ("problem" in expansion || pattern.hasError === true) {
      if ("problem" in expansion && pattern.hasError !== true) {
        const { start, end } = expansion.problem;
        report(diagnosePattern(pattern.text, expansion.problem, partOf(pattern.span, start, end)));
      }
      rejectedPrefixes.push(pattern.text.slice(0, Math.max(0, pattern.text.search(/[[\]{]|\d+\.\./))));
      continue;
    }
    const { names } = expansion;
    if (drafts.size + names.length > maxNodes) {
      const message = `the cluster has more than ${maxNodes.toLocaleString("en-US")} nodes`;
      const help = "check for a typo in the range";
      report(diagnose(limitExceeded, pattern.span, { message, label: "exceeds the limit", help }));
      // Skip the remaining nodes, and suppress errors about their names.
      rejectedPrefixes.push("");
      break;
    }
    const addressOf = assignAddresses(syntax, names, addressMaps, context);
    const readSettings = createSettingsReader(block, context);
    for (const [index, name] of names.entries()) {
      const existing = byLowerCase.get(name.toLowerCase());
      if (reportName(name, pattern.span, existing, report) === "rejected") {
        rejectedNames.add(name);
        continue;
      }
      const address = addressOf(index, viewOfHead(name, undefined));
      const draft = makeNode(name, syntax, block, address, readSettings, context);
      drafts.set(name, draft);
      byLowerCase.set(name.toLowerCase(), draft);
    }
  }
  if (rejectedNames.size + rejectedPrefixes.length === 0) reportUnusedAddresses(addressMaps, drafts, report);
  return {
    drafts,
    isRejected: (name) => rejectedNames.has(name) || rejectedPrefixes.some((prefix) => name.startsWith(prefix)),
    matchesRejected(glob) {
      const [start = ""] = glob.split(/[*?]/);
      if (rejectedPrefixes.some((prefix) => start.startsWith(prefix) || prefix.startsWith(start))) return true;
      const matches = compileGlob(glob);
      return [...rejectedNames].some((name) => !drafts.has(name) && matches(name));
    },
  };
}

const nodeBlock = {
  title: "a node block",
  sections: sectionsIn.node,
  // Any key can be a label, so there is no list of known settings.
  settings: { has: () => false },
  // A node block can't contain `on NODES { … }`, so it needs no list of the keys that such a block must not set (`wholeRole`).
  narrowings: "refused",
  wholeRole: new Set<string>(),
} as const;

/** Reports an invalid name, or one that matches another node's name case-insensitively. */
function reportName(name: string, span: Span, existing: NodeDraft | undefined, report: Report): "valid" | "rejected" {
  const fault = nodeNameFault(name);
  if (fault !== undefined) {
    report(diagnose(nameMalformed, span, { message: `invalid node name \`${name}\``, label: fault }));
  } else if (existing !== undefined) {
    const { node } = existing;
    const problem = node.name === name ? "is declared twice" : `differs from \`${node.name}\` only in case`;
    const related = [{ span: node.span, message: `${node.name} is declared here` }];
    const words = { message: `node \`${name}\` ${problem}`, label: "already declared" };
    report(diagnose(duplicateName, span, words, { related }));
  } else return "valid";
  return "rejected";
}

function makeNode(
  name: string,
  syntax: NodeSyntax,
  block: Block,
  address: Address | typeof invalid | undefined,
  readSettings: (view: NodeView) => CustomSettings,
  context: NodesContext,
): NodeDraft {
  const head = viewOfHead(name, address === invalid ? invalid : address?.text);
  const { settings, invalidKeys } = readSettings(head);
  const view: NodeView = {
    name,
    keys: () => [...head.keys(), ...settings.keys()],
    lookUp: (key) => head.lookUp(key) ?? settings.get(key)?.text,
    itemsOf: (key) => settings.get(key)?.items,
  };
  // `lacksOs`: no block sets `os`, so the default applies. `isAssumed`: `os` was rejected, and `platform` is only a stand-in.
  const { platform, lacksOs, isAssumed, cgroups } = context.platformOf(block, view);
  const { firewall, lacksFirewall, sourceAddresses } = context.firewallOf(block, view);
  const others = [...(address === invalid ? ["address"] : []), ...(isAssumed ? ["os"] : [])];
  return {
    node: {
      name,
      span: syntax.pattern?.span ?? syntax.span,
      address: address === invalid ? undefined : address,
      hasAddressError: address === invalid || (address === undefined && syntax.hasError === true) || undefined,
      platform,
      lacksOs,
      cgroups,
      firewall,
      lacksFirewall,
      sourceAddresses,
      settings,
    },
    block,
    syntax,
    invalidKeys: others.length === 0 ? invalidKeys : new Set([...invalidKeys, ...others]),
  };
}

/** The values of `${node.…}` that are available before the node's block is read. */
function viewOfHead(name: string, address: string | typeof invalid | undefined): NodeView {
  return {
    name,
    keys: () => (address === undefined ? ["name"] : ["name", "address"]),
    lookUp: (key) => (key === "name" ? name : key === "address" ? address : undefined),
  };
}

type CustomSettings = Pick<Node, "settings"> & Pick<NodeDraft, "invalidKeys">;

/** Reads the custom settings of a block once for all its nodes, unless a value depends on the node. */
function createSettingsReader(block: Block, context: NodesContext): (view: NodeView) => CustomSettings {
  // `firewall` is a setting, but can also be a label (firewall.ts decides), so its value is always stored as a label too.
  const isLabel = ({ key }: Entry): boolean => key === "firewall" || languageSetting(key, "node") === undefined;
  const entries = [...block.settings.values()].filter(isLabel);
  const isPerNode = entries.some(({ value }) => context.resolver.dependsOnNode(value));
  let shared: CustomSettings | undefined;
  return (view) =>
    isPerNode ? readCustomSettings(entries, view, context) : (shared ??= readCustomSettings(entries, view, context));
}

function readCustomSettings(
  entries: readonly Entry[],
  head: NodeView,
  { resolver, report }: NodesContext,
): CustomSettings {
  const settings = new Map<string, NodeSetting>();
  const invalidKeys = new Set<string>();
  const view: NodeView = {
    name: head.name,
    keys: () => [...head.keys(), ...settings.keys()],
    lookUp: (key) => (invalidKeys.has(key) ? invalid : (settings.get(key)?.text ?? head.lookUp(key))),
    itemsOf: (key) => settings.get(key)?.items,
    keySpan: (key) => entries.find((entry) => entry.key === key)?.keySpan,
  };
  // Resolve constant values first, so that node-dependent values can use them regardless of their order in the block.
  const dependsOnNode = ({ value }: Entry): boolean => resolver.dependsOnNode(value);
  for (const { key, value } of [...entries.filter((each) => !dependsOnNode(each)), ...entries.filter(dependsOnNode)]) {
    const datum = resolver.datum(value, view);
    const label = datum && readLabel(key, datum, report);
    if (label === undefined) invalidKeys.add(key);
    else settings.set(key, label);
  }
  return { settings, invalidKeys };
}

function readLabel(key: string, datum: Datum, report: Report): NodeSetting | undefined {
  const { span } = datum;
  const textOf = (item: Datum): string | undefined => {
    const text = plainText(item);
    if (text === "") return report(diagnose(emptyValue, item.span, { key }));
    return text ?? rejectValue(item, { name: key }, "a string or a list of strings", report);
  };
  if (datum.kind !== "list") {
    const text = textOf(datum);
    return text === undefined ? undefined : { key, text, span };
  }
  if (failureDomains.includes(key)) {
    const hint = `all nodes of a declaration get the same value; declare the nodes of each ${key} separately`;
    return report(diagnose(wrongType, span, { key, expected: "a single string", found: "a list", hint }));
  }
  const items = allOf(datum.items.map(textOf));
  return items && { key, text: items.join(","), items, span };
}

/** The values of `${node.…}` for a complete node. */
export function viewOf({ node, block, invalidKeys }: NodeDraft, resolver: Resolver): NodeView {
  const pending = new Set<string>();
  const view: NodeView = {
    name: node.name,
    span: node.span,
    keys: () => ["name", "address", "os", ...block.settings.keys()],
    keySpan: (key) => block.settings.get(key)?.keySpan,
    itemsOf: (key) => node.settings.get(key)?.items,
    lookUp(key) {
      if (invalidKeys.has(key)) return invalid;
      if (key === "name") return node.name;
      if (key === "address") return node.address?.text;
      if (key === "os") return node.platform.name;
      const own = node.settings.get(key);
      if (own !== undefined) return own.text;
      const entry = block.settings.get(key);
      // Settings that refer to themselves have no value.
      if (entry === undefined || pending.has(key)) return undefined;
      pending.add(key);
      const datum = resolver.datum(entry.value, view);
      pending.delete(key);
      // The values of built-in settings are validated where they are used.
      return datum === undefined ? invalid : plainText(datum);
    },
  };
  return view;
}
