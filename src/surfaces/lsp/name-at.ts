// Resolves names: where they are declared, and where they are used.
import { groupBy } from "../../support/group-by.ts";
import type { Cluster, Node } from "../../compiler/model/cluster.ts";
import { expandPattern } from "../../compiler/link/names/patterns.ts";
import { memoize } from "../../support/memoize.ts";
import { languageSetting } from "../../compiler/link/values/language-settings.ts";
import type { Reference, ReferenceKind } from "../../compiler/link/names/findings.ts";
import type { DeclarationSyntax, SelectorSyntax, WordSyntax } from "../../compiler/syntax/syntax.ts";
import type { Source, Span } from "../../compiler/text/source.ts";
import type { Analysis } from "../../compiler/analysis.ts";
import type { FilePosition } from "./session.ts";
import { subjectOf } from "../../compiler/link/amend/heads.ts";

type NamedKind = ReferenceKind | "client";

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
  const declared = file.declarations.flatMap(namesOf).find(({ at }) => isAt(at, source, offset));
  return declared && gather(analysis, declared.kind, declared.at, [declared.at]);
}

function gather(analysis: Analysis, kind: NamedKind, at: Span, targets: readonly Span[]): Named {
  const declarations = new Map(
    targets.flatMap((span) => withAmendments(analysis, span)).map((span) => [placeKey(span), span]),
  );
  const uses = new Map<string, Span>();
  for (let count = 0; count < declarations.size;) {
    count = declarations.size;
    for (const { span, target } of analysis.references) {
      if (declarations.has(placeKey(target))) uses.set(placeKey(span), span);
    }
    // `${node.rack}` can refer to the settings of several nodes, each of which can have other references.
    if (kind !== "setting") break;
    for (const { span, target } of analysis.references) {
      if (uses.has(placeKey(span))) declarations.set(placeKey(target), target);
    }
  }
  return { kind, at, declarations: [...declarations.values()], uses: [...uses.values()] };
}

/** The name in a declaration and in each change to it. An amendment of a cluster or of nodes has names of its own. */
function withAmendments(analysis: Analysis, name: Span): readonly Span[] {
  const declaration = analysis.amendments.size === 0 ? undefined : findDeclared(analysis, name);
  if (declaration === undefined || declaration.kind === "cluster" || declaration.kind === "node") return [name];
  return (
    analysis.amendments
      .get(declaration)
      ?.written.flatMap((each) => subjectOf(each)?.span ?? [])
      .reverse() ?? [name]
  );
}

function placeKey({ source, start, end }: Span): string {
  return `${start}-${end} ${source.uri}`;
}

function namesOf(declaration: DeclarationSyntax): readonly Pick<Named, "kind" | "at">[] {
  if ("name" in declaration && declaration.name !== undefined)
    return [{ kind: declaration.kind, at: declaration.name.span }];
  if (declaration.kind === "client" && declaration.target !== undefined)
    return [{ kind: "client", at: declaration.target.span }];
  if (declaration.kind !== "node") return [];
  const own = (declaration.block?.items ?? []).flatMap((item) =>
    item.kind === "setting" && languageSetting(item.key.text, "node") === undefined
      ? [{ kind: "setting", at: item.key.span } as const]
      : [],
  );
  return declaration.pattern === undefined ? own : [{ kind: "node", at: declaration.pattern.span }, ...own];
}

/** Includes the end of the span, because the cursor can be right after a word. */
export function isAt({ source, start, end }: Span, at: Source, offset: number): boolean {
  return source === at && start <= offset && offset <= end;
}

export function sameSpan(left: Span, right: Span): boolean {
  return left.source === right.source && left.start === right.start && left.end === right.end;
}

/** The references at the cursor. A glob or setting can refer to several declarations. */
export function referencesAt({ references }: Analysis, source: Source, offset: number): readonly Reference[] {
  const [first, ...others] = references.filter(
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

export function findDeclared({ files }: Analysis, name: Span): DeclarationSyntax | undefined {
  const file = files.find(({ span }) => span.source === name.source);
  return file?.declarations.find(({ span }) => span.start <= name.start && name.end <= span.end);
}

export function declaredNodes(cluster: Cluster, pattern: Span): readonly Node[] {
  return nodesByPattern(cluster).get(placeKey(pattern)) ?? [];
}

const nodesByPattern = memoize(({ nodes }: Cluster) => groupBy(nodes, ({ span }) => placeKey(span)));

export function selectedNodes({ selections }: Analysis, selector: SelectorSyntax | WordSyntax): readonly Node[] {
  return (selections.get(selector)?.nodes ?? []).map(({ draft }) => draft.node);
}
