// Searches every state that interruptions and reverts of a membership change can reach. state_search.py describes the search.
import { describe, expect, test } from "vitest";
import { temporaryFolder } from "../helpers/folder.ts";
import { lacks } from "../helpers/needs.ts";
import { simulate } from "./driver.ts";
import { changesIn } from "./named-changes.ts";
import { scale, suiteOptions } from "./samples.ts";

/** An uninterrupted run of the old or the new cluster file. */
interface Run {
  readonly state: readonly string[];
}

interface Result {
  readonly states: number;
  readonly is_complete: boolean;
  readonly seconds: number;
  readonly violations: readonly object[];
  readonly finished: readonly Run[];
  readonly stopped: readonly Run[];
}

/** Each change has its number of runs that stop safely before their end. A higher number means that a rerun or a revert broke. */
const searches = [
  ["servers: 3 stay, 2 join, 0 leave", 3],
  ["servers: 3 stay, 0 join, 2 leave", 4],
  ["masters: 3 stay, 2 join, 0 leave", 0],
  ["masters: 3 stay, 0 join, 2 leave", 0],
  ["servers: 2 stay, 1 join, 1 leave", 32],
  ["new ID, servers: 2 stay, 1 join, 1 leave", 200],
] as const;

function search(change: string, limits: object): Promise<Result> {
  return simulate<Result>({ do: "search", folder: temporaryFolder(), changes: changesIn([change]), ...limits });
}

function summaryOf({ states, is_complete: isComplete, seconds, finished, stopped }: Result): string {
  const left = new Set(finished.map(({ state }) => state.join()));
  const extent = `${states} states in ${seconds} s of CPU time, ${isComplete ? "complete" : "INCOMPLETE"}`;
  return `${extent}; ${finished.length} runs finish, ${stopped.length} stop, and both stop in ${states - left.size} states`;
}

describe.skipIf(lacks("python3"))("the search over the executor", suiteOptions, () => {
  test.each([searches[3], searches[5]])("reaches the same states as real interruptions: %s", async (change) => {
    const { violations, finished } = await search(change, { states: 1, checksCopies: true });
    expect({ violations, finished: finished.length }).toEqual({ violations: [], finished: 2 });
  });

  if (scale === Infinity) {
    test.each(searches)("finds no violation of safety: %s", async (change, stops) => {
      const result = await search(change, { seconds: 20 * 60 });
      process.stdout.write(`${change}: ${summaryOf(result)}\n`);
      expect(result.violations.slice(0, 3)).toEqual([]);
      expect(result.stopped.length).toBeLessThanOrEqual(stops);
    });
  }
});
