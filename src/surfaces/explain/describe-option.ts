// Describes an option across versions, for `explain` and the editor.
import { capitalize } from "../../compiler/diagnostics/wording.ts";
import { listOf, ownCondition, type Condition, type Conditional } from "../../compiler/catalog/condition.ts";
import { describeLimits, describeRange, specialValues } from "../../compiler/catalog/number-range.ts";
import {
  optionIn,
  type Caveat,
  type Comparison,
  type DefaultFacts,
  type TransitionRule,
  type Note,
  type OptionFacts,
  type Relation,
} from "../../compiler/catalog/option.ts";
import { versionIntervals, valuesByVersion, type VersionInterval } from "../../compiler/catalog/availability.ts";
import { entryForVersion, inVersionRange, type VersionRange, type Version } from "../../compiler/catalog/version.ts";
import { expectedOf } from "../../compiler/catalog/types.ts";
import { describeCondition, describeConditions } from "./describe-condition.ts";

export type OptionDescription = ReturnType<typeof describeOption>;

export interface NamedRange extends VersionInterval {
  readonly name: string;
}

/** `versions` is sorted from oldest to newest. `all` contains every option of the daemon. */
export function describeOption(
  facts: OptionFacts,
  all: ReadonlyMap<string, OptionFacts>,
  versions: readonly Version[],
) {
  const supported = versions.filter((version) => optionIn(facts, version) !== undefined);
  const within = (versionRange: VersionRange): VersionInterval[] =>
    versionIntervals(supported, (version) => inVersionRange(versionRange, version));
  const intervalOf = (
    versionRange: VersionRange,
    predicate: (version: Version) => boolean = () => true,
  ): VersionInterval | undefined => {
    const matching = supported.filter((version) => inVersionRange(versionRange, version) && predicate(version));
    const [first, last] = [matching[0], matching.at(-1)];
    return first === undefined || last === undefined ? undefined : { first, last };
  };
  /** Describes a rule that involves another option. `side` is `theirs` if that option, `owner`, declares the rule. */
  const relation = (rule: Relation, side: "ours" | "theirs", owner: string) => {
    const option = side === "ours" ? rule.option : owner;
    const other = all.get(option);
    const range = intervalOf(rule, (version) => other !== undefined && optionIn(other, version) !== undefined);
    return range === undefined ? [] : [{ option, words: formatRelation(rule, side, owner, all), ...range }];
  };
  /** Describes each item, and adds the first and last version of the option that the item applies to. */
  const withVersions = <Item extends VersionRange, Description>(
    items: readonly Item[] = [],
    describe: (item: Item) => Description,
  ) =>
    items.flatMap((item) => {
      const range = intervalOf(item);
      return range === undefined ? [] : [{ ...describe(item), ...range }];
    });
  /** ``If the value is inside `/tmp`, `dataDir` can be deleted …`` */
  const sentence = (fact: Conditional, statement: string): string => {
    const conditions = describeConditions(fact, facts, all);
    return `${capitalize(conditions === "" ? statement : `${conditions}, ${statement}`)}.`;
  };
  const fields = facts.shape === undefined ? [] : facts.shapes?.get(facts.shape)?.fields;
  const { deprecated, managed, required } = facts;
  const deprecation = deprecated === undefined ? undefined : intervalOf(deprecated);
  return {
    name: facts.name,
    summary: facts.summary,
    type: valuesByVersion(supported, (version) => describeType(facts, version)),
    /** The unit of a plain number; undefined if there is none or values include their unit. */
    unit: facts.unit === "mesos" ? undefined : facts.unit,
    /** The syntax of structured strings; see `formats` in option.ts. */
    format:
      facts.formats === undefined
        ? []
        : valuesByVersion(supported, (version) => entryForVersion(facts.formats ?? [], version)?.format ?? ""),
    /** `null` if there is no default. */
    default: valuesByVersion(supported, (version) => describeDefault(entryForVersion(facts.default ?? [], version))),
    releases: versionIntervals(versions, (version) => supported.includes(version)),
    required: required === undefined || required === false ? [] : within(required === true ? {} : required),
    environment: facts.environment,
    systemProperty: facts.systemProperty,
    aliases: (facts.aliases ?? []).flatMap((alias) => {
      const ranges = within(alias);
      return ranges.length === 0 ? [] : [{ name: alias.name, deprecated: alias.deprecated === true, releases: ranges }];
    }),
    deprecated:
      deprecation === undefined ? undefined : { ...deprecation, use: deprecated?.use, note: deprecated?.note },
    renamedFrom: facts.renamedFrom,
    renamedTo: facts.renamedTo,
    conflicts: [
      ...(facts.conflicts ?? []).flatMap((rule) => relation(rule, "ours", facts.name)),
      // A conflict is declared by one of the two options.
      ...[...all.values()].flatMap(({ name, conflicts = [] }) =>
        conflicts
          .filter(({ option }) => option === facts.name && name !== facts.name)
          .flatMap((rule) => relation(rule, "theirs", name)),
      ),
    ],
    requires: (facts.requires ?? []).flatMap((rule) => relation(rule, "ours", facts.name)),
    /** Constraints relative to other options: `at most perf_interval`. */
    compared: withVersions(facts.compared, (rule) => ({ words: formatComparison(rule) })),
    /** Cases in which the daemon ignores the option. */
    ineffective: withVersions(facts.ineffective, (caveat) => ({
      why: caveat.why,
      condition: describeConditions(unstatedConditions(caveat, facts), facts, all) || undefined,
    })),
    /** Cases in which the daemon exits, or fails later. */
    risky: [
      ...withVersions([...(facts.fatal ?? []), ...(facts.risky ?? [])], (caveat) => ({
        text: sentence(caveat, `\`${facts.name}\` ${caveat.why}`),
      })),
      ...withVersions(describeClasses(facts), ({ text }) => ({ text })),
    ],
    /** Actions required outside the cluster after a change. */
    outside: withVersions(facts.outside, (action) => ({ text: sentence(action, `after a change, ${action.text}`) })),
    /** Changes that have no safe strategy. Version changes are covered by the upgrade documentation instead. */
    unsafe: withVersions(
      facts.detours?.filter((each) => each.problem !== undefined && ![each.changes, each.with].includes("release")),
      ({ title, problem = "", first = "" }) => ({ text: `${capitalize(title)}: ${problem}. ${capitalize(first)}.` }),
    ),
    /** Changes that require more than a rolling restart. */
    detours: withVersions(
      facts.detours?.filter((each) => each.problem === undefined && ![each.changes, each.with].includes("release")),
      (rule) => ({ text: describeTransition(rule) }),
    ),
    /** The allowed values, and the fields of a JSON value. */
    words: withVersions(facts.words, ({ name }) => ({ name })),
    fields: withVersions(fields, ({ name }) => ({ name })),
    managed: managed === undefined || intervalOf(managed) === undefined ? undefined : managed.why,
    notes: withVersions(facts.notes, ({ text }) => ({ text })),
  };
}

/** Formats the other option of a rule, with the condition: `isolation = filesystem/linux, if …`. */
function formatRelation(
  rule: Relation,
  side: "ours" | "theirs",
  owner: string,
  all: ReadonlyMap<string, OptionFacts>,
): string {
  const is = (option: string): string => (all.get(option)?.type === "list" ? "contains" : "is");
  const has = rule.has === undefined ? undefined : listOf(rule.has).join(" or ");
  const own = ownCondition(rule)?.is;
  const ownEquals = own === undefined ? undefined : ownCondition(rule);
  const plain = (condition: Condition): string =>
    describeCondition({ option: owner, ...condition }, undefined, all).replaceAll("`", "");
  const ownValue = own === undefined ? undefined : listOf(own).join(" or ");
  // A rule between two items of the same list.
  if (rule.option === owner) return `${has ?? ""}, if ${owner} contains ${ownValue ?? ""}`;
  const values = { [rule.option]: has, [owner]: ownValue };
  const [ours, theirs] = side === "ours" ? [owner, rule.option] : [rule.option, owner];
  const conditions = [
    ...(values[ours] === undefined ? [] : [`${ours} ${is(ours)} ${values[ours]}`]),
    ...listOf(rule.when).flatMap((condition) => (condition === ownEquals ? [] : plain(condition))),
  ];
  const named = values[theirs] === undefined ? theirs : `${theirs} = ${values[theirs]}`;
  const exceptions = listOf(rule.unless).map(plain);
  return [
    named,
    ...(conditions.length === 0 ? [] : [`if ${conditions.join(" and ")}`]),
    ...(exceptions.length === 0 ? [] : [`unless ${exceptions.join(" or ")}`]),
  ].join(", ");
}

/** The conditions under which an option has no effect, without those that go without saying or that `why` names. */
function unstatedConditions({ when, unless, why }: Caveat, { type }: OptionFacts): Conditional {
  const isImplied = ({ option, is }: Condition): boolean =>
    option === undefined && type === "boolean" && listOf(is).join() === "true";
  const [first, ...others] = listOf(when).filter((condition) => !isImplied(condition));
  const required: Conditional = first === undefined ? {} : { when: [first, ...others] };
  const isNamed = ({ option }: Condition): boolean => option !== undefined && why.includes(option);
  if ([...listOf(required.when), ...listOf(unless)].every(isNamed)) return {};
  return unless === undefined ? required : { ...required, unless };
}

function describeTransition({ title, rounds = [] }: TransitionRule): string {
  const results = rounds.map(({ result }) => result).join(", then ");
  const summary = results === "" ? "old and new services are incompatible" : `a multi-phase change in which ${results}`;
  return `${capitalize(title)}: ${summary}. Run \`mesosc plan\` to see the steps.`;
}

function formatComparison({ option: name, of, must, times = 1, or = [] }: Comparison): string {
  const option = of === undefined ? name : `${name} of the ${of}`;
  switch (must) {
    case "equal":
      return `equal to ${option}`;
    case "not-exceed":
      return `at most ${option}`;
    case "exceed":
      return `more than ${times === 1 ? "" : `${times} times `}${option}`;
    case "be-among":
      return `a subset of ${[option, ...or].join(" and ")}`;
  }
}

function describeType(facts: OptionFacts, version: Version): string {
  const option = optionIn(facts, version);
  if (option === undefined) return "";
  const { minimum, maximum, above } = option;
  const limits = (minimum ?? maximum ?? above) === undefined ? undefined : describeLimits(option, String);
  const bounds = describeRange(option) ?? limits;
  const range = [bounds === undefined ? "" : `, ${bounds}`, ...specialValues(option)].join("; ");
  const off = option.form === "flag" ? "; can only be enabled" : "";
  // `words` depend on the version and are listed separately.
  const { values, ...open } = option;
  const expected = expectedOf(facts.words === undefined && values !== undefined ? option : open);
  const form = option.expects === undefined || expected.includes(option.expects) ? "" : `: ${option.expects}`;
  return `${expected}${form}${range}${off}`;
}

function describeDefault(fallback: DefaultFacts | undefined): string | number | boolean | null {
  if (fallback?.words !== undefined) return fallback.words;
  return fallback?.variable === undefined ? (fallback?.value ?? null) : `the variable ${fallback.variable}`;
}

/** For an option that names a Java class: the effect of an unknown class, and the built-in ones. */
function describeClasses({ classes }: OptionFacts): readonly Note[] {
  if (classes === undefined) return [];
  const names = classes.builtIn?.map(({ name }) => `\`${name}\``) ?? [];
  const builtIn = names.length === 0 ? "" : ` Built-in classes in \`${classes.package}\`: ${names.join(", ")}.`;
  return [{ text: `If the class doesn't exist, ${classes.otherwise}.${builtIn}` }];
}
