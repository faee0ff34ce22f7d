// Numbers and booleans are accepted exactly when the daemon accepts them.
import { expect, test } from "vitest";
import { option, quoted, valueOrError, word } from "../../../helpers/datum.ts";

test("a boolean must be true or false, and similar words get a suggestion", () => {
  const boolean = option({ type: "boolean" });
  expect(valueOrError(word("true"), boolean)).toBe("true");
  expect(valueOrError(word("yes"), boolean)).toBe("wrong-type: expected true or false for `x`, found `yes` @ yes");
  expect(valueOrError(quoted("true"), boolean)).toContain("wrong-type");
});

test("a flag that is on by default cannot be disabled", () => {
  const checkpoint = option({ type: "boolean", default: [{ value: true }], form: [{ form: "flag" }] });
  expect(valueOrError(word("false"), checkpoint)).toContain("wrong-type: expected true for `x`, found `false`");
  expect(valueOrError(word("true"), checkpoint)).toBe("true");
  const off = option({ type: "boolean", default: [{ value: false }], form: [{ form: "flag" }] });
  expect(valueOrError(word("false"), off)).toBe("false");
});

test("a port must be between 1 and 65535", () => {
  const port = option({ type: "port" });
  expect(valueOrError(word("65535"), port)).toBe("65535");
  expect(valueOrError(word("0"), port)).toBe("out-of-range: `x` is `0`, but must be between 1 and 65535 @ 0");
  expect(valueOrError(word("99999"), port)).toContain("out-of-range");
  expect(valueOrError(word("5050x"), port)).toBe("wrong-type: expected a port number for `x`, found `5050x` @ 5050x");
});

test("an integer can't have a fraction or quotes", () => {
  const integer = option({ type: "integer", minimum: 0 });
  expect(valueOrError(word("2"), integer)).toBe("2");
  expect(valueOrError(word("2.5"), integer)).toContain("wrong-type");
  expect(valueOrError(quoted("2"), integer)).toContain("wrong-type");
  expect(valueOrError(word("-1"), integer)).toBe("out-of-range: `x` is `-1`, but must be at least 0 @ -1");
  expect(valueOrError(word("99999999999999999999"), option({ type: "integer" }))).toContain("wrong-type");
});

test.each([
  ["0.10", "0.1"],
  ["16.0", "16"],
  ["100", "100"],
  ["0.12345678901234567890123", "0.12345678901234567890123"],
])("the number %s is written as %s", (text, written) => {
  expect(valueOrError(word(text), option({ type: "number" }))).toBe(written);
});
