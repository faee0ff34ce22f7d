// Reads back the generated files of every cluster file in the repository. These tests share a file, so each compiles once.
import { expect, test } from "vitest";
import { compare } from "../../../src/readers/records/compare.ts";
import { recordOf } from "../../../src/compiler/record/record-of.ts";
import { analysisOf } from "../../helpers/analyze.ts";
import { corpus } from "../../helpers/corpus.ts";
import { fewOf } from "../../helpers/fuzz.ts";
import { expectedQuestions, importAgain } from "../../helpers/import-again.ts";
import { targets } from "../../helpers/init.ts";
import { differences } from "../compiler/record/read-back.ts";
import { digestOf, readServiceLines, stored } from "../compiler/record/state-lines.ts";
import { expectInSync } from "../operations/status/in-sync.ts";

const clusters = fewOf(corpus()).flatMap(({ name, files, given }) => {
  const { checked } = analysisOf(files, given);
  return checked === undefined ? [] : [{ name, checked }];
});

// One example has a file that ends in an invisible character, which the readers trim as whitespace.
const readable = clusters.filter(({ name }) => name !== "invisible-character bad");

test.each(readable)("the files match the record: $name", ({ checked }) => {
  expect(differences(checked)).toEqual([]);
});

test("the record of every cluster file survives a round trip through the state file", () => {
  for (const { name, checked } of clusters) {
    const record = recordOf(checked);
    const again = readServiceLines(stored(record), digestOf) ?? { cluster: "", nodes: [] };
    expect(compare(again, record, targets), name).toEqual({ services: [], notCompared: [] });
    expect(compare(record, again, targets), name).toEqual({ services: [], notCompared: [] });
  }
});

// In one example, `prefix` has a different version from the cluster file.
const consistent = clusters.filter(({ name }) => name !== "prefix-release bad");

test.each(consistent)("status finds no drift: $name", ({ checked }) => expectInSync(checked));

const withServices = clusters.filter(({ checked }) => checked.roles.some(({ members }) => members.length > 0));

test.each(withServices)("import preserves the meaning: $name", async ({ checked }) => {
  const { comparison, questions, diagnostics, text, skipped } = await importAgain(checked);
  expect(questions).toEqual(expectedQuestions(checked));
  const reasons = skipped.map(({ reason }) => reason).filter((reason) => !reason.startsWith("invisible characters"));
  expect([...new Set(reasons)], text).toEqual([]);
  const errors = diagnostics.filter(({ code }) => code.severity === "error").map(({ code }) => code.code);
  expect(errors, text).toEqual([]);
  const different = comparison?.filter((each) => each.differences.length > 0);
  expect(different, text).toEqual([]);
});
