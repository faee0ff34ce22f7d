// How ZooKeeper 3.10 differs from 3.9.
import { expect, test } from "vitest";
import { currentVersion } from "../../../../src/compiler/checks/versions/lifecycle.ts";
import type { DaemonTarget } from "../../../../src/compiler/targets/target.ts";
import { linkedBuiltinTargets } from "../../../../src/compiler/workspace/workspace.ts";
import { printPlan } from "../../../../src/operations/plan/output/print-plan.ts";
import { versionOfLatest } from "../../../../src/readers/hosts/containers/container-images.ts";
import { diagnosticsOf } from "../../../helpers/analyze.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { planBetween } from "../../../helpers/plan.ts";

const target = linkedBuiltinTargets().daemons.get("zookeeper") as DaemonTarget;

const ensemble = (version: string, settings = ""): string => `cluster c { os = debian12 }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z* { packaging = tarball  version = ${version}  user = zk  ${settings} }`;

async function print(command: string, files: Readonly<Record<string, string>>): Promise<string> {
  const { results, messages } = await mesosc(command.split(" "), { folder: temporaryFolder(files) });
  return results + messages;
}

test("advice and the tag `latest` stay with 3.9, unless 3.10 is in use", () => {
  expect(currentVersion(target)).toMatch(/^3\.9\./);
  expect(currentVersion(target, "3.7.2")).toMatch(/^3\.9\./);
  expect(currentVersion(target, "3.10.0")).toMatch(/^3\.10\./);
  expect(versionOfLatest("zookeeper", target)).toMatch(/^3\.9\./);
});

test.each([
  ["jvm { version = 11 }", "java-unsupported"],
  ["autopurge.purgeInterval = 30d", "number-unsupported"],
  ["metricsProvider.className = org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider", "setting-risky"],
])("`%s` is a problem only in 3.10", (settings, code) => {
  const codesIn = (version: string): string[] =>
    diagnosticsOf(ensemble(version, settings)).map((each) => each.code.code);
  expect(codesIn("3.9.7")).not.toContain(code);
  expect(codesIn("3.10.0")).toContain(code);
});

test("`metrics = true` sets the port, and the upgrade mentions the renamed metrics", async () => {
  const [before, after] = [ensemble("3.9.7", "metrics = true"), ensemble("3.10.0", "metrics = true")];
  expect(await print("client-config --for prometheus", { "c.mesos": after })).toContain("10.0.0.1:7000");
  expect(printPlan(planBetween(before, after), "text")).toContain("regenerate the alert rules");
});

test.each([
  ["3.9.7", "", ["looking_count"]],
  ["3.10.0", "", ["looking_count_total"]],
  ["3.9.7", "on z3 { version = 3.10.0 }", ["looking_count", "looking_count_total"]],
])("the alerts for %s %s use that version's metrics", async (version, more, names) => {
  const files = { "c.mesos": ensemble(version, `metrics = true  ${more}`) };
  const rules = await print("client-config --for prometheus --alerts", files);
  expect(rules.match(/looking_count\w*/g)).toEqual(names);
});

test.each([
  ["autopurge.purgeInterval=30m\nserver.1=zk1:2888:3888", "wrong-type"],
  ["server.1=zk1:2888:3888;2181;2281", "server-line-invalid"],
])("only 3.10 accepts %j in zoo.cfg", async (lines, code) => {
  const files = { "zoo.cfg": `tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/srv/zk\nclientPort=2181\n${lines}\n` };
  expect(await print("check --as zookeeper=3.9.7 zoo.cfg", files)).toContain(`error[${code}]`);
  expect(await print("check --as zookeeper=3.10.0 zoo.cfg", files)).not.toContain(`[${code}]`);
});

test.each([
  [7000, false],
  [2181, true],
])("metrics over TLS can only share the port of the plain metrics: %i", (port, isClash) => {
  const ports = `metricsProvider.httpPort = 7000  metricsProvider.httpsPort = ${port}`;
  const diagnostics = diagnosticsOf(ensemble("3.10.0", `metrics = true  ${ports}`));
  expect(diagnostics.some(({ code }) => code.code === "port-clash")).toBe(isClash);
});
