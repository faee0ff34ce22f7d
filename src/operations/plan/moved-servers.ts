// Servers that were in another ensemble: its data must not come with them, so they leave it and join the new one without data.
import type { HostName } from "../../compiler/record/compare.ts";
import { groupBy } from "../../support/group-by.ts";
import { formerEnsembles } from "./former-ensembles.ts";
import { groupOf } from "./groups.ts";
import type { PlannedChange } from "./planned-change.ts";
import type { Step } from "./step.ts";

/** A server from another ensemble leaves that one, and is added to the new one. */
export function withMovedServers(changes: readonly PlannedChange[], hostName: HostName): readonly PlannedChange[] {
  const groups = groupBy(changes, ({ service }) => groupOf(service));
  const moved = new Set([...groups.values()].flatMap((own) => fromOtherEnsembles(own, hostName)));
  return changes.flatMap((change): readonly PlannedChange[] => {
    const { former, service } = change;
    if (former === undefined || !moved.has(change)) return [change];
    // In another cluster, the other ensemble can have the same name.
    const role = former.role === service.role ? undefined : former.role;
    return [
      { ...change, kind: "removed", service: { ...former, role }, changes: [] },
      { ...change, kind: "added", former: undefined, changes: [] },
    ];
  });
}

/** The data of the largest former ensemble counts. Two of the same size are an obstacle. */
function fromOtherEnsembles(changes: readonly PlannedChange[], hostName: HostName): readonly PlannedChange[] {
  const [largest = [], ...others] = formerEnsembles(changes, hostName);
  return others.every((each) => each.length < largest.length) ? others.flat() : [];
}

/** They stop before they start: two ensembles can exchange a server. */
export function stopsFirst(steps: readonly Step[]): readonly Step[] {
  const early = steps.filter(
    (step, index) => step.action === "stop" && steps.slice(0, index).some((earlier) => shareService(earlier, step)),
  );
  return [...early, ...steps.filter((step) => !early.includes(step))];
}

function shareService(left: Step, right: Step): boolean {
  return left.service === right.service && left.nodes.some((node) => right.nodes.includes(node));
}
