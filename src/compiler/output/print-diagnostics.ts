// Prints the diagnostics of a command other than `check`.
import type { Analysis } from "../analysis.ts";
import type { Diagnostic } from "../diagnostics/code.ts";
import { describe } from "../diagnostics/describe.ts";
import { printInOrder } from "../diagnostics/formats/text.ts";
import { rankByHarm } from "../diagnostics/notices.ts";
import { visible } from "../diagnostics/visible.ts";
import type { Shell } from "../shell.ts";

/** Prints the analysis' diagnostics and those in `more`, as `rankByHarm` selects them. `withVersions` adds the line about versions. */
export function printDiagnostics(
  { messages }: Shell,
  { diagnostics, allowed }: Analysis,
  more: readonly Diagnostic[] = [],
  { withVersions = false }: { readonly withVersions?: boolean } = {},
): void {
  const { palette } = messages;
  const { inFull, versions } = rankByHarm([...diagnostics, ...more, ...allowed]);
  messages.write(printInOrder(inFull, palette));
  if (!withVersions || versions === undefined) return;
  const { message, help = "" } = describe(versions);
  messages.write(`${palette.information("note")}: ${visible(message)}; ${help}\n`);
}
