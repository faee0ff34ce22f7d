// The offsets of parts of a span.
import { expect, test } from "vitest";
import { partOf, spanText, type Source } from "../../../../src/compiler/text/source.ts";

const source = (text: string): Source => ({ uri: "c.mesos", name: "c.mesos", text });

test("parts are relative to the start of the span, and may be before it", () => {
  const whole = { source: source("ab cdef gh"), start: 3, end: 7 };
  expect(spanText(partOf(whole, 1, 3))).toBe("de");
  expect(spanText(partOf(partOf(whole, 1, 3), 1, 2))).toBe("e");
  expect(spanText(partOf(whole, -3, 0))).toBe("ab ");
});
