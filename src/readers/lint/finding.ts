// Creates a diagnostic in a user's file, with the code of the corresponding problem in a cluster file.
import type { Problem } from "../../compiler/checks/check.ts";
import { diagnose, fromWords, type Code, type Diagnostic, type Words } from "../../compiler/diagnostics/code.ts";
import type { Span } from "../../compiler/text/source.ts";
import { decideSeverity, type SeverityCap } from "./severity.ts";

export interface LintProblem extends Problem {
  /** Equal for the findings about one mistake, if their words differ because they name the line. */
  readonly mistake?: string;
}

/** `severityCap` can lower the severity of `problem` or `code`. */
export function finding(code: Code, span: Span, problem: LintProblem, severityCap?: SeverityCap): Diagnostic {
  const severity = decideSeverity(problem.severity ?? code.severity, severityCap);
  const worded: Code<Words> = { ...code, ...fromWords, severity };
  return diagnose(worded, span, problem, problem);
}
