// The events of `mesosc apply --format json`. `npm run generate` derives their JSON Schema from these types.
import { joinNames } from "../../compiler/link/names/collapse-ranges.ts";
import { groupBy } from "../../support/group-by.ts";
import { describeNotCompared } from "../plan/changes/hidden-values.ts";
import type { Row } from "../plan/output/change-table.ts";
import { rowsOf } from "../plan/output/print-plan.ts";
import type { Plan } from "../plan/plan.ts";
import { manualActionText } from "../plan/steps/citations.ts";
import type { ActionEvent, EndEvent, ReviewEvent } from "./protocol.ts";

/** One line of the output: the plan, then the actions, and then the end. A refusal can come without a plan. */
export type ApplyJson = PlanEvent | ActionEvent | EndEvent;

/** Everything that the run will do. */
export interface PlanEvent extends Omit<ReviewEvent, "type" | "approval" | "citations"> {
  readonly type: "plan";
  readonly cluster: string;
  /** The rows of the table of changes, including drift. */
  readonly changes: readonly Row[];
  /** Manual actions outside the cluster file. */
  readonly outside: readonly string[];
  /** Why the unreachable hosts couldn't be read. */
  readonly connectionErrors: readonly string[];
}

/** `plan` is undefined if the hosts have no records. */
export function planEvent(
  cluster: string,
  review: ReviewEvent,
  plan: Plan | undefined,
  connectionErrors: readonly string[],
): PlanEvent {
  const { approval: _, citations, ...facts } = review;
  const cite = (number: number): string => citations[number - 1] ?? "the rollout";
  const own = review.steps.length === 0 ? undefined : plan;
  return {
    ...facts,
    type: "plan",
    cluster,
    changes: [...(own === undefined ? [] : rowsOf(withoutDrift(own, review))), ...driftRows(review)],
    outside: (own?.outside ?? []).map((each) => `${each.service}: ${manualActionText(each, cite)}`),
    warnings: [...new Set([...review.warnings, ...describeNotCompared(own?.notCompared ?? [])])],
    connectionErrors,
  };
}

/** The planner only records that files have drifted. The review has the details. */
function withoutDrift(plan: Plan, { drift }: ReviewEvent): Plan {
  const known = new Set(drift.flatMap(({ hosts, subject }) => hosts.map((host) => `${host} ${subject}`)));
  return {
    ...plan,
    changes: plan.changes.filter(
      ({ node, service, files, changes }) =>
        files !== "drifted" || changes.length > 0 || !known.has(`${node} ${service.name}`),
    ),
    bundles: plan.bundles.filter(
      ({ node, name, files, differences }) =>
        files !== "drifted" || differences.length > 0 || !known.has(`${node} ${name}`),
    ),
  };
}

function driftRows({ drift }: ReviewEvent): readonly Row[] {
  return [...groupBy(drift, ({ hosts, subject }) => [subject, ...hosts].join(" ")).values()].map((same) => ({
    nodes: joinNames(same[0].hosts),
    service: same[0].subject,
    lines: same.map(({ file, change }) => `drift: ${change} (${file})`),
    effect: "overwrite",
  }));
}
