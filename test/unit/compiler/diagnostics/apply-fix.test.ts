import { expect, test } from "vitest";
import { applyFix } from "../../../../src/compiler/diagnostics/fixes.ts";
import { source, spanOf } from "./sample.ts";

test("edits refer to the original text, in any order", () => {
  const text = source("a = 1 b = 2");
  const edits = [
    { span: spanOf(text, "b = 2"), text: "" },
    { span: spanOf(text, "1"), text: "three" },
  ];
  expect(applyFix({ title: "", edits }).get(text)).toBe("a = three ");
});

test("edits at the same offset apply in order", () => {
  const text = source("x");
  const at = { source: text, start: 0, end: 0 };
  const edits = [
    { span: at, text: "a" },
    { span: at, text: "b" },
  ];
  expect(applyFix({ title: "", edits }).get(text)).toBe("abx");
});

test("a fix can change several files", () => {
  const [one, two] = [source("x", "one"), source("x", "two")];
  const edits = [one, two].map((each) => ({ span: spanOf(each, "x"), text: each.uri }));
  expect([...applyFix({ title: "", edits }).values()]).toEqual(["one", "two"]);
});
