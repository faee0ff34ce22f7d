// Groups the services of a cluster by their role and their name, for the executor and the inventory.
//
// `masters on m[1..3]` gives one group, with the `id` "masters mesos-master", the `name` "mesos_master", the `service`
// "mesos-master", and three members.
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
  /** The names of the role and of the service: `main zookeeper`. */
  readonly id: string;
  /** The name of the inventory group. */
  readonly name: string;
  readonly service: string;
  readonly role: Role;
  readonly target: DaemonTarget;
  readonly members: readonly Member[];
  /** The roles that a restart of this group can interrupt, such as a framework that exits when it loses ZooKeeper. */
  readonly dependents: readonly Dependent[];
  /** The members that have a backup script. */
  readonly backedUp: readonly Member[];
  /**
   * The IDs of the groups that keep state in this ensemble, including its own. Their risky changes begin with a backup of the
   * ensemble, so the list is empty without backups, and for other roles.
   */
  readonly protects: readonly string[];
  /** For each role of the cluster: how long it can be down before its tasks are killed, according to the new timeouts. */
  readonly downtime: DowntimeLimits;
}

/** In start order. */
export function serviceGroups(cluster: CheckedCluster): readonly ServiceGroup[] {
  const running = cluster.nodes.flatMap((node) => servicesOn(cluster, node));
  const downtime = downtimeLimits(cluster);
  const groups: ServiceGroup[] = [];
  for (const [role, ofRole] of groupBy(running, ({ member }) => member.role)) {
    for (const [service, ofService] of groupBy(ofRole, (each) => each.service.name)) {
      const isShared = running.some((each) => each.service.name === service && each.member.role !== role);
      const members = ofService.map(({ member }) => member);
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

/** Ansible doesn't allow hyphens in group names. `a-b` becomes `a_b`, and `a_b` becomes `a__b`, so that they stay distinct. */
export function groupName(name: string): string {
  return name.replaceAll("_", "__").replace(/\W/g, "_");
}
