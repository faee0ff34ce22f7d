// Runs the real executor against simulated hosts, with faults.
import { describe, expect, test } from "vitest";
import { temporaryFolder } from "../helpers/folder.ts";
import { seed } from "../helpers/fuzz.ts";
import { lacks } from "../helpers/needs.ts";
import { simulate } from "./driver.ts";
import { caRotations, securityChanges, typicalRollouts } from "./inputs.ts";
import { changesIn } from "./named-changes.ts";
import { batchesOf, expectNoFailures, sampleSize, suiteOptions, type Outcome } from "./samples.ts";

const { SCENARIO: traced } = process.env;
const batches = batchesOf(typicalRollouts.filter(({ service }) => service === "zookeeper"));

describe.skipIf(lacks("python3"))("the executor", suiteOptions, () => {
  test.each(batches)("keeps the invariants in typical changes: %s", async (title, changes) => {
    await expectNoFailures(title, { changes, ...sampleSize(8, 3) });
  });

  test.each(caRotations)("keeps the invariants with $name", async (change) => {
    await expectNoFailures(change.name, { changes: [change], ...sampleSize(6, 2) });
  });

  test("resumes the reviewed plan after a stop for clients", async () => {
    const sample = { changes: securityChanges, singles: 0, pairs: 0 };
    const { failures } = await simulate<Outcome>({ do: "run", folder: temporaryFolder(), seed, ...sample });
    expect(failures).toEqual([]);
  });

  // Unlike a run, a review takes no lock, so it reads hosts that have no records at all.
  test("finishes a first rollout and a handover after a separate review", async () => {
    const changes = typicalRollouts.filter(({ before, imported }) => before === "" || imported === true);
    const scenarios = changes.map(({ name }) => `${name} / plan with apply / leader 0 / repeat`);
    const { failures } = await simulate<Outcome>({ do: "run", folder: temporaryFolder(), seed, changes, scenarios });
    expect(failures).toEqual([]);
  });

  if (traced?.startsWith("restore: ") === false) {
    test("prints the trace of a scenario", async () => {
      const changes = changesIn([traced]);
      const lines = await simulate<string[]>({ do: "trace", folder: temporaryFolder(), changes, scenario: traced });
      process.stdout.write(`${lines.join("\n")}\n`);
      expect(lines.filter((line) => line.includes("VIOLATION"))).toEqual([]);
    });
  }
});
