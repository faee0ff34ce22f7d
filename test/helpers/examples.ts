// The examples of every diagnostic code, as cluster files.
import { codes } from "../../src/surfaces/explain/codes.generated.ts";
import type { Code } from "../../src/compiler/diagnostics/code.ts";
import { examplesOf, withoutCarets } from "../../src/compiler/diagnostics/examples.ts";
import type { Given } from "./analyze.ts";

/** Layers whose codes aren't caused by the content of a cluster file. */
const elsewhere = ["emit", "lint", "plan", "preflight", "settings", "status", "targets"];

type Files = Readonly<Record<string, string>>;

export interface CodeExample {
  readonly code: Code;
  readonly kind: "bad" | "good";
  /** With carets. */
  readonly marked: Files;
  readonly texts: Files;
  readonly given: Given;
  /** Whether analyzing the example reports the code. */
  readonly checked: boolean;
}

export const examples: readonly CodeExample[] = [...codes.values()].flatMap((code) => {
  return Object.entries(examplesOf(code)).map(([kind, { whole }]): CodeExample => {
    const { before, ...marked } = whole;
    const texts = Object.fromEntries(Object.entries(marked).map(([file, text]) => [file, withoutCarets(text)]));
    const given = {
      ...code.context,
      ...(before === undefined ? {} : { previous: before }),
      unstated: true as const,
    };
    // `port-shared` and `state-shared` require the analyses of several files, and `comparison-skipped` an output directory.
    const checked =
      !elsewhere.includes(code.layer) && !["port-shared", "state-shared", "comparison-skipped"].includes(code.code);
    return { code, kind: kind as "bad" | "good", marked, texts, given, checked };
  });
});

export const badExamples = examples.filter(({ kind, checked }) => kind === "bad" && checked);
