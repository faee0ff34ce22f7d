// Adds the hosts' own evidence to a status: how each service has ended, and what earlier runs have left unfinished.
import { serviceUnregistered } from "./codes.ts";
import { groupBy } from "../../support/group-by.ts";
import { observePreconditions } from "./causes/preconditions.ts";
import { diagnoseService } from "./diagnosis.ts";
import type { Announcements } from "./exits.ts";
import type { HostReport, HostReports } from "./host-report.ts";
import { findRunningMembers } from "./running-members.ts";
import { disruptionsIn, historyIn, unfinishedIn } from "./runs.ts";
import { servicesOf, type LiveService } from "./service.ts";
import { isHealthy, withServices, type ClusterStatus, type ServiceStatus } from "./status.ts";

/** `now` is in milliseconds since 1970. */
export function explainStatus(
  status: ClusterStatus,
  { reports, unreported, hasHistory }: HostReports,
  now: number,
): ClusterStatus {
  const { cluster, services } = status;
  const entries = historyIn(reports, cluster.name);
  // `status.services` may be limited to some nodes.
  const foundations = servicesOf(cluster).flatMap(({ member: { role }, desired }) =>
    role.kind === "ensemble" || role.kind === "masters" ? desired.name : [],
  );
  const announced = { disruptions: disruptionsIn(entries), foundations };
  const unregistered = new Set(
    status.problems
      .filter(({ diagnostic }) => diagnostic.code.code === serviceUnregistered.code)
      .map((each) => each.status?.service),
  );
  // The trouble that a healthy service logs can be the consequence of a peer's failure, so the failures come first.
  const withFailures = withDiagnoses(services, unregistered, (each) => isHealthy(each) !== true, reports, announced);
  const explained = withDiagnoses(withFailures, unregistered, (each) => isHealthy(each) === true, reports, announced);
  const membership = new Map([...reports].map(([node, report]) => [node, report.after("fact")]));
  const history = hasHistory ? entries.map(({ run }) => run) : undefined;
  const unfinished = unfinishedIn(reports, entries, now);
  return { ...withServices(status, explained), unreported, unfinished, membership, history };
}

function withDiagnoses(
  services: readonly ServiceStatus[],
  unregistered: ReadonlySet<LiveService | undefined>,
  isSelected: (status: ServiceStatus) => boolean,
  reports: ReadonlyMap<string, HostReport>,
  announced: Announcements,
): readonly ServiceStatus[] {
  const byRole = groupBy(services, ({ service }) => service.member.role);
  return services.map((each) => {
    const { node, member } = each.service;
    const report = reports.get(node.name);
    if (report === undefined || !isSelected(each)) return each;
    const peers = member.role.kind === "agents" ? [] : listPeers(each, byRole.get(member.role) ?? []);
    const observed = observePreconditions(each, peers, reports);
    const surroundings = { peers, observed, isUnregistered: unregistered.has(each.service) };
    return { ...each, diagnosis: diagnoseService(each, surroundings, report, announced) };
  });
}

function listPeers(status: ServiceStatus, ofRole: readonly ServiceStatus[]): readonly ServiceStatus[] {
  const { nonMembers } = findRunningMembers(status.service.member.role, ofRole);
  return ofRole.filter((other) => other !== status && !nonMembers.includes(other));
}
