// The groups of a cluster with their members, for the executor and the inventory.
import { servicesOn } from "../../compiler/generate/node-drafts.ts";
import type { CheckedCluster, Member, Role } from "../../compiler/model/cluster.ts";
import type { DaemonTarget } from "../../compiler/targets/target.ts";
import { groupBy } from "../../support/group-by.ts";
import { protectedGroups, takesBackups } from "../plan/steps/backup-steps.ts";
import { dependentsOf } from "../plan/steps/dependents.ts";
import { downtimeLimits, type DowntimeLimits } from "../plan/steps/downtime.ts";
import { byStartOrder, groupOf } from "../plan/groups.ts";
import type { Dependent } from "../plan/steps/step.ts";

export interface ServiceGroup {
  /** The result of `groupOf`. */
  readonly id: string;
  /** The name of the inventory group. */
  readonly name: string;
  readonly service: string;
  readonly role: Role;
  readonly target: DaemonTarget;
  readonly members: readonly Member[];
  readonly dependents: readonly Dependent[];
  /** The members that have a backup script. */
  readonly backedUp: readonly Member[];
  /** For an ensemble: see `protectedGroups`. */
  readonly protects: readonly string[];
  /** The limits of the whole cluster, according to its new timeouts. */
  readonly downtime: DowntimeLimits;
}

/** In start order. */
export function serviceGroups(cluster: CheckedCluster): readonly ServiceGroup[] {
  const running = cluster.nodes.flatMap((node) => servicesOn(cluster, node));
  const downtime = downtimeLimits(cluster);
  const groups: ServiceGroup[] = [];
  for (const [role, ofRole] of groupBy(running, ({ member }) => member.role)) {
    for (const [service, own] of groupBy(ofRole, (each) => each.service.name)) {
      const isShared = running.some((each) => each.service.name === service && each.member.role !== role);
      const members = own.map(({ member }) => member);
      const backedUp = members.filter((member) => takesBackups(member, cluster));
      groups.push({
        id: groupOf({ role: role.name, name: service }),
        name: groupName(isShared ? `${service}-${role.name}` : service),
        service,
        role,
        target: role.target,
        members,
        backedUp,
        protects: role.kind === "ensemble" && backedUp.length > 0 ? protectedGroups(role, cluster) : [],
        dependents: dependentsOf(role, cluster),
        downtime,
      });
    }
  }
  return groups.sort(byStartOrder);
}

/** Ansible doesn't allow hyphens in group names. */
export function groupName(name: string): string {
  return name.replaceAll("_", "__").replace(/\W/g, "_");
}
