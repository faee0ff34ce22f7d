// The ZooKeeper ports at which a role or a client opens its sessions.
import { firstOfEach, groupBy } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";
import type { HostPort } from "../../catalog/value.ts";
import { clientAccess } from "../clients/client-access.ts";
import { findClientEndpoint } from "../clients/client-endpoint.ts";
import type { Client } from "../clients/client.ts";
import type { Cluster, Ensemble, Role } from "../cluster.ts";
import type { ConnectionSource } from "./connection-sources.ts";
import { destinationsOf, externalListener, type Destination } from "./destinations.ts";
import { withoutBrackets } from "./listen-addresses.ts";
import { isLoopback } from "./loopback.ts";
import { hasUnknownZkUrl, zkUses } from "../clients/zk-uses.ts";

export function sessionDestinations(cluster: Cluster, { role, client }: ConnectionSource): readonly Destination[] {
  const direct = [...(role ? ofRole(cluster, role) : []), ...(client ? ofClient(cluster, client) : [])];
  return direct.flatMap((destination) => [destination, ...behindAlias(cluster, destination)]);
}

function clientPortsOf(ensemble: Ensemble | undefined): readonly Destination[] {
  return ensemble === undefined ? [] : destinationsOf(ensemble).filter(({ serves }) => serves === "sessions");
}

/** An alias with other port numbers than its ensemble can lead to any client port. */
function behindAlias({ ensembles }: Cluster, { role, ports }: Destination): readonly Destination[] {
  if (role?.kind !== "ensemble") return [];
  const all = clientPortsOf(ensembles.find(({ name }) => name === role.aliasOf));
  const key = all.find((each) => each.ports?.first === ports?.first)?.key;
  return key === undefined ? all : all.filter((each) => each.key === key);
}

function ofClient(cluster: Cluster, client: Client): readonly Destination[] {
  const access = clientAccess(client, cluster);
  if (access === undefined) return [];
  const { ensemble, tls } = access;
  // Observers are included, because a client can be pointed at them.
  const ports = new Set(ensemble.servers.map((server) => findClientEndpoint(server, tls)?.port));
  return clientPortsOf(ensemble).filter((destination) => ports.has(destination.ports?.first));
}

function ofRole(cluster: Cluster, role: Role): readonly Destination[] {
  const servers = firstOfEach(
    zkUses(role).flatMap((use) => use.servers ?? []),
    serverKey,
  );
  const undeclared = servers.filter(
    (server) => destinationsAt(cluster, server).length === 0 && !isLoopback(server.host),
  );
  return [
    ...servers.flatMap((server) => destinationsAt(cluster, server)),
    // An unknown URL may name any ensemble.
    ...(hasUnknownZkUrl(role) ? cluster.ensembles.flatMap(clientPortsOf) : []),
    ...Array.from(
      groupBy(undeclared, ({ port }) => port),
      ([port, group]) => ({
        title: "external ZooKeeper",
        role: undefined,
        endpoints: group.map(({ host }) => ({ member: undefined, host: withoutBrackets(host) })),
        ...externalListener(port),
      }),
    ),
  ];
}

/** The declared client ports that a server in a URL refers to. */
export function destinationsAt(cluster: Cluster, server: HostPort): readonly Destination[] {
  return (clientPortsByServer(cluster).get(serverKey(server)) ?? []).map(({ destination }) => destination);
}

const clientPortsByServer = memoize(({ ensembles }: Cluster) => {
  const entries = ensembles
    .flatMap(clientPortsOf)
    .flatMap((destination) =>
      destination.endpoints
        .flatMap(({ host, member }) => [host, member?.node.name ?? host, member?.node.address?.text ?? host])
        .map((host) => ({ host, port: destination.ports?.first ?? 0, destination })),
    );
  return groupBy(entries, serverKey);
});

function serverKey({ host, port }: HostPort): string {
  return `${withoutBrackets(host).toLowerCase()} ${port}`;
}
