// Each step of a membership change counts the votes that the running servers require, also after an interruption.
import { expect, test } from "vitest";
import type { CheckedCluster } from "../../../../src/compiler/model/cluster.ts";
import { majority } from "../../../../src/compiler/model/voters.ts";
import { recordOf } from "../../../../src/compiler/record/record-of.ts";
import { planChange } from "../../../../src/operations/plan/plan.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { planBetween } from "../../../helpers/plan.ts";

const servers = (count: number): string =>
  `cluster c { os = debian12 }\nnode z[1..${count}] at 10.0.0.[1..${count}]\nensemble main on z*\n`;
const masters = (count: number): string =>
  `cluster c { }\nnode y at 10.0.1.1\nensemble main on y\nnode z[1..${count}] at 10.0.0.[1..${count}]\nmasters on z*\n`;

test.each([
  ["servers", servers, []],
  ["masters", masters, [{ action: "yield", quorum: 3 }]],
])("three %s with the settings of five restart together, because they need each other's votes", (_, source, first) => {
  const five = recordOf(analysisOf(source(5)).cluster as CheckedCluster);
  const deployed = { ...five, nodes: five.nodes.filter(({ name }) => !["z4", "z5"].includes(name)) };
  const analysis = analysisOf(source(3));
  const { steps } = planChange(deployed, analysis.valid as CheckedCluster, analysis);
  expect(steps).toMatchObject([...first, { action: "restart", wait: "together", nodes: ["z1", "z2", "z3"] }]);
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
  const [stop] = planChange(deployed, analysis.valid as CheckedCluster, analysis).steps;
  expect(stop).toMatchObject({ action: "stop", nodes: ["z3"], wait: "later" });
});

test("no master leaves while the deployed quorum needs all of them", () => {
  const five = recordOf(analysisOf(masters(5)).cluster as CheckedCluster);
  const deployed = { ...five, nodes: five.nodes.filter(({ name }) => !["z4", "z5"].includes(name)) };
  const analysis = analysisOf(masters(5).replaceAll("1..5", "2..6"));
  const [first] = planChange(deployed, analysis.valid as CheckedCluster, analysis).steps;
  expect(first?.action).not.toBe("stop");
});

test("an unreadable quorum counts as the majority", () => {
  const source = masters(2).replace("masters", "# mesosc: allow masters-even it is a test\nmasters");
  const record = recordOf(analysisOf(source).cluster as CheckedCluster);
  const nodes = record.nodes.map((node) => {
    const services = node.services.map((each) => ({ ...each, options: { ...each.options, quorum: "file:///q" } }));
    return node.name === "z1" ? { ...node, services } : node;
  });
  const analysis = analysisOf(masters(3).replaceAll("1..3", "2..4"));
  const { steps } = planChange({ ...record, nodes }, analysis.valid as CheckedCluster, analysis);
  expect(steps.map(({ action }) => action)).toEqual(["start", "stop", "start"]);
});

/** Every change from `count` masters, some of which an interrupted rollout has given the next higher quorum. */
function* changesFrom(count: number) {
  const comment = "# mesosc: allow masters-even it is a test\nmasters";
  const record = recordOf(analysisOf(masters(count).replace("masters", comment)).cluster as CheckedCluster);
  for (const final of [3, 5, 7]) {
    for (let leaving = Math.max(0, count - final); leaving <= count; leaving++) {
      const analysis = analysisOf(masters(final).replaceAll(`1..${final}`, `${leaving + 1}..${leaving + final}`));
      for (let raised = 0; raised < 2 ** count; raised++) {
        const quorums = new Map<string, number>();
        for (let index = 0; index < count; index++)
          quorums.set(`z${index + 1}`, majority(count) + ((raised >> index) & 1));
        const nodes = record.nodes.map((node) => {
          const quorum = String(quorums.get(node.name));
          const services = node.services.map((each) => ({ ...each, options: { ...each.options, quorum } }));
          return quorums.has(node.name) ? { ...node, services } : node;
        });
        const { steps } = planChange({ ...record, nodes }, analysis.valid as CheckedCluster, analysis);
        yield { steps, quorums, final, title: `${[...quorums.values()].join()} to ${final}, without ${leaving}` };
      }
    }
  }
}

test.each([3, 4, 5])("each master's quorum stays a majority, whichever of %i have a higher one", (count) => {
  const unsafe = new Set<string>();
  for (const { steps, quorums, final, title } of changesFrom(count)) {
    // In an election, the masters keep their settings.
    for (const { action, nodes, phase } of steps.filter((step) => step.action !== "yield")) {
      for (const node of nodes) {
        if (action === "stop") quorums.delete(node);
        else quorums.set(node, Number(phase?.settings["quorum"] ?? majority(final)));
        if (2 * Math.min(...quorums.values()) <= quorums.size) unsafe.add(title);
      }
    }
    expect([...quorums.values()], title).toEqual(Array.from({ length: final }, () => majority(final)));
  }
  expect([...unsafe].slice(0, 5), `${unsafe.size} changes`).toEqual([]);
});
