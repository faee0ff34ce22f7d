// Names of nodes in the order and the form that people expect.
import { collapseRanges } from "./collapse-ranges.ts";

/** Made only when it is needed: making it would slow every start. */
let collator: Intl.Collator | undefined;

/** `zk2` before `zk10`. */
export function compareNames(left: string, right: string): number {
  collator ??= new Intl.Collator("en", { numeric: true });
  return collator.compare(left, right);
}

/** `m[1..3], x`: each name once, in order. */
export function joinNames(names: readonly string[]): string {
  return collapseRanges([...new Set(names)].sort(compareNames).map((name) => [name])).join(", ");
}
