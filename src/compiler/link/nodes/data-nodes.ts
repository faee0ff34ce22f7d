// Combines each entry of `node PATTERN from DATA` with the declaration's block, and with the amendments of that node.
//
// The block has the defaults, an entry's fields override them, and amendments override both. Most fields are labels, which bypass
// the block, so that thousands of nodes can share it. Only a node with a setting such as `os`, or an amendment, gets its own.
import { memoize } from "../../../support/memoize.ts";
import { wrongType } from "../../catalog/codes.ts";
import { plainText, type Datum, type DatumEntry } from "../../catalog/datum.ts";
import { diagnose, reword } from "../../diagnostics/code.ts";
import type { NodeSetting } from "../../model/cluster.ts";
import { failureDomains } from "../../model/failure-domains.ts";
import type { BlockSyntax, NodeSyntax, SettingSyntax, ValueSyntax } from "../../syntax/syntax.ts";
import { cover } from "../../text/source.ts";
import { isDrop } from "../amend/heads.ts";
import { keyOf, mergeBlocks } from "../amend/merge.ts";
import { expandNodePattern, indexChanges, type NodeChange } from "../amend/node-changes.ts";
import { unknownSetting } from "../codes.ts";
import { isGlob } from "../names/glob.ts";
import type { Block } from "../values/blocks.ts";
import { maskedText } from "../values/json-file.ts";
import { languageSetting } from "../values/language-settings.ts";
import { invalid, type NodeView } from "../values/node-view.ts";
import { assignAddresses, type AddressMaps } from "./node-addresses.ts";
import { readLabel, readNodeBlock, type Labels, type NodeContext } from "./node-blocks.ts";
import { addressOfEntry, diagnoseEntry, fieldsOf, type DataEntry } from "./node-data.ts";
import type { DeclaredNode } from "./nodes.ts";

export interface DataContext extends NodeContext {
  /** The paths of all interpolations, and `node.KEY` for each label in a selector. */
  readonly uses: { has(path: string): boolean };
  readonly addressMaps: AddressMaps;
  /** Filled with the names that each change applies to. */
  readonly matchedChanges: Map<NodeChange, Set<string>>;
}

/** `block` is that of the declaration. Omits the nodes that are dropped. Undefined if an entry was reported as no node at all. */
export function declareDataNodes(
  syntax: NodeSyntax,
  block: Block,
  entries: readonly DataEntry[],
  changes: readonly NodeChange[],
  context: DataContext,
): readonly DeclaredNode[] | undefined {
  const { matchedChanges, report } = context;
  for (const change of changes) matchedChanges.set(change, matchedChanges.get(change) ?? new Set());
  const changesOf = indexChanges(changes);
  const readerOf = memoize((declaration: NodeSyntax) => createAddressReader(declaration, context));
  const allFields = new Set<string>();
  let isComplete = true;
  const nodes = entries.flatMap((entry): DeclaredNode | [] => {
    const { key: name, keySpan } = entry;
    const own = changesOf(name);
    for (const change of own) matchedChanges.get(change)?.add(name);
    const amendments = own.map((change) => change.syntax);
    if (amendments.some(isDrop)) return [];
    const malformed = diagnoseEntry(entry);
    if (malformed !== undefined) {
      report(malformed);
      isComplete = false;
      return [];
    }

    const fields = fieldsOf(entry);
    for (const { key } of fields) allFields.add(key);
    const blocks = amendments.flatMap((amendment) => amendment.block ?? []);
    const isInBlock = ({ key }: DatumEntry): boolean =>
      languageSetting(key, "node") !== undefined ||
      blocks.some(({ items }) => items.some((item) => keyOf(item) === key));
    const items = fields.filter(isInBlock).flatMap((field) => asSetting(field, context) ?? []);
    if (items.length > 0) blocks.unshift({ kind: "block", items, span: keySpan });
    const merge = (outer: BlockSyntax | undefined, inner: BlockSyntax): BlockSyntax =>
      mergeBlocks(outer, inner, keySpan, report);

    const withAt = [syntax, ...amendments].findLast(({ addresses }) => addresses.length > 0);
    return {
      name,
      nameSpan: keySpan,
      block: blocks.length === 0 ? block : readNodeBlock(blocks.reduce(merge, syntax.block), context),
      entry: {
        keySpan,
        allFields,
        ...readLabels(
          fields.filter((field) => !isInBlock(field)),
          context,
        ),
      },
      readAddress: (view) => (withAt === undefined ? addressOfEntry(entry, report) : readerOf(withAt)(view)),
    };
  });
  return isComplete ? nodes : undefined;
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
function readLabels(fields: readonly DatumEntry[], { uses, report }: DataContext): Labels {
  const settings = new Map<string, NodeSetting>();
  const invalidKeys = new Set<string>();
  for (const { key, value } of fields) {
    const isUsed = uses.has(`node.${key}`) || failureDomains.includes(key) || key === "versions";
    // The editor would show a password among the node's labels.
    if (key === "address" || (!isUsed && isMasked(value))) continue;
    const label = readLabel(key, value, isUsed ? report : () => undefined);
    if (label !== undefined) settings.set(key, label);
    else if (isUsed) invalidKeys.add(key);
  }
  return { settings, invalidKeys };
}

function isMasked(value: Datum): boolean {
  return value.kind === "list" ? value.items.some(isMasked) : maskedText(value.span) !== undefined;
}

/** The field as it would be written in the node's block. Undefined if an error was reported. */
function asSetting({ key, keySpan, value }: DatumEntry, { report }: DataContext): SettingSyntax | undefined {
  if (key === "user") {
    const words = {
      message:
        "`user` would set the user that the node's daemons run as, but in an inventory, it often means the user for SSH",
      label: "ambiguous",
      help: 'rename or remove the field; to set the daemons\' user from data, write `user = "${node.FIELD}"` in the block of the declaration',
    };
    return report(reword(diagnose(unknownSetting, keySpan, { key, place: "data", nearest: undefined }), words));
  }
  const span = keySpan.source === value.span.source ? cover(keySpan, value.span) : keySpan;
  return { kind: "setting", key: { kind: "word", text: key, span: keySpan }, value: asSyntax(value), span };
}

function asSyntax(datum: Datum): ValueSyntax {
  const { span } = datum;
  if (datum.kind === "list") return { kind: "list", items: datum.items.map(asSyntax), span };
  const text = plainText(datum);
  // No setting of a node takes a map, so an empty one gets the same error.
  return text === undefined ? { kind: "map", entries: [], span } : { kind: "word", text, span };
}
