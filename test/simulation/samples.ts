// The samples of simulated rollouts. docs/internals/development.md explains `SIMULATE`.
import { expect } from "vitest";
import { temporaryFolder } from "../helpers/folder.ts";
import { seed } from "../helpers/fuzz.ts";
import { simulate } from "./driver.ts";
import type { Rollout } from "./inputs.ts";

const { SIMULATE: size } = process.env;
/** How many times larger than the sample of CI. */
export const scale = size === "all" ? Infinity : Number(size ?? 1);

export function sampleSize(
  singles: number,
  pairs: number,
): { readonly singles: number | null; readonly pairs: number } {
  return scale === Infinity ? { singles: null, pairs: 500 } : { singles: singles * scale, pairs: pairs * scale };
}

export interface Outcome {
  readonly counts: Readonly<Record<string, number>>;
  readonly failures: readonly { readonly scenario: string }[];
}

/** Evenly spaced, from an offset that depends on the seed. */
export function sampleOf<Item>(items: readonly Item[], count: number): readonly Item[] {
  const distance = Math.max(1, Math.floor(items.length / count));
  return items.filter((_, index) => (index + seed) % distance === 0);
}

/** `singles` and `pairs` are the numbers of scenarios for each change. With `singles: null`, it is all single faults. */
export async function expectNoFailures(title: string, request: object): Promise<void> {
  const { counts, failures } = await simulate<Outcome>({ do: "run", folder: temporaryFolder(), seed, ...request });
  if (scale > 1) process.stdout.write(`${title}: ${JSON.stringify(counts)}\n`);
  expect(failures).toEqual([]);
  expect(counts["faults"]).toBeGreaterThan(0);
}

/** The largest runs take longer than any timeout. */
export const suiteOptions = scale > 1 ? { timeout: 0 } : {};

/** As one test, CI's sample can exceed the timeout on a busy machine. In larger ones, `-t` can select a change. */
export function batchesOf(changes: readonly Rollout[]): readonly (readonly [string, readonly Rollout[]])[] {
  if (scale > 1) return changes.map((change) => [change.name, [change]]);
  return [1, 2].map((part) => [`part ${part}`, changes.filter((_, index) => index % 2 === part - 1)]);
}
