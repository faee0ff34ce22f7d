// Adds health and leaders to the status from the hosts' files, by probing each service from its own host.
import pLimit from "p-limit";
import type { Node } from "../../../compiler/model/cluster.ts";
import { compareServices } from "../../../readers/records/compare-settings.ts";
import { probeWhereDeployed } from "../probe/deployed-service.ts";
import { divergedServers } from "../members/diverged-servers.ts";
import { differencesIn, healthProblems, roleProblems } from "../problems/find-problems.ts";
import { openHostConnection, type Relay } from "../probe/host-connection.ts";
import { maxConcurrency } from "../probe-cluster.ts";
import { uncollected } from "./inspect-hosts.ts";
import { probeService } from "../probe/probe-service.ts";
import type { ProbeResult } from "../probe/probe-result.ts";
import { withRegisteredLeaders } from "../members/registrations.ts";
import { buildRunningRecord } from "../settings/running-record.ts";
import type { LiveService } from "../probe/service.ts";
import { withSilentLeaders } from "../members/silent-leader.ts";
import { withServices, type ClusterStatus, type Problem, type ServiceStatus } from "../status.ts";
import { withUnreachedHosts, type Unreached } from "./unreached-hosts.ts";

/**
 * `inspected` comes from the files alone, so the health of its running services is unknown. The result has their health, such as
 * `{ state: "working", leads: true }`, and `source: "both"`.
 *
 * A relay runs a request on its host over SSH. `relays` omits the hosts that couldn't be collected. `unreached` names those that
 * SSH didn't reach: their peers are asked about them, or else they are probed from here, unless they are behind a jump host.
 */
export async function probeHosts(
  inspected: ClusterStatus,
  relays: ReadonlyMap<Node, Relay>,
  milliseconds: number,
  unreached: Unreached = { nodes: new Set(), hasJumpHost: false },
): Promise<ClusterStatus> {
  const limit = pLimit(maxConcurrency);
  const probe = (service: LiveService): Promise<ProbeResult> => {
    // `tells` lists the facts that a query yields. A query that only yields `options` is skipped, since the files have those.
    const { asks } = service.member.role.target.status;
    const queries = asks.filter(({ tells }) => Object.keys(tells).join() !== "options");
    return limit(() => probeService(service, milliseconds, queries));
  };
  const probeOnHost = async (status: ServiceStatus): Promise<ServiceStatus> => {
    const { node, desired, endpoint } = status.service;
    const relay = relays.get(node);
    // A service without a port has no `endpoint`. A stopped service is already reported.
    if (relay === undefined || endpoint === undefined || status.probe.state === "down") return status;
    const service: LiveService = {
      ...status.service,
      // The relay authenticates with the service's own certificate on the host.
      clientCertificates: [],
      connectOnHost: (at) => openHostConnection(desired.name, at, relay),
    };
    const probed = await probeWhereDeployed(inspected.cluster, service, probe);
    return withReportedVersion(withUnknownPort({ ...status, ...probed }));
  };
  const onHosts = await Promise.all(inspected.services.map(probeOnHost));
  const probed = await withUnreachedHosts(onHosts, unreached, relays, probe, milliseconds);
  // Some leaders don't report that they lead. ZooKeeper's with `leaderServes = no` is inferred from the other servers, and a
  // framework's from its registration with the masters.
  const services = withRegisteredLeaders(withSilentLeaders(probed));

  const problems: Problem[] = [];
  for (const status of services) {
    if (status.collectionFailure !== undefined) problems.push({ status, diagnostic: uncollected(status) });
    else if (status.service.connectOnHost !== undefined) {
      // `changes` now has at most the version. Without `next`, the differences in the files aren't reported a second time.
      const diagnostics = [...healthProblems(status), ...differencesIn({ ...status, next: undefined })];
      problems.push(...diagnostics.map((diagnostic) => ({ status, diagnostic })));
    }
  }
  const { cluster, problems: inFiles } = withServices(inspected, services);
  const drift = inFiles.filter(({ status }) => status?.collectionFailure === undefined);
  const { problems: ofRoles, agents } = roleProblems(cluster, services);
  problems.push(...drift, ...ofRoles, ...(await divergedServers(services, milliseconds)));
  return { cluster, source: "both", services, problems, agents };
}

/** A process that has read earlier files may listen on any port, so a failed connection doesn't show that it is down. */
function withUnknownPort(status: ServiceStatus): ServiceStatus {
  const { probe, hasUnloadedFiles } = status;
  if (hasUnloadedFiles !== true || (probe.state !== "down" && probe.state !== "strange")) return status;
  const why = `${probe.why}, but it is running, and may have a different port, because its files have changed since it started`;
  return { ...status, probe: { ...probe, state: "unknown", why } };
}

/**
 * Takes the version (`release`) from the probe if the files don't show it, as for a container, which has no package or JAR file.
 * The result's `changes` has only a difference in that version, such as 3.9.2 instead of 3.9.3. The differences in the files are
 * dropped, because `inspected.problems` has them already.
 */
function withReportedVersion(status: ServiceStatus): ServiceStatus {
  const { service, probe } = status;
  // Without reported options, this record is the desired one with the reported version, so nothing else can differ.
  const reported = buildRunningRecord(service, { ...probe, options: [] });
  if (!status.notKnown.includes("release") || reported.notKnown.includes("release")) return { ...status, changes: [] };
  const { changes } = compareServices(reported.record, service.desired, service.member.role.target, (host) => host);
  const notKnown = status.notKnown.filter((name) => name !== "release");
  return { ...status, record: { ...status.record, release: reported.record.release }, notKnown, changes };
}
