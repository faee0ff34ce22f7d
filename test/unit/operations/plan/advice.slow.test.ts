// The advice for a blocked membership change leads to the intended cluster when it is followed literally.
import { expect, test } from "vitest";
import type { Diagnostic } from "../../../../src/compiler/diagnostics/code.ts";
import { describe, messageOf } from "../../../../src/compiler/diagnostics/describe.ts";
import { diagnosticsOf } from "../../../helpers/analyze.ts";
import { fewOf } from "../../../helpers/fuzz.ts";
import { planBetween } from "../../../helpers/plan.ts";

/** What an operator edits in the cluster file. */
interface Draft {
  readonly role: "ensemble" | "masters";
  readonly voters: readonly string[];
  readonly observers: readonly string[];
  readonly comment?: string | undefined;
  readonly ids?: string | undefined;
}

function textOf({ role, voters, observers, comment = "", ids = "" }: Draft): string {
  const nodes = [...voters, ...observers].map((name) => `node ${name} at 10.0.0.${name.slice(1)}`).join("\n");
  const head = `cluster c { os = debian12 }\n${nodes}\n`;
  if (role === "masters")
    return `${head}node e[1..3] at 10.0.9.[1..3]\nensemble main on e*\n${comment}\nmasters on ${voters.join(", ")}\n`;
  const observing = observers.length === 0 ? "" : `observers = [${observers.join(", ")}]  standaloneEnabled = false`;
  return `${head}${comment}\nensemble main on ${voters.join(", ")} { ${observing}  ${ids} }\n`;
}

function helpOf(diagnostics: readonly Diagnostic[]): string {
  return diagnostics.map((each) => describe(each).help).join("\n");
}

/** Pins the IDs if `myid-changed` requires it. Any other error than `way-unsafe`, which has the next advice, means that the advice was wrong. */
function accepted(deployed: Draft, draft: Draft): Draft {
  const errorsIn = (each: Draft): readonly Diagnostic[] =>
    diagnosticsOf(textOf(each), { previous: textOf(deployed) }).filter(
      ({ code }) => code.severity === "error" && code.code !== "way-unsafe",
    );
  const pinned = { ...draft, ids: /`(ids = .*)`/.exec(helpOf(errorsIn(draft)))?.[1] };
  expect(errorsIn(pinned).map(messageOf), textOf(pinned)).toEqual([]);
  return pinned;
}

function adviceFor(deployed: Draft, draft: Draft): string {
  return helpOf(planBetween(textOf(deployed), textOf(draft)).unsafe);
}

function follow(advice: string, goal: Draft): Draft {
  const [, names = "", place] = /^keep (.*?) (in the cluster file|among the voters) for/.exec(advice) ?? [];
  const kept = names.split(/, | and /);
  // An observer is still in the cluster file, so keeping it there would change nothing.
  if (place === "in the cluster file") expect(kept.filter((name) => goal.observers.includes(name))).toEqual([]);
  const [, verb, later = ""] = /(add|promote) (\w+) only in the rollout after that/.exec(advice) ?? [];
  return {
    role: goal.role,
    voters: [...goal.voters.filter((name) => name !== later), ...kept],
    observers: [...goal.observers.filter((name) => !kept.includes(name)), ...(verb === "promote" ? [later] : [])],
    comment: /`(# mesosc: .*)`/.exec(advice)?.[1],
  };
}

/** The number of rollouts from `start` to `goal`. */
function rolloutsBetween(start: Draft, goal: Draft): number {
  let deployed = start;
  for (let rollouts = 1; rollouts <= 4; rollouts++) {
    const advice = adviceFor(deployed, accepted(deployed, goal));
    if (advice === "") return rollouts;
    const next = accepted(deployed, follow(advice, goal));
    expect(adviceFor(deployed, next), `${textOf(deployed)}\n${textOf(next)}`).toBe("");
    deployed = next;
  }
  throw new Error(`the advice doesn't lead from\n${textOf(start)}\nto\n${textOf(goal)}`);
}

function range(first: number, count: number): readonly string[] {
  return Array.from({ length: count }, (_, index) => `z${first + index}`);
}

const kinds = [
  { title: "servers", role: "ensemble", demotes: false, promotes: false },
  { title: "servers that are demoted", role: "ensemble", demotes: true, promotes: false },
  { title: "servers that are promoted", role: "ensemble", demotes: false, promotes: true },
  { title: "servers that swap roles", role: "ensemble", demotes: true, promotes: true },
  { title: "masters", role: "masters", demotes: false, promotes: false },
] as const;

test.each(fewOf(kinds))("the advice works for all changes between 1, 3 and 5 $title", ({ role, demotes, promotes }) => {
  const rollouts: number[] = [];
  for (const before of [1, 3, 5])
    for (const after of [1, 3, 5])
      for (let staying = 0; staying <= Math.min(before, after); staying++) {
        const [old, now] = [range(1, before), range(before - staying + 1, after)];
        const start = { role, voters: old, observers: promotes ? now.slice(staying) : [] };
        const goal = { role, voters: now, observers: demotes ? old.slice(0, before - staying) : [] };
        rollouts.push(rolloutsBetween(start, goal));
      }
  expect(rollouts.filter((count) => count > 1).length).toBeGreaterThan(3);
});
