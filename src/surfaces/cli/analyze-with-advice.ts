// Analyzes a cluster file for a command that requires all of its statements, and doesn't begin with a comparison.
import { analyzeAgain, type Analysis } from "../../compiler/analysis.ts";
import type { CliContext } from "../../compiler/cli-context.ts";
import { isError } from "../../compiler/reporting.ts";
import { analyzeFile, type ExtraRequest } from "./analyze-files.ts";
import type { Flags } from "./flags.ts";
import { defaultComparison } from "./history-reader.ts";
import { inputFile } from "./input-files.ts";

/** If the file lacks a statement, its earlier state may have better advice. */
export async function analyzeWithAdvice(
  cli: CliContext,
  file: string,
  flags: Flags,
  more?: ExtraRequest,
): Promise<Analysis> {
  const analysis = await analyzeFile(cli, file, flags, more);
  const lacksStatement = analysis.diagnostics.filter(isError).some(({ code }) => code.isAssumption === true);
  if (!lacksStatement) return analysis;
  return analyzeAgain(analysis, await defaultComparison(cli, flags)?.(inputFile(file, cli.folder)));
}
