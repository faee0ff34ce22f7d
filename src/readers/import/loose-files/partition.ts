// Divides items into the groups that links connect, directly or through other items.
import { groupBy, type Group } from "../../../support/group-by.ts";

export interface Partition<Item> {
  /** Puts the items, and everything that is linked to one of them, into one group. */
  readonly link: (items: readonly Item[]) => void;
  readonly findGroup: (item: Item) => readonly Item[];
  /** In the order of the items. */
  readonly listGroups: () => readonly Group<Item>[];
}

export function createPartition<Item>(all: readonly Item[]): Partition<Item> {
  const groups = new Map(all.map((item) => [item, [item]]));
  const findGroup = (item: Item): Item[] => groups.get(item) ?? [];
  return {
    link(items) {
      // Moving the smaller groups keeps the cost low for thousands of hosts.
      const [largest = [], ...others] = [...new Set(items.map(findGroup))].sort((a, b) => b.length - a.length);
      for (const item of others.flat()) {
        largest.push(item);
        groups.set(item, largest);
      }
    },
    findGroup,
    listGroups: () => [...groupBy(all, findGroup).values()],
  };
}
