// Simulates membership changes of all sizes, with faults.
import { describe, expect, test } from "vitest";
import { lacks } from "../helpers/needs.ts";
import { planOf, type ClusterChange } from "./changes.ts";
import { changeOf, changesOf, kinds, observerChangesOf, typicalRollouts, type Kind } from "./inputs.ts";
import { expectNoFailures, sampleOf, scale, suiteOptions } from "./samples.ts";

describe.skipIf(lacks("python3"))("the executor", suiteOptions, () => {
  test("keeps the invariants in all kinds of membership changes", async () => {
    const voters = kinds.flatMap((kind) => sampleOf(changesOf(kind, scale === 1 ? 5 : 7), 2 * scale));
    const ensembles = kinds.filter(({ service }) => service === "zookeeper");
    const observers = ensembles.flatMap((kind) => sampleOf(observerChangesOf(kind, scale === 1 ? 5 : 6), scale));
    const changes = [...voters, ...observers].filter((change) => planOf(change).unsafe.length === 0);
    await expectNoFailures("membership changes", { changes, singles: 1, pairs: scale === 1 ? 0 : 1 });
  });

  test("keeps the invariants if a membership change is reverted after any host", async () => {
    const voters = kinds.filter(({ title }) => title === "servers" || title === "masters");
    const all = voters.flatMap((kind) => changesOf(kind, scale === 1 ? 5 : 7));
    const safe = sampleOf(all, 8 * scale).filter((change) => planOf(change).unsafe.length === 0);
    const changes = sampleOf(safe, 2 * scale);
    const abandons = { faults: ["controller-is-killed"], reactions: ["revert"], again: 1 };
    await expectNoFailures("reverted membership changes", { changes, abandons });
  });

  test("keeps the invariants if a colleague takes over a rollout that has paused after any host", async () => {
    const abandons = { faults: ["operator-interrupts"], reactions: ["stale-revert", "no-state"] };
    await expectNoFailures("paused rollouts", { changes: sampleOf(typicalRollouts, scale), abandons });
  });

  test("keeps the invariants if any member stops or loses its data after any turn", async () => {
    const ofVoters = typicalRollouts.filter(({ service }) => service !== "mesos-slave");
    const damages = ["is-stopped", "loses-data"];
    await expectNoFailures("damaged members", { changes: sampleOf(ofVoters, scale), damages });
  });
});

test.skipIf(lacks("python3")).each(kinds)("the advice for a blocked change leads to its end: $title", (kind) => {
  const changes = [...changesOf(kind, 3), ...sampleOf(changesOf(kind, 7), 4 * scale)];
  expect(changes.filter((change) => !leadsToTheEnd(kind, change)).map(({ name }) => name)).toEqual([]);
});

// The gate relies on this, and doesn't check that such a step's hosts can connect to their peers.
test.each(kinds)("a downtime that a later step ends restarts every remaining voter: $title", (kind) => {
  const withObservers = kind.service === "zookeeper" ? observerChangesOf(kind, 4) : [];
  const changes = [...changesOf(kind, 3), ...sampleOf([...changesOf(kind, 7), ...withObservers], 10 * scale)];
  expect(changes.filter((change) => keptInDowntime(change).length > 0).map(({ name }) => name)).toEqual([]);
});

/** The voters that keep running from a step with `wait: "later"` until the step that ends its downtime. */
function keptInDowntime(change: ClusterChange): readonly string[] {
  const { steps, unsafe } = planOf(change);
  const own = unsafe.length > 0 ? [] : steps.filter(({ service }) => service === change.service);
  const remaining = change.now.filter((node) => change.old.includes(node));
  return own.flatMap((step, first) => {
    if (step.wait !== "later" || own[first - 1]?.wait === "later") return [];
    const last = own.findIndex(({ wait }, index) => index > first && wait !== "later");
    const restarted = own.slice(first, last + 1).flatMap(({ nodes }) => nodes);
    return remaining.filter((node) => !restarted.includes(node));
  });
}

/** The advice is to keep some members for one more rollout. That rollout must not be blocked, and so on. */
function leadsToTheEnd(kind: Kind, change: ClusterChange): boolean {
  const { name, old, now } = change;
  let [from, { unsafe }] = [old, planOf(change)];
  for (let rollouts = 0; rollouts < 4; rollouts++) {
    const help = unsafe.map(({ code, data }) => code.help?.(data as never) ?? "").join("\n");
    const kept = /^keep (.*) in the cluster file/m.exec(help)?.[1]?.split(/, | and /);
    if (kept === undefined) return unsafe.length === 0;
    const next = [...now, ...kept];
    if (planOf(changeOf(kind, name, from, next)).unsafe.length > 0) return false;
    from = next;
    ({ unsafe } = planOf(changeOf(kind, name, from, now)));
  }
  return false;
}
