// Determines whether members have the abilities that other roles require (`contracts` in target.json).
//
// An ability, such as a framework's "GPUs" or "authentication", depends on the version and on settings. A trait is a behavior
// that depends only on the version, such as ZooKeeper's "needs-both-session-limits".
import { inVersionRange } from "../catalog/version.ts";
import type { Member } from "./cluster.ts";
import { meets } from "./conditions.ts";
import type { Traits } from "../targets/target.ts";
import { effectiveText, optionOf } from "./member-settings.ts";

/**
 * Why a member lacks an ability. Undefined if the member has the ability or may have it.
 *
 * `ability` is the entry for the member's version, and `unmet` lists its conditions that fail. For "GPUs", Marathon 1.11 has
 * `unmet: [{ option: "enable_features", is: "gpu_resources" }]`. Chronos has no entry, so it gets no `ability`, and `unmet: []`.
 */
export function missingAbility(member: Member, name: string) {
  const entries = member.role.target.contracts.abilities?.[name] ?? [];
  const ability = entries.find((entry) => inVersionRange(entry, member.version));
  if (ability === undefined) return { ability, unmet: [] };
  const unmet = (ability.needs ?? []).filter((condition) => meets(member, condition) === false);
  return unmet.length === 0 ? undefined : { ability, unmet };
}

/** Whether the target data declares this trait for the member's version. */
export function hasTrait({ role, version }: Member, trait: keyof Traits): boolean {
  return role.target.traits[trait]?.some((range) => inVersionRange(range, version)) ?? false;
}

/**
 * Whether the option may select a Mesos module, which can load credentials from any source.
 *
 * The option's `values` are the built-in choices, so `authenticators = org_example_Auth` names a module, unlike `crammd5`. An
 * invalid value is unknown, and may name one too.
 */
export function usesModule(member: Member, option: string): boolean {
  if (member.invalidOptions.has(option)) return true;
  const text = effectiveText(member, option);
  return text !== undefined && optionOf(member, option)?.values?.includes(text) === false;
}
