// Machine-readable output matches its schemas.
import { readFileSync } from "node:fs";
import { Ajv, type ValidateFunction } from "ajv";
import { describe, expect, test } from "vitest";
import statusSchema from "../../../../src/operations/status/status.schema.generated.json" with { type: "json" };
import planSchema from "../../../../src/operations/plan/plan.schema.generated.json" with { type: "json" };
import schema from "../../../../src/compiler/diagnostics/diagnostics.schema.generated.json" with { type: "json" };
import { printJson } from "../../../../src/compiler/diagnostics/formats/json.ts";
import { printSarif } from "../../../../src/compiler/diagnostics/formats/sarif.ts";
import { diagnosticsOf } from "../../../helpers/analyze.ts";
import { badExamples } from "../../../helpers/examples.ts";
import { sample, source, spanOf } from "./sample.ts";

const sarifSchema = JSON.parse(
  readFileSync(new URL("../../../../fixtures/schemas/sarif-2.1.0.json", import.meta.url), "utf8"),
) as Record<string, unknown>;
// The schema uses an older draft, which differs only in these keys.
const { $schema: _, id: __, ...sarifBody } = sarifSchema;

const isJson = new Ajv({ allErrors: true, strictTypes: false, allowUnionTypes: true }).compile(schema);
const isSarif = new Ajv({ allErrors: true, strict: false, validateFormats: false, unicodeRegExp: false }).compile(
  sarifBody,
);

function expectValid(validate: ValidateFunction, text: string): void {
  validate(JSON.parse(text));
  expect(validate.errors ?? []).toEqual([]);
}

const badFindings = badExamples.map(({ code, texts, given }) => [code.code, diagnosticsOf(texts, given)] as const);

describe.each(badFindings)("%s", (_, found) => {
  test("json", () => {
    expect(found.length).toBeGreaterThan(0);
    expectValid(isJson, printJson(found));
  });

  test("sarif", () => {
    expectValid(isSarif, printSarif(found));
  });
});

test("output with all diagnostics and with none is valid", () => {
  const all = badFindings.flatMap(([, found]) => found);
  for (const found of [all, []]) {
    expectValid(isJson, printJson(found));
    expectValid(isSarif, printSarif(found));
  }
});

test("the published schemas allow keys that later versions add", () => {
  for (const published of [schema, planSchema, statusSchema])
    expect(JSON.stringify(published)).not.toContain('"additionalProperties":false');
});

test("the schemas reject invalid output", () => {
  const [text] = [printJson([sample(spanOf(source("x"), "x"))])];
  expect(isJson(JSON.parse(text.replace('"line": 1', '"line": 0')))).toBe(false);
  expect(isJson(JSON.parse(text.replace('"help"', '"hint"')))).toBe(false);
  const sarif = printSarif([sample(spanOf(source("x"), "x"))]);
  expect(isSarif(JSON.parse(sarif.replace('"level"', '"severity"')))).toBe(false);
  expect(isSarif(JSON.parse(sarif.replace('"startLine": 1', '"startLine": 0')))).toBe(false);
});
