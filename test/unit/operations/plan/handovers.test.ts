// The first rollout hands imported daemons over from whatever runs them.
import { describe, expect, test } from "vitest";
import { recordOf } from "../../../../src/compiler/record/record-of.ts";
import type { Predecessor } from "../../../../src/compiler/record/record.ts";
import { importedFacts } from "../../../../src/operations/deploy/imported-facts.ts";
import { planJson } from "../../../../src/operations/plan/output/plan-json.ts";
import { planChange, type Plan } from "../../../../src/operations/plan/plan.ts";
import { printPlan } from "../../../../src/operations/plan/output/print-plan.ts";
import { analysisOf } from "../../../helpers/analyze.ts";

const ensemble = (range: string, settings = ""): string => `cluster c { os = debian12 }
node z[${range}] at 10.0.0.[${range}]
ensemble main on z* { ${settings} }
`;

const predecessors: Readonly<Record<string, Predecessor>> = {
  z1: { kind: "process", configuration: "/opt/zk.conf", bootFiles: ["/etc/rc.local"] },
  z2: { kind: "supervisor", name: "zk", bootFiles: ["/etc/supervisor/conf.d/zk.conf"] },
  z5: { kind: "service", name: "zk", bootFiles: [] },
};

function firstRollout(before: string, after = before): Plan {
  const { checked } = analysisOf(before);
  if (checked === undefined) throw new Error("the imported cluster has errors");
  const record = recordOf(checked);
  const nodes = record.nodes.map((node) => ({
    ...node,
    services: node.services.map((service) => ({ ...service, predecessor: predecessors[node.name] })),
  }));
  const previousRecord = { ...record, nodes };
  const analysis = analysisOf(after, { previousRecord });
  if (analysis.valid === undefined) throw new Error("the cluster has errors");
  return planChange(previousRecord, analysis.valid, analysis);
}

describe("a handover", () => {
  test("is a rolling restart if no setting changes, and lists the boot entries that remain", () => {
    const plan = firstRollout(ensemble("1..3"));
    expect(printPlan(plan, "text")).toBe(`z1  zookeeper  handover from the unmanaged process       restart
z2  zookeeper  handover from the supervisord program zk  restart

Steps
   1  zookeeper: rolling restart of z[1..2], leader last; handover: stop the unmanaged process on z1, and stop and disable the supervisord program \`zk\` on z2

Manual actions outside the cluster file
   -  zookeeper: before the rollout, remove the daemon from \`/etc/rc.local\` on z1; otherwise, it can start a second time

0 nodes to add, 2 to change, 0 to remove. 2 restarts.
`);
    expect(printPlan(plan, "markdown")).toContain("stop and disable the supervisord program `zk` on `z2`");
    const { changes, steps } = planJson(plan);
    expect(changes.map(({ predecessor }) => predecessor)).toEqual([
      { kind: "process" },
      { kind: "supervisor", name: "zk" },
    ]);
    expect(steps).toMatchObject([{ action: "restart", needs: { count: 2 }, handovers: ["z1", "z2"] }]);
  });

  test("belongs to the first step that stops the daemon, whatever else changes", () => {
    const { steps } = planJson(firstRollout(ensemble("1..5"), ensemble("1..3")));
    const handovers = steps.flatMap(({ action, handovers = [] }) => handovers.map((node) => `${action} ${node}`));
    expect(handovers).toEqual(["stop z5", "restart z1", "restart z2"]);
  });

  test("warns that an earlier step can end a process that nothing restarts", () => {
    const { outside } = firstRollout("cluster c { }\nnode z1 at 10.0.0.1\nensemble main on z1\nmasters on z1\n");
    expect(outside.filter(({ text }) => text.includes("nothing starts it"))).toMatchObject([
      { service: "mesos-master" },
    ]);
  });

  test("gives the hosts the imported port and directories, not the new ones", () => {
    const before = ensemble("1..3", 'dataDir = "/srv/old zk"  clientPort = 2182');
    const { z1 = "", z3 } = importedFacts(firstRollout(before, ensemble("1..3", 'dataDir = "/srv/new"')).changes);
    const moved =
      "zookeeper user zookeeper\nzookeeper port 2182\nzookeeper directory /srv/old zk\nzookeeper directory /srv/old zk\n";
    expect(z3).toBe(moved);
    expect(z1).toContain(`${moved}zookeeper kind process\n`);
    expect(z1).toContain("zookeeper setting dataDir=/srv/old zk\n");
    expect(z1).not.toContain("entry_point start\n");
  });
});
