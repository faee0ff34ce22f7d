// Observes the facts that the causes in the catalog of messages require. Each one is true, false or unknown.
import { usesEnsemble } from "../../../compiler/model/clients/zk-uses.ts";
import type { Cluster, Role } from "../../../compiler/model/cluster.ts";
import type { Observations } from "../../logs/known-messages.ts";
import { isRecognized } from "../probe/probe-result.ts";
import { isHealthy, type ServiceStatus } from "../status.ts";

/** `peers` are the other members that were checked. */
export function observePreconditions(status: ServiceStatus, peers: readonly ServiceStatus[]): Observations {
  return {
    "no-leader": hasNoLeader(status, peers),
    "cut-off": isCutOff(status, peers),
  };
}

/**
 * Whether a ZooKeeper server that the role uses is down. After a reboot, a master logs refused connections until ZooKeeper listens,
 * so the log alone doesn't show that. Unknown for an external ensemble, and if some servers weren't checked, as with `--node`.
 */
export function isZooKeeperDown(role: Role, cluster: Cluster, services: readonly ServiceStatus[]): boolean | undefined {
  const ensembles = cluster.roles.filter((each) => each.kind === "ensemble" && usesEnsemble(role, each, cluster));
  const probes = ensembles
    .flatMap(({ members }) => members)
    .map((member) => services.find(({ service }) => service.member === member)?.probe);
  if (probes.some((probe) => probe?.state === "down")) return true;
  return probes.length > 0 && probes.every((probe) => probe !== undefined && isRecognized(probe)) ? false : undefined;
}

/** A healthy member may have logged its message under an earlier leader, about which nothing is known. */
function hasNoLeader(status: ServiceStatus, peers: readonly ServiceStatus[]): boolean | undefined {
  if (isHealthy(status) === true) return undefined;
  if (peers.some((peer) => peer.probe.leads && isHealthy(peer) === true)) return false;
  return areAllPeers(status, peers, (peer) => isHealthy(peer) === false) ? true : undefined;
}

/** While a peer is unhealthy, that peer can be the reason why a connection fails. */
function isCutOff(status: ServiceStatus, peers: readonly ServiceStatus[]): boolean | undefined {
  if (isHealthy(status) === true) return false;
  const isWaiting = status.probe.state === "starting";
  return isWaiting && areAllPeers(status, peers, (peer) => isHealthy(peer) === true) ? true : undefined;
}

/** False if some members weren't checked, as with `--node`. */
function areAllPeers(
  { service }: ServiceStatus,
  peers: readonly ServiceStatus[],
  test: (peer: ServiceStatus) => boolean,
): boolean {
  return peers.length === service.member.role.members.length - 1 && peers.every(test);
}
