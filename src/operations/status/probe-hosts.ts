// Adds health and leaders to the status from the hosts' files, by probing each service from its own host.
import type { Node } from "../../compiler/model/cluster.ts";
import { compareServices } from "../../readers/records/compare-settings.ts";
import { Slots } from "../../support/slots.ts";
import { divergedServers } from "./diverged-servers.ts";
import { differencesIn, healthProblems, roleProblems } from "./find-problems.ts";
import { openHostConnection, type Relay } from "./host-connection.ts";
import { maxConcurrency } from "./probe-cluster.ts";
import { uncollected } from "./inspect-hosts.ts";
import { probeService } from "./probe-service.ts";
import type { ProbeResult } from "./probe-result.ts";
import { withRegisteredLeaders } from "./registrations.ts";
import { buildRunningRecord } from "./running-record.ts";
import type { LiveService } from "./service.ts";
import { withSilentLeaders } from "./silent-leader.ts";
import { withServices, type ClusterStatus, type Problem, type ServiceStatus } from "./status.ts";
import { withUnreachedHosts, type Unreached } from "./unreached-hosts.ts";

/** `relays` omits the hosts that couldn't be collected. Stopped services are already reported. */
export async function probeHosts(
  inspected: ClusterStatus,
  relays: ReadonlyMap<Node, Relay>,
  milliseconds: number,
  unreached: Unreached = { nodes: new Set(), hasJumpHost: false },
): Promise<ClusterStatus> {
  const slots = new Slots(maxConcurrency);
  const probe = (service: LiveService): Promise<ProbeResult> => {
    // The files have all settings.
    const asks = service.member.role.target.status.asks.filter(({ tells }) => Object.keys(tells).join() !== "options");
    return slots.run(() => probeService(service, milliseconds, asks));
  };
  const probeOnHost = async (status: ServiceStatus): Promise<ServiceStatus> => {
    const { node, desired, endpoint } = status.service;
    const relay = relays.get(node);
    if (relay === undefined || endpoint === undefined || status.probe.state === "down") return status;
    const service: LiveService = {
      ...status.service,
      clientCertificates: [],
      connectOnHost: (at) => openHostConnection(desired.name, at, relay),
    };
    return withReportedVersion({ ...status, service, probe: await probe(service) });
  };
  const onHosts = await Promise.all(inspected.services.map(probeOnHost));
  const probed = await withUnreachedHosts(onHosts, unreached, relays, probe, milliseconds);
  const services = withRegisteredLeaders(withSilentLeaders(probed));

  const problems: Problem[] = [];
  for (const status of services) {
    if (status.collectionFailure !== undefined) problems.push({ status, diagnostic: uncollected(status) });
    else if (status.service.connectOnHost !== undefined) {
      const found = [...healthProblems(status), ...differencesIn({ ...status, next: undefined })];
      problems.push(...found.map((diagnostic) => ({ status, diagnostic })));
    }
  }
  const { cluster, problems: inFiles } = withServices(inspected, services);
  const drift = inFiles.filter(({ status }) => status?.collectionFailure === undefined);
  const { problems: ofRoles, agents } = roleProblems(cluster, services);
  problems.push(...drift, ...ofRoles, ...(await divergedServers(services, milliseconds)));
  return { cluster, from: "both", services, problems, agents };
}

/** No package or JAR file shows the version of a container. `changes` omits those in the files, which are reported already. */
function withReportedVersion(status: ServiceStatus): ServiceStatus {
  const { service, probe } = status;
  const reported = buildRunningRecord(service, { ...probe, options: [] });
  if (!status.notKnown.includes("release") || reported.notKnown.includes("release")) return { ...status, changes: [] };
  const { changes } = compareServices(reported.record, service.desired, service.member.role.target, (host) => host);
  const notKnown = status.notKnown.filter((name) => name !== "release");
  return { ...status, record: { ...status.record, release: reported.record.release }, notKnown, changes };
}
