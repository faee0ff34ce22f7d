// Helpers that test one diagnostic code: its position, its message and its fix.
import { expect, test } from "vitest";
import type { Diagnostic } from "../../src/compiler/diagnostics/code.ts";
import { describe as inWords } from "../../src/compiler/diagnostics/describe.ts";
import { examplesOf } from "../../src/compiler/diagnostics/examples.ts";
import { applyToOwnText, diagnosticsOf, type Given } from "./analyze.ts";
import { drawMarked, markOf, readMarked } from "./marked.ts";

/** Completes a snippet without nodes as the examples of codes are completed: m[1..3] with an ensemble and masters. */
export function completeCluster(clusterFile: string): string {
  if (/^node /m.test(clusterFile)) return clusterFile;
  const whole = examplesOf({ bad: clusterFile, good: "" }).bad.whole["cluster.mesos"] ?? "";
  // A fix can append to the ensemble's block, so that block has only the test's own settings.
  const statement = "(?:forceSnapshotSync = true|packaging = tarball  version = 3.9.7)";
  const added = new RegExp(` \\{ ${statement} \\}|\\n {2}${statement}\\n| {2}${statement}`, "g");
  return new RegExp(statement).test(clusterFile) ? whole : whole.replaceAll(added, "");
}

/** Declares a test per title. The carets show what `code` must underline; without carets, it must not be reported. */
export function testMarks(code: string, cases: Readonly<Record<string, string>>, given?: Given): void {
  for (const [title, text] of Object.entries(cases)) test(title, () => expectMarked(code, text, given));
}

/** Declares a test per title, which expects the messages of `code` or their number. */
export function testMessages(
  code: string,
  cases: Readonly<Record<string, readonly [program: string, ...found: readonly string[] | readonly [number]]>>,
  given?: Given,
): void {
  for (const [title, [clusterFile, ...found]] of Object.entries(cases))
    test(title, () => {
      const all = messages(code, clusterFile, given);
      expect(typeof found[0] === "number" ? [all.length] : all).toEqual(found);
    });
}

/** Declares a test per title, with the cluster file before and after the fix. */
export function testFixes(
  code: string,
  cases: Readonly<Record<string, readonly [before: string, after: string]>>,
  given?: Given,
): void {
  for (const [title, [before, after]] of Object.entries(cases))
    test(title, () => expect(afterFix(code, before, given)).toBe(completeCluster(after)));
}

/** Expects that the diagnostics of `code` underline exactly what the carets underline, with the same labels. */
export function expectMarked(code: string, text: string, given?: Given): void {
  const { clusterFile } = readMarked(completeCluster(text));
  expect(drawMarked(clusterFile, found(code, clusterFile, given).map(markOf))).toBe(completeCluster(text));
}

/** The messages of one code. */
export function messages(code: string, clusterFile: string, given?: Given): string[] {
  return found(code, clusterFile, given).map((diagnostic) => inWords(diagnostic).message);
}

/** The help text of the first diagnostic with this code. */
export function help(code: string, clusterFile: string, given?: Given): string | undefined {
  const diagnostic = first(code, clusterFile, given);
  return diagnostic && inWords(diagnostic).help;
}

/** The cluster file after the fix of the first diagnostic with this code. */
export function afterFix(code: string, clusterFile: string, given?: Given): string {
  const fix = first(code, clusterFile, given)?.fix;
  expect(fix, `${code} offers a fix`).toBeDefined();
  const [text = ""] = fix === undefined ? [] : applyToOwnText(fix).values();
  return text;
}

/** From the test's own text, unless the errors about its missing settings hide the diagnostic. */
function first(code: string, clusterFile: string, given?: Given): Diagnostic | undefined {
  return found(code, clusterFile, { unstated: true, ...given })[0] ?? found(code, clusterFile, given)[0];
}

function found(code: string, clusterFile: string, { previous, ...given }: Given = {}): readonly Diagnostic[] {
  const before = previous === undefined ? {} : { previous: completeCluster(previous) };
  return diagnosticsOf(completeCluster(clusterFile), { unstated: [code], ...given, ...before }).filter(
    (diagnostic) => diagnostic.code.code === code,
  );
}
