// Does each change of who votes keep the data, whatever fails on the way, and does it get to its end?
import { expect, test } from "vitest";
import { planOf, simulateChange, type ClusterChange, type Planned } from "./simulation/changes.ts";
import { changeOf, changesOf, kinds, type Kind } from "./simulation/inputs.ts";

/** `SIMULATE=all` tries everything, which takes some minutes. Otherwise, that is all with up to 3 voters, and some of the others. */
const isFull = process.env["SIMULATE"] === "all";

test.each(kinds)("$title", (kind) => {
  const small = changesOf(kind, 3);
  const names = new Set(small.map(({ name }) => name));
  const large = changesOf(kind, isFull ? 7 : 5).filter(({ name }) => !names.has(name));
  const counts = { changes: 0, states: 0, decisions: 0 };
  const problems: string[] = [];
  for (const change of [...small, ...large.filter((_, index) => isFull || index % 5 === 0)]) {
    const planned = planOf(change);
    counts.changes++;
    if (planned.plan.unsafe.length > 0) {
      counts.decisions++;
      if (!leadsToTheEnd(kind, change, planned)) problems.push(`${change.name}: its advice doesn't lead there`);
      continue;
    }
    // The playbook has no files for those that leave, so it can't ask them.
    const steps = planned.plan.steps.filter(({ service }) => service === kind.service);
    expect(steps.flatMap(({ needs }) => needs.of).filter((node) => !change.now.includes(node))).toEqual([]);
    const found = simulateChange(change, planned);
    counts.states += found.states;
    problems.push(...found.problems.map((problem) => `${change.name}: ${problem}`));
  }
  process.stdout.write(`${kind.title}: ${JSON.stringify(counts)}\n`);
  expect(problems).toEqual([]);
});

/** The advice is to keep some for one more rollout. With them, nothing has to be decided, and so on. */
function leadsToTheEnd(kind: Kind, { name, old, now }: ClusterChange, first: Planned): boolean {
  let from = old;
  let planned = first;
  for (let rollouts = 0; rollouts < 4; rollouts++) {
    const kept = keptIn(planned);
    const next = [...now, ...kept];
    if (kept.length === 0) return planned.plan.unsafe.length === 0;
    if (planOf(changeOf(kind, name, from, next)).plan.unsafe.length > 0) return false;
    from = next;
    planned = planOf(changeOf(kind, name, from, now));
  }
  return false;
}

/** `keep l1 and l2 in the cluster file for one more rollout` */
function keptIn({ plan }: Planned): readonly string[] {
  const help = plan.unsafe.map(({ code, data }) => code.help?.(data as never) ?? "").join("\n");
  return /^keep (.*) in the cluster file/m.exec(help)?.[1]?.split(/, | and /) ?? [];
}
