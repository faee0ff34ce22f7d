// The results of the parts of `.ci/full`, from Vitest's JSON reports.
import { existsSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import type { JsonTestResults } from "vitest/node";
import { patternOf, type Sample } from "../levels.ts";

const root = join(import.meta.dirname, "../..");

interface PartRun {
  readonly name: string;
  /** `null` if a signal ended Vitest. */
  readonly exitCode: number | null;
  readonly minutes: number;
}

export interface PartResult extends PartRun {
  readonly passed: number;
  /** The names of tests, and of files that failed outside a test. */
  readonly failed: readonly string[];
  readonly skipped: readonly string[];
}

/** If Vitest crashed, there is no report. With `samples`, other tests don't count, and a sample that doesn't exist has failed. */
export function readResult(report: string, run: PartRun, samples?: readonly Sample[]): PartResult {
  const files = existsSync(report) ? (JSON.parse(readFileSync(report, "utf8")) as JsonTestResults).testResults : [];
  let passed = 0;
  const failed: string[] = [];
  const skipped: string[] = [];
  for (const file of files) {
    const path = relative(root, file.name);
    const tests = file.assertionResults.filter(({ fullName }) => !samples || patternOf(samples).test(fullName));
    if (file.status === "failed" && !tests.some(({ status }) => status === "failed")) failed.push(path);
    for (const { status, fullName } of tests) {
      if (status === "passed") passed++;
      else (status === "failed" ? failed : skipped).push(`${path} > ${fullName}`);
    }
  }
  const names = files.flatMap((file) => file.assertionResults.map(({ fullName }) => fullName));
  for (const sample of samples ?? [])
    if (!names.some((name) => patternOf([sample]).test(name)))
      failed.push(`${sample.file} has no test "${sample.title}"`);
  return { ...run, passed, failed, skipped };
}

export function isPassed({ exitCode, passed, failed, skipped }: PartResult): boolean {
  return exitCode === 0 && passed > 0 && failed.length === 0 && skipped.length === 0;
}

function rowOf(result: PartResult): readonly string[] {
  const { name, passed, failed, skipped, minutes } = result;
  const verdict = isPassed(result) ? "passed" : "FAILED";
  return [name, ...[passed, failed.length, skipped.length].map(String), minutes.toFixed(1), verdict];
}

/** The tests that didn't pass, and then a table with a row for each part. */
export function summaryOf(results: readonly PartResult[]): string {
  const problems = results.flatMap(({ failed, skipped }) => [
    ...failed.map((name) => `failed:  ${name}`),
    ...skipped.map((name) => `skipped: ${name}`),
  ]);
  const rows = [["part", "passed", "failed", "skipped", "minutes", "result"], ...results.map(rowOf)];
  const width = Math.max(...rows.map(([name = ""]) => name.length));
  const table = rows.map(([name = "", ...cells]) => {
    const figures = cells.slice(0, -1).map((cell) => cell.padStart(7));
    return [name.padEnd(width), ...figures, cells.at(-1)].join("  ");
  });
  return [...problems, "", ...table].join("\n").trimStart();
}
