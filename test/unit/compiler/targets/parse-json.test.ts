// The JSON parser returns the same values as JSON.parse, with correct spans and error positions.
import { expect, test } from "vitest";
import { parseJson, spanAt } from "../../../../src/compiler/targets/parse-json.ts";
import { spanText } from "../../../../src/compiler/text/source.ts";

function parse(text: string): ReturnType<typeof parseJson> {
  return parseJson({ uri: "target.json", name: "target.json", text });
}

test("values are the same as from JSON.parse", () => {
  const text = ' {"a": [1, -2.5e3, "\\u00e9\\n", true, null], "b": {}, "": []} ';
  const json = parse(text);
  expect("value" in json && json.value).toEqual(JSON.parse(text));
});

test("__proto__ is an ordinary key", () => {
  const json = parse('{"__proto__": 1}');
  expect("value" in json && Object.keys(json.value as object)).toEqual(["__proto__"]);
});

test("values and keys have spans", () => {
  const json = parse('{"ports": [{"a/b": 80}]}');
  const textAt = (part: "key" | "value") => "value" in json && spanText(spanAt(json, ["ports", 0, "a/b"], part));
  expect(textAt("value")).toBe("80");
  expect(textAt("key")).toBe('"a/b"');
});

test.each([
  ["", 0, "expected a value, found the end of the text"],
  ['{"a": 1,}', 8, "expected a key in double quotes"],
  ["[1 2]", 3, "expected `,` or a closing bracket"],
  ['{"a" 1}', 5, "expected `:`"],
  ['{"a": 1', 7, "expected `}`, found the end of the text"],
  ['["a', 1, "unterminated string"],
  ["[01]", 2, "expected `,` or a closing bracket"],
  ["1 2", 2, "expected the end of the text"],
])("%j is invalid JSON", (text, start, problem) => {
  expect(parse(text)).toMatchObject({ span: { start }, problem: `invalid JSON: ${problem}` });
});

test("duplicate keys are errors", () => {
  const problem = 'invalid JSON: duplicate key "a"';
  expect(parse('{"a": 1, "a": 2}')).toMatchObject({ span: { start: 9 }, problem });
});

test("500 nested arrays are accepted", () => {
  expect("value" in parse("[".repeat(500) + "]".repeat(500))).toBe(true);
});
