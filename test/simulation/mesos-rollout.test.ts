// Simulates rollouts of masters and agents, with faults. As a separate file, it runs in parallel with rollout.test.ts.
import { describe, test } from "vitest";
import { lacks } from "../helpers/needs.ts";
import { typicalRollouts } from "./inputs.ts";
import { batchesOf, expectNoFailures, sampleSize, suiteOptions } from "./samples.ts";

const batches = batchesOf(typicalRollouts.filter(({ service }) => service !== "zookeeper"));

describe.skipIf(lacks("python3"))("the executor", suiteOptions, () => {
  test.each(batches)("keeps the invariants in typical changes: %s", async (title, changes) => {
    await expectNoFailures(title, { changes, ...sampleSize(8, 3) });
  });
});
