// Numbers are written to JSON as numbers.
import { expect, it } from "vitest";
import type { Value } from "../../../../src/compiler/catalog/value.ts";
import { Quoter } from "../../../../src/compiler/generate/quoter.ts";

it.each<[Value["kind"] | undefined, string, string]>([
  ["number", "53", "53"],
  ["boolean", "true", "true"],
  ["duration", "60", "60"],
  ["duration", "30secs", '"30secs"'],
  ["json", '["a"]', '["a"]'],
  ["text", "53", '"53"'],
  [undefined, "53", '"53"'],
])("JSON has %s %s as %s", (kind, text, expected) => {
  expect(new Quoter("json", "unmarked").quote({ text, kind })).toBe(expected);
  expect(new Quoter("plain", "unmarked").quote({ text, kind })).toBe(text);
});
