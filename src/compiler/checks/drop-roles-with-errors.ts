// Removes the roles that errors affect, so that the other roles can be checked without cascading errors.
import type { Diagnostic } from "../diagnostics/code.ts";
import { nearest } from "../diagnostics/nearest.ts";
import type { Linked } from "../link/link.ts";
import { languageNames, languageSetting } from "../link/values/language-settings.ts";
import type { Cluster } from "../model/cluster.ts";
import {
  isRole,
  type BlockSyntax,
  type DeclarationSyntax,
  type FileSyntax,
  type RoleSyntax,
} from "../syntax/syntax.ts";
import type { DaemonTarget } from "../targets/target.ts";
import { inClusterFile, isWithin, lastBefore, type Span } from "../text/source.ts";
import { groupBy } from "../../support/group-by.ts";
import { amended } from "../link/amend/amendments.ts";
import { memoize } from "../../support/memoize.ts";

/** Returns the declaration at a span, with its amendments applied. */
type FindDeclaration = (span: Span) => DeclarationSyntax | undefined;

/**
 * The cluster without the roles that have errors, or that refer to declarations with errors. Undefined if an error could affect
 * every role. Errors in options do not remove a role: its members list these options as invalid, and checks treat them as set.
 */
export function dropRolesWithErrors(
  { cluster, errors, references, selections, amendments }: Linked,
  files: readonly FileSyntax[],
  syntaxErrors: readonly Diagnostic[],
): Cluster | undefined {
  if (cluster === undefined || syntaxErrors.length + errors.length === 0) return cluster;
  const findDeclaration = indexDeclarations(files, amendments);

  // 1. Find the declarations that contain an error or an invalid selector.
  const affected = findDeclarationsWithErrors(cluster, syntaxErrors, errors, findDeclaration);
  if (affected === undefined) return undefined;
  for (const [{ span }, { isValid }] of selections) {
    const declaration = isValid ? undefined : findDeclaration(span);
    if (declaration !== undefined) affected.add(declaration);
  }

  // 2. Add the declarations that depend on them, directly or not.
  if (addDependents(affected, cluster, references, findDeclaration) === "affects every role") return undefined;

  // 3. Remove the roles of all these declarations.
  return dropDeclarations(cluster, affected, findDeclaration);
}

/** Whether the model has all nodes, addresses, roles and clients in spite of the errors, because these are only in options. */
export function hasOnlyOptionErrors({ cluster, errors, amendments }: Linked, files: readonly FileSyntax[]): boolean {
  if (cluster === undefined) return false;
  if (errors.length === 0) return true;
  const findDeclaration = indexDeclarations(files, amendments);
  if (errors.some(({ span }) => findDeclaration(inClusterFile(span))?.kind === "node")) return false;
  return findDeclarationsWithErrors(cluster, [], errors, findDeclaration)?.size === 0;
}

function indexDeclarations(files: readonly FileSyntax[], amendments: Linked["amendments"]): FindDeclaration {
  const declarationsBySource = new Map(files.map(({ span, declarations }) => [span.source, declarations]));
  return ({ source, start }) => {
    // Text between two declarations belongs to the first.
    const written = lastBefore(start, declarationsBySource.get(source) ?? []);
    return written && amended(written, amendments);
  };
}

/** Undefined if an error can't be attributed to a declaration. */
function findDeclarationsWithErrors(
  cluster: Cluster,
  syntaxErrors: readonly Diagnostic[],
  linkErrors: readonly Diagnostic[],
  findDeclaration: FindDeclaration,
): Set<DeclarationSyntax> | undefined {
  const withErrors = new Set<DeclarationSyntax>();
  for (const error of [...syntaxErrors, ...linkErrors]) {
    const errorSpan = inClusterFile(error.span);
    const declaration = findDeclaration(errorSpan);
    // An amendment that matches nothing may have been meant for any declaration.
    if (declaration === undefined || declaration.modifier !== undefined) return undefined;
    // The parser recovers from a syntax error that has a fix as if the fix had been applied.
    const isRecovered = error.fix !== undefined && syntaxErrors.includes(error);
    if (isRecovered) continue;
    if (error.code.affects === "options" || isInOption(errorSpan, declaration, cluster)) continue;
    // Of two declarations with the same name, either may have been meant.
    for (const { span } of [error, ...error.related]) {
      const involved = findDeclaration(inClusterFile(span));
      if (involved !== undefined) withErrors.add(involved);
    }
  }
  return withErrors;
}

/** Adds to `affected` each declaration that refers to an affected one. */
function addDependents(
  affected: Set<DeclarationSyntax>,
  { ensembles }: Cluster,
  references: Linked["references"],
  findDeclaration: FindDeclaration,
): "affects every role" | "affects some roles" {
  const referencesByTarget = groupBy(references, ({ target }) => findDeclaration(target));
  // The loop also visits the declarations that it adds.
  for (const declaration of affected) {
    if (declaration.kind === "cluster" || declaration.kind === "include") return "affects every role";
    if (declaration.kind === "ensemble") {
      // Drop all ensembles, or URLs of a dropped ensemble would be compared with the servers of a different one.
      for (const { syntax } of ensembles) affected.add(syntax);
      // Its users can still be checked, unless it may be an alias, whose servers differ from those of the masters.
      const mayBeAlias = declaration.selector === undefined && declaration.block !== undefined;
      if (!mayBeAlias) continue;
    }
    for (const { span } of referencesByTarget.get(declaration) ?? []) {
      const dependent = findDeclaration(span);
      if (dependent !== undefined) affected.add(dependent);
    }
  }
  return "affects some roles";
}

/** Affected roles are removed. Affected clients stay, and are marked with `hasError`. */
function dropDeclarations(
  cluster: Cluster,
  affected: ReadonlySet<DeclarationSyntax>,
  findDeclaration: FindDeclaration,
): Cluster {
  const isUnaffected = ({ syntax }: { readonly syntax: RoleSyntax }): boolean => !affected.has(syntax);
  const { masters } = cluster;
  return {
    ...cluster,
    isPartial: true,
    ensembles: cluster.ensembles.filter(isUnaffected),
    masters: masters !== undefined && isUnaffected(masters) ? masters : undefined,
    agents: cluster.agents.filter(isUnaffected),
    frameworks: cluster.frameworks.filter(isUnaffected),
    roles: cluster.roles.filter(isUnaffected),
    clients: cluster.clients.map((client) => {
      const declaration = findDeclaration(client.span);
      return declaration !== undefined && affected.has(declaration) ? { ...client, hasError: true } : client;
    }),
  };
}

/** Whether an error affects only a role's options, or a node's address or custom settings. */
function isInOption(span: Span, declaration: DeclarationSyntax, { roles }: Cluster): boolean {
  if (declaration.kind === "node") {
    const { pattern, block } = declaration;
    const isInAddress =
      pattern !== undefined && span.start > pattern.span.end && span.start < (block?.span.start ?? Infinity);
    return isInAddress || isInSetting(declaration.block, span, (key) => languageSetting(key, "node") === undefined);
  }
  const target = roles.find(({ syntax }) => syntax === declaration)?.target;
  if (target === undefined || !isRole(declaration)) return false;
  return isInSetting(declaration.block, span, (key) => isOption(key, target));
}

/** An amended block has items from several files, which aren't in the order of their offsets. */
const itemsBySource = memoize(({ items }: BlockSyntax) =>
  groupBy(
    items.toSorted((left, right) => left.span.start - right.span.start),
    ({ span }) => span.source,
  ),
);

/** Whether a span is in a setting whose key is accepted, at any nesting depth. */
function isInSetting(block: BlockSyntax | undefined, span: Span, accepts: (key: string) => boolean): boolean {
  const item = block && lastBefore(span.start, itemsBySource(block).get(span.source) ?? []);
  if (item === undefined || !isWithin(span, item.span)) return false;
  if (item.kind === "narrowing") return isInSetting(item.block, span, accepts);
  return item.kind === "setting" && accepts(item.key.text);
}

/** Whether a key is, or is similar to, an option that only affects its own role. */
function isOption(key: string, { options, optionNames, role }: DaemonTarget): boolean {
  const meant = options.has(key) ? key : (nearest(key, [...optionNames, ...languageNames(role)]) ?? key);
  // Other roles depend on an ensemble's client port.
  if (meant === "clientPort") return false;
  return languageSetting(meant, role) === undefined || meant === "zk" || meant === "master";
}
