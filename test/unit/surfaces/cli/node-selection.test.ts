import { expect, test } from "vitest";
import { selectedNodes } from "../../../../src/surfaces/cli/node-selection.ts";
import { UsageError } from "../../../../src/compiler/cli-context.ts";
import { analysisOf } from "../../../helpers/analyze.ts";

const among = analysisOf(`cluster c
node master[1..2]
node slave[1..2]
node rackA-1
group workers = slave* except slave2
group all = workers, master1
`);

test.each([
  [["master1"], ["master1"]],
  [["master[1..2]"], ["master1", "master2"]],
  [["slave*"], ["slave1", "slave2"]],
  [["master1, slave2"], ["master1", "slave2"]],
  [["rack[A,A]-1,master2"], ["rackA-1", "master2"]],
  [["* except master1, slave*"], ["master2", "rackA-1"]],
  [["all"], ["slave1", "master1"]],
  [
    ["master1", "slave1"],
    ["master1", "slave1"],
  ],
])("%j", (selectors, expected) => {
  expect([...(selectedNodes(selectors, among) ?? [])]).toEqual(expected);
});

test("without a selector, all nodes are selected", () => {
  expect(selectedNodes([], among)).toBeUndefined();
});

test.each(["master3", "nobody*", "master[1..", "master[1..3]", "slave1 except slave*"])(
  "%s is a usage error",
  (selector) => {
    expect(() => selectedNodes([selector], among)).toThrow(UsageError);
  },
);

test("a misspelled pattern gets a suggestion", () => {
  expect(() => selectedNodes(["mastre[1..2]"], among)).toThrow(
    expect.objectContaining({ help: "did you mean `master[1..2]`?" }),
  );
});
