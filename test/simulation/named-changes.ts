// Finds the changes that written scenarios name.
import type { ClusterChange } from "./changes.ts";
import {
  caRotations,
  changesOf,
  kinds,
  observerChangesOf,
  securityChanges,
  typicalRollouts,
  type Kind,
} from "./inputs.ts";
import { restores } from "./restore-inputs.ts";

function membershipChanges(kind: Kind): readonly ClusterChange[] {
  return [...changesOf(kind, 7), ...(kind.service === "zookeeper" ? observerChangesOf(kind, 6) : [])];
}

export function changesIn(scenarios: readonly string[]): readonly object[] {
  const names = new Set(scenarios.map((each) => each.split(" / ")[0]));
  const all = [
    ...typicalRollouts,
    ...caRotations,
    ...securityChanges,
    ...kinds.flatMap(membershipChanges),
    ...restores,
  ];
  return all.filter(({ name }) => names.has(name));
}
