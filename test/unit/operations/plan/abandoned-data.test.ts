// A change after which no member has the data gets a warning and a backup.
import { expect, test } from "vitest";
import { planJson } from "../../../../src/operations/plan/output/plan-json.ts";
import { printPlan } from "../../../../src/operations/plan/output/print-plan.ts";
import { planBetween } from "../../../helpers/plan.ts";

const empty = "cluster c { os = debian12 }\n";
const cluster = (...roles: readonly string[]): string => `${empty}node z[1..6] at 10.0.0.[1..6]\n${roles.join("\n")}\n`;
const main = "ensemble main on z[1..3]";
const reused = "ids = { z4: 1, z5: 2, z6: 3 }";
const ids = "ids = { z1: 1, z2: 2, z4: 4 }";

test.each<[string, string, string, readonly string[]]>([
  ["removing the ensemble", cluster(main), cluster(), ["main: "]],
  ["removing all nodes", cluster(main, "masters on z1"), empty, ["main: ", "masters: "]],
  ["renaming and moving it", cluster(main), cluster(`ensemble other on z[4..6] { ${reused} }`), ["main: z4,z5,z6"]],
  ["replacing all servers", cluster(main), cluster(`ensemble main on z[4..6] { ${reused} }`), ["main: z4,z5,z6"]],
  ["new addresses", cluster(main), cluster(main).replace("10.0.0", "10.0.1"), ["main: z1,z2,z3"]],
  [
    "replacing all masters, which pass on their log",
    cluster(main, "masters on z1"),
    cluster(main, "masters on z2"),
    [],
  ],
  ["removing one of two", cluster(main, "ensemble b on z4"), cluster(main), ["b: "]],
  ["renaming it", cluster(main), cluster("ensemble other on z[1..3]"), []],
  ["renaming it and replacing a server", cluster(main), cluster(`ensemble other on z1, z2, z4 { ${ids} }`), []],
  ["removing an observer", cluster("ensemble main on z[1..4] { observers = [z4] }"), cluster(main), []],
  ["removing agents", cluster(main, "masters on z1", "agents on z4"), cluster(main, "masters on z1"), []],
])("%s", (_, before, after, expected) => {
  const { abandoned = [] } = planJson(planBetween(before, after));
  expect(abandoned.map(({ name, replacedBy }) => `${name}: ${replacedBy.join()}`)).toEqual(expected);
});

test.each(["text", "markdown"] as const)("the warning in %s has the flag", (format) => {
  const text = printPlan(planBetween(cluster(main), cluster()), format);
  expect(text).toMatch(/abandons the data of ensemble main on .*No backup is configured.*`--confirm main`/);
});

test("a cluster stops in the reverse of its start order", () => {
  const { steps } = planBetween(cluster(main, "masters on z1", "agents on z4"), empty);
  expect(steps.map(({ service }) => service)).toEqual(["mesos-slave", "mesos-master", "zookeeper"]);
});

const second = "ensemble b on z[1..3] { clientPort = 2182  peerPort = 2889  electionPort = 3889 }";

test("an ensemble doesn't take over the data of an earlier one on its nodes, even if the error is allowed", () => {
  const allowed = `# mesosc: allow service-reassigned never deployed\n${second}`;
  for (const after of [cluster(allowed), cluster(allowed, main)])
    expect(printPlan(planBetween(cluster(main, second), after), "markdown")).toMatch(
      /### Blocked.*ensemble b would take over the service zookeeper and the data in .* from ensemble main/s,
    );
});

test("a renamed additional instance doesn't start on the directory that its old service uses", () => {
  const renamed = second.replace(" b ", " c ").replace("}", 'dataDir = "/var/lib/zookeeper-b" }');
  expect(printPlan(planBetween(cluster(main, second), cluster(main, renamed)), "markdown")).toMatch(
    /### Blocked.*it would start on z1 while zookeeper-b still uses `\/var\/lib\/zookeeper-b/s,
  );
});
