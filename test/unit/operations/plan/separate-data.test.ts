// A server with another ensemble's ports has that ensemble's data: `import` reports it, and `plan` blocks its restart.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { describe } from "../../../../src/compiler/diagnostics/describe.ts";
import { recordOf } from "../../../../src/compiler/record/record-of.ts";
import { driftedFiles, type NodeRecord } from "../../../../src/compiler/record/record.ts";
import { planChange, type Plan } from "../../../../src/operations/plan/plan.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { analysisOf } from "../../../helpers/analyze.ts";
import { temporaryFolder, writeCluster } from "../../../helpers/folder.ts";

const serverList = (ports: string): string => [1, 2, 3].map((id) => `server.${id}=10.0.0.${id}:${ports}\n`).join("");
const usual = serverList("2888:3888");

/** Imports three servers with these `server.N` lines into `c.mesos`. */
async function imported(lists: readonly string[]): Promise<{ readonly folder: string; readonly text: string }> {
  const files = lists.flatMap((list, index) => [
    [`nodes/z${index + 1}/etc/os-release`, 'ID=debian\nVERSION_ID="12"\n'],
    [`nodes/z${index + 1}/mesosc/addresses`, `eth0 10.0.0.${index + 1}\n`],
    [`nodes/z${index + 1}/var/lib/zookeeper/myid`, `${index + 1}\n`],
    [`nodes/z${index + 1}/etc/zookeeper/conf/zoo.cfg`, `dataDir=/var/lib/zookeeper\nclientPort=2181\n${list}`],
  ]);
  const folder = temporaryFolder(Object.fromEntries(files));
  await mesosc(["import", "nodes", "-o", "c.mesos"], { folder });
  return { folder, text: readFileSync(join(folder, "c.mesos"), "utf8") };
}

const three = (settings = ""): string => `cluster c { os = debian12 }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { ${settings} }
`;

test.each([
  ["the ports of another ensemble", serverList("2889:3889")],
  ["no server list", ""],
])("a server with %s is a question in the import, and blocks the plan", async (_, list) => {
  const { folder, text } = await imported([usual, usual, list]);
  expect(text).toContain("TODO: Does ZooKeeper on z3 belong to ensemble main?");
  const blocked = "(z1, z2) and z3 are deployed as separate ensembles";
  expect((await mesosc(["plan", "c.mesos"], { folder })).messages).toContain(blocked);
  // Correcting the cluster file doesn't change the server's data.
  writeCluster(join(folder, "c.mesos"), three());
  expect((await mesosc(["plan", "c.mesos"], { folder })).messages).toContain(blocked);
  expect((await mesosc(["plan", "c.mesos", "--from", "nodes"], { folder })).messages).toContain(blocked);
});

test.each([
  ["its own address as 0.0.0.0", usual.replace("10.0.0.3", "0.0.0.0")],
  ["another election port, but the same quorum port", serverList("2888:3999")],
])("a server with %s belongs to the ensemble", async (_, list) => {
  const { folder, text } = await imported([usual, usual, list]);
  expect(text).not.toContain("belong to ensemble");
  expect((await mesosc(["plan", "c.mesos"], { folder })).messages).not.toContain("way-unsafe");
});

/** `files` is a digest if mesosc deployed the servers, and undefined if they were imported. */
function nodesOf(text: string, files: string | undefined): readonly NodeRecord[] {
  const { checked } = analysisOf(text);
  if (checked === undefined) throw new Error("the cluster has errors");
  return recordOf(checked).nodes.map((node) => ({
    ...node,
    services: node.services.map((each) => ({ ...each, files })),
  }));
}

function planFrom(nodes: readonly NodeRecord[], text: string): Plan {
  const previousRecord = { cluster: "c", nodes };
  const analysis = analysisOf(text, { previousRecord });
  if (analysis.valid === undefined) throw new Error("the cluster has errors");
  return planChange(previousRecord, analysis.valid, analysis);
}

const otherPorts = three("peerPort = 2889  electionPort = 3889");

test.each([1, 2])("a port change that was interrupted after %i servers can be finished or reverted", (done) => {
  const nodes = [...nodesOf(otherPorts, "digest").slice(0, done), ...nodesOf(three(), "digest").slice(done)];
  for (const text of [otherPorts, three()]) {
    const { unsafe, steps } = planFrom(nodes, text);
    expect(unsafe).toEqual([]);
    expect(steps.map(({ action }) => action)).toEqual(["restart"]);
  }
});

test("ports that have drifted block the plan, even if the other servers have no change", () => {
  const nodes = [...nodesOf(three(), "digest").slice(0, 2), ...nodesOf(otherPorts, driftedFiles).slice(2)];
  expect(planFrom(nodes, three()).unsafe).toHaveLength(1);
});

test("following the advice stops the stray server, and starts it as a new one", () => {
  const nodes = [...nodesOf(three(), undefined).slice(0, 2), ...nodesOf(otherPorts, undefined).slice(2)];
  const [advice = ""] = planFrom(nodes, three()).unsafe.map((each) => describe(each).help);
  expect(advice).toContain("take z3 out of the ensemble");
  const without = three().replace("ensemble main on z*", `${/`(# .*)`/.exec(advice)?.[1]}\nensemble main on z[1..2]`);
  const plans = [planFrom(nodes, without), planFrom(nodesOf(without, "digest"), three())];
  expect(plans.flatMap(({ unsafe }) => unsafe)).toEqual([]);
  const steps = plans.flatMap((plan) => plan.steps.map((step) => `${step.action} ${step.nodes.join()}`));
  expect(steps).toEqual(["stop z3", "restart z1,z2", "restart z1,z2", "start z3"]);
});

test("an imported server keeps its data after a first rollout that reached only the others", async () => {
  const { folder } = await imported([usual, usual, usual]);
  // Imported records name the hosts by node, and deployed ones by address.
  await mesosc(["compile", "c.mesos", "-o", "built", "--format", "ansible"], { folder });
  const deployed = ["z1", "z2"].map((node) => readFileSync(join(folder, `built/${node}/.services/records`), "utf8"));
  const state = join(folder, "out.deployed");
  writeFileSync(state, `${deployed.join("")}${readFileSync(state, "utf8").split("\n")[2]}\n`);
  writeCluster(join(folder, "c.mesos"), three("maxClientCnxns = 99"));
  const { results } = await mesosc(["plan", "c.mesos", "--format", "json"], { folder });
  expect(JSON.parse(results)).toMatchObject({
    steps: [{ action: "restart", nodes: ["z1", "z2", "z3"] }],
    decisions: [],
  });
});
