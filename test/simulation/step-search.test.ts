// The planner's steps lose no write in any membership change of one to seven servers or masters, and mutants of those steps do.
import { expect, test } from "vitest";
import type { Step } from "../../src/operations/plan/steps/step.ts";
import { memoize } from "../../src/support/memoize.ts";
import { planOf, type ClusterChange } from "./changes.ts";
import { changesOf, kinds } from "./inputs.ts";
import { StepModel } from "./step-model.ts";
import { search } from "./step-search.ts";

interface Search {
  readonly title: string;
  readonly changes: readonly ClusterChange[];
  /** How many of the changes the planner doesn't block. Only those are searched. */
  readonly allowed: number;
  /** Whether the write precedes the change. */
  readonly inherits?: boolean;
  readonly mutate?: (steps: readonly Step[]) => readonly Step[];
}

interface Findings {
  readonly searched: number;
  readonly losses: readonly string[];
  /** The changes whose search never reaches the end of the last step. */
  readonly unfinished: readonly string[];
}

const servers = { changes: membershipChanges("servers"), allowed: 150 };
const masters = { changes: membershipChanges("masters"), allowed: 252 };
const newIds = { changes: servers.changes.filter(replacesVoters).map(withNewIds), allowed: 114 };

const searches: readonly Search[] = [
  { title: "servers", ...servers },
  { title: "servers with new IDs", ...newIds },
  { title: "masters", ...masters },
  { title: "masters with an inherited write", ...masters, inherits: true },
];

const mutants: readonly Search[] = [
  { title: "servers without the gate", ...servers, mutate: withoutGate },
  { title: "servers whose leavers stop last", ...servers, mutate: withLeaversLast },
  { title: "masters without the gate", ...masters, mutate: (steps) => withoutGate(steps).map(withoutAwaitedLeader) },
  { title: "masters whose leavers stop last", ...masters, mutate: withLeaversLast },
  { title: "masters without the election", ...masters, mutate: withoutElection },
];

test.each(searches)("no write is lost: $title", (each) => {
  expect(searchAll(each)).toEqual({ searched: each.allowed, losses: [], unfinished: [] });
});

test.each(mutants)("a mutant loses a write: $title", (mutant) => {
  const { searched, losses } = searchAll(mutant);
  expect(searched).toBe(mutant.allowed);
  expect(losses).not.toEqual([]);
});

test("the model rejects a step for which it has no rule", () => {
  const mutate = (steps: readonly Step[]): readonly Step[] => steps.map((step) => ({ ...step, action: "pause" }));
  expect(() => searchAll({ title: "pauses", ...servers, mutate })).toThrow("no rule for this pause step");
});

function searchAll({ title, changes, inherits = false, mutate = (steps) => steps }: Search): Findings {
  const began = process.cpuUsage();
  const results = changes.filter(isAllowed).map((change) => {
    const model = new StepModel(change, mutate(stepsOf(change)));
    return { name: change.name, ...search(model, inherits ? model.inheritedWrites() : [model.beginning]) };
  });
  const losses = results.flatMap(({ name, loss }) => (loss === undefined ? [] : [`${name}: ${loss}`]));
  const unfinished = results.filter(({ loss, finishes }) => loss === undefined && !finishes).map(({ name }) => name);

  const states = results.reduce((sum, result) => sum + result.states, 0);
  const seconds = (process.cpuUsage(began).user / 1e6).toFixed(1);
  const size = `${results.length} changes (${changes.length - results.length} more are blocked), ${states} states`;
  const verdict = losses.length === 0 ? "no lost write" : `${losses.length} lose a write, such as\n  ${losses[0]}`;
  process.stdout.write(`${title}: ${size}, ${seconds} s of CPU, ${verdict}\n`);
  return { searched: results.length, losses, unfinished };
}

const cachedPlanOf = memoize(planOf);

function isAllowed(change: ClusterChange): boolean {
  return cachedPlanOf(change).unsafe.length === 0;
}

/** A backup changes neither settings nor data. */
function stepsOf(change: ClusterChange): readonly Step[] {
  return cachedPlanOf(change).steps.filter(({ service, action }) => service === change.service && action !== "backup");
}

function membershipChanges(title: string): readonly ClusterChange[] {
  const changes = kinds.filter((kind) => kind.title === title).flatMap((kind) => changesOf(kind, 7));
  return changes.filter(({ before, after }) => before !== after);
}

function replacesVoters({ old, now }: ClusterChange): boolean {
  return old.some((node) => !now.includes(node)) && now.some((node) => !old.includes(node));
}

/** The joining servers get IDs from 21, instead of those of the leaving servers. */
function withNewIds(change: ClusterChange): ClusterChange {
  return { ...change, name: `new IDs, ${change.name}`, after: change.after.replaceAll(/j(\d): \d+/g, "j$1: 2$1") };
}

function withoutGate(steps: readonly Step[]): readonly Step[] {
  return steps.map((step) => ({ ...step, needs: { of: [], count: 0 } }));
}

/** A healthy master may lack a write, so `needs` only keeps masters available. The wait for a new leader protects their data. */
function withoutAwaitedLeader(step: Step): Step {
  return step.action === "yield" ? { ...step, wait: "later" } : step;
}

function withLeaversLast(steps: readonly Step[]): readonly Step[] {
  return [...steps.filter(({ action }) => action !== "stop"), ...steps.filter(({ action }) => action === "stop")];
}

function withoutElection(steps: readonly Step[]): readonly Step[] {
  return steps.filter(({ action }) => action !== "yield");
}
