// A phase of a rollout, and the interim settings that a service has during it.
import type { PhaseFacts } from "../../../compiler/catalog/option.ts";
import { isSameValue } from "../../../readers/records/compare-values.ts";
import type { Change } from "../../../readers/records/compare-settings.ts";
import type { RecordText, RecordValue } from "../../../compiler/record/record.ts";
import {
  isSameSetting,
  printSettingName,
  readOptionOrVariable,
  type SettingName,
} from "../../../readers/records/setting-name.ts";
import { defaultOf, isRecordText, printRecordValue } from "../../../compiler/record/value.ts";
import type { DaemonTarget } from "../../../compiler/targets/target.ts";
import { isKnown, Secret } from "../../../support/secret.ts";
import { versionOf, type PlannedChange } from "../changes/planned-change.ts";
import { PemFile } from "../certificates/pem-file.ts";

/** One restart of all services in a group, with settings that apply until the next restart. */
export interface Phase {
  /** This phase's definition in each transition rule. */
  readonly facts: readonly PhaseFacts[];
  /** By option, or `environment NAME`. */
  readonly settings: Readonly<Record<string, string>>;
  /** The voters. Undefined if all services have the voters of the cluster file. */
  readonly voters: readonly string[] | undefined;
  readonly rotation?: RotationPhase | undefined;
}

/** The restarts that replace a CA, in order. Every group completes one before any group begins the next. */
export const rotationStages = ["trust-both", "switch-certificates", "drop-old-ca"] as const;

export type RotationStage = (typeof rotationStages)[number];

export interface RotationPhase {
  readonly name: RotationStage;
  /** The keys and truststores, by node. */
  readonly settings: ReadonlyMap<string, readonly InterimSetting[]>;
}

/** How the settings of the cluster file differ from those of the last phase. */
export interface FinalSettings {
  /** By option, or `environment NAME`. */
  readonly settings: Readonly<Record<string, string>>;
  /** The settings that become unset. */
  readonly unset: readonly string[];
  /** The settings that kept their previous values until now. */
  readonly dropped: readonly string[];
}

/** A setting that applies only during a phase. */
export interface InterimSetting extends SettingName {
  /** Undefined if the setting is unset during the phase. */
  readonly value: RecordText | undefined;
}

/** A service's interim settings. All other settings have the values of the cluster file. */
export function settingsIn(
  { facts, settings, rotation }: Phase,
  { node, changes, target }: Pick<PlannedChange, "node" | "changes" | "target">,
): readonly InterimSetting[] {
  const patterns = facts.flatMap(({ keeps = [] }) => keeps);
  const given = Object.entries(settings).map(([name, value]) => ({ ...readOptionOrVariable(name), value }));
  const kept = changes
    .filter((change) => patterns.some((pattern) => matches(printSettingName(change, target), pattern)))
    .filter((change) => findSetting(given, change) === undefined);
  return [...kept.map(previousSetting), ...given, ...(rotation?.settings.get(node) ?? [])];
}

/** The deployed value as an interim setting. A secret remains a secret. */
export function previousSetting({ kind, name, before }: Change): InterimSetting {
  return { kind, name, value: before === undefined || isRecordText(before) ? before : printRecordValue(before) };
}

/** Whether the service already has the configuration of the phase. */
export function hasReached(phase: Phase, change: PlannedChange): boolean {
  if (change.kind === "added") return false;
  const settings = settingsIn(phase, change);
  const waitsForLater = (each: Change): boolean => {
    const interim = findSetting(settings, each);
    return interim !== undefined && isSameText(interim.value, each.before);
  };
  const unchanged = settings.filter((setting) => findSetting(change.changes, setting) === undefined);
  return change.changes.every(waitsForLater) && unchanged.every((setting) => isFinalValue(setting, change));
}

/** Whether a change only ends a phase: it replaces one of its interim values, or removes a setting that it keeps. */
export function endsPhase({ settings, keeps = [] }: PhaseFacts, change: Change, target: DaemonTarget): boolean {
  const name = printSettingName(change, target);
  if (Object.hasOwn(settings, name)) return isSameText(settings[name], change.before);
  return change.after === undefined && keeps.some((pattern) => matches(name, pattern));
}

/** Whether the phase gives the service the configuration of the cluster file. */
export function isFinal(phase: Phase, change: PlannedChange): boolean {
  return phase.voters === undefined && settingsIn(phase, change).every((setting) => isFinalValue(setting, change));
}

/** Whether the service must restart between two phases. Without `next`, it restarts with its final settings. */
export function needsRestart(phase: Phase, next: Phase | undefined, change: PlannedChange): boolean {
  // The servers of an ensemble have a list of all voters.
  if (change.target.role === "ensemble" && phase.voters?.join() !== next?.voters?.join()) return true;
  const old = settingsIn(phase, change);
  const now = next === undefined ? [] : settingsIn(next, change);
  const valueIn = (settings: readonly InterimSetting[], name: SettingName): RecordValue | undefined => {
    const interim = findSetting(settings, name);
    return interim === undefined ? finalValue(name, change) : interim.value;
  };
  return [...old, ...now].some((name) => !isSameText(valueIn(old, name), valueIn(now, name)));
}

/** The value after the change: the service's own setting, or the default. */
export function finalValue({ kind, name }: SettingName, change: PlannedChange): RecordValue | undefined {
  const { service, target } = change;
  if (kind === "variable") return service.environment[name];
  return service.options[name] ?? defaultOf(target, versionOf(change), name);
}

function isFinalValue(setting: InterimSetting, change: PlannedChange): boolean {
  return isSameText(setting.value, finalValue(setting, change));
}

/** An unset value equals an empty one. */
function isSameText(left: RecordValue = "", right: RecordValue = ""): boolean {
  // Different secrets print the same. Missing ones can't be compared, and cause no restart.
  const areSecrets = [left, right].every((each) => each instanceof Secret && isKnown(each));
  if (areSecrets || left instanceof PemFile || right instanceof PemFile) return isSameValue(left, right) === true;
  return left === right || printRecordValue(left) === printRecordValue(right);
}

function findSetting<Setting extends SettingName>(all: readonly Setting[], wanted: SettingName): Setting | undefined {
  return all.find((each) => isSameSetting(each, wanted));
}

function matches(name: string, pattern: string): boolean {
  return pattern.endsWith("*") ? name.startsWith(pattern.slice(0, -1)) : name === pattern;
}
