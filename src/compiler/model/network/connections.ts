// The connection table: which roles and clients connect to which ports. `ports`, the firewall and preflight all read it.
// A row connects two groups, so the table doesn't grow with the square of the number of nodes.
//
// Suppose that `ensemble main` runs on zk1, zk2 and zk3, and `client app` uses it:
//
//     ports.ts                  the ports of each member          zk1 listens on 2181, 2888 and 3888
//     destinations.ts           groups equal ports of a role      2181 serves "sessions", and 2888 and 3888 serve "peers"
//     connection-sources.ts     the groups that can connect       ensemble main, client app
//     session-destinations.ts   the ZooKeeper port of a source    2181 for client app
//     this file                 pairs sources with destinations   client app → 2181, ensemble main → 2888, ensemble main → 3888
//
// A member is one role on one node. An endpoint is the address at which one member is reached. A destination's `serves` names the
// kind of source that connects to it, and `roleConnects` has the rule for each kind.
import { firstOfEach, groupBy } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";
import type { Client, ClientUse } from "../clients/client.ts";
import type { Cluster, Node, Role } from "../cluster.ts";
import { sourcesOf, type ConnectionSource } from "./connection-sources.ts";
import { destinationsOf, type Destination } from "./destinations.ts";
import { sessionDestinations } from "./session-destinations.ts";

export interface Connection {
  readonly source: ConnectionSource;
  readonly destination: Destination;
}

/** Every destination with its sources, which can be none. In the order of the roles, with undeclared servers last. */
export const sourcesByDestination = memoize(
  (cluster: Cluster): ReadonlyMap<Destination, readonly ConnectionSource[]> => {
    const declared = cluster.roles.flatMap(destinationsOf);
    const table = new Map<Destination, ConnectionSource[]>(declared.map((destination) => [destination, []]));
    for (const source of sourcesOf(cluster)) {
      const direct = declared.filter((destination) => connects(source, destination, cluster));
      for (const destination of new Set([...sessionDestinations(cluster, source), ...direct])) {
        if (destination.serves === "local") continue;
        if (!table.has(destination)) table.set(destination, []);
        table.get(destination)?.push(source);
      }
    }
    return table;
  },
);

export const connectionsOf = memoize((cluster: Cluster): readonly Connection[] =>
  [...sourcesByDestination(cluster)].flatMap(([destination, sources]) =>
    sources.map((source) => ({ source, destination })),
  ),
);

function connects({ role, client }: ConnectionSource, destination: Destination, cluster: Cluster): boolean {
  if (role !== undefined) return roleConnects(role, destination);
  return client !== undefined && clientConnects(client, destination, cluster);
}

function roleConnects(from: Role, { role: to, serves }: Destination): boolean {
  switch (serves) {
    case "peers":
      // Observers are included, because a reconfiguration can promote them.
      return from === to;
    case "observers":
      return from === to && from.members.some(({ observer }) => observer);
    case "nodes":
      return true;
    case "mesos":
      // Agents deliver their executors' messages directly.
      return from.kind === "masters" || from.kind === "agents";
    case "tasks":
      // Tasks call each other, and frameworks run health checks.
      return from.kind === "agents" || launchesTasks(from);
    case "api":
      return to !== undefined && callsApi(from, to);
    case "sessions":
    case "monitoring":
    case "local":
    case "host":
      return false;
  }
}

function callsApi(from: Role, to: Role): boolean {
  // Masters replicate their log, and the playbook queries the leader from any master.
  if (to.kind === "masters") return from.kind !== "ensemble";
  if (to.kind === "agents") return from.kind === "masters" || launchesTasks(from);
  // A standby forwards requests to its leader.
  return to.kind === "framework" && from === to && to.members.length > 1;
}

/** A name service only reads the state of the masters. */
function launchesTasks({ kind, target }: Role): boolean {
  const isNameService =
    target.status.registersAs === undefined && target.ports.some(({ serves }) => serves === "nodes");
  return kind === "framework" && !isNameService;
}

function clientConnects({ uses }: Client, destination: Destination, { ensembles }: Cluster): boolean {
  const { role: to } = destination;
  return uses.some(({ role: { kind, name }, access }) => {
    if (to?.kind !== kind || !grants(access, destination)) return false;
    return (
      to.name === name || (kind === "ensemble" && ensembles.find((each) => each.name === name)?.aliasOf === to.name)
    );
  });
}

function grants(access: ClientUse["access"], { serves, hasMetrics }: Destination): boolean {
  if (access === "metrics") return serves === "monitoring" || hasMetrics === true;
  if (access === "tasks") return serves === "tasks";
  return serves === "api" || serves === "sessions" || serves === "nodes";
}

/** A port or range of the cluster, and the sources that may connect to it. Nodes with the same port share the object. */
export interface OwnPort extends Destination {
  readonly role: Role;
  readonly sources: readonly ConnectionSource[];
}

/** Sorted by port, with the dynamic ports last. */
export function ownPortsOn(cluster: Cluster, node: Node): readonly OwnPort[] {
  const ports = (ownPortsByNode(cluster).get(node) ?? []).map(({ port }) => port);
  const positionOf = (port: OwnPort): number => port.ports?.first ?? 65536;
  return ports.sort((left, right) => positionOf(left) - positionOf(right));
}

/** The ports that the firewall of at least one node restricts. */
export const restrictedPorts = memoize((cluster: Cluster): readonly OwnPort[] => {
  // Checks call this for every cluster, and most have no firewall.
  if (cluster.nodes.every(({ firewall }) => firewall === undefined)) return [];
  return ownPorts(cluster).filter(({ endpoints }) =>
    endpoints.some(({ member }) => member?.node.firewall !== undefined),
  );
});

const ownPorts = memoize((cluster: Cluster): readonly OwnPort[] =>
  [...sourcesByDestination(cluster)].flatMap(([destination, sources]) => {
    const { role, ports, protocol } = destination;
    // Only unknown task ports are dynamic and use UDP. The kernel's range has no UDP port of the cluster's own processes.
    return role === undefined || (ports === undefined && protocol === "udp") ? [] : { ...destination, role, sources };
  }),
);

const ownPortsByNode = memoize((cluster: Cluster) => {
  const entries = ownPorts(cluster).flatMap((port) =>
    firstOfEach(port.endpoints, ({ member }) => member).map(({ member }) => ({ node: member?.node, port })),
  );
  return groupBy(entries, ({ node }) => node);
});
