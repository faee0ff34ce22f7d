// Servers that move between ensembles. They must not bring their data, so they leave the old ensemble and join the new one empty.
import type { HostName } from "../../../readers/records/compare-values.ts";
import { peersOf } from "../../../readers/records/server-lists.ts";
import { groupBy, without } from "../../../support/group-by.ts";
import { groupOf } from "../groups.ts";
import type { PlannedChange } from "./planned-change.ts";
import { kindOf } from "../steps/step-kinds.ts";
import type { Step } from "../steps/step.ts";

/** Splits the change of each moved server into a removal and an addition. */
export function withMovedServers(changes: readonly PlannedChange[], hostName: HostName): readonly PlannedChange[] {
  const groups = groupBy(changes, ({ service }) => groupOf(service));
  const moved = new Set(groups.values().flatMap((groupChanges) => fromOtherEnsembles(groupChanges, hostName)));
  return changes.flatMap((change): readonly PlannedChange[] => {
    const { previous, service } = change;
    if (previous === undefined || !moved.has(change)) return [change];
    // In another cluster, the other ensemble can have the same name.
    const role = previous.role === service.role ? undefined : previous.role;
    return [
      { ...change, kind: "removed", service: { ...previous, role }, changes: [] },
      { ...change, kind: "added", previous: undefined, changes: [] },
    ];
  });
}

/** The largest deployed ensemble keeps its data. A tie is a blocker. */
function fromOtherEnsembles(changes: readonly PlannedChange[], hostName: HostName): readonly PlannedChange[] {
  const [largest = [], ...others] = previousEnsembles(changes, hostName);
  return others.every((each) => each.length < largest.length) ? others.flat() : [];
}

/** Stops moved servers before they start again, because two ensembles can exchange servers. */
export function stopsFirst(steps: readonly Step[]): readonly Step[] {
  const early = steps.filter(
    (step, index) =>
      kindOf(step).removes &&
      !kindOf(step).adds &&
      steps.slice(0, index).some((earlier) => !kindOf(earlier).keepsFiles && shareService(earlier, step)),
  );
  return [...early, ...steps.filter((step) => !early.includes(step))];
}

function shareService(left: Step, right: Step): boolean {
  return left.service === right.service && without(left.nodes, right.nodes).length < left.nodes.length;
}

interface PreviousEnsemble {
  /** From the lists of all its members. */
  readonly hosts: ReadonlySet<string>;
  readonly members: readonly PlannedChange[];
}

/**
 * The ensembles before the change, largest first. Servers were in one ensemble if their lists have a host in common. Ports are
 * left to `separateData`, which blocks the change: they aren't enough evidence to discard a server's data.
 */
function previousEnsembles(
  changes: readonly PlannedChange[],
  hostName: HostName,
): readonly (readonly PlannedChange[])[] {
  let ensembles: readonly PreviousEnsemble[] = [];
  for (const change of changes) {
    const hosts = listedServers(change, hostName);
    if (hosts.length === 0) continue;
    const overlapping = ensembles.filter((each) => hosts.some((host) => each.hosts.has(host)));
    const merged = {
      hosts: new Set([...hosts, ...overlapping.flatMap((each) => [...each.hosts])]),
      members: [...overlapping.flatMap(({ members }) => members), change],
    };
    ensembles = [...ensembles.filter((each) => !overlapping.includes(each)), merged];
  }
  return ensembles.map(({ members }) => members).toSorted((left, right) => right.length - left.length);
}

/** A standalone server is its own ensemble. Empty if its list is unknown. */
function listedServers({ node, previous, target }: PlannedChange, hostName: HostName): readonly string[] {
  const peers = target.role === "ensemble" && previous !== undefined ? peersOf(node, previous, hostName) : undefined;
  if (peers === undefined) return [];
  return peers.hosts.size === 0 ? [hostName(node)] : [...peers.hosts];
}
