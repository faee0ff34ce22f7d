// Resolves `drop node SELECTOR`. It compares labels, so all nodes are first created in a trial, whose diagnostics are discarded.
//
// As with a pattern, a file can drop the nodes of the files that it includes, and those of its own data.
import type { FileSyntax, NodeSyntax, SelectorSyntax } from "../../syntax/syntax.ts";
import type { Source } from "../../text/source.ts";
import { nodeChangesOf, type Amendments } from "../amend/amendments.ts";
import { dropSelectorOf, type DroppedNodes } from "../amend/node-changes.ts";
import { includedBy, type Includes } from "../includes.ts";
import type { NodeDraft } from "./nodes.ts";
import { isOpenEnded, type Selectors } from "./selectors.ts";

export function findDropSelectors(
  files: readonly FileSyntax[],
  groups: { has(name: string): boolean },
): readonly SelectorSyntax[] {
  return files.flatMap(({ declarations }) =>
    declarations.flatMap((each) => (each.hasError === true ? [] : (dropSelectorOf(each, groups) ?? []))),
  );
}

/** `selectors` are those of the trial. */
export function findDroppedNodes(
  drops: readonly SelectorSyntax[],
  selectors: Selectors,
  includes: Includes,
  amendments: Amendments,
): DroppedNodes {
  const dropped = new Map<NodeSyntax, Set<string>>();
  for (const selector of drops) {
    const { nodes } = selectors.select(selector, "drop");
    const file = selector.span.source;
    const included = includedBy(includes)(file);
    const isVisible = (source: Source): boolean => source === file || included.has(source);
    const compared = [...selectors.selections.keys()].flatMap((term) =>
      term.kind === "word" ? (term.label?.key.text ?? []) : [],
    );
    // Production's `drop node a4, a5` is about production's hosts, even if staging's data has the same names.
    const byRule = new Set(
      selector.terms
        .filter((term) => isOpenEnded(term) || selectors.namesGroup(term))
        .flatMap((term) => selectors.selections.get(term)?.nodes.map(({ draft }) => draft) ?? []),
    );
    const applies = (draft: NodeDraft): boolean => {
      const { syntax, invalidKeys } = draft;
      const { declaredIn } = nodeChangesOf(syntax, amendments);
      // The node stays, so that the error in its label is reported.
      if (compared.some((key) => invalidKeys.has(key))) return false;
      if (syntax.data === undefined) return included.has(declaredIn);
      return isVisible(declaredIn) && (byRule.has(draft) || isVisible(syntax.data.span.source));
    };
    for (const { syntax, node } of nodes.map(({ draft }) => draft).filter(applies))
      dropped.set(syntax, (dropped.get(syntax) ?? new Set<string>()).add(node.name));
  }
  return dropped;
}
