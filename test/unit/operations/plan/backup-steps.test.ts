// With `backup`, a risky change begins with a backup.
import { expect, test } from "vitest";
import { planJson } from "../../../../src/operations/plan/output/plan-json.ts";
import { printPlan } from "../../../../src/operations/plan/output/print-plan.ts";
import { planBetween, stepsBetween } from "../../../helpers/plan.ts";

const backup = 'backup { to = "/backup" }';

function cluster({
  zookeeper = "3.8.4",
  mesos = "1.10.0",
  marathon = "1.8.222",
  servers = "z[1..3]",
  masters = "z[1..3]",
  agents = "a1",
  ensemble = backup,
} = {}): string {
  return `cluster c { versions { zookeeper = ${zookeeper}  mesos = ${mesos}  marathon = ${marathon} } }
node z[1..5] at 10.0.0.[1..5]
node a[1..2] at 10.0.1.[1..2]
ensemble main on ${servers} { packaging = tarball  ${ensemble} }
masters on ${masters}
agents on ${agents}
framework marathon on z1
`;
}

const firstStep = (before: string, after: string): string => stepsBetween(before, after).split("\n")[0] ?? "";

test.each([
  [{ zookeeper: "3.9.3" }, "z[1..3] before the upgrade"],
  [{ ensemble: `${backup}  dataLogDir = "/log"` }, "z[1..3] before the data move"],
  [{ servers: "z[1..5]" }, "z[1..3] before the membership change"],
  [{ mesos: "1.11.0" }, "z[1..3] before the upgrade of mesos-master"],
  [{ masters: "z[1..5]" }, "z[1..3] before the membership change of mesos-master"],
  [{ marathon: "1.9.109" }, "z[1..3] before the upgrade of marathon"],
  [{ zookeeper: "3.9.3", ensemble: `on z2 { ${backup} }` }, "z2 before the upgrade"],
])("%j begins with a backup, even if `backup` is new", (change, expected) => {
  expect(firstStep(cluster({ ensemble: "" }), cluster(change))).toBe(`1  zookeeper: back up ${expected}`);
});

test.each([
  { ensemble: `${backup}  maxClientCnxns = 99` },
  { agents: "a[1..2]" },
  { zookeeper: "3.9.3", ensemble: "" },
])("%j takes no backup", (change) => {
  expect(stepsBetween(cluster(), cluster(change))).not.toMatch(/back(ed)? up/);
});

test("a new ensemble has nothing to back up", () => {
  const one = "cluster c { }\nnode z[1..2] at 10.0.0.[1..2]\nensemble main on z1\n";
  expect(firstStep(one, `${one}ensemble other on z2 { ${backup} }`)).toContain("start z2");
});

test("each format shows the backup, and the step that saves the masters' logs", () => {
  const plan = planBetween(cluster(), cluster({ mesos: "1.11.0" }));
  expect(printPlan(plan, "markdown")).toContain("1. `zookeeper`: back up `z[1..3]` before the upgrade of mesos-master");
  expect(printPlan(plan, "text")).toMatch(/mesos-master: install .*; each master's replicated log is backed up/);
  const { steps } = planJson(plan);
  expect(steps[0]).toMatchObject({ action: "backup", reason: "upgrade", nodes: ["z1", "z2", "z3"] });
  expect(steps.filter(({ savesLogs }) => savesLogs).map(({ service }) => service)).toEqual(["mesos-master"]);
});
