// Infers a leader that serves no clients, as in ZooKeeper with `leaderServes = no`, from the responses of the other servers.
import { groupBy } from "../../../support/group-by.ts";
import type { Role } from "../../../compiler/model/cluster.ts";
import { healthOf } from "../../../compiler/model/health.ts";
import { findRunningMembers } from "./running-members.ts";
import type { LiveService } from "../probe/service.ts";
import { hasUnknownRole, type ServiceStatus } from "../status.ts";

/** Whether the service could be the leader, although it responds like a server that is starting. */
export function mayLeadSilently({ service, probe }: ServiceStatus): boolean {
  return probe.state === "starting" && !probe.isStandalone && hasSilentLeader(service);
}

/** Whether the cluster file or the deployed settings keep the leader from serving clients. */
export function hasSilentLeader({ member, deployed = member }: LiveService): boolean {
  return [member, deployed].some((each) => healthOf(each)?.leads_port !== undefined);
}

export function withSilentLeaders(services: readonly ServiceStatus[]): readonly ServiceStatus[] {
  const byRole = groupBy(services, ({ service }) => service.member.role);
  const leaders = new Set([...byRole].map(([role, members]) => silentLeader(role, members)));
  return services.map((status) => {
    if (!leaders.has(status)) return status;
    return { ...status, probe: { ...status.probe, state: "working", why: "", leads: true, withholdsSettings: true } };
  });
}

/** Healthy followers imply a leader. If exactly one other server is running, that server is the leader. */
function silentLeader(role: Role, members: readonly ServiceStatus[]): ServiceStatus | undefined {
  const wereAllProbed = members.length === role.members.length;
  const hasFollowers = members.some(({ probe }) => probe.state === "working");
  if (!wereAllProbed || !hasFollowers || members.some(({ probe }) => probe.leads)) return undefined;
  if (members.some(hasUnknownRole)) return undefined;
  const silent = members.filter(mayLeadSilently);
  return silent.length === 1 && findRunningMembers(role, members).unlisted === 0 ? silent[0] : undefined;
}
