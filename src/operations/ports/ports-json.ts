// The output of `mesosc ports --format json`. `npm run generate` derives its JSON Schema from these types.
import type { Cluster, Member } from "../../compiler/model/cluster.ts";
import type { ConnectionSource } from "../../compiler/model/network/connection-sources.ts";
import { sourcesByDestination } from "../../compiler/model/network/connections.ts";
import type { Destination } from "../../compiler/model/network/destinations.ts";

export interface PortsJson {
  readonly cluster: string;
  /** The roles and clients that `ports` refers to. */
  readonly sources: readonly SourceJson[];
  readonly ports: readonly PortJson[];
}

export interface SourceJson {
  /** Unique: `ensemble main`, `masters`, `client solr`. */
  readonly name: string;
  readonly kind: "role" | "client";
  /** Empty for a client. */
  readonly nodes: readonly string[];
  /** IP addresses, networks and DNS names. Empty for a client without `at`. */
  readonly addresses: readonly string[];
  /** The addresses in CIDR notation, without the DNS names. */
  readonly cidrs: readonly string[];
}

export interface PortJson {
  /** The role that listens, or `external ZooKeeper` for undeclared servers in a URL. */
  readonly destination: string;
  /** Empty outside the cluster. */
  readonly nodes: readonly string[];
  readonly addresses: readonly string[];
  readonly protocol: "tcp" | "udp";
  /** Null if the port is chosen at run time. */
  readonly firstPort: number | null;
  /** Equals `firstPort` for a single port. */
  readonly lastPort: number | null;
  readonly purpose: string;
  /** The option, variable or Java property that determines the port. */
  readonly setting: string;
  /** The names of the sources that connect to it. Empty if the cluster file declares none. */
  readonly sources: readonly string[];
}

/** With `nodes`, lists only the ports of those nodes. */
export function portsJson(cluster: Cluster, nodes?: ReadonlySet<string>): PortsJson {
  const ports: PortJson[] = [];
  const used = new Set<ConnectionSource>();
  for (const [destination, sources] of sourcesByDestination(cluster)) {
    const endpoints = destination.endpoints.filter(({ member }) => nodes?.has(member?.node.name ?? "") ?? true);
    if (endpoints.length === 0) continue;
    ports.push(portJson({ ...destination, endpoints }, sources));
    for (const source of sources) used.add(source);
  }
  return { cluster: cluster.name, sources: Array.from(used, sourceJson), ports };
}

function portJson(
  { title, endpoints, protocol, ports, purpose, key }: Destination,
  sources: readonly ConnectionSource[],
): PortJson {
  return {
    destination: title,
    nodes: distinctNodes(endpoints.flatMap(({ member }) => member ?? [])),
    addresses: [...new Set(endpoints.map(({ host }) => host))],
    protocol,
    firstPort: ports?.first ?? null,
    lastPort: ports?.last ?? null,
    purpose,
    setting: key,
    sources: sources.map((source) => source.title),
  };
}

function sourceJson({ title, client, members, addresses }: ConnectionSource): SourceJson {
  const numeric = addresses.filter(({ kind }) => kind !== "name");
  return {
    name: title,
    kind: client === undefined ? "role" : "client",
    nodes: distinctNodes(members),
    addresses: addresses.map(({ text }) => text),
    cidrs: numeric.map(({ text, kind }) => (text.includes("/") ? text : `${text}/${kind === "ipv4" ? 32 : 128}`)),
  };
}

function distinctNodes(members: readonly Member[]): readonly string[] {
  return [...new Set(members.map(({ node }) => node.name))];
}
