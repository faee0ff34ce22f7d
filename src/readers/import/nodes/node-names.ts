// Abbreviates lists of nodes for an imported cluster file. A selector is such a list, as in `m*, a[1..2]`.
//
// In a cluster of m1 to m3 and a1 to a3, that is the selector for m1, m2, m3, a1 and a2. Each family (`m`, `a`) gets one term.
import { groupBy } from "../../../support/group-by.ts";
import { collapseRanges } from "../../../compiler/link/names/collapse-ranges.ts";

/** One term of a selector, with its nodes in selection order. */
export interface Term {
  readonly text: string;
  readonly nodes: readonly string[];
  /** Whether the term also matches nodes that are added later, as `a*` does. */
  readonly matchesNewNodes: boolean;
}

export function selectorText(terms: readonly Term[]): string {
  return terms.map(({ text }) => text).join(", ");
}

/** Finds short terms for nodes. */
export type Selector = (names: readonly string[]) => readonly Term[];

/** `all` lists the nodes in declaration order. */
export function createSelector(all: readonly string[]): Selector {
  const families = groupBy(all, familyOf);
  const sorted = [...families.keys()].sort();
  // `m*` would also select `metrics1`.
  const ambiguous = new Set(sorted.filter((family, index) => sorted[index + 1]?.startsWith(family)));
  return (names) =>
    [...groupBy(names, familyOf)].map(([family, selected]) => {
      const nodes = families.get(family) ?? [];
      const isNumbered = family !== selected[0];
      const isWholeFamily = nodes.length === selected.length;
      const matchesNewNodes = names.length > 1 && isNumbered && isWholeFamily && !ambiguous.has(family);
      if (matchesNewNodes) return { text: `${family}*`, nodes, matchesNewNodes };
      return { text: collapseRows(selected.map((name) => [name])).join(", "), nodes: selected, matchesNewNodes };
    });
}

/** The part of a name before its first number. */
function familyOf(name: string): string {
  return /^\D+(?=\d)/.exec(name)?.[0] ?? name;
}

/**
 * Merges rows whose numbers advance together, even across gaps. The rows `["a1", "192.0.2.1"]` and so on for a1, a2, a3 and a5
 * become the single row `["a[1..3,5]", "192.0.2.[1..3,5]"]`.
 */
export function collapseRows(rows: readonly (readonly string[])[]): readonly (readonly string[])[] {
  const joined: (readonly string[])[] = [];
  for (const row of collapseRanges(rows)) {
    const both = joinRows(joined.at(-1) ?? [], row);
    if (both !== undefined) joined.pop();
    joined.push(both ?? row);
  }
  return joined;
}

/** Longer lists of numbers are hard to read. */
const maxListLength = 40;

/** Returns undefined unless the numbers in all columns advance by the same amount. */
function joinRows(row: readonly string[], next: readonly string[]): readonly string[] | undefined {
  const joined: string[] = [];
  const distances = new Set<number>();
  for (const [index, text] of row.entries()) {
    const left = splitAtNumbers(text);
    const right = splitAtNumbers(next[index] ?? "");
    if (left === undefined || right === undefined) return undefined;
    if (left.before !== right.before || left.after !== right.after) return undefined;
    const numbers = `${left.numbers},${right.numbers}`;
    if (numbers.length > maxListLength) return undefined;
    distances.add(parseInt(right.numbers, 10) - parseInt(left.numbers, 10));
    joined.push(`${left.before}[${numbers}]${left.after}`);
  }
  return distances.size === 1 ? joined : undefined;
}

/** `a`, `1..16` and `-eu` for `a[1..16]-eu`. */
interface NumberedText {
  readonly before: string;
  readonly numbers: string;
  readonly after: string;
}

function splitAtNumbers(text: string): NumberedText | undefined {
  const [, before = "", list, number, after = ""] = /^([^:[\]]*?)(?:\[([^\]]+)\]|(\d+))(\D*)$/.exec(text) ?? [];
  const numbers = list ?? number;
  return numbers === undefined ? undefined : { before, numbers, after };
}
