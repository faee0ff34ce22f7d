// A part of `.ci/full` passes only if its tests have run.
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../helpers/folder.ts";
import { isPassed, readResult, summaryOf } from "../../helpers/part-results.ts";

function resultOf(name: string, exitCode: number, file: string, statuses: readonly string[], minutes = 1) {
  const assertionResults = statuses.map((status, index) => ({ status, fullName: `test ${index}` }));
  const testResults = [{ name: import.meta.filename, status: file, assertionResults }];
  const folder = temporaryFolder({ "results.json": JSON.stringify({ testResults }) });
  return readResult(join(folder, "results.json"), { name, exitCode, minutes });
}

test("a failure, a skip, a file that doesn't load and a crash each fail their part", () => {
  const results = [
    resultOf("slow", 0, "passed", ["passed", "passed"], 41),
    resultOf("failure", 1, "failed", ["passed", "failed"]),
    resultOf("skip", 0, "passed", ["passed", "skipped"]),
    resultOf("load", 1, "failed", []),
    readResult(join(temporaryFolder(), "missing.json"), { name: "crash", exitCode: 0, minutes: 0 }),
  ];
  expect(results.map(isPassed)).toEqual([true, false, false, false, false]);
  expect(summaryOf(results)).toBe(`failed:  test/unit/helpers/part-results.test.ts > test 1
skipped: test/unit/helpers/part-results.test.ts > test 1
failed:  test/unit/helpers/part-results.test.ts

part      passed   failed  skipped  minutes  result
slow           2        0        0     41.0  passed
failure        1        1        0      1.0  FAILED
skip           1        0        1      1.0  FAILED
load           0        1        0      1.0  FAILED
crash          0        0        0      0.0  FAILED`);
});
