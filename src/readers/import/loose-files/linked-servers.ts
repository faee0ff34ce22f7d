// Finds the ZooKeeper servers that their server lists connect, even if those lists disagree.
//
// Two servers that both have `server.1=zk1:2888:3888` and two more lines are one group, even if their third lines differ. A
// server that has no host in common with them, and that they don't list, is a group by itself.
import { isWildcard } from "../../../compiler/model/network/loopback.ts";
import { groupBy, type Group } from "../../../support/group-by.ts";
import { isAddress, isReachable, shortName } from "../nodes/host-names.ts";
import { createPartition } from "./partition.ts";
import { isPlaceholderHost } from "../../hosts/syntax/placeholders.ts";
import { isValidLine, namesOf, type Server, type ServerLine } from "./server-lines.ts";

interface Link {
  readonly ends: readonly [Server, Server];
  readonly agrees: boolean;
  /** The number of endpoints that both servers list, and of names by which one lists the other. */
  readonly weight: number;
}

/** Servers are linked if they list the same host and port, or if one lists the other by name. */
export function groupLinkedServers(servers: readonly Server[]): readonly Group<Server>[] {
  const partition = createPartition(servers);
  // A server without peers has an empty key. It is its own key instead, so that standalone servers aren't linked.
  const sameLists = groupBy(
    servers,
    (server) =>
      listPeers(server)
        .map(({ host, ports }) => `${host}:${ports[0] ?? ""}`)
        .join() || server,
  );
  for (const same of sameLists.values()) partition.link(same);
  // The pods of a Kubernetes workload share one `replicas` object. Other hosts have none, and `groupBy` leaves them out.
  for (const pods of groupBy(servers, ({ host }) => host.replicas).values()) partition.link(pods);

  // A wrong address can be that of another ensemble's server, so the strongest links come first.
  const links = findLinks([...sameLists.values()]);
  links.sort((left, right) => Number(right.agrees) - Number(left.agrees) || right.weight - left.weight);
  for (const { ends, agrees } of links) {
    const [left, right] = [partition.findGroup(ends[0]), partition.findGroup(ends[1])];
    if (left !== right && (agrees || fitsOneEnsemble([...left, ...right]))) partition.link(ends);
  }
  return partition.listGroups();
}

/**
 * Whether there are few enough servers for one ensemble. The longest list decides, because the others may be incomplete. It may
 * lack one server, which is being added: three lines allow four servers, but not five.
 */
export function fitsOneEnsemble(servers: readonly Server[]): boolean {
  return servers.some(({ serverLines }) => servers.length <= serverLines.length + 1);
}

/** A local address identifies a server only if the whole ensemble runs on one host. */
function listPeers({ serverLines }: Server): readonly ServerLine[] {
  if (serverLines.length < 2) return [];
  const remote = serverLines.filter(({ host }) => isReachable(host));
  return remote.length > 0 ? remote : serverLines.filter(({ host }) => !isWildcard(host));
}

function shortEndpointOf({ host, ports }: ServerLine): string {
  return `${shortName(host)}:${ports[0] ?? ""}`;
}

/** `zk1` can be `zk1.example.com`, but `zk1.dev.example.com` is another host. */
function isSameHost(left: string, right: string): boolean {
  return left === right || left === shortName(right) || shortName(left) === right;
}

/** Each group has servers with the same endpoints, and its first server stands for it. */
function findLinks(groups: readonly Group<Server>[]): Link[] {
  const listing = groupBy(
    groups.flatMap(([server]) => listPeers(server).map((line) => ({ line, server }))),
    ({ line }) => shortEndpointOf(line),
  );
  const named = groupBy(
    groups.flat().flatMap((server) => [...new Set(namesOf(server.host))].map((name) => ({ name, server }))),
    ({ name }) => name,
  );
  return groups.flatMap(([server]) => {
    const sharing = listPeers(server).flatMap((peerLine) => {
      const candidates = listing.get(shortEndpointOf(peerLine))?.slice(0, maxPeers) ?? [];
      return candidates.filter(({ line }) => isSameHost(line.host, peerLine.host));
    });
    const hosts = server.serverLines.length < 2 ? [] : server.serverLines.map(({ host }) => host).filter(isReachable);
    // A name that several servers have identifies none of them.
    const listed = hosts
      .map((host) => named.get(shortName(host))?.filter((each) => mayHaveName(each.server, host)) ?? [])
      .filter(({ length }) => length === 1);
    const peers = groupBy([...sharing, ...listed.flat()], (each) => each.server);
    return Array.from(peers, ([peer, { length }]): Link => ({
      ends: [server, peer],
      agrees: listsAgree(server, peer),
      weight: length,
    }));
  });
}

/**
 * A server whose short name fits `host` can still be in another domain. An address has no domain, and has already matched in
 * full.
 */
function mayHaveName({ host: { node } }: Server, host: string): boolean {
  const names = [node.name, node.address ?? node.name, ...node.addresses];
  return isAddress(host) || names.some((name) => isSameHost(name.toLowerCase(), host));
}

/**
 * More different lists than this with one endpoint are a collection of unrelated samples, and comparing all pairs of them would
 * be slow.
 */
const maxPeers = 20;

/** Whether both lists have the same IDs, and no line that contradicts the other list. */
export function listsAgree({ serverLines: left }: Server, { serverLines: right }: Server): boolean {
  const agrees = (line: ServerLine, other: ServerLine | undefined): boolean =>
    line.id === other?.id && (!isReachable(line.host) || !isReachable(other.host) || !linesDiffer(line, other));
  return left.length === right.length && left.every((line, index) => agrees(line, right[index]));
}

/** Whether `left` certainly contradicts `right`, which is the reference, such as the line that most servers have. */
export function linesDiffer(left: ServerLine, right: ServerLine): boolean {
  if ([left, right].some((each) => isPlaceholderHost(each.host) || !isValidLine(each))) return false;
  if (left.isObserver !== right.isObserver || left.ports.join() !== right.ports.join()) return true;
  // A name and an address may be the same host, and a reference with `localhost` may mean any host.
  const areComparable = isAddress(left.host) === isAddress(right.host) && isReachable(right.host);
  return areComparable && !isSameHost(left.host, right.host);
}
