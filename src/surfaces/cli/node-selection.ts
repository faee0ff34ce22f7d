// Resolves `--node` selectors to nodes.
import type { Analysis } from "../../compiler/analysis.ts";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import { didYouMean } from "../../compiler/diagnostics/wording.ts";
import { compileGlob, isGlob } from "../../compiler/link/names/glob.ts";
import { nearestPattern } from "../../compiler/link/names/nearest-pattern.ts";
import { expandPattern } from "../../compiler/link/names/patterns.ts";
import { UsageError } from "../../compiler/cli-context.ts";

/** The selected nodes, with the same syntax as after `on` in a cluster file; undefined means all nodes. */
export function selectedNodes(
  selectors: readonly string[],
  { cluster, files, selections }: Analysis,
  unknownOperand?: (name: string) => UsageError,
): ReadonlySet<string> | undefined {
  if (selectors.length === 0) return undefined;
  const flag = unknownOperand === undefined ? "--node " : "";
  const nodes = (cluster?.nodes ?? []).map(({ name }) => name);
  /** Maps each node name and group name to its nodes. */
  const known = new Map(nodes.map((name) => [name, [name]]));
  for (const declaration of files.flatMap(({ declarations }) => declarations)) {
    if (declaration.kind !== "group" || declaration.name === undefined || declaration.selector === undefined) continue;
    const selected = (selections.get(declaration.selector)?.nodes ?? []).map(({ draft }) => draft.node.name);
    known.set(declaration.name.text, selected);
  }

  function nodesOf(term: string): readonly string[] {
    const expansion = expandPattern(term);
    if ("problem" in expansion) {
      throw new UsageError(
        `${flag}${escapeControls(term)}: invalid pattern`,
        "use a pattern such as slave[1..3] or 'slave*'",
      );
    }
    return expansion.names.flatMap((name) => {
      const found = isGlob(name) ? nodes.filter(compileGlob(name)) : (known.get(name) ?? []);
      if (found.length > 0) return found;
      const near = nearestPattern(term, known.keys());
      // An operand without a number or a wildcard is more likely a misspelled service.
      if (unknownOperand !== undefined && (near === undefined || !/[\d*?]/.test(term))) throw unknownOperand(name);
      throw new UsageError(`${flag}${escapeControls(name)}: no such node`, didYouMean(near, undefined));
    });
  }
  // A comma inside brackets belongs to a pattern: `rack[a,b]`.
  const nodesIn = (terms: string) => terms.split(/,(?![^[]*\])/).flatMap((term) => nodesOf(term.trim()));

  const selected = selectors.flatMap((selector) => {
    const [terms = "", except = ""] = selector.split(/\sexcept\s/, 2);
    const without = new Set(except === "" ? [] : nodesIn(except));
    return nodesIn(terms).filter((name) => !without.has(name));
  });
  if (selected.length === 0) throw new UsageError(`${flag}${escapeControls(selectors.join(" "))} matches no nodes`);
  return new Set(selected);
}
