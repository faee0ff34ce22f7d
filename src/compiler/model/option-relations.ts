// Evaluates relations between options: conflicts, requirements, and settings that have no effect.
import { listOf, ownCondition, type Conditional } from "../catalog/condition.ts";
import type { Option, OptionFacts } from "../catalog/option.ts";
import { memoize, memoizeByText } from "../../support/memoize.ts";
import type { Member, Role, Setting } from "./cluster.ts";
import { applies } from "./conditions.ts";
import { writtenSettings, type SettingGroup } from "./member-settings.ts";
import { hasValue, isNameSet, wordOf } from "./option-values.ts";
import { isPassed } from "./secret-settings.ts";
import type { DaemonTarget } from "../targets/target.ts";
import { isWritten } from "./spans.ts";
import { distinctSettings } from "./transport.ts";

/** The daemon's options that declare `fact`. Cached, because a cluster can have thousands of roles. */
export const optionsWith: (target: DaemonTarget, fact: keyof OptionFacts) => readonly OptionFacts[] = memoizeByText(
  (target: DaemonTarget, fact) =>
    [...target.options.values()].filter((facts) => facts[fact as keyof OptionFacts] !== undefined),
);

/** The keys of a role's settings whose options declare `fact`. The cost doesn't grow with the option data. */
export function keysWith(role: Role, fact: keyof OptionFacts): readonly string[] {
  const keys: string[] = [];
  for (const { name, declared } of factsSetIn(role)) if (declared.has(fact)) keys.push(name);
  return keys;
}

/** The explicit settings of a role whose options declare `fact`. */
export function settingsWith(role: Role, fact: keyof OptionFacts): readonly SettingGroup[] {
  return keysWith(role, fact).flatMap((key) => writtenSettings(role.members, key));
}

/** Options have many different shapes, which makes it slow to look for a missing property. */
const declaredFacts = memoize(({ name, facts }: Option) => {
  const entries = Object.entries(facts).filter(([, value]) => value !== undefined);
  return { name, declared: new Set(entries.map(([fact]) => fact)) };
});

const factsSetIn = memoize((role: Role) => [...optionsSetIn(role).values()].map(({ option }) => declaredFacts(option)));

/** Whether the cluster file sets the option for a member of the role. */
export function isWrittenIn(role: Role, key: string): boolean {
  return isWritten(optionsSetIn(role).get(key));
}

/** Whether a member of the role has the option, explicit or derived. */
export function isSetIn(role: Role, key: string): boolean {
  return optionsSetIn(role).has(key);
}

/** The options that any member of the role has. */
export function keysSetIn(role: Role): readonly string[] {
  return [...optionsSetIn(role).keys()];
}

/** One setting for each option, preferring an explicit one. */
const optionsSetIn = memoize((role: Role): ReadonlyMap<string, Setting> => {
  const options = new Map<string, Setting>();
  for (const { setting } of distinctSettings(role)) {
    if (!isWritten(options.get(setting.option.name))) options.set(setting.option.name, setting);
  }
  return options;
});

/** The relations that apply to a role's members because of a setting, whether they are satisfied or not. */
export function* relationsOf(role: Role, kind: "conflicts" | "requires") {
  for (const key of keysWith(role, kind)) {
    for (const member of role.members) {
      const setting = member.settings.get(key);
      if (setting === undefined || !isPassed(setting) || isIneffective(setting, member)) continue;
      for (const relation of setting.option.facts[kind] ?? [])
        if (applies(relation, member, setting)) yield { member, setting, relation, word: wordIn(relation, setting) };
    }
  }
}

/** Whether the member has, or may have, the option or the value that a setting requires. */
export function isSatisfied({ option, has }: NonNullable<OptionFacts["requires"]>[number], member: Member): boolean {
  const values = listOf(has);
  if (values.length === 0) return isNameSet(member, option) !== false;
  return values.some((value) => hasValue(member, option, value) !== false);
}

/** The value of the setting that a fact is about; for a list, the matching item. */
export function wordIn(fact: Conditional, setting: Setting): string {
  return wordOf(ownCondition(fact)?.is, setting) ?? "";
}

/** Whether the daemon ignores the setting. An ignored setting can't prevent it from starting. */
export function isIneffective(setting: Setting, member: Member): boolean {
  return setting.option.facts.ineffective?.some((caution) => applies(caution, member, setting)) === true;
}

/** The two settings, with the one to report first: the written one, or the later one if both were written. */
export function laterFirst(first: Setting, second: Setting): readonly [Setting, Setting] {
  if (!isWritten(first)) return [second, first];
  if (!isWritten(second)) return [first, second];
  const [left, right] = [first.keySpan, second.keySpan];
  const isLater = left?.source === right?.source && (left?.start ?? 0) > (right?.start ?? 0);
  return isLater ? [first, second] : [second, first];
}
