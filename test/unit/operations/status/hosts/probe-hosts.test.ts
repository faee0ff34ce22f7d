// The health checks of `status --ssh` complete what the hosts' files show.
import { expect, test } from "vitest";
import { plain } from "../../../../../src/compiler/diagnostics/palette.ts";
import type { Relay } from "../../../../../src/operations/status/probe/host-connection.ts";
import { printStatus } from "../../../../../src/operations/status/output/print-status.ts";
import { probeHosts } from "../../../../../src/operations/status/hosts/probe-hosts.ts";
import { emptyProbeResult } from "../../../../../src/operations/status/probe/probe-result.ts";
import { buildRunningRecord } from "../../../../../src/operations/status/settings/running-record.ts";
import { servicesOf } from "../../../../../src/operations/status/probe/service.ts";
import { analysisOf } from "../../../../helpers/analyze.ts";

const source = `cluster c { os = debian13 }
node z1 at 127.0.0.1
ensemble main on z1 { packaging = container  version = 3.9.3 }`;

test.each([
  ["3.9.3", /3\.9\.3 .* in sync/],
  ["3.9.2", /3\.9\.2 .* out of sync[^]*3\.9\.2, not 3\.9\.3/],
])("shows and compares the version %s that a container reports", async (version, expected) => {
  const cluster = analysisOf(source).checked ?? expect.unreachable();
  const stdout = Buffer.from(`Zookeeper version: ${version}-c26634f, built on 2024-10-17\nMode: standalone\n`);
  const relay: Relay = () => Promise.resolve({ stdout, stderr: "status 0" });
  const inFiles = { probe: emptyProbeResult, notKnown: ["release"], changes: [], next: [] };
  const services = servicesOf(cluster).map((service) => ({ ...inFiles, service, record: service.desired }));
  const inspected = { cluster, source: "files", services, problems: [], agents: undefined } as const;
  const status = await probeHosts(inspected, new Map(cluster.nodes.map((node) => [node, relay])), 1000);
  expect(printStatus(status, plain)).toMatch(expected);
});

test.each([
  ["1.11.0", "1.11.0-0.9.0", false],
  ["1.10.0", "1.10.0", true],
])("ClusterD that reports %s is recorded as %s", (reported, release, isKnown) => {
  const text =
    "cluster c { os = debian12 }\nnode m1 at 127.0.0.1\nensemble main on m1\nmasters on m1 { version = 1.11.0-0.9.0 }";
  const master = servicesOf(analysisOf(text).cluster ?? expect.unreachable()).at(-1) ?? expect.unreachable();
  const { record, notKnown } = buildRunningRecord(master, { ...emptyProbeResult, facts: { release: reported } });
  expect([record.release, !notKnown.includes("release")]).toEqual([release, isKnown]);
});
