// Decoding of quoted strings.
import { describe, expect, test } from "vitest";
import { describe as inWords } from "../../../../src/compiler/diagnostics/describe.ts";
import { decodeString } from "../../../../src/compiler/syntax/strings.ts";
import { spanText } from "../../../../src/compiler/text/source.ts";
import { toWordOrString, writeValue } from "../../../../src/formatter/write-value.ts";

/** Decodes a string inside a larger source. */
function decode(text: string, closing: "closed" | "open" = "closed") {
  const source = { uri: "a", name: "a", text: `x = ${text}\n` };
  const { syntax, diagnostics } = decodeString({ source, start: 4, end: 4 + text.length }, closing);
  const parts = syntax.parts.map((part) => (part.kind === "text" ? part.text : { path: part.path }));
  const written = syntax.parts.map(({ span }) => spanText(span));
  const faults = diagnostics.map((diagnostic) => [spanText(diagnostic.span), inWords(diagnostic).message]);
  return { parts, written, faults };
}

test.each([
  ['""', []],
  ['"a b"', ["a b"]],
  ['"\\"\\\\\\n\\t\\$"', ['"\\\n\t$']],
  ['"\\u{e9}\\u{1F600}"', ["é😀"]],
  ['"$a $ {b}"', ["$a $ {b}"]],
  ['"\\${a}"', ["${a}"]],
  ['"${a}"', [{ path: "a" }]],
  ['"x${ node.name }y${b}z"', ["x", { path: "node.name" }, "y", { path: "b" }, "z"]],
])("%s", (text, parts) => {
  expect(decode(text)).toMatchObject({ parts, faults: [] });
});

test("parts have the spans of their source", () => {
  expect(decode('"a\\n${b.c}d"').written).toEqual(["a\\n", "${b.c}", "d"]);
});

describe("errors point to the invalid part, and the content is kept", () => {
  test.each([
    ['"C:\\dir"', "\\d", "unknown escape sequence `\\d`", ["C:dir"]],
    ['"\\u{110000}"', "\\u{110000}", "`\\u{110000}` is not a Unicode character", []],
    ['"\\u{d800}"', "\\u{d800}", "`\\u{d800}` is not a Unicode character", []],
    ['"\\u12"', "\\u", "`\\u` is not a Unicode character", ["12"]],
    ['"a${b"', "${", "missing `}` after `${`", ["a${b"]],
    ['"${}"', "${}", "missing name in `${}`", ["${}"]],
    ['"${a b}"', "${a b}", "`${a b}` is not a name, and there are no expressions", ["${a b}"]],
  ])("%s", (text, span, message, parts) => {
    expect(decode(text)).toMatchObject({ parts, faults: [[span, message]] });
  });

  test("an unclosed string", () => {
    expect(decode('"abc ', "open")).toMatchObject({
      parts: ["abc "],
      faults: [['"abc', 'unterminated string: missing `"`']],
    });
    expect(decode('"""a\nb', "open").faults).toEqual([['"""a', 'unterminated string: missing `"""`']]);
    expect(decode('"\\', "open").parts).toEqual([]);
  });
});

describe('between """ and """', () => {
  test.each([
    ['"""a"""', "a"],
    ['"""\na\n"""', "a\n"],
    ['"""\n  a\n    b\n  """', "a\n  b\n"],
    ['"""\n    a\n  """', "  a\n"],
    ['"""\n  a\n\n  b"""', "a\n\nb"],
    ['"""a\n  b\n  c"""', "a\nb\nc"],
    ['"""\r\n  a\r\n  b\r\n  """', "a\nb\n"],
    ['"""\n\ta\n  b\n"""', "\ta\n  b\n"],
    ['"""\n  \\ta\n  b"""', "\ta\nb"],
    ['"""\n  say "hi" \\"""\n  """', 'say "hi" """\n'],
    ['""""""', ""],
    ['"""\n\n"""', "\n"],
  ])("%j", (text, expected) => {
    const { parts, faults } = decode(text);
    expect(faults).toEqual([]);
    expect(parts.map((part) => (typeof part === "string" ? part : "?")).join("")).toBe(expected);
  });

  test("interpolations have spans", () => {
    expect(decode('"""\n  a ${b}\n  c\n  """')).toMatchObject({
      parts: ["a ", { path: "b" }, "\nc\n"],
      written: ["\n  a ", "${b}", "\n  c\n  "],
    });
  });
});

test.each(["\u200b", "a\ufeffb", 'say "\u00ad" twice', "a\rb", "\u001b[0m"])("%j is read as it was written", (text) => {
  expect(decode(writeValue(toWordOrString(text)))).toMatchObject({ parts: [text], faults: [] });
});

test("every short string of quotes, blanks and line breaks is read as it was written", () => {
  const extend = (texts: readonly string[]): string[] =>
    texts.flatMap((text) => [...'" \t\n/'].map((next) => text + next));
  // Between triple quotes, the blank in `\n "/` would count as indentation.
  for (let texts = extend([""]), length = 1; length <= 5; texts = extend(texts), length++)
    for (const text of texts) expect(decode(writeValue(toWordOrString(text))).parts.join(""), text).toBe(text);
});
