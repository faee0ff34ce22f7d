// Decides whether a list of ZooKeeper servers in the previous state is the same ensemble as a list in the cluster file.
//
//     previous list         cluster file                                  same ensemble?
//     z1, z2, z3 of main    z1 to z5 of main                              yes: a common address
//     z1, z2, z3 of main    k1, k2, k3, which replace them in main        yes: the ensemble's name
//     z1, z2, z3 of main    a load balancer with `alias_of = main`        yes: the alias has main's addresses
//     z1, z2, z3 of main    k1, k2, k3 of another ensemble                no
//     external x1, x2, x3   external y1, y2, y3, under any name           unknown
//
// Only the name of a managed ensemble counts, because a rollout passes its data to its new servers.
import { memoize } from "../../../support/memoize.ts";
import {
  addressesOf,
  ensembleAt,
  ensemblesAt,
  isSameEnsemble,
  originalName,
  serverAddress,
  splitAddress,
  type EnsembleAddresses,
} from "../../model/clients/zk-state.ts";
import type { Cluster, Ensemble } from "../../model/cluster.ts";
import { isLoopback } from "../../model/network/loopback.ts";
import type { ClusterRecord, NodeRecord, ServiceRecord } from "../../record/record.ts";
import { serverKey } from "../../record/server-line.ts";
import { isAddress, isServerList } from "../../record/value.ts";

/** The servers in a ZooKeeper URL, such as `10.0.0.1:2181`, and the host whose service has the URL. */
export interface ClientList {
  readonly servers: readonly string[];
  readonly host: string;
}

/** `previous` must have the current names of the ensembles. Undefined if external servers are replaced by other external ones. */
export function keepsEnsemble(
  from: ClientList,
  to: ClientList,
  cluster: Cluster,
  previous: ClusterRecord,
): boolean | undefined {
  if (from.servers.join() === to.servers.join()) return true;
  const [oldAddresses, newAddresses] = [previousAddresses(from, cluster, previous), addressesIn(to, cluster)];
  if (isSameEnsemble(previousEnsemble(from, cluster, previous), ensembleAt(cluster, newAddresses))) return true;
  const { managed } = previousNames(cluster)(previous);
  const wasKnown = oldAddresses.some((address) => managed.has(address) || ensemblesAt(cluster, address).length > 0);
  const isManaged = [...ensembleAt(cluster, newAddresses)].some((address) =>
    ensemblesAt(cluster, address).some(({ external }) => !external),
  );
  return wasKnown || isManaged ? false : undefined;
}

/** The declared ensemble that a previous list referred to. Undefined if it is no longer declared. */
export function previousEnsembleName(list: ClientList, cluster: Cluster, previous: ClusterRecord): string | undefined {
  return [...previousEnsemble(list, cluster, previous)].flatMap((address) => ensemblesAt(cluster, address))[0]?.name;
}

/** Whether a declared ensemble has the address of this previous server. */
export function isDeclaredServer(node: NodeRecord, service: ServiceRecord, cluster: Cluster): boolean {
  return clientAddresses(node, service, cluster).some((address) => ensemblesAt(cluster, address).length > 0);
}

function previousEnsemble(list: ClientList, cluster: Cluster, previous: ClusterRecord): EnsembleAddresses {
  const addresses = previousAddresses(list, cluster, previous);
  const { names, remaining } = previousNames(cluster)(previous);
  const name = addresses.map((address) => names.get(address)).find((each) => remaining.has(each));
  const current = name === undefined ? [] : addressesOf(cluster, name);
  const othersAt = (address: string): readonly Ensemble[] =>
    ensemblesAt(cluster, address).filter((each) => originalName(each) !== name);

  // The name proves nothing if all servers change, and the old or the new ones are known under another name.
  const isReused =
    !addresses.some((address) => current.includes(address)) &&
    (addresses.some((address) => othersAt(address).some(({ external }) => external)) ||
      current.some((address) => (names.get(address) ?? name) !== name));
  if (current.length === 0 || isReused) return ensembleAt(cluster, addresses);

  // A server that has left for another managed ensemble doesn't make the two the same.
  const staying = addresses.filter((address) => othersAt(address).every(({ external }) => external));
  return ensembleAt(cluster, [...current, ...staying]);
}

/** The addresses of an alias also stand for the servers that its original had. */
function previousAddresses(list: ClientList, cluster: Cluster, previous: ClusterRecord): readonly string[] {
  const { originals } = previousNames(cluster)(previous);
  return addressesIn(list, cluster).flatMap((address) => [address, ...(originals.get(address) ?? [])]);
}

/** A loopback address also stands for the service's own host. */
function addressesIn({ servers, host: ownHost }: ClientList, cluster: Cluster): readonly string[] {
  return servers.flatMap((server) => {
    const { host, port } = splitAddress(server);
    return (isLoopback(host) ? [host, ownHost] : [host]).map((each) => serverAddress(cluster, each, port));
  });
}

/**
 * `names` has the ensemble for each previous address of a ZooKeeper server or an alias, and `managed` has only those of managed
 * servers. `originals` has the servers behind each address of an alias. `remaining` has the ensembles that are managed
 * before and after the change.
 */
const previousNames = memoize((cluster: Cluster) =>
  memoize(({ nodes }: ClusterRecord) => {
    const all = nodes.flatMap((node) => node.services.map((service) => ({ node, service })));
    const managed = all.flatMap(({ node, service }) =>
      clientAddresses(node, service, cluster).map((address) => [address, service.role] as const),
    );
    const external = all.flatMap(({ node, service: { ensembles = {}, options, aliasedServers } }) =>
      Object.entries(ensembles).flatMap(([option, name]) => {
        const value = options[option];
        const list = { servers: isServerList(value) ? value.servers : [], host: node.address ?? node.name };
        return addressesIn(list, cluster).map((address) => ({ address, name, aliasedServers }));
      }),
    );
    const ofClients = all.flatMap(({ service: { clients = [] } }) =>
      clients.flatMap(({ servers, aliasedServers }) =>
        aliasedServers === undefined
          ? []
          : addressesIn({ servers, host: "localhost" }, cluster).map((address) => ({ address, aliasedServers })),
      ),
    );
    const wereManaged = new Set(managed.map(([, name]) => name));
    const remaining = cluster.ensembles.filter((each) => !each.external && wereManaged.has(each.name));
    return {
      names: new Map([...external.map(({ address, name }) => [address, name] as const), ...managed]),
      originals: new Map([...external, ...ofClients].map(({ address, aliasedServers }) => [address, aliasedServers])),
      managed: new Map(managed),
      remaining: new Set<string | undefined>(remaining.map(({ name }) => name)),
    };
  }),
);

/** Empty unless the service is a ZooKeeper server with a known client port. */
function clientAddresses(node: NodeRecord, { id, options }: ServiceRecord, cluster: Cluster): readonly string[] {
  const value = options[serverKey(id)];
  const line = isAddress(value) ? value : undefined;
  const ports = [options["clientPort"] ?? line?.client?.replace(/.*:/, ""), options["secureClientPort"]];
  const hosts = [
    node.address ?? node.name,
    line?.host,
    options["clientPortAddress"],
    options["secureClientPortAddress"],
  ];
  return ports
    .filter((port) => typeof port === "string")
    .flatMap((port) => hosts.flatMap((host) => (typeof host === "string" ? serverAddress(cluster, host, port) : [])));
}
