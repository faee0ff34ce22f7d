// The plan of `mesosc apply` cites its own step numbers.
import { expect, test } from "vitest";
import { planEvent } from "../../../../src/operations/deploy/apply-json.ts";
import { planBetween } from "../../../helpers/plan.ts";

const ensemble = (size: number) => `cluster c { os = debian12 }
node z[1..${size}] at 10.0.0.[1..${size}]
ensemble main on z*`;

test("a manual action cites its step as the review does", () => {
  const plan = planBetween(ensemble(5), ensemble(3));
  const step = { number: 1, text: "", action: "", subject: "", brief: "", hosts: [], details: [] };
  const lists = { unreachable: [], health: [], drift: [], clients: [], warnings: [], consents: [], steps: [step] };
  const citations = plan.steps.map((_, index) => `step ${index + 101}`);
  const { outside } = planEvent(
    "c",
    { type: "review", hosts: 5, lastChange: "", approval: "", citations, formerNames: {}, ...lists },
    plan,
    [],
  );
  const { before = 0 } = plan.outside.find((each) => each.before !== undefined) ?? {};
  expect(outside.join("\n")).toContain(`zookeeper: before step ${before + 100}, make sure`);
});
