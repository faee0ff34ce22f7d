// The sources of the connection table: roles and clients, with the addresses that their connections come from.
import { firstOfEach, groupBy } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";
import { isIPv4, isIPv6 } from "../../catalog/ip-address.ts";
import type { Client } from "../clients/client.ts";
import { membersOn, settingOf, type Address, type Cluster, type Member, type Node, type Role } from "../cluster.ts";
import { usesOnlyNodeHost, destinationsOf } from "./destinations.ts";
import { isLoopback, isWildcard } from "./loopback.ts";
import { roleTitle } from "../role-title.ts";

export interface ConnectionSource {
  /** Unique in the cluster: `ensemble main`, `client solr`. */
  readonly title: string;
  readonly role?: Role;
  /** Empty for a client. */
  readonly members: readonly Member[];
  readonly client?: Client;
  /** Addresses, networks in CIDR notation, and names. Networks can overlap. */
  readonly addresses: readonly Address[];
}

/** The roles that have members, and then the clients. */
export const sourcesOf = memoize((cluster: Cluster): readonly ConnectionSource[] => [
  ...cluster.roles
    .filter(({ members }) => members.length > 0)
    .map((role) => {
      const { members } = role;
      const addresses = distinct(members.flatMap(({ node }) => sourceAddressesOf(cluster, node)));
      return { title: sourceTitles(cluster).get(role) ?? roleTitle(role), role, members, addresses };
    }),
  ...cluster.clients.map((client) => ({
    title: `client ${client.name}`,
    client,
    members: [],
    addresses: distinct(client.addresses.flatMap((address) => clientAddresses(cluster, address))),
  })),
]);

/** Several `agents` blocks can be unnamed. */
const sourceTitles = memoize(({ roles }: Cluster): ReadonlyMap<Role, string> => {
  const titles = new Map<Role, string>();
  for (const [title, namesakes] of groupBy(roles, roleTitle)) {
    for (const [index, role] of namesakes.entries())
      titles.set(role, namesakes.length === 1 ? title : `${title} (block ${index + 1})`);
  }
  return titles;
});

/** A client on a node connects from that node's addresses. */
function clientAddresses(cluster: Cluster, address: Address): readonly Address[] {
  const node = nodesByHost(cluster).get(address.text);
  if (node === undefined) return [address];
  return sourceAddressesOf(cluster, node).map(({ text, kind }) => ({ text, kind, span: address.span }));
}

const nodesByHost = memoize(
  ({ nodes }: Cluster): ReadonlyMap<string, Node> =>
    new Map(nodes.map((node) => [node.address?.text ?? node.name, node])),
);

/** The kernel chooses the source address by the route, so every address of any service on the node counts. */
export function sourceAddressesOf(cluster: Cluster, node: Node): readonly Address[] {
  const { name, span, address = { text: name, kind: "name", span }, sourceAddresses = [] } = node;
  const all: Address[] = [address];
  for (const member of membersOn(cluster, node)) {
    for (const text of [...otherHostsOf(member), ...advertisedAddresses(member)])
      if (text !== address.text && !isLoopback(text) && !isWildcard(text))
        all.push({ text, kind: addressKind(text), span });
  }
  return sourceAddresses.length === 0 ? all : [...all.filter(({ kind }) => kind !== "name"), ...sourceAddresses];
}

function otherHostsOf(member: Member): Iterable<string> {
  return usesOnlyNodeHost(member) ? [] : (hostsByMember(member.role).get(member) ?? []);
}

const hostsByMember = memoize((role: Role): ReadonlyMap<Member | undefined, ReadonlySet<string>> => {
  const hosts = new Map<Member | undefined, Set<string>>();
  for (const { endpoints } of destinationsOf(role)) {
    for (const { member, host } of endpoints) hosts.set(member, (hosts.get(member) ?? new Set<string>()).add(host));
  }
  return hosts;
});

/** The public address of a Mesos daemon or framework behind NAT. */
function advertisedAddresses(member: Member): readonly string[] {
  const variable = member.environment.find(({ name }) => name === "LIBPROCESS_ADVERTISE_IP");
  const texts = [settingOf(member, "advertise_ip")?.text, variable?.text];
  return texts.filter((text) => typeof text === "string").filter(isIPv4);
}

export function addressKind(host: string): Address["kind"] {
  if (isIPv4(host)) return "ipv4";
  return isIPv6(host) && !host.includes("%") ? "ipv6" : "name";
}

function distinct(addresses: readonly Address[]): readonly Address[] {
  return firstOfEach(addresses, ({ text }) => text);
}
