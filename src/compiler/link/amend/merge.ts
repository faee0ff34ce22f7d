// Merges an amendment with the declaration that it amends. Each part keeps its location.
import { groupBy } from "../../../support/group-by.ts";
import type { Report } from "../../catalog/value-type.ts";
import { diagnose } from "../../diagnostics/code.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import { didYouMean } from "../../diagnostics/wording.ts";
import type {
  BlockItemSyntax,
  BlockSyntax,
  DeclarationSyntax,
  RemovalSyntax,
  SelectorSyntax,
} from "../../syntax/syntax.ts";
import { plainText } from "../../syntax/literal-value.ts";
import type { Span } from "../../text/source.ts";
import { amendInvalid } from "../codes.ts";
import { namesInText, reportReplaced, type Entries } from "../values/replaced-entries.ts";

/** Both declarations have the same kind. The result is an ordinary declaration at the location of the amendment. */
export function mergeDeclarations(
  original: DeclarationSyntax,
  amendment: DeclarationSyntax,
  report: Report,
): DeclarationSyntax {
  const { modifier: _, keywordStart = amendment.span.start, ...written } = amendment;
  const span = { ...amendment.span, start: keywordStart };
  let merged: DeclarationSyntax = { ...original, ...written, span };
  if ("selector" in merged && "selector" in original)
    merged = { ...merged, selector: merged.selector ?? original.selector };
  // Nodes that move to data take their addresses from there.
  const movesToData = "data" in amendment && !("data" in original);
  if ("addresses" in merged && "addresses" in original && merged.addresses.length === 0 && !movesToData)
    merged = { ...merged, addresses: original.addresses };
  // `amend framework batch` amends `framework marathon as batch`.
  if ("target" in merged && "target" in original && merged.name === undefined && original.name !== undefined) {
    merged = { ...merged, target: original.target, name: merged.target };
  }
  if (!("block" in merged && "block" in original)) return merged;
  return { ...merged, block: mergeBlocks(original.block, merged.block, span, report) };
}

/** Without a block of its own, the result has an empty span at the end of `owner`, where a fix would add one. */
export function mergeBlocks(
  original: BlockSyntax | undefined,
  changes: BlockSyntax | undefined,
  owner: Span,
  report: Report,
): BlockSyntax {
  const items: (BlockItemSyntax | undefined)[] = [...(original?.items ?? [])];
  const inherited = new Map(groupBy([...(original?.items ?? []).entries()], ([, item]) => keyOf(item)));
  for (const change of changes?.items ?? []) {
    const key = keyOf(change);
    const matches = inherited.get(key) ?? [];
    // A second item with this key is appended, so that linking reports the duplicate.
    inherited.delete(key);
    for (const [index] of matches) items[index] = undefined;
    const index = matches[0]?.[0] ?? items.length;
    const previous = matches[0]?.[1];
    if (previous !== undefined && previous.kind !== change.kind) checkReplacement(previous, change, report);
    if (change.kind === "removal") {
      if (matches.length === 0) reportNotInherited(change, [...inherited.keys()], report);
    } else if (change.kind === "setting") items[index] = change;
    else {
      // A role can have several `on` blocks with the same selector.
      const inner = matches.flatMap(([, item]) => ("block" in item ? (item.block?.items ?? []) : []));
      const block = mergeBlocks({ kind: "block", items: inner, span: change.span }, change.block, change.span, report);
      items[index] = { ...change, block };
    }
  }
  const span = changes?.span ?? { ...owner, start: owner.end };
  return { kind: "block", items: items.filter((item) => item !== undefined), span };
}

/** A section and a setting with the same key aren't merged. */
function checkReplacement(previous: BlockItemSyntax, change: BlockItemSyntax, report: Report): void {
  const [outer, inner] = [previous, change].map((item): Entries | undefined => {
    if (item.kind === "section") return { keySpan: item.key.span, names: item.block?.items.map(keyOf) };
    if (item.kind !== "setting" || item.value === undefined) return undefined;
    const { key, value } = item;
    if (value.kind === "map")
      return { keySpan: key.span, names: value.entries.flatMap((entry) => plainText(entry.key) ?? []) };
    return { keySpan: key.span, names: value.kind === "string" ? namesInText(plainText(value)) : undefined };
  });
  if (outer !== undefined && inner !== undefined) reportReplaced(outer, inner, report);
}

/** The text that identifies an item after `drop`. */
export function keyOf(item: BlockItemSyntax): string {
  if ("key" in item && item.key !== undefined) return item.key.text;
  return "selector" in item ? `on ${selectorText(item.selector)}` : "";
}

/** Without the comments and whitespace of the source. */
export function selectorText(selector: SelectorSyntax | undefined): string {
  const lists = [selector?.terms ?? [], selector?.except ?? []].filter((terms) => terms.length > 0);
  return lists.map((terms) => terms.map(({ text }) => text).join(", ")).join(" except ");
}

function reportNotInherited(removal: RemovalSyntax, keys: readonly string[], report: Report): void {
  const subject = removal.key ?? removal.selector;
  // The syntax error is already reported.
  if (subject === undefined) return;
  const key = keyOf(removal);
  // For `drop jvm.heap`, the most similar key would drop the whole section.
  const near = keys.some((section) => key.startsWith(`${section}.`)) ? undefined : nearest(key, keys);
  const words = {
    message: `the amended block has no \`${key}\` to drop`,
    label: didYouMean(near, "not inherited"),
    help: "write the key or the selector as in the included file; inside a section, write `SECTION { drop KEY }`",
    nearest: removal.key && near,
  };
  report(diagnose(amendInvalid, subject.span, words));
}
