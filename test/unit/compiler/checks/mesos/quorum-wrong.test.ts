// A quorum that does not fit the number of masters.
import { expect, test } from "vitest";
import { messages, testFixes, testMarks } from "../../../../helpers/findings.ts";

const masters = (count: number, quorum: number): string =>
  `cluster c\nnode m[1..7] at 10.0.0.[1..7]\nensemble main on m[1..3]\nmasters on m[1..${count}] { quorum = ${quorum} }`;

test.each([
  [1, 1],
  [3, 2],
  [4, 3],
  [5, 3],
  [7, 4],
])("for %i masters, the quorum is %i", (count, quorum) => {
  expect(messages("quorum-wrong", masters(count, quorum))).toEqual([]);
});

test.each([
  [5, 2],
  [4, 1],
  [2, 1],
])("for %i masters, %i is not a majority", (count, quorum) => {
  expect(messages("quorum-wrong", masters(count, quorum))).toEqual([
    `a quorum of ${quorum} is not a majority of ${count} masters`,
  ]);
});

test("more than all masters is unreachable, which is a different error", () => {
  expect(messages("quorum-unreachable", masters(1, 2))).toEqual(["a quorum of 2 can never be reached with 1 master"]);
  expect(messages("quorum-wrong", masters(1, 2))).toEqual([]);
});

testMarks("quorum-wrong", {
  "a derived quorum": "masters on m[1..3]",
  "an incorrect quorum of a single master": `
masters on m[1..3] {
  quorum = 2
  on m3 { quorum = 3 }
                   ^ must be 2
}`,
});

testFixes("quorum-wrong", {
  "the fix removes the line": [
    "masters on m[1..3] {\n  quorum = 1\n  port = 5050\n}",
    "masters on m[1..3] {\n  port = 5050\n}",
  ],
  "the fix keeps the rest of the line": [
    "masters on m[1..3] { quorum = 1  port = 5050 }",
    "masters on m[1..3] { port = 5050 }",
  ],
  "the fix keeps the indentation of other settings on the line": [
    "masters on m[1..3] {\n  quorum = 1  port = 5050\n}",
    "masters on m[1..3] {\n  port = 5050\n}",
  ],
});
