// The advice to enable the firewall, with everything that the firewall requires in this cluster.
import { inVersionRange } from "../../catalog/version.ts";
import {
  advise,
  asExample,
  assignment,
  clientDeclaration,
  clusterOwner,
  newValue,
  together,
  type Advice,
} from "../../diagnostics/advice.ts";
import { usableNames } from "../../link/clients/uses.ts";
import type { Client } from "../../model/clients/client.ts";
import { membersOf, type Address, type Cluster, type Node } from "../../model/cluster.ts";
import { sourceAddressesOf } from "../../model/network/connection-sources.ts";
import { ownerOf } from "../clients/client-sessions.ts";

/** The rules use the `fib` expression. */
export const oldestKernel = "4.10";

type AddressKinds = ReadonlySet<Address["kind"]>;

/** Undefined if a node can't load the firewall. `affected` are the nodes that would get it, by default all that have a role. */
export function firewallAdvice(cluster: Cluster, affected?: readonly Node[]): Advice | undefined {
  const nodes = [...new Set(membersOf(cluster.roles).map(({ node }) => node))];
  if (!(affected ?? nodes).every(({ platform }) => supportsFirewall(platform))) return undefined;
  const nodeAddressKinds = new Set<Address["kind"]>();
  for (const node of nodes) for (const { kind } of sourceAddressesOf(cluster, node)) nodeAddressKinds.add(kind);

  const steps = [
    advise`set ${assignment(clusterOwner, "firewall", "nftables")} in the cluster block`,
    suggestNodeNetworks(cluster, nodeAddressKinds),
    ...cluster.clients.map((client) => suggestClientAddresses(cluster, client, nodeAddressKinds)),
    suggestOperatorsClient(cluster),
  ].filter((step) => step !== undefined);
  // The indentation distinguishes these steps from the alternatives that callers add.
  return together(steps, ",\n  and ");
}

/** Rules can't match a DNS name, and a node needs an address in the family of each node that it connects to. */
function suggestNodeNetworks(cluster: Cluster, nodeAddressKinds: AddressKinds): Advice | undefined {
  const mixesFamilies = nodeAddressKinds.has("ipv4") && nodeAddressKinds.has("ipv6");
  if (!nodeAddressKinds.has("name") && !mixesFamilies) return undefined;
  return advise`add the nodes' networks (such as ${exampleSources(cluster)})`;
}

/** Rules admit a client by its IP addresses, so it needs one in each family that the nodes use. */
function suggestClientAddresses(cluster: Cluster, client: Client, nodeAddressKinds: AddressKinds): Advice | undefined {
  const clientAddressKinds = new Set(client.addresses.map(({ kind }) => kind));
  const hasOnlyIpAddresses = clientAddressKinds.size > 0 && !clientAddressKinds.has("name");
  const nodeFamilies = [...nodeAddressKinds].filter((kind) => kind !== "name");
  if (hasOnlyIpAddresses && nodeFamilies.every((family) => clientAddressKinds.has(family))) return undefined;
  const at = asExample(newValue(ownerOf(client), "at", networks(cluster, "10.30.0.0/24")));
  return advise`give client ${client.name} IP addresses (such as \`at ${at}\`)`;
}

/** The firewall blocks undeclared clients, and `firewall-no-clients` reports each role that is left without any. */
function suggestOperatorsClient(cluster: Cluster): Advice | undefined {
  // For ZooKeeper alone, the declared clients are assumed to be enough. Mesos also has APIs and task ports to open.
  if (cluster.masters === undefined && cluster.clients.length > 0) return undefined;
  // The metrics ports are for a scraper, such as `client prometheus`, and not for operators.
  const uses = usableNames(cluster.roles).filter((name) => name !== "metrics");
  const client = exampleClient(cluster, "operators", "10.9.0.0/24", "uses", `[${uses.join(", ")}]`);
  return together(["declare who may connect, for example", client], "\n    ");
}

export function supportsFirewall({ kernel }: Pick<Node["platform"], "kernel">): boolean {
  return kernel === undefined || inVersionRange({ since: oldestKernel }, kernel);
}

export function exampleSources(cluster: Cluster): Advice {
  return asExample(assignment(clusterOwner, "source_addresses", `[${networks(cluster, "10.0.0.0/24")}]`));
}

/** An example network for each address family of the cluster. */
function networks({ nodes }: Cluster, ipv4: string): string {
  return nodes.some(({ address }) => address?.kind === "ipv6") ? `${ipv4}, "2001:db8::/64"` : ipv4;
}

/** The declaration of another client, whose name is still free. */
export function exampleClient(cluster: Cluster, name: string, network: string, key: string, value: string): Advice {
  const isTaken = cluster.clients.some((client) => client.name === name);
  return clientDeclaration(isTaken ? `more_${name}` : name, networks(cluster, network), key, value);
}
