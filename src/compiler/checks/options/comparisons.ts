// Evaluates the constraints between two options (`compared` in the option data), such as "`local_port_min` must not exceed
// `local_port_max`". The option `key` declares the constraint. The other option can belong to the same role or to another.
import type { Comparison, Option } from "../../catalog/option.ts";
import { inVersionRange } from "../../catalog/version.ts";
import type { Value } from "../../catalog/value.ts";
import { settingOf, type Cluster, type Member, type Role, type Setting } from "../../model/cluster.ts";
import {
  distinctMembers,
  effectiveText,
  effectiveValue,
  numericValue,
  optionOf,
  wordsOf,
} from "../../model/member-settings.ts";
import { groupBy } from "../../../support/group-by.ts";
import { isWrittenIn, optionsWith } from "../../model/option-relations.ts";
import { isWritten } from "../../model/spans.ts";
import { formatTime } from "../../model/timing.ts";
import { usesEnsemble } from "../../model/clients/zk-uses.ts";

/** The two values that violate a constraint. */
export interface Mismatch {
  readonly text: string;
  readonly otherText: string;
  /** For `be-among`, the items that the other option lacks. */
  readonly unlisted: readonly string[];
}

/** A constraint, applied to the roles that have its two options. */
interface Constraint {
  readonly role: Role;
  readonly key: string;
  readonly comparison: Comparison;
  readonly otherRole: Role;
}

interface Violation extends Constraint, Mismatch {
  /** Each setting is undefined unless the user wrote it. */
  readonly setting: Setting | undefined;
  readonly otherSetting: Setting | undefined;
  /** Whether `key` has the daemon's default, which means that neither the user nor mesosc has set it. */
  readonly isDefault: boolean;
}

export function* findViolations(
  cluster: Cluster,
  isRelevant: (comparison: Comparison) => boolean,
): Iterable<Violation> {
  const rolesByKind = groupBy(cluster.roles, ({ kind }) => kind);
  const findOtherRoles = (role: Role, { of: kind }: Comparison): readonly Role[] => {
    if (kind === undefined) return [role];
    const others = (rolesByKind.get(kind) ?? []).filter((other) => other !== role);
    return others.filter((other) => other.kind !== "ensemble" || usesEnsemble(role, other, cluster));
  };
  for (const role of cluster.roles) {
    for (const { name: key, compared = [] } of optionsWith(role.target, "compared")) {
      for (const comparison of compared) {
        // Without `otherwise`, a violation prevents the daemon from starting, and `options-disagree` reports it.
        if (comparison.otherwise === undefined || !isRelevant(comparison)) continue;
        for (const otherRole of findOtherRoles(role, comparison))
          yield* checkConstraint({ role, key, comparison, otherRole });
      }
    }
  }
}

/** Yields at most one violation for each distinct member of the role that has `key`. */
function* checkConstraint(constraint: Constraint): Iterable<Violation> {
  const { role, key, comparison, otherRole } = constraint;
  if (!isWrittenIn(role, key) && !isWrittenIn(otherRole, comparison.option)) return;
  const isSameDaemon = comparison.of === undefined;
  const otherMembers = isSameDaemon ? [] : distinctMembers(otherRole.members, [comparison.option]);
  for (const member of distinctMembers(role.members, isSameDaemon ? [key, comparison.option] : [key])) {
    const violation = findFirstViolation(constraint, member, isSameDaemon ? [member] : otherMembers);
    if (violation !== undefined) yield violation;
  }
}

function findFirstViolation(
  constraint: Constraint,
  member: Member,
  otherMembers: readonly Member[],
): Violation | undefined {
  const { key, comparison } = constraint;
  const setting = findWrittenSetting(member, key);
  for (const otherMember of otherMembers) {
    const otherSetting = findWrittenSetting(otherMember, comparison.option);
    // Two defaults aren't the user's mistake.
    if (setting === undefined && otherSetting === undefined) continue;
    const mismatch = compareOptions(key, comparison, member, otherMember);
    if (mismatch === undefined) continue;
    return {
      ...constraint,
      text: formatWithUnit(member, key) ?? mismatch.text,
      otherText: formatWithUnit(otherMember, comparison.option) ?? mismatch.otherText,
      unlisted: mismatch.unlisted,
      setting,
      otherSetting,
      isDefault: settingOf(member, key) === undefined,
    };
  }
  return undefined;
}

/** Undefined if the constraint holds, doesn't apply to the version, or involves a value that was reported as invalid. */
export function compareOptions(
  key: string,
  comparison: Comparison,
  member: Member,
  otherMember: Member,
): Mismatch | undefined {
  const otherKey = comparison.option;
  if (!inVersionRange(comparison, member.version)) return undefined;
  if (member.invalidOptions.has(key) || otherMember.invalidOptions.has(otherKey)) return undefined;

  const value = effectiveValue(member, key);
  const otherValue = effectiveValue(otherMember, otherKey);
  const text = effectiveText(member, key) ?? "";
  const otherText = effectiveText(otherMember, otherKey) ?? "";
  if (value === undefined) return undefined;

  if (comparison.must === "be-among") {
    const unlisted = findUnlisted(comparison, value, otherValue);
    return unlisted.length === 0 ? undefined : { text, otherText, unlisted };
  }
  if (otherValue === undefined) return undefined;
  const holds =
    comparison.must === "equal"
      ? text === otherText
      : respectsLimit(comparison, value, otherValue, optionOf(member, key));
  return holds ? undefined : { text, otherText, unlisted: [] };
}

function findUnlisted({ or = [], unset }: Comparison, value: Value, list: Value | undefined): readonly string[] {
  if (list === undefined && unset !== "empty") return [];
  const accepted = [...or, ...wordsOf(list)];
  return listItems(value).filter((item) => !accepted.includes(item));
}

/** Captures the Mesos role `web` in `cpus(web)`. */
const reservedResource = /^[^(]*\((.+)\)$/;

/** The items of a list. For resources, the Mesos roles that they are reserved for. */
function listItems(value: Value): readonly string[] {
  if (value.kind !== "pairs") return wordsOf(value);
  return [...new Set(value.pairs.flatMap(({ name }) => reservedResource.exec(name)?.[1] ?? []))];
}

/** Evaluates `exceed` or `not-exceed`. `option` is the option that has `value`. */
function respectsLimit(
  { must, times = 1, otherwise }: Comparison,
  value: Value,
  otherValue: Value,
  option: Option | undefined,
): boolean {
  const amount = numericValue(value);
  const limit = numericValue(otherValue);
  if (amount === undefined || limit === undefined) return true;
  if (must === "not-exceed") return amount <= limit;
  // 0 and -1 can mean "unlimited", which exceeds any limit. Only a constraint with `otherwise` reads them that way.
  const isUnlimited = (amount === 0 && option?.zero !== undefined) || (amount < 0 && option?.minusOne !== undefined);
  if (isUnlimited && otherwise !== undefined) return true;
  return amount > limit * times;
}

function findWrittenSetting(member: Member, key: string): Setting | undefined {
  const setting = settingOf(member, key);
  return isWritten(setting) ? setting : undefined;
}

/** Formats sizes and durations with a unit, because daemons use different units. */
function formatWithUnit(member: Member, key: string): string | undefined {
  const value = effectiveValue(member, key);
  if (value?.kind === "size") return `${value.bytes} bytes`;
  return value?.kind === "duration" ? formatTime(value.milliseconds) : undefined;
}
