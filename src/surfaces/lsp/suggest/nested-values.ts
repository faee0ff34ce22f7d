// Completions inside structured values: map keys and list items.
import { summaryOfValue, type Option } from "../../../compiler/catalog/option.ts";
import { partAt, type Step } from "../value-parts.ts";
import { inVersionRange } from "../../../compiler/catalog/version.ts";
import { withoutQuotes } from "../../../compiler/link/names/findings.ts";
import { asMap } from "../../../compiler/link/values/block-forms.ts";
import { plainText } from "../../../compiler/syntax/literal-value.ts";
import { syntaxAt } from "../../../compiler/syntax/walk.ts";
import { spanText, type Span } from "../../../compiler/text/source.ts";
import { roleOf } from "../block-context.ts";
import { inSequence, literal, type Suggestions } from "../completion-items.ts";
import type { Cursor } from "../cursor.ts";
import { selectedNodes } from "../name-at.ts";
import type { FilePosition } from "../session.ts";
import { suggestNode } from "./declared-names.ts";
import { toWordOrString, writeValue } from "../../../formatter/write-value.ts";

/** Skips words that the list already contains. */
export function wordsInside(
  option: Option,
  steps: readonly Step[],
  position: FilePosition,
  { word }: Cursor,
): Suggestions {
  const list = syntaxAt(position.file, position.offset).findLast((syntax) => syntax.kind === "list");
  const others = (option.type === "list" ? (list?.items ?? []) : []).filter(({ span }) => !isIn(span, word));
  const used = new Set(others.map(({ span }) => spanText(span).replace(/^"|"$/g, "")));
  const words = partAt(option, steps)?.words ?? [];
  const known: Suggestions = [
    ...words.map((label) => ({ kind: "value", label, detail: summaryOfValue(option.facts, label) }) as const),
    ...suggestedIn(option),
  ];
  return known.filter(({ label }) => !used.has(label));
}

/** The values that the option's data suggests, and the daemon's own classes. */
export function suggestedIn({ facts: { suggestions, classes }, version }: Option): Suggestions {
  const builtIn = classes?.builtIn?.map((each) => ({
    ...each,
    name: `${classes.package}.${each.name}`,
    summary: undefined,
  }));
  return [...(suggestions ?? []), ...(builtIn ?? [])]
    .filter((each) => inVersionRange(each, version))
    .map(({ name, summary }, index) => ({
      kind: "value",
      label: name,
      detail: summary,
      snippet: literal(writeValue(toWordOrString(name))),
      rank: inSequence(index),
    }));
}

/** The keys and values of the innermost block or map around the cursor, except the entry at the cursor. */
export function otherEntries(
  { file, offset }: FilePosition,
  { word }: Cursor,
): ReadonlyMap<string, string | undefined> {
  const around = syntaxAt(file, offset).findLast((syntax) => syntax.kind === "map" || syntax.kind === "block");
  const entries = around?.kind === "block" ? asMap(around, () => {}).entries : (around?.entries ?? []);
  const others = entries.filter(({ span }) => !isIn(span, word));
  return new Map(others.map(({ key, value }) => [spanText(withoutQuotes(key.span)), value && plainText(value)]));
}

/** The ID that a server has by its position or, if `ids` gives that ID to another server, the next unused one. */
export function suggestId(position: FilePosition, cursor: Cursor): Suggestions {
  const names = roleOf(position.analysis, cursor.declaration)?.members.map(({ node }) => node.name) ?? [];
  const own = cursor.entry === undefined ? -1 : names.indexOf(plainText(cursor.entry.key) ?? "");
  if (own < 0) return [];
  const given = otherEntries(position, cursor);
  const taken = new Set(names.flatMap((name, index) => (index === own ? [] : Number(given.get(name) ?? index + 1))));
  let id = own + 1;
  while (taken.has(id)) id++;
  return [{ kind: "value", label: String(id), detail: id === own + 1 ? "its position in the selector" : "unused ID" }];
}

/** Whether the cursor is in this item, so that its current value can be suggested again. */
export function isIn(span: Span, { start, end }: Span): boolean {
  return start < end && start >= span.start && end <= span.end;
}

/** Suggests nodes for `ids`, and the known fields for other options. */
export function suggestMapKeys(position: FilePosition, cursor: Cursor, option: Option | undefined): Suggestions {
  const { setting, declaration, steps, expected } = cursor;
  const used = otherEntries(position, cursor);
  const separator = expected === "key" ? " =" : ":";
  return expectedKeys().filter(({ label }) => !used.has(label));

  function expectedKeys(): Suggestions {
    if (setting?.key.text === "ids" && declaration?.kind === "ensemble") {
      const selected = declaration.selector === undefined ? [] : selectedNodes(position.analysis, declaration.selector);
      const members = roleOf(position.analysis, declaration)?.members.map(({ node }) => node) ?? [];
      return [...new Set([...selected, ...members])].map((node) => ({
        ...suggestNode(node),
        snippet: `${node.name}${separator} $0`,
      }));
    }
    const fields = option === undefined ? [] : (partAt(option, steps)?.fields ?? []);
    return fields.map(({ name, brief, facts }) => ({
      kind: "option",
      label: name,
      detail: facts.required === true ? `${brief}, required` : brief,
      snippet: `${name}${separator} ${openedFor(option, [...steps, { kind: "entry", key: name }])}`,
      rank: facts.required === true ? 1 : 2,
    }));
  }
}

/** The brackets that a value needs, with a placeholder inside. */
function openedFor(option: Option | undefined, steps: readonly Step[]): string {
  const part = option === undefined ? undefined : partAt(option, steps);
  if (part?.in === "list") return `[${openedFor(option, [...steps, { kind: "item" }])}]`;
  return part?.in === "map" || (part?.fields.length ?? 0) > 0 ? "{ $0 }" : "$0";
}
