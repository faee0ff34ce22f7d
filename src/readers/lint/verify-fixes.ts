// Verifies the fixes of a daemon's own files by checking the edited files again.
import type { Diagnostic, Fix } from "../../compiler/diagnostics/code.ts";
import { applyFix } from "../../compiler/diagnostics/fixes.ts";
import { findFailures } from "../../compiler/workspace/verify-fixes.ts";
import { lint, type LintInput, type LintResult } from "./lint.ts";

/** `before` is the result for the input as it is. */
export function verifyLintFix(input: LintInput, before: LintResult, diagnostic: Diagnostic, fix: Fix): boolean {
  const { disk } = input;
  const texts = new Map([...applyFix(fix)].map(([{ uri }, text]) => [uri, text]));
  const after = lint({ ...input, disk: { ...disk, peek: (path) => texts.get(disk.shown(path)) ?? disk.peek(path) } });
  return findFailures(before.unmerged, after.unmerged, [{ diagnostic, edits: fix.edits }]).length === 0;
}
