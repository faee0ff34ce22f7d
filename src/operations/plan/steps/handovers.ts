// Handovers: the first step that stops an imported daemon also stops and disables its predecessor.
import { codeSpan } from "../../../support/markdown.ts";
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import { describePredecessor, manualBootFiles } from "../../../readers/records/predecessor.ts";
import { groupBy } from "../../../support/group-by.ts";
import { groupOf } from "../groups.ts";
import type { PlannedChange } from "../changes/planned-change.ts";
import { kindOf } from "./step-kinds.ts";
import type { Handover, ManualAction, Step } from "./step.ts";

/** A handover is a property of a step, so it follows the order and the safety rules of whatever else changes. */
export function withHandovers(steps: readonly Step[], changes: readonly PlannedChange[]): readonly Step[] {
  const pending = new Map<string, Handover>();
  for (const { node, service, previous } of changes) {
    const predecessor = previous?.predecessor;
    if (predecessor !== undefined) pending.set(`${node} ${groupOf(service)}`, { node, predecessor });
  }
  if (pending.size === 0) return steps;
  return steps.map((step) => {
    if (kindOf(step).keepsFiles || (!kindOf(step).stops && !kindOf(step).starts)) return step;
    const keys = [step.from ?? [], step.nodes].flat().map((node) => `${node} ${step.group}`);
    const handovers = keys.flatMap((key) => pending.get(key) ?? []);
    for (const key of keys) pending.delete(key);
    return handovers.length === 0 ? step : { ...step, handovers };
  });
}

/** `stop the unmanaged process on z1, and stop and disable the service zk on z[2..3]` */
export function handoverText(handovers: readonly Handover[], nodeNames: (names: readonly string[]) => string): string {
  const actions = groupBy(handovers, ({ predecessor }) => {
    const verb = predecessor.kind === "process" ? "stop" : "stop and disable";
    return `${verb} ${describePredecessor(predecessor, codeSpan)}`;
  });
  return [...actions]
    .map(([action, withAction]) => `${action} on ${nodeNames(withAction.map(({ node }) => node))}`)
    .join(", and ");
}

export function bootEntryActions(changes: readonly PlannedChange[]): readonly ManualAction[] {
  const entries = changes.flatMap(({ node, service, previous }) => {
    const files = previous?.predecessor === undefined ? [] : manualBootFiles(previous.predecessor);
    return files.map((file) => ({ node, service: service.name, file }));
  });
  return [...groupBy(entries, ({ service, file }) => `${service} ${file}`).values()].map((sameFile) => {
    const [{ service, file }] = sameFile;
    const where = `${codeSpan(file)} on ${joinNames(sameFile.map(({ node }) => node))}`;
    return {
      service,
      text: `before the rollout, remove the daemon from ${where}; otherwise, it can start a second time`,
    };
  });
}

/** Some daemons exit when a service that they depend on restarts, and rely on their own service to start them again. */
export function unsupervisedActions(steps: readonly Step[]): readonly ManualAction[] {
  return steps.flatMap(({ service, handovers = [] }, index) => {
    const nodes = handovers.filter(({ predecessor }) => predecessor.kind === "process").map(({ node }) => node);
    const cause = steps
      .slice(0, index)
      .find(({ interrupts = [] }) => interrupts.some((each) => each.service === service));
    if (nodes.length === 0 || cause === undefined) return [];
    const text = `if the process on ${joinNames(nodes)} exits while ${cause.service} restarts, nothing starts it again and the rollout stops; then repeat the command`;
    return [{ service, text }];
  });
}
