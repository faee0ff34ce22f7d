// The health checks of `status --ssh`, for services on loopback addresses. A local shell takes the place of each host.
import { spawn } from "node:child_process";
import { buffer, text } from "node:stream/consumers";
import { plain } from "../../../src/compiler/diagnostics/palette.ts";
import { hostScript } from "../../../src/operations/runtime-files.ts";
import type { Relay } from "../../../src/operations/status/probe/host-connection.ts";
import { printStatus } from "../../../src/operations/status/output/print-status.ts";
import { probeHosts } from "../../../src/operations/status/hosts/probe-hosts.ts";
import { emptyProbeResult } from "../../../src/operations/status/probe/probe-result.ts";
import { servicesOf } from "../../../src/operations/status/probe/service.ts";
import { analysisOf } from "../../helpers/analyze.ts";
import { unwrapped } from "../../helpers/status-output.ts";

/** `records` replaces the hosts' /var/lib/mesosc. */
export function localRelay(records = "/nonexistent"): Relay {
  return async (code) => {
    const shell = spawn("bash", ["-s"]);
    shell.stdin.end(hostScript("relay").replace("/var/lib/mesosc", records) + code);
    const [stdout, stderr] = await Promise.all([buffer(shell.stdout), text(shell.stderr)]);
    return { stdout, stderr };
  };
}

export async function healthOnHosts(source: string, records?: string): Promise<string> {
  const { checked: cluster } = analysisOf(source);
  if (cluster === undefined) throw new Error("the cluster file has errors");
  const relay = localRelay(records);
  const inSync = { probe: { ...emptyProbeResult, state: "unknown" }, notKnown: [], changes: [] } as const;
  const services = servicesOf(cluster).map((service) => ({ ...inSync, service, record: service.desired }));
  const relays = new Map(cluster.nodes.map((node) => [node, relay]));
  const status = await probeHosts(
    { cluster, source: "files", services, problems: [], agents: undefined },
    relays,
    60_000,
  );
  return unwrapped(printStatus(status, plain)).replaceAll(/ +/g, " ");
}
