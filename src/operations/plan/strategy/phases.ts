// Plans the phases of a change: restarts with interim settings, for cases where the old and the new settings are incompatible.
//
// A transition rule defines its phases in `rounds`. The one for requiring client authentication has a single phase:
// `{ settings: { "enforce.auth.enabled": "false" }, until: "clients" }`. With that `until`, the rollout pauses after the restart.
// The operator updates the clients, and runs the rollout again, which plans anew from the interim settings.
import type { TransitionRule } from "../../../compiler/catalog/option.ts";
import { majority } from "../../../compiler/model/voters.ts";
import type { Change } from "../../../readers/records/compare-settings.ts";
import { isSameSetting, readOptionOrVariable } from "../../../readers/records/setting-name.ts";
import { printRecordValue } from "../../../compiler/record/value.ts";
import { quorumOption, votersByPhase } from "./membership.ts";
import { lastPhasesOf } from "./transition-rules.ts";
import {
  endsPhase,
  finalValue,
  hasReached,
  isFinal,
  settingsIn,
  type FinalSettings,
  type Phase,
  type RotationPhase,
} from "./phase.ts";
import type { PlannedChange } from "../changes/planned-change.ts";

/** Transition rules, a membership change and a CA rotation share phases. `changes` belong to one group; `voters` are its final voters. */
export function phasesFor(
  changes: readonly PlannedChange[],
  rules: readonly TransitionRule[],
  voters: readonly string[],
  rotation: readonly RotationPhase[] = [],
): readonly Phase[] {
  const phaseVoters = votersByPhase(changes, voters);
  const count = Math.max(phaseVoters.length, rotation.length, ...rules.map(({ rounds: phases = [] }) => phases.length));
  const phases: Phase[] = [];
  for (let index = 0; index < count; index++) {
    const facts = rules.flatMap((rule) => atOrLast(rule.rounds ?? [], index) ?? []);
    const voting = atOrLast(phaseVoters, index);
    const settings = Object.fromEntries(facts.flatMap((each) => Object.entries(each.settings)));
    phases.push({
      facts,
      voters: voting,
      settings: { ...settings, ...quorumSetting(changes, voting) },
      rotation: atOrLast(rotation, index),
    });
  }
  return withoutRedundant(phases, changes);
}

/** A rule with fewer phases than the others stays in its last phase until all have finished. */
function atOrLast<Item>(items: readonly Item[], index: number): Item | undefined {
  return items[index] ?? items.at(-1);
}

/** Sets the quorum size, if the daemon doesn't derive it itself. */
function quorumSetting([first]: readonly PlannedChange[], voters: readonly string[] | undefined): Phase["settings"] {
  const option = first && quorumOption(first);
  if (option === undefined || voters === undefined) return {};
  return { [option]: String(majority(voters.length)) };
}

/** An interrupted rollout may have completed the first phases, and the last ones may equal the cluster file. */
function withoutRedundant(phases: readonly Phase[], changes: readonly PlannedChange[]): readonly Phase[] {
  // This is the run after the pause for clients, or the services accept the new clients anyway. Only the final restart remains.
  if (phases.every((phase) => changes.every((change) => isReadyForClients(phase, change)))) return [];
  const first = phases.findIndex((phase) => !changes.every((change) => hasReached(phase, change)));
  const last = phases.findLastIndex((phase) => !changes.every((change) => isFinal(phase, change)));
  return first === -1 ? [] : phases.slice(first, last + 1);
}

/**
 * Whether a phase exists only for clients, and the service has its settings already.
 *
 * Several rules can share a phase. After the pause, some of them no longer apply, but their interim settings are still deployed.
 * Those are leftovers: they differ from the cluster file, but the final restart replaces them, so they are no reason to repeat
 * the phase.
 */
function isReadyForClients(phase: Phase, change: PlannedChange): boolean {
  if (phase.voters !== undefined || phase.rotation !== undefined) return false;
  if (!phase.facts.every(({ until }) => until === "clients")) return false;
  const { target } = change;
  const phaseSettings = settingsIn(phase, change);
  const isLeftover = (each: Change): boolean =>
    !phaseSettings.some((setting) => isSameSetting(setting, each)) &&
    lastPhasesOf(target).some((last) => endsPhase(last, each, target));
  return hasReached(phase, { ...change, changes: change.changes.filter((each) => !isLeftover(each)) });
}

/**
 * What the last restart changes, compared with the last phase: `settings` get their final values, such as `enforce.auth.enabled`
 * "true", and `unset` are removed. `dropped` are the settings that kept their deployed values during the phase, because the rule
 * `keeps` them. Undefined if no transition rule has phases.
 */
export function finalSettings(
  changes: readonly PlannedChange[],
  rules: readonly TransitionRule[],
): FinalSettings | undefined {
  const facts = rules.flatMap(({ rounds: phases = [] }) => phases.slice(-1));
  // The first service that restarts in place represents the group. The other kinds are added, removed or replaced.
  const change = changes.find(({ kind }) => kind === "changed" || kind === "stateless");
  if (change === undefined || facts.length === 0) return undefined;
  const settings: Record<string, string> = {};
  const unset = new Set<string>();
  for (const [name, interim] of facts.flatMap((each) => Object.entries(each.settings))) {
    const value = finalValue(readOptionOrVariable(name), change);
    if (value === undefined) unset.add(name);
    else if (printRecordValue(value) !== interim) settings[name] = printRecordValue(value);
  }
  const dropped = new Set(facts.flatMap(({ keeps = [] }) => keeps));
  return { settings, unset: [...unset], dropped: [...dropped] };
}
