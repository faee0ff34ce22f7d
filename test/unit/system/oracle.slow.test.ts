// Whenever mesosc accepts a generated cluster or edit, the generated files must have odd quorums, unique and stable IDs and state
// locations, and one URL. Conversely, mesosc must accept harmless edits. A failure names a seed: `runTrial(seed)` repeats it.
import { readFileSync } from "node:fs";
import { beforeAll, describe, expect, it } from "vitest";
import { linkedBuiltinTargets } from "../../../src/compiler/workspace/workspace.ts";
import { runs } from "../../helpers/fuzz.ts";
import { harmlessEdits } from "../../helpers/oracle/harmless-edits.ts";
import { runTrial, type Trial } from "../../helpers/oracle/trial.ts";

const { numRuns, seed } = runs(Number(process.env["ORACLE_CLUSTERS"] ?? 1800));

describe("generated clusters and edits", () => {
  let trials: readonly Trial[] = [];
  beforeAll(() => {
    trials = Array.from({ length: numRuns }, (_, index) => runTrial(`${seed}/${index}`));
  });

  it("violate no invariant if mesosc reports no error and no warning", () => {
    expect(trials.flatMap(({ violations }) => violations)).toEqual([]);
  });

  it("pass `check --strict` after a harmless or undone edit, and beside a cluster with separate elections", () => {
    expect(trials.flatMap(({ falseAlarms }) => falseAlarms)).toEqual([]);
  });

  it("include every daemon, packaging, init system and harmless edit in an accepted cluster", () => {
    const { daemons, inits } = linkedBuiltinTargets();
    const packagings = [...daemons].flatMap(([name, target]) =>
      Object.keys(target.packagings).map((each) => `${name} ${each}`),
    );
    const covered = new Set(trials.flatMap((trial) => trial.covered));
    expect(
      [...packagings, ...inits.keys(), ...Object.keys(harmlessEdits)].filter((each) => !covered.has(each)),
    ).toEqual([]);
  });

  it("get the same codes if an override moves to an equivalent node", () => {
    expect(trials.flatMap(({ asymmetries }) => asymmetries)).toEqual([]);
  });

  it.each([
    ["cluster", 0.55],
    ["edit", 0.35],
    ["override", 0.3],
    ["remaining framework", 0.15],
    ["harmless edit", 0.4],
    ["undone edit", 0.45],
    ["shared election", 0.04],
    ["separate elections", 0.1],
    ["alternative file", 0.03],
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
