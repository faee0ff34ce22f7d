// Infers the IDs of ZooKeeper servers whose files lack `myid`. It is in the data directory, which backups often omit.
import { listServers, type ListedServer } from "../../../compiler/record/server-line.ts";
import { isReachableFrom, shortName } from "../nodes/host-names.ts";
import type { ImportedNode, ImportedDaemon } from "../nodes/imported-node.ts";

/** The name under which one server lists another. A server can list itself as `0.0.0.0`. */
export interface ServerName {
  /** The node whose `zoo.cfg` has the name. */
  readonly listedBy: string;
  readonly host: string;
  /** The node that has the listed server ID. */
  readonly server: string;
}

/** The listed servers that have a host. */
export function serversIn(options: ImportedDaemon["options"]): readonly ListedServer[] {
  return listServers(options).filter(({ host }) => host !== "");
}

interface Server {
  readonly node: ImportedNode;
  readonly daemon: ImportedDaemon;
  readonly listed: readonly ListedServer[];
}

/** An ID is undefined if every entry in the server list is taken. */
type Ids = ReadonlyMap<ImportedDaemon, number | undefined>;

export interface NumberedNodes {
  readonly nodes: readonly ImportedNode[];
  /** Nodes whose IDs were assumed. */
  readonly assumedIds: readonly string[];
  readonly serverNames: readonly ServerName[];
}

/** Identifies each node's own entry in the server list of `zoo.cfg`: by name, by address, or by elimination. */
export function withServerIds(nodes: readonly ImportedNode[]): NumberedNodes {
  const servers: Server[] = [];
  for (const node of nodes) {
    for (const daemon of node.daemons) {
      const listed = serversIn(daemon.options);
      if (listed.length > 0) servers.push({ node, daemon, listed });
    }
  }
  const { ids, assumedIds } = findIds(servers);
  const withId = (daemon: ImportedDaemon): ImportedDaemon => ({ ...daemon, id: ids.get(daemon) ?? daemon.id });
  return {
    nodes: nodes.map((node) => ({ ...node, daemons: node.daemons.map(withId) })),
    assumedIds,
    serverNames: namesOf(servers, ids),
  };
}

/** A server with an unknown ID gets the first unused one. */
function findIds(servers: readonly Server[]): { readonly ids: Ids; readonly assumedIds: readonly string[] } {
  const ids = new Map(servers.map((server) => [server.daemon, ownId(server)]));
  const assumedIds: string[] = [];
  for (const server of servers) {
    if (ids.get(server.daemon) !== undefined) continue;
    const ensemble = servers.filter((other) => areSameEnsemble(server, other));
    const taken = new Set(ensemble.map(({ daemon }) => ids.get(daemon)));
    const free = server.listed.filter(({ id }) => !taken.has(id));
    ids.set(server.daemon, free[0]?.id);
    const followsFromAssumed = ensemble.some(({ node }) => assumedIds.includes(node.name));
    if (free.length !== 1 || followsFromAssumed) assumedIds.push(server.node.name);
  }
  return { ids, assumedIds };
}

/** From `myid`, or from the only line that names the node. */
function ownId({ node, daemon, listed }: Server): number | undefined {
  const ownEntries = listed.filter(({ host }) => isItself(host, node));
  return daemon.id ?? (ownEntries.length === 1 ? ownEntries[0]?.id : undefined);
}

function namesOf(servers: readonly Server[], ids: Ids): readonly ServerName[] {
  const names: ServerName[] = [];
  for (const server of servers) {
    for (const other of servers) {
      const host = other.listed.find(({ id }) => id === ids.get(server.daemon))?.host;
      if (host === undefined || !isReachableFrom(other.node, host) || !areSameEnsemble(server, other)) continue;
      names.push({ listedBy: other.node.name, host, server: server.node.name });
    }
  }
  return names;
}

function isItself(host: string, node: ImportedNode): boolean {
  const { name, address, addresses } = node;
  return (
    !isReachableFrom(node, host) || host === address || addresses.includes(host) || shortName(host) === shortName(name)
  );
}

/** Whether two servers list one another, or the same others. */
function areSameEnsemble(left: Server, right: Server): boolean {
  const hosts = new Set(left.listed.map(({ host }) => host));
  return right.listed.some(({ host }) => isReachableFrom(right.node, host) && hosts.has(host));
}
