// Every golden case matches the actual output. `UPDATE=1 npm test -- test/unit/compiler/golden.test.ts` rewrites them.
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import fastGlob from "fast-glob";
import { describe, expect, test } from "vitest";
import { runGoldenCase } from "../../helpers/golden-case.ts";

const folder = fileURLToPath(new URL("../../../fixtures/golden", import.meta.url));
/** `system/every-option.test.ts` covers the cases in `every-option`. */
const cases = fastGlob.sync("**/*.golden", { cwd: folder, ignore: ["every-option"] }).sort();

describe.each(cases)("%s", (name) => {
  const path = `${folder}/${name}`;
  const question = /^.*\?$/m.exec(readFileSync(path, "utf8"))?.[0] ?? "has no question";
  test(question, () => {
    const { written, actual } = runGoldenCase(path);
    expect(actual).toBe(written);
    expect(question).toMatch(/\?$/);
  });
});

test("there are golden cases", () => {
  expect(cases.length).toBeGreaterThan(0);
});
