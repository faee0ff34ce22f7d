// The rollout strategy for one role's services: what their change requires beyond a rolling restart, which is usually nothing.
//
// Suppose that an ensemble begins to require authentication:
//
//     transition-rules.ts   finds the rules for the change     "requiring client authentication", for `enforce.auth.enabled`
//     membership.ts         plans the interim voters           none, because the members stay
//     phases.ts             combines both into phases          one, in which `enforce.auth.enabled` is still false
//     blockers.ts           finds what no order makes safe     nothing
//     interim.ts            builds each phase's cluster        the new settings, except for that option
//
// The plan then restarts the servers twice, and pauses in between, so that the clients can get their credentials.
//
// overlap.ts and succession.ts are the two ways to replace a ZooKeeper server without downtime.
import type { Change } from "../../../readers/records/compare-settings.ts";
import { peerPortsOf } from "../../../compiler/record/server-address.ts";
import { serverKey } from "../../../compiler/record/server-line.ts";
import { isAddress } from "../../../compiler/record/value.ts";
import type { ServerAddress } from "../../../compiler/record/record.ts";
import type { Group } from "../../../support/group-by.ts";
import { transitionRulesFor, waitsForOthers } from "./transition-rules.ts";
import { blockersFor, type Blocker } from "./blockers.ts";
import type { PlannedChange } from "../changes/planned-change.ts";
import type { FinalSettings, Phase, RotationPhase, RotationStage } from "./phase.ts";
import { finalSettings, phasesFor } from "./phases.ts";
import { sufficientVoters } from "./membership.ts";
import { overlapFor, type Overlap } from "./overlap.ts";
import type { Rotation } from "../certificates/rotation.ts";
import type { TransitionRule } from "../../../compiler/catalog/option.ts";

export interface GroupChange {
  /** See `groupOf`. */
  readonly group: string;
  readonly changes: Readonly<Group<PlannedChange>>;
  /** The voters after the change. */
  readonly voters: readonly string[];
  readonly strategy: Strategy;
}

export interface Strategy {
  /** The interim restarts before the services get their final settings. */
  readonly phases: readonly Phase[];
  /** Undefined if no transition rule has phases. */
  readonly final: FinalSettings | undefined;
  /** Whether the final settings wait until all other groups have changed, as when masters stop accepting plaintext. */
  readonly comesLast: boolean;
  /** Whether all old services stop before the first new one starts. */
  readonly pauses: boolean;
  /** Whether restarted services can't communicate with the services that haven't restarted yet. */
  readonly splitsGroup: boolean;
  /** The titles of the rules with which old and new services can't form one quorum, or elect one leader. */
  readonly incompatibilities: readonly string[];
  /** See `sufficientVoters`. */
  readonly sufficientVoters: number;
  /** If the group takes part in a CA rotation: the purpose of each phase, and of the last restart. */
  readonly rotation?: readonly RotationStage[] | undefined;
  /** Set if a leaving server votes until the others have their final list. */
  readonly overlap?: Overlap;
  /** Why no order of steps is safe. */
  readonly blockers: readonly Blocker[];
}

export const rollingStrategy: Strategy = {
  phases: [],
  final: undefined,
  comesLast: false,
  pauses: false,
  splitsGroup: false,
  incompatibilities: [],
  sufficientVoters: 0,
  blockers: [],
};

/** `changes` belong to one group, and `all` to all groups. `voters` are the voters after the change. */
export function strategyFor(
  changes: readonly PlannedChange[],
  all: readonly PlannedChange[],
  voters: readonly string[],
  rotation?: Rotation,
): Strategy {
  const rules = [...new Set(changes.flatMap((change) => transitionRulesFor(change, all)))];
  const phases = phasesFor(changes, rules, voters, rotation?.phases);
  // A rotation has no phases if the old certificates are unusable, such as expired ones. All services then restart together.
  const swapsCa = rotation?.phases.length === 0;
  const areSeveral = changes.length > 1;
  // A framework needs no quorum, so an old and a new instance that can't find each other would both lead.
  const movesFramework = changes.some((change) => change.target.role === "framework" && hasMoved(change));
  const strategy: Strategy = {
    phases,
    final: finalSettings(changes, rules),
    // This depends on the rules and not on `phases`, which is empty if an interrupted rollout has already completed them.
    comesLast: rules.some(waitsForOthers),
    pauses: areSeveral && (movesFramework || rules.some(({ stops }) => stops)),
    splitsGroup: swapsCa || rules.some(({ apart }) => apart) || (areSeveral && changes.some(hasMoved)),
    incompatibilities: rules.filter(separatesPeers).map(({ title }) => title),
    sufficientVoters: sufficientVoters(changes, voters),
    rotation: rotation === undefined || swapsCa ? undefined : stagesOf(rotation, phases),
    blockers: [...blockersFor(changes, rules, voters, phases), ...(rotation?.blockers ?? [])],
  };
  // An overlap supplies its own phase and its own steps, so it can't be combined with any other requirement.
  const isPlain = rotation === undefined && [rules, phases, strategy.blockers].every(({ length }) => length === 0);
  const overlap = isPlain ? overlapFor(changes, voters) : undefined;
  return overlap === undefined ? strategy : { ...strategy, phases: overlap.phases, overlap };
}

/**
 * The purpose of each phase, and then that of the last restart, which is usually to drop the old CA.
 *
 * If the new truststore keeps the old CA, a phase of the rotation can have no interim settings. It then equals the final restart,
 * isn't among `phases`, and gives that restart its name: the first such phase if no other restart precedes, and otherwise the
 * last.
 */
function stagesOf(rotation: Rotation, phases: readonly Phase[]): readonly RotationStage[] {
  const names = phases.flatMap((phase) => phase.rotation?.name ?? []);
  const isEmpty = ({ settings }: RotationPhase): boolean =>
    settings.values().every((nodeSettings) => nodeSettings.length === 0);
  const final = names.length === 0 ? rotation.phases.find(isEmpty) : rotation.phases.findLast(isEmpty);
  return [...names, final?.name ?? "drop-old-ca"];
}

/** A phase with `until` serves the clients or the other roles, and not the peers. */
function separatesPeers({ apart, stops, rounds }: TransitionRule): boolean {
  return apart === true || stops === true || rounds?.some(({ until }) => until === undefined) === true;
}

/** Whether the address, port, ensemble, path or ID by which its peers find a service changes. */
function hasMoved({ kind, changes, service, target, movedUrls = [] }: PlannedChange): boolean {
  return changes.some((change) => {
    if (change.kind === "id") return true;
    if (change.name === target.rollout.meetAt) return movedUrls.includes(change.name);
    // Chronos has its path in a separate option.
    if (target.statePaths.includes(change.name)) return kind === "stateless";
    return change.name === serverKey(service.id) && changesAddress(change);
  });
}

function changesAddress({ before, after }: Change): boolean {
  return isAddress(before) && isAddress(after) && hostAndPorts(before) !== hostAndPorts(after);
}

/** Omits the server's role. */
function hostAndPorts(address: ServerAddress): string {
  return [address.host, ...peerPortsOf(address)].join(":");
}
