// Changes of a cluster file for the simulation, and their plans.
import { planChange, type Plan } from "../../src/operations/plan/plan.ts";
import { recordOf } from "../../src/compiler/record/record-of.ts";
import { memoizeText } from "../../src/support/memoize.ts";
import { analysisOf } from "../helpers/analyze.ts";

/** Two cluster files, and the service whose votes count. */
export interface ClusterChange {
  readonly name: string;
  readonly service: "zookeeper" | "mesos-master";
  /** The nodes that vote. */
  readonly old: readonly string[];
  readonly now: readonly string[];
  readonly observers: { readonly old: readonly string[]; readonly now: readonly string[] };
  readonly before: string;
  readonly after: string;
}

/** Many changes start from the same cluster. */
const recordBefore = memoizeText((text) => {
  const { cluster } = analysisOf(text);
  return cluster && recordOf(cluster);
});

export function planOf({ name, before, after }: ClusterChange): Plan {
  const former = recordBefore(before);
  const analysis = analysisOf(after, { previousRecord: former });
  if (former === undefined || analysis.valid === undefined) {
    const errors = analysis.diagnostics.filter(({ code }) => code.severity === "error");
    throw new Error([name, ...errors.map(({ code, data }) => code.message(data as never))].join("\n"));
  }
  return planChange(former, analysis.valid, analysis);
}
