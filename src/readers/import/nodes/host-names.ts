// Helpers for the host names and addresses in daemons' configurations.
import { splitZkUrl } from "../../../compiler/catalog/zk-url.ts";
import { isLoopback, isWildcard } from "../../../compiler/model/network/loopback.ts";
import { groupBy } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";
import type { ImportedDaemon, ImportedNode } from "./imported-node.ts";

/** Whether other hosts can connect to this name. A server can list itself as `0.0.0.0` or `localhost`. */
export function isReachable(host: string): boolean {
  return !isLoopback(host) && !isWildcard(host) && !/^localhost\d*(?:\.|$)/i.test(host);
}

/** Like `isReachable`, for a name in the node's configuration. */
export function isReachableFrom({ localNames }: ImportedNode, host: string): boolean {
  return isReachable(host) && localNames?.has(host.toLowerCase()) !== true;
}

/**
 * Sets `localNames` to the names that several nodes map to a loopback address, as with `127.0.0.1 zookeeper` in each /etc/hosts.
 * Such a name identifies no node. Debian's `127.0.1.1 z1` appears on only one node, so `z1` isn't a local name.
 */
export function withLocalNames(nodes: readonly ImportedNode[]): readonly ImportedNode[] {
  const uses = groupBy(
    nodes.flatMap((node) => [...loopbackNamesOf(node)].filter(isReachable)),
    (name) => name,
  );
  return nodes.map((node) => {
    const shared = [...loopbackNamesOf(node)].filter((name) => (uses.get(name)?.length ?? 0) > 1);
    return shared.length === 0 ? node : { ...node, localNames: new Set(shared) };
  });
}

/** Whether a host in the node's configuration refers to that node, whatever it means on other nodes. */
export function isLocalOn(node: ImportedNode, host: string): boolean {
  return !isReachable(host) || loopbackNamesOf(node).has(host.toLowerCase());
}

/** The names that the node's `/etc/hosts` maps to a loopback address. The first line with a name counts. */
export const loopbackNamesOf = memoize(({ hostsFile = "" }: ImportedNode): ReadonlySet<string> => {
  const names = new Set<string>();
  const lines = hostsFile.toLowerCase().replaceAll(/#.*/g, "");
  // Searching for these lines is faster than parsing a file that lists thousands of hosts.
  for (const { 0: line, index } of lines.matchAll(/^[\t ]*(?:127\.|0\.0\.0\.0\s|::1\s).*/gm)) {
    // A name on an earlier line is already mapped. The substring test below avoids splitting those lines for most names.
    const earlier = lines.slice(0, index);
    for (const name of line.trim().split(/\s+/).slice(1))
      if (!earlier.includes(name) || !earlier.split(/\s+/).includes(name)) names.add(name);
  }
  return names;
});

export function isAddress(host: string): boolean {
  return /^[\d.]+$|:/.test(host);
}

/** Returns `m1` for `m1.example.com`. An address is returned unchanged. */
export function shortName(host: string): string {
  return isAddress(host) ? host : (host.split(".")[0] ?? host);
}

/** Undefined for an address, and for a name that a node can't have, such as one that starts with a digit. */
export function deriveNodeName(host: string): string | undefined {
  const name = shortName(host);
  return /^[a-z][\w-]*$/i.test(name) ? name : undefined;
}

export function withoutPort(server: string): string {
  return server.replace(/:\d+$/, "");
}

/** The hosts in the ZooKeeper URL that a daemon uses to find the masters or to store its state. */
export function zkServersIn({ options }: ImportedDaemon): readonly string[] {
  return splitZkUrl(options.get("zk")?.text ?? options.get("master")?.text)?.servers.map(withoutPort) ?? [];
}

/** Where a daemon finds its peers or its masters. */
export interface Location {
  /** `host:port` */
  readonly servers: readonly string[];
  /** The path in ZooKeeper. Undefined for the address of a master. */
  readonly path: string | undefined;
}

/** Parses a ZooKeeper URL, or a list of `host:port`. */
export function locationIn(text: string | undefined): Location | undefined {
  const url = splitZkUrl(text);
  if (url !== undefined) return { servers: url.servers, path: url.path };
  const servers = (text ?? "").replace(/^master@/, "").split(",");
  return servers.every((server) => /^[\w.:[\]-]+:\d+$/.test(server)) ? { servers, path: undefined } : undefined;
}

/** The ZooKeeper servers and the masters that a daemon connects to. */
export function hostsUsedBy({ target, options }: ImportedDaemon): readonly string[] {
  const servers: string[] = [];
  for (const [name, { text }] of options) {
    const type = target.options.get(name)?.type;
    if (type === "zk" || type === "zk-hosts" || type === "master") servers.push(...(locationIn(text)?.servers ?? []));
  }
  return servers.map((server) => withoutPort(server).replace(/^\[(.*)\]$/, "$1"));
}
