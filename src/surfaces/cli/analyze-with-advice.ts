// Analyzes a cluster file for a command that requires all of its statements, and doesn't begin with a comparison.
import { withAdviceFromHistory, type Analysis } from "../../compiler/analysis.ts";
import type { CliContext } from "../../compiler/cli-context.ts";
import { analyzeFile, type ExtraRequest } from "./analyze-files.ts";
import type { Flags } from "./flags.ts";
import { defaultHistory } from "./history-reader.ts";
import { inputFile } from "./input-files.ts";

/** If the file lacks a statement, and `more` has no earlier state, the default output directory may have better advice. */
export async function analyzeWithAdvice(
  cli: CliContext,
  file: string,
  flags: Flags,
  more?: ExtraRequest,
): Promise<Analysis> {
  const analysis = await analyzeFile(cli, file, flags, more);
  if (more?.previous !== undefined || more?.historyOf !== undefined) return analysis;
  return withAdviceFromHistory(analysis, () => defaultHistory(cli, flags)?.(inputFile(file, cli.folder)));
}
