// Looks up what a check has reported about a node.
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { memoizeByText } from "../../../support/memoize.ts";
import type { Check, Finding } from "../../../compiler/checks/check.ts";

/** The check's findings among `diagnostics` that name the node. */
export function findingsOn(node: string, { code }: Check, diagnostics: readonly Diagnostic[]): readonly Finding[] {
  return findingsByNode(diagnostics, code).get(node) ?? [];
}

/** Indexed, because the planner looks up findings for thousands of nodes. */
const findingsByNode = memoizeByText((diagnostics: readonly Diagnostic[], code) => {
  const byNode = new Map<string, Finding[]>();
  for (const diagnostic of diagnostics) {
    if (diagnostic.code.code !== code) continue;
    const finding = diagnostic.data as Finding;
    for (const node of finding.nodes ?? []) byNode.set(node, [...(byNode.get(node) ?? []), finding]);
  }
  return byNode;
});
