// Looks up a cluster's nodes, services and ensembles in the previous state.
import { memoize } from "../../../support/memoize.ts";
import type { Cluster, Ensemble, Member, Node } from "../../model/cluster.ts";
import { layoutOf } from "../../model/layout-of.ts";
import { normalizePath } from "../../model/state-directories.ts";
import type { ClusterRecord, NodeRecord, RecordValue, ServiceRecord } from "../../record/record.ts";
import { impliedValue, isServerList, isUnknownText, optionValue, printRecordValue } from "../../record/value.ts";

/** Indexes nodes by name and also by address, because a host keeps its address when its node is renamed. */
const lookup = memoize(({ nodes }: ClusterRecord) => ({
  byName: new Map(nodes.map((node) => [node.name, node])),
  byAddress: new Map(nodes.map((node) => [node.address, node])),
}));

export function previousNode({ name, address }: Node, previous: ClusterRecord): NodeRecord | undefined {
  const { byName, byAddress } = lookup(previous);
  return (address && byAddress.get(address.text)) ?? byName.get(name);
}

/**
 * The previous record of the service: the one with the same state location or, if the state moved, the same name.
 * Undefined if the service is new on its node.
 */
export function previousService(member: Member, previous: ClusterRecord): ServiceRecord | undefined {
  const { target, instance } = member.role;
  const all = previousNode(member.node, previous)?.services.filter(({ program }) => program === target.name) ?? [];
  const hasName = ({ name }: ServiceRecord): boolean => name === layoutOf(member)?.service.name;
  if (instance === undefined && all.length === 1) return all[0];
  // Several records match if their state locations are unknown.
  const withState = all.filter((before) => movedState(member, before) === undefined);
  return withState.find(hasName) ?? withState[0] ?? all.find(hasName);
}

/** The previous value of an option, including its default. */
export function previousValue(
  before: ServiceRecord,
  { role, version }: Member,
  option: string,
): RecordValue | undefined {
  return before.options[option] ?? impliedValue(role.target, before.release ?? version, option);
}

/** The first option whose state location changed, with the old location. Undefined if no state moved. */
export function movedState(member: Member, before: ServiceRecord) {
  const { stateDirectories, statePaths, rollout } = member.role.target;
  for (const option of [...stateDirectories, ...statePaths]) {
    // Some state, such as ZooKeeper's transaction log, has its own directory only if the option is set.
    const instead = rollout.data?.[option]?.unset ?? option;
    if (member.invalidOptions.has(option) || member.invalidOptions.has(instead)) continue;
    const from = previousValue(before, member, option) ?? previousValue(before, member, instead);
    const to = optionValue(member, option) ?? optionValue(member, instead);
    if (from === undefined || from === to || isUnknownText(from) || isUnknownText(to)) continue;
    const location = locationOf(from);
    if (to === undefined || location !== locationOf(to)) return { option, from: location };
  }
  return undefined;
}

/** A directory, or a path in ZooKeeper. */
function locationOf(value: RecordValue): string {
  const path = isServerList(value) ? (value.path ?? "/") : value;
  return normalizePath(printRecordValue(path));
}

/** The previous IDs of the ensemble's servers, even if the ensemble or its nodes were renamed. */
export function previousIds(
  { name, target }: Ensemble,
  { nodes, ensembles }: Cluster,
  previous: ClusterRecord,
): ReadonlyMap<string, number> {
  const all = previous.nodes.flatMap((node) =>
    node.services.flatMap(({ program, role, id }) =>
      program === target.name && id !== undefined ? [{ node: node.name, ensemble: role, id }] : [],
    ),
  );
  const present = new Set<string | undefined>(ensembles.map((each) => each.name));
  const isKnown = all.some(({ ensemble }) => ensemble === name);
  const own = all.filter(({ ensemble }) => (isKnown ? ensemble === name : !present.has(ensemble)));
  // IDs from several ensembles would be ambiguous.
  if (new Set(own.map(({ ensemble }) => ensemble)).size > 1) return new Map();
  const names = findCurrentNames(nodes, previous);
  // The ID of a host that has left remains taken, but its name may now belong to a different host.
  return new Map(own.map(({ node, id }) => [names.get(node) ?? `former ${node}`, id]));
}

/** By previous name. If addresses have shifted among the names, a host is the node that has its address now. */
function findCurrentNames(nodes: readonly Node[], previous: ClusterRecord): ReadonlyMap<string, string> {
  const names = new Map<string, string>();
  for (const node of nodes) {
    const before = previousNode(node, previous);
    if (before === undefined) continue;
    const hasSameAddress = node.address !== undefined && before.address === node.address.text;
    if (hasSameAddress || !names.has(before.name)) names.set(before.name, node.name);
  }
  return names;
}
