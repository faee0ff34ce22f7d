// Decides which of a daemon's limits on cgroups apply to a member on its host.
import type { CgroupsLimit } from "../targets/target.ts";
import { settingOf, type Member, type Setting } from "./cluster.ts";
import { applies } from "./conditions.ts";

/** Whether the daemon supports the cgroups of its host, with the member's options. */
export function supportsCgroups(member: Member): boolean {
  return !member.role.target.cgroups.some((limit) => isLimited(limit, member));
}

export function isLimited(limit: CgroupsLimit, member: Member): boolean {
  const { cgroups } = member.node;
  if (cgroups === undefined || !limit.on.includes(cgroups)) return false;
  // An option only counts if the member has a setting for it, because the daemon's own default adapts to the host.
  return (limit.when === undefined || settingFor(limit, member) !== undefined) && applies(limit, member);
}

export function settingFor({ when }: CgroupsLimit, member: Member): Setting | undefined {
  return when?.option === undefined ? undefined : settingOf(member, when.option);
}
