// Keeps the names and addresses at which daemons reach the ZooKeeper servers. Certificates and Kerberos principals depend on them.
//
// A cluster file gives each node one address, from which mesosc derives all server lists and URLs. Suppose that the node z1 has
// the address 192.0.2.1, but every zoo.cfg lists it as z1.example.com. `withRunningNames` changes the address to that name.
// If a Mesos master uses `zk://192.0.2.1:2181,…/mesos`, it also adds `main-by-address`, an alias of the ensemble `main` with
// those addresses, so that the URL stays the same.
//
// `cluster.hostName` maps a name or an address to its node. `cluster.differingNames` has the names that are probably mistakes.
import { splitZkUrl } from "../../../compiler/catalog/zk-url.ts";
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import { groupBy } from "../../../support/group-by.ts";
import {
  hostsUsedBy,
  isAddress,
  isReachable,
  isReachableFrom,
  loopbackNamesOf,
  withoutPort,
  zkServersIn,
} from "./host-names.ts";
import type { ImportedNode } from "./imported-node.ts";
import {
  membersOfKind,
  type ExternalEnsemble,
  type ImportedMember,
  type ImportedRole,
} from "../roles/imported-role.ts";
import type { ImportedCluster } from "../roles/infer-roles.ts";
import type { Question } from "../report/question.ts";
import { serversIn } from "../roles/server-ids.ts";

/** A name or address in a daemon's configuration. */
interface Mention {
  readonly host: string;
  readonly by: ImportedMember;
}

export interface NamedCluster extends ImportedCluster {
  /** The hosts that the cluster file can't keep in clients' connection strings, each with the address that replaces it. */
  readonly replacedHosts: ReadonlyMap<string, string>;
}

/** Declares each server at the name that its ensemble lists, and an alias for each URL that uses other names. */
export function withRunningNames(given: ImportedCluster): NamedCluster {
  const cluster = withAddresses(given, agreedHosts(given));
  const replacedHosts = replacedInClients(cluster);
  return { ...cluster, replacedHosts, external: [...cluster.external, ...aliasesIn(cluster, replacedHosts)] };
}

/** A daemon accepts `zk1.example.com.`, but a cluster file doesn't, because a certificate can't have such a name. */
export function withoutTrailingDots(cluster: NamedCluster): NamedCluster {
  const strip = (host: string): string => host.replace(/\.$/, "");
  const addresses = new Map<string, string>();
  for (const { name, address } of cluster.nodes) if (address !== undefined) addresses.set(name, strip(address));
  const replacedHosts = new Map<string, string>();
  for (const { address = "" } of cluster.nodes) if (address.endsWith(".")) replacedHosts.set(address, strip(address));
  for (const [host, address] of cluster.replacedHosts) replacedHosts.set(host, strip(address));
  return { ...withAddresses(cluster, addresses), replacedHosts };
}

function membersOf({ roles }: ImportedCluster): readonly ImportedMember[] {
  return roles.flatMap(({ members }) => members);
}

/** The hosts in the `server.N` lines, except local names and likely mistakes. */
function listedServers(cluster: ImportedCluster): readonly Mention[] {
  const suspect = new Set(cluster.differingNames.map(({ listedBy, host }) => `${listedBy} ${host}`));
  return membersOfKind(membersOf(cluster), "ensemble")
    .flatMap((by) => serversIn(by.daemon.options).map(({ host }) => ({ host, by })))
    .filter(({ host, by }) => isReachableFrom(by.node, host) && !suspect.has(`${by.node.name} ${host}`));
}

/** The host of each server that all server lists agree on. For a standalone server, the name that all clients agree on. */
function agreedHosts(cluster: ImportedCluster): ReadonlyMap<string, string> {
  const { nodes, roles, hostName } = cluster;
  const byServer = (mentions: readonly Mention[]) => groupBy(mentions, ({ host }) => hostName(host));
  const listed = byServer(listedServers(cluster));
  const used = byServer(
    membersOf(cluster)
      .flatMap((by) => zkServersIn(by.daemon).map((host) => ({ host, by })))
      .filter(({ host, by }) => isReachableFrom(by.node, host)),
  );
  const servers = new Set(roles.flatMap((role) => [...role.servers.keys()]));
  const agreed = new Map<string, string>();
  for (const node of nodes.filter(({ name }) => servers.has(name))) {
    const mentions = listed.get(node.name) ?? used.get(node.name) ?? [];
    const [host, ...others] = new Set(mentions.map((mention) => mention.host));
    if (host === undefined || others.length > 0 || !mentions.every(existsOnHost)) continue;
    // Clients can use an address that only forwards to the server.
    if (isAddress(host) ? listed.has(node.name) : canBeBound(host, node)) agreed.set(node.name, host);
  }
  return agreed;
}

/** A server binds its own name and sends it to its peers, so Debian's 127.0.1.1 would cut it off. */
function canBeBound(name: string, node: ImportedNode): boolean {
  return /^[\w.-]+$/.test(name) && !loopbackNamesOf(node).has(name.toLowerCase());
}

/** The short names and the addresses that a container uses may exist only on its network. */
function existsOnHost({ host, by: { daemon } }: Mention): boolean {
  if (daemon.container === undefined) return true;
  const isExtraHost = daemon.container.hosts.some((line) => line.split(/\s+/).includes(host));
  return host.includes(".") && !isAddress(host) && !isExtraHost;
}

function withAddresses(cluster: ImportedCluster, addresses: ReadonlyMap<string, string>): ImportedCluster {
  const nodes = cluster.nodes.map((node) => ({ ...node, address: addresses.get(node.name) ?? node.address }));
  const byName = new Map(nodes.map((node) => [node.name, node]));
  const roles = cluster.roles.map((role) => ({
    ...role,
    members: role.members.map(({ node, daemon }) => ({ node: byName.get(node.name) ?? node, daemon })),
  }));
  return { ...cluster, nodes, roles };
}

/** Returns the address in the cluster file of the node that a host refers to. */
function addressLookup({ nodes, hostName }: ImportedCluster): (host: string) => string {
  const addresses = new Map(nodes.map(({ name, address = name }) => [name, address]));
  return (host) => addresses.get(hostName(host)) ?? host;
}

/** Replaces `localhost` for a single server, names that may exist only in a container, and likely mistakes. */
function replacedInClients(cluster: ImportedCluster): NamedCluster["replacedHosts"] {
  const addressOf = addressLookup(cluster);
  const suspect = new Set(cluster.differingNames.map(({ host }) => host));
  const replaced = new Map<string, string>();
  for (const by of membersOf(cluster)) {
    for (const host of hostsUsedBy(by.daemon)) {
      const isKept = isReachable(host) && !suspect.has(host) && existsOnHost({ host, by });
      if (!isKept && addressOf(host) !== host) replaced.set(host, addressOf(host));
    }
  }
  return replaced;
}

/** Returns one alias for each distinct list of servers in a ZooKeeper URL that mesosc wouldn't derive from the nodes. */
function aliasesIn(cluster: ImportedCluster, replaced: NamedCluster["replacedHosts"]): readonly ExternalEnsemble[] {
  const { roles, external, hostName } = cluster;
  const addressOf = addressLookup(cluster);
  const members = membersOf(cluster);
  // If a server sets `clientPortAddress`, mesosc can derive a URL with that address too.
  const bound = new Set(members.map(({ daemon }) => daemon.options.get("clientPortAddress")?.text));
  const lists = members.flatMap(({ daemon: { options } }) =>
    ["zk", "master"].map((option) => splitZkUrl(options.get(option)?.text)?.servers ?? []),
  );
  const names = new Set([...roles, ...external].map(({ name }) => name));
  const aliases: ExternalEnsemble[] = [];
  for (const [servers] of groupBy(lists, (each) => each.toSorted().join()).values()) {
    const hosts = servers.map(withoutPort);
    const isDerived = hosts.every(
      (host) => addressOf(host) === host || (bound.has(host) && isAddress(addressOf(host))),
    );
    if (isDerived || hosts.some((host) => replaced.has(host))) continue;
    const onHosts = roles.filter((role) => hosts.every((host) => role.servers.has(hostName(host))));
    // Two ensembles on the same hosts differ in their port.
    const ensemble = onHosts.find((role) => listensAt(role, servers)) ?? onHosts[0];
    if (ensemble === undefined) continue;
    const base = `${ensemble.name}-by-${hosts.every(isAddress) ? "address" : "name"}`;
    let name = base;
    for (let number = 2; names.has(name); number++) name = `${base}${number}`;
    names.add(name);
    aliases.push({ name, servers, aliasOf: ensemble.name });
  }
  return aliases;
}

function listensAt({ members }: ImportedRole, servers: readonly string[]): boolean {
  const ports = members.flatMap(({ daemon }) => daemon.options.get("clientPort")?.text ?? []);
  return ports.some((port) => servers.some((server) => server.endsWith(`:${port}`)));
}

function replacedInServerLists(cluster: ImportedCluster): readonly Mention[] {
  const addressOf = addressLookup(cluster);
  return listedServers(cluster).filter(({ host }) => addressOf(host) !== host);
}

/** The hosts that the cluster file replaces without a question, because they only have a meaning locally or in a container. */
export function replacedNames(cluster: NamedCluster): readonly string[] {
  const inContainers = replacedInServerLists(cluster).filter((mention) => !existsOnHost(mention));
  return [...new Set([...inContainers.map(({ host }) => host), ...cluster.replacedHosts.keys()])];
}

/** Asks about each change of a server list: "Can ZooKeeper's server list have 192.0.2.1 instead of z1.example.com?" */
export function* askAboutReplacedNames(cluster: ImportedCluster): Iterable<Question> {
  const nodes = new Map(cluster.nodes.map((node) => [node.name, node]));
  const hosts = new Set(replacedInServerLists(cluster).flatMap((each) => (existsOnHost(each) ? each.host : [])));
  const reasonFor = (host: string): string => {
    const node = nodes.get(cluster.hostName(host));
    if (host === `${node?.address ?? ""}.`) return "A node's address can't end with a dot";
    return node !== undefined && loopbackNamesOf(node).has(host.toLowerCase())
      ? "On the server's own host, /etc/hosts maps the name to a loopback address"
      : "The server lists don't all use the same name";
  };
  for (const [reason, oldHosts] of groupBy(hosts, reasonFor)) {
    const newHosts = [...new Set(oldHosts.map(addressLookup(cluster)))];
    yield {
      text: `Can ZooKeeper's server list have ${joinNames(newHosts)} instead of ${joinNames(oldHosts)}? ${reason}. Assumed that it can.`,
      help: "If certificates or Kerberos require a name, make it resolve to the host's address everywhere, and declare the node `at` that name.",
    };
  }
}
