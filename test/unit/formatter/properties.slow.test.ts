// Formatting any cluster file preserves its syntax and comments, and is idempotent.
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { applyFix } from "../../../src/compiler/diagnostics/fixes.ts";
import { findAllows } from "../../../src/compiler/syntax/allows.ts";
import { format, formatRange } from "../../../src/formatter/format.ts";
import { piecesOf } from "../../../src/formatter/pieces.ts";
import { parse } from "../../../src/compiler/syntax/parse.ts";
import type { FileSyntax } from "../../../src/compiler/syntax/syntax.ts";
import type { Source } from "../../../src/compiler/text/source.ts";
import { anyLayout, arbitrarySource } from "../../helpers/arbitrary-source.ts";
import { runs } from "../../helpers/fuzz.ts";
import { outline } from "../../helpers/outline.ts";
import {
  clusterFiles,
  goodExamples,
  languageSources,
  starterFiles,
  goldenCaseSources,
} from "../../helpers/cluster-files.ts";

function sourceOf(text: string): Source {
  return { uri: "a.mesos", name: "a.mesos", text };
}

/** The syntax tree of a valid source. */
function read(text: string): FileSyntax {
  const { file, diagnostics } = parse(sourceOf(text));
  expect(diagnostics).toEqual([]);
  return file;
}

/** Tokens and comments in order, without whitespace that depends on the indentation. */
function words(file: FileSyntax): readonly string[] {
  return piecesOf(file).map(({ kind, text }) => {
    const isShown = kind === "token" && !text.startsWith('"""');
    return isShown
      ? text
      : text
          .split(/\r\n|\n|\r/)
          .map((line) => line.trim())
          .join("\n");
  });
}

/** The tokens on the lines of each allow comment. */
function covered(file: FileSyntax): readonly (readonly number[])[] {
  const tokens = piecesOf(file).filter(({ kind }) => kind === "token");
  return findAllows(file).map(({ targetLines }) =>
    tokens.flatMap(({ line, lastLine }, index) =>
      targetLines.includes(line) || targetLines.includes(lastLine) ? [index] : [],
    ),
  );
}

function formatted(text: string): string {
  const result = format(sourceOf(text));
  if (!("text" in result)) throw new Error("a valid source was not formatted");
  return result.text;
}

function expectFaithful(text: string): void {
  const before = read(text);
  const result = formatted(text);
  const after = read(result);
  expect(outline(after)).toBe(outline(before));
  expect(words(after)).toEqual(words(before));
  // Nothing can be reported on a line with only a comma.
  const now = covered(after);
  covered(before).forEach((tokens, index) => {
    if (tokens.length > 0) expect(now[index]).toEqual(tokens);
  });
  expect(formatted(result)).toBe(result);
  // All lines end alike, and a clone with `core.autocrlf` is formatted too.
  const unix = result.replaceAll("\r\n", "\n");
  const windows = unix.replaceAll("\n", "\r\n");
  expect([unix, windows]).toContain(result);
  expect(formatted(windows)).toBe(windows);
  // The whitespace before a comment that may cut a value stays as it is.
  const cuts = new Set(after.comments.flatMap(({ valueStart, span }) => (valueStart === undefined ? [] : span.start)));
  const outsideCuts = result.replaceAll(/[\t ]+/g, (gap, start: number) => (cuts.has(start + gap.length) ? " " : gap));
  expect(outsideCuts.replaceAll("\r\n", "\n")).not.toMatch(/\r|\t(?![^]*""")|\n\n\n(?![^]*""")/);
}

function isSound(text: string): boolean {
  return parse(sourceOf(text)).diagnostics.length === 0;
}

const programs = [...clusterFiles, ...goldenCaseSources, ...languageSources, ...goodExamples, ...starterFiles].map(
  ([, text]) => text,
);

describe("formatting keeps syntax and comments", () => {
  test("of the repository's cluster files", () => {
    for (const program of programs) expectFaithful(program);
  });

  test("of the repository's cluster files in random layouts", async () => {
    const layouts = fc.constantFrom(...programs).chain(anyLayout);
    await fc.assert(fc.property(layouts.filter(isSound), expectFaithful), runs(500));
  });

  test("of a label that gets the column of `observers`", () => {
    expectFaithful("ensemble e\n# mesosc: allow framework-single x\n{ observers = a, # comment\nrack = b, c }\n");
  });

  test("of generated cluster files in random layouts", async () => {
    const layouts = arbitrarySource.chain(anyLayout);
    await fc.assert(fc.property(layouts.filter(isSound), expectFaithful), runs(1000));
  });
});

test("formatting a range leaves the rest unchanged, and formatting the whole range equals `format`", async () => {
  const layouts = fc
    .oneof(fc.constantFrom(...programs), arbitrarySource)
    .chain(anyLayout)
    .filter(isSound);
  await fc.assert(
    fc.property(layouts, fc.nat(), fc.nat(), (text, one, other) => {
      const source = sourceOf(text);
      const apply = (start: number, end: number): string => {
        const result = formatRange(source, { start, end });
        const edits = "edits" in result ? result.edits : [];
        return edits.length === 0 ? text : (applyFix({ title: "", edits }).get(source) ?? "");
      };
      expect(apply(0, text.length)).toBe(formatted(text));
      const [start, end] = [one % (text.length + 1), other % (text.length + 1)].sort((a, b) => a - b);
      const file = read(apply(start ?? 0, end ?? 0));
      expect(outline(file)).toBe(outline(read(text)));
      expect(words(file)).toEqual(words(read(text)));
    }),
    runs(500),
  );
});
