// Runs the steps of `status` in their order: collect, inspect, probe, explain and judge.
//
// Suppose that the kernel has killed z3, one of three ZooKeeper servers. `mesosc status --ssh` passes through these files:
//
//     hosts/read-hosts.ts          reads each host's files and processes   z3 has no ZooKeeper process
//     hosts/inspect-hosts.ts       compares them with the cluster file     the problem `service-down` on z3: "it isn't running"
//     hosts/probe-hosts.ts         sends the health checks                 z1 leads, and z2 follows
//     causes/explain-status.ts     reads how each service has ended        "killed by the kernel's OOM killer"
//     problems/allow-problems.ts   applies the `allow` comments            the problem remains open
//
// The result is a `ClusterStatus` (status.ts). output/print-status.ts prints it, starting with the verdict:
//
//     degraded: ensemble main is serving, but tolerates no more failures; z3 is down
import { setTimeout as pause } from "node:timers/promises";
import type { CheckedCluster, Node } from "../../compiler/model/cluster.ts";
import type { ClusterRecord } from "../../compiler/record/record.ts";
import type { Policy } from "../preflight/allows.ts";
import { allowProblems, type AnnotatedStatus } from "./problems/allow-problems.ts";
import { withCertificateProblems } from "./problems/certificate-problems.ts";
import { withCounterProblems } from "./counters/counter-problems.ts";
import { withDigestMismatches } from "./counters/digest-mismatches.ts";
import { withCounters, type Sampling } from "./counters/sample-counters.ts";
import { explainStatus } from "./causes/explain-status.ts";
import type { Relay } from "./probe/host-connection.ts";
import type { HostReports } from "./events/host-report.ts";
import { inspectHosts } from "./hosts/inspect-hosts.ts";
import { probeCluster } from "./probe-cluster.ts";
import { probeHosts } from "./hosts/probe-hosts.ts";
import { probeWrites, withWrites } from "./members/probe-writes.ts";
import { testConnections, withConnections } from "./members/reachability.ts";
import type { CollectedHosts } from "./hosts/read-hosts.ts";
import { withRestartRisks, type RunPreflight } from "./hosts/restart-risks.ts";
import { withUnmanagedRemedies } from "./hosts/unmanaged-daemons.ts";
import type { TlsIdentity } from "./probe/service.ts";
import type { ClusterStatus } from "./status.ts";

export interface StatusRequest {
  readonly cluster: CheckedCluster;
  /** The cluster file and its imports, whose comments can allow problems, and the severities. */
  readonly policy: Policy;
  /** The names of the nodes to check; undefined means all. */
  readonly nodes: ReadonlySet<string> | undefined;
  /** The timeout for each response. */
  readonly milliseconds: number;
  readonly identity: TlsIdentity;
  /** The state file, if it is readable. Without the hosts' files, only it has the deployed ports. */
  readonly state?: ClusterRecord | undefined;
  /** In milliseconds since 1970. */
  now(): number;
}

/** The services' ports, the hosts' files (`--from`), or the hosts themselves (`--ssh`). */
export type StatusSource =
  | { readonly kind: "ports" }
  | { readonly kind: "files"; collect(): Promise<CollectedHosts> }
  | HostAccess;

export interface HostAccess {
  readonly kind: "hosts";
  readonly hasJumpHost: boolean;
  collect(nodes: readonly Node[]): Promise<CollectedHosts>;
  relayTo(node: Node): Relay;
  /** `reached` names the nodes whose files were collected. */
  fetchReports(status: ClusterStatus, reached: ReadonlySet<string>): Promise<HostReports>;
  readonly runPreflight: RunPreflight;
}

export async function checkStatus(request: StatusRequest, source: StatusSource): Promise<AnnotatedStatus> {
  // The digests follow the other counters, because a server is only read again if those show mismatches.
  const observed = await withDigestMismatches(await observe(request, source), request.milliseconds);
  const judged = withCounterProblems(withCertificateProblems(observed, request.now()));
  // Comments can allow any problem, so they are applied last.
  return allowProblems(withUnmanagedRemedies(judged), request.policy.files);
}

async function observe(request: StatusRequest, source: StatusSource): Promise<ClusterStatus> {
  const { cluster, nodes, milliseconds, identity, state } = request;
  if (source.kind === "ports")
    return withWritesAndCounters(await probeCluster(cluster, nodes, milliseconds, identity, state), { milliseconds });
  if (source.kind === "files") return inspectHosts(cluster, await source.collect(), nodes);

  // 1. Collect the files and the processes of the hosts.
  const selected = cluster.nodes.filter(({ name }) => nodes?.has(name) ?? true);
  const collected = await source.collect(selected);
  // 2. Compare them with the cluster file. This also shows which services aren't running, and need no probe.
  const inspected = inspectHosts(cluster, collected, nodes, identity);
  // 3. Probe each service from its own host, where no firewall is in the way.
  const reached = selected.filter(({ name }) => collected.hosts.has(name));
  const relays = new Map(reached.map((node) => [node, source.relayTo(node)]));
  const unreached = { nodes: collected.unreached ?? new Set<string>(), hasJumpHost: source.hasJumpHost };
  const probed = await probeHosts(inspected, relays, milliseconds, unreached);
  // 4. Explain the failures, and test whether the other services could restart. Both depend on the health from the probes.
  const explain = async (): Promise<ClusterStatus> => {
    const reports = await source.fetchReports(probed, new Set(collected.hosts.keys()));
    const explained = explainStatus(probed, reports, request.now());
    return withRestartRisks(explained, collected, request.policy, source.runPreflight);
  };
  // 5. Try a write. Sample the counters before and after step 4, which fills the pause between the samples.
  const sampled = withWritesAndCounters(probed, { milliseconds, relays, meanwhile: explain });
  // 6. Test the connections between the healthy masters, at the same time as steps 4 and 5.
  return withConnections(...(await Promise.all([sampled, testConnections(probed, relays)])));
}

/** How long the samples wait for the writes. A slower write continues while they are taken. */
const headStartMilliseconds = 200;

/** The writes come first, so that even the counters of an idle server show whether it has persisted them. */
async function withWritesAndCounters(probed: ClusterStatus, sampling: Sampling): Promise<ClusterStatus> {
  const writes = probeWrites(probed, sampling.milliseconds);
  await Promise.race([writes, pause(headStartMilliseconds, undefined, { ref: false })]);
  return withWrites(await withCounters(probed, sampling), await writes);
}
