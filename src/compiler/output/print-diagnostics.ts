// Prints the diagnostics of a command other than `check`.
import type { Analysis } from "../analysis.ts";
import { isBackground, isSuggestion, type Diagnostic } from "../diagnostics/code.ts";
import { printText } from "../diagnostics/formats/text.ts";
import type { Shell } from "../shell.ts";

/**
 * Prints the diagnostics that `mesosc check` would report, plus those in `more`. Omits its suggestions for defaults,
 * unless mesosc.json raises their severity.
 */
export function printDiagnostics(
  { messages }: Shell,
  { diagnostics, allowed }: Analysis,
  more: readonly Diagnostic[] = [],
  { withBackground = false }: { readonly withBackground?: boolean } = {},
): void {
  const shown = [...diagnostics, ...more, ...allowed]
    .filter((each) => !isSuggestion(each))
    .filter((each) => withBackground || !isBackground(each));
  messages.write(printText(shown, messages.palette));
}

/** For a command that prints diagnostics only if errors stop it. */
export function checkedOrReported(shell: Shell, analysis: Analysis): Analysis["checked"] {
  if (analysis.checked === undefined) printDiagnostics(shell, analysis);
  return analysis.checked;
}
