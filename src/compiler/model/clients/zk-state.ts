// Identifies state in ZooKeeper by its ensemble and its path.
//
// A URL may list only some servers of an ensemble, or an alias. So an ensemble is represented by all addresses that the cluster
// file has for it, and two lists of servers are the same ensemble if these sets have an address in common.
import { groupBy } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";
import type { Cluster, Ensemble, Role, Setting } from "../cluster.ts";
import { isLoopback } from "../network/loopback.ts";
import { normalHost } from "../network/normal-host.ts";
import type { HostPort } from "../../catalog/value.ts";
import { sameHost, zkUses } from "./zk-uses.ts";

/** Each address is a result of `serverAddress`, such as `10.0.0.1:2181`. */
export type EnsembleAddresses = ReadonlySet<string>;

/** Where a role elects its leader and keeps its state. */
export interface ZkState {
  readonly role: Role;
  /** The setting that determines the path. */
  readonly setting: Setting;
  readonly path: string;
  readonly ensemble: EnsembleAddresses;
}

export function zkStatesOf(role: Role, cluster: Cluster): readonly ZkState[] {
  const uses = zkUses(role).filter(({ purpose }) => purpose === "state");
  // If the path is a separate option, the servers come from another one.
  const separate = uses.find(({ path, servers }) => path === undefined && servers !== undefined)?.servers ?? [];
  return uses.flatMap(({ setting, path, servers = separate }) => {
    if (path === undefined || path === "") return [];
    const addresses = servers.map(({ host, port }) => serverAddress(cluster, host, port));
    return { role, setting, path, ensemble: ensembleAt(cluster, addresses) };
  });
}

export function isSameEnsemble(left: EnsembleAddresses, right: EnsembleAddresses): boolean {
  return !left.isDisjointFrom(right);
}

/** Omits loopback addresses, which are different servers for the hosts of different clusters. */
export function routableAddresses(ensemble: EnsembleAddresses): readonly string[] {
  return [...ensemble].filter((address) => !isLoopback(splitAddress(address).host));
}

/** The given addresses, and all others of the ensembles that they belong to. */
export function ensembleAt(cluster: Cluster, addresses: readonly string[]): EnsembleAddresses {
  const names = new Set(addresses.flatMap((address) => ensemblesAt(cluster, address).map(originalName)));
  return new Set([...addresses, ...[...names].flatMap((name) => addressesOf(cluster, name))]);
}

/** The declared ensembles and aliases that list the address. */
export function ensemblesAt(cluster: Cluster, address: string): readonly Ensemble[] {
  return (indexOf(cluster).byAddress.get(address) ?? []).map(({ ensemble }) => ensemble);
}

/** The name of a declared ensemble or alias that has one of these servers. */
export function ensembleNameOf(cluster: Cluster, servers: readonly HostPort[]): string | undefined {
  return servers.flatMap(({ host, port }) => ensemblesAt(cluster, serverAddress(cluster, host, port)))[0]?.name;
}

/** The addresses of a declared ensemble and of its aliases. */
export function addressesOf(cluster: Cluster, name: string): readonly string[] {
  return (indexOf(cluster).byName.get(name) ?? []).map(({ address }) => address);
}

/** A node's name and its address give the same result. */
export function serverAddress(cluster: Cluster, host: string, port: number | string): string {
  return `${normalHost(sameHostOf(cluster)(host))}:${port}`;
}

/** Splits `zk1:2181` at its last colon, so an IPv6 address keeps its own colons and any brackets. */
export function splitAddress(address: string): { readonly host: string; readonly port: string } {
  const colon = address.lastIndexOf(":");
  return { host: address.slice(0, colon), port: address.slice(colon + 1) };
}

const sameHostOf = memoize(sameHost);

/** An alias stands for its original. */
export function originalName({ name, aliasOf }: Ensemble): string {
  return aliasOf ?? name;
}

/** The addresses of an alias's original. Undefined if the ensemble isn't an alias. */
export function aliasedServers({ aliasOf }: Ensemble, cluster: Cluster): readonly string[] | undefined {
  const original = cluster.ensembles.find(({ name }) => name === aliasOf);
  return original?.servers.map(({ clientHost, clientPort }) => serverAddress(cluster, clientHost, clientPort));
}

const indexOf = memoize((cluster: Cluster) => {
  const all = cluster.ensembles.flatMap((ensemble) =>
    ensemble.servers.map(({ clientHost, clientPort }) => ({
      ensemble,
      address: serverAddress(cluster, clientHost, clientPort),
    })),
  );
  return {
    byAddress: groupBy(all, ({ address }) => address),
    byName: groupBy(all, ({ ensemble }) => originalName(ensemble)),
  };
});
