// Every example in the language reference compiles without diagnostics.
import { expect, test } from "vitest";
import { describe as inWords } from "../../../src/compiler/diagnostics/describe.ts";
import { specificAnalysisOf } from "../../helpers/analyze.ts";
import { languageExamples } from "../../helpers/corpus.ts";

test.each(languageExamples().map((program) => [program.name, program] as const))("%s", (_, { files, given }) => {
  const { diagnostics, checked } = specificAnalysisOf(files, given);
  expect(diagnostics.map(inWords).map(({ code, message }) => `${code}: ${message}`)).toEqual([]);
  expect(checked?.nodes.length).toBeGreaterThan(0);
});
