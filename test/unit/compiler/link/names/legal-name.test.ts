// A name must be usable as a directory name.
import { expect, it } from "vitest";
import { isVariableName, nameFault, nodeNameFault } from "../../../../../src/compiler/link/names/legal-name.ts";

it.each(["a", "m1", "m-1.example.com", "my_node", "_x", "A1", "x".repeat(253)])("%s is a valid name", (name) => {
  expect(nodeNameFault(name)).toBeUndefined();
});

it.each([
  ["", "must not be empty"],
  ["../../etc/passwd", "must not contain `/`"],
  ["a/b", "must not contain `/`"],
  ["a\\b", "must not contain `/`"],
  ["..", "must not contain `..`"],
  ["a..b", "must not contain `..`"],
  [".", "must start and end with a letter, digit or `_`"],
  [".hidden", "must start and end with a letter, digit or `_`"],
  ["-x", "must start and end with a letter, digit or `_`"],
  ["x-", "must start and end with a letter, digit or `_`"],
  ["a b", "allowed: letters, digits, `.`, `-` and `_`"],
  ["a*", "allowed: letters, digits, `.`, `-` and `_`"],
  ["é", "allowed: letters, digits, `.`, `-` and `_`"],
  ["a\u0000", "allowed: letters, digits, `.`, `-` and `_`"],
  ["x".repeat(254), "at most 253 characters"],
])("%j is not a valid name", (name, fault) => {
  expect(nameFault(name)).toBe(fault);
});

it("a node can't have the manifest's file name", () => {
  expect(nodeNameFault("mesosc.json")).toBe("reserved for the manifest");
  expect(nodeNameFault("Mesosc.JSON")).toBe("reserved for the manifest");
});

it.each([
  ["LIBPROCESS_IP", true],
  ["_x1", true],
  ["1X", false],
  ["A-B", false],
  ["A=B", false],
])("%s as an environment variable: %s", (name, expected) => {
  expect(isVariableName(name)).toBe(expected);
});
