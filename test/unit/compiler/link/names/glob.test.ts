// Globs that match names.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { compileGlob } from "../../../../../src/compiler/link/names/glob.ts";
import { runs } from "../../../../helpers/fuzz.ts";

it.each([
  ["slave*", "slave1", true],
  ["slave*", "slave", true],
  ["slave*", "myslave1", false],
  ["s?1", "sx1", true],
  ["s?1", "s1", false],
  ["*a*b", "xaxb", true],
  ["*a*b", "xbxa", false],
  ["r*n*", "r1n12", true],
  ["*", "", true],
])("%s and %s: %s", (pattern, name, expected) => {
  expect(compileGlob(pattern)(name)).toBe(expected);
});

it("matches the same names as the equivalent regular expression", async () => {
  const text = fc.string({ unit: fc.constantFrom("a", "b", "*", "?"), maxLength: 8 });
  const name = fc.string({ unit: fc.constantFrom("a", "b"), maxLength: 8 });
  await fc.assert(
    fc.property(text, name, (pattern, subject) => {
      const expression = new RegExp(`^${pattern.replace(/\*+/g, ".*").replaceAll("?", ".")}$`);
      expect(compileGlob(pattern)(subject)).toBe(expression.test(subject));
    }),
    runs(1000),
  );
});

// A backtracking matcher would not finish.
it("is not slowed down by a pattern with many stars", () => {
  expect(compileGlob("*a".repeat(100_000) + "b")("a".repeat(253))).toBe(false);
  expect(compileGlob("*a".repeat(120) + "*b")("a".repeat(253))).toBe(false);
});
