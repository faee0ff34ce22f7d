// Infers a cluster's roles from the daemons on its nodes: the members of each ensemble, and the instances of each framework.
//
// Suppose that z1, z2 and z3 each have a zoo.cfg that lists these three names, but no `myid`, and that z1 also has a Mesos
// master:
//
//     server-ids.ts       finds each node's own line in the server list   the IDs 1, 2 and 3
//     find-ensembles.ts   groups the servers that list one another        ensemble `main` on z1, z2 and z3
//     this file           adds the other daemons' roles                   masters on z1
//
// Before that, colocated-servers.ts and stopped-services.ts drop the daemons that the cluster file won't have. Afterward,
// separate-clusters.ts checks whether the roles belong to one Mesos cluster, by comparing their ZooKeeper paths (locations.ts).
import type { RoleKind } from "../../../compiler/catalog/data-types.ts";
import { splitZkUrl } from "../../../compiler/catalog/zk-url.ts";
import { compareNames } from "../../../compiler/link/names/collapse-ranges.ts";
import type { HostName } from "../../records/compare-values.ts";
import { groupBy } from "../../../support/group-by.ts";
import { externalEnsembles, findEnsembles, isOwnEnsemble, localServers } from "./find-ensembles.ts";
import { withLocalNames } from "../nodes/host-names.ts";
import { certainHosts, hostNameIn, likelyHosts, hostsForComparison } from "../nodes/identify-hosts.ts";
import type { ImportedNode } from "../nodes/imported-node.ts";
import {
  byInstance,
  membersOfKind,
  type ExternalEnsemble,
  type ImportedMember,
  type ImportedRole,
} from "./imported-role.ts";
import type { KnownHost } from "../nodes/known-hosts.ts";
import { createLocator, groupByLocation, type Locator } from "./locations.ts";
import { withBestAddresses, withoutSharedAddresses } from "../nodes/node-addresses.ts";
import { withServerIds, type ServerName } from "./server-ids.ts";

export interface ImportedCluster {
  readonly nodes: readonly ImportedNode[];
  /** Nodes that are listed as ZooKeeper servers, but whose files weren't provided. */
  readonly absent: ReadonlySet<string>;
  /** ZooKeeper servers whose IDs had to be assumed. */
  readonly assumedIds: readonly string[];
  /** Host names that are assumed to refer to ZooKeeper servers. */
  readonly assumedHosts: readonly KnownHost[];
  /** Names for a ZooKeeper server that differ from the name that most nodes use. */
  readonly differingNames: readonly ServerName[];
  readonly roles: readonly ImportedRole[];
  readonly external: readonly ExternalEnsemble[];
  /** The nodes of each independent Mesos cluster that was left out. */
  readonly otherClusters: readonly (readonly string[])[];
  /** Resolves a host name or address to a node's name. Returns the host unchanged if no node matches. */
  readonly hostName: HostName;
}

/**
 * Host resolution and ensemble membership depend on each other. The certain matches determine which servers form an ensemble,
 * and the ensembles then suggest which nodes the remaining hosts refer to.
 */
export function inferRoles(given: readonly ImportedNode[]): ImportedCluster {
  const sorted = given.toSorted((left, right) => compareNames(left.name, right.name));
  const { nodes, assumedIds, serverNames } = withServerIds(withLocalNames(withoutSharedAddresses(sorted)));
  const members = nodes.flatMap((node) => node.daemons.map((daemon) => ({ node, daemon })));

  const certain = certainHosts(nodes, members, serverNames);
  const ensembles = findEnsembles(members, hostNameIn(certain.known.nodes));
  const likely = likelyHosts(certain.known, members, ensembles);
  const external = externalEnsembles(members, ensembles, hostNameIn(likely.hosts));
  const hosts = hostsForComparison(likely.hosts, localServers(external, ensembles), certain.differing);
  const hostName = hostNameIn(hosts);

  const locator = createLocator(ensembles, hostName);
  const roles = [
    ...ensembles,
    ...rolesOfKind(members, "masters"),
    ...rolesOfKind(members, "agents"),
    ...byInstance(membersOfKind(members, "framework")).flatMap((instanceMembers) =>
      frameworks(instanceMembers, locator),
    ),
  ];
  const allNodes = inOrderOfRoles([...nodes, ...certain.absent], roles);
  return {
    nodes: withBestAddresses(allNodes, hosts, { used: [...serverNames, ...likely.used], suspect: certain.differing }),
    absent: new Set(certain.absent.map(({ name }) => name)),
    assumedIds,
    assumedHosts: likely.assumed,
    differingNames: [...certain.differing, ...likely.unusual],
    roles,
    external: external.filter((ensemble) => !isOwnEnsemble(ensemble, ensembles, hostName)),
    otherClusters: [],
    hostName,
  };
}

function rolesOfKind(members: readonly ImportedMember[], kind: "masters" | "agents"): readonly ImportedRole[] {
  return byInstance(membersOfKind(members, kind)).map((instanceMembers) =>
    roleOf(kind, instanceMembers[0].daemon.instance ?? kind, instanceMembers),
  );
}

/** Instances that store their state at the same ZooKeeper path form one framework. */
function frameworks(members: readonly ImportedMember[], locator: Locator): readonly ImportedRole[] {
  const roles: ImportedRole[] = [];
  const groups = groupByLocation(members, (member) => statePlaces(member, locator)).flatMap((same) => [
    ...groupBy(same, (member) => `${member.daemon.target.name} ${statePath(member)}`).values(),
  ]);
  for (const group of groups) {
    const { target, instance } = group[0].daemon;
    const folder = statePath(group[0])
      .replace(/^.*\//, "")
      .replaceAll(/[^\w-]/g, "");
    const possible = [instance ?? target.name, folder, `${target.name}-${folder}`].filter((each) => /\w$/.test(each));
    const name = possible.find((each) => roles.every((role) => role.name !== each));
    roles.push(roleOf("framework", name ?? `${target.name}${roles.length + 1}`, group));
  }
  return roles;
}

/** Instances without a known location are assumed to belong together. */
function statePlaces(member: ImportedMember, locator: Locator): readonly string[] {
  const places = ["zk", "zk_hosts"].flatMap((option) => locator.placesOf(member, option));
  return (places.length === 0 ? [""] : places).map((place) => `${member.daemon.target.name} ${place}`);
}

function statePath({ daemon: { options } }: ImportedMember): string {
  return splitZkUrl(options.get("zk")?.text)?.path ?? options.get("zk_path")?.text ?? "";
}

function roleOf(kind: RoleKind, name: string, members: readonly ImportedMember[]): ImportedRole {
  return { kind, name, members, servers: new Map(), observers: [] };
}

/** Nodes without a role come last. */
function inOrderOfRoles(nodes: readonly ImportedNode[], roles: readonly ImportedRole[]): readonly ImportedNode[] {
  const byName = new Map(nodes.map((node) => [node.name, node]));
  const names = new Set([...roles.flatMap(nodesOf), ...byName.keys()]);
  return [...names].flatMap((name) => byName.get(name) ?? []);
}

/** The voters of an ensemble come first. */
function nodesOf({ members, servers, observers }: ImportedRole): readonly string[] {
  const names = [...new Set([...servers.keys(), ...members.map(({ node }) => node.name)])].sort(compareNames);
  return [...names.filter((name) => !observers.includes(name)), ...observers];
}
