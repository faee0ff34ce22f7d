import { expect, test } from "vitest";
import { recordOf } from "../../../../src/compiler/record/record-of.ts";
import { planJson } from "../../../../src/operations/plan/output/plan-json.ts";
import { planChange, type Plan } from "../../../../src/operations/plan/plan.ts";
import { analysisOf } from "../../../helpers/analyze.ts";

function planOfNewPort(): Plan {
  const source = (port: number): string => `cluster c { os = debian12 }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { clientPort = ${port} }
`;
  const deployed = analysisOf(source(2181)).checked;
  if (deployed === undefined) throw new Error("the deployed cluster has errors");
  const previousRecord = recordOf(deployed);
  const analysis = analysisOf(source(2182), { previousRecord });
  if (analysis.valid === undefined) throw new Error("the cluster has errors");
  return planChange(previousRecord, analysis.valid, analysis);
}

const withField = <Value extends object>(value: Value): Value => ({ ...value, internal: true });

test("a new field of the planner's types doesn't appear in the JSON", () => {
  const plan: Plan = {
    ...planOfNewPort(),
    clients: [{ client: "app", subject: "addresses", urgency: "must", after: 1, before: 1, action: "use port 2182" }],
  };
  const extended = withField({
    ...plan,
    nodes: withField(plan.nodes),
    changes: plan.changes.map(withField),
    steps: plan.steps.map((step) => withField({ ...step, needs: withField(step.needs) })),
    clients: plan.clients.map(withField),
    outside: plan.outside.map(withField),
  });
  expect(plan.steps).not.toEqual([]);
  expect(planJson(extended)).toEqual(planJson(plan));
});
