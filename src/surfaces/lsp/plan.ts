// Plans the change from the deployed state, or the last compile, to the cluster file in the editor.
import { analyze } from "../../compiler/analysis.ts";
import { printText } from "../../compiler/diagnostics/formats/text.ts";
import { printProblems, type OutputProblem } from "../../compiler/emit/problem.ts";
import { plain } from "../../compiler/diagnostics/palette.ts";
import { planChange, type Plan } from "../../operations/plan/plan.ts";
import { printPlan } from "../../operations/plan/output/print-plan.ts";
import { comparisonIn } from "./outputs.ts";
import type { EditorClusterFile } from "./project.ts";
import type { Session } from "./session.ts";
import { agree } from "../../operations/plan/baselines.ts";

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
  // The project has the earlier states of open files only.
  const found = await comparisonIn(outputs, clusterFile.output, clusterFile.main.identity);
  if (found === undefined || outputs === undefined) return undefined;
  // Unlike the editor's diagnostics, a plan also compares if there are definitions.
  const { analysis: shown } = clusterFile;
  const candidates = found.candidates.map((each) => ({ ...each, use: "named" as const }));
  const analysis =
    found === clusterFile.comparison && shown.definitions.size === 0 && shown.valid !== undefined
      ? shown
      : analyze({ ...clusterFile, comparison: { ...found, candidates }, acceptsAssumptions: true });
  const { history, valid } = analysis;
  if (history?.record === undefined) return history?.problem;
  if (valid === undefined) return undefined;
  if (history.origin?.kind !== "snapshot") return planChange(history.record, valid, analysis, outputs.digestFiles);
  // A snapshot is enough for the verdict, but doesn't show which services restart because of their files.
  const compiled = candidates.find(
    ({ origin, owner }) => origin?.kind === "last compile" && owner === valid.name,
  )?.record;
  if (compiled === undefined) return undefined;
  return agree(history.record, compiled, analysis.targets)
    ? planChange(compiled, valid, analysis, outputs.digestFiles)
    : planChange(history.record, valid, analysis);
}
