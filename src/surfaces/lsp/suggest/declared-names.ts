// Completions for declared names: nodes, groups, ensembles and lets.
import type { DeclarationSyntax, GroupSyntax, LetSyntax, ValueSyntax } from "../../../compiler/syntax/syntax.ts";
import type { Node } from "../../../compiler/model/cluster.ts";
import { pluralize } from "../../../compiler/diagnostics/wording.ts";
import type { Analysis } from "../../../compiler/analysis.ts";
import type { Suggestion, Suggestions } from "../completion-items.ts";
import { declaredNodes, namesIn, selectedNodes } from "../name-at.ts";
import { firstLine } from "../outline.ts";
import type { FilePosition } from "../session.ts";
import { applyAmendments } from "../../../compiler/link/amend/amendments.ts";
import { visit } from "../../../compiler/syntax/walk.ts";

/** In larger clusters only patterns are suggested, not single nodes. */
const maxNodes = 200;

/** Suggests groups, node patterns and nodes for a selector, without groups that would create a cycle. */
export function suggestTerms({ analysis }: FilePosition, declaration: DeclarationSyntax | undefined): Suggestions {
  const cycle = declaration?.kind === "group" ? dependentsOf(declaration, analysis) : new Set();
  const { cluster } = analysis;
  const nodes = cluster?.nodes ?? [];
  const patterns = declarationsOf(analysis).flatMap((declaration): Suggestions => {
    if (declaration.kind !== "node" || declaration.pattern?.text.includes("[") !== true) return [];
    const { text: label, span } = declaration.pattern;
    const count = cluster === undefined ? 0 : declaredNodes(cluster, span).length;
    return [{ kind: "node", label, detail: pluralize(count, "node"), rank: 2 }];
  });
  const groups = declarationsOf(analysis).flatMap((declaration): Suggestions => {
    if (declaration.kind !== "group" || declaration.name === undefined || cycle.has(declaration.name.text)) return [];
    const selected = declaration.selector === undefined ? [] : selectedNodes(analysis, declaration.selector);
    const detail = `group of ${pluralize(selected.length, "node")}`;
    return [{ kind: "group", label: declaration.name.text, detail }];
  });
  return [...groups, ...patterns, ...(nodes.length > maxNodes ? [] : nodes.map(suggestNode))];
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

/** The lets that a declaration can refer to without creating a cycle. */
export function letsOf(analysis: Analysis, declaration: DeclarationSyntax | undefined): Suggestions {
  const cycle = declaration?.kind === "let" ? dependentsOf(declaration, analysis) : new Set();
  return declarationsOf(analysis).flatMap((each): Suggestions => {
    if (each.kind !== "let" || each.name === undefined || cycle.has(each.name.text)) return [];
    const label = each.name.text;
    return [{ kind: "let", label, detail: letValue(analysis, label, each.value), rank: 3 }];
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

const maxSampled = 1000;

/** Custom settings of nodes, such as `rack`, each with an example value. */
export function nodeKeys({ cluster }: Analysis): ReadonlyMap<string, string> {
  const keys = new Map<string, string>();
  for (const { settings } of cluster?.nodes.slice(0, maxSampled) ?? [])
    for (const { key, text } of settings.values()) if (!keys.has(key)) keys.set(key, text);
  return keys;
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
