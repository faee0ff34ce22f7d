// Plans the change from the deployed state, or the last compile, to the cluster file in the editor.
import { analyze } from "../../compiler/analysis.ts";
import { ownHistory } from "../../compiler/checks/history.ts";
import { printText } from "../../compiler/diagnostics/formats/text.ts";
import { printProblems, type OutputProblem } from "../../compiler/emit/problem.ts";
import { plain } from "../../compiler/diagnostics/palette.ts";
import { comparesStates } from "../../compiler/reporting.ts";
import { planChange, type Plan } from "../../operations/plan/plan.ts";
import { printPlan } from "../../operations/plan/output/print-plan.ts";
import { historyIn } from "./outputs.ts";
import type { EditorClusterFile } from "./project.ts";
import type { Session } from "./session.ts";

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
  { outputs }: Session,
): Promise<Plan | OutputProblem | undefined> {
  // The project has the histories of open files only.
  const history = await historyIn(outputs, clusterFile.output, clusterFile.main.identity);
  const { record, problem } = ownHistory(history, clusterFile.analysis.cluster) ?? {};
  if (record === undefined || outputs === undefined) return problem;
  // Unlike the editor's diagnostics, a plan applies the definitions, and has the severities of `mesosc plan`.
  const { analysis: shown } = clusterFile;
  const isReusable =
    history === clusterFile.history && shown.definitions.size === 0 && !shown.diagnostics.some(comparesStates);
  const analysis = isReusable
    ? shown
    : analyze({ ...clusterFile, history: history && { ...history, use: "named" }, acceptsAssumptions: true });
  return analysis.checked && planChange(record, analysis.checked, analysis, outputs.digestFiles);
}
