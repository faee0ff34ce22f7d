// Plans a rollout: the changes to the hosts, the steps, and the problems that require manual action first.
//
// If `maxClientCnxns` changes on z1, z2 and z3, the plan has three `changes`, one for each service, and one step: "zookeeper:
// rolling restart of z[1..3], leader last".
//
// schedule.ts finds the changes and orders their steps, and verdict.ts decides whether they are blocked. This file adds the rest.
import type { Subject } from "../../compiler/analysis.ts";
import type { Diagnostic } from "../../compiler/diagnostics/code.ts";
import type { CheckedCluster } from "../../compiler/model/cluster.ts";
import type { ClusterRecord } from "../../compiler/record/record.ts";
import { comparesStates, isError } from "../../compiler/reporting.ts";
import type { NotCompared } from "../../readers/records/compare-settings.ts";
import type { AbandonedData } from "./changes/abandoned-data.ts";
import { compareBundles, type BundleChange } from "./changes/bundle-changes.ts";
import type { DigestFiles } from "./changes/file-changes.ts";
import { nodesOf, type PlannedChange } from "./changes/planned-change.ts";
import type { ClientChange } from "./clients/client-change.ts";
import { planClients } from "./clients/plan-clients.ts";
import { wayUnsafe } from "./codes.ts";
import { manualActions } from "./manual-actions.ts";
import { riskOf } from "./steps/backup-steps.ts";
import { withTasksAtRisk, type DowntimeLimits } from "./steps/downtime.ts";
import { withFirewallSteps } from "./steps/firewall-steps.ts";
import { bootEntryActions, unsupervisedActions } from "./steps/handovers.ts";
import { withSoftwareSteps } from "./steps/software-steps.ts";
import type { TimedAction, Risk, Step } from "./steps/step.ts";
import type { Strategy } from "./strategy/strategy.ts";
import { unreachableHosts, type UnreachableHost } from "./unreachable-hosts.ts";
import { judgeChange, scheduleOf } from "./verdict.ts";
import { nodeNamer } from "../../compiler/link/nodes/node-sets.ts";
import type { NameNodes } from "../../compiler/link/names/name-sets.ts";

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
  /** The findings that the operator has to review: the errors, which block the plan, and the warnings about its order. */
  readonly decisions: readonly Diagnostic[];
  readonly notCompared: readonly NotCompared[];
  /** Names nodes as the cluster file does. */
  readonly nameNodes: NameNodes;
}

/** Without `digestFiles`, only settings are compared. */
export function planChange(
  previous: ClusterRecord,
  cluster: CheckedCluster,
  analysis: Subject,
  digestFiles?: DigestFiles,
): Plan {
  // 1. Order the steps of the services, and judge the change.
  const schedule = scheduleOf(previous, cluster, analysis, digestFiles);
  const { deployed, desired, changes, groups, certificates, abandoned, downtime } = schedule;
  const { diagnostics, allowed } = judgeChange({ record: previous }, analysis, { digestFiles, isPlanned: true });

  // 2. Add the steps for firewalls and for missing software.
  const bundles = compareBundles(deployed, cluster, schedule.digestsOf);
  const inUse = new Set(deployed.filter((node) => node.services.length > 0).map(({ name }) => name));
  const withFirewalls = withFirewallSteps(schedule.steps, bundles.changes, inUse, cluster);
  const steps = withSoftwareSteps(withFirewalls, changes, inUse, cluster);

  // 3. Add the changes to clients, which refer to the final steps.
  const { daemons } = analysis.targets;
  const clients = planClients(cluster, { deployed, desired, changes, steps, daemons }, bundles.changes);
  const nodeLevel = [...bundles.changes, ...schedule.scriptUpdates];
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
    unsafe: [...diagnostics, ...allowed].filter(({ code }) => code.code === wayUnsafe.code),
    expired: certificates.expired,
    outside: [
      ...bootEntryActions(changes),
      ...unsupervisedActions(steps),
      ...manualActions(changes, cluster, clients.steps),
      ...certificates.outside(clients.steps),
      ...clients.outside,
    ],
    decisions: diagnostics.filter(comparesStates).filter(({ code }) => code.severity !== "information"),
    nameNodes: nodeNamer(cluster),
    notCompared: [...schedule.notCompared, ...bundles.notCompared],
  };
}

export function blockingDecisions({ decisions }: Plan): readonly Diagnostic[] {
  return decisions.filter(isError);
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
