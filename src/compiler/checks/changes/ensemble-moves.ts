// Decides whether a list of ZooKeeper servers in the previous state is the same ensemble as a list in the cluster file.
//
//     previous list         cluster file                                  same ensemble?
//     z1, z2, z3 of main    z1 to z5 of main                              yes: a common address
//     z1, z2, z3 of main    k1, k2, k3, which replace them in main        yes: the ensemble's name
//     z1, z2, z3 of main    a load balancer with `alias_of = main`        yes: the alias has main's addresses
//     z1, z2, z3 of main    k1, k2, k3 of another ensemble                no
//
// A name counts only while the ensemble stays managed, or stays external: new servers have no way to get external data. Snapshots
// and imported records have no names, so their ensembles are recognized by their addresses alone.
import { memoize } from "../../../support/memoize.ts";
import {
  addressesOf,
  ensembleAt,
  ensemblesAt,
  isSameEnsemble,
  serverAddress,
  type EnsembleAddresses,
} from "../../model/clients/zk-state.ts";
import type { Cluster } from "../../model/cluster.ts";
import { isLoopback } from "../../model/network/loopback.ts";
import type { ClusterRecord, NodeRecord, ServiceRecord } from "../../record/record.ts";
import { serverKey } from "../../record/server-line.ts";
import { isAddress, isServerList } from "../../record/value.ts";

/** The servers in a ZooKeeper URL, such as `10.0.0.1:2181`, and the host whose service has the URL. */
export interface ClientList {
  readonly servers: readonly string[];
  readonly host: string;
}

/** `previous` must have the current names of the ensembles. */
export function keepsEnsemble(from: ClientList, to: ClientList, cluster: Cluster, previous: ClusterRecord): boolean {
  if (from.servers.join() === to.servers.join()) return true;
  return isSameEnsemble(previousEnsemble(from, cluster, previous), ensembleAt(cluster, addressesIn(to, cluster)));
}

/** The declared ensemble that a previous list referred to. Undefined if it is no longer declared. */
export function previousEnsembleName(list: ClientList, cluster: Cluster, previous: ClusterRecord): string | undefined {
  return [...previousEnsemble(list, cluster, previous)].flatMap((address) => ensemblesAt(cluster, address))[0]?.name;
}

function previousEnsemble(list: ClientList, cluster: Cluster, previous: ClusterRecord): EnsembleAddresses {
  const addresses = addressesIn(list, cluster);
  const names = previousNames(cluster)(previous);
  const name = addresses.map((address) => names.get(address)).find((each) => each !== undefined);
  const current = name === undefined ? [] : addressesOf(cluster, name);
  // If the ensemble remains, a server that has left it for another managed ensemble doesn't make the two the same.
  const hasLeft = (address: string): boolean =>
    current.length > 0 && ensemblesAt(cluster, address).some((each) => !each.external && each.name !== name);
  return ensembleAt(cluster, [...current, ...addresses.filter((address) => !hasLeft(address))]);
}

/** A loopback address also stands for the service's own host. */
function addressesIn({ servers, host: ownHost }: ClientList, cluster: Cluster): readonly string[] {
  return servers.flatMap((server) => {
    const colon = server.lastIndexOf(":");
    const [host, port] = [server.slice(0, colon), server.slice(colon + 1)];
    return (isLoopback(host) ? [host, ownHost] : [host]).map((each) => serverAddress(cluster, each, port));
  });
}

/** For each previous address of a ZooKeeper server: the name of its ensemble, if the cluster file still declares that. */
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
    const names = new Set<string | undefined>(remaining.map(({ name }) => name));
    return new Map([...external, ...managed].filter(([, name]) => names.has(name)));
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
