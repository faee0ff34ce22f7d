// Resolves the patterns, globs and groups of a selector to distinct nodes, in the order of its terms.
import { outOfRange } from "../../catalog/codes.ts";
import { diagnose } from "../../diagnostics/code.ts";
import { didYouMean } from "../../diagnostics/wording.ts";
import { maxReferences } from "../../../support/limits.ts";
import type { GroupSyntax, SelectorSyntax, WordSyntax } from "../../syntax/syntax.ts";
import { partOf, type Span } from "../../text/source.ts";
import { emptySelector, patternMalformed, referenceCycle, unknownName } from "../codes.ts";
import { joinNames } from "../names/collapse-ranges.ts";
import { type Findings, withoutQuotes } from "../names/findings.ts";
import { compileGlob, isGlob } from "../names/glob.ts";
import { nearestPattern } from "../names/nearest-pattern.ts";
import { diagnosePattern, expandPattern } from "../names/patterns.ts";
import type { NodeDraft, Nodes } from "./nodes.ts";

export interface SelectedNode {
  readonly draft: NodeDraft;
  readonly span: Span;
}

export interface Selection {
  /** Distinct nodes, in order of first occurrence. */
  readonly nodes: readonly SelectedNode[];
  /** False if an error was reported, in which case the intended nodes are unknown. */
  readonly isValid: boolean;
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

export function createSelectors(
  nodes: Nodes,
  groups: ReadonlyMap<string, GroupSyntax>,
  { report, note }: Findings,
): Selectors {
  const selections = new Map<SelectorSyntax | WordSyntax, Selection>();
  const resolvedGroups = new Map<string, Selection>();
  let suggestions = 0;

  /** `trail` is the stack of groups that are being resolved. */
  function select(selector: SelectorSyntax, stack: readonly string[] = []): Selection {
    const selection = combine(selector, selectTerms(selector.terms, stack), selectTerms(selector.except, stack));
    selections.set(selector, selection);
    return selection;
  }

  function combine({ terms, span }: SelectorSyntax, included: Selection, excluded: Selection): Selection {
    const out = new Set(excluded.nodes.map(({ draft }) => draft));
    const left = out.size === 0 ? included.nodes : included.nodes.filter(({ draft }) => !out.has(draft));
    const isValid = included.isValid && excluded.isValid;
    if (left.length > 0 || !isValid || terms.length === 0) return { nodes: left, isValid };
    report(
      diagnose(emptySelector, span, { message: "`except` removes every selected node", label: "selects no nodes" }),
    );
    return { nodes: left, isValid: false };
  }

  function selectTerms(terms: readonly WordSyntax[], stack: readonly string[]): Selection {
    const nodes = new Map<NodeDraft, SelectedNode>();
    let isValid = true;
    for (const term of terms) {
      const selection = selectTerm(term, stack);
      isValid &&= selection.isValid;
      for (const node of selection.nodes) if (!nodes.has(node.draft)) nodes.set(node.draft, node);
    }
    return { nodes: [...nodes.values()], isValid };
  }

  function selectTerm(term: WordSyntax, stack: readonly string[]): Selection {
    const expansion = term.hasError === true ? undefined : expandPattern(term.text);
    if (expansion === undefined || "problem" in expansion) {
      const { problem } = expansion ?? {};
      if (problem) report(diagnosePattern(term.text, problem, partOf(term.span, problem.start, problem.end)));
      selections.set(term, invalidSelection);
      return invalidSelection;
    }
    const selection = isGlob(term.text)
      ? selectGlobs(term, expansion.names)
      : selectNames(term, expansion.names, stack);
    selections.set(term, selection);
    return selection;
  }

  function selectGlobs(term: WordSyntax, patterns: readonly string[]): Selection {
    if (patterns.length > maxGlobs) {
      report(diagnose(patternMalformed, term.span, { pattern: term.text, fault: "too-many" }));
      return invalidSelection;
    }
    const globs = patterns.map(compileGlob);
    const drafts: NodeDraft[] = [];
    nodes.drafts.forEach((draft, name) => {
      if (globs.some((glob) => glob(name))) drafts.push(draft);
    });
    recordNodes(term, drafts);
    const isComplete = !patterns.some(nodes.matchesRejected);
    if (drafts.length === 0 && isComplete) {
      const message = `no node matches \`${term.text}\``;
      const near = suggestions++ < maxSuggestions ? nearestPattern(term.text, nodes.drafts.keys()) : undefined;
      const label = didYouMean(near, "no matching node");
      report(diagnose(emptySelector, term.span, { message, label, nearest: near, help: listNodesUnless(near) }));
    }
    return { nodes: drafts.map((draft) => ({ draft, span: term.span })), isValid: isComplete && drafts.length > 0 };
  }

  function selectNames(term: WordSyntax, names: readonly string[], stack: readonly string[]): Selection {
    const drafts: NodeDraft[] = [];
    const named: NodeDraft[] = [];
    const unknown: string[] = [];
    let isValid = true;
    for (const name of names) {
      const draft = nodes.drafts.get(name);
      if (draft !== undefined) {
        named.push(draft);
        drafts.push(draft);
      } else if (groups.has(name)) {
        const group = selectGroup(name, term, stack);
        isValid &&= group.isValid;
        for (const selected of group.nodes) drafts.push(selected.draft);
      } else {
        isValid = false;
        if (!nodes.isRejected(name)) unknown.push(name);
      }
    }
    recordNodes(term, named);
    if (unknown.length > 0) {
      const near = suggestions++ < maxSuggestions ? similarName(term.text) : undefined;
      report(
        diagnose(unknownName, term.span, {
          what: "node or group",
          names: unknown,
          nearest: near,
          advice: listNodesUnless(near),
        }),
      );
    }
    return { nodes: drafts.map((draft) => ({ draft, span: term.span })), isValid };
  }

  /** A suggestion says more than the list, and a long list says nothing. */
  function listNodesUnless(suggestion: string | undefined): string | undefined {
    if (suggestion !== undefined || suggestions > maxSuggestions || nodes.drafts.size === 0) return undefined;
    const names = joinNames([...nodes.drafts.keys()]);
    return names.length > 80 ? undefined : `the declared nodes are ${names}`;
  }

  function similarName(name: string): string | undefined {
    // Ansible's name for all hosts.
    if (name === "all") return "*";
    const [, stem, first, last] = /^(\D+)(\d+)(?:\.\.|-)\1?(\d+)$/.exec(name.slice(0, 256)) ?? [];
    if (nodes.drafts.has(`${stem}${first}`) && nodes.drafts.has(`${stem}${last}`)) return `${stem}[${first}..${last}]`;
    return nearestPattern(name, [...nodes.drafts.keys(), ...groups.keys()]);
  }

  function selectGroup(name: string, term: WordSyntax, stack: readonly string[]): Selection {
    const group = groups.get(name);
    if (group?.name !== undefined) note({ kind: "group", span: withoutQuotes(term.span), target: group.name.span });
    if (stack.includes(name)) {
      const path = [...stack.slice(stack.indexOf(name)), name];
      report(diagnose(referenceCycle, term.span, { what: "group", path }));
      return invalidSelection;
    }
    const known = resolvedGroups.get(name);
    if (known !== undefined) return known;
    if (stack.length >= maxReferences) {
      const data = {
        key: name,
        found: "nested too deeply",
        range: `nested at most ${maxReferences} levels deep`,
      };
      report(diagnose(outOfRange, term.span, data));
      return invalidSelection;
    }
    const selection = group?.selector === undefined ? invalidSelection : select(group.selector, [...stack, name]);
    resolvedGroups.set(name, selection);
    return selection;
  }

  function recordNodes(term: WordSyntax, drafts: readonly NodeDraft[]): void {
    const span = withoutQuotes(term.span);
    for (const target of new Set(drafts.map(({ node }) => node.span))) note({ kind: "node", span, target });
  }

  return {
    select,
    selectTerms: (terms) => selectTerms(terms, []),
    selections,
    namesGroup: (term) => groups.has(term.text),
  };
}

const invalidSelection: Selection = { nodes: [], isValid: false };
