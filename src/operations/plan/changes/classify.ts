// Classifies each change by its effect on the running service, mostly from the checks that compare two compiles.
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { membersOf, type Cluster } from "../../../compiler/model/cluster.ts";
import type { ServiceChange } from "../../../readers/records/compare.ts";
import { transitionRulesFor } from "../strategy/transition-rules.ts";
import { byStartOrder, serviceName } from "../groups.ts";
import { memberOf, type PlannedChange } from "./planned-change.ts";
import { refusesRestart, losesRegistration, invalidatedState, losesState } from "./node-findings.ts";

/** Returns the changes in start order. `cluster` is the cluster after the change. */
export function classifyChanges(
  changes: readonly ServiceChange[],
  cluster: Cluster,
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
      losesRegistration: losesRegistration(diagnostics, node, service.role),
      invalidated: invalidatedState(diagnostics, node, service.role),
      member: memberOf(change, cluster),
    };
  });
}

function kindOf(
  change: ServiceChange,
  all: readonly ServiceChange[],
  diagnostics: readonly Diagnostic[],
): PlannedChange["kind"] {
  const { node, service, target } = change;
  if (refusesRestart(diagnostics, node, service.name)) return "refused";
  if (transitionRulesFor(change, all).some(({ drains }) => drains)) return "refused";
  const options = change.changes.filter(({ kind }) => kind === "option").map(({ name }) => name);
  if (!losesState(diagnostics, node, options)) return "changed";
  // The running tasks of an agent use its directory, so it can't be moved.
  return target.rollout.drained === true ? "refused" : "stateless";
}

function rolesByService({ roles }: Cluster): ReadonlyMap<string, string> {
  return new Map(membersOf(roles).map((member) => [serviceName(member), member.role.name]));
}
