// Finds the ensembles of an imported cluster, both managed and external.
import { splitZkUrl } from "../../../compiler/catalog/zk-url.ts";
import { compareNames } from "../../../compiler/link/names/collapse-ranges.ts";
import type { HostName } from "../../records/compare-values.ts";
import { groupBy, type Group } from "../../../support/group-by.ts";
import { isLocalOn, isReachableFrom, withoutPort, zkServersIn } from "../nodes/host-names.ts";
import type { ImportedNode } from "../nodes/imported-node.ts";
import {
  byInstance,
  membersOfKind,
  type ExternalEnsemble,
  type ImportedMember,
  type ImportedRole,
} from "./imported-role.ts";
import type { KnownHost } from "../nodes/known-hosts.ts";
import { serversIn } from "./server-ids.ts";

/** For each instance, the ensemble that the masters use comes first. */
export function findEnsembles(members: readonly ImportedMember[], hostName: HostName): readonly ImportedRole[] {
  const used = new Set(membersOfKind(members, "masters").flatMap(({ daemon }) => zkServersIn(daemon).map(hostName)));
  const isUsed = ({ hosts }: ServerGroup): boolean => !hosts.isDisjointFrom(used);
  return byInstance(membersOfKind(members, "ensemble")).flatMap((servers) => {
    const groups = groupServers(servers, hostName);
    const ensembles: ImportedRole[] = [];
    for (const { members: groupMembers } of [...groups.filter(isUsed), ...groups.filter((group) => !isUsed(group))]) {
      ensembles.push({
        kind: "ensemble",
        name: ensembleName(groupMembers[0], ensembles),
        members: groupMembers,
        ...serversOf(groupMembers, hostName),
      });
    }
    return ensembles;
  });
}

interface ServerGroup {
  /** The members' nodes, and every host in their server lists. */
  readonly hosts: Set<string>;
  readonly members: Group<ImportedMember>;
}

/** Groups the servers that list one another. */
function groupServers(members: readonly ImportedMember[], hostName: HostName): readonly ServerGroup[] {
  const groups: ServerGroup[] = [];
  for (const member of members) {
    const listed = serversIn(member.daemon.options).filter(({ host }) => isReachableFrom(member.node, host));
    const hosts = [member.node.name, ...listed.map(({ host }) => hostName(host))];
    const group = groups.find((each) => hosts.some((host) => each.hosts.has(host)));
    if (group === undefined) {
      groups.push({ hosts: new Set(hosts), members: [member] });
      continue;
    }
    group.members.push(member);
    for (const host of hosts) group.hosts.add(host);
  }
  return groups;
}

function serversOf(
  members: readonly ImportedMember[],
  hostName: HostName,
): Pick<ImportedRole, "servers" | "observers"> {
  const ids = new Map<string, number>();
  const observers = new Set<string>();
  for (const { node, daemon } of members) {
    for (const { id, host, role } of serversIn(daemon.options)) {
      const isItself = id === daemon.id;
      const name = isItself ? node.name : hostName(host);
      if (!isItself && !isReachableFrom(node, host)) continue;
      ids.set(name, id);
      if (role === "observer") observers.add(name);
    }
  }
  // A server's own ID takes precedence over the ID that its peers list for it.
  for (const [position, { node, daemon }] of members.entries()) {
    ids.set(node.name, daemon.id ?? ids.get(node.name) ?? position + 1);
  }
  const inOrder = [...ids].sort(([left, leftId], [right, rightId]) => leftId - rightId || compareNames(left, right));
  return { servers: new Map(inOrder), observers: [...observers] };
}

function ensembleName({ node, daemon }: ImportedMember, earlier: readonly ImportedRole[]): string {
  if (daemon.instance !== undefined) return daemon.instance;
  const inArchives = daemon.backup?.ensemble ?? "";
  if (/^[a-z][\w-]*$/i.test(inArchives) && earlier.every(({ name }) => name !== inArchives)) return inArchives;
  if (earlier.length === 0) return "main";
  // The nodes `kafka[1..3]` form the ensemble `kafka`.
  const family = node.name.replace(/[\d-]+$/, "");
  const isDescriptive = /^[a-z][a-z-]{2,}$/i.test(family) && earlier.every(({ name }) => name !== family);
  return isDescriptive ? family : `ensemble${earlier.length + 1}`;
}

/** Finds the ensembles that masters, agents and frameworks use, but none of whose servers were imported. */
export function externalEnsembles(
  members: readonly ImportedMember[],
  managedEnsembles: readonly ImportedRole[],
  hostName: HostName,
): readonly ExternalEnsemble[] {
  const uses: { readonly node: ImportedNode; readonly servers: readonly string[] }[] = [];
  for (const { node, daemon } of members) {
    for (const option of ["zk", "master"]) {
      const servers = splitZkUrl(daemon.options.get(option)?.text)?.servers ?? [];
      const isOwn = servers.some((server) => isOwnServer(server, managedEnsembles, hostName));
      if (servers.length > 0 && !isOwn) uses.push({ node, servers });
    }
  }
  return [...groupBy(uses, ({ servers }) => servers.join()).values()].map((users, index) => {
    const [{ servers }] = users;
    const isLocal = users.every(({ node }) => servers.every((server) => isLocalOn(node, withoutPort(server))));
    const aliased = isLocal
      ? managedEnsembles.find((ensemble) => users.every(({ node }) => ensemble.servers.has(node.name)))
      : undefined;
    const number = index === 0 ? "" : String(index + 1);
    if (aliased !== undefined) return { name: `local${number}`, servers, aliasOf: aliased.name };
    return {
      name: index === 0 && managedEnsembles.length === 0 ? "main" : `external${number}`,
      servers,
      aliasOf: undefined,
    };
  });
}

/** Resolves `localhost` to a node if it refers to an ensemble with a single server. */
export function localServers(
  external: readonly ExternalEnsemble[],
  managedEnsembles: readonly ImportedRole[],
): readonly KnownHost[] {
  const hosts: KnownHost[] = [];
  for (const { servers, aliasOf } of external) {
    const [only, ...others] = managedEnsembles.find(({ name }) => name === aliasOf)?.servers.keys() ?? [];
    if (only === undefined || others.length > 0) continue;
    for (const server of servers) hosts.push([withoutPort(server), only]);
  }
  return hosts;
}

/** Whether all of the ensemble's servers resolve to nodes of the imported cluster. */
export function isOwnEnsemble(
  { servers }: ExternalEnsemble,
  managedEnsembles: readonly ImportedRole[],
  hostName: HostName,
): boolean {
  return servers.every((server) => isOwnServer(server, managedEnsembles, hostName));
}

function isOwnServer(server: string, managedEnsembles: readonly ImportedRole[], hostName: HostName): boolean {
  const name = hostName(withoutPort(server));
  return managedEnsembles.some(({ servers }) => servers.has(name));
}
