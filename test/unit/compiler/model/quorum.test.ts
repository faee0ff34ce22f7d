// What a quorum is. test/simulation/quorum_test.py runs the same cases, which list the smallest quorums by server ID.
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { faultTolerance, isQuorum, plainQuorum, weightedQuorum } from "../../../../src/compiler/model/quorum.ts";
import { planBetween } from "../../../helpers/plan.ts";

interface Case {
  readonly name: string;
  readonly servers: number;
  readonly options: Readonly<Record<string, string>>;
  readonly quorums: readonly string[];
}

const cases = JSON.parse(readFileSync(new URL("../../../helpers/quorums.json", import.meta.url), "utf8")) as Case[];

function subsetsOf(ids: readonly string[]): readonly (readonly string[])[] {
  return Array.from({ length: 2 ** ids.length }, (_, bits) => ids.filter((_id, index) => (bits >> index) % 2 === 1));
}

describe.each(cases)("$name", ({ servers, options, quorums }) => {
  const ids = Array.from({ length: servers }, (_, index) => String(index + 1));
  const quorum = weightedQuorum(Object.entries(options)) ?? plainQuorum(ids);
  const isListed = (present: readonly string[]): boolean =>
    quorums.some((each) => each.split("").every((id) => present.includes(id)));

  test("has exactly the listed quorums", () => {
    expect(subsetsOf(ids).filter((present) => isQuorum(quorum, present))).toEqual(subsetsOf(ids).filter(isListed));
  });

  test("tolerates one failure less than the fewest that end the quorum", () => {
    for (const present of subsetsOf(ids)) {
      const fatal = subsetsOf(present).filter((left) => !isListed(left));
      const fewest = Math.min(...fatal.map((left) => present.length - left.length));
      expect(faultTolerance(quorum, present), present.join("")).toBe(fewest - 1);
    }
  });
});

test.each([
  ["", "each", 3],
  ['group.1 = "1:2:3:4:5"  weight.1 = 2  weight.2 = 2', "each", 4],
  ['group.1 = "1:2:3:4:5"  weight.1 = 5', "together", 0],
])("a plan with {%s} restarts %s, and requires %d other servers", (settings, wait, count) => {
  const cluster = (more: string): string => `cluster c { os = debian12 }
node z[1..5] at 10.0.0.[1..5]
# mesosc: allow ensemble-groups a test
ensemble main on z* { ${settings} ${more} }`;
  expect(planBetween(cluster(""), cluster("maxClientCnxns = 200")).steps).toMatchObject([{ wait, needs: { count } }]);
});
