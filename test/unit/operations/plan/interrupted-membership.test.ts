// Each step of a membership change counts the votes that the running servers require, also after an interruption.
import { expect, test } from "vitest";
import type { CheckedCluster } from "../../../../src/compiler/model/cluster.ts";
import { recordOf } from "../../../../src/compiler/record/record-of.ts";
import { planChange } from "../../../../src/operations/plan/plan.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { planBetween } from "../../../helpers/plan.ts";

const servers = (count: number): string =>
  `cluster c { os = debian12 }\nnode z[1..${count}] at 10.0.0.[1..${count}]\nensemble main on z*\n`;
const masters = (count: number): string =>
  `cluster c { }\nnode y at 10.0.1.1\nensemble main on y\nnode z[1..${count}] at 10.0.0.[1..${count}]\nmasters on z*\n`;

test.each([
  ["servers", servers],
  ["masters", masters],
])("three %s with the settings of five restart together, because they need each other's votes", (_, source) => {
  const five = recordOf(analysisOf(source(5)).cluster as CheckedCluster);
  const deployed = { ...five, nodes: five.nodes.filter(({ name }) => !["z4", "z5"].includes(name)) };
  const analysis = analysisOf(source(3));
  const { steps } = planChange(deployed, analysis.checked as CheckedCluster, analysis);
  expect(steps).toMatchObject([{ action: "restart", wait: "together", nodes: ["z1", "z2", "z3"] }]);
});

test("a server that starts early has to stay healthy while the others restart", () => {
  const [start, restart] = planBetween(servers(3), servers(5)).steps;
  expect(start).toMatchObject({ action: "start", nodes: ["z4"] });
  expect(restart?.needs).toEqual({ of: ["z1", "z2", "z3", "z4"], count: 3 });
});

test("a stop announces its downtime if the deployed quorum counts a server that is already gone", () => {
  const five = recordOf(analysisOf(servers(5)).cluster as CheckedCluster);
  const deployed = { ...five, nodes: five.nodes.slice(0, 3) };
  const analysis = analysisOf(servers(2).replace("ensemble", "# mesosc: allow ensemble-even it is a test\nensemble"));
  const [stop] = planChange(deployed, analysis.checked as CheckedCluster, analysis).steps;
  expect(stop).toMatchObject({ action: "stop", nodes: ["z3"], wait: "later" });
});

test("no master leaves while the deployed quorum needs all of them", () => {
  const five = recordOf(analysisOf(masters(5)).cluster as CheckedCluster);
  const deployed = { ...five, nodes: five.nodes.filter(({ name }) => !["z4", "z5"].includes(name)) };
  const analysis = analysisOf(masters(5).replaceAll("1..5", "2..6"));
  const [first] = planChange(deployed, analysis.checked as CheckedCluster, analysis).steps;
  expect(first?.action).not.toBe("stop");
});
