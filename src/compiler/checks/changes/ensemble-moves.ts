// Decides whether a list of ZooKeeper servers in the previous state is the same ensemble as a list in the cluster file.
//
//     previous list         cluster file                                  same ensemble?
//     z1, z2, z3 of main    z1 to z5 of main                              yes: a common address
//     z1, z2, z3 of main    k1, k2, k3, which replace them in main        yes: the ensemble's name
//     z1, z2, z3 of main    a load balancer with `alias_of = main`        yes: the alias has main's addresses
//     z1, z2, z3 of main    k1, k2, k3 of another ensemble                no
//
// A name counts only while the ensemble stays managed, or stays external: new servers have no way to get external data. Snapshots,
// imported records and those of mesosc 0.10 and earlier have no names for external addresses.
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

/**
 * `previous` must have the current names of the ensembles. Undefined if only the name could tell, and the previous state lacks it.
 */
export function keepsEnsemble(
  from: ClientList,
  to: ClientList,
  cluster: Cluster,
  previous: ClusterRecord,
): boolean | undefined {
  if (from.servers.join() === to.servers.join()) return true;
  const [oldAddresses, newAddresses] = [addressesIn(from, cluster), addressesIn(to, cluster)];
  if (isSameEnsemble(previousEnsemble(from, cluster, previous), ensembleAt(cluster, newAddresses))) return true;
  const { names, remaining } = previousNames(cluster)(previous);
  if (oldAddresses.some((address) => names.has(address) || ensemblesAt(cluster, address).length > 0)) return false;
  // A managed ensemble that is new has no data, whatever its name.
  const candidates = newAddresses.flatMap((address) => ensemblesAt(cluster, address));
  return candidates.some(({ name }) => remaining.has(name)) ? undefined : false;
}

/** The declared ensemble that a previous list referred to. Undefined if it is no longer declared. */
export function previousEnsembleName(list: ClientList, cluster: Cluster, previous: ClusterRecord): string | undefined {
  return [...previousEnsemble(list, cluster, previous)].flatMap((address) => ensemblesAt(cluster, address))[0]?.name;
}

function previousEnsemble(list: ClientList, cluster: Cluster, previous: ClusterRecord): EnsembleAddresses {
  const addresses = addressesIn(list, cluster);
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

/** A loopback address also stands for the service's own host. */
function addressesIn({ servers, host: ownHost }: ClientList, cluster: Cluster): readonly string[] {
  return servers.flatMap((server) => {
    const { host, port } = splitAddress(server);
    return (isLoopback(host) ? [host, ownHost] : [host]).map((each) => serverAddress(cluster, each, port));
  });
}

/**
 * `names` has the ensemble for each previous address of a ZooKeeper server. `remaining` has the declared ensembles that can
 * continue one with their name.
 */
const previousNames = memoize((cluster: Cluster) =>
  memoize(({ nodes }: ClusterRecord) => {
    const all = nodes.flatMap((node) => node.services.map((service) => ({ node, service })));
    const managed = all.flatMap(({ node, service }) =>
      clientAddresses(node, service, cluster).map((address) => [address, service.role] as const),
    );
    const external = all.flatMap(({ node, service: { ensembles = {}, options } }) =>
      Object.entries(ensembles).flatMap(([option, name]) => {
        const value = options[option];
        const servers = isServerList(value) ? value.servers : [];
        return addressesIn({ servers, host: node.address ?? node.name }, cluster).map((each) => [each, name] as const);
      }),
    );
    const wereManaged = new Set(managed.map(([, name]) => name));
    const remaining = cluster.ensembles.filter((each) => each.external !== wereManaged.has(each.name));
    return {
      names: new Map([...external, ...managed]),
      remaining: new Set<string | undefined>(remaining.map(({ name }) => name)),
    };
  }),
);

/** Empty unless the service is a ZooKeeper server with a known client port. */
function clientAddresses(node: NodeRecord, { id, options }: ServiceRecord, cluster: Cluster): readonly string[] {
  const value = options[serverKey(id)];
  const line = isAddress(value) ? value : undefined;
  const port = options["clientPort"] ?? line?.client?.replace(/.*:/, "");
  if (typeof port !== "string") return [];
  const hosts = [node.address ?? node.name, line?.host, options["clientPortAddress"]];
  return hosts.flatMap((host) => (typeof host === "string" ? serverAddress(cluster, host, port) : []));
}
