// Looks up what the checks of changes have reported about a node, so that a plan agrees with `mesosc check`.
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { memoizeByText } from "../../../support/memoize.ts";
import type { Check, Finding } from "../../../compiler/checks/check.ts";
import identityChanged, { type RefusedRestart } from "../../../compiler/checks/changes/identity-changed.ts";
import principalChanged, { type RefusedRegistration } from "../../../compiler/checks/changes/principal-changed.ts";
import serviceReassigned, { type Reassignment } from "../../../compiler/checks/changes/service-reassigned.ts";
import stateInvalidated, {
  type Conflict,
  type InvalidatedState,
} from "../../../compiler/checks/changes/state-invalidated.ts";
import stateMoved, { type Loss } from "../../../compiler/checks/changes/state-moved.ts";

/** Whether the diagnostics report that the service on this node would refuse to restart. */
export function refusesRestart(diagnostics: readonly Diagnostic[], node: string, service: string): boolean {
  const refusals = findingsOn(node, identityChanged, diagnostics) as readonly RefusedRestart[];
  return refusals.some((refusal) => refusal.service === service);
}

/** Whether the diagnostics report that the masters would reject this framework on the node. */
export function losesRegistration(diagnostics: readonly Diagnostic[], node: string, role: string | undefined): boolean {
  const refusals = findingsOn(node, principalChanged, diagnostics) as readonly RefusedRegistration[];
  return refusals.some((refusal) => refusal.role === role);
}

/** The state that a change to this role invalidates on the node, as reported in the diagnostics. */
export function invalidatedState(
  diagnostics: readonly Diagnostic[],
  node: string,
  role: string | undefined,
): readonly InvalidatedState[] {
  const conflicts = findingsOn(node, stateInvalidated, diagnostics) as readonly Conflict[];
  return conflicts.filter((conflict) => conflict.role === role).map(({ effect, action }) => ({ effect, action }));
}

/** Whether the diagnostics report that changing these options makes the service start without its state. */
export function losesState(
  diagnostics: readonly Diagnostic[],
  node: string,
  program: string,
  options: readonly string[],
): boolean {
  const losses = findingsOn(node, stateMoved, diagnostics) as readonly Loss[];
  return losses.some((loss) => loss.program === program && options.includes(loss.option));
}

/** The reassignments of services that keep data on their hosts, except those that a rollout handles. */
export function listReassignedData(diagnostics: readonly Diagnostic[]): readonly Reassignment[] {
  return diagnostics
    .filter(({ code }) => code.code === serviceReassigned.code)
    .map(({ data }) => data as Reassignment)
    .filter(({ severity }) => severity !== "information")
    .filter((finding) => finding.role.target.stateDirectories.length > 0 && !finding.isMovedByPlaybook);
}

/** The check's findings among `diagnostics` that name the node. */
function findingsOn(node: string, { code }: Check, diagnostics: readonly Diagnostic[]): readonly Finding[] {
  return findingsByNode(diagnostics, code).get(node) ?? [];
}

/** Indexed, because the planner looks up findings for thousands of nodes. */
const findingsByNode = memoizeByText((diagnostics: readonly Diagnostic[], code) => {
  const byNode = new Map<string, Finding[]>();
  for (const diagnostic of diagnostics) {
    if (diagnostic.code.code !== code) continue;
    const finding = diagnostic.data as Finding;
    for (const node of finding.nodes ?? []) byNode.set(node, [...(byNode.get(node) ?? []), finding]);
  }
  return byNode;
});
