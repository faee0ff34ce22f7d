// Rewrites a selector term after nodes are renamed, so that it still selects the same nodes.
import { isSameList } from "../../support/group-by.ts";
import { isGlob } from "../../compiler/link/names/glob.ts";
import { expandPattern } from "../../compiler/link/names/patterns.ts";
import { namesIn, termMatcher } from "./name-at.ts";
import { findCommonPattern } from "../../compiler/syntax/suggest-patterns.ts";

export interface NewNames {
  readonly pattern: { readonly before: string; readonly after: string };
  /** Maps old names to new names. */
  readonly of: ReadonlyMap<string, string>;
  /** The old names of all nodes in the cluster. */
  readonly all: readonly string[];
}

/** Undefined if no term selects the same nodes in the same order. */
export function renameTerm(term: string, names: NewNames): string | undefined {
  const renamed = (name: string): string => names.of.get(name) ?? name;
  const expansion = expandPattern(term);
  if ("problem" in expansion) return undefined;
  if (isGlob(term)) {
    const selected = names.all.filter(termMatcher(term)).map(renamed);
    const others = names.all.map(renamed);
    return candidatesOf(term, names).find((candidate) => isSameList(others.filter(termMatcher(candidate)), selected));
  }
  const wanted = expansion.names.map(renamed);
  const candidates = [...candidatesOf(term, names), ...(wanted.length === 1 ? wanted : [findCommonPattern(wanted)])];
  const found = candidates.find((candidate) => candidate !== undefined && isSameList(namesIn(candidate), wanted));
  // A short list of names is written as separate terms.
  return found ?? (wanted.length <= maxTerms && new Set(wanted).size === wanted.length ? wanted.join(", ") : undefined);
}

const maxTerms = 4;

/** The unchanged term, and the term with the new pattern's prefix. */
function candidatesOf(term: string, { pattern }: NewNames): readonly string[] {
  return term === pattern.before ? [pattern.after, term] : [term, withNewStem(term, pattern)];
}

/** Replaces the old pattern's prefix, if the term has it. */
export function withNewStem(term: string, { before, after }: NewNames["pattern"]): string {
  const [oldStem, newStem] = [stemOf(before), stemOf(after)];
  return oldStem !== "" && term.startsWith(oldStem) ? newStem + term.slice(oldStem.length) : term;
}

function stemOf(pattern: string): string {
  const bracket = pattern.indexOf("[");
  return bracket < 0 ? pattern : pattern.slice(0, bracket);
}
