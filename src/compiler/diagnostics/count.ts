// Counts diagnostics by severity, for the summary line and for exit codes.
import type { Diagnostic, Severity } from "./code.ts";
import { pluralize } from "./wording.ts";

export interface Counts {
  /** @minimum 0 */
  readonly errors: number;
  /** @minimum 0 */
  readonly warnings: number;
  /** @minimum 0 */
  readonly information: number;
  /**
   * Errors that an `allow` comment suppresses. The other counts exclude suppressed diagnostics.
   * @minimum 0
   */
  readonly allowedErrors: number;
}

export function countDiagnostics(diagnostics: readonly Diagnostic[]): Counts {
  const ofSeverity = (severity: Severity) => diagnostics.filter(({ code }) => code.severity === severity);
  const active = (severity: Severity) => ofSeverity(severity).filter(({ allowed }) => allowed === undefined).length;
  return {
    errors: active("error"),
    warnings: active("warning"),
    information: active("information"),
    allowedErrors: ofSeverity("error").length - active("error"),
  };
}

/** `2 errors, 1 warning, 1 allowed error`, or `no findings`. */
export function summarize({ errors, warnings, information, allowedErrors }: Counts): string {
  const parts = [
    ...(errors > 0 ? [pluralize(errors, "error")] : []),
    ...(warnings > 0 ? [pluralize(warnings, "warning")] : []),
    ...(information > 0 ? [pluralize(information, "notice")] : []),
    ...(allowedErrors > 0 ? [pluralize(allowedErrors, "allowed error")] : []),
  ];
  return parts.length === 0 ? "no findings" : parts.join(", ");
}
