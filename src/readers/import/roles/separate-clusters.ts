// Detects independent Mesos clusters among the imported hosts. A cluster file describes only one.
import { groupBy } from "../../../support/group-by.ts";
import type { ImportedDaemon, ImportedNode } from "../nodes/imported-node.ts";
import { membersOfKind, type ImportedMember } from "./imported-role.ts";
import type { ImportedCluster } from "./infer-roles.ts";
import { createLocator, groupByLocation, type Locator } from "./locations.ts";

export interface SeparatedClusters {
  /** The nodes without the daemons of the other clusters. */
  readonly nodes: readonly ImportedNode[];
  /** The names of each other cluster's nodes. */
  readonly others: readonly (readonly string[])[];
}

/** Keeps the cluster with the most masters. Returns undefined if there is only one. `nodes` are the nodes as they were read. */
export function separateClusters(
  { roles, hostName }: ImportedCluster,
  nodes: readonly ImportedNode[],
): SeparatedClusters | undefined {
  const members = roles.flatMap((role) => role.members);
  const ensembles = roles.filter(({ kind }) => kind === "ensemble");
  const locator = createLocator(ensembles, hostName);
  const masters = membersOfKind(members, "masters");
  if (masters.length < 2) return undefined;

  const groups = groupByLocation(members, (member) => mastersOf(member, locator));
  const [, ...others] = groups.filter(canElectLeader).sort((left, right) => countMasters(right) - countMasters(left));
  if (others.length === 0) return undefined;

  const leaving = new Set(others.flat());
  const ensemblesOf = (users: readonly ImportedMember[]): ReadonlySet<string> =>
    new Set(users.flatMap((user) => locator.hostsOf(user)));
  const stillUsed = ensemblesOf(members.filter((member) => !leaving.has(member)));
  const clusters = others.map((group) => {
    const used = ensemblesOf(group);
    const droppedEnsembles = ensembles.filter(
      (role) => used.has(locator.nameOf(role)) && !stillUsed.has(locator.nameOf(role)),
    );
    return [...droppedEnsembles.flatMap((role) => role.members), ...group];
  });

  const removed = new Set(clusters.flat().map(({ node, daemon }) => keyOf(node, daemon)));
  const remaining = nodes.flatMap((node) => {
    const daemons = node.daemons.filter((daemon) => !removed.has(keyOf(node, daemon)));
    return daemons.length === 0 && node.daemons.length > 0 ? [] : [{ ...node, daemons }];
  });
  return {
    nodes: remaining,
    others: clusters.map((clusterMembers) => [...groupBy(clusterMembers, ({ node }) => node.name).keys()]),
  };
}

function keyOf(node: ImportedNode, { target, instance }: ImportedDaemon): string {
  return JSON.stringify([node.name, target.name, instance]);
}

/** The places at which a daemon finds its masters. A master can also be found at its own host. */
function mastersOf(member: ImportedMember, locator: Locator): readonly string[] {
  const { node, daemon } = member;
  if (daemon.target.role === "masters") return [node.name, ...locator.placesOf(member, "zk")];
  const option = Object.keys(daemon.target.derived).find((name) => {
    const derivation = daemon.target.derived[name];
    return (typeof derivation === "object" && "from" in derivation ? derivation.from : derivation) === "masters-zk";
  });
  return option === undefined ? [] : locator.placesOf(member, option);
}

function countMasters(group: readonly ImportedMember[]): number {
  return membersOfKind(group, "masters").length;
}

/** Masters that are fewer than their quorum are a misconfigured or incomplete part of a cluster. */
function canElectLeader(group: readonly ImportedMember[]): boolean {
  const masters = membersOfKind(group, "masters");
  return masters.some(({ daemon: { options } }) => Number(options.get("quorum")?.text ?? 1) <= masters.length);
}
