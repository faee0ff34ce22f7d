// `SMALLEST=1` runs each benchmark once, at its smallest size. That shows whether the benchmarks still work, and measures nothing.

export const isSmallest = process.env["SMALLEST"] === "1";

/** `usual`, unless the benchmarks run at their smallest size. */
export function sized(usual: number, smallest: number): number {
  return isSmallest ? Math.min(usual, smallest) : usual;
}
