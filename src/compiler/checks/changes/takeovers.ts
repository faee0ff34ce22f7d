// Finds the members that would get the service or the state of a different role on their node.
import { membersOn, type Cluster, type Member } from "../../model/cluster.ts";
import type { ClusterRecord, ServiceRecord } from "../../record/record.ts";
import { previousService, previousServices, takenState, type StateLocation } from "./previous.ts";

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
  return cluster.roles.flatMap(({ members }) => members.flatMap((member) => takeoversBy(member, cluster, previous)));
}

function takeoversBy(member: Member, cluster: Cluster, previous: ClusterRecord): readonly Takeover[] {
  const own = previousService(member, previous);
  const takeovers: Takeover[] = [];
  for (const taken of previousServices(member, previous)) {
    if (taken === own) continue;
    const owner = membersOn(cluster, member.node).find((each) => previousService(each, previous) === taken);
    const takesService = taken.instance === member.role.instance;
    // Two frameworks can have the same path in different ensembles.
    const isShared = owner !== undefined && takenState(owner, taken) !== undefined;
    const state = isShared && !takesService ? undefined : takenState(member, taken);
    if (takesService || state !== undefined) takeovers.push({ member, own, taken, owner, takesService, state });
  }
  return takeovers;
}
