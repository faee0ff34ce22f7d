// Whenever mesosc accepts a generated cluster or edit, the generated files must have odd quorums, unique and stable IDs and data
// directories, and one URL. A failure names a seed: `runTrial(seed)` repeats it.
import { readFileSync } from "node:fs";
import { beforeAll, describe, expect, it } from "vitest";
import { runs } from "../../helpers/fuzz.ts";
import { runTrial, type Trial } from "../../helpers/oracle/trial.ts";

const { numRuns, seed } = runs(2000);

describe("generated clusters and edits", () => {
  let trials: readonly Trial[] = [];
  beforeAll(() => {
    trials = Array.from({ length: numRuns }, (_, index) => runTrial(`${seed}/${index}`));
  });

  it("violate no invariant if mesosc reports no error and no warning", () => {
    expect(trials.flatMap(({ violations }) => violations)).toEqual([]);
  });

  it("get the same codes if an override moves to an equivalent node", () => {
    expect(trials.flatMap(({ asymmetries }) => asymmetries)).toEqual([]);
  });

  it.each([
    ["cluster", 0.55],
    ["edit", 0.35],
    ["override", 0.3],
  ] as const)("reach the assertions about the %s in a share of at least %d", (step, floor) => {
    expect(trials.filter(({ checked }) => checked.includes(step)).length / numRuns).toBeGreaterThanOrEqual(floor);
  });
});

it("reads and judges the generated files without the compiler's code", () => {
  for (const name of ["read", "invariants", "model"]) {
    const source = readFileSync(new URL(`../../helpers/oracle/${name}.ts`, import.meta.url), "utf8");
    expect(source).not.toMatch(/^import (?!type .* from "\.\/(read|model)\.ts";$)/m);
  }
});
