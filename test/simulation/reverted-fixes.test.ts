// Validates the regressions: without its fix, a bug's scenario must fail, even if each run has one more command.
import { describe, expect, test } from "vitest";
import { temporaryFolder } from "../helpers/folder.ts";
import { lacks } from "../helpers/needs.ts";
import { simulate } from "./driver.ts";
import { changesIn } from "./named-changes.ts";
import { regressions, restoreRegressions } from "./regressions.ts";

describe.skipIf(lacks("python3"))("a reverted fix", () => {
  test.each([
    ["rollouts", regressions, false],
    ["restores", restoreRegressions, true],
  ] as const)("fails its scenarios, also after an extra command: %s", async (_, bugs, restores) => {
    const cases = bugs.flatMap(({ fix, scenarios }) => (fix === undefined ? [] : scenarios.map((each) => [fix, each])));
    const changes = changesIn(bugs.flatMap(({ scenarios }) => scenarios));
    const found = await simulate<string[][]>({ do: "revert", folder: temporaryFolder(), changes, restores, cases });
    const results = found.map(([plain, shifted], index) => ({ case: cases[index], plain, shifted }));
    expect(results.filter(({ plain, shifted }) => plain === "" || shifted !== plain)).toEqual([]);
  });

  test("belongs to a regression", async () => {
    const named = new Set([...regressions, ...restoreRegressions].flatMap(({ fix }) => fix ?? []));
    expect(await simulate({ do: "fixes" })).toEqual([...named].toSorted());
  });
});
