// The steps, the downtime and the clients of a restore.
import { expect, test } from "vitest";
import { metadataFrom } from "../../../../src/operations/backup/metadata.ts";
import { planRestore, type RestorePlan } from "../../../../src/operations/backup/restore/plan.ts";
import { analysisOf } from "../../../helpers/analyze.ts";

const source = `cluster c { }
node z[1..4] at 10.0.0.[1..4]
node k[1..3] at 10.0.1.[1..3]
node m[1..3] at 10.0.2.[1..3]
node a1 at 10.0.3.1
ensemble main on z* { packaging = tarball  observers = [z4] }
ensemble other on k* { packaging = tarball }
masters on m* { zk = main/mesos }
agents on a1 { }
`;

function planFor(name: string): RestorePlan {
  const cluster = analysisOf(source).checked;
  const ensemble = cluster?.ensembles.find((each) => each.name === name);
  const properties = { daemon: "zookeeper", cluster: "c", ensemble: name, node: "z1", version: "3.8.4" };
  const backup = metadataFrom(
    new Map(Object.entries({ ...properties, time: "2026-12-27T01:02:03Z", reason: "manual" })),
  );
  if (cluster === undefined || ensemble === undefined || "problem" in backup)
    throw new Error("The test's input is invalid.");
  return planRestore(cluster, ensemble, backup);
}

test("the downtime begins after the archive is verified, and ends when the servers have started", () => {
  const { steps, downtime } = planFor("main");
  expect(steps.map(({ action }) => action)).toEqual(["stage", "stop", "retire", "swap", "start", "finish"]);
  expect(downtime).toContain("from step 2 until the end of step 5");
});

test("observers are restored, but don't count toward the quorum", () => {
  const { servers, quorum } = planFor("main");
  expect(servers.map(({ node }) => node)).toEqual(["z1", "z2", "z3", "z4"]);
  expect(quorum).toBe(2);
});

test("only the services that use the restored ensemble must restart", () => {
  const { clients } = planFor("main");
  expect(clients.map(({ nodes }) => nodes)).toEqual([["m1", "m2", "m3"], ["a1"]]);
  expect(clients[0]?.effect).toContain("tasks keep running");
  expect(planFor("other").clients).toEqual([]);
});
