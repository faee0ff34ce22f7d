// Runs the real executor against simulated hosts, with faults. docs/internals/development.md explains `SIMULATE`.
import { describe, expect, test } from "vitest";
import { temporaryFolder } from "../helpers/folder.ts";
import { seed } from "../helpers/fuzz.ts";
import { lacks } from "../helpers/needs.ts";
import { planOf, type ClusterChange } from "./changes.ts";
import { simulate } from "./driver.ts";
import {
  caRotations,
  changeOf,
  changesOf,
  kinds,
  observerChangesOf,
  securityChanges,
  typicalRollouts,
  type Kind,
} from "./inputs.ts";
import { changesIn } from "./named-changes.ts";

const { SIMULATE: size, SCENARIO: traced } = process.env;
/** How many times larger than the sample of CI. */
const scale = size === "all" ? Infinity : Number(size ?? 1);

function sampleSize(singles: number, pairs: number): { readonly singles: number | null; readonly pairs: number } {
  return scale === Infinity ? { singles: null, pairs: 500 } : { singles: singles * scale, pairs: pairs * scale };
}

interface Outcome {
  readonly counts: Readonly<Record<string, number>>;
  readonly failures: readonly { readonly scenario: string }[];
}

/** Evenly spaced, from an offset that depends on the seed. */
function sampleOf<Item>(items: readonly Item[], count: number): readonly Item[] {
  const distance = Math.max(1, Math.floor(items.length / count));
  return items.filter((_, index) => (index + seed) % distance === 0);
}

/** `singles` and `pairs` are the numbers of scenarios for each change. With `singles: null`, it is all single faults. */
async function expectNoFailures(title: string, request: object): Promise<void> {
  const { counts, failures } = await simulate<Outcome>({ do: "run", folder: temporaryFolder(), seed, ...request });
  if (scale > 1) process.stdout.write(`${title}: ${JSON.stringify(counts)}\n`);
  expect(failures).toEqual([]);
  expect(counts["faults"]).toBeGreaterThan(0);
}

/** As one test, CI's sample can exceed the timeout on a busy machine. In larger ones, `-t` can select a change. */
const batches: readonly (readonly [string, typeof typicalRollouts])[] =
  scale === 1
    ? [1, 2, 3].map((part) => [`part ${part}`, typicalRollouts.filter((_, index) => index % 3 === part - 1)])
    : typicalRollouts.map((change) => [change.name, [change]]);

// The largest runs take longer than any timeout.
describe.skipIf(lacks("python3"))("the executor", scale > 1 ? { timeout: 0 } : {}, () => {
  test.each(batches)("keeps the invariants in typical changes: %s", async (title, changes) => {
    await expectNoFailures(title, { changes, ...sampleSize(8, 3) });
  });

  test("sends the same commands through the loop and through the playbook", async () => {
    const [singles, pairs] = scale === Infinity ? [50, 20] : [scale, scale];
    const changes = sampleOf(typicalRollouts, 10 * scale);
    await expectNoFailures("both drivers", { changes, singles, pairs, compares: true });
  });

  test("keeps the invariants in all kinds of membership changes", async () => {
    const voters = kinds.flatMap((kind) => sampleOf(changesOf(kind, scale === 1 ? 5 : 7), 2 * scale));
    const ensembles = kinds.filter(({ service }) => service === "zookeeper");
    const observers = ensembles.flatMap((kind) => sampleOf(observerChangesOf(kind, scale === 1 ? 5 : 6), scale));
    const changes = [...voters, ...observers].filter((change) => planOf(change).unsafe.length === 0);
    await expectNoFailures("membership changes", { changes, singles: 1, pairs: scale === 1 ? 0 : 1 });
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

test.skipIf(lacks("python3")).each(kinds)("the advice for a blocked change leads to its end: $title", (kind) => {
  const changes = [...changesOf(kind, 3), ...sampleOf(changesOf(kind, 7), 4 * scale)];
  expect(changes.filter((change) => !leadsToTheEnd(kind, change)).map(({ name }) => name)).toEqual([]);
});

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
