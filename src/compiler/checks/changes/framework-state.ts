// Compares where a framework keeps its state in ZooKeeper with the previous state.
//
// That state belongs to the role, whichever nodes run it. `framework marathon` that moves from z1 to s1 still has its apps, unless
// its ensemble or its path changes.
import { groupBy } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";
import { derivationOf } from "../../model/clients/zk-uses.ts";
import type { Cluster, Member, Role } from "../../model/cluster.ts";
import { normalizePath } from "../../model/state-directories.ts";
import type { ClusterRecord, RecordValue, ServiceRecord } from "../../record/record.ts";
import { isServerList, isUnknownText, optionValue, printRecordValue } from "../../record/value.ts";
import { keepsEnsemble, type ClientList } from "./ensemble-moves.ts";
import { movedDirectories, previousService, previousValue } from "./previous.ts";

export interface ZkMove {
  /** The option that changed. */
  readonly option: string;
  /** The old path. */
  readonly from: string;
  /** The old servers, if the ensemble changed. */
  readonly fromServers?: ClientList;
  /** The old servers, if only the path of a URL changed. */
  readonly keptServers?: ClientList;
}

interface PlacedService {
  readonly service: ServiceRecord;
  readonly host: string;
}

interface ZkComparison {
  readonly option: string;
  /** The old path. */
  readonly from: string;
  /** Undefined if the member keeps this state. */
  readonly move: ZkMove | undefined;
}

/**
 * The member's previous service. If a framework has left all of its nodes, one of its earlier services stands in. Undefined if
 * the member is new.
 */
export function predecessorOf(member: Member, previous: ClusterRecord): ServiceRecord | undefined {
  const { role } = member;
  const own = previousService(member, previous);
  if (own !== undefined || role.kind !== "framework" || remainingMembers(role)(previous).length > 0) return own;
  return previousServicesOf(role, previous)[0]?.service;
}

/** The role's previous services on all hosts, including those that it has left. */
export function previousServicesOf({ target, name }: Role, previous: ClusterRecord): readonly PlacedService[] {
  return indexOf(previous).byRole.get(`${target.name} ${name}`) ?? [];
}

/** The predecessor whose state the member starts with. Undefined if the member is new, or if any of its state has moved. */
export function continuedService(member: Member, cluster: Cluster, previous: ClusterRecord): ServiceRecord | undefined {
  const before = predecessorOf(member, previous);
  if (before === undefined || movedDirectories(member, before).length > 0) return undefined;
  return movedZkState(member, before, cluster, previous) === undefined ? before : undefined;
}

/** Undefined if the member keeps the state of the service `before`, or if a location is unknown. */
export function movedZkState(
  member: Member,
  before: ServiceRecord,
  cluster: Cluster,
  previous: ClusterRecord,
): ZkMove | undefined {
  return compareZkState(member, before, cluster, previous).find(({ move }) => move !== undefined)?.move;
}

/** A path at which the member finds the state of the service `before`, which runs the same daemon. */
export function foundZkState(
  member: Member,
  before: ServiceRecord,
  cluster: Cluster,
  previous: ClusterRecord,
): ZkComparison | undefined {
  return compareZkState(member, before, cluster, previous).find(({ move }) => move === undefined);
}

/** Omits the options whose value is invalid or unknown. */
function compareZkState(
  member: Member,
  before: ServiceRecord,
  cluster: Cluster,
  previous: ClusterRecord,
): readonly ZkComparison[] {
  const { role, node, invalidOptions } = member;
  const valuesOf = (option: string): readonly (RecordValue | undefined)[] =>
    invalidOptions.has(option) ? [] : [previousValue(before, member, option), optionValue(member, option)];

  return role.target.statePaths.flatMap((option): ZkComparison[] => {
    const [oldValue, newValue] = valuesOf(option);
    if (oldValue === undefined || isUnknownText(oldValue) || isUnknownText(newValue)) return [];
    const from = pathIn(oldValue);
    const hasOtherPath = newValue === undefined || pathIn(newValue) !== from;

    // Marathon has one URL. Chronos has the servers in a separate option.
    const listOption = isServerList(oldValue) ? option : (serversOption(role) ?? option);
    const [oldList, newList] = valuesOf(listOption);
    if (isServerList(oldList) && isServerList(newList)) {
      const fromServers = { servers: oldList.servers, host: indexOf(previous).hosts.get(before) ?? node.name };
      const isKept = keepsEnsemble(fromServers, { servers: newList.servers, host: node.name }, cluster, previous);
      // If that is unknown, replaced-servers.ts reports the ensemble.
      if (isKept === false)
        return [{ option, from, move: { option: hasOtherPath ? option : listOption, from, fromServers } }];
      if (isKept === true && hasOtherPath && listOption === option)
        return [{ option, from, move: { option, from, keptServers: fromServers } }];
    }
    return [{ option, from, move: hasOtherPath ? { option, from } : undefined }];
  });
}

export function serversOption(role: Role): string | undefined {
  return Object.keys(role.target.derived).find((key) => derivationOf(role, key) === "own-zk-hosts");
}

function pathIn(value: RecordValue): string {
  return normalizePath(printRecordValue(isServerList(value) ? (value.path ?? "/") : value));
}

const remainingMembers = memoize(({ members }: Role) =>
  memoize((previous: ClusterRecord) => members.filter((member) => previousService(member, previous) !== undefined)),
);

const indexOf = memoize(({ nodes }: ClusterRecord) => {
  const all = nodes.flatMap(({ name, address, services, unreached }) =>
    services.map((service) => ({ service, host: address ?? name, unreached })),
  );
  return {
    byRole: groupBy(
      all.filter(({ unreached }) => unreached === undefined),
      ({ service: { program, role } }) => `${program} ${role ?? ""}`,
    ),
    hosts: new Map(all.map(({ service, host }) => [service, host])),
  };
});
