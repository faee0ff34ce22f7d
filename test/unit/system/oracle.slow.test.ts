// Whenever mesosc accepts a generated cluster or edit, the generated files must have odd quorums, unique and stable IDs and state
// locations, and one URL. Conversely, mesosc must accept harmless edits. A failure names a seed: `runTrial(seed)` or
// `runDataTrial(seed)` repeats it.
import { readFileSync } from "node:fs";
import { beforeAll, describe, expect, it } from "vitest";
import { linkedBuiltinTargets } from "../../../src/compiler/workspace/workspace.ts";
import { runs } from "../../helpers/fuzz.ts";
import { dataChanges } from "../../helpers/oracle/data-form.ts";
import { runDataTrial, type DataTrial } from "../../helpers/oracle/data-trial.ts";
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

describe("generated clusters with nodes from JSON", () => {
  const count = runs(Number(process.env["ORACLE_CLUSTERS"] ?? 1500)).numRuns;
  let trials: readonly DataTrial[] = [];
  beforeAll(() => {
    trials = Array.from({ length: count }, (_, index) => runDataTrial(`${seed}/${index}`));
  });
  const countOf = (step: string): number => trials.filter(({ covered }) => covered.has(step)).length;

  it.each([
    ["violate no invariant if they are accepted, before and after a change to the data", "invariants"],
    ["get the findings of the handwritten equivalent", "findings"],
    ["generate the files of the handwritten equivalent", "files"],
    ["generate the same files, manifest and snapshot for any order of the keys", "key order"],
    ["keep each server's ID when the data changes", "stable IDs"],
    ["get the verdict of the handwritten edit when the data changes", "verdict"],
  ] as const)("%s", (_title, property) => {
    const failures = trials.flatMap((trial) => trial.failures).filter((each) => each.property === property);
    expect(failures.map(({ text }) => text)).toEqual([]);
  });

  it("include every change to the data, and findings about quorums, IDs, URLs and rollouts", () => {
    const codes = ["ensemble-even", "myid-duplicate", "zk-mismatch", "way-unsafe"];
    expect([...Object.keys(dataChanges), ...codes].filter((each) => countOf(each) === 0)).toEqual([]);
  });

  it.each([
    ["compiled", 0.5],
    ["changed", 0.45],
    ["only the data changed", 0.25],
    ["IDs compared", 0.1],
    ["change accepted", 0.15],
  ] as const)("reach the step `%s` in a share of at least %d", (step, floor) => {
    expect(countOf(step) / count).toBeGreaterThanOrEqual(floor);
  });
});

it("reads and judges the generated files without the compiler's code", () => {
  for (const name of ["read", "invariants", "model"]) {
    const source = readFileSync(new URL(`../../helpers/oracle/${name}.ts`, import.meta.url), "utf8");
    expect(source).not.toMatch(/^import (?!type .* from "\.\/(read|model)\.ts";$)/m);
  }
});
