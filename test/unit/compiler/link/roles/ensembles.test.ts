// Observers and external ensembles.
import { expect, it } from "vitest";
import { clusterOf } from "../linking.ts";

const nodes = "cluster c\nnode m[1..3]\nnode o[1..2]\n";

it("a node that is listed twice is one observer", () => {
  const cluster = clusterOf(`${nodes}ensemble main on m[1..3] { observers = [o1, o*] }\nmasters on m[1..3]`);
  const servers = cluster.ensembles[0]?.servers.map(({ id, host, observer }) => [id, host, observer]);
  expect(servers).toEqual([
    [1, "m1", false],
    [2, "m2", false],
    [3, "m3", false],
    [4, "o1", true],
    [5, "o2", true],
  ]);
});
