// Observers are members: the plan starts, promotes, demotes and swaps them.
import { expect, test } from "vitest";
import { generateNode } from "../../../../src/compiler/generate/generate.ts";
import type { CheckedCluster } from "../../../../src/compiler/model/cluster.ts";
import { recordOf } from "../../../../src/compiler/record/record-of.ts";
import { interimCluster } from "../../../../src/operations/plan/strategy/interim.ts";
import { planChange } from "../../../../src/operations/plan/plan.ts";
import { executorPlan } from "../../../../src/operations/deploy/plan-file.ts";
import { serviceGroups } from "../../../../src/operations/deploy/service-groups.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { planBetween, stepsBetween } from "../../../helpers/plan.ts";

/** Servers by number, which is also their ID. */
function ensemble(voters: readonly number[], observers: readonly number[] = [], more = ""): string {
  const names = (ids: readonly number[]): string => ids.map((id) => `z${id}`).join(", ");
  const all = [...voters, ...observers];
  const observing = observers.length === 0 ? "" : `observers = [${names(observers)}]`;
  return `cluster c { os = debian12 }
${all.map((id) => `node z${id} at 10.0.0.${id}`).join("\n")}
ensemble main on ${names(voters)} { ids = { ${all.map((id) => `z${id}: ${id}`).join(", ")} }  ${observing}  ${more} }
`;
}

function checked(text: string): CheckedCluster {
  const cluster = analysisOf(text).checked;
  if (cluster === undefined) throw new Error("the cluster has errors");
  return cluster;
}

test("a swap demotes the voter first and promotes the observer last, and both keep their data", () => {
  const [before, after] = [ensemble([1, 2, 3], [4]), ensemble([1, 2, 4], [3])];
  expect(stepsBetween(before, after)).toMatchInlineSnapshot(`
    "1  zookeeper: restart z3 as an observer, and wait until \`srvr\` reports its mode
    2  zookeeper: full restart of z[1..2] (a few seconds of downtime)
    3  zookeeper: restart z4 as a voter, and wait until \`srvr\` reports its mode"
  `);
  const { steps } = executorPlan(serviceGroups(checked(after)), planBetween(before, after));
  expect(steps.map(({ action, isWhole, joins }) => ({ action, isWhole, joins }))).toEqual(
    Array.from({ length: 3 }, () => ({ action: "restart", isWhole: true, joins: false })),
  );
  expect(steps[0]?.needs).toEqual({ of: ["z1", "z2"], count: 2 });
});

test("observers are promoted one per phase", () => {
  expect(stepsBetween(ensemble([1, 2, 3], [4, 5]), ensemble([1, 2, 3, 4, 5]))).toMatchInlineSnapshot(`
    "1  zookeeper: restart z4 as a voter, and wait until \`srvr\` reports its mode
    2  zookeeper: rolling restart of z[1..3], z5, leader last
    3  zookeeper: rolling restart of z[1..4], leader last
    4  zookeeper: restart z5 as a voter, and wait until \`srvr\` reports its mode"
  `);
});

test("a server that is promoted in a later phase is an observer until then, in all files", () => {
  const after = ensemble([1, 2, 3, 4, 5], [], "peerType = participant");
  const { strategies, changes } = planBetween(ensemble([1, 2, 3], [4, 5]), after);
  const firstPhases = new Map([...strategies].flatMap(([group, { phases }]) => phases.map((phase) => [group, phase])));
  const interim = interimCluster(checked(after), firstPhases, changes);
  const lines = interim.nodes.map((node) => {
    const config = generateNode(interim, node).files.find(({ path }) => path.endsWith("/zoo.cfg"));
    return String(config?.content).match(/^peerType=.*|^server.*:observer$/gm);
  });
  const fifth = "server.5=10.0.0.5:2888:3888:observer";
  expect(lines).toEqual([
    ...Array.from({ length: 4 }, () => ["peerType=participant", fifth]),
    ["peerType=observer", fifth],
  ]);
});

test("several voters are demoted together, because any of them can be the leader", () => {
  const { steps } = planBetween(ensemble([1, 2, 3, 4, 5]), ensemble([1, 2, 3], [4, 5]));
  expect(steps).toMatchObject([
    { action: "restart", nodes: ["z4", "z5"], becomes: "observer", wait: "together", needs: { count: 3 } },
    { action: "restart", nodes: ["z1", "z2", "z3"], wait: "together" },
  ]);
});

test("after an interrupted demotion, the remaining restart still announces its downtime", () => {
  const after = ensemble([1, 2, 3], [4, 5]);
  const old = recordOf(checked(ensemble([1, 2, 3, 4, 5])));
  const previousRecord = { ...old, nodes: [...old.nodes.slice(0, 3), ...recordOf(checked(after)).nodes.slice(3)] };
  const { steps } = planChange(previousRecord, checked(after), analysisOf(after, { previousRecord }));
  expect(steps).toMatchObject([{ action: "restart", nodes: ["z1", "z2", "z3"], wait: "together", isWhole: true }]);
});

test("replacing an observer needs no downtime", () => {
  expect(stepsBetween(ensemble([1, 2, 3], [4]), ensemble([1, 2, 3], [5]))).toMatchInlineSnapshot(`
    "1  zookeeper: stop z4
    2  zookeeper: rolling restart of z[1..3], leader last
    3  zookeeper: start z5, and wait until \`srvr\` reports its mode"
  `);
});

test("an observer stops before the voters whose stop ends the quorum", () => {
  expect(stepsBetween(ensemble([1, 2, 3], [4]), ensemble([1]))).toMatchInlineSnapshot(`
    "1  zookeeper: stop z4
    2  zookeeper: stop z[2..3] one at a time (downtime until the next step)
    3  zookeeper: restart z1 (a few seconds of downtime)"
  `);
});

test("a promotion in an ensemble with groups is blocked like any other membership change", () => {
  const groups = 'group.1 = "1:2:3:4"  weight.3 = 1  weight.4 = 1';
  const [before, after] = [ensemble([1, 2, 3], [4], groups), ensemble([1, 2, 4], [3], groups)];
  expect(stepsBetween(before, after)).toContain("the old and the new servers can each form a majority");
});

test("without a state file, the first rollout starts the observers after the voters", () => {
  const [group] = executorPlan(serviceGroups(checked(ensemble([1, 2, 3], [4, 5]))), undefined).groups;
  const steps = group?.inAdvance["3 0"]?.map(({ action, nodes }) => `${action} ${nodes.join()}`);
  expect(steps).toEqual(["start joining", "start observers"]);
});

test("without a state file, each server's own line is watched, because it has the server's role", () => {
  const [group] = executorPlan(serviceGroups(checked(ensemble([1, 2, 3], [4]))), undefined).groups;
  expect(group?.watchedOn).toMatchObject({ z1: ["id", "server.1"], z4: ["id", "server.4"] });
});
