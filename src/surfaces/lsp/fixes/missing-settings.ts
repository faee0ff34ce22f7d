// Finds the required settings that a role lacks, each with its usual value.
import { listOf } from "../../../compiler/catalog/condition.ts";
import type { Option } from "../../../compiler/catalog/option.ts";
import type { Change } from "../../../compiler/diagnostics/advice.ts";
import type { Member, Role } from "../../../compiler/model/cluster.ts";
import { effectiveValue, optionOf, wordsOf } from "../../../compiler/model/member-settings.ts";
import { optionsWith, relationsOf } from "../../../compiler/model/option-relations.ts";
import { hasValue, isSet } from "../../../compiler/model/option-values.ts";
import { firstOfEach } from "../../../support/group-by.ts";
import { itemsIn } from "../amended-items.ts";
import { keyOf } from "../../../compiler/link/amend/merge.ts";
import { areaOf } from "../block-context.ts";
import type { SectionArea } from "../../../compiler/link/values/blocks.ts";
import { toWordOrString, writeValue } from "../../../formatter/write-value.ts";

interface Missing extends Pick<Change, "section" | "key"> {
  /** Undefined if only the user has the value. A placeholder would compile. */
  readonly value: string | undefined;
}

export function findMissingSettings(role: Role): readonly Missing[] {
  return firstOfEach([...missingOptions(role), ...missingInSections(role)], ({ key }) => key);
}

/** The missing settings that have a usual value. */
export function proposeSettings(role: Role): readonly Change[] {
  return findMissingSettings(role).flatMap(({ value, ...place }) =>
    value === undefined ? [] : { owner: role, value, ...place },
  );
}

function* missingOptions(role: Role): Iterable<Missing> {
  const isMissing = (option: Option, member: Member): boolean =>
    isSet(member, option.facts) === false && !member.unsetOptions.has(option.name) && !option.name.endsWith(".N");
  for (const { name: key } of optionsWith(role.target, "required")) {
    for (const member of role.members) {
      const option = optionOf(member, key);
      if (option?.required === true && isMissing(option, member))
        yield { section: undefined, key, value: usualValue(option) };
    }
  }
  // Several settings can each require an item of the same list.
  const lists = new Map<string, Set<string>>();
  for (const { member, relation } of relationsOf(role, "requires")) {
    const { option: key, has } = relation;
    const option = optionOf(member, key);
    const [wanted] = listOf(has);
    if (option === undefined) continue;
    if (wanted === undefined) {
      if (isMissing(option, member)) yield { section: undefined, key, value: usualValue(option) };
    } else if (listOf(has).every((each) => hasValue(member, key, each) === false)) {
      if (option.type !== "list") yield { section: undefined, key, value: written(wanted) };
      else lists.set(key, (lists.get(key) ?? new Set(wordsOf(effectiveValue(member, key)))).add(wanted));
    }
  }
  for (const [key, items] of lists) yield { section: undefined, key, value: `[${[...items].map(written).join(", ")}]` };
}

function* missingInSections({ syntax }: Role): Iterable<Missing> {
  for (const item of itemsIn(syntax)) {
    const section = item.kind === "section" ? areaOf(item) : undefined;
    const present = itemsIn(item).map(keyOf);
    for (const [key, example] of Object.entries((section && requiredSettings[section]) ?? {}))
      if (!present.includes(key))
        yield { section, key, value: example.includes("EXAMPLE") ? undefined : written(example) };
  }
}

function written(text: string): string {
  return writeValue(toWordOrString(text));
}

function usualValue({ name, type, values, facts }: Option): string | undefined {
  if (type === "credentials" || (type === "path" && facts.file !== true)) return undefined;
  if (facts.sensitive === true) return `secret("env:${name.replaceAll(/\W/g, "_").toUpperCase()}")`;
  const usual = facts.suggestions?.[0]?.name ?? values?.[0];
  return usual === undefined ? undefined : written(usual);
}

/** The settings that a section requires, each with an example value. */
export const requiredSettings: Readonly<Partial<Record<SectionArea, Readonly<Record<string, string>>>>> = {
  backup: { to: "/backup/zookeeper" },
  kerberos: { principal: "zookeeper/_HOST@EXAMPLE.COM", keytab: "/etc/zookeeper/zookeeper.keytab" },
};
