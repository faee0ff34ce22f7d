// The caret lines in test inputs.
import { expect, test } from "vitest";
import { drawMarked, readMarked } from "../../helpers/marked.ts";

const text = "a = 1\n    ^ must be 2\n^\nb = 2\n";

test("carets refer to the preceding source line, and are not part of the source", () => {
  expect(readMarked(text)).toEqual({
    clusterFile: "a = 1\nb = 2\n",
    marks: [
      { line: 1, column: 5, length: 1, label: "must be 2" },
      { line: 1, column: 1, length: 1, label: "" },
    ],
  });
});

test("marks are drawn again from left to right", () => {
  const { clusterFile: program, marks } = readMarked(text);
  expect(drawMarked(program, marks)).toBe("a = 1\n^\n    ^ must be 2\nb = 2\n");
});
