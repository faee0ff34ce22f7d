// The lines that an allow comment applies to.
import { expect, test } from "vitest";
import { findAllows } from "../../../../src/compiler/syntax/allows.ts";
import { parse } from "../../../../src/compiler/syntax/parse.ts";

const allows = (text: string) =>
  findAllows(parse({ uri: "a", name: "a", text }).file).map(({ code, reason, targetLines }) => ({
    code,
    reason,
    targetLines,
  }));

test("on its own line, it applies to the next one", () => {
  expect(allows("# mesosc: allow masters-single a test cluster\nmasters on a")).toEqual([
    { code: "masters-single", reason: "a test cluster", targetLines: [1, 2] },
  ]);
});

test("at the end of a line, it applies to that line", () => {
  expect(allows("masters on a // mesosc: allow masters-single why\nagents on a")).toEqual([
    { code: "masters-single", reason: "why", targetLines: [1] },
  ]);
});

test("it skips lines that contain only comments", () => {
  const found = allows("# mesosc: allow a one\n  # mesosc: allow b two\n\n/* more\n */ // comments\nmasters on a");
  expect(found.map(({ targetLines }) => targetLines)).toEqual([
    [1, 6],
    [2, 6],
  ]);
});

test("after a block comment that ends on a line, it applies to the rest of that line", () => {
  expect(allows("# mesosc: allow a one\n/* x */ masters on a")[0]?.targetLines).toEqual([1, 2]);
});

test("at the end of the file, it applies to nothing", () => {
  expect(allows("cluster a\n# mesosc: allow a b")[0]?.targetLines).toEqual([2]);
});

test("the code and the reason can be missing, which a check reports later", () => {
  expect(allows("# mesosc: allow\n#mesosc:allow x\n")).toMatchObject([
    { code: "", reason: "" },
    { code: "x", reason: "" },
  ]);
});

test("other comments and strings allow nothing", () => {
  expect(allows('# mesosc allow x y\n# allow x y\n/* mesosc: allow x y */\nlet a = "# mesosc: allow x y"')).toEqual([]);
});
