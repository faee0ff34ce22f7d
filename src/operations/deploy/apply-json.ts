// The events of `mesosc apply --format json`. `npm run generate` derives their JSON Schema from these types.
import { joinNames } from "../../compiler/link/names/collapse-ranges.ts";
import { groupBy } from "../../support/group-by.ts";
import { describeNotCompared } from "../plan/changes/hidden-values.ts";
import type { Row } from "../plan/output/change-table.ts";
import { rowsOf } from "../plan/output/print-plan.ts";
import type { Plan } from "../plan/plan.ts";
import { stepText } from "../plan/steps/step-text.ts";
import type { ActionEvent, EndEvent, ReviewEvent } from "./protocol.ts";

/** One line of the output: the plan, then the actions, and then the end. A refusal can come without a plan. */
export type ApplyJson = PlanEvent | ActionEvent | EndEvent;

/** Everything that the run will do. */
export interface PlanEvent extends Omit<ReviewEvent, "type" | "approval"> {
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
  const { approval: _, ...facts } = review;
  const own = review.steps.length === 0 ? undefined : plan;
  return {
    ...facts,
    type: "plan",
    cluster,
    changes: [...(own === undefined ? [] : rowsOf(withoutDrift(own, review))), ...driftRows(review)],
    clients: review.clients.map((text) => renumbered(text, plan, review)),
    outside: (own?.outside ?? []).map(({ service, text }) => `${service}: ${renumbered(text, plan, review)}`),
    warnings: [...new Set([...review.warnings, ...describeNotCompared(own?.notCompared ?? [])])],
    connectionErrors,
  };
}

/**
 * Advice for clients cites the planner's steps by number, but the review omits completed steps, and adds others. A step
 * without exactly one counterpart in the review is cited by its sentence.
 */
export function renumbered(advice: string, plan: Plan | undefined, { steps }: Pick<ReviewEvent, "steps">): string {
  return advice.replaceAll(/(?<=\b(?:before|during|after|from) )step (\d+)/g, (cited, number: string) => {
    const planned = plan?.steps[Number(number) - 1];
    if (planned === undefined) return cited;
    const text = stepText(planned);
    const [same, another] = steps.filter((step) => step.text === text);
    return same !== undefined && another === undefined ? `step ${same.number}` : `the step "${text}"`;
  });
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
