// Phrases that messages share.
import { expect, test } from "vitest";
import { didYouMean, formatList } from "../../../../src/compiler/diagnostics/wording.ts";

test.each([
  [["a"], "a"],
  [["a", "b"], "a and b"],
  [["a", "b", "c"], "a, b and c"],
  [["a", "b", "c", "d", "e", "f"], "a, b, c and 3 more"],
])("%j is %s", (names, text) => {
  expect(formatList(names)).toBe(text);
});

test("a similar name is suggested", () => {
  expect([didYouMean("masters", "not known"), didYouMean(undefined, "not known")]).toEqual([
    "did you mean `masters`?",
    "not known",
  ]);
});
