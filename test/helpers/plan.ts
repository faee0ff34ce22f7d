// Plans the change from one cluster file to another.
import { planChange, type Plan } from "../../src/operations/plan/plan.ts";
import { printPlan } from "../../src/operations/plan/output/print-plan.ts";
import { recordOf } from "../../src/compiler/record/record-of.ts";
import { analysisOf } from "./analyze.ts";

export function planBetween(before: string, after: string): Plan {
  const former = analysisOf(before).cluster;
  const analysis = analysisOf(after, { previous: before });
  if (former === undefined || analysis.valid === undefined) throw new Error("the cluster has errors");
  return planChange(recordOf(former), analysis.valid, analysis);
}

/** The steps of a change, followed by its unsafe effects, which start with `-` or `allowed`. */
export function stepsBetween(before: string, after: string): string {
  const found = planBetween(before, after);
  const [, steps = ""] = /^Steps\n([^]*?)\n\n/m.exec(printPlan(found, "text")) ?? [];
  const unsafe = found.unsafe.map(({ code, data, allowed }) => {
    const help = code.help?.(data as never) ?? "";
    return `${allowed === undefined ? "-" : "allowed"} ${code.message(data as never)}: ${help}`;
  });
  return [...steps.split("\n").map((line) => line.trim()), ...unsafe].join("\n");
}
