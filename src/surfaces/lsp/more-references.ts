// The references that linking doesn't record: a client's user, the keys of an address map, the labels in selectors, and
// selectors that amendments remove.
//
// An amendment changes a declaration of an included file. If that file has `ensemble main on z*`, and this one has `amend
// ensemble main on z1`, the compiler only links the merged declaration. It never evaluates the term `z*`, but a rename has to
// find that term too.
import type { Analysis } from "../../compiler/analysis.ts";
import { applyAmendments } from "../../compiler/link/amend/amendments.ts";
import { expandPattern } from "../../compiler/link/names/patterns.ts";
import { withoutQuotes, type Reference } from "../../compiler/link/names/findings.ts";
import type {
  DeclarationSyntax,
  LabelSyntax,
  MapSyntax,
  Syntax,
  ValueSyntax,
  WordSyntax,
} from "../../compiler/syntax/syntax.ts";
import { visit } from "../../compiler/syntax/walk.ts";
import { spanText, type Span } from "../../compiler/text/source.ts";
import { groupBy } from "../../support/group-by.ts";
import { memoize } from "../../support/memoize.ts";
import { historyOf, itemsIn } from "./amended-items.ts";
import { languageSetting } from "../../compiler/link/values/language-settings.ts";
import { spanKey } from "../../compiler/model/spans.ts";

export interface NameUse extends Omit<Reference, "kind"> {
  readonly kind: Reference["kind"] | "user";
}

/** Every use of a name, with the declaration that it refers to: those that linking has recorded, and those that it hasn't. */
export const usesIn = memoize((analysis: Analysis): readonly NameUse[] => {
  const labels = labelsIn(analysis);
  // `rack = a` selects nodes, but isn't a use of their names.
  const terms = new Set(labels.map(({ span }) => spanKey(withoutQuotes(span))));
  return [
    ...analysis.references.filter(({ kind, span }) => kind !== "node" || !terms.has(spanKey(span))),
    ...userReferences(analysis),
    ...addressKeys(analysis),
    ...labelReferences(labels, analysis),
    ...unlinkedGroups(analysis),
  ];
});

function labelsIn({ files }: Analysis): readonly LabelSyntax[] {
  const labels: LabelSyntax[] = [];
  for (const file of files) visit(file, (syntax) => syntax.kind === "label" && labels.push(syntax));
  return labels;
}

/** The key of `on rack = a` refers to `rack` in the block of every node, whatever its value. */
function labelReferences(labels: readonly LabelSyntax[], analysis: Analysis): readonly NameUse[] {
  const items = writtenDeclarations(analysis).flatMap((each) => (each.kind === "node" ? itemsIn(each) : []));
  const written = items.flatMap((item) => (item.kind === "setting" ? item.key : []));
  const keys = groupBy(written, ({ text }) => (languageSetting(text, "node") === undefined ? text : undefined));
  return labels.flatMap(({ key: { text, span } }) =>
    (keys.get(text) ?? []).map((key): NameUse => ({ kind: "setting", span, target: key.span })),
  );
}

/** The declarations as they are in the files, with each `amend` and `drop` as a declaration of its own. */
export function writtenDeclarations({ files }: Analysis): readonly DeclarationSyntax[] {
  return files.flatMap(({ declarations }) => declarations);
}

/** The names in the `users` of an ensemble, with those in its overrides and amendments. */
export function userKeys(analysis: Analysis, ensemble: DeclarationSyntax): readonly Span[] {
  const keysIn = (owner: Syntax): readonly Span[] =>
    itemsIn(owner).flatMap((item) => {
      // A narrowing is an override, such as `on z1 { … }`.
      if (item.kind === "narrowing") return keysIn(item);
      if (item.key?.text !== "users") return [];
      const entries = item.kind === "setting" && item.value?.kind === "map" ? item.value.entries : itemsIn(item);
      return entries.flatMap((entry) => ("key" in entry && entry.key ? withoutQuotes(entry.key.span) : []));
    });
  return historyOf(analysis, ensemble).flatMap(keysIn);
}

function userReferences(analysis: Analysis): readonly NameUse[] {
  const { clients = [], ensembles = [] } = analysis.cluster ?? {};
  const declarations = writtenDeclarations(analysis);
  const usersOf = memoize((ensemble: Syntax) => {
    // The syntax of an amended ensemble is the merged declaration, which is in no file. `userKeys` requires one that is.
    const written = declarations.find((each) => analysis.amendments.get(each)?.result === ensemble);
    return groupBy(userKeys(analysis, written ?? (ensemble as DeclarationSyntax)), spanText);
  });
  return clients.flatMap(({ zk }) => {
    const named = ensembles.find(({ name }) => name === zk?.ensemble);
    const ensemble = ensembles.find(({ name }) => name === named?.aliasOf) ?? named;
    if (zk?.user === undefined || ensemble === undefined) return [];
    const span = withoutQuotes(zk.user.span);
    const targets = usersOf(ensemble.syntax).get(spanText(span)) ?? [];
    return targets.map((target): NameUse => ({ kind: "user", span, target }));
  });
}

/** The node names in `let hosts = { m1: 10.0.0.1 }`, for `node m1 at $hosts`. */
function addressKeys({ files, includes, amendments }: Analysis): readonly NameUse[] {
  const declarations = applyAmendments(files, includes, amendments).flatMap((file) => file.declarations);
  const values = new Map(declarations.flatMap((each) => (each.kind === "let" ? [[each.name?.text, each.value]] : [])));
  const keysOf = memoize((map: MapSyntax) =>
    groupBy(
      map.entries.map(({ key }) => withoutQuotes(key.span)),
      spanText,
    ),
  );
  return declarations.flatMap((node) => {
    if (node.kind !== "node" || node.pattern === undefined) return [];
    let value: ValueSyntax | undefined = node.addresses[0];
    // The count ends a cycle of variables.
    for (let count = 0; value?.kind === "let-reference" && count < values.size; count++) value = values.get(value.name);
    if (value?.kind !== "map") return [];
    const expansion = expandPattern(node.pattern.text);
    const [keys, target] = [keysOf(value), node.pattern.span];
    const spans = ("names" in expansion ? expansion.names : []).flatMap((name) => keys.get(name) ?? []);
    return spans.map((span): NameUse => ({ kind: "node", span, target }));
  });
}

/** The names of nodes and groups in the selectors that an amendment has replaced or dropped, such as `z*` above. */
export const unlinkedTerms = memoize((analysis: Analysis): readonly WordSyntax[] => {
  if (analysis.amendments.size === 0) return [];
  const terms: WordSyntax[] = [];
  for (const declaration of writtenDeclarations(analysis).filter((each) => analysis.amendments.has(each))) {
    visit(declaration, (syntax) => {
      if (syntax.kind !== "selector") return;
      for (const term of [...syntax.terms, ...syntax.except])
        if (term.label === undefined && !analysis.selections.has(term)) terms.push(term);
    });
  }
  return terms;
});

function unlinkedGroups(analysis: Analysis): readonly NameUse[] {
  const names = writtenDeclarations(analysis).flatMap((each) => (each.kind === "group" ? (each.name ?? []) : []));
  const groups = groupBy(names, ({ text }) => text);
  return unlinkedTerms(analysis).flatMap(({ text, span }): NameUse | [] => {
    const target = groups.get(text)?.[0].span;
    return target === undefined ? [] : { kind: "group", span, target };
  });
}
