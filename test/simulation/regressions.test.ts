// Runs the scenarios that once failed. Each of their faults has to happen, at its named moment.
import { describe, expect, test } from "vitest";
import { temporaryFolder } from "../helpers/folder.ts";
import { lacks } from "../helpers/needs.ts";
import { simulate } from "./driver.ts";
import { changesIn } from "./named-changes.ts";
import { regressions, restoreRegressions } from "./regressions.ts";

async function failuresIn(scenarios: readonly string[], restores = false): Promise<readonly object[]> {
  const request = { do: "run", folder: temporaryFolder(), changes: changesIn(scenarios), scenarios, restores } as const;
  return (await simulate<{ failures: object[] }>(request)).failures;
}

describe.skipIf(lacks("python3"))("the scenarios that once failed", () => {
  test.each([
    ["rollouts", regressions, false],
    ["restores", restoreRegressions, true],
  ] as const)("keep the invariants: %s", async (_, bugs, restores) => {
    const all = bugs.flatMap(({ scenarios, variants = [] }) => [...scenarios, ...variants]);
    expect(await failuresIn(all, restores)).toEqual([]);
  });

  test("fail if one of their faults doesn't happen", async () => {
    const faults = [
      "s1 dies after the gather on s1",
      "s1 dies before the 2nd restart of zookeeper on s1",
      "s1 crashes during the change on s1 (stopped) in the restart of zookeeper",
    ];
    const scenarios = faults.map((fault) => `a setting: 1 stay, 0 join, 0 leave / plan / leader 0 / ${fault} / repeat`);
    expect(await failuresIn(scenarios)).toEqual([
      { scenario: scenarios[1], invariant: "missed fault", message: `${faults[1]}: the moment never came` },
      { scenario: scenarios[2], invariant: "missed fault", message: `${faults[2]}: it had nothing to act on` },
    ]);
  });
});
