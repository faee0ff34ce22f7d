// Groups, filters and compares lists in linear time. The results keep the order of the input.

export type Group<Item> = [Item, ...Item[]];

/** The items by key. Items whose key is undefined are omitted. */
export function groupBy<Item, Key>(
  items: Iterable<Item>,
  keyOf: (item: Item) => Key | undefined,
): Map<Key, Group<Item>> {
  const groups = new Map<Key, Group<Item>>();
  for (const item of items) {
    const key = keyOf(item);
    if (key === undefined) continue;
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [item]);
    else group.push(item);
  }
  return groups;
}

/** Only the groups with several items. Creates no groups in the usual case that all keys are different. */
export function groupsOfSeveral<Item, Key>(
  items: readonly Item[],
  keyOf: (item: Item) => Key | undefined,
): Map<Key, Group<Item>> {
  if (items.length < 2) return new Map();
  const seen = new Set<Key>();
  const repeated = new Set<Key>();
  for (const item of items) {
    const key = keyOf(item);
    if (key === undefined) continue;
    if (seen.has(key)) repeated.add(key);
    else seen.add(key);
  }
  if (repeated.size === 0) return new Map();
  return groupBy(items, (item) => {
    const key = keyOf(item);
    return key !== undefined && repeated.has(key) ? key : undefined;
  });
}

/** The first item of each key. Items whose key is undefined are omitted. */
export function firstOfEach<Item>(items: Iterable<Item>, keyOf: (item: Item) => unknown): Item[] {
  const seen = new Set<unknown>();
  const firsts: Item[] = [];
  for (const item of items) {
    const key = keyOf(item);
    if (key === undefined || seen.has(key)) continue;
    seen.add(key);
    firsts.push(item);
  }
  return firsts;
}

export function without<Item>(items: readonly Item[], others: Iterable<Item>): Item[] {
  const excluded = new Set(others);
  return items.filter((item) => !excluded.has(item));
}

export function isSameList(left: readonly string[], right: readonly string[]): boolean {
  return left.length === right.length && left.every((item, index) => item === right[index]);
}
