// Turns the hosts in a user's files into the nodes of a cluster file, in which each server has a node of its own.
//
// A host starts out with the name of its directory, file or container.
//
//     s1/, s2/ and s3/, whose lines all have `localhost`   the nodes s1, s2 and s3, and `server.1=s1:…` in place of `localhost`
//     only repo/, with `myid` 2 and `server.2=zk2:…`       the node zk2
import { printServerValue } from "../../../compiler/record/server-line.ts";
import { deriveNodeName, isReachable, shortName } from "../nodes/host-names.ts";
import type { ImportedDaemon, ImportedNode } from "../nodes/imported-node.ts";
import type { InferredEnsemble } from "./ensembles.ts";
import type { InferredCluster } from "./infer-clusters.ts";
import type { InferredHost } from "./read-host.ts";
import { idsOnSharedHosts, linesIn, lineMatchesHost, type Server, type ServerLine } from "./server-lines.ts";

/** Returns the daemon that the server's node gets, or undefined to leave it out. `check` replaces a wrong ID this way. */
export type ServerDaemon = (server: Server, ensemble: InferredEnsemble) => ImportedDaemon | undefined;

export function nodesOf(
  { hosts, ensembles }: Pick<InferredCluster, "hosts" | "ensembles">,
  daemonOf: ServerDaemon = ({ daemon }) => daemon,
): ReadonlyMap<InferredHost, ImportedNode> {
  const nodes = new Map(hosts.map((host) => [host, host.node]));
  for (const ensemble of ensembles) {
    const shared = idsOnSharedHosts(ensemble.majorityLines);
    const names = nameServers(ensemble, hosts.length > 1);
    const newHosts = findNewHosts(ensemble.majorityLines, shared, names);
    for (const server of ensemble.servers) {
      const node = nodes.get(server.host) ?? server.host.node;
      const serverDaemon = daemonOf(server, ensemble);
      const renamed = serverDaemon === undefined ? [] : [withHosts(serverDaemon, newHosts)];
      const daemons = node.daemons.flatMap((daemon) => (daemon === server.daemon ? renamed : daemon));
      // The node's address can come from the line that `myid` selects, so with a corrected ID, it may be another server's. But it
      // can also come from a second daemon, such as a master's `ip`.
      const isOwnAddress = serverDaemon?.id === server.daemon.id || node.daemons.length > 1;
      // If any servers share a host, the whole ensemble is declared on new hosts, whose addresses the user supplies.
      const keepsAddress = shared.size === 0 && isOwnAddress;
      const name = names.get(ensemble.expectedIds.get(server) ?? NaN) ?? node.name;
      nodes.set(server.host, { ...node, name, daemons, address: keepsAddress ? node.address : undefined });
    }
  }
  return withUniqueNames(nodes);
}

/**
 * The names of the servers that have files, by ID. With several hosts (`areHostsNamed`), their directories or containers tell
 * them apart, so those names stay. The directory of a single host can have any name, so its server is named after its line
 * instead, unless that line already has the host's name or address (`lineMatchesHost`).
 */
function nameServers(
  { majorityLines, expectedIds }: InferredEnsemble,
  areHostsNamed: boolean,
): ReadonlyMap<number, string> {
  const shared = idsOnSharedHosts(majorityLines);
  const names = new Map<number, string>();
  for (const [server, id] of expectedIds) {
    const line = majorityLines.find((each) => each.id === id);
    if (line === undefined) continue;
    const isOwnHost = !shared.has(id);
    if (areHostsNamed || (isOwnHost && lineMatchesHost(line, server))) names.set(id, server.host.node.name);
    else {
      const listed = isOwnHost && isReachable(line.host) ? deriveNodeName(line.host) : undefined;
      names.set(id, listed ?? inventName(id, majorityLines, names));
    }
  }
  return names;
}

/** The hosts that replace those in the list, by ID: for servers on a shared host, and for a line with the name of another server's node. */
function findNewHosts(
  lines: readonly ServerLine[],
  shared: ReadonlySet<number>,
  names: ReadonlyMap<number, string>,
): ReadonlyMap<number, string> {
  const namesOther = (line: ServerLine): boolean =>
    [...names].some(([id, name]) => id !== line.id && name === line.host);
  const replaced = lines.filter((line) => shared.has(line.id) || namesOther(line));
  return new Map(replaced.map(({ id }) => [id, names.get(id) ?? inventName(id, lines, names)]));
}

/** `zk2`, unless another server has that name. */
function inventName(id: number, lines: readonly ServerLine[], names: ReadonlyMap<number, string>): string {
  const taken = [...names.values(), ...lines.flatMap((line) => (line.id === id ? [] : shortName(line.host)))];
  return taken.includes(`zk${id}`) ? `zk-${id}` : `zk${id}`;
}

function withHosts(daemon: ImportedDaemon, hosts: ReadonlyMap<number, string>): ImportedDaemon {
  const options = new Map(daemon.options);
  for (const line of linesIn(daemon.options)) {
    const [given, host] = [options.get(line.key), hosts.get(line.id)];
    if (given !== undefined && host !== undefined)
      options.set(line.key, { ...given, text: printServerValue(line, host, line.addresses[0].ports) });
  }
  return { ...daemon, options };
}

function withUniqueNames(nodes: ReadonlyMap<InferredHost, ImportedNode>): ReadonlyMap<InferredHost, ImportedNode> {
  const counts = new Map<string, number>();
  const unique = new Map<InferredHost, ImportedNode>();
  for (const [host, node] of nodes) {
    const count = (counts.get(node.name) ?? 0) + 1;
    counts.set(node.name, count);
    unique.set(host, count === 1 ? node : { ...node, name: `${node.name}-${count}` });
  }
  return unique;
}
