// The stages of the change to one role's services: one for each phase of interim settings, and a last one for the final settings.
//
// A new `maxClientCnxns` has no phases, so its only stage restarts all servers. Adding `users` to an ensemble has one, in which
// authentication is optional, and so two stages.
import { majority } from "../../../compiler/model/voters.ts";
import type { DaemonTarget } from "../../../compiler/targets/target.ts";
import { nodesOf, type PlannedChange } from "../changes/planned-change.ts";
import { needsRestart, type FinalSettings, type Phase, type RotationStage } from "../strategy/phase.ts";
import type { Overlap } from "../strategy/overlap.ts";
import type { GroupChange } from "../strategy/strategy.ts";
import { deployedQuorum, lowersQuorum, voterChange } from "../strategy/membership.ts";

export interface Stage {
  readonly target: DaemonTarget;
  /** Whether this is the first stage, in which new versions are installed and state is moved. */
  readonly isFirst: boolean;
  /** Undefined for the last stage. */
  readonly phase: Phase | undefined;
  /** Set only for the last stage after phases: how the final settings differ from those of the last phase. */
  readonly final: FinalSettings | undefined;
  /** The purpose of this stage in the replacement of a CA, such as "trust-both". */
  readonly rotation: RotationStage | undefined;
  readonly stopping: readonly PlannedChange[];
  readonly starting: readonly PlannedChange[];
  /** Excludes the servers that are promoted or demoted in this stage. */
  readonly restarting: readonly PlannedChange[];
  /** Observers that restart as voters, and voters that restart as observers. Both keep their data. */
  readonly promoting: readonly PlannedChange[];
  readonly demoting: readonly PlannedChange[];
  /** The voters before and after the stage. Empty if the services don't vote. */
  readonly before: readonly string[];
  readonly after: readonly string[];
  /** The number of votes required before the stage. */
  readonly quorum: number;
  /** With groups and weights: how many voters are a quorum, whichever they are. Otherwise 0. */
  readonly sufficientVoters: number;
  /** Whether the masters get a lower quorum, which could consist of masters that have missed a write. */
  readonly lowersQuorum: boolean;
  /** The nodes that vote both before and after the stage, and therefore have the data. */
  readonly staying: readonly string[];
  /** The staying voters that remain until the end. The others leave later, and the cluster file has no health checks for them. */
  readonly permanentVoters: readonly string[];
  /** Whether a rolling restart is impossible, regardless of the number of services. */
  readonly mustRestartTogether: boolean;
  /** Set if a leaving server keeps voting until the others have their final list. */
  readonly overlap: Overlap | undefined;
}

export function stagesFor({ changes, voters, strategy }: GroupChange): readonly Stage[] {
  const { staying, joining, leaving } = voterChange(changes, voters);
  const allVoters = new Set([...staying, ...joining, ...leaving]);
  const removed = changes.filter(({ kind }) => kind === "removed");
  const remaining = changes.filter(({ kind }) => kind !== "removed");
  const running = new Set(nodesOf(changes.filter(({ kind }) => kind !== "added")));
  const needsEveryVote = voters.length > 0 && strategy.sufficientVoters >= voters.length;
  const stages: Stage[] = [];
  for (const phase of [...strategy.phases, undefined]) {
    const previous = stages.at(-1);
    const isFirst = previous === undefined;
    const before = previous?.after ?? [...staying, ...leaving];
    const after = phase?.voters ?? voters;
    // Voters start and stop according to the voter list; all other services do so in the first stage.
    const stillVotes = (node: string): boolean => allVoters.has(node) && after.includes(node);
    const votesLater = (node: string): boolean => allVoters.has(node) && !after.includes(node);
    const stopping = removed.filter(({ node }) => running.has(node) && !stillVotes(node));
    const starting = remaining.filter(({ kind, node }) => kind === "added" && !running.has(node) && !votesLater(node));
    const continuing = remaining.filter(({ node }) => running.has(node));
    const promoting = continuing.filter(({ node }) => !before.includes(node) && after.includes(node));
    const demoting = continuing.filter(({ node }) => before.includes(node) && !after.includes(node));
    const restarting = continuing.filter(
      (change) => !promoting.includes(change) && !demoting.includes(change) && restartsIn(phase, previous, change),
    );
    const stayingVoters = before.filter((node) => after.includes(node));
    stages.push({
      target: changes[0].target,
      isFirst,
      phase,
      final: phase === undefined ? strategy.final : undefined,
      rotation: strategy.rotation?.[stages.length],
      stopping,
      starting,
      restarting,
      promoting,
      demoting,
      before,
      after,
      quorum: isFirst ? deployedQuorum(changes, voters) : majority(before.length),
      sufficientVoters: strategy.sufficientVoters,
      lowersQuorum: lowersQuorum(changes, voters, stayingVoters, [previous?.phase, phase]),
      staying: stayingVoters,
      permanentVoters: voters.filter((node) => before.includes(node) && after.includes(node)),
      // Either there is no leader while one service is down, or services with the new settings can't talk to the old ones.
      mustRestartTogether: needsEveryVote || (strategy.splitsGroup && isFirst),
      overlap: strategy.overlap,
    });
    for (const { node } of stopping) running.delete(node);
    for (const { node } of starting) running.add(node);
  }
  return stages;
}

/**
 * All services restart in the first stage. A "refused" change replaces its service there, which then restarts again only for a CA
 * rotation.
 */
function restartsIn(phase: Phase | undefined, previous: Stage | undefined, change: PlannedChange): boolean {
  if (previous?.phase === undefined) return true;
  return (change.kind !== "refused" || previous.rotation !== undefined) && needsRestart(previous.phase, phase, change);
}

export function changesVoters({ before, after, staying }: Stage): boolean {
  return staying.length < before.length || staying.length < after.length;
}
