// Compares the `server.N` lists of ZooKeeper servers, which show whether the servers run as one ensemble.
import type { HostName } from "./compare-values.ts";
import type { ServiceRecord } from "../../compiler/record/record.ts";
import { peerPortsOf } from "../../compiler/record/server-address.ts";
import { isServerKey, serverKey } from "../../compiler/record/server-line.ts";
import { isAddress, isUnknownText } from "../../compiler/record/value.ts";

export interface ServerPeers {
  readonly node: string;
  /** The listed hosts, including the server's own. Empty for a standalone server. */
  readonly hosts: ReadonlySet<string>;
  /** `HOST:PORT` for each quorum port and election port in the list. */
  readonly endpoints: ReadonlySet<string>;
}

/** Undefined if the record doesn't include the server's list. */
export function peersOf(node: string, { id, options }: ServiceRecord, hostName: HostName): ServerPeers | undefined {
  const hosts = new Set<string>();
  const endpoints = new Set<string>();
  for (const [name, value] of Object.entries(options)) {
    if (!isServerKey(name)) continue;
    if (isUnknownText(value)) return undefined;
    if (!isAddress(value)) continue;
    // A server can list itself as 0.0.0.0.
    const host = hostName(name === serverKey(id) ? node : value.host);
    hosts.add(host);
    for (const port of peerPortsOf(value)) endpoints.add(`${host}:${port}`);
  }
  if (hosts.size > 1) return { node, hosts, endpoints };
  if (Object.keys(options).length === 0 || "dynamicConfigFile" in options) return undefined;
  // ZooKeeper ignores a list with only one server.
  return { node, hosts: new Set(), endpoints: new Set() };
}

/** Two ensembles on the same hosts can't have a port in common. */
export function shareEndpoint(left: ServerPeers, right: ServerPeers): boolean {
  return !left.endpoints.isDisjointFrom(right.endpoints);
}

/** Groups in which each server belongs together with every other one. The largest group comes first. */
export function separateEnsembles<Server extends ServerPeers>(
  servers: readonly Server[],
  belongTogether: (left: Server, right: Server) => boolean = shareEndpoint,
): readonly (readonly Server[])[] {
  const groups: Server[][] = [];
  for (const server of servers) {
    const group = groups.find((members) => members.every((member) => belongTogether(member, server)));
    if (group === undefined) groups.push([server]);
    else group.push(server);
  }
  return groups.toSorted((left, right) => right.length - left.length);
}
