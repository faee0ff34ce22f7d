// Sizes generated tests. They try a sample of their inputs, or all of them with `FUZZ=<seed>`.

const { FUZZ: chosen } = process.env;
export const isFull = chosen !== undefined;

export const seed = Number(chosen ?? 1);

/** Parameters for `fc.assert` and `fc.sample`: `count` runs with FUZZ, and otherwise a tenth. */
export function runs(count: number): { readonly numRuns: number; readonly seed: number } {
  return { numRuns: isFull ? count : Math.ceil(count / 10), seed };
}

/** All items with FUZZ, and otherwise every tenth. */
export function someOf<Item>(items: readonly Item[]): readonly Item[] {
  return isFull ? items : items.filter((_, index) => index % 10 === 0);
}

/** All items with FUZZ, and otherwise every fifth. */
export function fewOf<Item>(items: readonly Item[]): readonly Item[] {
  return isFull ? items : items.filter((_, index) => index % 5 === 0);
}
