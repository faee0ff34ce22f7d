// Creates a diagnostic in a user's file, with the code of the corresponding problem in a cluster file.
import type { Problem } from "../../compiler/checks/check.ts";
import { diagnose, fromWords, type Code, type Diagnostic, type Words } from "../../compiler/diagnostics/code.ts";
import type { Span } from "../../compiler/text/source.ts";
import { decideSeverity, type Reservation } from "./severity.ts";

/** The severity of `problem` or `code` is the harm, which `reservation` can lower. */
export function finding(code: Code, span: Span, problem: Problem, reservation?: Reservation): Diagnostic {
  const severity = decideSeverity(problem.severity ?? code.severity, reservation);
  const worded: Code<Words> = { ...code, ...fromWords, severity };
  return diagnose(worded, span, problem, problem);
}
