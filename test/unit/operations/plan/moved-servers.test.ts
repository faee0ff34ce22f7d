// A server gets its data from the ensemble that it joins, wherever it was before.
import { expect, test } from "vitest";
import { stepsBetween as plan } from "../../../helpers/plan.ts";

const two = (first: string, second: string): string => `cluster c { os = debian12 }
node a[1..3] at 10.0.0.[1..3]
node b[1..3] at 10.0.1.[1..3]
ensemble kafka on ${first}
ensemble solr on ${second}
`;

test("two ensembles exchange a server: it stops, and joins as a new one", () => {
  expect(plan(two("a1, a2, a3", "b1, b2, b3"), two("a1, a2, b3", "b1, b2, a3"))).toMatchInlineSnapshot(`
    "1  zookeeper: stop b3
    2  zookeeper: stop a3
    3  zookeeper: full restart of a[1..2] (a few seconds of downtime), because a3 joins another ensemble at its old address
    4  zookeeper: start b3, and wait until \`srvr\` reports its mode
    5  zookeeper: full restart of b[1..2] (a few seconds of downtime), because b3 joins another ensemble at its old address
    6  zookeeper: start a3, and wait until \`srvr\` reports its mode"
  `);
});

test("renaming an ensemble moves no servers", () => {
  const before = two("a1, a2, a3", "b1, b2, b3");
  expect(plan(before, before.replace("kafka", "main"))).toBe("");
});

test("the other services of a package restart if one of them is removed from a host", () => {
  const masters = (nodes: string): string => `cluster c { os = debian12  versions { mesos = 1.4.1 } }
node m[1..4] at 10.0.0.[1..4]
ensemble main on m[1..3]
masters on ${nodes}
agents on m1
`;
  expect(plan(masters("m[1..3]"), masters("m[2..4]"))).toContain("mesos-slave: restart m1");
});

test("standalone servers can't be merged into one ensemble, because each has its own data", () => {
  const alone = (node: string): string =>
    `ensemble old-${node} on ${node} # mesosc: allow ensemble-single it is a test\n`;
  const nodes = "cluster c { os = debian12 }\nnode z[1..3] at 10.0.0.[1..3]\n";
  const before = `${nodes}${["z1", "z2", "z3"].map(alone).join("")}`;
  const merged = `${nodes}ensemble main on z* # mesosc: allow service-reassigned it is a test`;
  expect(plan(before, merged)).toContain("z1, z2 and z3 are deployed as separate ensembles");
  expect(plan(`${nodes}${alone("z1")}`, `${nodes}ensemble main on z*`)).not.toContain("separate ensembles");
});
