// The part of a plan that decides whether a rollout is safe: the changes to the services, and the order of their steps.
import type { Subject } from "../../compiler/analysis.ts";
import { diagnose, type Diagnostic } from "../../compiler/diagnostics/code.ts";
import type { CheckedCluster, Node } from "../../compiler/model/cluster.ts";
import { recordOf } from "../../compiler/record/record-of.ts";
import type { ClusterRecord, FileDigests, NodeRecord } from "../../compiler/record/record.ts";
import type { NotCompared } from "../../readers/records/compare-settings.ts";
import type { HostName } from "../../readers/records/compare-values.ts";
import { compare, indexHostNames, withNewNames } from "../../readers/records/compare.ts";
import { groupBy } from "../../support/group-by.ts";
import { memoize } from "../../support/memoize.ts";
import { withDeployedFiles } from "./certificates/deployed-files.ts";
import { planCertificates, type CertificatePlan } from "./certificates/rotation.ts";
import { abandonedData, type AbandonedData } from "./changes/abandoned-data.ts";
import type { BundleChange } from "./changes/bundle-changes.ts";
import { classifyChanges } from "./changes/classify.ts";
import { fileComparer, type DigestFiles } from "./changes/file-changes.ts";
import { withMovedServers } from "./changes/moved-servers.ts";
import type { PlannedChange } from "./changes/planned-change.ts";
import { separateData, sharedDirectory } from "./changes/separate-data.ts";
import { wayUnsafe } from "./codes.ts";
import { groupOf, groupOfMember } from "./groups.ts";
import { orderSteps } from "./order/order.ts";
import { backupSteps, withAbandonedData, withSavedLogs } from "./steps/backup-steps.ts";
import { withRunningDependents } from "./steps/dependents.ts";
import { downtimeLimits, downtimeProblems, type DowntimeLimits } from "./steps/downtime.ts";
import { withHandovers } from "./steps/handovers.ts";
import type { Step } from "./steps/step.ts";
import { stepsFor } from "./steps/steps.ts";
import { votersByGroup } from "./strategy/membership.ts";
import { rollingStrategy, strategyFor, type GroupChange } from "./strategy/strategy.ts";

export interface Schedule {
  /** The nodes before the change. A renamed one has its new name. */
  readonly deployed: readonly NodeRecord[];
  readonly desired: readonly NodeRecord[];
  readonly changes: readonly PlannedChange[];
  readonly notCompared: readonly NotCompared[];
  /** The services in which only mesosc's own code changes. */
  readonly scriptUpdates: readonly BundleChange[];
  readonly digestsOf: ((node: Node) => FileDigests) | undefined;
  readonly certificates: CertificatePlan;
  readonly groups: readonly GroupChange[];
  readonly abandoned: readonly AbandonedData[];
  /** Without the steps for firewalls, software and clients. */
  readonly steps: readonly Step[];
  readonly downtime: DowntimeLimits;
  /** Why no order of steps is safe. */
  readonly problems: readonly Diagnostic[];
}

/** `findings` are those of the checks of changes. Without `digestFiles`, only settings are compared. */
export function scheduleChange(
  previous: ClusterRecord,
  cluster: CheckedCluster,
  findings: readonly Diagnostic[],
  { targets, host }: Pick<Subject, "targets" | "host">,
  digestFiles?: DigestFiles,
): Schedule {
  // 1. Compare each service with its deployed state. That has only digests of TLS files, which `withDeployedFiles` resolves.
  const digestsOf = digestFiles && memoize((node: Node) => digestFiles(cluster, node));
  const files = digestsOf && fileComparer(cluster, digestsOf);
  const record = recordOf(cluster);
  const { services, notCompared } = compare(previous, record, targets, files?.compareFiles);
  const all = classifyChanges(withDeployedFiles(services, cluster, host), cluster, previous, findings);
  const deployed = withNewNames(previous.nodes, record.nodes);
  const hostName = indexHostNames([...previous.nodes, ...deployed, ...record.nodes]);
  // `host` says what happens to the service's host. An "unreached" one was already removed, so it only gets a stop (below). A
  // server that moves to another ensemble becomes a removal and an addition.
  const changes = withMovedServers(
    all.filter((change) => change.host !== "unreached"),
    hostName,
  );

  // 2. Choose a strategy for each group, and order the steps of all groups.
  const { daemons } = targets;
  const certificates = planCertificates(changes, { cluster, deployed, daemons, pem: host.pem });
  const groups = groupChanges(changes, cluster, certificates).map((group) =>
    withSeparateData(group, changes, cluster, deployed, hostName),
  );
  // If everything stops, no service should outlive one that it depends on.
  const sequence = cluster.roles.length === 0 ? groups.toReversed() : groups;
  const order = orderSteps(sequence, cluster, [...backupSteps(groups, cluster), ...stopUnreached(all)]);

  // 3. Mark the steps that back up the masters' logs, remove the last copy of some data, interrupt other running services, or
  // take an imported daemon over from whatever runs it now (a handover).
  const abandoned = abandonedData(changes, deployed, votersByGroup(cluster), hostName);
  const withBackups = withAbandonedData(withSavedLogs(order.steps, groups, cluster), abandoned);
  const steps = withHandovers(withRunningDependents(withBackups, cluster, changes), changes);

  // 4. Collect the reasons why the rollout is unsafe.
  const downtime = downtimeLimits(cluster, changes);
  const problems = [...blockersIn(groups, cluster), ...order.problems, ...downtimeProblems(steps, cluster, downtime)];
  const scriptUpdates = files?.scriptUpdates ?? [];
  const desired = record.nodes;
  return {
    deployed,
    desired,
    changes,
    notCompared,
    scriptUpdates,
    digestsOf,
    certificates,
    groups,
    abandoned,
    steps,
    downtime,
    problems,
  };
}

function groupChanges(
  all: readonly PlannedChange[],
  cluster: CheckedCluster,
  { rotations }: CertificatePlan,
): readonly GroupChange[] {
  const allVoters = votersByGroup(cluster);
  return [...groupBy(all, ({ service }) => groupOf(service))].map(([group, changes]) => {
    const voters = allVoters.get(group) ?? [];
    return { group, changes, voters, strategy: strategyFor(changes, all, voters, rotations.get(group)) };
  });
}

/**
 * Adds the blockers for servers that are deployed as separate ensembles, and for a new service that would share the data
 * directory of a running one. `strategyFor` can't find those, because it receives only the servers that change.
 */
function withSeparateData(
  group: GroupChange,
  all: readonly PlannedChange[],
  { ensembles }: CheckedCluster,
  deployed: readonly NodeRecord[],
  hostName: HostName,
): GroupChange {
  const { changes, strategy } = group;
  const ensemble = ensembles.find(({ members }) => members.some((member) => groupOfMember(member) === group.group));
  if (ensemble === undefined) return group;
  const blockers = [...separateData(ensemble, deployed, changes, hostName), ...sharedDirectory(changes, all)];
  return { ...group, strategy: { ...strategy, blockers: [...blockers, ...strategy.blockers] } };
}

/** A rollout proceeds without an unreachable host that was removed. If the host comes back, its services are stopped first. */
function stopUnreached(all: readonly PlannedChange[]): readonly Step[] {
  const unreached = all.filter(({ host }) => host === "unreached");
  const groups = [...groupBy(unreached, ({ service }) => groupOf(service))];
  return stepsFor(groups.map(([group, changes]) => ({ group, changes, voters: [], strategy: rollingStrategy })));
}

function blockersIn(groups: readonly GroupChange[], cluster: CheckedCluster): readonly Diagnostic[] {
  return groups.flatMap(({ changes: [{ service }], strategy }) => {
    const { span } = cluster.roles.find(({ name }) => name === service.role) ?? cluster;
    return strategy.blockers.map(({ problem, first }) =>
      diagnose(wayUnsafe, span, { problem: `${service.name}: ${problem}`, first }),
    );
  });
}
