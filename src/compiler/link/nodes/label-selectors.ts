// Finds the nodes that have a label's value, for a term such as `rack = a`.
import { maskPasswords } from "../../../support/plain-passwords.ts";
import { plainText } from "../../catalog/datum.ts";
import { rejectValue } from "../../catalog/types/text.ts";
import { diagnose, replaceText, type Diagnostic } from "../../diagnostics/code.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import { isPasswordKey } from "../../diagnostics/source-passwords.ts";
import { didYouMean, formatList } from "../../diagnostics/wording.ts";
import type { NodeSetting } from "../../model/cluster.ts";
import { excerpt } from "../../syntax/problem.ts";
import type { LabelSyntax, WordSyntax } from "../../syntax/syntax.ts";
import type { emptySelector } from "../codes.ts";
import { compareNames } from "../names/collapse-ranges.ts";
import { invalid } from "../values/node-view.ts";
import type { NodeContext } from "./node-blocks.ts";
import { viewOf, type NodeDraft, type Nodes } from "./nodes.ts";
import { asSeen } from "../../text/decode.ts";
import { isMisspelling } from "../names/nearest-pattern.ts";

/** A part of a selector that matches no node. */
export interface Unmatched {
  readonly term?: WordSyntax;
  /** Whether a similar term would match. */
  readonly isMisspelled: boolean;
  /** Whether it follows `except`. */
  readonly isExcluded?: boolean;
  readonly diagnose: (code: typeof emptySelector) => Diagnostic;
}

export interface LabelMatch {
  /** In the order of their declarations. */
  readonly drafts: readonly NodeDraft[];
  /** False if an error was reported, for the term or for a node that might match it. */
  readonly isValid: boolean;
  /** Whether a JSON file has the term's value, or the label of some node. */
  readonly dependsOnData: boolean;
  readonly unmatched?: Unmatched | undefined;
}

export interface LabelSelectors {
  match(label: LabelSyntax): LabelMatch;
  /** `role = master` for `master`, if some node has a label with that value. */
  termFor(value: string): string | undefined;
}

/** The nodes with one key. */
interface LabelIndex extends Omit<LabelMatch, "drafts"> {
  readonly byValue: ReadonlyMap<string, readonly NodeDraft[]>;
}

/** Each suggestion compares a term with all labels, so only the first terms without a match get one. */
const maxSuggestions = 100;

export function createLabelSelectors(nodes: Nodes, context: NodeContext): LabelSelectors {
  const { resolver, report } = context;
  const indexes = new Map<string, LabelIndex>();
  const indexOf = (key: string): LabelIndex => {
    const index = indexes.get(key) ?? indexLabel(key, nodes, context);
    indexes.set(key, index);
    return index;
  };
  let keys: readonly string[] | undefined;
  const allKeys = (): readonly string[] =>
    (keys ??= [...new Set(nodes.drafts.values().flatMap(({ node }) => node.settings.keys()))].sort());
  const termFor = (value: string): string | undefined => {
    const hasValue = ({ text, items }: NodeSetting): boolean => items?.includes(value) ?? text === value;
    for (const { node } of nodes.drafts.values())
      for (const label of node.settings.values()) if (hasValue(label)) return `${label.key} = ${asValue(value)}`;
    return undefined;
  };
  let unmatchedCount = 0;

  function describeUnmatched({ key, value: written, span }: LabelSyntax, value: string): Unmatched {
    const { byValue } = indexOf(key.text);
    const isSuggested = ++unmatchedCount <= maxSuggestions && !isPasswordKey(key.text);
    if (byValue.size === 0) {
      const near = isSuggested ? nearest(key.text.replace(/^node\./, ""), allKeys()) : undefined;
      const help = allKeys().length === 0 ? undefined : `the labels are ${formatList(allKeys().map(excerpt))}`;
      const words = {
        message: `no node has the label \`${key.text}\``,
        label: didYouMean(near, "unknown label"),
        help,
      };
      return {
        isMisspelled: near !== undefined,
        diagnose: (code) => diagnose(code, key.span, { ...words, nearest: near }),
      };
    }
    const message = `no node has the label \`${key.text} = ${excerpt(value)}\``;
    if (!isSuggested)
      return { isMisspelled: false, diagnose: (code) => diagnose(code, span, { message, label: "no matching node" }) };
    const values = [...byValue.keys()].map((each) => maskPasswords(each, key.text));
    const near = nearest(
      value,
      values.filter((each) => byValue.has(each)),
    );
    const term = near === undefined ? termFor(value) : `${key.text} = ${asValue(near)}`;
    const help = `the values of \`${key.text}\` are ${formatList(values.sort(compareNames).map(excerpt))}`;
    const fix = term === undefined || written?.kind === "let-reference" ? undefined : replaceText(span, term);
    const words = { message, label: didYouMean(term, "no matching node"), help };
    return {
      isMisspelled: near === undefined ? term !== undefined : isMisspelling(value, near),
      diagnose: (code) => diagnose(code, span, words, { fix }),
    };
  }

  return {
    termFor,
    match(label) {
      const { key } = label;
      const { byValue, isValid, dependsOnData } = indexOf(key.text);
      const datum = label.value && resolver.datum(label.value, undefined);
      const value =
        datum && (plainText(datum) ?? rejectValue(datum, { name: key.text }, "one value of the label", report));
      const drafts = value === undefined ? undefined : byValue.get(asSeen(value));
      const isValueFromData = datum?.span.source.readBy !== undefined;
      return {
        drafts: drafts ?? [],
        isValid: isValid && value !== undefined,
        unmatched: value !== undefined && drafts === undefined && isValid ? describeUnmatched(label, value) : undefined,
        dependsOnData: dependsOnData || isValueFromData,
      };
    },
  };
}

/** A key matches what `${node.KEY}` evaluates to, so `os` works too. A list matches each of its items. */
function indexLabel(key: string, { drafts, isComplete }: Nodes, { resolver }: NodeContext): LabelIndex {
  const byValue = new Map<string, NodeDraft[]>();
  let [isValid, dependsOnData] = [isComplete, false];
  for (const draft of drafts.values()) {
    const label = draft.node.settings.get(key);
    const text = label?.text ?? viewOf(draft, resolver).lookUp(key);
    dependsOnData ||= label?.span.source.readBy !== undefined;
    if (text === invalid) isValid = false;
    if (typeof text !== "string") continue;
    for (const value of label?.items === undefined ? [asSeen(text)] : new Set(label.items.map(asSeen))) {
      const others = byValue.get(value);
      if (others === undefined) byValue.set(value, [draft]);
      else others.push(draft);
    }
  }
  return { byValue, isValid, dependsOnData };
}

/** A label's value as it is written in a selector. */
export function asValue(text: string): string {
  return /^[\w.+-]+$/.test(text) ? text : JSON.stringify(text).replaceAll("$", "\\$");
}
