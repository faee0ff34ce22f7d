// Membership changes with observers keep the data under failures, and each step's `wait` and `needs` can be met.
import { expect, test } from "vitest";
import { planOf, simulateChange } from "./simulation/changes.ts";
import { kinds, observerChangesOf } from "./simulation/inputs.ts";

/** `SIMULATE=all` covers up to six servers. Otherwise, it is all changes with up to four, and a sample of those with five. */
const isFull = process.env["SIMULATE"] === "all";

test.each(kinds.filter(({ service }) => service === "zookeeper"))("$title, with observers", (kind) => {
  const small = new Set(observerChangesOf(kind, 4).map(({ name }) => name));
  const all = observerChangesOf(kind, isFull ? 6 : 5);
  const problems: string[] = [];
  let simulated = 0;
  for (const change of all.filter(({ name }, index) => isFull || small.has(name) || index % 11 === 0)) {
    const planned = planOf(change);
    if (planned.plan.unsafe.length > 0) continue;
    simulated++;
    problems.push(...simulateChange(change, planned).problems.map((problem) => `${change.name}: ${problem}`));
  }
  expect(problems).toEqual([]);
  expect(simulated).toBeGreaterThan(50);
});
