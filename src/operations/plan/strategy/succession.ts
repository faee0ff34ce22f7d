// Replaces ZooKeeper servers without downtime.
//
// Votes are counted by server ID, so a new server that takes over the ID of a stopped one votes at once, although the others still
// have the old address. They can then restart one at a time.
//
// A new ID can't do that in an ensemble of three, and needs four interim voters instead: see overlap.ts.
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { majority } from "../../../compiler/model/voters.ts";
import type { Change } from "../../../readers/records/compare-settings.ts";
import { parseServerId } from "../../../compiler/record/server-line.ts";
import { isAddress } from "../../../compiler/record/value.ts";
import { isObserverLine } from "../changes/observers.ts";
import { nodesOf, type PlannedChange } from "../changes/planned-change.ts";
import type { Stage } from "../order/stages.ts";
import { lineOf, mixedListsBlocker } from "./mixed-lists.ts";

export interface Succession {
  /** The old voters: their nodes, or their addresses if this plan doesn't stop them. */
  readonly replaced: readonly string[];
  /** Why the other servers have to restart together nevertheless. */
  readonly blocker: string | undefined;
}

/**
 * A stage is the part of a rollout that leads from the voters `before` to those `after`. From z1, z2 and z3 to z1, z2 and z4,
 * where z4 gets the ID 3, the result is `{ replaced: ["z3"], blocker: undefined }`. Undefined unless the stage replaces a
 * minority of the voters with as many new servers.
 */
export function successionIn(stage: Stage): Succession | undefined {
  const { target, staying, before, after, restarting } = stage;
  // `succession` lists the daemon's versions that support this. Only ZooKeeper has it.
  if (target.rollout.succession === undefined || stage.promoting.length + stage.demoting.length > 0) return undefined;
  // The staying voters must be a quorum by themselves, under the old list (`stage.quorum`) and under the new one.
  if (staying.length < Math.max(stage.quorum, majority(after.length))) return undefined;
  const joining = stage.starting.filter(({ node }) => after.includes(node));
  // Without a state file, steps are planned in advance for placeholder nodes, which have no IDs.
  if (joining.length === 0 || joining.some(({ service }) => service.id === undefined)) return undefined;
  const replaced = new Map<string, string>();
  for (const change of restarting.flatMap(({ changes }) => changes)) {
    const host = formerHost(change);
    if (host !== undefined) replaced.set(change.name, host);
  }
  for (const change of stage.stopping) if (before.includes(change.node)) replaced.set(lineOf(change), change.node);
  if (replaced.size !== joining.length) return undefined;
  return { replaced: [...replaced.values()], blocker: blockerOf(stage, joining, replaced) };
}

/** `replaced` has the old voters by their `server.N`. */
function blockerOf(
  stage: Stage,
  joining: readonly PlannedChange[],
  replaced: ReadonlyMap<string, string>,
): string | undefined {
  const { restarting } = stage;
  const lines = new Set([...replaced.keys(), ...joining.map(lineOf)]);
  if (restarting.some(({ changes }) => changes.some(({ name }) => !lines.has(name))))
    return "other settings change together with the replacement";
  // A stage with a `phase`, or one that isn't the first, means that the change takes several restarts.
  if (stage.mustRestartTogether || stage.phase !== undefined || !stage.isFirst)
    return "with these settings, servers with different server lists can't work together";
  // A server that moves between ensembles is planned as a removal and an addition. Only such a removal has a `member`, which is
  // the service in the cluster file.
  const moved = stage.stopping.find(({ member }) => member !== undefined);
  if (moved !== undefined) return `${moved.node} joins another ensemble at its old address`;
  const ids = [...replaced.keys()].flatMap((key) => parseServerId(key) ?? []);
  // Some versions accept a new address only from a server with a higher ID, so the lowest ID is the worst case.
  const blocker = mixedListsBlocker(restarting, Math.min(...ids));
  if (blocker !== undefined) return blocker;
  if (joining.every((change) => replaced.has(lineOf(change)))) return undefined;
  const [nodes, old] = [formatList(nodesOf(joining)), formatList([...replaced.values()])];
  const reuse = joining.length === 1 ? "doesn't reuse the server ID" : "don't reuse the server IDs";
  return `${nodes} ${reuse} ${formatList(ids.map(String))} of ${old}`;
}

/** Whether the server lists a voter's ID with a former host. It counts that voter's vote, but can't follow it as a leader. */
export function listsFormerHost({ changes }: PlannedChange): boolean {
  return changes.some((change) => change.after !== undefined && formerHost(change) !== undefined);
}

/** The host of a voter whose line is removed, or gets a different host. */
function formerHost({ before, after }: Change): string | undefined {
  if (!isAddress(before) || isObserverLine(before)) return undefined;
  return isAddress(after) && after.host === before.host ? undefined : before.host;
}
