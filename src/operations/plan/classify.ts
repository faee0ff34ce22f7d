// How running services take their changes. The checks that compare two compiles have found out most of that.
import { refusesRestart } from "../../compiler/checks/identity-changed.ts";
import { losesRegistration } from "../../compiler/checks/principal-changed.ts";
import { invalidatedState } from "../../compiler/checks/state-invalidated.ts";
import { losesState } from "../../compiler/checks/state-moved.ts";
import type { Diagnostic } from "../../compiler/diagnostics/code.ts";
import { membersOf, type Cluster, type Member } from "../../compiler/model/cluster.ts";
import type { ServiceChange } from "../../compiler/record/compare.ts";
import { detoursFor } from "./detours.ts";
import { byStartOrder, serviceName } from "./groups.ts";
import { memberOf, type PlannedChange } from "./planned-change.ts";

/** In start order. `cluster` is the one after the change. */
export function classifyChanges(
  changes: readonly ServiceChange[],
  cluster: Cluster,
  diagnostics: readonly Diagnostic[],
): readonly PlannedChange[] {
  const roles = rolesByService(cluster);
  return changes.toSorted(byStartOrder).map((change) => {
    const { kind, node, service } = change;
    // A service that leaves may come from a record without roles.
    if (kind !== "changed")
      return { ...change, service: { ...service, role: service.role ?? roles.get(service.name) } };
    return {
      ...change,
      kind: kindOf(change, changes, diagnostics),
      losesRegistration: losesRegistration(diagnostics, node, service.role),
      invalidated: invalidatedState(diagnostics, node, service.role),
      madeFrom: sourceSettings(memberOf(change, cluster)),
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
  if (detoursFor(change, all).some(({ drains }) => drains)) return "refused";
  const options = change.changes.filter(({ kind }) => kind === "option").map(({ name }) => name);
  if (!losesState(diagnostics, node, options)) return "changed";
  // The running tasks of an agent use its directory, so it can't be moved.
  return target.rollout.drained === true ? "refused" : "stateless";
}

function rolesByService({ roles }: Cluster): ReadonlyMap<string, string> {
  return new Map(membersOf(roles).map((member) => [serviceName(member), member.role.name]));
}

/** By option: the setting of another name from which mesosc makes it. */
function sourceSettings(member: Member | undefined): ReadonlyMap<string, string> {
  const sources = new Map<string, string>();
  if (member === undefined) return sources;
  for (const [name, { option }] of member.settings) {
    const { systemProperty } = option.facts;
    if (systemProperty !== undefined && member.role.target.options.has(systemProperty))
      sources.set(systemProperty, name);
  }
  return sources;
}
