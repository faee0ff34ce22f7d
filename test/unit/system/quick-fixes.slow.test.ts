// Each diagnostic in the examples of the codes and in the misconfigurations has a quick fix that works, or is a listed exception.
import { setImmediate } from "node:timers/promises";
import { expect, test } from "vitest";
import type { Diagnostic } from "../../../src/compiler/diagnostics/code.ts";
import { describe, fullText } from "../../../src/compiler/diagnostics/describe.ts";
import { misconfigurations, type CorpusEntry } from "../../helpers/corpus.ts";
import { badExamples } from "../../helpers/examples.ts";
import { fixExceptions, type FixException } from "../../helpers/fix-exceptions.ts";
import { applyAction, quickFixesOf } from "../../helpers/quick-fixes.ts";
import { openTexts, type Opened } from "../surfaces/lsp/in-memory.ts";

const clusters: readonly CorpusEntry[] = [
  ...badExamples.map(({ code, texts, given }) => ({ name: code.code, files: texts, given })),
  ...misconfigurations(),
];

function open({ files, given }: CorpusEntry): { session: Opened; diagnostics: readonly Diagnostic[] } {
  const session = openTexts(files, { otherFiles: given.otherFiles ?? {}, environment: given.environment ?? {} });
  return { session, diagnostics: session.analyzedFile(session.uri(Object.keys(files)[0]))?.analysis.diagnostics ?? [] };
}

function matches(exception: FixException, code: string, text: string): boolean {
  return typeof exception === "string" ? exception === code : exception[0] === code && exception[1].test(text);
}

test("each diagnostic has a quick fix that removes it, or is a current exception", async () => {
  const exceptions = Object.values(fixExceptions).flat();
  const stale = new Set(exceptions);
  const faults: string[] = [];
  const seen = new Set<string>();
  for (const entry of clusters) {
    // The watchdog kills a worker whose event loop stays blocked.
    await setImmediate();
    const { session, diagnostics } = open(entry);
    for (const diagnostic of diagnostics) {
      const { code } = diagnostic.code;
      const text = fullText(describe(diagnostic));
      // Most clusters share the same notices.
      if (seen.has(text)) continue;
      seen.add(text);

      const actions = await quickFixesOf(diagnostic, session);
      if (actions.length === 0) {
        const exception = exceptions.find((each) => matches(each, code, text));
        if (exception === undefined) faults.push(`${entry.name}: no quick fix for ${code}: ${text}`);
        else stale.delete(exception);
      }
      const count = (all: readonly Diagnostic[]): number => all.filter((each) => each.code.code === code).length;
      for (const action of actions) {
        const edited = Object.entries(entry.files).map(
          ([name, source]) => [name, applyAction(action, session.uri(name), source)] as const,
        );
        const after = open({ ...entry, files: Object.fromEntries(edited) }).diagnostics;
        if (count(after) >= count(diagnostics)) faults.push(`${entry.name}: "${action.title}" leaves ${code}`);
        // Only a fix that keeps the meaning may be applied without review.
        if (action.isPreferred === true && !diagnostics.some(({ fix }) => fix?.safe && fix.title === action.title))
          faults.push(`${entry.name}: "${action.title}" is preferred`);
      }
    }
  }
  expect(faults).toEqual([]);
  expect([...stale]).toEqual([]);
});
