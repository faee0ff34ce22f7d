// Server groups with which ZooKeeper doesn't start.
import { expect, test } from "vitest";
import { messages } from "../../../../helpers/findings.ts";

const found = (groups: string): readonly string[] =>
  messages("group-wrong", `cluster c\nnode z[1..4] at 10.0.0.[1..4]\nensemble main on z[1..3] { ${groups} }\n`);

test("observers, and ensembles without groups, don't need a group", () => {
  expect(found("observers = z4")).toEqual([]);
  expect(found('observers = z4  group.1 = "1:2"  group.2 = 3')).toEqual([]);
});

test("servers in several groups and IDs without a server are reported", () => {
  expect(found('group.1 = "1:2"  group.2 = "2:3"')).toEqual(["z2 is in several groups: group.1 and group.2"]);
  expect(found('group.1 = "1:2:3:7"')).toEqual(["group.1 contains 7, but no server has this ID"]);
});
