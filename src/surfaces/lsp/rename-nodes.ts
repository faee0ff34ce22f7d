// Renames the nodes of a declaration in one cluster: its pattern, the amendments to it, and the selectors.
//
// A term is one name or pattern in a selector. Suppose that base.mesos has `node z[1..3]` and `ensemble main on z*`, and that the
// file which includes it has `amend ensemble main on z1`. Renaming the nodes to `k[1..3]` gives:
//
//     terms      `z[1..3]` → `k[1..3]`, and `z1` → `k1`
//     unlinked   `z*` → `k*`. This cluster doesn't evaluate that term, because the amendment replaces it.
import type { Analysis } from "../../compiler/analysis.ts";
import type { Edit } from "../../compiler/diagnostics/code.ts";
import { includedBy } from "../../compiler/link/includes.ts";
import { compileGlob, isGlob } from "../../compiler/link/names/glob.ts";
import { spanText, type Span } from "../../compiler/text/source.ts";
import { unlinkedTerms, usesIn, writtenDeclarations } from "./more-references.ts";
import { namesIn, sameSpan } from "./name-at.ts";
import { renameTerm, withNewStem, type NewNames } from "./rename-term.ts";

export interface RenamedNodes {
  /** Maps old names to new names. */
  readonly names: ReadonlyMap<string, string>;
  /** `text` is undefined if no term selects the same nodes. */
  readonly terms: readonly { readonly span: Span; readonly text: string | undefined }[];
  /** For the selectors that an amendment replaces or drops. If another cluster does evaluate one, that cluster's `terms` win. */
  readonly unlinked: readonly Edit[];
}

/** `text` must expand to as many names as the declared pattern. */
export function renameNodes(declared: Span, text: string, analysis: Analysis): RenamedNodes {
  const pattern = { before: spanText(declared), after: text };
  const of = new Map(pairs(pattern.before, text));
  // The pattern before `from` selects entries of a JSON file, whose names stay.
  const written = writtenDeclarations(analysis).flatMap((each) =>
    each.kind === "node" && each.data === undefined ? (each.pattern ?? []) : [],
  );
  const everyName = [...new Set(written.flatMap((each) => (isGlob(each.text) ? [] : namesIn(each.text))))];
  // A renamed glob must select the same nodes among `all`. For declarations and unlinked terms, `all` includes dropped nodes.
  const declaredNames: NewNames = { pattern, of, all: everyName };

  // Other `node` declarations can refer to these names: an amendment, a `drop`, or a new declaration of the dropped names. They
  // can't be in a file that the declaring one includes. Including files come after the included ones.
  const includedFiles = includedBy(analysis.includes)(declared.source);
  const order = [...analysis.includes.keys()];
  const later = written
    .filter(({ span }) => !includedFiles.has(span.source) && !sameSpan(span, declared))
    .sort((left, right) => order.indexOf(left.span.source) - order.indexOf(right.span.source));
  const patterns: RenamedNodes["terms"][number][] = [{ span: declared, text }];
  for (const { text: other, span } of later) {
    if (!selectsAny(other, of)) continue;
    // An amendment that adds nodes, such as `m[1..5]` for `m[1..3]`, gives them the new prefix too.
    const extended = isGlob(other) ? [] : pairs(other, withNewStem(other, pattern));
    // That only works if the new prefix alone gives the other nodes their new names, which it doesn't if the numbers change too.
    const agrees = extended.every(([before, after]) => (of.get(before) ?? after) === after);
    if (agrees) for (const [before, after] of extended) of.set(before, after);
    patterns.push({ span, text: renameTerm(other, declaredNames) });
  }

  // The evaluated selectors only have to fit the nodes that this cluster really has.
  const names: NewNames = { pattern, of, all: analysis.cluster?.nodes.map(({ name }) => name) ?? [] };
  const uses = usesIn(analysis)
    .filter(({ kind, target }) => kind === "node" && patterns.some(({ span }) => sameSpan(span, target)))
    .map(({ span }) => ({ span, text: renameTerm(spanText(span), names) }));
  // A term without a replacement makes the caller reject the rename, but an unlinked one has no effect here and stays unchanged.
  const unlinked = unlinkedTerms(analysis)
    .filter((term) => selectsAny(term.text, of))
    .map((term) => ({ span: term.span, text: renameTerm(term.text, declaredNames) ?? term.text }));
  return { names: of, terms: [...patterns, ...uses], unlinked };
}

function pairs(before: string, after: string): readonly (readonly [string, string])[] {
  const renamed = namesIn(after);
  return namesIn(before).map((name, index) => [name, renamed[index] ?? name]);
}

function selectsAny(term: string, names: ReadonlyMap<string, string>): boolean {
  const parts = namesIn(term);
  if (!isGlob(term)) return parts.some((name) => names.has(name));
  return parts.map(compileGlob).some((glob) => names.keys().some((name) => glob(name)));
}
