// The order of the groups' stages, compared with an exhaustive search.
import * as fc from "fast-check";
import { assert, describe, expect, test } from "vitest";
import { sha256 } from "../../../../src/compiler/emit/digest.ts";
import { recordOf } from "../../../../src/compiler/record/record-of.ts";
import type { ClusterRecord } from "../../../../src/compiler/record/record.ts";
import { readService, storedService } from "../../../../src/compiler/record/stored.ts";
import { messageOf } from "../../../../src/compiler/diagnostics/describe.ts";
import { planChange, type Plan } from "../../../../src/operations/plan/plan.ts";
import { groupBy } from "../../../../src/support/group-by.ts";
import { memoizeText } from "../../../../src/support/memoize.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { fewOf, isFull, seed } from "../../../helpers/fuzz.ts";
import { planBetween } from "../../../helpers/plan.ts";
import {
  clusterFile,
  merge,
  pairedChanges,
  secrets,
  singleChanges,
  tlsChanges,
  type Change,
  type Configuration,
} from "./order/changes.ts";
import { Oracle } from "./order/oracle.ts";

/** As in a state file, with digests instead of secrets. Undefined if the cluster file has errors. */
const deployedState = memoizeText((text): ClusterRecord | undefined => {
  const { checked } = analysisOf(text, { environment: secrets });
  if (checked === undefined) return undefined;
  const digestOf = (secret: string): string => `key:${sha256(secret)}`;
  const nodes = recordOf(checked).nodes.map((node) => ({
    ...node,
    services: node.services.map((each) =>
      readService(JSON.parse(JSON.stringify(storedService(each, digestOf))), digestOf),
    ),
  }));
  return { cluster: checked.name, nodes };
});

/** Undefined if one of the cluster files is invalid, such as one with an option that its version lacks. */
function planOf({ before, after }: Pick<Change, "before" | "after">): Plan | undefined {
  const former = deployedState(clusterFile(before));
  if (former === undefined) return undefined;
  const analysis = analysisOf(clusterFile(after), { environment: secrets, previousRecord: former });
  return analysis.valid && planChange(former, analysis.valid, analysis);
}

function verdictOn(change: Change): string {
  const plan = planOf(change);
  if (plan === undefined) return "invalid";
  const oracle = new Oracle(change, plan);
  if (plan.unsafe.length === 0) return oracle.acceptsSteps() ? "planned" : "WRONG: the planned order is unsafe";
  // These are about stored data or a secret that a phase requires, which no order changes.
  const blockers = [...plan.strategies.values()].flatMap((strategy) => strategy.blockers);
  if (blockers.some(({ problem }) => !problem.startsWith("masters refuse"))) return "blocked";
  return oracle.hasSafeOrder() ? "WRONG: refused, but a safe order exists" : "refused";
}

async function sampleOf(changes: readonly Change[], count: number): Promise<readonly Change[]> {
  return isFull ? changes : fewOf(await fc.sample(fc.constantFrom(...changes), { numRuns: count, seed }));
}

test.each([
  ["single changes", await sampleOf(singleChanges, 30)],
  ["TLS modes", await sampleOf(tlsChanges, 20)],
  ["pairs of changes", await sampleOf(pairedChanges, 40)],
])("every planned order is safe, and a change is refused only if no order is: %s", (title, changes) => {
  const verdicts = changes.map((change) => ({ name: change.name, verdict: verdictOn(change) }));
  if (isFull) {
    const counts = [...groupBy(verdicts, ({ verdict }) => verdict)].map(([key, { length }]) => `${length} ${key}`);
    process.stdout.write(`${title}: ${counts.join(", ")}\n`);
  }
  expect(verdicts.filter(({ verdict }) => verdict.startsWith("WRONG"))).toEqual([]);
  expect(verdicts.filter(({ verdict }) => verdict === "planned").length).toBeGreaterThan(changes.length / 5);
});

describe("the order of the steps", () => {
  function named(name: string): Change {
    const change = [...singleChanges, ...pairedChanges].find((each) => each.name === name);
    if (change === undefined) throw new Error(`no change is called ${name}`);
    return change;
  }

  /** A step with interim settings has a `*`. */
  function outline(plan: Plan | undefined): string {
    const steps = plan?.steps.map(({ action, service, phase }) => {
      return `${action === "restart" ? "" : `${action} `}${service}${phase === undefined ? "" : "*"}`;
    });
    return [steps?.join(", "), ...(plan?.unsafe.map(messageOf) ?? [])].join("\n");
  }

  const tls = named("TLS: off/off/off/off → strict/downgrade/strict/strict");
  const downgrade = { "environment LIBPROCESS_SSL_SUPPORT_DOWNGRADE": "true" };
  const tlsWith = (after: Configuration): string => outline(planOf({ ...tls, after: merge(tls.after, after) }));

  test.each([
    [tls.name, "mesos-master*, marathon*, chronos*, mesos-slave, mesos-master, marathon, chronos"],
    ["roles: any → batch", "replace mesos-slave, marathon, chronos, mesos-master"],
    ["roles: batch → any", "mesos-master, replace mesos-slave, marathon, chronos"],
    ["authentication: agents → second agent principal", "mesos-master, mesos-slave"],
    ["authentication: optional → optional, for frameworks", "mesos-slave, mesos-master"],
    ["authentication: optional → none; ACLs: none → some", "mesos-slave, marathon, chronos, mesos-master"],
  ])("%s", (name, expected) => {
    expect(outline(planOf(named(name)))).toBe(expected);
  });

  test("is safe after an interrupted rollout, which has no phases left", () => {
    const before = { masters: { ...tls.after.masters, ...downgrade } };
    expect(outline(planOf({ before, after: tls.after }))).toBe(
      "marathon*, chronos*, mesos-slave, mesos-master, marathon, chronos",
    );
  });

  test("stops the old instances of Marathon directly before the new ones start", () => {
    expect(tlsWith({ marathon: { ...downgrade, version: "1.8.222" } })).toContain("pause marathon, marathon,");
  });

  test("starts a new framework only when the masters accept it", () => {
    const after = { masters: { ...tls.after.masters, ...downgrade }, chronos: tls.after.chronos ?? {} };
    expect(outline(planOf({ before: { chronos: null }, after }))).toBe("mesos-master, start chronos");
  });

  test("starts the only master before it restarts the agents", () => {
    const files = 'LIBPROCESS_SSL_KEY_FILE = "/k"  LIBPROCESS_SSL_CERT_FILE = "/c"';
    const cluster = (agents: string, masters: string): string => `cluster c { }
node m1 at 10.0.8.1
node a[1..2] at 10.0.7.[1..2]
ensemble main on m1
masters on m1 { environment { ${masters} } }
agents on a* { environment { ${agents} } }`;
    const strict = `LIBPROCESS_SSL_ENABLED = true  ${files}`;
    const deployed = deployedState(cluster("", ""));
    assert(deployed !== undefined);
    // The master's host was reinstalled.
    const former = { ...deployed, nodes: deployed.nodes.filter(({ name }) => name !== "m1") };
    const analysis = analysisOf(cluster(`${strict}  LIBPROCESS_SSL_SUPPORT_DOWNGRADE = true`, strict));
    assert(analysis.valid !== undefined);
    expect(outline(planChange(former, analysis.valid, analysis))).toMatch(/start mesos-master.*, mesos-slave/);
  });

  test("doesn't rely on ACLs of which the state file has only a digest", () => {
    expect(planOf(named("roles: any → batch; ACLs: some → more"))?.unsafe).not.toEqual([]);
  });

  test("has only the unavoidable problems, however many roles there are", () => {
    const cluster = (known: string, stuck: string, others: string): string => {
      const agents = Array.from({ length: 40 }, (_, index) => {
        return `agents g${index} on a${index + 1} { resources = "cpus(${index === 39 ? stuck : others}):1" }`;
      });
      return `cluster c { }
node m[1..3] at 10.0.0.[1..3]
node a[1..40] at 10.0.1.[1..40]
ensemble main on m*
masters on m* { roles = [${known}] }
${agents.join("\n")}`;
    };
    const { unsafe } = planBetween(cluster("a, b", "a", "a"), cluster("b, c", "c", "b"));
    expect(unsafe.map(messageOf)).toEqual([expect.stringContaining("resources of agents g39 contains a")]);
  });
});
