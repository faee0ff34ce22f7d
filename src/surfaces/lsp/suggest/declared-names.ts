// Completions for declared names: nodes, groups, ensembles and lets.
import type {
  DeclarationSyntax,
  GroupSyntax,
  LetSyntax,
  ValueSyntax,
  WordSyntax,
} from "../../../compiler/syntax/syntax.ts";
import { membersOn, type Node } from "../../../compiler/model/cluster.ts";
import { pluralize } from "../../../compiler/diagnostics/wording.ts";
import type { Analysis } from "../../../compiler/analysis.ts";
import type { Suggestion, Suggestions } from "../completion-items.ts";
import { declaredNodes, namesIn, selectedNodes } from "../name-at.ts";
import { firstLine } from "../outline.ts";
import type { FilePosition } from "../session.ts";
import { applyAmendments } from "../../../compiler/link/amend/amendments.ts";
import { scopeAt } from "../block-context.ts";
import type { Cursor } from "../cursor.ts";
import { evaluate } from "../evaluate.ts";
import { commentOn } from "../hover/comments.ts";
import type { Datum } from "../../../compiler/catalog/datum.ts";
import { maskPasswords } from "../../../support/plain-passwords.ts";
import { syntaxAt, visit } from "../../../compiler/syntax/walk.ts";
import { firstOfEach } from "../../../support/group-by.ts";
import { suggestLabelKeys, selectableNodes } from "./labels.ts";

/** In larger clusters only patterns are suggested, not single nodes. */
const maxNodes = 200;

/** Omits the nodes that are already selected. An override can select only the nodes of the block around it. */
export function suggestSelector(position: FilePosition, { declaration, narrowing, word }: Cursor): Suggestions {
  const { analysis, file, offset } = position;
  if (declaration?.kind === "node") return suggestLabelKeys(selectableNodes(analysis, declaration), () => true);
  const before = file.span.source.text.slice(0, word.start);
  // An incomplete selector ends before the comma or the `except` that precedes the cursor.
  const end = before.trimEnd().replace(/\s*(?:,|\bexcept)$/, "").length;
  const selector = syntaxAt(file, end - 1).findLast((syntax) => syntax.kind === "selector");
  const written = [...(selector?.terms ?? []), ...(selector?.except ?? [])].filter(({ span }) => span.end < offset);
  const isExcept = selector !== undefined && /\sexcept\s/.test(before.slice(selector.span.start));
  const nodesOf = (terms: readonly WordSyntax[]) => new Set(terms.flatMap((term) => selectedNodes(analysis, term)));
  const selected = nodesOf(isExcept ? selector.terms : written);
  const inRole = narrowing === undefined ? undefined : new Set(scopeAt(position).nodes);
  const isInRole = (node: Node): boolean => inRole?.has(node) !== false;
  const hasEffect = (node: Node): boolean => isInRole(node) && selected.has(node) === isExcept;
  const useful = suggestTerms(position, declaration, (nodes, kind) => {
    if (isExcept) return nodes.some(hasEffect) && nodes.filter(hasEffect).length < selected.size;
    return kind === "group" ? nodes.length === 0 || nodes.some(hasEffect) : nodes.every(hasEffect);
  });
  // It is valid to exclude nodes that the selector doesn't match yet.
  const others = isExcept
    ? suggestTerms(position, declaration, (nodes) => nodes.every((node) => isInRole(node) && !selected.has(node)))
    : [];
  const terms = firstOfEach(
    [...useful, ...others.map((term) => ({ ...term, rank: 4 }))],
    ({ kind, label }) => `${kind} ${label}`,
  );
  return terms.filter(({ label }) => !written.some(({ text }) => text === label));
}

/** Suggests groups, node patterns, labels and nodes, without groups that would create a cycle. Unused patterns come first. */
export function suggestTerms(
  { analysis }: FilePosition,
  declaration: DeclarationSyntax | undefined,
  accepts: (nodes: readonly Node[], kind: "node" | "group") => boolean = () => true,
): Suggestions {
  const cycle = declaration?.kind === "group" ? dependentsOf(declaration, analysis) : new Set();
  const { cluster } = analysis;
  const patterns = declarationsOf(analysis).flatMap((declaration): Suggestions => {
    if (declaration.kind !== "node" || declaration.pattern?.text.includes("[") !== true) return [];
    const { text: label, span } = declaration.pattern;
    const nodes = cluster === undefined ? [] : declaredNodes(cluster, span);
    const isUnused = cluster !== undefined && nodes.every((node) => membersOn(cluster, node).length === 0);
    const detail = pluralize(nodes.length, "node");
    return accepts(nodes, "node") ? [{ kind: "node", label, detail, rank: isUnused ? 2 : 2.5 }] : [];
  });
  const groups = declarationsOf(analysis).flatMap((declaration): Suggestions => {
    if (declaration.kind !== "group" || declaration.name === undefined || cycle.has(declaration.name.text)) return [];
    const selected = declaration.selector === undefined ? [] : selectedNodes(analysis, declaration.selector);
    const detail = `group of ${pluralize(selected.length, "node")}`;
    return accepts(selected, "group") ? [{ kind: "group", label: declaration.name.text, detail }] : [];
  });
  const nodes = (cluster?.nodes ?? []).filter((node) => accepts([node], "node"));
  // Like a group, a label may also match nodes that have no effect here.
  const labels = suggestLabelKeys(cluster?.nodes ?? [], (own) => accepts(own, "group"));
  return [...groups, ...patterns, ...labels, ...(nodes.length > maxNodes ? [] : nodes.map(suggestNode))];
}

export function suggestNode({ name, address }: Node): Suggestion {
  return { kind: "node", label: name, detail: address?.text ?? "node", rank: 3 };
}

export function suggestKinds({ analysis }: FilePosition): Suggestions {
  return [...analysis.targets.daemons.values()]
    .filter(({ role }) => role === "framework")
    .map(({ name, title, releases }) => ({
      kind: "value",
      label: name,
      detail: `${title}, ${pluralize(releases.length, "version")}`,
    }));
}

/** The lets that a declaration can refer to without creating a cycle. `accepts` tests those whose value is known. */
export function letsOf(
  position: FilePosition,
  declaration: DeclarationSyntax | undefined,
  accepts: (value: Datum) => boolean,
): Suggestions {
  const { analysis } = position;
  const [node] = scopeAt(position).nodes;
  const cycle = declaration?.kind === "let" ? dependentsOf(declaration, analysis) : new Set();
  return declarationsOf(analysis).flatMap((each): Suggestions => {
    if (each.kind !== "let" || each.name === undefined || cycle.has(each.name.text)) return [];
    const label = each.name.text;
    const value = evaluate(analysis, { kind: "let-reference", name: label, span: each.name.span }, node);
    if (value !== undefined && !accepts(value)) return [];
    const detail = maskPasswords(letValue(analysis, label, each.value), label);
    return [{ kind: "let", label, detail, documentation: commentOn(each, analysis), rank: 3 }];
  });
}

function letValue({ definitions }: Analysis, name: string, written: ValueSyntax | undefined): string {
  const given = definitions.get(name);
  if (given !== undefined) return `${firstLine(given.span)} (from mesosc.definitions)`;
  return written === undefined ? "" : firstLine(written.span);
}

/** Suggests values for `zk` and `master`. The only ensemble is marked as the default if `path` is the default path. */
export function suggestEnsembles({ analysis }: FilePosition, path: string, standing: "usual" | "other"): Suggestions {
  const names = declarationsOf(analysis).flatMap((declaration) =>
    declaration.kind === "ensemble" && declaration.name !== undefined ? [declaration.name.text] : [],
  );
  const isDefault = standing === "usual" && names.length === 1;
  return names.flatMap((name): Suggestions => [
    { kind: "ensemble", label: `${name}${path}`, detail: `ensemble ${name}${isDefault ? " (default)" : ""}` },
    { kind: "ensemble", label: name, detail: `ensemble ${name} with the default path`, rank: 2 },
  ]);
}

export function declarationsOf({ files, includes, amendments }: Analysis): readonly DeclarationSyntax[] {
  return applyAmendments(files, includes, amendments).flatMap(({ declarations }) => declarations);
}

/** The declaration's own name, and those of all variables (or groups) that refer to it directly or indirectly. */
function dependentsOf(declaration: LetSyntax | GroupSyntax, analysis: Analysis): ReadonlySet<string> {
  const dependents = new Set(declaration.name === undefined ? [] : [declaration.name.text]);
  const others = declarationsOf(analysis).flatMap((other) =>
    other.kind === declaration.kind && other !== declaration && other.name !== undefined
      ? [{ name: other.name.text, named: referencedNames(other) }]
      : [],
  );
  for (let count = -1; count < dependents.size;) {
    count = dependents.size;
    for (const { name, named } of others) if (named.some((each) => dependents.has(each))) dependents.add(name);
  }
  return dependents;
}

function referencedNames(declaration: DeclarationSyntax): readonly string[] {
  const named: string[] = [];
  visit(declaration, (syntax, ancestors) => {
    if (syntax.kind === "let-reference") named.push(syntax.name);
    else if (syntax.kind === "interpolation") named.push(syntax.path);
    else if (syntax.kind === "word" && ancestors.at(-1)?.kind === "selector") named.push(...namesIn(syntax.text));
  });
  return named;
}
