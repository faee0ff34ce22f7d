// Looks up the settings of a role's members, with or without the daemon's defaults.
import { readText } from "../catalog/types.ts";
import type { Value } from "../catalog/value.ts";
import { settingOf, type Member, type Role, type Setting } from "./cluster.ts";
import type { SettingSyntax } from "../syntax/syntax.ts";
import type { Span } from "../text/source.ts";
import { firstOfEach, type Group } from "../../support/group-by.ts";
import { isWritten, settingSpan, spanKey } from "./spans.ts";
import { optionIn, type Option } from "../catalog/option.ts";
import { dataVersion } from "../catalog/newer-version.ts";
import type { Version } from "../catalog/version.ts";

export interface SettingGroup {
  readonly setting: Setting;
  readonly members: Group<Member>;
  /** The written value, or the start of the role's declaration. */
  readonly span: Span;
}

export interface MemberSetting {
  readonly setting: Setting;
  readonly member: Member;
  readonly span: Span;
}

/** The written settings of an option, one for each span and value, in the order of the members. */
export function writtenSettings(members: readonly Member[], key: string): readonly SettingGroup[] {
  return settingGroups(members, key, "written");
}

/** Like `writtenSettings`. With `all`, also returns derived settings, one for each value. */
export function settingGroups(
  members: readonly Member[],
  key: string,
  which: "written" | "all",
): readonly SettingGroup[] {
  // Fast path: checks query many options, and most are not set.
  if (!members.some(({ settings }) => settings.has(key))) return [];
  const groups = new Map<string, SettingGroup>();
  // Most members share their settings.
  const groupOf = new Map<Setting, SettingGroup>();
  for (const member of members) {
    const setting = settingOf(member, key);
    if (setting === undefined || (which === "written" && !isWritten(setting))) continue;
    const known = groupOf.get(setting);
    if (known !== undefined) {
      known.members.push(member);
      continue;
    }
    const span = settingSpan(setting, member.role);
    const name = `${spanKey(span)}=${setting.text}`;
    const other = groups.get(name);
    other?.members.push(member);
    const group = other ?? { setting, members: [member], span };
    groups.set(name, group);
    groupOf.set(setting, group);
  }
  return [...groups.values()];
}

/** The members of a group share one setting, but may differ in everything else, so the first can't stand for the others. */
export function* eachMember(groups: readonly SettingGroup[]): Iterable<MemberSetting> {
  for (const { setting, members, span } of groups) for (const member of members) yield { setting, member, span };
}

/**
 * One member for each combination of a version and the settings of `keys`, which must be all the options that the caller
 * reads. For a rule that is too slow for every member, such as one that compares pairs. Other rules visit all members.
 */
export function distinctMembers(members: readonly Member[], keys: readonly string[]): readonly Member[] {
  // Fast path: most members are like the previous one.
  const candidates = members.filter((member, index) => !isAlike(member, members[index - 1], keys));
  if (candidates.length < 2) return candidates;
  const ids = new Map<Setting | undefined, number>();
  const identify = ({ settings, invalidOptions }: Member, key: string): number => {
    if (invalidOptions.has(key)) return -1;
    const setting = settings.get(key);
    if (!ids.has(setting)) ids.set(setting, ids.size);
    return ids.get(setting) ?? -1;
  };
  return firstOfEach(candidates, (member) => `${member.version} ${keys.map((key) => identify(member, key)).join()}`);
}

function isAlike(member: Member, other: Member | undefined, keys: readonly string[]): boolean {
  if (member.version !== other?.version || member.invalidOptions !== other.invalidOptions) return false;
  return keys.every((key) => member.settings.get(key) === other.settings.get(key));
}

/** `key = value` in a role's own block, for mesosc settings that are not in the model (`ids`, `peerPort`). */
export function blockSetting(role: Role, key: string): SettingSyntax | undefined {
  return role.syntax.block?.items.find(
    (item): item is SettingSyntax => item.kind === "setting" && item.key.text === key,
  );
}

/** The setting, or the daemon's default. Undefined if the value is only known at run time. */
export function effectiveValue(member: Member, key: string): Value | undefined {
  const setting = settingOf(member, key);
  if (setting !== undefined) return setting.value;
  const option = optionOf(member, key);
  return option?.default === undefined ? undefined : readText(String(option.default), option);
}

/** A number, a duration in milliseconds, or a size in bytes. */
export function numericValue(value: Value | undefined): number | undefined {
  switch (value?.kind) {
    case "number":
      return value.value;
    case "duration":
      return value.milliseconds;
    case "size":
      return value.bytes;
    default:
      return undefined;
  }
}

/** The items of a list or of a comma-separated string. For `role=weight`, returns only the role. */
export function wordsOf(value: Value | undefined): readonly string[] {
  if (value?.kind === "list") return value.items.map(String);
  return value?.kind === "text"
    ? String(value.text)
        .split(",")
        .map((word) => word.trim().replace(/=.*/, ""))
    : [];
}

/** Like `effectiveValue`, as a string. */
export function effectiveText(member: Member, key: string): string | undefined {
  const text = settingOf(member, key)?.text ?? optionOf(member, key)?.default;
  return text === undefined ? undefined : String(text);
}

/** The option as defined in the member's version. */
export function optionOf({ role, version }: Member, key: string): Option | undefined {
  const facts = role.target.options.get(key);
  return facts === undefined ? undefined : optionIn(facts, version);
}

/** The member as it would be with a different version installed. */
export function withRelease(member: Member, release: Version): Member {
  return { ...member, release, version: dataVersion(member.role.target, release) };
}
