// Suggests the declarations and settings of included files after `amend` and `drop`.
import { titleOf } from "../../../compiler/link/amend/heads.ts";
import { keyOf } from "../../../compiler/link/amend/merge.ts";
import { includedBy } from "../../../compiler/link/includes.ts";
import type { BlockItemSyntax, Syntax } from "../../../compiler/syntax/syntax.ts";
import type { Suggestions } from "../completion-items.ts";
import type { Cursor } from "../cursor.ts";
import type { FilePosition } from "../session.ts";

/** Undefined unless the cursor is at the keyword or the name after `amend` or `drop`. */
export function suggestInheritedDeclarations(
  { analysis, source }: FilePosition,
  { declaration: current, word, following }: Cursor,
): Suggestions | undefined {
  const typed = source.text.slice(current?.span.start ?? word.start, word.start);
  const [, modifier, keyword = ""] = /^(amend|drop) +((?!masters|agents|cluster)[a-z]+ )?$/.exec(typed) ?? [];
  if (modifier === undefined) return undefined;
  if (following.length > 0) return [];
  const included = includedBy(analysis.includes)(source);
  const declarations = analysis.files.flatMap((file) => (included.has(file.span.source) ? file.declarations : []));
  const labels = declarations.flatMap((declaration) => {
    const { kind } = declaration;
    const last = analysis.amendments.get(declaration)?.written.at(-1) ?? declaration;
    if (last !== declaration || last.modifier?.text === "drop" || kind === "include" || kind === "unknown-declaration")
      return [];
    if (kind === "cluster") return modifier === "amend" ? kind : [];
    return titleOf(declaration);
  });
  return [...new Set(labels)]
    .filter((label) => label.startsWith(keyword))
    .map((label) => ({ kind: "value", label: label.slice(keyword.length) }));
}

export function suggestInheritedKeys(
  { analysis }: FilePosition,
  { declaration, narrowing, section }: Cursor,
): Suggestions {
  if (declaration === undefined) return [];
  const written = [...(analysis.amendments.get(declaration)?.written ?? [])];
  let items = written.slice(0, written.indexOf(declaration)).flatMap(itemsIn);
  for (const outer of [narrowing, section]) {
    if (outer !== undefined) items = items.filter((item) => keyOf(item) === keyOf(outer)).flatMap(itemsIn);
  }
  return [...new Set(items.map(keyOf))].map((label) => ({ kind: "value", label }));
}

function itemsIn(syntax: Syntax): readonly BlockItemSyntax[] {
  return "block" in syntax ? (syntax.block?.items ?? []) : [];
}
