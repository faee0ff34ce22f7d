// Applies `amend` and `drop` to the declarations of included files, so that linking sees only ordinary declarations.
import { memoize } from "../../../support/memoize.ts";
import type { Report } from "../../catalog/value-type.ts";
import { diagnose, type Diagnostic, type Words } from "../../diagnostics/code.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import { didYouMean } from "../../diagnostics/wording.ts";
import type { DeclarationSyntax, FileSyntax, NodeSyntax } from "../../syntax/syntax.ts";
import { childrenOf } from "../../syntax/walk.ts";
import { partOf, type Source, type Span } from "../../text/source.ts";
import { amendInvalid, duplicateName } from "../codes.ts";
import { includedBy, type Includes } from "../includes.ts";
import { compileGlob, isGlob } from "../names/glob.ts";
import { nearestPattern } from "../names/nearest-pattern.ts";
import { diagnosePattern, expandPattern } from "../names/patterns.ts";
import { declarationAround, headOf, isDrop, subjectOf, titleOf } from "./heads.ts";
import { mergeDeclarations, selectorText } from "./merge.ts";
import {
  changedAsWhole,
  findDataDeclarations,
  forOtherData,
  hasData,
  type DeclarationChanges,
  type NodeChange,
  dropSelectorOf,
} from "./node-changes.ts";
import { messageOf } from "../../diagnostics/describe.ts";

/** A declaration and the changes to it. */
export interface History {
  /** The declaration, followed by each `amend` and `drop` in the order in which they apply. */
  readonly written: [DeclarationSyntax, ...DeclarationSyntax[]];
  /** Undefined if it was dropped. */
  result: DeclarationSyntax | undefined;
  /** For `node … from`: the changes to its nodes, which can be applied only once the data is read. */
  nodeChanges: NodeChange[];
}

/** Has an entry for each declaration that was changed or has `nodeChanges`, and for each valid `amend` and `drop`. */
export type Amendments = ReadonlyMap<DeclarationSyntax, Readonly<History>>;

/** By kind and name. A `node` declaration is listed under each of its names. */
type Index = Map<DeclarationSyntax["kind"], Map<string, Set<History>>>;

/** Applies the changes of a file after those of the files that it includes. */
export function findAmendments(files: readonly FileSyntax[], includes: Includes, report: Report): Amendments {
  const amendments = new Map<DeclarationSyntax, History>();
  if (!files.some(hasChanges)) return amendments;
  const declarationsIn = new Map(files.map(({ span, declarations }) => [span.source, declarations]));
  const index: Index = new Map();
  const withData = new Set<History>();
  const groups = groupNamesIn(files);
  for (const source of includes.keys()) {
    const declarations = declarationsIn.get(source) ?? [];
    for (const declaration of declarations) {
      if (declaration.modifier !== undefined) continue;
      const history: History = { written: [declaration], result: declaration, nodeChanges: [] };
      addTo(index, history);
      if (hasData(declaration)) withData.add(history);
    }
    for (const change of declarations.filter(({ modifier }) => modifier !== undefined)) {
      if (dropSelectorOf(change, groups) !== undefined) continue;
      const included = includedBy(includes)(source);
      const fromData = change.kind === "node" ? findDataDeclarations(change, withData, included) : [];
      const targets = findTargets(change, index, included, fromData, report);
      for (const history of targets) {
        apply(change, history, report);
        addTo(index, history);
        if (hasData(history.result)) withData.add(history);
        for (const declaration of history.written) amendments.set(declaration, history);
      }
      if (change.kind === "node") deferChange(change, fromData, targets.length > 0, amendments);
    }
  }
  return amendments;
}

function apply(change: DeclarationSyntax, history: History, report: Report): void {
  const original = latest(history);
  history.written.push(change);
  if (isDrop(change)) history.result = undefined;
  else if (hasData(change)) {
    // The block of a declaration has defaults for the entries, whereas that of an amendment overrides them.
    history.result = mergeDeclarations(original, { ...change, block: undefined }, report);
    history.nodeChanges = history.nodeChanges.flatMap((each) => forOtherData(each, change.span.source));
    // Its block and its `at` also override the earlier changes to single nodes.
    if (change.block !== undefined || change.addresses.length > 0)
      history.nodeChanges.push({ syntax: change, mustMatch: false });
  } else history.result = mergeDeclarations(original, change, report);
}

/** Leaves a change of single nodes to the declarations that may read them from data. */
function deferChange(
  change: NodeSyntax,
  fromData: readonly History[],
  isApplied: boolean,
  amendments: Map<DeclarationSyntax, History>,
): void {
  const [first] = fromData;
  if (first === undefined || (isApplied && !isDrop(change))) return;
  const nodeChange = { syntax: change, mustMatch: !isApplied, dropsInherited: isApplied };
  for (const history of fromData) {
    history.nodeChanges.push(nodeChange);
    amendments.set(history.written[0], history);
  }
  if (isApplied) return;
  amendments.set(change, {
    written: [first.written[0], change],
    result: isDrop(change) ? undefined : change,
    nodeChanges: [],
  });
}

/**
 * The order of declarations decides server IDs, and which instance of a daemon is the first. So an amended declaration
 * keeps its place, and the declarations that an amending file adds follow the inherited ones.
 */
export function applyAmendments(
  files: readonly FileSyntax[],
  includes: Includes,
  amendments: Amendments,
): readonly FileSyntax[] {
  if (!files.some(hasChanges)) return files;
  const resultOf = (declaration: DeclarationSyntax): DeclarationSyntax | undefined => {
    if (declaration.modifier !== undefined) return undefined;
    return amendments.has(declaration) ? amendments.get(declaration)?.result : declaration;
  };
  // A file that only changes nodes from its own data inherits nothing, and so keeps its place.
  const groups = groupNamesIn(files);
  const changesInherited = (
    declaration: DeclarationSyntax,
    _: number,
    siblings: readonly DeclarationSyntax[],
  ): boolean => {
    if (declaration.modifier === undefined) return false;
    // The order must not depend on which nodes a selector matches today.
    if (dropSelectorOf(declaration, groups) !== undefined) return !siblings.some(hasData);
    return amendments.get(declaration)?.written[0].span.source !== declaration.span.source;
  };
  const amending = new Map(
    files.filter(({ declarations }) => declarations.some(changesInherited)).map((file) => [file.span.source, file]),
  );
  const ordered = [
    ...files.filter(({ span }) => !amending.has(span.source)),
    ...[...includes.keys()].flatMap((source) => amending.get(source) ?? []),
  ];
  return ordered.map((file) => ({ ...file, declarations: file.declarations.flatMap((each) => resultOf(each) ?? []) }));
}

/** The declaration that the model refers to, for a declaration in the source. */
export function amended(declaration: DeclarationSyntax, amendments: Amendments): DeclarationSyntax {
  return amendments.get(declaration)?.result ?? declaration;
}

/** The changes to single nodes of `node … from`, given the declaration with its amendments applied. */
export function nodeChangesOf(declaration: NodeSyntax, amendments: Amendments): DeclarationChanges {
  const history = historiesByResult(amendments).get(declaration);
  return { changes: history?.nodeChanges ?? [], declaredIn: (history?.written[0] ?? declaration).span.source };
}

const historiesByResult = memoize(
  (amendments: Amendments) => new Map(Array.from(amendments.values(), (each) => [each.result, each])),
);

function groupNamesIn(files: readonly FileSyntax[]): ReadonlySet<string> {
  return new Set(
    files.flatMap(({ declarations }) =>
      declarations.flatMap((each) => (each.kind === "group" ? (each.name?.text ?? []) : [])),
    ),
  );
}

function hasChanges({ declarations }: FileSyntax): boolean {
  return declarations.some(({ modifier }) => modifier !== undefined);
}

/** The current declaration, or the `drop` that removed it. */
function latest({ result, written }: History): DeclarationSyntax {
  return result ?? written.at(-1) ?? written[0];
}

function addTo(index: Index, history: History): void {
  if (history.result === undefined) return;
  const byName = index.get(history.result.kind) ?? new Map<string, Set<History>>();
  index.set(history.result.kind, byName);
  for (const name of namesOf(history.result)) byName.set(name, (byName.get(name) ?? new Set<History>()).add(history));
}

/** The name is empty for `masters`, for unnamed agents, and for the cluster, whose amendment has a new name. */
function namesOf(declaration: DeclarationSyntax): readonly string[] {
  const name = declaration.kind === "cluster" ? "" : (subjectOf(declaration)?.text ?? "");
  const expansion = declaration.kind === "node" ? expandPattern(name) : undefined;
  return expansion !== undefined && "names" in expansion ? expansion.names : [name];
}

/** The declarations that a change applies to as a whole. Empty if an error was reported, or if it only concerns `fromData`. */
function findTargets(
  change: DeclarationSyntax,
  index: Index,
  included: ReadonlySet<Source>,
  fromData: readonly History[],
  report: Report,
): readonly History[] {
  if (change.kind === "node" && change.pattern !== undefined && change.hasError !== true) {
    const { text, span } = change.pattern;
    const expansion = expandPattern(text);
    if ("problem" in expansion) {
      report(diagnosePattern(text, expansion.problem, partOf(span, expansion.problem.start, expansion.problem.end)));
      return [];
    }
  }
  const byName = index.get(change.kind) ?? new Map<string, Set<History>>();
  const names = new Set(
    namesOf(change).flatMap((name) => (isGlob(name) ? [...byName.keys()].filter(compileGlob(name)) : name)),
  );
  const matching = [...new Set([...names].flatMap((name) => [...(byName.get(name) ?? [])]))];
  const named = change.kind === "node" ? changedAsWhole(change, matching, fromData) : matching;
  if (named.length === 0 && fromData.length > 0 && !isDrop(change)) return [];
  const isInherited = ({ result }: History): boolean => result !== undefined && included.has(result.span.source);
  const inherited = named.filter(isInherited);
  // Only their selectors distinguish several unnamed `agents` declarations.
  const selected = inherited.filter(
    ({ result }) =>
      result?.kind === "agents" &&
      change.kind === "agents" &&
      selectorText(result.selector) === selectorText(change.selector),
  );
  const targets = selected.length > 0 ? selected : inherited;

  const problem =
    malformed(change, selected.length > 0) ??
    (targets.length > 0 || fromData.length > 0
      ? mismatch(change, targets.map(latest), names)
      : notFound(change, named, [...new Set(byName.values().flatMap((all) => all))].filter(isInherited).map(latest)));
  if (problem === undefined) return targets;
  const related = named.slice(0, 3).map((history) => ({
    span: headOf(latest(history)),
    message: history.written.length > 1 ? "changed here" : "declared here",
  }));
  const span = subjectOf(change)?.span ?? headOf(change);
  if (change.hasError !== true && subjectOf(change)?.hasError !== true)
    report(diagnose(amendInvalid, span, problem, { related }));
  return [];
}

function malformed(change: DeclarationSyntax, isNamedBySelector: boolean): Words | undefined {
  if (change.kind === "include") {
    return { message: "an `include` can't be amended or dropped", help: "amend or drop the declarations in that file" };
  }
  if (!isDrop(change)) {
    if (!namesOf(change).some(isGlob) || hasData(change)) return undefined;
    return {
      message: "`amend` doesn't accept wildcards",
      help: "write a name or, for nodes, a pattern such as `zk[1..3]`",
    };
  }
  if (change.kind === "cluster") {
    return { message: "the cluster can't be dropped", help: "rename it with `amend cluster NAME`" };
  }
  const last = childrenOf(change).at(-1);
  if (last === change.modifier || last === subjectOf(change) || (isNamedBySelector && last?.kind === "selector"))
    return undefined;
  return {
    message: "`drop` removes a whole declaration, and takes only its keyword and name",
    help: `write \`drop ${titleOf(change)}\`, or change a part of it with \`amend\``,
  };
}

/** `others` have the right name, but can't be changed from this file. */
function notFound(
  change: DeclarationSyntax,
  others: readonly History[],
  inherited: readonly DeclarationSyntax[],
): Words & { readonly what?: string } {
  const title = change.kind === "cluster" ? "cluster" : titleOf(change);
  if (others.some(({ written }) => written.length > 1)) {
    const help =
      "combine the changes: a declaration can be changed again only by a file that includes the first change";
    return { message: `the declaration of \`${title}\` is already amended or dropped`, label: "second change", help };
  }
  const message = `no file that this file includes declares \`${title}\``;
  if (others.length > 0) {
    return { message, label: "not inherited", help: "edit the declaration itself, or include its file from this one" };
  }
  const name = subjectOf(change)?.text;
  // `client kafka as events` is named `events`.
  const renamed = inherited.find((each) => "target" in each && each.target?.text === name);
  if (renamed !== undefined) {
    const help = `use the name after \`as\`: \`${isDrop(change) ? "drop" : "amend"} ${titleOf(renamed)}\``;
    return { message, label: "declared under a different name", help };
  }
  const suggest = change.kind === "node" ? nearestPattern : nearest;
  const near = name === undefined ? undefined : suggest(name, inherited.flatMap(namesOf));
  const help = isDrop(change) ? undefined : "include the file that declares it; to add a declaration, remove `amend`";
  return { message, label: didYouMean(near, "not inherited"), help, nearest: near, what: change.kind };
}

function mismatch(
  change: DeclarationSyntax,
  targets: readonly DeclarationSyntax[],
  names: ReadonlySet<string>,
): Words | undefined {
  const title = titleOf(change);
  if (!isDrop(change) && targets.length > 1) {
    const help =
      change.kind === "agents"
        ? "repeat the selector of one of them after `on`"
        : `amend each of them, or write \`drop ${title}\` and a new declaration`;
    return { message: `\`${title}\` matches ${targets.length} declarations`, label: "ambiguous", help };
  }
  for (const target of targets) {
    if (
      "target" in change &&
      "target" in target &&
      change.name !== undefined &&
      change.target?.text !== target.target?.text
    ) {
      const message = `\`${title}\` is declared as \`${target.target?.text ?? ""}\`, not \`${change.target?.text ?? ""}\``;
      return { message, help: `to replace it, write \`drop ${title}\` and a new declaration` };
    }
    if (change.kind !== "node" || namesOf(target).every((name) => names.has(name))) continue;
    // Without addresses, a partial pattern is probably meant to change some of the nodes, not to remove the others.
    if (change.addresses.length > 0 || hasData(change)) continue;
    const help = `list the remaining nodes with \`amend node PATTERN at ADDRESSES\`, or write \`drop ${titleOf(target)}\` and new declarations`;
    return { message: `\`${title}\` is only a part of \`${titleOf(target)}\``, label: "part of a declaration", help };
  }
  return undefined;
}

/**
 * Suggests `amend` for a declaration that repeats one in an included file.
 * Also moves the error to the including file, if that was linked first. Returns other diagnostics unchanged.
 */
export function suggestAmend(diagnostic: Diagnostic, files: readonly FileSyntax[], includes: Includes): Diagnostic {
  const first = diagnostic.code.code === duplicateName.code ? diagnostic.related[0]?.span : undefined;
  if (first === undefined) return diagnostic;
  const isIncluded = (inner: Span, outer: Span): boolean => includedBy(includes)(outer.source).has(inner.source);
  const [span, included] = isIncluded(first, diagnostic.span) ? [diagnostic.span, first] : [first, diagnostic.span];
  if (!isIncluded(included, span)) return diagnostic;
  const [repeated, original] = [declarationAround(span, files), declarationAround(included, files)];
  if (repeated === undefined || repeated.kind !== original?.kind || repeated.modifier !== undefined) return diagnostic;
  // A cluster that amends another one needs its own name.
  const needsName = repeated.kind === "cluster" && titleOf(repeated) === titleOf(original);
  const help = needsName
    ? "to derive a cluster from the included one, write `amend cluster NAME` with a new name"
    : `to change the included declaration, write \`amend ${titleOf(repeated)}\``;
  const words = { message: messageOf(diagnostic), label: "already declared", help };
  const edits = [{ span: partOf(repeated.span, 0, 0), text: "amend " }];
  return diagnose(duplicateName, span, words, {
    related: [{ span: included, message: "first declared here" }],
    fix: needsName ? undefined : { title: "Amend the included declaration", edits },
  });
}
