// Matches `amend node` and `drop node` with the nodes that come from data. Each entry of the data counts as a declaration of its own.
//
// After `node * from json("hosts.json")`:
//
//     amend node * from json("staging.json")   changes the declaration, like any amendment
//     drop node *                              drops the declaration
//     amend node a3 { rack = b }               is kept as a `NodeChange`, until the data is read
//     drop node a*                             likewise
import { groupBy } from "../../../support/group-by.ts";
import type { Report } from "../../catalog/value-type.ts";
import { diagnose } from "../../diagnostics/code.ts";
import { didYouMean, formatList } from "../../diagnostics/wording.ts";
import type { DeclarationSyntax, NodeSyntax, SelectorSyntax } from "../../syntax/syntax.ts";
import type { Source } from "../../text/source.ts";
import { selectorUnmatched } from "../codes.ts";
import { compileGlob, isGlob } from "../names/glob.ts";
import { nearestPattern, isMisspelling } from "../names/nearest-pattern.ts";
import { expandPattern } from "../names/patterns.ts";
import { isDrop } from "./heads.ts";

export interface NodeChange {
  readonly syntax: NodeSyntax;
  /** Whether it is reported if the data lacks one of its nodes. */
  readonly mustMatch: boolean;
  /** Set once a `drop` has removed an inherited node. The nodes that its own file declares are then the replacements, and stay. */
  dropsInherited?: boolean;
}

/** The changes that may concern the nodes of one declaration, in the order in which they apply. */
export interface DeclarationChanges {
  readonly changes: readonly NodeChange[];
  readonly declaredIn: Source;
}

/** The names that each change has found in the data. */
export type MatchedChanges = Map<NodeChange, Set<string>>;

/** The names of the nodes that selectors drop, by the declaration with its amendments applied. */
export type DroppedNodes = ReadonlyMap<NodeSyntax, ReadonlySet<string>>;

/** The part of an amendment's history that is read here. */
interface Declared {
  readonly written: readonly [DeclarationSyntax, ...DeclarationSyntax[]];
  readonly result: DeclarationSyntax | undefined;
}

export function hasData(
  declaration: DeclarationSyntax | undefined,
): declaration is NodeSyntax & Required<Pick<NodeSyntax, "data">> {
  return declaration?.kind === "node" && declaration.data !== undefined;
}

/** The selector of a `drop node` that can be resolved only once the nodes exist: any but a single pattern. */
export function dropSelectorOf(
  change: DeclarationSyntax,
  groups: { has(name: string): boolean },
): SelectorSyntax | undefined {
  if (change.kind !== "node" || !isDrop(change)) return undefined;
  const { pattern, selector } = change;
  const isGroup = pattern !== undefined && groups.has(pattern.text);
  return isGroup ? { kind: "selector", terms: [pattern], except: [], span: pattern.span } : selector;
}

/** The names or globs of a declaration's pattern. Empty if it is invalid. */
export function expandNodePattern({ pattern }: NodeSyntax): readonly string[] {
  const expansion = pattern === undefined || pattern.hasError === true ? undefined : expandPattern(pattern.text);
  return expansion !== undefined && "names" in expansion ? expansion.names : [];
}

/** The declarations whose data may have the nodes of a change. No entry is edited by hand, so their own file can change them too. */
export function findDataDeclarations<History extends Declared>(
  change: NodeSyntax,
  all: ReadonlySet<History>,
  included: ReadonlySet<Source>,
): readonly History[] {
  if (hasData(change) || expandNodePattern(change).length === 0) return [];
  return [...all].filter(({ written: [{ span }], result }) => {
    return result !== undefined && (span.source === change.span.source || included.has(span.source));
  });
}

/**
 * What remains of a change once `file` replaces the data. Production's `drop node a4` is about production's host, even if staging has
 * an a4 too. A wildcard is a rule for any data, but may match nothing in it.
 */
export function forOtherData(change: NodeChange, file: Source): readonly NodeChange[] {
  if (change.syntax.span.source === file) return [change];
  return expandNodePattern(change.syntax).some(isGlob) ? [{ ...change, mustMatch: false }] : [];
}

/** Of the declarations whose pattern matches that of a change, those that it doesn't change node by node. */
export function changedAsWhole<History extends Declared>(
  change: NodeSyntax,
  matching: readonly History[],
  fromData: readonly History[],
): readonly History[] {
  const text = change.pattern?.text;
  const isRepeated = ({ result }: History): boolean => hasData(result) && result.pattern?.text === text;
  if (isDrop(change)) return matching.filter((each) => !fromData.includes(each) || isRepeated(each) || text === "*");
  // In `amend node *`, the `*` names the declaration that has this pattern, and no others.
  const named = matching.some(isRepeated) ? matching.filter(isRepeated) : matching;
  return named.filter((each) => !fromData.includes(each));
}

/**
 * Returns a function that gives the amendments of a node, and records them in `matched`. Inherited declarations must be matched
 * first, as `applyAmendments` orders them.
 */
export function createChangeMatcher(
  { changes, declaredIn }: DeclarationChanges,
  matched: MatchedChanges,
): (name: string) => readonly NodeSyntax[] | "dropped" {
  const isInherited = ({ syntax }: NodeChange): boolean => syntax.span.source !== declaredIn;
  const applicable = changes.filter((change) => isInherited(change) || change.dropsInherited !== true);
  for (const change of applicable) matched.set(change, matched.get(change) ?? new Set());
  const changesOf = indexChanges(applicable);
  return (name) => {
    const own = changesOf(name);
    for (const change of own) {
      matched.get(change)?.add(name);
      if (!isDrop(change.syntax)) continue;
      change.dropsInherited ||= isInherited(change);
      return "dropped";
    }
    return own.map(({ syntax }) => syntax);
  };
}

/** Returns the changes of a node, in the order in which they apply. */
function indexChanges(changes: readonly NodeChange[]): (name: string) => readonly NodeChange[] {
  const terms = changes.flatMap((change, order) =>
    expandNodePattern(change.syntax).map((text) => ({ text, change, order })),
  );
  const byName = groupBy(terms, ({ text }) => text);
  const globs = terms.filter(({ text }) => isGlob(text)).map((term) => ({ ...term, matches: compileGlob(term.text) }));
  return (name) => {
    if (terms.length === 0) return [];
    const own = [...(byName.get(name) ?? []), ...globs.filter(({ matches }) => matches(name))];
    return [...new Set(own.sort((left, right) => left.order - right.order).map(({ change }) => change))];
  };
}

/** Each suggestion compares a name with all nodes, so only the first changes without a match get one. */
const maxSuggestions = 100;

export function reportUnmatchedChanges(
  matched: MatchedChanges,
  nodes: ReadonlyMap<string, unknown>,
  report: Report,
): void {
  let count = 0;
  for (const [{ syntax, mustMatch }, found] of matched) {
    const missing = expandNodePattern(syntax).filter((name) => (isGlob(name) ? found.size === 0 : !found.has(name)));
    if (!mustMatch || missing.length === 0 || syntax.pattern === undefined) continue;
    const near = ++count > maxSuggestions ? undefined : nearestPattern(syntax.pattern.text, nodes.keys());
    if (isDrop(syntax) && !isMisspelling(syntax.pattern.text, near)) continue;
    const words = {
      message: `neither an included file nor the data of a \`node\` declaration has ${formatList(missing.map((name) => `\`${name}\``))}`,
      label: didYouMean(near, "no such node"),
      help: `if the host is gone or already dropped, remove it from this \`${syntax.modifier?.text}\``,
      nearest: near,
    };
    report(diagnose(selectorUnmatched, syntax.pattern.span, words));
  }
}
