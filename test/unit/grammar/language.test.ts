// Every example in the language reference parses.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { describe as inWords } from "../../../src/compiler/diagnostics/describe.ts";
import { parse } from "../../../src/compiler/syntax/parse.ts";

const text = readFileSync(new URL("../../../grammar/language.md", import.meta.url), "utf8");
const blocks = [...text.matchAll(/^```(.*)\n([^]*?)^```$/gm)].map(([, tag = "", program = ""]) => ({ tag, program }));

test("every code block parses", () => {
  expect(blocks.length).toBeGreaterThan(15);
  expect(new Set(blocks.map(({ tag }) => tag))).toEqual(new Set(["mesos"]));
});

test.each(blocks.map(({ program }) => [/cluster \w+/.exec(program)?.[0] ?? program, program]))(
  "%s parses without a diagnostic",
  (_, program) => {
    const { file, diagnostics } = parse({ uri: "language.md", name: "language.md", text: program });
    expect(diagnostics.map((diagnostic) => inWords(diagnostic).message)).toEqual([]);
    expect(file.declarations.filter(({ kind, modifier }) => kind === "cluster" && modifier === undefined)).toHaveLength(
      1,
    );
  },
);
