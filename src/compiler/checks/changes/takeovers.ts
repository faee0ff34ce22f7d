// Finds the members that would get the service or the state of a different role.
//
// The first role that runs a daemon on a node gets the package's service, and has no `instance`. Later ones get services that are
// named after them. So if `ensemble kafka` is inserted before `ensemble main`, each member of `kafka` has a takeover with
// `takesService`, whose `taken` is main's previous service, and whose `owner` is main's member.
//
// `takenDirectories(member, service)` lists the member's directories in which that previous service had its state.
// For another role's service, the member takes them over. For its own, it keeps them.
import { memoize } from "../../../support/memoize.ts";
import { membersOf, membersOn, type Cluster, type Member, type Role } from "../../model/cluster.ts";
import { stateDirectoriesOf } from "../../model/state-directories.ts";
import type { ClusterRecord, ServiceRecord } from "../../record/record.ts";
import { foundZkState, movedZkState, predecessorOf } from "./framework-state.ts";
import {
  movedDirectories,
  previousService,
  previousServices,
  takenDirectories,
  type StateLocation,
} from "./previous.ts";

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
    // A framework that has left the node has left nothing behind, so a newcomer can have its service.
    if (owner === undefined && own === undefined && member.role.target.stateDirectories.length === 0) continue;
    // A directory that the owner keeps isn't taken from it. Both roles now use it, which is a clash and not a takeover.
    const kept = owner === undefined ? [] : takenDirectories(owner, taken).map(({ location }) => location);
    const state = takenDirectories(member, taken).find(({ location }) => !kept.includes(location));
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
    const vacated = movedDirectories(owner, taken).map(({ from }) => from);
    const kept = own === undefined ? [] : takenDirectories(member, own).map(({ location }) => location);
    const directory = stateDirectoriesOf(member).find(({ base }) => vacated.includes(base) && !kept.includes(base));
    if (directory === undefined) continue;
    const state = { option: directory.option, location: directory.base };
    takeovers.push({ member, own, taken, owner, takesService: false, state });
  }
  return takeovers;
}

/** A framework's state is in ZooKeeper, so a framework on any node can take it when its owner moves elsewhere. */
function fromOtherNodes(cluster: Cluster, previous: ClusterRecord, reported: ReadonlySet<Role>): readonly Takeover[] {
  // All members of a framework have the same URL, or `zk-mismatch` reports them.
  const members = cluster.frameworks.flatMap(
    (role) => role.members.find((each) => predecessorOf(each, previous)) ?? role.members[0] ?? [],
  );
  const takeovers: Takeover[] = [];
  for (const owner of members) {
    const taken = predecessorOf(owner, previous);
    // If the owner stays, both roles would use the path, which is a clash and not a takeover.
    if (taken === undefined || movedZkState(owner, taken, cluster, previous) === undefined) continue;
    for (const member of members.filter(({ role }) => role.target === owner.role.target && !reported.has(role))) {
      const own = predecessorOf(member, previous);
      // A member that stays at its own previous path takes nothing over, even if the owner had the same path.
      const hasMoved = own === undefined || movedZkState(member, own, cluster, previous) !== undefined;
      const found = foundZkState(member, taken, cluster, previous);
      if (member === owner || !hasMoved || found === undefined) continue;
      const state = { option: found.option, location: found.from };
      takeovers.push({ member, own, taken, owner, takesService: false, state });
    }
  }
  return takeovers;
}
