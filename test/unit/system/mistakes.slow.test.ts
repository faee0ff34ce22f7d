// Nothing is silently misread: a mistyped file gets a diagnostic, keeps its meaning, or is of a kind that was reviewed.
import { describe, expect, test } from "vitest";
import { groupBy } from "../../../src/support/group-by.ts";
import { fewOf, isFull, someOf } from "../../helpers/fuzz.ts";
import { mutantsOf, type Mutant } from "./mistakes/mutants.ts";
import { originals } from "./mistakes/originals.ts";
import { acceptedFixes, acceptedMeanings } from "./mistakes/reviewed.ts";
import { intendedMeaning, verdictOn } from "./mistakes/verdicts.ts";
import { listExceptions } from "../../helpers/exceptions.ts";

const shown = ({ place, before, after }: Mutant): string => `${place}: ${before} → ${after}`;

const meanings = listExceptions(Object.fromEntries(acceptedMeanings));
const fixes = listExceptions(Object.fromEntries(acceptedFixes));

describe.each(Object.entries(originals))("the cluster file for %s", (name, original) => {
  test("passes --strict", () => {
    expect(intendedMeaning(original)).toBeDefined();
  });

  test("has no mistyped variant that means something else, before or after a fix", () => {
    const mutants = fewOf(someOf(mutantsOf(original))).map((mutant) => ({ ...mutant, ...verdictOn(mutant) }));
    const reasonFor = (mutant: Mutant): string | undefined =>
      acceptedMeanings.find(([, matches]) => matches(mutant))?.[0];
    const silent = mutants.filter(({ isSilent }) => isSilent);
    const misfixed = mutants.filter((each) => each.wrongFixes.length > 0 && !fixes.excuse(each));
    if (isFull) {
      const counts = [...groupBy(silent, reasonFor)].map(([why, { length }]) => `  ${length}: ${why}\n`);
      process.stdout.write(`${name}: ${silent.length} of ${mutants.length} mutants are silent\n${counts.join("")}`);
    }
    expect(mutants.length).toBeGreaterThan(20);
    expect(silent.filter((each) => !meanings.excuse(each)).map(shown)).toEqual([]);
    expect(misfixed.map((each) => `${shown(each)}: ${each.wrongFixes.join(", ")}`)).toEqual([]);
  });
});

if (isFull) {
  describe("among the accepted meanings", () => meanings.testAllAreNeeded());
  describe("among the accepted fixes", () => fixes.testAllAreNeeded());
}
