// Combines each entry of `node PATTERN from DATA` with the declaration's block, and with the amendments of that node.
//
// The block has the defaults, an entry's fields override them, and amendments override both. Most fields are labels, which bypass
// the block, so that thousands of nodes can share it. Only a node with a setting such as `os`, or an amendment, gets its own.
import { memoize, memoizeText } from "../../../support/memoize.ts";
import { wrongType } from "../../catalog/codes.ts";
import { plainText, type Datum } from "../../catalog/datum.ts";
import { type Report, allOf } from "../../catalog/value-type.ts";
import { diagnose, reword, type Words } from "../../diagnostics/code.ts";
import type { NodeSetting } from "../../model/cluster.ts";
import { failureDomains } from "../../model/failure-domains.ts";
import type { NodeSyntax, SettingSyntax, ValueSyntax } from "../../syntax/syntax.ts";
import { cover } from "../../text/source.ts";
import { keyOf, mergeBlocks } from "../amend/merge.ts";
import {
  createChangeMatcher,
  expandNodePattern,
  type DeclarationChanges,
  type MatchedChanges,
  type DroppedNodes,
} from "../amend/node-changes.ts";
import { unknownSetting } from "../codes.ts";
import { isGlob } from "../names/glob.ts";
import type { Block } from "../values/blocks.ts";
import { maskedText } from "../values/json-secrets.ts";
import { languageSetting } from "../values/language-settings.ts";
import { invalid, type NodeView } from "../values/node-view.ts";
import { assignAddresses, type AddressMaps } from "./node-addresses.ts";
import { noLabels, readLabel, readNodeBlock, type DeclaredNode, type Labels, type NodeContext } from "./node-blocks.ts";
import { addressOfEntry, diagnoseEntry, type NodeData } from "./node-data.ts";
import { fieldsOf, type DataEntry, type Field } from "./data-entries.ts";
import { asTyped } from "../values/json-text.ts";
import { firewallSettings } from "./firewall.ts";

export interface DataContext extends NodeContext {
  /** The paths of all interpolations, and `node.KEY` for each label in a selector. */
  readonly uses: { has(path: string): boolean };
  readonly addressMaps: AddressMaps;
  readonly matchedChanges: MatchedChanges;
  /** The nodes that a `drop node` selects. Undefined while they are being determined, which needs every entry as a node. */
  readonly dropped: DroppedNodes | undefined;
}

/** `block` is that of the declaration. Omits the nodes that are dropped. Undefined if an entry was reported as no node at all. */
export function declareDataNodes(
  syntax: NodeSyntax,
  block: Block,
  { map, names }: NodeData,
  changes: DeclarationChanges,
  context: DataContext,
): readonly DeclaredNode[] | undefined {
  const { matchedChanges, dropped, uses, report } = context;
  const amendmentsOf = createChangeMatcher(changes, matchedChanges);
  const readerOf = memoize((declaration: NodeSyntax) => createAddressReader(declaration, context));
  const isUsed = memoizeText((key) => uses.has(`node.${key}`) || failureDomains.includes(key) || key === "versions");
  const allFields = new Set<string>();
  const nodes: DeclaredNode[] = [];
  let isComplete = true;
  for (const name of names) {
    const own = amendmentsOf(name);
    if (own === "dropped" || dropped?.get(syntax)?.has(name) === true) continue;
    const entry = map.entryOf(name);
    const { keySpan } = entry;
    const malformed = dropped && diagnoseEntry(entry);
    if (malformed !== undefined) {
      report(malformed);
      isComplete = false;
      continue;
    }

    const fields = fieldsOf(entry);
    for (const { key } of fields) allFields.add(key);
    const isShared = own.length === 0 && !fields.some(isSetting);
    const parts = isShared ? { block, labels: fields } : mergeOwnBlock(syntax, block, entry, own, context);
    const withAt = own.findLast(({ addresses }) => addresses.length > 0) ?? syntax;
    nodes.push({
      name,
      nameSpan: keySpan,
      block: parts.block,
      entry: { keySpan, allFields },
      labels: readLabels(parts.labels, isUsed, report),
      readAddress: withAt.addresses.length === 0 ? () => addressOfEntry(entry, report) : readerOf(withAt),
    });
  }
  return isComplete ? nodes : undefined;
}

function isSetting({ key }: Field): boolean {
  return languageSetting(key, "node") !== undefined;
}

/** Moves the settings among an entry's fields into a block, along with the labels that an amendment replaces or drops. */
function mergeOwnBlock(
  syntax: NodeSyntax,
  shared: Block,
  entry: DataEntry,
  changes: readonly NodeSyntax[],
  context: DataContext,
): { readonly block: Block; readonly labels: readonly Field[] } {
  const amendments = changes.flatMap((change) => change.block ?? []);
  const amended = new Set(amendments.flatMap(({ items }) => items.map(keyOf)));
  const isInBlock = (field: Field): boolean => isSetting(field) || amended.has(field.key);
  const fields = fieldsOf(entry);
  const items = fields.filter(isInBlock).flatMap((field) => asSetting(field, context.report) ?? []);
  const labels = fields.filter((field) => !isInBlock(field));
  if (items.length + amendments.length === 0) return { block: shared, labels };

  let merged = mergeBlocks(syntax.block, { kind: "block", items, span: entry.keySpan }, entry.keySpan, context.report);
  for (const amendment of amendments) merged = mergeBlocks(merged, amendment, entry.keySpan, context.report);
  return { block: readNodeBlock(merged, context), labels };
}

/** For the `at` of a declaration or an amendment. */
function createAddressReader(syntax: NodeSyntax, context: DataContext): DeclaredNode["readAddress"] {
  const { resolver, addressMaps, report } = context;
  const names = expandNodePattern(syntax);
  const [first, second] = syntax.addresses;
  if (first !== undefined && names.some(isGlob) && (second !== undefined || !resolver.dependsOnNode(first))) {
    const hint =
      'name the field that has the address, as in `at "${node.private_ip}"`, or list the nodes in the pattern';
    const data = { key: "at", expected: "a value for each node of the wildcard", found: "fixed addresses", hint };
    if (first.hasError !== true) report(diagnose(wrongType, first.span, data));
    return () => invalid;
  }
  const addressOf = assignAddresses(syntax, names, addressMaps, context);
  const indexes = new Map(names.map((name, index) => [name, index]));
  return (view: NodeView) => addressOf(indexes.get(view.name) ?? 0, view);
}

/** An inventory has many fields that mean nothing to mesosc, such as nested objects. Their values are checked only if they are used. */
function readLabels(fields: readonly Field[], isUsed: (key: string) => boolean, report: Report): Labels {
  const settings = new Map<string, NodeSetting>();
  let { invalidKeys } = noLabels;
  for (const { key, value, error } of fields) {
    // The editor would show a password among the node's labels.
    if (key === "address" || (!isUsed(key) && (value === undefined || isMasked(value)))) continue;
    const label = value === undefined ? error && report(error) : readLabel(key, value, isUsed(key) ? report : ignore);
    if (label !== undefined) settings.set(key, isUsed(key) ? label : { isUnusedData: true, ...label });
    else if (isUsed(key)) invalidKeys = new Set([...invalidKeys, key]);
  }
  return { settings, invalidKeys };
}

function ignore(): undefined {}

function isMasked(value: Datum): boolean {
  return value.kind === "list" ? value.items.some(isMasked) : maskedText(value.span) !== undefined;
}

/** The field as it would be written in the node's block. Undefined if an error was reported. */
function asSetting({ key, keySpan, value, error }: Field, report: Report): SettingSyntax | undefined {
  const refusal = describeRefusal(key);
  if (refusal !== undefined)
    return report(reword(diagnose(unknownSetting, keySpan, { key, place: "data", nearest: undefined }), refusal));
  const syntax = value === undefined ? error && report(error) : asSyntax(value, report);
  if (syntax === undefined) return undefined;
  const span = keySpan.source === syntax.span.source ? cover(keySpan, syntax.span) : keySpan;
  return { kind: "setting", key: { kind: "word", text: key, span: keySpan }, value: syntax, span };
}

function describeRefusal(key: string): Words | undefined {
  if (firewallSettings.includes(key)) {
    return {
      message: `data can't set \`${key}\`, because that decides who may connect`,
      label: "not allowed in data",
      help: `rename or remove the field; for a single host, write \`amend node NAME { ${key} = … }\` in the cluster file`,
    };
  }
  if (key !== "user") return undefined;
  return {
    message:
      "`user` would set the user that the node's daemons run as, but in an inventory, it often means the user for SSH",
    label: "ambiguous",
    help: 'rename or remove the field; to set the daemons\' user from data, write `user = "${node.FIELD}"` in the block of the declaration',
  };
}

/** Undefined if an error was reported. */
function asSyntax(datum: Datum, report: Report): ValueSyntax | undefined {
  const { span } = datum;
  if (datum.kind === "list") {
    const items = allOf(datum.items.map((item) => asSyntax(item, report)));
    return items && { kind: "list", items, span };
  }
  const typed = asTyped(datum, report);
  const text = typed && plainText(typed);
  // No setting of a node takes a map, so an empty one gets the same error.
  return typed && (text === undefined ? { kind: "map", entries: [], span } : { kind: "word", text, span });
}
