// Replacements without downtime: the new server takes over the old ID, or joins as a fourth voter.
import { expect, test } from "vitest";
import type { CheckedCluster } from "../../../../src/compiler/model/cluster.ts";
import { recordOf } from "../../../../src/compiler/record/record-of.ts";
import { planChange } from "../../../../src/operations/plan/plan.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { planBetween, stepsBetween } from "../../../helpers/plan.ts";

/** Without `ids`, a new server takes over the ID of the server whose place it has in the list. */
const servers = (numbers: string, settings = "", version = "3.8.4"): string =>
  `cluster c { versions { zookeeper = ${version} } }
node z[${numbers}] at 10.0.0.[${numbers}]
ensemble main on z[${numbers}] { packaging = tarball  ${settings}  ${settings.includes("ids =") ? "" : idsByPosition(numbers)} }
`;

function idsByPosition(numbers: string): string {
  const entries = numbers.split(",").map((number, index) => `z${number}: ${index + 1}`);
  return numbers.includes("..") ? "" : `ids = { ${entries.join(", ")} }`;
}

test("the new server starts before the others restart, and has to stay healthy", () => {
  expect(planBetween(servers("1,2,3"), servers("1,2,4")).steps).toMatchObject([
    { action: "stop", nodes: ["z3"], wait: "each" },
    { action: "start", nodes: ["z4"], needs: { of: ["z1", "z2"], count: 2 } },
    { action: "restart", wait: "each", needs: { of: ["z1", "z2", "z4"], count: 2 }, replaced: ["z3"] },
  ]);
});

test.each([
  ["the lowest ID", servers("1,2,3"), servers("4,2,3")],
  ["the highest ID of 3.4", servers("1,2,3", "", "3.4.14"), servers("1,2,4", "", "3.4.14")],
  ["the host of a node", servers("1,2,3"), servers("1,2,3").replace("0.[1,2,3]", "0.[1,9,3]")],
  ["one of five, with a new ID", servers("1..5"), servers("1,2,3,4,6", "ids = { z6: 6 }")],
  ["two of five", servers("1..5"), servers("1,2,3,6,7")],
])("replacing %s has no downtime", (_, before, after) => {
  expect(planBetween(before, after).steps.map(({ wait }) => wait)).toEqual(["each", "each", "each"]);
});

const newId = "ids = { z4: 4 }";
const [old, final] = [servers("1,2,3"), servers("1,2,4", newId)];
const four = servers("1..4").replace("ensemble", "# mesosc: allow ensemble-even it is a test\nensemble");

test("with a new ID, the old server votes until the end", () => {
  const needs = { of: ["z1", "z2", "z4", "z3"], count: 3 };
  expect(planBetween(old, final).steps).toMatchObject([
    { action: "yield", nodes: ["z3"], needs: { of: ["z1", "z2"], count: 2 } },
    { action: "start", nodes: ["z4"], needs, phase: { voters: needs.of } },
    { action: "extend", nodes: ["z3"], needs, line: "server.4=10.0.0.4:2888:3888" },
    { action: "restart", nodes: ["z1", "z2"], wait: "each", needs, phase: { voters: needs.of } },
    { action: "yield", nodes: ["z3"], needs },
    { action: "restart", nodes: ["z1", "z2", "z4"], wait: "each", needs, phase: undefined },
    { action: "stop", nodes: ["z3"], wait: "each" },
  ]);
});

test.each([
  ["four voters shrink", [four, four, four, four], final, "yield z3; restart z1,z2,z4; stop z3"],
  ["the second restart resumes", [final, four, four, four], final, "yield z3; restart z2,z4; stop z3"],
  ["the first restart is reverted", [four, old, four, four], old, "yield z4; restart z1,z3; stop z4"],
  [
    "the second restart is reverted",
    [final, four, four, four],
    old,
    "yield z4; extend z4; restart z1,z2,z3; yield z4; restart z1,z2,z3; stop z4",
  ],
  ["the old and the final list are in use", [final, old, old, undefined], final, "stop z3; restart z2; start z4"],
  ["the old server is removed early", [old, old, undefined, four], final, "restart z1,z2; restart z4"],
])("%s", (_, sources, goal, expected) => {
  const recorded = (source: string) => recordOf(analysisOf(source).cluster as CheckedCluster);
  const nodes = sources.flatMap((source, index) =>
    source === undefined ? [] : recorded(source).nodes.filter(({ name }) => name === `z${index + 1}`),
  );
  const analysis = analysisOf(goal);
  const { steps } = planChange({ ...recorded(old), nodes }, analysis.valid as CheckedCluster, analysis);
  expect(steps.map((step) => `${step.action} ${step.nodes.join()}`).join("; ")).toBe(expected);
});

const kerberos = 'quorum.auth.kerberos.servicePrincipal = "zk/_HOST"';

test.each([
  ["z6 and z7 don't reuse the server IDs", servers("1..5"), servers("1,2,3,6,7", "ids = { z6: 6, z7: 7 }")],
  ["other settings change together", servers("1,2,3"), servers("1,2,4", `${newId}  maxClientCnxns = 99`)],
  ["version 3.6.1 keeps", servers("1,2,3", "", "3.6.1"), servers("1,2,4", newId, "3.6.1")],
  ["with these", servers("1,2,3", "reconfigEnabled = true"), servers("1,2,4", `${newId}  reconfigEnabled = true`)],
  ["other settings change", servers("1,2,3"), servers("1,2,4", "maxClientCnxns = 99")],
  ["version 3.4.14 accepts", servers("1,2,3", "", "3.4.14"), servers("4,2,3", "", "3.4.14")],
  ["version 3.5.8 keeps", servers("1,2,3", "", "3.5.8"), servers("1,2,4", "", "3.5.8")],
  ["with `quorum.auth.kerberos", servers("1,2,3", kerberos), servers("1,2,4", kerberos)],
  ["with these settings", servers("1,2,3", "reconfigEnabled = true"), servers("1,2,4", "reconfigEnabled = true")],
])("the others restart together, because %s", (cause, before, after) => {
  expect(stepsBetween(before, after)).toContain(`(a few seconds of downtime), because ${cause}`);
});

test("after the stop, the old server is known by its address", () => {
  const three = recordOf(analysisOf(servers("1,2,3")).cluster as CheckedCluster);
  const analysis = analysisOf(servers("1,2,4"));
  const deployed = { ...three, nodes: three.nodes.slice(0, 2) };
  expect(planChange(deployed, analysis.valid as CheckedCluster, analysis).steps).toMatchObject([
    { action: "start" },
    { action: "restart", wait: "each", replaced: ["10.0.0.3"] },
  ]);
});
