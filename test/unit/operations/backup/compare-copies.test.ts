import { expect, test } from "vitest";
import { compareCopies } from "../../../../src/operations/backup/restore/compare-copies.ts";

/** `5=a 3=b` is a server that ends at the zxid 5 with the fingerprint `a`, and had `b` at the zxid 3. */
function server(history: string, index: number) {
  const marks = history.split(" ").map((each) => [BigInt(each.slice(0, 1)), each.slice(2)] as const);
  const check = { verdict: "yes", reason: "", snapshot: "", fingerprints: new Map(marks) } as const;
  return { host: `z${index + 1}`, path: "/data", kind: "server", origin: "own", zxid: marks[0]?.[0], check } as const;
}

test.each([
  ["equal copies", ["5=a", "5=a"], []],
  ["a copy that is only behind", ["5=a 3=b", "3=b"], []],
  ["copies that can't be compared", ["5=a", "3=b"], []],
  ["different data at the same zxid", ["5=a", "5=b", "5=b"], ["z1", "z2 z3"]],
  ["a newer copy with a different past", ["5=a 3=c", "3=b", "3=b"], ["z1", "z2 z3"]],
  ["a copy from before the disagreement", ["5=a 3=c", "5=b 3=c", "3=c"], ["z1", "z2"]],
  ["a copy that the leader has overwritten", ["5=a 3=b", "5=a 3=c", "3=b"], ["z1 z2", "z3"]],
  ["a copy whose side is unknown", ["5=a", "5=b", "3=c"], ["z1", "z2"]],
])("the sides of %s", (_, histories, expected) => {
  const copies = histories.map(server);
  const { disagrees, sides } = compareCopies(copies, copies[0]);
  expect(sides.map((side) => side.map(({ host }) => host).join(" "))).toEqual(expected);
  expect(disagrees).toBe(expected.length > 0);
});
