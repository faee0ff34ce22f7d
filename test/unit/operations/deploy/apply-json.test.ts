// The plan of `mesosc apply` cites its own step numbers.
import { expect, test } from "vitest";
import { renumbered } from "../../../../src/operations/deploy/apply-json.ts";
import { stepText } from "../../../../src/operations/plan/steps/step-text.ts";
import { planBetween } from "../../../helpers/plan.ts";

const ensemble = (size: number) => `cluster c { os = debian12 }
node z[1..${size}] at 10.0.0.[1..${size}]
ensemble main on z*`;

test("advice follows the review's numbers, and quotes a step that the review omits", () => {
  const plan = planBetween(ensemble(3), ensemble(5));
  const steps = plan.steps.slice(1).map((step, index) => ({
    number: index + 1,
    text: stepText(step),
    action: "",
    subject: "",
    hosts: [],
    details: [],
  }));
  expect(renumbered("after step 1 and before step 3", plan, { steps })).toBe(
    'after the step "zookeeper: start z4, and wait until `srvr` reports its mode" and before step 2',
  );
});
