// Completions for the terms that select nodes by label: the key, and the value after `KEY =`.
import { pluralize, formatList } from "../../../compiler/diagnostics/wording.ts";
import { compareNames } from "../../../compiler/link/names/collapse-ranges.ts";
import { asValue } from "../../../compiler/link/nodes/label-selectors.ts";
import type { Node } from "../../../compiler/model/cluster.ts";
import { excerpt } from "../../../compiler/syntax/problem.ts";
import { scopeAt } from "../block-context.ts";
import type { Suggestion, Suggestions } from "../completion-items.ts";
import type { Cursor } from "../cursor.ts";
import { nodeValue } from "../evaluate.ts";
import type { FilePosition } from "../session.ts";
import { shownLabel } from "../labels.ts";
import { type Analysis } from "../../../compiler/analysis.ts";
import { type DeclarationSyntax } from "../../../compiler/syntax/syntax.ts";
import { firstOfEach } from "../../../support/group-by.ts";
import { selectedNodes } from "../name-at.ts";

/** A label with more values, such as `instance_id`, identifies hosts, and isn't meant for selectors. */
const maxValues = 500;
/** An inventory can have hundreds of variables for each host, and each key is looked up in all nodes. */
const maxKeys = 200;
const isWord = /^(?!(?:on|at|as|except)$)[\w.-]+$/;

/** The labels of any of the nodes, each with an example value. */
export function labelExamples(nodes: readonly Node[] = []): ReadonlyMap<string, string> {
  const examples = new Map<string, string>();
  for (const node of nodes) {
    for (const [key, label] of node.settings)
      if (!examples.has(key) && isWord.test(key)) examples.set(key, shownLabel(node, label));
    if (examples.size > maxKeys) break;
  }
  return examples;
}

/** The labels that have a value whose nodes are accepted. */
export function suggestLabelKeys(nodes: readonly Node[], accepts: (nodes: readonly Node[]) => boolean): Suggestions {
  const differInOs = nodes.some(({ platform }) => platform.name !== nodes[0]?.platform.name);
  return [...labelExamples(nodes).keys(), ...(differInOs ? ["os"] : [])].flatMap((key): Suggestion | [] => {
    const values = [...nodesByValue(nodes, key)].filter(([, own]) => accepts(own)).map(([value]) => value);
    if (values.length === 0) return [];
    const detail = `label: ${formatList(values.sort(compareNames).map(excerpt))}`;
    return { kind: "option", label: key, detail, snippet: `${key} = $0`, rank: 2.75 };
  });
}

/** An override can select only the nodes of the block around it. */
export function candidateNodes(position: FilePosition, { narrowing, declaration }: Cursor): readonly Node[] {
  return narrowing === undefined ? selectableNodes(position.analysis, declaration) : scopeAt(position).nodes;
}

/** In `drop node`, these include the nodes that it drops so far. */
export function selectableNodes(analysis: Analysis, declaration: DeclarationSyntax | undefined): readonly Node[] {
  const terms = declaration?.kind === "node" ? (declaration.selector?.terms ?? []) : [];
  const nodes = analysis.cluster?.nodes ?? [];
  return terms.length === 0
    ? nodes
    : firstOfEach([...nodes, ...terms.flatMap((term) => selectedNodes(analysis, term))], ({ name }) => name);
}

/** `write` turns a value into the text to insert. */
export function suggestLabelValues(position: FilePosition, cursor: Cursor, write = asValue): Suggestions {
  const found = nodesByValue(candidateNodes(position, cursor), cursor.labelKey ?? "");
  return Array.from(found, ([value, { length }]) => ({
    kind: "value",
    label: write(value),
    detail: pluralize(length, "node"),
  }));
}

/** A list counts for each of its items. Passwords are omitted. */
function nodesByValue(nodes: readonly Node[], key: string): ReadonlyMap<string, readonly Node[]> {
  const found = new Map<string, Node[]>();
  for (const node of nodes) {
    const [label, shown] = [node.settings.get(key), nodeValue(node, key)];
    if (shown === undefined || shown !== (label?.text ?? shown)) continue;
    for (const value of new Set(label?.items ?? [shown])) {
      const others = found.get(value);
      if (others === undefined) found.set(value, [node]);
      else others.push(node);
    }
    if (found.size > maxValues) return new Map();
  }
  return found;
}
