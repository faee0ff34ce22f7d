// Finds the members that would get the service or the state of a different role.
//
// The first role that runs a daemon on a node gets the package's service, and has no `instance`. Later ones get services that are
// named after them. So if `ensemble kafka` is inserted before `ensemble main`, each member of `kafka` has a takeover with
// `takesService`, whose `taken` is main's previous service, and whose `owner` is main's member.
//
// `takenStates(member, service)` lists the member's directories and ZooKeeper paths in which that previous service had its state.
// For another role's service, the member takes them over. For its own, it keeps them.
import { memoize } from "../../../support/memoize.ts";
import { membersOf, membersOn, type Cluster, type Member, type Role } from "../../model/cluster.ts";
import { stateDirectoriesOf } from "../../model/state-directories.ts";
import type { ClusterRecord, RecordValue, ServiceRecord } from "../../record/record.ts";
import { isServerList, optionValue } from "../../record/value.ts";
import { movedStates, previousService, previousServices, takenStates, type StateLocation } from "./previous.ts";

export interface Takeover {
  /** The member that would get the service, the state, or both. */
  readonly member: Member;
  /** Its own previous service. Undefined if it is new on the node. */
  readonly own: ServiceRecord | undefined;
  /** The previous service of the other role. */
  readonly taken: ServiceRecord;
  /** The other role's member. Undefined if that role has left the node. */
  readonly owner: Member | undefined;
  readonly takesService: boolean;
  readonly state: StateLocation | undefined;
}

/** `previous` must have the current names of the roles, so that a rename is no takeover. */
export function findTakeovers(cluster: Cluster, previous: ClusterRecord): readonly Takeover[] {
  return cachedTakeovers(cluster)(previous);
}

/** `service-reassigned` and `state-moved` both need the takeovers. */
const cachedTakeovers = memoize((cluster: Cluster) =>
  memoize((previous: ClusterRecord) => listTakeovers(cluster, previous)),
);

function listTakeovers(cluster: Cluster, previous: ClusterRecord): readonly Takeover[] {
  const takeovers: Takeover[] = [];
  for (const member of membersOf(cluster.roles)) {
    const neighbors = membersOn(cluster, member.node);
    takeovers.push(...fromSameDaemon(member, neighbors, previous), ...fromOtherDaemons(member, neighbors, previous));
  }
  return [...takeovers, ...fromOtherNodes(cluster, previous, new Set(takeovers.map(({ member }) => member.role)))];
}

function fromSameDaemon(member: Member, neighbors: readonly Member[], previous: ClusterRecord): readonly Takeover[] {
  const own = previousService(member, previous);
  const takeovers: Takeover[] = [];
  for (const taken of previousServices(member, previous)) {
    if (taken === own) continue;
    const owner = neighbors.find((each) => previousService(each, previous) === taken);
    const takesService = taken.instance === member.role.instance;
    // A location that the owner keeps isn't taken from it. Either both roles now use it, which is a clash and not a takeover, or
    // they have the same path in different ensembles, which is harmless.
    const kept = owner === undefined ? [] : takenStates(owner, taken).map(({ location }) => location);
    const state = takenStates(member, taken).find(({ location }) => !kept.includes(location));
    if (takesService || state !== undefined) takeovers.push({ member, own, taken, owner, takesService, state });
  }
  return takeovers;
}

/**
 * Different daemons store different files, and a master and an agent even share /var/lib/mesos by default. So only a directory
 * counts that the member didn't have, and whose data its owner still has to move out.
 */
function fromOtherDaemons(member: Member, neighbors: readonly Member[], previous: ClusterRecord): readonly Takeover[] {
  const takeovers: Takeover[] = [];
  for (const owner of neighbors.filter(({ role }) => role.target !== member.role.target)) {
    const [own, taken] = [previousService(member, previous), previousService(owner, previous)];
    if (taken === undefined) continue;
    const vacated = movedStates(owner, taken).map(({ from }) => from);
    const kept = own === undefined ? [] : takenStates(member, own).map(({ location }) => location);
    const directory = stateDirectoriesOf(member).find(({ base }) => vacated.includes(base) && !kept.includes(base));
    if (directory === undefined) continue;
    const state = { option: directory.option, location: directory.base };
    takeovers.push({ member, own, taken, owner, takesService: false, state });
  }
  return takeovers;
}

/** A framework's state is a path in ZooKeeper, so a framework on any node can take it when its owner moves to another path. */
function fromOtherNodes(
  { frameworks }: Cluster,
  previous: ClusterRecord,
  reported: ReadonlySet<Role>,
): readonly Takeover[] {
  // All members of a framework have the same path, or `zk-mismatch` reports them.
  const members = frameworks.flatMap(
    (role) => role.members.find((each) => previousService(each, previous)) ?? role.members[0] ?? [],
  );
  const takeovers: Takeover[] = [];
  for (const owner of members) {
    const taken = previousService(owner, previous);
    if (taken === undefined || movedStates(owner, taken).length === 0) continue;
    for (const member of members.filter(({ role }) => role.target === owner.role.target && !reported.has(role))) {
      const own = previousService(member, previous);
      // A member that stays at its own previous path takes nothing over, even if the owner had the same path.
      const hasMoved = own === undefined || movedStates(member, own).length > 0;
      const state = takenStates(member, taken).find(({ option }) => member.role.target.statePaths.includes(option));
      if (member !== owner && hasMoved && state !== undefined && mayShareEnsemble(member, owner, taken))
        takeovers.push({ member, own, taken, owner, takesService: false, state });
    }
  }
  return takeovers;
}

/** Whether the member uses a ZooKeeper server of the owner. The owner's new servers count too, because addresses can change. */
function mayShareEnsemble(member: Member, owner: Member, taken: ServiceRecord): boolean {
  const serversIn = (valueOf: (option: string) => RecordValue | undefined): readonly string[] =>
    [...member.role.target.options.values()].flatMap(({ name, type }) => {
      const value = type === "zk" || type === "zk-hosts" ? valueOf(name) : undefined;
      return isServerList(value) ? value.servers : [];
    });
  // An unused option has a default such as localhost:2181.
  const serversOf = (each: Member): readonly string[] =>
    serversIn((option) => (each.settings.has(option) ? optionValue(each, option) : undefined));
  const [own, current] = [serversOf(member), serversOf(owner)];
  const former = serversIn((option) => taken.options[option]);
  const isKnown = own.length > 0 && former.length > 0;
  return !isKnown || own.some((server) => former.includes(server) || current.includes(server));
}
