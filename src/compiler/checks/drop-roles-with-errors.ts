// Removes the roles that errors affect, so that the other roles can be checked without cascading errors.
import type { Diagnostic } from "../diagnostics/code.ts";
import { nearest } from "../diagnostics/nearest.ts";
import type { Linked } from "../link/link.ts";
import { languageNames, languageSetting } from "../link/values/language-settings.ts";
import type { Cluster } from "../model/cluster.ts";
import {
  isRole,
  type BlockItemSyntax,
  type BlockSyntax,
  type DeclarationSyntax,
  type FileSyntax,
  type RoleSyntax,
} from "../syntax/syntax.ts";
import type { DaemonTarget } from "../targets/target.ts";
import { inClusterFile, isWithin, lastBefore, type Span } from "../text/source.ts";
import { groupBy } from "../../support/group-by.ts";
import { amended } from "../link/amend/amendments.ts";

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
  const withErrors = new Set<DeclarationSyntax>();
  const declarationsIn = new Map(files.map(({ span, declarations }) => [span.source, declarations]));
  // Text between two declarations belongs to the first.
  const declarationAt = ({ source, start }: Span): DeclarationSyntax | undefined => {
    const written = lastBefore(start, declarationsIn.get(source) ?? []);
    return written && amended(written, amendments);
  };
  for (const error of [...syntaxErrors, ...errors]) {
    const place = inClusterFile(error.span);
    const declaration = declarationAt(place);
    // An amendment that matches nothing may have been meant for any declaration.
    if (declaration === undefined || declaration.modifier !== undefined) return undefined;
    // The parser recovers from a syntax error that has a fix as if the fix had been applied.
    const isRecovered = error.fix !== undefined && syntaxErrors.includes(error);
    if (isRecovered || error.code.affects === "options" || isInOption(place, declaration, cluster)) continue;
    // Of two declarations with the same name, either may have been meant.
    for (const { span } of [error, ...error.related]) {
      const affected = declarationAt(inClusterFile(span));
      if (affected !== undefined) withErrors.add(affected);
    }
  }
  for (const [{ span }, { isValid }] of selections) {
    const declaration = isValid ? undefined : declarationAt(span);
    if (declaration !== undefined) withErrors.add(declaration);
  }
  const uses = groupBy(references, ({ target }) => declarationAt(target));
  // The loop also visits the declarations that it adds.
  for (const declaration of withErrors) {
    if (declaration.kind === "cluster" || declaration.kind === "include") return undefined;
    if (declaration.kind === "ensemble") {
      // Drop all ensembles, or URLs of a dropped ensemble would be compared with the servers of a different one.
      for (const { syntax } of cluster.ensembles) withErrors.add(syntax);
      // Its users can still be checked, unless it may be an alias, whose servers differ from those of the masters.
      if (declaration.selector !== undefined || declaration.block === undefined) continue;
    }
    for (const { span } of uses.get(declaration) ?? []) {
      const user = declarationAt(span);
      if (user !== undefined) withErrors.add(user);
    }
  }
  const hasNoErrors = ({ syntax }: { readonly syntax: RoleSyntax }): boolean => !withErrors.has(syntax);
  const { masters } = cluster;
  return {
    ...cluster,
    ensembles: cluster.ensembles.filter(hasNoErrors),
    masters: masters !== undefined && hasNoErrors(masters) ? masters : undefined,
    agents: cluster.agents.filter(hasNoErrors),
    frameworks: cluster.frameworks.filter(hasNoErrors),
    roles: cluster.roles.filter(hasNoErrors),
    clients: cluster.clients.map((client) => {
      const declaration = declarationAt(client.span);
      return declaration !== undefined && withErrors.has(declaration) ? { ...client, hasError: true } : client;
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
  return (
    target !== undefined && isRole(declaration) && isInSetting(declaration.block, span, (key) => isOption(key, target))
  );
}

/** Whether a span is in a setting whose key is accepted, at any nesting depth. */
function isInSetting(block: BlockSyntax | undefined, span: Span, accepts: (key: string) => boolean): boolean {
  const item: BlockItemSyntax | undefined = lastBefore(span.start, block?.items ?? []);
  if (item === undefined || !isWithin(span, item.span)) return false;
  if (item.kind === "narrowing") return isInSetting(item.block, span, accepts);
  return item.kind === "setting" && accepts(item.key.text);
}

/** Whether a key is, or is similar to, an option that only affects its own role. */
function isOption(key: string, { options, optionNames, role }: DaemonTarget): boolean {
  const meant = options.has(key) ? key : (nearest(key, [...optionNames, ...languageNames(role)]) ?? key);
  // Other roles depend on it.
  if (meant === "clientPort") return false;
  return languageSetting(meant, role) === undefined || meant === "zk" || meant === "master";
}
