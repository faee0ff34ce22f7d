// Resolves the patterns, globs, labels and groups of a selector to distinct nodes, in the order of its terms.
import { outOfRange } from "../../catalog/codes.ts";
import { diagnose } from "../../diagnostics/code.ts";
import { didYouMean } from "../../diagnostics/wording.ts";
import { maxReferences } from "../../../support/limits.ts";
import { excerpt } from "../../syntax/problem.ts";
import type { GroupSyntax, SelectorSyntax, WordSyntax } from "../../syntax/syntax.ts";
import { partOf, spanText, type Span } from "../../text/source.ts";
import {
  emptySelector,
  patternMalformed,
  referenceCycle,
  selectorAmbiguous,
  unknownName,
  selectorUnmatched,
} from "../codes.ts";
import { joinNames } from "../names/collapse-ranges.ts";
import { type Findings, withoutQuotes } from "../names/findings.ts";
import { compileGlob, isGlob } from "../names/glob.ts";
import { nearestPattern, isMisspelling } from "../names/nearest-pattern.ts";
import { diagnosePattern, expandPattern } from "../names/patterns.ts";
import type { Resolver } from "../values/resolve.ts";
import { createLabelSelectors, type LabelSelectors, type Unmatched } from "./label-selectors.ts";
import type { NodeDraft, Nodes } from "./nodes.ts";
import { firstOfEach } from "../../../support/group-by.ts";

export interface SelectedNode {
  readonly draft: NodeDraft;
  /** The first term that selects the node. */
  readonly span: Span;
  /** The wildcard that matched the node: that term, or a term of the group that it names. */
  readonly wildcard?: Span | undefined;
}

export interface Selection {
  /** Distinct nodes, in order of first occurrence. */
  readonly nodes: readonly SelectedNode[];
  /** False if an error was reported, in which case the intended nodes are unknown. */
  readonly isValid: boolean;
  /** Whether a change to a JSON file can change the nodes, or their order. */
  readonly dependsOnData?: boolean;
  /** The terms without a match. Whether they are errors depends on what the selection is for. */
  readonly unmatched?: readonly Unmatched[];
}

/** Only a `role` must have nodes. A `drop` excludes the nodes that it selects. */
type Purpose = "role" | "part" | "drop";

export interface Selectors {
  select(selector: SelectorSyntax, purpose?: Purpose): Selection;
  selectTerms(terms: readonly WordSyntax[]): Selection;
  /** The result for every selector and term so far. */
  readonly selections: ReadonlyMap<SelectorSyntax | WordSyntax, Selection>;
  namesGroup(term: WordSyntax): boolean;
}

/** A glob with brackets expands to several globs, each matched against all nodes. */
const maxGlobs = 1000;

/** Each suggestion compares a name with all declared names, so only the first unknown names get one. */
const maxSuggestions = 100;

/** The help omits a longer list of nodes. In characters. */
const maxListLength = 80;

const invalidSelection: Selection = { nodes: [], isValid: false };

/** State that is shared by all selectors in a cluster file. */
interface Context extends Pick<Findings, "report" | "note"> {
  readonly nodes: Nodes;
  readonly groups: ReadonlyMap<string, GroupSyntax>;
  readonly labels: LabelSelectors;
  readonly selections: Map<SelectorSyntax | WordSyntax, Selection>;
  /** Each group is resolved once, on first use. */
  readonly resolvedGroups: Map<string, Selection>;
  /** How often a term has failed to match so far; see `maxSuggestions`. */
  unmatchedCount: number;
}

/** The names of the groups that are being resolved, outermost first. */
type GroupStack = readonly string[];

/** `earlier` has resolved the selectors that drop nodes. Its results are kept for the editor. */
export function createSelectors(
  nodes: Nodes,
  groups: ReadonlyMap<string, GroupSyntax>,
  resolver: Resolver,
  { report, note }: Findings,
  earlier?: Selectors,
): Selectors {
  const context: Context = {
    nodes,
    groups,
    labels: createLabelSelectors(nodes, { resolver, report }),
    report,
    note,
    selections: new Map(earlier?.selections),
    resolvedGroups: new Map(),
    unmatchedCount: 0,
  };
  return {
    select: (selector, purpose = "part") => conclude(select(selector, [], context), purpose, context),
    selectTerms: (terms) => conclude(selectTerms(terms, [], context), "part", context),
    selections: context.selections,
    namesGroup: (term) => groups.has(term.text),
  };
}

/** Whether a term also selects nodes that are added later. */
export function isOpenEnded({ text, label }: WordSyntax): boolean {
  return label !== undefined || isGlob(text);
}

/** Reports the terms without a match. */
function conclude(selection: Selection, purpose: Purpose, { report, selections }: Context): Selection {
  const { nodes, isValid, unmatched = [] } = selection;
  const isFatal = purpose === "role" && nodes.length === 0 && isValid;
  for (const each of unmatched) {
    const isExclusion = each.isExcluded === true || purpose === "drop";
    if (isExclusion ? each.isMisspelled : !isFatal) report(each.diagnose(selectorUnmatched));
    else if (!isExclusion) {
      report(each.diagnose(emptySelector));
      if (each.term !== undefined) selections.set(each.term, invalidSelection);
    }
  }
  return isFatal ? { ...selection, isValid: false } : selection;
}

function select(selector: SelectorSyntax, stack: GroupStack, context: Context): Selection {
  const included = selectTerms(selector.terms, stack, context);
  const excluded = selectTerms(selector.except, stack, context);
  const remaining = applyExcept(selector, included, excluded);
  const selection = { ...remaining, dependsOnData: included.dependsOnData === true || excluded.dependsOnData === true };
  reportSecondCondition(selector.terms, context);
  context.selections.set(selector, selection);
  return selection;
}

function applyExcept({ span }: SelectorSyntax, included: Selection, excluded: Selection): Selection {
  const excludedDrafts = new Set(excluded.nodes.map(({ draft }) => draft));
  const nodes =
    excludedDrafts.size === 0 ? included.nodes : included.nodes.filter(({ draft }) => !excludedDrafts.has(draft));
  const isValid = included.isValid && excluded.isValid;
  const unmatched = [
    ...(included.unmatched ?? []),
    ...(excluded.unmatched ?? []).map((each) => ({ ...each, isExcluded: each.isExcluded !== true })),
  ];
  if (nodes.length === 0 && included.nodes.length > 0 && isValid) {
    const words = { message: "`except` removes every selected node", label: "selects no nodes" };
    unmatched.push({ isMisspelled: false, diagnose: (code) => diagnose(code, span, words) });
  }
  return { nodes, isValid, unmatched };
}

/** `role = agent, rack = a` is a union. If some node matches both terms, the user may have meant only such nodes. */
function reportSecondCondition(terms: readonly WordSyntax[], { selections, report }: Context): void {
  if (terms.length < 2 || terms.every(({ label }) => label === undefined)) return;
  const firstTerms = new Map<NodeDraft, WordSyntax>();
  for (const term of terms.filter(isOpenEnded)) {
    for (const { draft } of selections.get(term)?.nodes ?? []) {
      const first = firstTerms.get(draft) ?? term;
      firstTerms.set(draft, first);
      if (first.label?.key.text === term.label?.key.text) continue;
      const message = `\`${excerpt(first.text)}, ${excerpt(term.text)}\` selects the nodes that match either term, not only those that match both`;
      const help = `for the nodes that match both, put \`on ${excerpt(spanText(term.span))} { … }\` in the block, or leave out the others with \`except\``;
      return report(diagnose(selectorAmbiguous, term.span, { message, label: "adds nodes", help }));
    }
  }
}

/** The union of the terms. Continues after an invalid term, so that all errors are reported. */
function selectTerms(terms: readonly WordSyntax[], stack: GroupStack, context: Context): Selection {
  const selected = new Map<NodeDraft, SelectedNode>();
  const unmatched = new Set<Unmatched>();
  let [isValid, dependsOnData] = [true, false];
  for (const term of terms) {
    const selection = selectTerm(term, stack, context);
    context.selections.set(term, selection);
    isValid &&= selection.isValid;
    for (const each of selection.unmatched ?? []) unmatched.add(each);
    // A host that matches the term can return.
    dependsOnData ||= selection.nodes.length === 0 && context.nodes.hasData;
    dependsOnData ||=
      selection.dependsOnData === true || selection.nodes.some(({ draft }) => draft.entry !== undefined);
    for (const node of selection.nodes) if (!selected.has(node.draft)) selected.set(node.draft, node);
  }
  // Groups can refer to each other many times. A term counts as excluded only if it is so everywhere.
  const sorted = [...unmatched].sort(
    (left, right) => Number(left.isExcluded === true) - Number(right.isExcluded === true),
  );
  const distinct = firstOfEach(sorted, (each) => each.diagnose);
  return { nodes: [...selected.values()], isValid, dependsOnData, unmatched: distinct };
}

function selectTerm(term: WordSyntax, stack: GroupStack, context: Context): Selection {
  // A syntax error was reported.
  if (term.hasError === true) return invalidSelection;
  if (term.label !== undefined) {
    const { drafts, isValid, dependsOnData, unmatched } = context.labels.match(term.label);
    recordReferences(term, drafts, context);
    const nodes = drafts.map((draft) => ({ draft, span: term.span }));
    return { nodes, isValid, dependsOnData, unmatched: unmatched === undefined ? [] : [{ term, ...unmatched }] };
  }
  // Brackets are expanded first, because a glob can have them too.
  const expansion = expandPattern(term.text);
  if ("problem" in expansion) {
    const { problem } = expansion;
    context.report(diagnosePattern(term.text, problem, partOf(term.span, problem.start, problem.end)));
    return invalidSelection;
  }
  if (isGlob(term.text)) return selectGlobs(term, expansion.names, context);
  return selectNames(term, expansion.names, stack, context);
}

/** Globs match only nodes, not groups. */
function selectGlobs(term: WordSyntax, patterns: readonly string[], context: Context): Selection {
  const { nodes, report } = context;
  if (patterns.length > maxGlobs) {
    report(diagnose(patternMalformed, term.span, { pattern: term.text, fault: "too-many" }));
    return invalidSelection;
  }
  const globs = patterns.map(compileGlob);
  const drafts: NodeDraft[] = [];
  nodes.drafts.forEach((draft, name) => {
    if (globs.some((glob) => glob(name))) drafts.push(draft);
  });
  recordReferences(term, drafts, context);
  // A node whose declaration was rejected is absent from the result, and already has an error.
  const isComplete = !patterns.some(nodes.matchesRejected);
  const unmatched = drafts.length === 0 && isComplete ? [describeUnmatched(term, [term.text], context)] : [];
  const selected = drafts.map((draft) => ({ draft, span: term.span, wildcard: term.span }));
  return { nodes: selected, isValid: isComplete, unmatched };
}

/** Each name is a node or, failing that, a group. */
function selectNames(term: WordSyntax, names: readonly string[], stack: GroupStack, context: Context): Selection {
  const { nodes, groups } = context;
  const selected: SelectedNode[] = [];
  const namedDirectly: NodeDraft[] = [];
  const unknownNames: string[] = [];
  const unmatched: Unmatched[] = [];
  let [isValid, dependsOnData] = [true, false];
  for (const name of names) {
    const draft = nodes.drafts.get(name);
    if (draft !== undefined) {
      namedDirectly.push(draft);
      selected.push({ draft, span: term.span });
    } else if (groups.has(name)) {
      const group = selectGroup(name, term, stack, context);
      isValid &&= group.isValid;
      dependsOnData ||= group.dependsOnData === true;
      for (const each of group.unmatched ?? []) unmatched.push(each);
      for (const node of group.nodes) selected.push({ ...node, span: term.span });
    } else if (nodes.isRejected(name)) {
      // Its declaration already has an error.
      isValid = false;
    } else unknownNames.push(name);
  }
  recordReferences(term, namedDirectly, context);
  // Without data, a name can't come and go.
  if (unknownNames.length > 0 && nodes.hasData) unmatched.push(describeUnmatched(term, unknownNames, context));
  else if (unknownNames.length > 0) {
    reportUnknownNames(term, unknownNames, context);
    isValid = false;
  }
  return { nodes: selected, isValid, dependsOnData, unmatched };
}

function selectGroup(name: string, term: WordSyntax, stack: GroupStack, context: Context): Selection {
  const { groups, resolvedGroups, report, note } = context;
  const group = groups.get(name);
  // The reference is recorded first, because it also counts if the group is cached or part of a cycle.
  if (group?.name !== undefined) note({ kind: "group", span: withoutQuotes(term.span), target: group.name.span });
  if (stack.includes(name)) {
    const path = [...stack.slice(stack.indexOf(name)), name];
    report(diagnose(referenceCycle, term.span, { what: "group", path }));
    return invalidSelection;
  }
  const cached = resolvedGroups.get(name);
  if (cached !== undefined) return cached;
  if (stack.length >= maxReferences) {
    const data = { key: name, found: "nested too deeply", range: `nested at most ${maxReferences} levels deep` };
    report(diagnose(outOfRange, term.span, data));
    return invalidSelection;
  }
  const selection =
    group?.selector === undefined ? invalidSelection : select(group.selector, [...stack, name], context);
  resolvedGroups.set(name, selection);
  return selection;
}

/** Records one reference for each declaration, however many of its nodes the term selects. */
function recordReferences(term: WordSyntax, drafts: readonly NodeDraft[], { note }: Context): void {
  const span = withoutQuotes(term.span);
  for (const target of new Set(drafts.map(({ node }) => node.span))) note({ kind: "node", span, target });
}

/** `names` are the parts of the term that match nothing. */
function describeUnmatched(term: WordSyntax, names: readonly string[], context: Context): Unmatched {
  const { text, span } = term;
  const findSimilar = (): string | undefined =>
    isGlob(text) ? nearestPattern(text, context.nodes.drafts.keys()) : findSimilarName(text, context);
  const { suggestion, advice } = suggestRemedy(findSimilar, context);
  const label = didYouMean(suggestion, "no matching node");
  const words = {
    message: `no node matches \`${isGlob(text) ? text : joinNames(names)}\``,
    label,
    nearest: suggestion,
    help: advice,
  };
  return { term, isMisspelled: isMisspelling(text, suggestion), diagnose: (code) => diagnose(code, span, words) };
}

function reportUnknownNames({ text, span }: WordSyntax, names: readonly string[], context: Context): void {
  const { suggestion, advice } = suggestRemedy(() => findSimilarName(text, context), context);
  context.report(diagnose(unknownName, span, { what: "node or group", names, nearest: suggestion, advice }));
}

/** For a term that matches nothing: a similar term or, if there is none, the list of nodes. */
function suggestRemedy(
  findSimilar: () => string | undefined,
  context: Context,
): { readonly suggestion?: string; readonly advice?: string } {
  context.unmatchedCount += 1;
  if (context.unmatchedCount > maxSuggestions) return {};
  const suggestion = findSimilar();
  if (suggestion !== undefined) return { suggestion };
  const { drafts } = context.nodes;
  if (drafts.size === 0) return {};
  const names = joinNames([...drafts.keys()]);
  return names.length > maxListLength ? {} : { advice: `the declared nodes are ${names}` };
}

function findSimilarName(name: string, { nodes: { drafts }, groups, labels }: Context): string | undefined {
  // Ansible's name for all hosts.
  if (name === "all") return "*";
  // A range without brackets, such as `m1..3` or `m1-m3`.
  const [, stem, first, last] = /^(\D+)(\d+)(?:\.\.|-)\1?(\d+)$/.exec(name.slice(0, 256)) ?? [];
  if (drafts.has(`${stem}${first}`) && drafts.has(`${stem}${last}`)) return `${stem}[${first}..${last}]`;
  return labels.termFor(name) ?? nearestPattern(name, [...drafts.keys(), ...groups.keys()]);
}
