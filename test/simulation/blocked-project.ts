// Writes the executor's files for a blocked change. `compile` rejects such a change, whereas `apply` lets the executor refuse it.
import type { CliContext } from "../../src/compiler/cli-context.ts";
import { plain } from "../../src/compiler/diagnostics/palette.ts";
import { generate } from "../../src/compiler/generate/generate.ts";
import { historyToReplace, openOutputDirectory } from "../../src/compiler/output/output-directory.ts";
import { writeOutput } from "../../src/compiler/output/write-output.ts";
import { compilePlaybook } from "../../src/operations/output/compile-playbook.ts";
import { canForce } from "../../src/operations/plan/verdict.ts";
import { analyzeFile } from "../../src/surfaces/cli/analyze-files.ts";
import { comparing, recoverNode } from "../../src/surfaces/cli/history-reader.ts";

/** False if `apply` wouldn't start the executor either. */
export async function writeBlockedProject(folder: string): Promise<boolean> {
  const silent = { palette: plain, terminal: "no terminal", write: () => undefined } as const;
  const cli: CliContext = { stdout: silent, stderr: silent, folder, environment: {}, readStandardInput: () => "" };
  const file = "cluster.mesos";
  const opened = await openOutputDirectory(cli, undefined, file, { access: "write", force: false, recoverNode });
  const comparisonOf = () => comparing([historyToReplace(opened, false)], true);
  const analysis = await analyzeFile(cli, file, {}, { comparisonOf, needsSecrets: true });
  if (analysis.valid === undefined || !canForce(analysis)) return false;

  const playbook = compilePlaybook(cli, opened, analysis, analysis.valid, generate(analysis.valid));
  const { directory, compiled } = opened;
  const output = { cluster: playbook.output, directory, keyFile: compiled.keyFile, nodes: undefined };
  if ((await writeOutput(cli, output, "careful")) !== 0) return false;
  playbook.recordSources();
  return true;
}
