// Chooses the address that a node gets in the cluster file.
import { groupBy } from "../../../support/group-by.ts";
import { isAddress, isReachable } from "./host-names.ts";
import type { ImportedNode } from "./imported-node.ts";
import type { Hosts } from "./known-hosts.ts";
import type { ServerName } from "../roles/server-ids.ts";

/**
 * Removes the addresses that several nodes have, as virtual machines behind NAT do. If z1 has 10.0.2.15 and 192.0.2.1, and z2
 * has 10.0.2.15 too, the address of z1 becomes 192.0.2.1.
 */
export function withoutSharedAddresses(nodes: readonly ImportedNode[]): readonly ImportedNode[] {
  const seen = new Set<string>();
  const shared = new Set<string | undefined>();
  for (const { addresses } of nodes) {
    for (const address of new Set(addresses)) {
      if (seen.has(address)) shared.add(address);
      seen.add(address);
    }
  }
  return nodes.map((node) => {
    const addresses = node.addresses.filter((address) => !shared.has(address));
    if (addresses.length === node.addresses.length) return node;
    return { ...node, addresses, address: shared.has(node.address) ? addresses.find(isAddress) : node.address };
  });
}

interface NamesOfServers {
  /** Names that daemons connect to. */
  readonly used: readonly ServerName[];
  /** Names that may refer to a different host. */
  readonly suspect: readonly ServerName[];
}

/**
 * Sets each node's `address`. `hosts` maps every known name and address to its node. Of z1.example.com and 192.0.2.1, the
 * address wins, because it is more likely to be reachable.
 */
export function withBestAddresses(
  nodes: readonly ImportedNode[],
  hosts: Hosts,
  names: NamesOfServers,
): readonly ImportedNode[] {
  const unfit = unreachableHosts(nodes, names);
  const byNode = groupBy(hosts, ([host, node]) =>
    host !== node && isUsable(host) && !unfit.has(host) ? node : undefined,
  );
  return nodes.map((node) => {
    const possible = byNode.get(node.name)?.map(([host]) => host) ?? [];
    if (node.address !== undefined) possible.unshift(node.address);
    return { ...node, address: possible.find(isAddress) ?? possible[0] };
  });
}

function isUsable(host: string): boolean {
  return isReachable(host) && /^[\w.:-]+$/.test(host);
}

/** Finds the names and addresses at which other nodes may be unable to reach a node. */
function unreachableHosts(nodes: readonly ImportedNode[], { used, suspect }: NamesOfServers): ReadonlySet<string> {
  const unfit = new Set(suspect.map(({ host }) => host));
  const reached = new Set(used.map(({ host }) => host));
  for (const { daemons } of nodes) {
    for (const { options } of daemons) {
      // A name that a daemon only advertises can be a public one, which ZooKeeper servers don't use among themselves.
      const advertised = options.get("hostname")?.text;
      if (advertised !== undefined && !reached.has(advertised) && !isAddress(advertised)) unfit.add(advertised);
    }
  }
  return unfit;
}
