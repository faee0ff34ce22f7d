// What a change of the cluster file does to the machines that have the files of the last compile.
import { join } from "node:path";
import { analyseProgram } from "../../compiler/analysis.ts";
import { printText } from "../../compiler/diagnostics/formats/text.ts";
import { DEPLOYED, MANIFEST } from "../../compiler/emit/output.ts";
import { printProblems, type OutputProblem } from "../../compiler/emit/problem.ts";
import { plain } from "../../compiler/diagnostics/palette.ts";
import { planChange, type Plan } from "../../operations/plan/plan.ts";
import { printPlan } from "../../operations/plan/print-plan.ts";
import type { EditorProgram } from "./project.ts";
import type { Session } from "./session.ts";

/** Whether there is something to compare the program with, which can still belong to another cluster. */
export function isCompiled({ disk, output }: EditorProgram): boolean {
  return [join(output, MANIFEST), output + DEPLOYED].some((path) => disk.kind(path) === "file");
}

/** As `mesosc plan` prints it, with the decisions first. */
export async function planText(program: string, session: Session): Promise<string> {
  const found = session.programFile(program)?.program;
  const plan = found && (await planOf(found, session));
  if (plan !== undefined && "code" in plan) return printProblems([plan], plain);
  if (plan !== undefined) return [printText(plan.decisions), printPlan(plan, "text")].filter(Boolean).join("\n");
  const directory = found === undefined ? "" : ` in ${found.output}`;
  return `There is no plan: the cluster has errors, or there is no compile of it${directory}.\n`;
}

/** Undefined if the cluster has errors, or if the output directory has no compile of it. */
export async function planOf(program: EditorProgram, session: Session): Promise<Plan | OutputProblem | undefined> {
  const name = program.analysis.cluster?.name;
  const baseline = name === undefined ? undefined : await session.lastCompile(program.output, name);
  if (baseline === undefined || "code" in baseline) return baseline;
  const analysis = analyseProgram({ ...program, previous: baseline.record });
  return analysis.checked && planChange(baseline.record, analysis.checked, analysis, baseline.digestFiles);
}
