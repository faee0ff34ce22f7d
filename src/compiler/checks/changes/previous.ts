// Looks up a cluster's nodes, services and ensembles in the previous state.
import type { Cluster, Ensemble, Member, Node } from "../../model/cluster.ts";
import { portsOf } from "../../model/network/ports.ts";
import { normalizePath } from "../../model/state-directories.ts";
import type { ClusterRecord, NodeRecord, RecordValue, ServiceRecord } from "../../record/record.ts";
import { findNamesake, findSameHost } from "../../record/same-host.ts";
import { impliedValue, isUnknownText, optionValue, printRecordValue } from "../../record/value.ts";

/** Undefined for a new host, even if it replaces one with the same name. */
export function previousNode({ name, address }: Node, previous: ClusterRecord): NodeRecord | undefined {
  return findSameHost(previous.nodes, name, address?.text);
}

/** The previous services of the member's daemon on its node, whichever role they had. */
export function previousServices({ node, role }: Member, previous: ClusterRecord): readonly ServiceRecord[] {
  return previousNode(node, previous)?.services.filter(({ program }) => program === role.target.name) ?? [];
}

/** Undefined if the member's role is new on its node. renamed-roles.ts has given the records the roles' current names. */
export function previousService(member: Member, previous: ClusterRecord): ServiceRecord | undefined {
  return previousServices(member, previous).find(({ role }) => role === member.role.name);
}

/** The previous value of an option, including its default. */
export function previousValue(
  before: ServiceRecord,
  { role, version }: Member,
  option: string,
): RecordValue | undefined {
  return before.options[option] ?? impliedValue(role.target, before.release ?? version, option);
}

/** Whether the member's main port differs from that of the service. Undefined if either port is unknown. */
export function hasOtherPort(member: Member, before: ServiceRecord): boolean | undefined {
  const [main] = portsOf(member);
  if (main === undefined) return undefined;
  const port = previousValue(before, member, main.key) ?? main.facts.fallback?.toString();
  return typeof port === "string" ? Number(port) !== main.port : undefined;
}

/** The directory or the path in ZooKeeper in which an option keeps state. */
export interface StateLocation {
  readonly option: string;
  readonly location: string;
}

interface StateMove {
  readonly option: string;
  /** The old directory. */
  readonly from: string;
}

/** A directory that is unknown before or after the change doesn't count as moved. */
export function movedDirectories(member: Member, before: ServiceRecord): readonly StateMove[] {
  const moves: StateMove[] = [];
  for (const { option, from, to } of compareState(member, before)) {
    if (from === undefined || from === to || isUnknownText(from) || isUnknownText(to)) continue;
    if (to === undefined || locationOf(from) !== locationOf(to)) moves.push({ option, from: locationOf(from) });
  }
  return moves;
}

/** The directories of the member in which the service, which runs the same daemon, kept any of its state. */
export function takenDirectories(member: Member, service: ServiceRecord): readonly StateLocation[] {
  const values = compareState(member, service);
  const used = values.flatMap(({ from }) => (from === undefined || isUnknownText(from) ? [] : locationOf(from)));
  return values.flatMap(({ option, to }) => {
    const location = to === undefined || isUnknownText(to) ? undefined : locationOf(to);
    return location !== undefined && used.includes(location) ? { option, location } : [];
  });
}

/** The old and the new value of each valid option for a state directory. */
function compareState(member: Member, before: ServiceRecord) {
  const { stateDirectories, rollout } = member.role.target;
  return stateDirectories.flatMap((option) => {
    // Some state, such as ZooKeeper's transaction log, has its own directory only if the option is set.
    const instead = rollout.data?.[option]?.unset ?? option;
    if (member.invalidOptions.has(option) || member.invalidOptions.has(instead)) return [];
    const from = previousValue(before, member, option) ?? previousValue(before, member, instead);
    return { option, from, to: optionValue(member, option) ?? optionValue(member, instead) };
  });
}

function locationOf(value: RecordValue): string {
  return normalizePath(printRecordValue(value));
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

/**
 * By previous name. If addresses have shifted among the names, a host is the node that has its address now. A replaced server
 * inherits the ID of its namesake, because the other servers identify it by that ID, and its host may only have a new address.
 */
function findCurrentNames(nodes: readonly Node[], previous: ClusterRecord): ReadonlyMap<string, string> {
  const names = new Map<string, string>();
  for (const node of nodes) {
    const before = previousNode(node, previous) ?? findNamesake(previous.nodes, node.name);
    if (before === undefined) continue;
    const hasSameAddress = node.address !== undefined && before.address === node.address.text;
    if (hasSameAddress || !names.has(before.name)) names.set(before.name, node.name);
  }
  return names;
}
