// Resolves values of the source on request, for hovers and completions. Reads no secrets.
import type { Analysis } from "../../compiler/analysis.ts";
import type { Datum } from "../../compiler/catalog/datum.ts";
import { applyAmendments } from "../../compiler/link/amend/amendments.ts";
import { groupDeclarations } from "../../compiler/link/names/declarations.ts";
import { collectFindings } from "../../compiler/link/names/findings.ts";
import type { NodeView } from "../../compiler/link/values/node-view.ts";
import { createResolver } from "../../compiler/link/values/resolve.ts";
import type { Node } from "../../compiler/model/cluster.ts";
import type { ValueSyntax } from "../../compiler/syntax/syntax.ts";
import { memoize } from "../../support/memoize.ts";
import { shownLabel } from "./labels.ts";

/** The linker's own resolver isn't used, because it would add its findings to the analysis. */
export const resolverOf = memoize(({ files, includes, amendments, targets, host, cluster }: Analysis) => {
  const findings = collectFindings();
  const declarations = groupDeclarations(applyAmendments(files, includes, amendments), targets, findings.report);
  return createResolver(cluster?.name ?? "", declarations, { ...host, secret: () => undefined }, findings);
});

/** Undefined if the value has an error. */
export function evaluate(analysis: Analysis, value: ValueSyntax, node: Node | undefined): Datum | undefined {
  return resolverOf(analysis).datum(value, node && viewOf(node));
}

function viewOf(node: Node): NodeView {
  return {
    name: node.name,
    keys: () => [],
    lookUp: (key) => nodeValue(node, key),
    itemsOf(key) {
      const label = node.settings.get(key);
      return label?.text === nodeValue(node, key) ? label?.items : undefined;
    },
  };
}

/** The value of `${node.KEY}`, with passwords masked. */
export function nodeValue(node: Node, key: string): string | undefined {
  if (key === "name") return node.name;
  if (key === "address") return node.address?.text;
  if (key === "os") return node.platform.name;
  const label = node.settings.get(key);
  return label && shownLabel(node, label);
}
