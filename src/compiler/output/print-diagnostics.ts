// Prints the diagnostics of a command other than `check`.
import type { Report } from "../reporting.ts";
import { describe } from "../diagnostics/describe.ts";
import { printInOrder } from "../diagnostics/formats/text.ts";
import { rankByHarm } from "../diagnostics/notices.ts";
import { escapeControls } from "../diagnostics/escape-controls.ts";
import type { CliContext } from "../cli-context.ts";
import { severityNames } from "../diagnostics/wording.ts";

/**
 * Prints the analysis' diagnostics, the most harmful first, and then a summary. Suggestions and notices about
 * versions are left out. If there are such notices, `withVersions` adds one line for all of them:
 *
 *     notice: the cluster runs ZooKeeper 3.4.6 (end of life, critical security advisories); run `mesosc check` for details
 */
export function printDiagnostics(
  { stderr }: CliContext,
  { diagnostics, allowed }: Report,
  { withVersions = false }: { readonly withVersions?: boolean } = {},
): void {
  const { palette } = stderr;
  // The diagnostics that `allow` comments suppress are printed only if they are changes. The summary counts the errors.
  const { inFull, versions } = rankByHarm([...diagnostics, ...allowed]);
  stderr.write(printInOrder(inFull, palette));
  if (!withVersions || versions === undefined) return;
  const { message, help = "" } = describe(versions);
  stderr.write(`${palette.information(severityNames.information)}: ${escapeControls(message)}; ${help}\n`);
}
