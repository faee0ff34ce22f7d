// Tests the cache of the last result, which lets a node reuse the files of the previous node.
import { expect, test } from "vitest";
import { memoizeLast } from "../../../src/support/memoize.ts";
import { Secret } from "../../../src/support/secret.ts";

function isReused(first: unknown, second: unknown): boolean {
  const compute = memoizeLast((_: unknown) => ({}));
  return compute(first) === compute(second);
}

test("equal arguments reuse the result", () => {
  const secret = new Secret("a");
  expect(isReused({ list: ["a", { secret }], flag: true }, { list: ["a", { secret }], flag: true })).toBe(true);
});

test.each([
  ["a nested value", { list: [{ a: "1" }] }, { list: [{ a: "2" }] }],
  ["a longer list", ["a"], ["a", "b"]],
  ["an extra key", { a: "1" }, { a: "1", b: "2" }],
  ["a list instead of an object", {}, []],
  ["another secret", [new Secret("a")], [new Secret("b")]],
  ["another map", new Map([["a", 1]]), new Map([["a", 2]])],
])("%s is computed again", (_, first, second) => {
  expect(isReused(first, second)).toBe(false);
});
