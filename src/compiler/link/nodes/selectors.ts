// Resolves the patterns, globs, labels and groups of a selector to distinct nodes, in the order of its terms.
import { outOfRange } from "../../catalog/codes.ts";
import { diagnose } from "../../diagnostics/code.ts";
import { didYouMean } from "../../diagnostics/wording.ts";
import { maxReferences } from "../../../support/limits.ts";
import { excerpt } from "../../syntax/problem.ts";
import type { GroupSyntax, SelectorSyntax, WordSyntax } from "../../syntax/syntax.ts";
import { partOf, spanText, type Span } from "../../text/source.ts";
import { emptySelector, patternMalformed, referenceCycle, selectorAmbiguous, unknownName } from "../codes.ts";
import { joinNames } from "../names/collapse-ranges.ts";
import { type Findings, withoutQuotes } from "../names/findings.ts";
import { compileGlob, isGlob } from "../names/glob.ts";
import { nearestPattern } from "../names/nearest-pattern.ts";
import { diagnosePattern, expandPattern } from "../names/patterns.ts";
import type { Resolver } from "../values/resolve.ts";
import { createLabelSelectors, type LabelSelectors } from "./label-selectors.ts";
import type { NodeDraft, Nodes } from "./nodes.ts";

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
}

export interface Selectors {
  select(selector: SelectorSyntax): Selection;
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

export function createSelectors(
  nodes: Nodes,
  groups: ReadonlyMap<string, GroupSyntax>,
  resolver: Resolver,
  { report, note }: Findings,
): Selectors {
  const context: Context = {
    nodes,
    groups,
    labels: createLabelSelectors(nodes, { resolver, report }),
    report,
    note,
    selections: new Map(),
    resolvedGroups: new Map(),
    unmatchedCount: 0,
  };
  return {
    select: (selector) => select(selector, [], context),
    selectTerms: (terms) => selectTerms(terms, [], context),
    selections: context.selections,
    namesGroup: (term) => groups.has(term.text),
  };
}

/** Whether a term also selects nodes that are added later. */
export function isOpenEnded({ text, label }: WordSyntax): boolean {
  return label !== undefined || isGlob(text);
}

function select(selector: SelectorSyntax, stack: GroupStack, context: Context): Selection {
  const included = selectTerms(selector.terms, stack, context);
  const excluded = selectTerms(selector.except, stack, context);
  const remaining = applyExcept(selector, included, excluded, context);
  const selection = { ...remaining, dependsOnData: included.dependsOnData === true || excluded.dependsOnData === true };
  reportSecondCondition(selector.terms, context);
  context.selections.set(selector, selection);
  return selection;
}

function applyExcept(
  { terms, span }: SelectorSyntax,
  included: Selection,
  excluded: Selection,
  { report }: Context,
): Selection {
  const excludedDrafts = new Set(excluded.nodes.map(({ draft }) => draft));
  const nodes =
    excludedDrafts.size === 0 ? included.nodes : included.nodes.filter(({ draft }) => !excludedDrafts.has(draft));
  const isValid = included.isValid && excluded.isValid;
  // If a term is invalid or missing, `except` isn't the cause of an empty result.
  const removesAll = nodes.length === 0 && isValid && terms.length > 0;
  if (!removesAll) return { nodes, isValid };
  report(diagnose(emptySelector, span, { message: "`except` removes every selected node", label: "selects no nodes" }));
  return { nodes, isValid: false };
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
  let [isValid, dependsOnData] = [true, false];
  for (const term of terms) {
    const selection = selectTerm(term, stack, context);
    context.selections.set(term, selection);
    isValid &&= selection.isValid;
    dependsOnData ||=
      selection.dependsOnData === true || selection.nodes.some(({ draft }) => draft.entry !== undefined);
    for (const node of selection.nodes) if (!selected.has(node.draft)) selected.set(node.draft, node);
  }
  return { nodes: [...selected.values()], isValid, dependsOnData };
}

function selectTerm(term: WordSyntax, stack: GroupStack, context: Context): Selection {
  // A syntax error was reported.
  if (term.hasError === true) return invalidSelection;
  if (term.label !== undefined) {
    const { drafts, isValid, dependsOnData } = context.labels.match(term.label);
    recordReferences(term, drafts, context);
    return { nodes: drafts.map((draft) => ({ draft, span: term.span })), isValid, dependsOnData };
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
  if (drafts.length === 0 && isComplete) reportUnmatchedGlob(term, context);
  const selected = drafts.map((draft) => ({ draft, span: term.span, wildcard: term.span }));
  return { nodes: selected, isValid: isComplete && drafts.length > 0 };
}

/** Each name is a node or, failing that, a group. */
function selectNames(term: WordSyntax, names: readonly string[], stack: GroupStack, context: Context): Selection {
  const { nodes, groups } = context;
  const selected: SelectedNode[] = [];
  const namedDirectly: NodeDraft[] = [];
  const unknownNames: string[] = [];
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
      for (const node of group.nodes) selected.push({ ...node, span: term.span });
    } else {
      isValid = false;
      // A node whose declaration was rejected already has an error.
      if (!nodes.isRejected(name)) unknownNames.push(name);
    }
  }
  recordReferences(term, namedDirectly, context);
  if (unknownNames.length > 0) reportUnknownNames(term, unknownNames, context);
  return { nodes: selected, isValid, dependsOnData };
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

function reportUnmatchedGlob({ text, span }: WordSyntax, context: Context): void {
  const { suggestion, advice } = suggestRemedy(() => nearestPattern(text, context.nodes.drafts.keys()), context);
  const label = didYouMean(suggestion, "no matching node");
  const words = { message: `no node matches \`${text}\``, label, nearest: suggestion, help: advice };
  context.report(diagnose(emptySelector, span, words));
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
