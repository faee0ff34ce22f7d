// Chooses inputs for programs that are slow to read each of them.
import { isFull } from "./fuzz.ts";

/** The items with a line that none before them has. With FUZZ, all of them. */
export function withNewLines<Item>(
  items: readonly Item[],
  linesOf: (item: Item) => readonly string[],
): readonly Item[] {
  const seen = new Set<string>();
  return items.filter((item) => {
    const before = seen.size;
    for (const line of linesOf(item)) seen.add(line);
    return isFull || seen.size > before;
  });
}
