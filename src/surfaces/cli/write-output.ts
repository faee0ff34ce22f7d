// Writes the generated trees to the output folder, or compares them with it, and prints the result.
import { pluralize } from "../../compiler/diagnostics/wording.ts";
import { visible } from "../../compiler/diagnostics/visible.ts";
import { compareOutput as compare } from "../../compiler/emit/compare.ts";
import type { ClusterOutput } from "../../compiler/emit/output.ts";
import { printProblems } from "../../compiler/emit/problem.ts";
import { writeOutput as write } from "../../compiler/emit/write.ts";
import { version } from "../../support/version.ts";
import { progressLine } from "./progress-line.ts";
import type { ExitCode, Shell } from "./shell.ts";
import { unignoredSecretsNote } from "./unignored-secrets.ts";
import { printWriteSummary } from "./write-summary.ts";

export interface OutputRequest {
  readonly cluster: ClusterOutput;
  readonly directory: string;
  /** Undefined for all nodes. */
  readonly nodes: ReadonlySet<string> | undefined;
}

/** Prints a summary with a line for each node; `force` overwrites files that mesosc did not create. */
export async function writeOutput(shell: Shell, output: OutputRequest, manner: "careful" | "force"): Promise<ExitCode> {
  const { cluster, directory, nodes } = output;
  const progress = progressLine(shell.messages, nodes?.size ?? cluster.trees.nodeNames.length);
  const options = { version, force: manner === "force", progress: progress.step, nodes };
  const { result, problems } = await write(cluster, directory, options);
  progress.end();
  shell.messages.write(printProblems(problems, shell.messages.palette));
  if (result === undefined) return 2;
  shell.results.write(printWriteSummary(result, directory));
  shell.messages.write(unignoredSecretsNote(directory, result.secrets));
  return 0;
}

/** Prints what would change in the folder as one unified diff. */
export async function compareOutput(shell: Shell, { cluster, directory, nodes }: OutputRequest): Promise<ExitCode> {
  let differences = 0;
  let problems = 0;
  for await (const each of compare(cluster, directory, { version, nodes })) {
    if ("change" in each) {
      differences++;
      shell.results.write(each.text);
    } else {
      problems++;
      shell.messages.write(printProblems([each], shell.messages.palette));
    }
  }
  if (problems > 0) return 2;
  const verdict =
    differences === 0 ? "is up to date" : `is out of date: ${pluralize(differences, "file")} would change`;
  shell.messages.write(`${visible(directory)} ${verdict}\n`);
  return differences === 0 ? 0 : 1;
}
