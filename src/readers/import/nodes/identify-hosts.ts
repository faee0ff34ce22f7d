// Maps the host names and addresses in the configuration to nodes: first the certain matches, then the likely ones.
//
// A `ServerName` records how one node refers to a ZooKeeper server: `{ listedBy: "z1", host: "z2.example.com", server: "z2" }`.
//
// Suppose that only the files of z1 and z2 are imported, and that both list the servers z1.example.com to z3.example.com.
// `certainHosts` maps the first two names to their nodes, and creates the absent node z3 for the third. If a master's URL has
// z1.example.com, z2.example.com and zk-c, `likelyHosts` maps zk-c to z3, the only server that is left.
import type { HostName } from "../../records/compare-values.ts";
import { deriveNodeName, isAddress, isReachable, isReachableFrom, shortName, zkServersIn } from "./host-names.ts";
import { nodeWithoutFiles, type ImportedNode } from "./imported-node.ts";
import type { ImportedMember, ImportedRole } from "../roles/imported-role.ts";
import { createKnownHosts, matchServers, type Hosts, type KnownHost, type KnownHosts } from "./known-hosts.ts";
import { serversIn, type ServerName } from "../roles/server-ids.ts";
import { groupBy } from "../../../support/group-by.ts";

/** A host that isn't a node keeps its name. */
export function hostNameIn(hosts: Hosts): HostName {
  return (host) => hosts.get(host) ?? host;
}

export interface CertainHosts {
  readonly known: KnownHosts;
  /** ZooKeeper servers that their peers list, but whose files weren't provided. */
  readonly absent: readonly ImportedNode[];
  /** Names of a server that only one member of its ensemble uses. */
  readonly differing: readonly ServerName[];
}

/** A node's own configuration takes precedence over the names in its peers' server lists. */
export function certainHosts(
  nodes: readonly ImportedNode[],
  members: readonly ImportedMember[],
  serverNames: readonly ServerName[],
): CertainHosts {
  const known = createKnownHosts(nodes);
  // With a wrong `myid`, a server's own line has the address of another node.
  const addresses = new Set(nodes.map(({ address }) => address));
  known.add(
    nodes.flatMap((node) => namesOfNode(node).filter(([host]) => host === node.address || !addresses.has(host))),
  );
  known.add(nodes.flatMap(({ name, addresses }) => addresses.map((address): KnownHost => [address, name])));

  const differing = differingNames(serverNames, known.nodes);
  known.add(serverNames.map(({ host, server }) => [host, server]));

  const absent = absentServers(members, known.nodes);
  known.add(absent.flatMap(namesOfNode));
  return { known, absent, differing };
}

/** The node's name and address, and the names and addresses that its daemons are configured with. */
function namesOfNode(node: ImportedNode): readonly KnownHost[] {
  const { name, address, daemons } = node;
  const hosts = [name, address];
  for (const { options, id } of daemons) {
    const ownServer = serversIn(options).find((server) => server.id === id);
    hosts.push(ownServer?.host, options.get("ip")?.text, options.get("hostname")?.text);
  }
  const usableHosts = hosts
    .filter((host) => host !== undefined)
    .filter((host) => host === name || isReachableFrom(node, host));
  return usableHosts.map((host) => [host, name]);
}

function absentServers(members: readonly ImportedMember[], known: Hosts): readonly ImportedNode[] {
  const absent = new Map<string, ImportedNode>();
  for (const member of members) {
    const listed = serversIn(member.daemon.options);
    for (const { id, host } of listed) {
      if (known.has(host) || absent.has(host) || !isReachableFrom(member.node, host)) continue;
      const others = listed.filter((other) => other.host !== host).map((other) => other.host);
      const taken = [...others, ...absent.values().map(({ name }) => name)].map((name) => name.toLowerCase());
      const isFree = (name: string): boolean => !known.has(name) && !taken.includes(name.toLowerCase());
      // `zk.dc1.example.com` and `zk.dc2.example.com` have the same short name.
      const short = deriveNodeName(host);
      const names = short === undefined ? [nameOfServer(id, member)] : [short, host];
      absent.set(host, nodeWithoutFiles(names.find(isFree) ?? `server-${id}`, host));
    }
  }
  return [...absent.values()];
}

/** If server 1 is on `z1`, server 4 is named `z4`. */
function nameOfServer(id: number, { node, daemon }: ImportedMember): string {
  const ownId = String(daemon.id);
  const family = node.name.endsWith(ownId) ? node.name.slice(0, -ownId.length) : "zk";
  return `${family}${id}`;
}

export interface LikelyHosts {
  /** Includes the certain matches. */
  readonly hosts: Hosts;
  /** Matches that could also refer to other servers. */
  readonly assumed: readonly KnownHost[];
  /** The server names in the daemons' ZooKeeper URLs. */
  readonly used: readonly ServerName[];
  /** The names in `used` that are probably mistakes. */
  readonly unusual: readonly ServerName[];
}

/** An unrecognized host in a ZooKeeper URL is probably the ensemble's server that the URL doesn't otherwise list. */
export function likelyHosts(
  certain: KnownHosts,
  members: readonly ImportedMember[],
  ensembles: readonly ImportedRole[],
): LikelyHosts {
  const known = certain.copy();
  const hostName = hostNameIn(known.nodes);
  const servers = ensembles.map((role) => [...role.servers.keys()]);
  const withAddress = new Set<string>();
  for (const [host, node] of certain.nodes) if (isAddress(host)) withAddress.add(node);

  const assumed: KnownHost[] = [];
  for (const { daemon } of members) {
    const match = matchServers(zkServersIn(daemon).map(hostName), servers, (node) => withAddress.has(node));
    if (match === undefined) continue;
    known.add(match.pairs);
    if (match.isAssumed) assumed.push(...match.pairs);
  }
  const used = members.flatMap(({ node, daemon }) =>
    zkServersIn(daemon).map((host) => ({ listedBy: node.name, host, server: hostName(host) })),
  );
  return { hosts: known.nodes, assumed, used, unusual: unusualNames(used, certain.nodes) };
}

/**
 * Returns the mapping used to compare services. `local` resolves `localhost`. An address that only one server uses for a peer
 * helps to identify the ensemble, but is dropped here so that the comparison reports it as a difference.
 */
export function hostsForComparison(
  likely: Hosts,
  local: readonly KnownHost[],
  differing: readonly ServerName[],
): Hosts {
  const hosts = new Map(likely);
  for (const [host, node] of local) hosts.set(host, node);
  for (const { host } of differing) if (isAddress(host)) hosts.delete(host);
  return hosts;
}

/**
 * Finds the names for a server that appear in only a minority of its ensemble's `zoo.cfg` files, such as 192.0.2.22 in one file
 * when the other two have 192.0.2.2. A name that `certain` maps to the server doesn't count.
 */
function differingNames(names: readonly ServerName[], certain: Hosts): readonly ServerName[] {
  const differing: ServerName[] = [];
  for (const [server, all] of groupBy(names, (name) => name.server)) {
    const others = all.filter(({ host }) => certain.get(host) !== server);
    const areFew = others.length * 2 < all.length;
    const hasCertainAddress = all.some(({ host }) => isAddress(host) && certain.get(host) === server);
    if (areFew) differing.push(...others);
    // An address that differs from the server's known address is also suspect.
    else if (hasCertainAddress) differing.push(...others.filter(({ host }) => isAddress(host)));
  }
  return differing;
}

/** Finds the names for a server that only a minority of daemons use, which are probably mistakes in a URL. */
function unusualNames(names: readonly ServerName[], certain: Hosts): readonly ServerName[] {
  const unusual: ServerName[] = [];
  for (const [server, all] of groupBy(names, (name) => name.server)) {
    const byHost = groupBy(all, ({ host }) => host);
    for (const [host, uses] of byHost) {
      const isUsual = uses.length * 2 >= all.length;
      if (isUsual || certain.get(host) === server || !isReachable(host)) continue;
      const isAbbreviation = byHost.keys().some((other) => other !== host && isShortFor(other, host));
      if (!isAbbreviation) unusual.push(uses[0]);
    }
  }
  return unusual;
}

/** True for `m1` and `m1.example.com`, in either order. */
function isShortFor(left: string, right: string): boolean {
  return left === shortName(right) || right === shortName(left);
}
