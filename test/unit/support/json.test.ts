// `locateJson` accepts the same input as JSON.parse, and locates the first error.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { JsonError, locateJson } from "../../../src/support/locate-json.ts";
import { runs } from "../../helpers/fuzz.ts";

function errorIn(json: string): JsonError | undefined {
  try {
    locateJson(json, 100);
    return undefined;
  } catch (error) {
    if (error instanceof JsonError) return error;
    throw error;
  }
}

test.each([
  ["{'a': 1}", 1, "expected a value, or a key in double quotes"],
  ['{"a" 1}', 5, "expected `:`"],
  ['{"a": 1,}', 8, "expected a key in double quotes"],
  ["[1 2]", 3, "expected `,` or a closing bracket"],
  ["[1,]", 3, "expected a value"],
  ['{"a": [1}', 8, "expected `,` or a closing bracket"],
  ['{"a": ', 6, "expected a value, found the end of the text"],
  ['["a', 1, "unterminated string"],
  ['["\\q"]', 1, "a string has an invalid escape sequence"],
  ["[1] // one", 4, "comments aren't allowed"],
  ["01", 1, "expected the end of the text"],
  ["[".repeat(50_000), 101, "nested more than 100 levels deep"],
])("%s", (json, offset, message) => {
  expect(errorIn(json)).toMatchObject({ offset, message });
});

test("the parser agrees with JSON.parse", async () => {
  const pieces = fc.constantFrom(..."{}[],:-\\e./*0\t\n\f\u00a0\ufeff", '"a"', "1", "true", "null", " ", '"');
  const texts = fc.oneof(
    fc.json(),
    fc.array(pieces, { maxLength: 8 }).map((parts) => parts.join("")),
  );
  await fc.assert(
    fc.property(texts, (json) => {
      expect(errorIn(json) === undefined).toBe(parses(json));
    }),
    runs(2000),
  );
});

function parses(json: string): boolean {
  try {
    JSON.parse(json);
    return true;
  } catch {
    return false;
  }
}
