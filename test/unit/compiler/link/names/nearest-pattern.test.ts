// Suggestions for patterns and globs that name no nodes.
import { expect, test } from "vitest";
import { nearestPattern } from "../../../../../src/compiler/link/names/nearest-pattern.ts";
import { testFixes } from "../../../../helpers/findings.ts";

const names = ["a01", "a02", "a03", "agent1", "agent2", "agent3", "r1n01", "r1n02", "web-prod"];

test.each([
  ["a[1..3]", "a[01..03]"],
  ["a1", "a01"],
  ["agent[01..03]", "agent[1..3]"],
  ["agnet[1,3]", "agent[1,3]"],
  ["agent-[01..03]", "agent[1..3]"],
  ["r1n[1..2]", "r1n[01..02]"],
  ["agnet*", "agent*"],
  ["*-prdo", "*-prod"],
  ["agent[1..4]", undefined],
  ["agnet[7..9]", undefined],
  ["b[01..03]", undefined],
])("%s is corrected to %s", (term, expected) => {
  expect(nearestPattern(term, names)).toBe(expected);
});

const start = "cluster c\nnode zk[01..05] at 10.0.0.[1..5]\nensemble main on ";

testFixes("unknown-name", {
  "after `on`": [`${start}zk[1..5]`, `${start}zk[01..05]`],
  "after `except`": [`${start}zk* except zk[4..5]`, `${start}zk* except zk[04..05]`],
  "in `observers`": [`${start}zk* { observers = zk[4..5] }`, `${start}zk* { observers = zk[04..05] }`],
});

testFixes("selector-unmatched", {
  "a glob in an override": [`${start}zk* { on ZK* { } }`, `${start}zk* { on zk* { } }`],
});
