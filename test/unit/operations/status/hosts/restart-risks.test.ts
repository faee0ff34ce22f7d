// A running server adds fault tolerance only if it would survive its next restart or election.
import { expect, test } from "vitest";
import { plain } from "../../../../../src/compiler/diagnostics/palette.ts";
import { recordOf } from "../../../../../src/compiler/record/record-of.ts";
import type { CollectedHost } from "../../../../../src/operations/status/hosts/read-hosts.ts";
import { withRestartRisks, type RunPreflight } from "../../../../../src/operations/status/hosts/restart-risks.ts";
import { printStatus } from "../../../../../src/operations/status/output/print-status.ts";
import { emptyProbeResult } from "../../../../../src/operations/status/probe/probe-result.ts";
import { servicesOf } from "../../../../../src/operations/status/probe/service.ts";
import type { ClusterStatus, ServiceStatus } from "../../../../../src/operations/status/status.ts";
import type { Change } from "../../../../../src/readers/records/compare-settings.ts";
import { analysisOf } from "../../../../helpers/analyze.ts";

interface Setup {
  /** By the start of the test's call. Other tests pass. */
  readonly outcomes?: Readonly<Record<string, string>>;
  readonly failure?: string;
  readonly refusal?: string;
  readonly next?: readonly Change[];
  readonly comment?: string;
}

/** The setup applies to z3. */
async function statusWith({ outcomes = {}, failure, refusal, next = [], comment = "" }: Setup): Promise<string> {
  const analysis = analysisOf(`cluster c { os = debian12 }
node z[1..3] at 10.0.0.[1..3]
ensemble main on z*  ${comment}`);
  const cluster = analysis.checked ?? expect.unreachable();
  const services = servicesOf(cluster).map((service): ServiceStatus => {
    const probe = { ...emptyProbeResult, state: "working", leads: service.node.name === "z1" } as const;
    return { service, probe, record: service.desired, notKnown: [], changes: [], next };
  });
  const runPreflight: RunPreflight = ({ name }, requirements) => {
    if (name === "z3" && failure !== undefined) return Promise.resolve({ reason: failure, help: undefined });
    const lines = requirements.map((each, id) => {
      const call = [each.test, ...each.arguments].map(String).join(" ");
      const found = Object.entries(outcomes).find(([start]) => name === "z3" && call.startsWith(start));
      return `preflight ${id} ${found?.[1] ?? "ok"}`;
    });
    const output = ["preflight begin 1", ...lines, "preflight end 1"].join("\n");
    return Promise.resolve({ output, sentAt: 1, receivedAt: 1 });
  };
  const hosts = new Map(
    cluster.nodes.map(({ name }) => {
      const refusals: CollectedHost["refusals"] = new Map(name === "z3" && refusal ? [["zookeeper", refusal]] : []);
      return [name, { refusals } as CollectedHost];
    }),
  );
  const status: ClusterStatus = { cluster, source: "both", services, problems: [], agents: undefined };
  const result = await withRestartRisks(status, { record: recordOf(cluster), hosts }, analysis, runPreflight);
  return printStatus(result, plain).replaceAll(/\s+/g, " ");
}

const data = "/var/lib/zookeeper/version-2";
const noJava = { java: "missing" };
const rootOwnsData = { [`directory ${data} zookeeper user`]: `unwritable ${data}` };
const tickTime: Change = { kind: "option", name: "tickTime", before: "1000", after: "2000" };
const javaHome: Change = { kind: "variable", name: "JAVA_HOME", before: "/a", after: "/b" };

test.each<[string, Setup, string]>([
  ["a missing Java", { outcomes: noJava }, "java"],
  ["a missing Java, despite an undeployed option", { outcomes: noJava, next: [tickTime] }, "java"],
  [
    "data of root, despite any undeployed change",
    { outcomes: rootOwnsData, next: [javaHome] },
    `can't write to ${data}`,
  ],
  ["a deleted user", { outcomes: { user: "missing" } }, "the user zookeeper doesn't exist"],
  ["a foreign process on its client port", { outcomes: { "port 2181": "held nc" } }, "is held by nc"],
  ["a start guard that refuses", { refusal: "its data is missing" }, "its start guard refuses: its data is missing"],
])("a server is at risk with %s", async (_, setup, reason) => {
  const text = await statusWith(setup);
  expect(text).toContain("degraded: ensemble main is serving, but tolerates no failures; z3 is at risk");
  expect(text.split("next restart or election: ")[1]).toContain(reason);
});

test.each<[string, Setup, string]>([
  ["a test that requires root", { outcomes: { directory: "unknown this requires root" } }, "this requires root)"],
  ["a lost connection", { failure: "the connection was lost" }, "the connection was lost)"],
  ["a Java that isn't deployed yet", { outcomes: noJava, next: [javaHome] }, "with the cluster file's settings"],
])("%s is reported as not checked", async (_, setup, reason) => {
  const text = await statusWith(setup);
  expect(text).toContain("tolerates 1 failure");
  expect(text).toContain(`Not checked: whether zookeeper on z3 can restart (${reason}`);
});

test.each<[string, Setup]>([
  ["a warning", { outcomes: { space: "low 9 MB" } }],
  ["a requirement of rollouts", { outcomes: { tool: "missing", connect: "silent", storage: "moves" } }],
  ["an allowed finding", { outcomes: noJava, comment: "# mesosc: allow software-missing a wrapper finds Java" }],
])("%s is no risk", async (_, setup) => {
  const text = await statusWith(setup);
  expect(text).toMatch(/^ok: ensemble main is serving, and tolerates 1 failure/);
  expect(text).not.toContain("restart");
});
