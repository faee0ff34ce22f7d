// Resolves names: where they are declared, and where they are used.
import { spanKey } from "../../compiler/model/spans.ts";
import { compileGlob, isGlob } from "../../compiler/link/names/glob.ts";
import { groupBy } from "../../support/group-by.ts";
import type { Cluster, Node } from "../../compiler/model/cluster.ts";
import { expandPattern } from "../../compiler/link/names/patterns.ts";
import { memoize } from "../../support/memoize.ts";
import { languageSetting, sectionsIn } from "../../compiler/link/values/language-settings.ts";
import type { DeclarationSyntax, SelectorSyntax, WordSyntax } from "../../compiler/syntax/syntax.ts";
import { spanText, type Source, type Span } from "../../compiler/text/source.ts";
import type { Analysis } from "../../compiler/analysis.ts";
import type { FilePosition } from "./session.ts";
import { declarationAround, subjectOf } from "../../compiler/link/amend/heads.ts";
import { counterparts, historyOf, itemsIn } from "./amended-items.ts";
import { userKeys, usesIn, type NameUse } from "./more-references.ts";

type NamedKind = NameUse["kind"] | "client";

export interface Named {
  readonly kind: NamedKind;
  /** The name at the cursor. */
  readonly at: Span;
  /** Several if a glob selects nodes of several declarations, or if several nodes have the setting. */
  readonly declarations: readonly Span[];
  readonly uses: readonly Span[];
}

/** Undefined if there is no name at the cursor, or an unknown one. */
export function namedAt({ analysis, file, source, offset }: FilePosition): Named | undefined {
  const used = referencesAt(analysis, source, offset);
  const [first] = used;
  const targets = used.map(({ target }) => target);
  if (first !== undefined) return gather(analysis, first.kind, first.span, targets);
  const declared = file.declarations
    .filter(({ span }) => isAt(span, source, offset))
    .flatMap((each) => namesOf(each, analysis))
    .find(({ at }) => isAt(at, source, offset));
  return declared && gather(analysis, declared.kind, declared.at, [declared.at]);
}

function gather(analysis: Analysis, kind: NamedKind, at: Span, targets: readonly Span[]): Named {
  const declarations = new Map<string, Span>();
  const declare = (target: Span): void => {
    if (declarations.has(spanKey(target))) return;
    for (const span of withAmendments(analysis, kind, target)) declarations.set(spanKey(span), span);
  };
  targets.forEach(declare);
  const uses = new Map<string, Span>();
  for (let count = 0; count < declarations.size;) {
    count = declarations.size;
    for (const { span, target } of usesIn(analysis)) {
      if (declarations.has(spanKey(target))) uses.set(spanKey(span), span);
    }
    // `${node.rack}` can refer to the settings of several nodes, each of which can have other references.
    if (kind !== "setting") break;
    for (const { span, target } of usesIn(analysis)) if (uses.has(spanKey(span))) declare(target);
  }
  return { kind, at, declarations: [...declarations.values()], uses: [...uses.values()] };
}

/** The name in a declaration and in each change to it. An amendment of a cluster or of nodes has names of its own. */
function withAmendments(analysis: Analysis, kind: NamedKind, name: Span): readonly Span[] {
  const declaration =
    analysis.amendments.size === 0 && kind !== "user" ? undefined : declarationAround(name, analysis.files);
  if (declaration === undefined || kind === "cluster" || kind === "node") return [name];
  if (kind === "user") return userKeys(analysis, declaration).filter((key) => spanText(key) === spanText(name));
  const history = historyOf(analysis, declaration).toReversed();
  if (kind !== "setting") return history.flatMap((each) => subjectOf(each)?.span ?? []);
  const own = itemsIn(declaration).filter(({ span }) => span.start === name.start);
  return counterparts(history, own).flatMap((item) => ("key" in item ? (item.key?.span ?? []) : []));
}

function namesOf(declaration: DeclarationSyntax, analysis: Analysis): readonly Pick<Named, "kind" | "at">[] {
  if (declaration.kind === "include" || declaration.kind === "masters" || declaration.kind === "unknown-declaration")
    return [];
  const name = subjectOf(declaration);
  const names = name === undefined ? [] : [{ kind: declaration.kind, at: name.span }];
  if (declaration.kind === "ensemble")
    return [...names, ...userKeys(analysis, declaration).map((at) => ({ kind: "user", at }) as const)];
  if (declaration.kind !== "node") return names;
  const labels = itemsIn(declaration).flatMap((item) =>
    (item.kind === "setting" || item.kind === "removal") && item.key !== undefined && isLabel(item.key.text)
      ? [{ kind: "setting", at: item.key.span } as const]
      : [],
  );
  return [...names, ...labels];
}

/** Whether a key in a node's block is the user's own. */
export function isLabel(key: string): boolean {
  return languageSetting(key, "node") === undefined && !sectionsIn.node.some((section) => section === key);
}

/** Includes the end of the span, because the cursor can be right after a word. */
export function isAt({ source, start, end }: Span, at: Source, offset: number): boolean {
  return source === at && start <= offset && offset <= end;
}

export function sameSpan(left: Span, right: Span): boolean {
  return left.source === right.source && left.start === right.start && left.end === right.end;
}

/** The references at the cursor. A glob or setting can refer to several declarations. */
export function referencesAt(analysis: Analysis, source: Source, offset: number): readonly NameUse[] {
  const [first, ...others] = usesIn(analysis).filter(
    ({ span }) => span.source === source && offset <= span.end && offset >= span.start - prefixLength(span),
  );
  if (first === undefined) return [];
  // If two references touch at the cursor, the first one wins.
  return [first, ...others.filter(({ span }) => sameSpan(span, first.span))];
}

/** Enough for `${ node.` with some spaces. */
const maxPrefix = 20;

/** The length of the `$`, `${` or `${node.` before a name, which counts as part of it. */
function prefixLength({ source, start }: Span): number {
  const before = source.text.slice(Math.max(0, start - maxPrefix), start);
  return /\$(?:\{[ \t]*)?(?:node\.)?$/.exec(before)?.[0].length ?? 0;
}

/** The names that a pattern expands to; empty if it is invalid. */
export function namesIn(pattern: string): readonly string[] {
  const expansion = expandPattern(pattern);
  return "names" in expansion ? expansion.names : [];
}

/** Tests whether a term of a selector, which can be a pattern and a glob, selects a name. */
export function termMatcher(term: string): (name: string) => boolean {
  const names = new Set(namesIn(term));
  const globs = isGlob(term) ? [...names].map(compileGlob) : [];
  return (name) => names.has(name) || globs.some((glob) => glob(name));
}

/** The nodes that a pattern declares or, as in `amend node a3`, selects from data. */
export function declaredNodes(cluster: Cluster, pattern: Span): readonly Node[] {
  return nodesByPattern(cluster).get(spanKey(pattern)) ?? nodesFromData(cluster, spanText(pattern));
}

export function nodesFromData({ nodes }: Cluster, term: string): readonly Node[] {
  const matches = termMatcher(term);
  return nodes.filter(({ name, entry }) => entry !== undefined && matches(name));
}

const nodesByPattern = memoize(({ nodes }: Cluster) => groupBy(nodes, ({ span }) => spanKey(span)));

export function selectedNodes({ selections }: Analysis, selector: SelectorSyntax | WordSyntax): readonly Node[] {
  return (selections.get(selector)?.nodes ?? []).map(({ draft }) => draft.node);
}
