// Determines which names and addresses refer to the same host.
import { isAddress, isReachable } from "./host-names.ts";
import type { ImportedNode } from "./imported-node.ts";

export type KnownHost = readonly [host: string, node: string];

/** Maps names and addresses to nodes, with the most certain matches first. */
export type Hosts = ReadonlyMap<string, string>;

export interface KnownHosts {
  readonly nodes: Hosts;
  /** A host that is already mapped keeps its node. */
  readonly add: (hosts: readonly KnownHost[]) => void;
  /** Returns an independent copy. */
  readonly copy: () => KnownHosts;
}

/** Maps each host to all names and addresses that share a line of `/etc/hosts` with it. */
type Aliases = ReadonlyMap<string, readonly string[]>;

/** Adding a host also adds its aliases from the nodes' `/etc/hosts` files. */
export function createKnownHosts(given: readonly Pick<ImportedNode, "hostsFile">[]): KnownHosts {
  return knownHosts(new Map(), aliasesIn(given));
}

function aliasesIn(nodes: readonly Pick<ImportedNode, "hostsFile">[]): Aliases {
  const files = new Set(nodes.map(({ hostsFile = "" }) => hostsFile));
  const aliases = new Map<string, readonly string[]>();
  for (const line of new Set([...files].flatMap((file) => file.split("\n")))) {
    const hosts = line.replace(/#.*/, "").trim().split(/\s+/);
    if (!isReachable(hosts[0] ?? "")) continue;
    for (const host of hosts) aliases.set(host, [...(aliases.get(host) ?? []), ...hosts]);
  }
  return aliases;
}

function knownHosts(nodes: Map<string, string>, aliases: Aliases): KnownHosts {
  const add = (hosts: readonly KnownHost[]): void => {
    // Aliases go to the end of the queue, because they are less certain than the given hosts.
    const queue = [...hosts];
    for (const [host, node] of queue) {
      if (nodes.has(host) || !isReachable(host)) continue;
      nodes.set(host, node);
      for (const alias of aliases.get(host) ?? []) queue.push([alias, node]);
    }
  };
  return { nodes, add, copy: () => knownHosts(new Map(nodes), aliases) };
}

export interface ServerMatch {
  /** The names that the daemon uses, each with the node that it probably refers to. */
  readonly pairs: readonly KnownHost[];
  /** Whether the names could also map in a different order, or to other hosts. */
  readonly isAssumed: boolean;
}

/**
 * Matches the unrecognized hosts in a ZooKeeper URL with the ensemble's servers that the URL doesn't name, as when `zoo.cfg` has
 * names and `zk` has addresses. `hasAddress` returns whether a node's address is known.
 *
 * `used` has the URL's hosts, with node names for the recognized ones, and `ensembles` has the nodes of each ensemble. With the
 * ensemble z1, z2, z3, the hosts z1, z2, 192.0.2.3 give the pair `["192.0.2.3", "z3"]`. Three unrecognized addresses are paired
 * in order, and the match is only assumed.
 */
export function matchServers(
  used: readonly string[],
  ensembles: readonly (readonly string[])[],
  hasAddress: (node: string) => boolean,
): ServerMatch | undefined {
  const unknown = used.filter((host) => !ensembles.some((servers) => servers.includes(host)));
  if (unknown.length === 0) return undefined;
  const mentionedEnsemble = ensembles.find((servers) => servers.some((server) => used.includes(server)));
  const ensemble = ensembles.length === 1 ? ensembles[0] : mentionedEnsemble;
  const unnamed = ensemble?.filter((server) => !used.includes(server)) ?? [];
  if (unnamed.length !== unknown.length) return undefined;

  const isAssumed = mentionedEnsemble === undefined || unnamed.length > 1;
  if (isAssumed && !unknown.every(isReachable)) return undefined;
  // A node with a known address is unlikely to have a second one that no other node uses.
  const hasNewAddress = unknown.some((host) => isAddress(host) && isReachable(host));
  if (unnamed.some(hasAddress) && (isAssumed || hasNewAddress)) return undefined;
  return { pairs: unknown.map((host, index) => [host, unnamed[index] ?? host]), isAssumed };
}
