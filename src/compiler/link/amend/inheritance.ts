// Decides which files a cluster inherits, and whether they describe a cluster of their own.
import type { DeclarationSyntax, FileSyntax } from "../../syntax/syntax.ts";
import type { Source } from "../../text/source.ts";
import { includedBy, type FoundFile, type Includes } from "../includes.ts";
import type { Amendments } from "./amendments.ts";

export interface Inheritance {
  /** The files that other clusters depend on, so that a problem of this cluster must not be fixed in them. */
  readonly sources: ReadonlySet<Source>;
  /** The main file of the cluster that this one is derived from. Undefined if the inherited files are only a template. */
  readonly base: FoundFile | undefined;
  /** Where a diagnostic is reported if it belongs to no particular amendment. It is `amend cluster`, if there is one. */
  readonly anchor: DeclarationSyntax;
}

/**
 * Suppose that staging.mesos includes prod.mesos, and has `amend cluster staging { }`. Then `sources` has prod.mesos and the
 * files that it includes. `base` is prod.mesos too, provided that it declares a cluster and nodes.
 *
 * Undefined unless the cluster changes a declaration of a file that it includes.
 */
export function inheritanceOf(
  files: readonly FileSyntax[],
  includes: Includes,
  amendments: Amendments,
): Inheritance | undefined {
  if (amendments.size === 0) return undefined;
  const treeOf = includedBy(includes);
  const contains = ({ source }: FoundFile, other: Source): boolean => source === other || treeOf(source).has(other);
  // `amendments` maps a declaration, and each `amend` and `drop` of it, to one shared history, whose `written` lists them in
  // order. The last entry is the final change, and the one before it is what that change inherits. `parent` is the smallest
  // included file that leads to the inherited entry.
  const changed = [...new Set(amendments.values())].filter(({ written }) => written.length > 1);
  const changes = changed.flatMap(({ written }) => {
    const [previous, change] = written.slice(-2) as [DeclarationSyntax, DeclarationSyntax];
    const parents = (includes.get(change.span.source) ?? []).filter((file) => contains(file, previous.span.source));
    const [parent] = parents.sort((left, right) => treeOf(left.source).size - treeOf(right.source).size);
    return parent === undefined ? [] : [{ change, parent }];
  });
  const parents = new Set(changes.map(({ parent }) => parent.source));
  const sources = new Set([...parents].flatMap((source) => [source, ...treeOf(source)]));
  // A change inside an inherited file is that file's own amendment, and not one of this cluster.
  const own = changes.filter(({ change }) => !sources.has(change.span.source));
  const first = own.find(({ change }) => change.kind === "cluster") ?? own[0];
  if (first === undefined) return undefined;
  const declares = (parent: FoundFile, wanted: DeclarationSyntax["kind"]): boolean =>
    files.some(
      ({ span, declarations }) => contains(parent, span.source) && declarations.some(({ kind }) => kind === wanted),
    );
  const candidates = new Set([first, ...own].map(({ parent }) => parent));
  const base = [...candidates].find((parent) => declares(parent, "cluster") && declares(parent, "node"));
  return { sources, base, anchor: first.change };
}
