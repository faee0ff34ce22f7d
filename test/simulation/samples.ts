// The samples of simulated rollouts. README.md explains `SIMULATE`.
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
  readonly failures: readonly { readonly scenario: string; readonly invariant: string }[];
  /** The dead ends after several faults, and the actions that an unobservable fault excuses. */
  readonly tolerated: readonly (readonly [event: string, scenario: string])[];
}

/** Prints the counts of a campaign, and the scenario of each dead end. */
export function printOutcome(title: string, { counts, tolerated }: Outcome): void {
  const totals: Record<string, number> = { ...counts, "dead end": 0 };
  for (const [event] of tolerated) totals[event] = (totals[event] ?? 0) + 1;
  const deadEnds = tolerated.filter(([event]) => event === "dead end").map(([, each]) => `  dead end: ${each}\n`);
  process.stdout.write(`${title}: ${JSON.stringify(totals)}\n${deadEnds.join("")}`);
}

/** Evenly spaced, from an offset that depends on the seed. */
export function sampleOf<Item>(items: readonly Item[], count: number): readonly Item[] {
  const distance = Math.max(1, Math.floor(items.length / count));
  return items.filter((_, index) => (index + seed) % distance === 0);
}

/** `singles` and `pairs` are the numbers of scenarios for each change. With `singles: null`, it is all single faults. */
export async function expectNoFailures(title: string, request: object): Promise<void> {
  const outcome = await simulate<Outcome>({ do: "run", folder: temporaryFolder(), seed, ...request });
  printOutcome(title, outcome);
  expect(outcome.failures).toEqual([]);
  expect(outcome.counts["faults"]).toBeGreaterThan(0);
}

/** The largest runs take longer than any timeout. */
export const suiteOptions = scale > 1 ? { timeout: 0 } : {};

/** As one test, CI's sample can exceed the timeout on a busy machine. In larger ones, `-t` can select a change. */
export function batchesOf(changes: readonly Rollout[]): readonly (readonly [string, readonly Rollout[]])[] {
  if (scale > 1) return changes.map((change) => [change.name, [change]]);
  return [1, 2].map((part) => [`part ${part}`, changes.filter((_, index) => index % 2 === part - 1)]);
}
