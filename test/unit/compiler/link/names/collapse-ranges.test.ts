import { expect, test } from "vitest";
import { collapseRanges } from "../../../../../src/compiler/link/names/collapse-ranges.ts";

const joined = (...texts: string[]) => collapseRanges(texts.map((text) => [text])).flat();

test("consecutive numbers become a range", () => {
  expect(joined("m1", "m2", "m3", "m5")).toEqual(["m[1..3]", "m5"]);
});

test("any of the numbers in a name can vary", () => {
  expect(joined("r1.db1", "r2.db1")).toEqual(["r[1..2].db1"]);
  expect(joined("r1m9.example.com", "r1m10.example.com")).toEqual(["r1m[9..10].example.com"]);
});

test("patterns are collapsed like names", () => {
  expect(joined("r1s1", "r1s2", "r2s1", "r2s2", "r3s1")).toEqual(["r[1..2]s[1..2]", "r3s1"]);
  expect(joined("a1.x", "a2.x", "b1.x")).toEqual(["a[1..2].x", "b1.x"]);
});

test("the rightmost range of a pattern varies fastest, as in cluster files", () => {
  expect(joined("s1r1", "s2r1", "s1r2", "s2r2")).toEqual(["s[1..2]r1", "s[1..2]r2"]);
});

test("the names and addresses of rows are collapsed together or not at all", () => {
  const rows = [
    ["m1", "10.0.0.1"],
    ["m2", "10.0.0.2"],
    ["m3", "10.0.0.9"],
  ];
  expect(collapseRanges(rows)).toEqual([
    ["m[1..2]", "10.0.0.[1..2]"],
    ["m3", "10.0.0.9"],
  ]);
});

test("leading zeros preserve the width of all numbers", () => {
  expect(joined("m08", "m09", "m10", "m11")).toEqual(["m[08..11]"]);
  expect(joined("m098", "m099", "m100")).toEqual(["m[098..100]"]);
  expect(joined("0", "1", "2")).toEqual(["[0..2]"]);
});

test.each([
  [["m99", "m0100"], "leading zeros that come late"],
  [["0", "01"], "one leading zero more"],
  [["fe80::1", "fe80::2"], "IPv6, whose numbers are hexadecimal"],
  [["alpha", "beta"], "no numbers"],
  [["m2", "m1"], "downwards"],
])("%j is unchanged: %s", (texts) => {
  expect(joined(...texts)).toEqual(texts);
});
