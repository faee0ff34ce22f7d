// Membership changes in which servers without the ensemble's data could elect a leader.
import { expect, test } from "vitest";
import { noSettings } from "../../../../../src/compiler/settings/settings.ts";
import { messages, testMarks } from "../../../../helpers/findings.ts";
const code = "majority-new";
const ensemble = (selector: string, { name = "main", block = "" } = {}) =>
  `cluster c\nnode zk[1..9] at 10.0.0.[1..9]\nensemble ${name} on ${selector} ${block}\n`;

test.each([
  ["zk1", "zk[1..2]"],
  ["zk[1..2]", "zk[1..3]"],
  ["zk[1..3]", "zk[1..5]"],
  ["zk[1..3]", "zk[2..4]"],
])("%s can become %s", (before, after) => {
  expect(messages(code, ensemble(after), { previous: ensemble(before) })).toEqual([]);
});

test.each([
  ["zk1", "zk[1..3]"],
  ["zk[1..3]", "zk[1..7]"],
  ["zk[1..3]", "zk[3..5]"],
  ["zk[1..3]", "zk[4..6]"],
])("%s cannot become %s at once", (before, after) => {
  const settings = {
    ...noSettings,
    severities: new Map([
      ["myid-changed", "off"],
      ["myid-positional", "off"],
    ] as const),
  };
  expect(messages(code, ensemble(after), { previous: ensemble(before), settings })).toHaveLength(1);
});

test("observers have the data but no vote", () => {
  const previous = ensemble("zk1", { block: "{ observers = zk[2..3] }" });
  expect(messages(code, ensemble("zk[1..3]"), { previous })).toEqual([]);
  const observed = ensemble("zk1", { block: "{ observers = zk[2..5] }" });
  expect(messages(code, observed, { previous: ensemble("zk1") })).toEqual([]);
});

testMarks(
  code,
  {
    "renamed ensembles and nodes keep their data": ensemble("zk[1..3]", { name: "other" }).replaceAll("zk", "k"),
    "a new ensemble next to another one": `${ensemble("zk[1..3]")}ensemble other on zk[4..6]`,
  },
  { previous: ensemble("zk[1..3]") },
);

test("a server with a new address has no data", () => {
  const replaced = ensemble("zk[1..3]").replace("0.0.[1..9]", "0.0.[1,12..19]");
  expect(messages(code, replaced, { previous: ensemble("zk[1..3]") })).toEqual([
    "zk2 and zk3 can elect a leader without zk1, and without the data of ensemble main",
  ]);
});
