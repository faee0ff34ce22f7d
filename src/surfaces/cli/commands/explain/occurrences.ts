// Shows where the user's files have a diagnostic, with the source lines and the help that `check` omits for a notice.
import type { Diagnostic } from "../../../../compiler/diagnostics/code.ts";
import { collectSecrets, printDiagnostic } from "../../../../compiler/diagnostics/formats/text.ts";
import { sortDiagnostics } from "../../../../compiler/diagnostics/sort.ts";
import { escapeControls } from "../../../../compiler/diagnostics/escape-controls.ts";
import { formatList } from "../../../../compiler/diagnostics/wording.ts";
import { comparesStates } from "../../../../compiler/reporting.ts";
import type { CliContext } from "../../../../compiler/cli-context.ts";
import { alreadyRead, analyzeFiles } from "../../analyze-files.ts";
import { checkOperands } from "../../check-operands.ts";
import type { Flags } from "../../flags.ts";
import { defaultComparison } from "../../history-reader.ts";

export async function printOccurrences(
  wanted: string,
  paths: readonly string[],
  flags: Flags,
  cli: CliContext,
): Promise<string> {
  const { palette } = cli.stdout;
  const all = await checkPaths(paths, flags, cli);
  const found = sortDiagnostics(all.filter(({ code, allowed }) => code.code === wanted && allowed === undefined));
  const place = escapeControls(formatList(paths));
  if (found.length === 0 && comparesStates({ code: { code: wanted } }))
    return "This diagnostic compares a cluster with its earlier state, which `explain` reads only from out.deployed, out/ and the snapshot, and not with -D. For a different state, use `mesosc plan`.\n";
  if (found.length === 0) return `\`mesosc check\` doesn't report ${wanted} for ${place}.\n`;
  const secrets = collectSecrets(all);
  const frames = found.map((diagnostic) => printDiagnostic(diagnostic, palette, secrets));
  return [`${palette.strong(`In ${place}:`)}\n`, ...frames].join("\n");
}

async function checkPaths(paths: readonly string[], flags: Flags, cli: CliContext): Promise<readonly Diagnostic[]> {
  const { clusterFiles, others, texts } = await checkOperands(paths, cli);
  const more = { disk: alreadyRead(texts, cli), comparisonOf: defaultComparison(cli, flags), mayBeDeployed: true };
  const analyses = await analyzeFiles(cli, clusterFiles, flags, more);
  const inClusterFiles = analyses.flatMap(({ diagnostics, allowed }) => [...diagnostics, ...allowed]);
  if (others.length === 0) return inClusterFiles;
  const { checkDaemonFiles } = await import("../../check-daemon-files.ts");
  return [...inClusterFiles, ...(await checkDaemonFiles(others, texts, cli, flags)).diagnostics];
}
