// Measures commands from the outside, and prints the results as a table.
import { spawnSync, type SpawnSyncOptions, type SpawnSyncReturns } from "node:child_process";
import { join } from "node:path";
import { isSmallest, sized } from "./size.ts";

type Options = SpawnSyncOptions & { readonly status?: number };

/** Runs a command that must succeed, or exit with `options.status`. Returns the elapsed time in milliseconds. */
export function time(command: readonly string[], options: Options = {}): number {
  const start = performance.now();
  run(command, options);
  return performance.now() - start;
}

/** Runs Node with these arguments. Returns its peak resident memory in megabytes. */
export function peakMemory(...words: readonly string[]): number {
  return timeAndMemory(words).megabytes;
}

/** Runs Node with these arguments. Returns the elapsed time and the peak resident memory. */
export function timeAndMemory(
  words: readonly string[],
  options: Options = {},
): Record<"milliseconds" | "megabytes", number> {
  const command = [process.execPath, "--require", join(import.meta.dirname, "peak.cjs"), ...words];
  const start = performance.now();
  const { output } = run(command, { stdio: ["ignore", "pipe", "pipe", "pipe"], ...options });
  return { milliseconds: performance.now() - start, megabytes: Number(output[3]) / 1024 };
}

function run(
  [program = "", ...words]: readonly string[],
  { status = 0, ...options }: Options,
): SpawnSyncReturns<string | Buffer> {
  const result = spawnSync(program, words, { stdio: ["ignore", "pipe", "pipe"], maxBuffer: Infinity, ...options });
  if (result.error !== undefined) throw result.error;
  if (result.status === status) return result;
  throw new Error(
    `${program} ${words.join(" ")} exited with ${result.status ?? result.signal}:\n${result.stdout}${result.stderr}`,
  );
}

/** Takes turns between the measurements, so that a temporary load affects all of them. */
export async function alternate<Name extends string>(
  rounds: number,
  measurements: Readonly<Record<Name, () => number | Promise<number>>>,
): Promise<Record<Name, number[]>> {
  const names = Object.keys(measurements) as Name[];
  const times = Object.fromEntries(names.map((name): [Name, number[]] => [name, []])) as Record<Name, number[]>;
  for (let round = 0; round < sized(rounds, 1); round++)
    for (const name of names) times[name].push(await measurements[name]());
  return times;
}

export function median(numbers: readonly number[]): number {
  return numbers.toSorted((left, right) => left - right)[numbers.length >> 1] ?? NaN;
}

/** The median of the ratios within each round. */
export function medianRatio(times: readonly number[], baseline: readonly number[]): number {
  return median(times.map((each, round) => each / (baseline[round] ?? NaN)));
}

export function printRow(name: string, value = "", ratio = "", target = "", verdict = ""): void {
  if (isSmallest) return console.log(verdict.startsWith("SKIPPED") ? `${name}: ${verdict}` : name);
  console.log(
    `${name.padEnd(50)}${value.padStart(11)}${ratio.padStart(10)}${target.padStart(11)}   ${verdict}`.trimEnd(),
  );
}

/** Prints a ratio that must not exceed `limit`, if there is one. */
export function printRatio(name: string, value: string, ratio: number, limit?: number): void {
  const goal = limit === undefined ? [] : [`≤ ${limit.toFixed(2)} ×`, ratio > limit ? "MISSED" : ""];
  printRow(name, value, `${ratio.toFixed(2)} ×`, ...goal);
}

/** Like `printRatio`, for paired rounds. A miss counts only if two thirds of the rounds show it, and is otherwise noise. */
export function printPaired(
  name: string,
  value: string,
  [times, baseline]: readonly [readonly number[], readonly number[]],
  limit?: number,
): void {
  const ratio = medianRatio(times, baseline);
  const misses = times.filter((each, round) => each / (baseline[round] ?? NaN) > (limit ?? Infinity)).length;
  if (limit === undefined || ratio <= limit || misses * 3 >= times.length * 2) printRatio(name, value, ratio, limit);
  else printRow(name, value, `${ratio.toFixed(2)} ×`, `≤ ${limit.toFixed(2)} ×`, "within the noise");
}
