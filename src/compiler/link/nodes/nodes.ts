// Creates the nodes: expands patterns, assigns addresses and looks up operating systems.
//
// For `node z[1..3] at 192.0.2.[1..3] { rack = r1 }`:
//
//     this file           expands the pattern             z1, z2 and z3
//     node-addresses.ts   assigns the addresses           192.0.2.1 for z1
//     node-blocks.ts      reads the labels                `rack`
//     cluster-block.ts    determines the platform         the cluster's `os`, since the block has none
//     firewall.ts         reads `firewall`                none
//     selectors.ts        later resolves `on z*`          z1, z2 and z3
//     labels.ts           reports ineffective labels      none, because `rack` is a failure domain
//
// With `from`, node-data.ts and data-nodes.ts take the first two steps. A view supplies the values of `${node.…}`. The head of a
// declaration is the part before its block: the name and the address.
import { memoize } from "../../../support/memoize.ts";
import { plainText } from "../../catalog/datum.ts";
import type { Report } from "../../catalog/value-type.ts";
import { diagnose, type Diagnostic } from "../../diagnostics/code.ts";
import type { Node } from "../../model/cluster.ts";
import type { FileSyntax, NodeSyntax, WordSyntax } from "../../syntax/syntax.ts";
import { excerpt } from "../../syntax/problem.ts";
import { partOf, type Span } from "../../text/source.ts";
import { maxNodes } from "../../../support/limits.ts";
import { nodeChangesOf, type Amendments } from "../amend/amendments.ts";
import { reportUnmatchedChanges } from "../amend/node-changes.ts";
import { duplicateName, limitExceeded, nameMalformed } from "../codes.ts";
import { compileGlob, isGlob } from "../names/glob.ts";
import { nodeNameFault } from "../names/legal-name.ts";
import { diagnosePattern, expandPattern } from "../names/patterns.ts";
import type { Block } from "../values/blocks.ts";
import { invalid, type NodeView } from "../values/node-view.ts";
import type { Resolver } from "../values/resolve.ts";
import type { NodePlatform } from "./cluster-block.ts";
import { declareDataNodes, type DataContext } from "./data-nodes.ts";
import type { NodeFirewall } from "./firewall.ts";
import { assignAddresses, reportUnusedEntries } from "./node-addresses.ts";
import {
  createLabelReader,
  noLabels,
  readNodeBlock,
  withLabels,
  type DeclaredNode,
  type NodeContext,
} from "./node-blocks.ts";
import { readNodeData } from "./node-data.ts";
import type { DataMap } from "./data-entries.ts";

/** A node with the declaration that it comes from. */
export interface NodeDraft {
  readonly node: Node;
  /** The block of its declaration, which the nodes of a pattern share. A node from data can have its own. */
  readonly block: Block;
  readonly syntax: NodeSyntax;
  /** Keys of the block, or `address`, whose value was rejected with an error. */
  readonly invalidKeys: ReadonlySet<string>;
  readonly entry: NodeView["entry"];
}

export interface Nodes {
  /** By name, in declaration order. */
  readonly drafts: ReadonlyMap<string, NodeDraft>;
  /** False if an invalid declaration would have created further nodes. */
  readonly isComplete: boolean;
  /** Whether nodes can appear and disappear without an edit of the cluster file. */
  readonly hasData: boolean;
  /** Whether an invalid declaration would have created a node with this name. */
  readonly isRejected: (name: string) => boolean;
  /** Whether an invalid declaration would have created a node that matches this glob. */
  readonly matchesRejected: (glob: string) => boolean;
}

export interface NodesContext extends NodeContext, Pick<DataContext, "uses" | "dropped"> {
  readonly amendments: Amendments;
  /** The platform that the node's block or the cluster block sets. */
  readonly platformOf: (block: Block, view: NodeView) => NodePlatform;
  readonly firewallOf: (block: Block, view: NodeView) => NodeFirewall;
}

interface Context extends NodesContext, DataContext {
  readonly labelReaderOf: (block: Block) => ReturnType<typeof createLabelReader>;
  /** Filled with each map of data, by its `names`, and the entries that declarations select from it. */
  readonly selected: Map<readonly string[], { readonly map: DataMap; readonly names: Set<string> }>;
}

/** Creates the nodes of all files. Nodes with an invalid or duplicate name are reported and omitted. */
export function makeNodes(files: readonly FileSyntax[], given: NodesContext): Nodes {
  const { resolver, report } = given;
  const labelReaderOf = memoize((block: Block) => createLabelReader(block, given));
  const context: Context = {
    ...given,
    labelReaderOf,
    addressMaps: new Map(),
    matchedChanges: new Map(),
    selected: new Map(),
  };
  const drafts = new Map<string, NodeDraft>();
  const byLowerCase = new Map<string, NodeDraft>();
  const rejectedNames = new Set<string>();
  const rejectedPrefixes: string[] = [];

  for (const syntax of files.flatMap((file) => file.declarations)) {
    if (syntax.kind !== "node") continue;
    const { pattern } = syntax;
    const block = readNodeBlock(syntax.block, context);
    if (pattern === undefined) continue;
    const declared = declareNodes(syntax, pattern, block, maxNodes - drafts.size, context);
    if (declared === undefined) {
      rejectedPrefixes.push(pattern.text.slice(0, Math.max(0, pattern.text.search(/[[\]{*?]|\d+\.\./))));
      continue;
    }
    if (declared === "too many") {
      const message = `the cluster has more than ${maxNodes.toLocaleString("en-US")} nodes`;
      const help = "check for a typo in the range";
      report(diagnose(limitExceeded, pattern.span, { message, label: "exceeds the limit", help }));
      // Skip the remaining nodes, and suppress errors about their names.
      rejectedPrefixes.push("");
      break;
    }
    for (const each of declared) {
      const { name } = each;
      if (context.dropped?.get(syntax)?.has(name) === true) continue;
      // A host outside the cluster can have any name.
      const mayBeDropped = context.dropped === undefined && !drafts.has(name);
      if (!mayBeDropped && reportName(each, byLowerCase.get(name.toLowerCase()), report) === "rejected") {
        rejectedNames.add(name);
        continue;
      }
      const draft = makeNode(each, syntax, context);
      drafts.set(name, draft);
      byLowerCase.set(name.toLowerCase(), draft);
    }
  }

  const isComplete = rejectedNames.size + rejectedPrefixes.length === 0;
  if (isComplete) {
    const addressMaps = Array.from(context.addressMaps, ([{ entries }, names]) => ({ entries, names }));
    const unselected = Array.from(context.selected.values(), ({ map, names }) => ({
      entries: map.names.filter((name) => !names.has(name)).map(map.keyOf),
      names: [...names],
    }));
    reportUnusedEntries([...addressMaps, ...resolver.nodeLookups()], unselected, drafts, report);
    reportUnmatchedChanges(context.matchedChanges, drafts, report);
  }
  return {
    drafts,
    isComplete,
    hasData: context.selected.size > 0,
    isRejected: (name) => rejectedNames.has(name) || rejectedPrefixes.some((prefix) => name.startsWith(prefix)),
    matchesRejected(glob) {
      const [start = ""] = glob.split(/[*?]/);
      if (rejectedPrefixes.some((prefix) => start.startsWith(prefix) || prefix.startsWith(start))) return true;
      const matches = compileGlob(glob);
      return [...rejectedNames].some((name) => !drafts.has(name) && matches(name));
    },
  };
}

/** Undefined if an error was reported. `limit` is the number of nodes that the cluster can still have. */
function declareNodes(
  syntax: NodeSyntax,
  pattern: WordSyntax,
  block: Block,
  limit: number,
  context: Context,
): readonly DeclaredNode[] | "too many" | undefined {
  const { report } = context;
  if (pattern.hasError === true) return undefined;
  const expansion = expandPattern(pattern.text);
  if ("problem" in expansion) {
    const { start, end } = expansion.problem;
    return report(diagnosePattern(pattern.text, expansion.problem, partOf(pattern.span, start, end)));
  }
  const { names } = expansion;
  if (syntax.data !== undefined) {
    const data = readNodeData(syntax.data, pattern.span, names, context);
    if (data === undefined) return undefined;
    if (data.names.length > limit) return "too many";
    const selected = context.selected.get(data.map.names) ?? { map: data.map, names: new Set<string>() };
    context.selected.set(data.map.names, selected);
    for (const name of data.names) selected.names.add(name);
    return declareDataNodes(syntax, block, data, nodeChangesOf(syntax, context.amendments), context);
  }
  if (isGlob(pattern.text) && syntax.addresses[0]?.kind === "call")
    return report(diagnoseWildcard(pattern, syntax.addresses[0].span));
  if (names.length > limit) return "too many";
  const addressOf = assignAddresses(syntax, names, context.addressMaps, context);
  return names.map((name, index) => ({
    name,
    nameSpan: pattern.span,
    block,
    readAddress: (view) => addressOf(index, view),
  }));
}

/** For `node * at json("hosts.json")`. */
function diagnoseWildcard({ text, span }: WordSyntax, call: Span): Diagnostic {
  const words = {
    message: `invalid node name \`${text}\``,
    label: "a wildcard requires `from`",
    help: "to take the names of the nodes from the file too, write `from` instead of `at`",
  };
  const edits = [{ span: { ...span, start: span.end, end: call.start }, text: " from " }];
  return diagnose(nameMalformed, span, words, {
    fix: span.source === call.source ? { title: "Write `from`", edits } : undefined,
  });
}

/** Reports an invalid name, or one that matches another node's name case-insensitively. */
function reportName(
  { name, nameSpan }: DeclaredNode,
  existing: NodeDraft | undefined,
  report: Report,
): "valid" | "rejected" {
  const fault = nodeNameFault(name);
  if (fault !== undefined) {
    report(diagnose(nameMalformed, nameSpan, { message: `invalid node name \`${excerpt(name)}\``, label: fault }));
  } else if (existing !== undefined) {
    const { node } = existing;
    const problem = node.name === name ? "is declared twice" : `differs from \`${node.name}\` only in case`;
    const related = [{ span: node.entry ?? node.span, message: `${node.name} is declared here` }];
    const help =
      node.entry === undefined ? undefined : `to change a node that comes from data, write \`amend node ${node.name}\``;
    const words = { message: `node \`${name}\` ${problem}`, label: "already declared" };
    report(
      diagnose(duplicateName, nameSpan, nameSpan.source.readBy === undefined ? { ...words, help } : words, { related }),
    );
  } else return "valid";
  return "rejected";
}

function makeNode(
  { name, block, entry, labels: fromData = noLabels, readAddress }: DeclaredNode,
  syntax: NodeSyntax,
  context: Context,
): NodeDraft {
  const address = readAddress(withLabels(viewOfHead(name, undefined, entry), fromData));
  const head = viewOfHead(name, address === invalid ? invalid : address?.text, entry);
  const labels = context.labelReaderOf(block)(head, fromData);
  const view = withLabels(head, labels);
  // `lacksOs`: no block sets `os`, so the default applies. `isAssumed`: `os` was rejected, and `platform` is only a stand-in.
  const { platform, lacksOs, isAssumed, cgroups } = context.platformOf(block, view);
  const { firewall, lacksFirewall, sourceAddresses } = context.firewallOf(block, view);
  const others = [...(address === invalid ? ["address"] : []), ...(isAssumed ? ["os"] : [])];
  return {
    node: {
      name,
      span: syntax.pattern?.span ?? syntax.span,
      entry: entry?.keySpan,
      address: address === invalid ? undefined : address,
      hasAddressError: address === invalid || (address === undefined && syntax.hasError === true) || undefined,
      platform,
      lacksOs,
      cgroups,
      firewall,
      lacksFirewall,
      sourceAddresses,
      settings: labels.settings,
    },
    block,
    syntax,
    invalidKeys: others.length === 0 ? labels.invalidKeys : new Set([...labels.invalidKeys, ...others]),
    entry,
  };
}

/** The values of `${node.…}` that are available before the node's block is read. */
function viewOfHead(name: string, address: string | typeof invalid | undefined, entry: NodeView["entry"]): NodeView {
  return {
    name,
    entry,
    keys: () => (address === undefined ? ["name"] : ["name", "address"]),
    lookUp: (key) => (key === "name" ? name : key === "address" ? address : undefined),
  };
}

/** The values of `${node.…}` for a complete node. */
export function viewOf({ node, block, invalidKeys, entry: dataEntry }: NodeDraft, resolver: Resolver): NodeView {
  const pending = new Set<string>();
  const view: NodeView = {
    name: node.name,
    span: node.span,
    entry: dataEntry,
    keys: () => ["name", "address", "os", ...new Set([...block.settings.keys(), ...node.settings.keys()])],
    valueSpan: (key) => node.settings.get(key)?.span,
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
