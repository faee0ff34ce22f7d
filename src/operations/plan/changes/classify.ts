// Classifies each change by its effect on the running service, mostly from the checks that compare two compiles.
//
//   changed     a restart is enough, as for `maxClientCnxns`
//   stateless   the service would no longer find its state, as with a new `dataDir`, so the rollout copies it
//   refused     the service can't restart with the change, like an agent with other attributes, so it is drained and replaced
import { keepsEnsemble } from "../../../compiler/checks/changes/ensemble-moves.ts";
import { withCurrentRoles } from "../../../compiler/checks/changes/renamed-roles.ts";
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { membersOf, type Cluster } from "../../../compiler/model/cluster.ts";
import type { ClusterRecord } from "../../../compiler/record/record.ts";
import { isServerList } from "../../../compiler/record/value.ts";
import type { Change } from "../../../readers/records/compare-settings.ts";
import type { ServiceChange } from "../../../readers/records/compare.ts";
import { transitionRulesFor } from "../strategy/transition-rules.ts";
import { byStartOrder, serviceName } from "../groups.ts";
import { memberOf, type PlannedChange } from "./planned-change.ts";
import { refusesRestart, losesRegistration, invalidatedState, losesState } from "./node-findings.ts";

/** Returns the changes in start order. `cluster` is the cluster after the change. */
export function classifyChanges(
  changes: readonly ServiceChange[],
  cluster: Cluster,
  previous: ClusterRecord,
  diagnostics: readonly Diagnostic[],
): readonly PlannedChange[] {
  const roles = rolesByService(cluster);
  return changes.toSorted(byStartOrder).map((change) => {
    const { kind, node, service } = change;
    // A removed service may come from a record without roles.
    if (kind !== "changed")
      return { ...change, service: { ...service, role: service.role ?? roles.get(service.name) } };
    return {
      ...change,
      kind: kindOf(change, changes, diagnostics),
      // True for a framework whose new principal the masters would reject.
      losesRegistration: losesRegistration(diagnostics, node, service.role),
      // Stored state that the change makes useless, each with its effect and the manual action that it requires.
      invalidated: invalidatedState(diagnostics, node, service.role),
      member: memberOf(change, cluster),
      movedUrls: change.changes.filter((each) => movesUrl(each, node, cluster, previous)).map(({ name }) => name),
    };
  });
}

function kindOf(
  change: ServiceChange,
  all: readonly ServiceChange[],
  diagnostics: readonly Diagnostic[],
): PlannedChange["kind"] {
  const { node, service, target } = change;
  // The check `identity-changed` has found that the daemon would exit, because its stored identity differs from the new settings.
  if (refusesRestart(diagnostics, node, service.name)) return "refused";
  // The target says that tasks don't survive this change, so the service has to be replaced too.
  if (transitionRulesFor(change, all).some(({ drains }) => drains)) return "refused";
  const options = change.changes.filter(({ kind }) => kind === "option").map(({ name }) => name);
  if (!losesState(diagnostics, node, service.program, options)) return "changed";
  // The running tasks of an agent use its directory, so it can't be moved.
  return target.rollout.drained === true ? "refused" : "stateless";
}

/** Whether a ZooKeeper URL gets another path, or an ensemble that isn't known to be the same. */
function movesUrl({ before, after }: Change, host: string, cluster: Cluster, previous: ClusterRecord): boolean {
  if (!isServerList(before) || !isServerList(after)) return false;
  if (before.path !== after.path) return true;
  const renamed = withCurrentRoles(cluster, previous);
  return keepsEnsemble({ ...before, host }, { ...after, host }, cluster, renamed) !== true;
}

function rolesByService({ roles }: Cluster): ReadonlyMap<string, string> {
  return new Map(membersOf(roles).map((member) => [serviceName(member), member.role.name]));
}
