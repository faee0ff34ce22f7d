// Adds the hosts' own evidence to a status: how each service has ended, and what earlier runs have left unfinished.
import { serviceUnregistered } from "../codes.ts";
import type { Cluster } from "../../../compiler/model/cluster.ts";
import { groupBy } from "../../../support/group-by.ts";
import { isZooKeeperDown, observePreconditions } from "./preconditions.ts";
import { diagnoseService } from "./diagnosis.ts";
import type { Announcements } from "../events/exits.ts";
import type { HostReport, HostReports } from "../events/host-report.ts";
import { findRunningMembers } from "../members/running-members.ts";
import { disruptionsIn, historyIn, unfinishedIn } from "../events/runs.ts";
import { servicesOf, type LiveService } from "../probe/service.ts";
import { isHealthy, withServices, type ClusterStatus, type ServiceStatus } from "../status.ts";

/**
 * Gives each service whose host has sent a report a `diagnosis`. For the line `report zookeeper ended TIME oom`, that has the
 * cause "the host, or the service's control group, ran out of memory". The status also gets:
 *
 *     unreported   why a reachable host has sent no report, by node
 *     unfinished   the locks and the interrupted runs of mesosc
 *     membership   each host's `fact …` lines, which list its deployed services and last runs, and can expose a stale checkout
 *     history      the recorded runs, with `--history`
 *
 * `now` is in milliseconds since 1970.
 */
export function explainStatus(
  status: ClusterStatus,
  { reports, unreported, hasHistory }: HostReports,
  now: number,
): ClusterStatus {
  const { cluster, services } = status;
  const entries = historyIn(reports, cluster.name);
  // An exit is no crash if mesosc has caused it: Marathon, for example, exits by design while a rollout restarts the masters. The
  // diagnosis therefore gets the periods of such restarts (`disruptions`), and the services that others depend on
  // (`foundations`). Those come from the cluster file, because `status.services` may be limited to some nodes.
  const foundations = servicesOf(cluster).flatMap(({ member: { role }, desired }) =>
    role.kind === "ensemble" || role.kind === "masters" ? desired.name : [],
  );
  const announced = { disruptions: disruptionsIn(reports, entries), foundations };
  const unregistered = new Set(
    status.problems
      .filter(({ diagnostic }) => diagnostic.code.code === serviceUnregistered.code)
      .map((each) => each.status?.service),
  );
  // The errors that a healthy service logs can be the consequence of a peer's failure, so the failures come first.
  const withFailures = withDiagnoses(
    cluster,
    services,
    unregistered,
    (each) => isHealthy(each) !== true,
    reports,
    announced,
  );
  const explained = withDiagnoses(
    cluster,
    withFailures,
    unregistered,
    (each) => isHealthy(each) === true,
    reports,
    announced,
  );
  const membership = new Map([...reports].map(([node, report]) => [node, report.after("fact")]));
  const history = hasHistory ? entries.map(({ run }) => run) : undefined;
  const unfinished = unfinishedIn(reports, entries, now);
  return { ...withServices(status, explained), unreported, unfinished, membership, history };
}

function withDiagnoses(
  cluster: Cluster,
  services: readonly ServiceStatus[],
  unregistered: ReadonlySet<LiveService | undefined>,
  isSelected: (status: ServiceStatus) => boolean,
  reports: ReadonlyMap<string, HostReport>,
  announced: Announcements,
): readonly ServiceStatus[] {
  const byRole = groupBy(services, ({ service }) => service.member.role);
  const zooKeeperDown = new Map(cluster.roles.map((role) => [role, isZooKeeperDown(role, cluster, services)]));
  return services.map((each) => {
    const { node, member } = each.service;
    const report = reports.get(node.name);
    if (report === undefined || !isSelected(each)) return each;
    // Agents are independent of each other, so the state of one explains nothing about another.
    const peers = member.role.kind === "agents" ? [] : listPeers(each, byRole.get(member.role) ?? []);
    // One log message can have several causes. Facts such as "no member is the leader" decide between them.
    const observed = {
      ...observePreconditions(each, peers),
      "zookeeper-down": zooKeeperDown.get(member.role),
    };
    const surroundings = { peers, observed, isUnregistered: unregistered.has(each.service) };
    return { ...each, diagnosis: diagnoseService(each, surroundings, report, announced) };
  });
}

/** The role's other members. Omits a server that the cluster file declares, but that the running ensemble doesn't list. */
function listPeers(status: ServiceStatus, ofRole: readonly ServiceStatus[]): readonly ServiceStatus[] {
  const { nonMembers } = findRunningMembers(status.service.member.role, ofRole);
  return ofRole.filter((other) => other !== status && !nonMembers.includes(other));
}
