// The remedy for a ZooKeeper server that was started by hand.
import { expect, test } from "vitest";
import { diagnose } from "../../../../../src/compiler/diagnostics/code.ts";
import type { Predecessor } from "../../../../../src/compiler/record/record.ts";
import { serviceUnmanaged, type UnmanagedData } from "../../../../../src/operations/status/codes.ts";
import { withUnmanagedRemedies } from "../../../../../src/operations/status/hosts/unmanaged-daemons.ts";
import { emptyProbeResult, type ProbeResult } from "../../../../../src/operations/status/probe/probe-result.ts";
import { servicesOf } from "../../../../../src/operations/status/probe/service.ts";
import type { ServiceStatus } from "../../../../../src/operations/status/status.ts";
import { analysisOf } from "../../../../helpers/analyze.ts";

interface Situation {
  /** Of the checked servers, starting with z1. */
  readonly states?: readonly ProbeResult["state"][];
  readonly size?: number;
  readonly predecessor?: Partial<Predecessor>;
  readonly isDeployed?: boolean;
  readonly z1?: Partial<ServiceStatus>;
  readonly z2?: Partial<ServiceStatus>;
}

function remedyIn(situation: Situation): string | undefined {
  const { states = ["working", "working", "working"], size = 3, isDeployed = true } = situation;
  const text = `cluster c { os = debian12 }\nnode z[1..${size}] at 10.0.0.[1..${size}]\nensemble main on z*`;
  const cluster = analysisOf(text).checked ?? expect.unreachable();
  const predecessor: Predecessor = { kind: "process", bootFiles: [], ...situation.predecessor };
  const services = servicesOf(cluster)
    .slice(0, states.length)
    .map((service, index): ServiceStatus => {
      const probe = { ...emptyProbeResult, state: states[index] ?? "unknown" };
      const record = index === 0 ? { ...service.desired, predecessor } : service.desired;
      return { service, probe, record, notKnown: [], changes: [], next: [], ...[situation.z1, situation.z2][index] };
    });
  const data = { service: "zookeeper", node: "z1", predecessor: "", pid: "7", isDeployed };
  const problems = [
    { status: services[0] ?? expect.unreachable(), diagnostic: diagnose(serviceUnmanaged, cluster.span, data) },
  ];
  const status = withUnmanagedRemedies({ cluster, source: "both", services, problems, agents: undefined });
  return status.problems.map(({ diagnostic }) => (diagnostic.data as UnmanagedData).remedy)[0];
}

const sequence = /^run `kill 7` on z1, and then run `mesosc start zookeeper z1`$/;
const keep = /^keep it running/;

test.each<readonly [string, Situation, RegExp]>([
  ["the others are healthy", {}, sequence],
  ["it has no vote to lose", { states: ["starting", "down", "down"] }, sequence],
  ["another server is down", { states: ["working", "down", "working"] }, keep],
  ["the health of another server is unknown", { states: ["working", "unknown", "working"] }, keep],
  ["another server would fail at an election", { z2: { failsRestart: true } }, keep],
  ["the others weren't checked", { states: ["working"] }, /without --node/],
  ["it is the only server", { size: 1, states: ["working"] }, /kill 7.*downtime/],
  ["a supervisor runs it", { predecessor: { kind: "runit" } }, /^stop and disable it on z1, and then/],
  [
    "cron starts it",
    { predecessor: { bootFiles: ["/etc/crontab"] } },
    /^remove its start from \/etc\/crontab, run `kill/,
  ],
])("the remedy if %s", (_, situation, expected) => {
  expect(remedyIn(situation)).toMatch(expected);
});

test.each<readonly [string, Situation]>([
  ["awaits its handover", { isDeployed: false }],
  ["has writes only in its memory", { z1: { logWrites: "failed" } }],
  ["runs standalone", { z1: { probe: { ...emptyProbeResult, state: "starting", isStandalone: true } } }],
])("a server that %s isn't to be killed", (_, situation) => {
  expect(remedyIn(situation)).toBeUndefined();
});
