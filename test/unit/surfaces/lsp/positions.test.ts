import { expect, test } from "vitest";
import { offsetOf, positionOf } from "../../../../src/surfaces/lsp/positions.ts";

const text = "\uFEFFa é\r\n😀b\n\nlast";
const source = { uri: "", name: "", text };

test("positions convert back to the same offset", () => {
  for (let offset = 1; offset <= text.length; offset++) {
    // There is no position between CR and LF.
    if (text.slice(offset - 1, offset + 1) === "\r\n") continue;
    expect(offsetOf(source, positionOf(source, offset)), `offset ${offset}`).toBe(offset);
  }
});

test("columns don't count the byte order mark", () => {
  expect(positionOf(source, text.indexOf("\r")).character).toBe(3);
  expect(positionOf(source, text.indexOf("b")).character).toBe(2);
});

test("positions outside the text are clamped", () => {
  expect(offsetOf(source, { line: 0, character: 99 })).toBe(text.indexOf("\r"));
  expect(offsetOf(source, { line: 99, character: 0 })).toBe(text.length);
  expect(positionOf(source, 999)).toEqual({ line: 3, character: 4 });
});
