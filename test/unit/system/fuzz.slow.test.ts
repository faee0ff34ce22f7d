// Any input, however broken, yields a result whose diagnostics point inside the source.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { printText } from "../../../src/compiler/diagnostics/formats/text.ts";
import { plain } from "../../../src/compiler/diagnostics/palette.ts";
import { generate } from "../../../src/compiler/generate/generate.ts";
import { isSafePath } from "../../../src/compiler/emit/output.ts";
import { reveal } from "../../../src/support/secret.ts";
import { analysisOf, type Given } from "../../helpers/analyze.ts";
import { corpus, type CorpusEntry } from "../../helpers/corpus.ts";
import { fewOf, runs } from "../../helpers/fuzz.ts";
import { anyCharacter, hostileText } from "../../helpers/hostile-text.ts";
import { literal, validCluster } from "../../helpers/valid-cluster.ts";

const entries = corpus();
const tokens = [
  ...new Set(entries.flatMap(({ files }) => Object.values(files).join("\n").match(tokenPattern()) ?? [])),
];

/** Words, strings, punctuation and whitespace: independent of the tokens of the language. */
function tokenPattern(): RegExp {
  return /"(?:[^"\\\n]|\\.)*"|[\w.$]+|\s+|[^\w\s]/g;
}

/** Compiles as far as possible, and checks the invariants that hold for any input. */
function compileAny(files: Readonly<Record<string, string>>, given: Given): "compiled" | "refused" {
  const { diagnostics, checked } = analysisOf(files, given);
  for (const { span, related, fix } of diagnostics) {
    const spans = [span, ...related.map((each) => each.span), ...(fix?.edits ?? []).map((edit) => edit.span)];
    for (const { source, start, end } of spans) {
      if (!(0 <= start && start <= end && end <= source.text.length)) {
        throw new Error(`${String(start)} to ${String(end)} in ${String(source.text.length)}`);
      }
    }
  }
  expect(printText(diagnostics, plain)).not.toMatch(/\bundefined\b|\bNaN\b|\[object /);
  expect(checked === undefined).toBe(diagnostics.some(({ code }) => code.severity === "error"));
  if (checked === undefined) return "refused";
  for (const { files } of generate(checked).nodes()) {
    for (const { path, content } of files) {
      if (!isSafePath(path) || reveal(content).includes("\0")) throw new Error(`${path} must not be written`);
    }
  }
  return "compiled";
}

/** A change of one character, token or line; positions are fractions of the length. */
const change = fc.record({
  unit: fc.constantFrom<RegExp>(/[^]/gu, tokenPattern(), /[^\n]*\n?/g),
  operation: fc.constantFrom("remove", "double", "swap", "replace", "insert"),
  at: fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true }),
  other: fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true }),
  text: fc.oneof(
    fc.constantFrom(...tokens),
    hostileText(() => true),
  ),
});

type Change = typeof change extends fc.Arbitrary<infer Value> ? Value : never;

function changed(text: string, { unit, operation, at, other, text: added }: Change): string {
  const pieces: readonly string[] = text.match(unit) ?? [];
  const index = Math.floor(at * pieces.length);
  const second = Math.floor(other * pieces.length);
  const [here = "", there = ""] = [pieces[index], pieces[second]];
  switch (operation) {
    case "remove":
      return pieces.toSpliced(index, 1 + (second % 3)).join("");
    case "double":
      return pieces.toSpliced(index, 0, here).join("");
    case "swap":
      return pieces.with(index, there).with(second, here).join("");
    case "replace":
      return pieces.toSpliced(index, 1, added).join("");
    default:
      return pieces.toSpliced(index, 0, added).join("");
  }
}

const mutant = fc
  .record({ program: fc.constantFrom(...entries), changes: fc.array(change, { minLength: 1, maxLength: 4 }) })
  .map(({ program: entry, changes }): CorpusEntry => {
    const [main = "", ...others] = Object.keys(entry.files);
    const text = changes.reduce(
      (before, each) => (before === "" ? each.text : changed(before, each)),
      entry.files[main] ?? "",
    );
    const rest = Object.fromEntries(others.map((name) => [name, entry.files[name] ?? ""]));
    return { ...entry, files: { [main]: text, ...rest } };
  });

test("the invariants hold for the repository's cluster files", () => {
  expect(fewOf(entries).map(({ files, given }) => compileAny(files, given))).toContain("compiled");
});

test("the invariants hold for cluster files with random changes", async () => {
  let compiled = 0;
  const count = runs(1200);
  await fc.assert(
    fc.property(mutant, ({ files, given }) => {
      if (compileAny(files, given) === "compiled") compiled++;
    }),
    count,
  );
  // Some must compile, or the code after the checks would never run.
  expect(compiled).toBeGreaterThan(count.numRuns / 40);
});

test("the invariants hold for any string", async () => {
  const scraps = fc.array(fc.constantFrom(...tokens), { maxLength: 80 }).map((pieces) => pieces.join(""));
  const text = fc.oneof(
    scraps,
    hostileText(() => true),
    fc.string({ unit: anyCharacter, maxLength: 200 }),
  );
  await fc.assert(
    fc.property(text, (each) => {
      compileAny({ "cluster.mesos": each }, {});
    }),
    runs(300),
  );
});

test("any valid cluster compiles", async () => {
  await fc.assert(
    fc.property(validCluster(), (text) => {
      const { diagnostics } = analysisOf(text);
      expect(diagnostics.filter(({ code }) => code.severity === "error").map((each) => each.code.code)).toEqual([]);
      expect(compileAny({ "cluster.mesos": text }, {})).toBe("compiled");
    }),
    runs(100),
  );
});

const named = (name: string): string => `cluster ${name}
node ${name}[1..3] at 10.0.0.[1..3]
ensemble ${name} on ${name}[1..3] { dataDir = "/srv/\${node.name}" }
masters on ${name}[1..3] { work_dir = "/srv/\${cluster.name}/\${node.name}" }
framework marathon as ${name} on ${name}1
`;

test("no name or path can escape from its node's directory", async () => {
  const dots = fc.array(fc.constantFrom("..", ".", "/", "a", "etc", "\\", "%2e", "‥", "．．", " ", "\0", "-"), {
    minLength: 1,
    maxLength: 8,
  });
  const name = fc.oneof(
    dots.map((parts) => parts.join("")),
    hostileText((text) => text !== ""),
  );
  await fc.assert(
    fc.property(name, (each) => {
      compileAny({ "cluster.mesos": named(each) }, {});
      compileAny(
        { "cluster.mesos": named("m").replaceAll('"/srv/', `"/srv/\${bad}`) + `let bad = ${literal(each)}\n` },
        {},
      );
    }),
    runs(100),
  );
});
