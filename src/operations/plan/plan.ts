// Plans a rollout: the changes to the hosts, the steps, and the problems that require manual action first.
//
// If `maxClientCnxns` changes on z1, z2 and z3, the plan has three `changes`, one for each service, and one step: "zookeeper:
// rolling restart of z[1..3], leader last".
//
// If no order of steps is safe, the plan reports `way-unsafe`, with the manual action that has to come first.
import type { Analysis } from "../../compiler/analysis.ts";
import { applyAllows } from "../../compiler/checks/apply-allows.ts";
import { checks } from "../../compiler/checks/checks.ts";
import { knownCodes } from "../../compiler/codes.generated.ts";
import { helpText } from "../../compiler/diagnostics/advice.ts";
import { diagnose, type Diagnostic } from "../../compiler/diagnostics/code.ts";
import type { CheckedCluster, Node } from "../../compiler/model/cluster.ts";
import { wayUnsafe } from "./codes.ts";
import { compare, indexHostNames, withNewNames } from "../../readers/records/compare.ts";
import type { HostName } from "../../readers/records/compare-values.ts";
import type { NotCompared } from "../../readers/records/compare-settings.ts";
import { recordOf } from "../../compiler/record/record-of.ts";
import type { ClusterRecord, NodeRecord } from "../../compiler/record/record.ts";
import { unreachableHosts, type UnreachableHost } from "./unreachable-hosts.ts";
import type { FileSyntax } from "../../compiler/syntax/syntax.ts";
import { groupBy } from "../../support/group-by.ts";
import { memoize } from "../../support/memoize.ts";
import { backupSteps, riskOf, withAbandonedData, withSavedLogs } from "./steps/backup-steps.ts";
import { abandonedData, type AbandonedData } from "./changes/abandoned-data.ts";
import { compareBundles, type BundleChange } from "./changes/bundle-changes.ts";
import { withDeployedFiles } from "./certificates/deployed-files.ts";
import { planCertificates, type CertificatePlan } from "./certificates/rotation.ts";
import { classifyChanges } from "./changes/classify.ts";
import type { ClientChange } from "./clients/client-change.ts";
import { planClients } from "./clients/plan-clients.ts";
import { withRunningDependents } from "./steps/dependents.ts";
import { downtimeLimits, downtimeProblems, withTasksAtRisk, type DowntimeLimits } from "./steps/downtime.ts";
import { fileComparer, type DigestFiles } from "./changes/file-changes.ts";
import { withFirewallSteps } from "./steps/firewall-steps.ts";
import { groupOf, groupOfMember } from "./groups.ts";
import { bootEntryActions, unsupervisedActions, withHandovers } from "./steps/handovers.ts";
import { withMovedServers } from "./changes/moved-servers.ts";
import { orderSteps } from "./order/order.ts";
import type { TimedAction, Risk, Step } from "./steps/step.ts";
import { manualActions } from "./manual-actions.ts";
import { nodesOf, type PlannedChange } from "./changes/planned-change.ts";
import { separateData, sharedDirectory } from "./changes/separate-data.ts";
import { stepsFor } from "./steps/steps.ts";
import { votersByGroup } from "./strategy/membership.ts";
import { rollingStrategy, strategyFor, type GroupChange, type Strategy } from "./strategy/strategy.ts";
import { withSoftwareSteps } from "./steps/software-steps.ts";
import { isMovedByPlaybook, listReassignedData } from "./changes/node-findings.ts";

export interface Plan {
  readonly nodes: {
    readonly added: readonly string[];
    readonly changed: readonly string[];
    readonly removed: readonly string[];
  };
  readonly changes: readonly PlannedChange[];
  /** The changes that replace a certificate that is known to have expired. */
  readonly expired: readonly PlannedChange[];
  /** The changes to node-level files. They are applied after the steps, except that firewalls have `open` and `close` steps. */
  readonly bundles: readonly BundleChange[];
  readonly steps: readonly Step[];
  /** Keyed by group; see `groupOf`. */
  readonly strategies: ReadonlyMap<string, Strategy>;
  /** Keyed by group: why its change can damage stored data. */
  readonly risks: ReadonlyMap<string, Risk | undefined>;
  /** The ensembles and masters that lose their last member with data. */
  readonly abandoned: readonly AbandonedData[];
  readonly downtime: DowntimeLimits;
  /** Hosts that were unreachable when an earlier rollout removed them. */
  readonly unreached: readonly UnreachableHost[];
  /** The reasons why the rollout is unsafe, including those that a comment allows. */
  readonly unsafe: readonly Diagnostic[];
  /** The changes to declared clients, in the order of their declarations. */
  readonly clients: readonly ClientChange[];
  /** Manual actions outside the cluster file, such as reconfiguring clients. They are only advice, and block nothing. */
  readonly outside: readonly TimedAction[];
  /**
   * The diagnostics that the operator has to review: the errors and warnings about the change, including the `unsafe` ones,
   * unless a comment allows them. All but data moves block the playbook; see `blockingDecisions`.
   */
  readonly decisions: readonly Diagnostic[];
  readonly notCompared: readonly NotCompared[];
}

/** `analysis` must have compared the cluster with `previous`. Without `digestFiles`, only settings are compared. */
export function planChange(
  previous: ClusterRecord,
  cluster: CheckedCluster,
  analysis: Pick<Analysis, "targets" | "files" | "diagnostics" | "allowed" | "host">,
  digestFiles?: DigestFiles,
): Plan {
  // 1. Compare each service with its deployed state. That has only digests of TLS files, which `withDeployedFiles` resolves.
  const diagnostics = [...analysis.diagnostics, ...analysis.allowed];
  const digestsOf = digestFiles && memoize((node: Node) => digestFiles(cluster, node));
  const files = digestsOf && fileComparer(cluster, digestsOf);
  const record = recordOf(cluster);
  const { services, notCompared } = compare(previous, record, analysis.targets, files?.compareFiles);
  const all = classifyChanges(withDeployedFiles(services, cluster, analysis.host), cluster, previous, diagnostics);
  // The same nodes as in `previous`, but a renamed one has its new name.
  const deployed = withNewNames(previous.nodes, record.nodes);
  const hostName = indexHostNames([...previous.nodes, ...deployed, ...record.nodes]);
  // `host` says what happens to the service's host. An "unreached" one was already removed, so it only gets a stop (below). A
  // server that moves to another ensemble becomes a removal and an addition.
  const changes = withMovedServers(
    all.filter(({ host }) => host !== "unreached"),
    hostName,
  );

  // 2. Choose a strategy for each group, and order the steps of all groups.
  const { daemons } = analysis.targets;
  const certificates = planCertificates(changes, { cluster, deployed, daemons, pem: analysis.host.pem });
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
  const serviceSteps = withHandovers(withRunningDependents(withBackups, cluster, changes), changes);

  // 4. Add the steps for firewalls and for missing software.
  const bundles = compareBundles(deployed, cluster, digestsOf);
  const inUse = new Set(deployed.filter((node) => node.services.length > 0).map(({ name }) => name));
  const steps = withSoftwareSteps(
    withFirewallSteps(serviceSteps, bundles.changes, inUse, cluster),
    changes,
    inUse,
    cluster,
  );

  // 5. Collect the reasons why the rollout is unsafe, and the changes to clients, which refer to the final steps.
  const downtime = downtimeLimits(cluster, changes);
  const problems = [
    ...reassignedData(diagnostics),
    ...blockersIn(groups, cluster),
    ...order.problems,
    ...downtimeProblems(serviceSteps, cluster, downtime),
  ];
  const unsafe = withAllowReasons(problems, analysis.files);
  const rollout = { deployed, desired: record.nodes, changes, steps, daemons };
  const clients = planClients(cluster, rollout, bundles.changes);
  const nodeLevel = [...bundles.changes, ...(files?.scriptUpdates ?? [])];
  return {
    nodes: affectedNodes(changes, nodeLevel),
    bundles: nodeLevel,
    // Marks the changes whose restart can kill tasks.
    changes: withTasksAtRisk(changes, cluster, downtime),
    steps: clients.steps,
    clients: clients.changes,
    strategies: new Map(groups.map(({ group, strategy }) => [group, strategy])),
    risks: new Map(groups.map((each) => [each.group, riskOf(each)])),
    abandoned,
    downtime,
    unreached: unreachableHosts(previous),
    unsafe,
    expired: certificates.expired,
    outside: [
      ...bootEntryActions(changes),
      ...unsupervisedActions(steps),
      ...manualActions(changes, cluster, clients.steps),
      ...certificates.outside(clients.steps),
      ...clients.outside,
    ],
    decisions: [...diagnostics.filter(isAboutChange), ...unsafe].filter(isBlocking),
    notCompared: [...notCompared, ...bundles.notCompared],
  };
}

/** The decisions that stop the playbook. It moves data directories itself. */
export function blockingDecisions({ decisions }: Plan): readonly Diagnostic[] {
  return decisions.filter((decision) => !isMovedByPlaybook(decision));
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

/**
 * Reports each `service-reassigned` about a service with data again, as unsafe, even if a comment allows it. That comment is
 * for a cluster that was never deployed, and no rollout can exchange the data of running services.
 */
function reassignedData(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  return listReassignedData(diagnostics).map(({ span, message, help }) =>
    diagnose(wayUnsafe, span, { problem: message, first: helpText(help) ?? "" }),
  );
}

/** Attaches the reason to each problem that a comment allows, and moves those problems to the end. */
function withAllowReasons(problems: readonly Diagnostic[], files: readonly FileSyntax[]): readonly Diagnostic[] {
  const { diagnostics, allowed } = applyAllows(files, problems, {
    codes: knownCodes,
    isComplete: false,
    skipped: new Set(),
  });
  return [...diagnostics, ...allowed].filter(({ code }) => code.code === wayUnsafe.code);
}

function affectedNodes(changes: readonly PlannedChange[], bundles: readonly BundleChange[]): Plan["nodes"] {
  const [added, removed] = [nodesThatAre("added", changes), nodesThatAre("removed", changes)];
  const counted = new Set([...added, ...removed]);
  const others = bundles.map(({ node }) => node).filter((node) => !counted.has(node));
  return { added, changed: [...new Set([...nodesThatAre("kept", changes), ...others])], removed };
}

function nodesThatAre(host: PlannedChange["host"], changes: readonly PlannedChange[]): readonly string[] {
  return [...new Set(nodesOf(changes.filter((change) => change.host === host)))];
}

const changeCodes = new Set(checks.filter(({ comparesCompiles }) => comparesCompiles === true).map(({ code }) => code));

function isAboutChange({ code }: Diagnostic): boolean {
  return changeCodes.has(code.code);
}

function isBlocking({ allowed, code }: Diagnostic): boolean {
  return allowed === undefined && code.severity !== "information";
}
