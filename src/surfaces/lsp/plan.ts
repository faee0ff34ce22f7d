// Plans the change from the deployed state, or the last compile, to the cluster file in the editor.
import { join } from "node:path";
import { analyze } from "../../compiler/analysis.ts";
import { printText } from "../../compiler/diagnostics/formats/text.ts";
import { STATE_SUFFIX, MANIFEST } from "../../compiler/emit/output.ts";
import { printProblems, type OutputProblem } from "../../compiler/emit/problem.ts";
import { plain } from "../../compiler/diagnostics/palette.ts";
import { planChange, type Plan } from "../../operations/plan/plan.ts";
import { printPlan } from "../../operations/plan/output/print-plan.ts";
import type { EditorClusterFile } from "./project.ts";
import type { Session } from "./session.ts";

/** Whether the output directory has a manifest or a state file. Either may still belong to another cluster. */
export function isCompiled({ disk, output }: EditorClusterFile): boolean {
  return [join(output, MANIFEST), output + STATE_SUFFIX].some((path) => disk.kind(path) === "file");
}

/** The plan as `mesosc plan` prints it, preceded by the changes that require manual action. */
export async function planText(uri: string, session: Session): Promise<string> {
  const found = session.analyzedFile(uri)?.clusterFile;
  const plan = found && (await planOf(found, session));
  if (plan !== undefined && "code" in plan) return printProblems([plan], plain);
  if (plan !== undefined) return [printText(plan.decisions), printPlan(plan, "text")].filter(Boolean).join("\n");
  const directory = found === undefined ? "" : ` to ${found.output}`;
  return `No plan is available: the cluster has errors, or it has not been compiled${directory}.\n`;
}

/** Undefined if the cluster has errors, or has not been compiled to the output directory. */
export async function planOf(
  clusterFile: EditorClusterFile,
  session: Session,
): Promise<Plan | OutputProblem | undefined> {
  const name = clusterFile.analysis.cluster?.name;
  const baseline = name === undefined ? undefined : await session.lastCompile(clusterFile.output, name);
  if (baseline === undefined || "code" in baseline) return baseline;
  const analysis = analyze({ ...clusterFile, previous: baseline.record });
  return analysis.checked && planChange(baseline.record, analysis.checked, analysis, baseline.digestFiles);
}
