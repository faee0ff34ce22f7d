// Adds the remedy to `service-unmanaged`: stop the daemon, and start the service, if the quorum can spare the daemon.
//
// The executor's gate/port_holders.py advises the same sequence.
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { isQuorum, quorumOf } from "../../../compiler/model/quorum.ts";
import { nodeNames } from "../../../compiler/model/role-title.ts";
import { serviceUnmanaged, type UnmanagedData } from "../codes.ts";
import { hasQuorum, keepsQuorumWithout } from "../problems/verdict.ts";
import {
  divergedServices,
  hasDamagedLog,
  isHealthy,
  type ClusterStatus,
  type Problem,
  type ServiceStatus,
} from "../status.ts";

/** Requires the final health, risks and divergence of all members. */
export function withUnmanagedRemedies(cluster: ClusterStatus): ClusterStatus {
  const problems = cluster.problems.map((problem): Problem => {
    const { status, diagnostic } = problem;
    if (status === undefined || diagnostic.code.code !== serviceUnmanaged.code) return problem;
    const data = diagnostic.data as UnmanagedData;
    // Until the first rollout has handed the daemon over, there is no service to start.
    if (!data.isDeployed) return problem;
    return { status, diagnostic: { ...diagnostic, data: { ...data, remedy: chooseRemedy(status, data, cluster) } } };
  });
  return { ...cluster, problems };
}

function chooseRemedy(status: ServiceStatus, data: UnmanagedData, cluster: ClusterStatus): string | undefined {
  const { member } = status.service;
  const { role } = member;
  const members = cluster.services.filter(({ service }) => service.member.role === role);
  // A plain start could spread wrong data, or lose the writes in a server's memory. Those problems have their own remedies.
  const diverged = divergedServices(cluster);
  if (status.probe.isStandalone || hasDamagedLog(status) || members.some((each) => diverged.has(each)))
    return undefined;

  // Archives show no health, and their PIDs may be outdated.
  if (cluster.source === "files") return "`mesosc status --ssh` shows how to replace it safely";
  const sequence = describeSequence(status, data, members);
  if (!hasQuorum(role) || isHealthy(status) === false || keepsQuorumWithout(status, cluster)) return sequence;
  const others = role.members.filter((each) => each !== member);
  if (!isQuorum(quorumOf(role.members), nodeNames(others))) return `${sequence}. That causes downtime`;
  if (members.length < role.members.length)
    return "`mesosc status --ssh` without --node shows how to replace it safely";
  return "keep it running, because the quorum needs it. Repair the other members, and run `mesosc status --ssh` again";
}

function describeSequence(
  { record }: ServiceStatus,
  { service, node, pid }: UnmanagedData,
  members: readonly ServiceStatus[],
): string {
  const { kind, bootFiles = [] } = record.predecessor ?? {};
  // A supervisor would start a killed process again.
  const stop =
    kind === "process" && pid !== undefined ? `run \`kill ${pid}\` on ${node}` : `stop and disable it on ${node}`;
  const edit = kind === "process" && bootFiles.length > 0 ? `remove its start from ${formatList(bootFiles)}, ` : "";
  const hasSeveral = members.filter((each) => each.record.predecessor !== undefined).length > 1;
  return `${hasSeveral ? "on one host at a time, " : ""}${edit}${stop}, and then run \`mesosc start ${service} ${node}\``;
}
