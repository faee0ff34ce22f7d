// Requires that the names of a service's peers resolve, and that their ports aren't filtered.
//
// The keys of `failures` are outcomes of the host's test.
import { portFiltered } from "./codes.ts";
import { settingOf, type Cluster, type Member, type Role } from "../../compiler/model/cluster.ts";
import { connectionsOf, restrictedPorts } from "../../compiler/model/network/connections.ts";
import type { Destination, Endpoint } from "../../compiler/model/network/destinations.ts";
import { withoutBrackets } from "../../compiler/model/network/listen-addresses.ts";
import { isLoopback } from "../../compiler/model/network/loopback.ts";
import { portsOf } from "../../compiler/model/network/ports.ts";
import { destinationsAt } from "../../compiler/model/network/session-destinations.ts";
import { zkUses } from "../../compiler/model/clients/zk-uses.ts";
import { isFirewall } from "../../compiler/record/firewall-rules.ts";
import type { ClusterRecord } from "../../compiler/record/record.ts";
import { groupBy } from "../../support/group-by.ts";
import { memoize } from "../../support/memoize.ts";
import { isName, loopback, unresolved } from "./addresses.ts";
import { failure, type ServiceContext, type ServiceRequirement } from "./requirement.ts";

interface Peer {
  /** Undefined for a server that no ensemble declares. */
  readonly to: Role | undefined;
  readonly host: string;
  readonly port: number;
  readonly purpose: string;
}

/** A service tests at most this many members of each role, so that a master doesn't connect to thousands of agents. */
const sampleSize = 12;

const connectSeconds = 5;

const sessionPurpose = "ZooKeeper";

export function peerRequirements(context: ServiceContext): readonly ServiceRequirement[] {
  const { cluster, member } = context;
  const ownHost = member.node.address?.text ?? member.node.name;
  const remote = [...zooKeeperServers(cluster, member), ...peersOf(cluster, member)].filter(
    ({ host }) => host !== ownHost && !isLoopback(host),
  );
  const groups = [...groupBy(remote, ({ to, purpose }) => `${to?.name} ${purpose}`).values()];
  const connections = groups.flatMap((group) => sample(group, member));
  const { span } = member.role;
  const names = connections.map(({ host }) => host).filter(isName);
  return [
    ...names.map((host) => {
      const failures = { unresolved: unresolved(host, false), loopback: loopback(host, false) };
      return { test: "name", arguments: [host], claim: `${host} resolves`, failures, span };
    }),
    ...connections.map((peer) => {
      const { host, port, purpose } = peer;
      const remedy = `check that ${host} is up, and that its firewalls admit all ports in \`mesosc ports\``;
      const unreachable = failure(
        portFiltered,
        "warning",
        `can't reach port ${port} (${purpose}) of ${host}: {detail}`,
        remedy,
      );
      // `silent` means that no response arrived, and `unreachable` that the packets were rejected. mesosc's own rules only drop
      // packets, so a rejection always comes from a different firewall.
      const mayBeDropped = mayBeOpenedByRollout(peer, context);
      return {
        test: "connect",
        arguments: [host, String(port), String(mayBeDropped ? 1 : connectSeconds)],
        claim: `port ${port} of ${host} is reachable`,
        failures: mayBeDropped ? { unreachable } : { unreachable, silent: unreachable },
        peer: host,
        span,
      };
    }),
  ];
}

/**
 * Whether mesosc's own firewall may still drop this connection. Preflight runs before the rollout admits a new service, or
 * one that moves to a different ZooKeeper port.
 */
function mayBeOpenedByRollout({ to, purpose }: Peer, { cluster, deployed, deployedCluster }: ServiceContext): boolean {
  // If the state file has this service (`deployed`), its peers already admit it, and only its ZooKeeper port can be new.
  if (to === undefined || (deployed !== undefined && purpose !== sessionPurpose)) return false;
  // An alias only lists other addresses of an ensemble, so the firewall is that of the original.
  const role = (to.kind === "ensemble" ? cluster.ensembles.find(({ name }) => name === to.aliasOf) : undefined) ?? to;
  // A deployed firewall may drop it even if the cluster file no longer has one. Its rules aren't examined.
  return (
    protectedRoles(cluster).has(role) ||
    (deployedCluster !== undefined && deployedFirewalls(deployedCluster).length > 0)
  );
}

const protectedRoles = memoize(
  (cluster: Cluster): ReadonlySet<Role> => new Set(restrictedPorts(cluster).map(({ role }) => role)),
);

const deployedFirewalls = memoize(({ nodes }: ClusterRecord) =>
  nodes.flatMap(({ bundles = [] }) => bundles.filter(isFirewall)),
);

/** Evenly spaced, and different for each member of the source's role. */
function sample(connections: readonly Peer[], from: Member): readonly Peer[] {
  const step = Math.ceil(connections.length / sampleSize);
  const offset = step > 1 ? from.role.members.indexOf(from) % step : 0;
  return connections.filter((_, index) => index % step === offset);
}

/** The hosts as the member's own URLs spell them. */
function zooKeeperServers(cluster: Cluster, from: Member): readonly Peer[] {
  const memberUses = zkUses(from.role).filter(({ key, setting }) => settingOf(from, key)?.text === setting.text);
  return memberUses
    .flatMap((use) => use.servers ?? [])
    .map((server) => {
      const to = destinationsAt(cluster, server)[0]?.role;
      return { to, host: withoutBrackets(server.host), port: server.port, purpose: sessionPurpose };
    });
}

function peersOf(cluster: Cluster, from: Member): readonly Peer[] {
  return (essentialConnections(cluster).get(from.role) ?? []).flatMap(({ destination }) => {
    const { role: to, ports, purpose, endpoints } = destination;
    if (ports === undefined) return [];
    return endpoints
      .filter((endpoint) => isUsed(from, destination, endpoint))
      .map(({ host }) => ({ to, host, port: ports.first, purpose }));
  });
}

/** The connections without which a role doesn't work, apart from its sessions. Elections precede other peer traffic. */
const essentialConnections = memoize((cluster: Cluster) => {
  const essential = connectionsOf(cluster).filter(({ source: { role: from }, destination: { serves, role: to } }) => {
    if (serves === "peers" || serves === "observers") return true;
    // `serves` says who uses a port: "api" is for a role's clients and its own instances, and "mesos" for masters and agents.
    if (from?.kind === "masters") return serves === "api" || serves === "mesos";
    // Other roles need the masters, and the standby of a framework with `forwarding` needs its leader, to forward requests.
    return serves === "api" && (to?.kind === "masters" || to?.target.rollout.health?.forwarding !== undefined);
  });
  essential.sort(
    (left, right) => Number(right.destination.key === "electionPort") - Number(left.destination.key === "electionPort"),
  );
  return groupBy(essential, ({ source }) => source.role);
});

/** Observers never lead, and take part in elections only with voters. */
function isUsed(from: Member, { serves, key }: Destination, { member: peer, isAdditional }: Endpoint): boolean {
  // Only a peer's main address is tested, not its `otherPeerAddresses`.
  if (peer === undefined || peer === from || isAdditional === true) return false;
  if (serves === "observers") return from.observer && !peer.observer;
  if (peer.observer) return key === "electionPort" && !from.observer;
  // Of a peer's API ports, only the first, which is its main port, is tested.
  return serves !== "api" || portsOf(peer)[0]?.key === key;
}
