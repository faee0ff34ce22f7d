// The events of `mesosc apply --format json`. `npm run generate` derives their JSON Schema from these types.
//
// The first event merges two sources. The `Plan` is the planner's comparison of the cluster file with the configurations that the
// hosts have recorded. The `ReviewEvent` is from the executor's dry run: the remaining steps, the health and the drift.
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

/** `plan` is undefined if the hosts have recorded no configuration, as before the first rollout. */
export function planEvent(
  cluster: string,
  review: ReviewEvent,
  plan: Plan | undefined,
  connectionErrors: readonly string[],
): PlanEvent {
  const { approval: _, citations, ...rest } = review;
  // A manual action reads "zookeeper: before step 2, …". The dry run numbers its steps differently from the plan, so `citations`
  // has the wording for each of the plan's steps.
  const cite = (number: number): string => citations[number - 1] ?? "the rollout";
  // A run without steps changes nothing, so none of the plan's changes and manual actions apply.
  const pending = review.steps.length === 0 ? undefined : plan;
  return {
    ...rest,
    type: "plan",
    cluster,
    changes: [...(pending === undefined ? [] : rowsOf(withoutDrift(pending, review))), ...driftRows(review)],
    outside: (pending?.outside ?? []).map((each) => `${each.service}: ${manualActionText(each, cite)}`),
    // `notCompared` has the settings whose deployed or new value is unknown, such as a missing secret.
    warnings: [...new Set([...review.warnings, ...describeNotCompared(pending?.notCompared ?? [])])],
    connectionErrors,
  };
}

/** The planner only records that files have drifted. The dry run has the details. */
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
