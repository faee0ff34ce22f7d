// The fixes for an even number of members, and for a single one.
import { expect, test } from "vitest";
import { analysisOf, applyToOwnText, diagnosticsOf } from "../../../helpers/analyze.ts";
import { afterFix, help } from "../../../helpers/findings.ts";

const nodes = (count: number): string => `cluster c { os = debian12 }\nnode m[1..${count}] at 10.0.0.[1..${count}]\n`;
const five = `${nodes(5)}ensemble main on m*\n`;

test.each([
  ["masters-even", five, "masters on m[1..2]", "masters on m[1..3]"],
  ["masters-even", five, "masters on m1, m2", "masters on m1, m2, m3"],
  ["masters-even", five, "masters on m[1..2] { quorum = 1 }", "masters on m[1..3] { quorum = 2 }"],
  ["masters-even", `${five}group core = m[2..3]\n`, "masters on core", "masters on core, m1"],
  ["masters-even", `${nodes(4)}ensemble main on m[2..4]\n`, "masters on m[1..4]", "masters on m[1..3]"],
  ["masters-even", `${nodes(4)}ensemble main on m[1..3]\n`, "masters on m[1..4]", "masters on m[1..4] except m4"],
  [
    "masters-even",
    `${nodes(4)}ensemble main on m[1..3]\n`,
    "masters on m* { on m4 { port = 5055 } }",
    "masters on m* except m3 { on m4 { port = 5055 } }",
  ],
  ["masters-single", five, "masters on m1", "masters on m[1..3]"],
  [
    "framework-single",
    `${five}masters on m*\n`,
    "framework marathon on m1 { mesos_user = root }",
    "framework marathon on m[1..2] { mesos_user = root }",
  ],
])("%s: %#", (code, start, before, after) => {
  expect(afterFix(code, start + before)).toBe(start + after);
});

test.each([
  ["ensemble-even", nodes(3), "m[2..3]", "m[2..3], m1"],
  ["ensemble-even", nodes(4), "m*", "m* { observers = m4 }"],
  ["ensemble-even", nodes(5), "m[1..4] { observers = m5 }", "m[1..5] { }"],
  ["ensemble-even", nodes(3), "m[2..3] { ids = { m2: 2, m3: 3 } }", "m[2..3], m1 { ids = { m2: 2, m3: 3, m1: 4 } }"],
  [
    "ensemble-even",
    nodes(3).replace("node", "node monitor at 10.0.0.9\nnode"),
    "m*",
    "m* except monitor { ids = { m1: 2, m2: 3, m3: 4 } }",
  ],
  ["ensemble-single", nodes(3), "m1", "m[1..3]"],
  ["ensemble-observers", nodes(5), "m1 { observers = m[2..5] }", "m[1..3] { observers = m[4..5] }"],
])("%s: %# keeps the IDs", (code, start, before, after) => {
  const source = `${start}ensemble main on ${before}`;
  expect(afterFix(code, source)).toBe(`${start}ensemble main on ${after}`);

  const listIds = (text: string) =>
    analysisOf(text).cluster?.ensembles[0]?.members.map(({ node, id }) => [node.name, id] as const);
  const { fix, otherFix } = diagnosticsOf(source).find((each) => each.code.code === code) ?? {};
  const ids = new Map(listIds(source));
  for (const each of [fix, otherFix].filter((each) => each !== undefined)) {
    const [fixed = ""] = applyToOwnText(each).values();
    expect(each.safe).toBeUndefined();
    expect(diagnosticsOf(fixed).filter(({ code }) => code.severity === "error")).toEqual([]);
    for (const [name, id] of listIds(fixed) ?? []) expect(id).toBe(ids.get(name) ?? id);
  }
});

test.each([
  ["an agent", "node a1 at 10.0.1.1\nagents on a1\nensemble main on m*"],
  ["a node that is set aside", "node m3 at 10.0.0.3\nensemble main on m* except m3"],
  ["a node with a different system", "node m3 at 10.0.0.3 { os = centos7 }\nensemble main on m*"],
])("%s doesn't become a master", (_, rest) => {
  expect(help("masters-even", `${nodes(2)}${rest}\nmasters on m[1..2]`)).toMatch(/^add another node/);
});
