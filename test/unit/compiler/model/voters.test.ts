// Majorities and fault tolerance.
import { expect, test } from "vitest";
import { toleratedFailures, majority } from "../../../../src/compiler/model/voters.ts";

test.each([
  [1, 1, "no failures"],
  [2, 2, "no failures"],
  [3, 2, "1 failure"],
  [4, 3, "1 failure"],
  [5, 3, "2 failures"],
])("with %i voters, %i are a majority and tolerate %s", (voters, most, survived) => {
  expect([majority(voters), toleratedFailures(voters)]).toEqual([most, survived]);
});
