// Describes how an option depends on other options: the rows "conflicts with", "requires" and "must be" of its page.
import type { VersionInterval } from "../../compiler/catalog/availability.ts";
import { listOf, ownCondition, type Condition, type StringOrList } from "../../compiler/catalog/condition.ts";
import { optionIn, type Comparison, type Relation } from "../../compiler/catalog/option.ts";
import { describeCondition, joinConditions } from "./describe-condition.ts";
import { describeWithVersions, findInterval, type OptionContext } from "./option-context.ts";

interface RuleDescription extends VersionInterval {
  readonly words: string;
}

interface RelationDescription extends RuleDescription {
  /** The other option. */
  readonly option: string;
}

/** Only one of two options declares their conflict, but the pages of both show it. */
export function describeConflicts(context: OptionContext): readonly RelationDescription[] {
  const { facts, options } = context;
  const descriptions = (facts.conflicts ?? []).flatMap((rule) => describeRelation(rule, facts.name, context) ?? []);
  for (const { name, conflicts = [] } of options.values()) {
    if (name === facts.name) continue;
    const rules = conflicts.filter(({ option }) => option === facts.name);
    descriptions.push(...rules.flatMap((rule) => describeRelation(rule, name, context) ?? []));
  }
  return descriptions;
}

export function describeRequirements(context: OptionContext): readonly RelationDescription[] {
  const { name, requires = [] } = context.facts;
  return requires.flatMap((rule) => describeRelation(rule, name, context) ?? []);
}

export function describeComparisons({ facts, versions }: OptionContext): readonly RuleDescription[] {
  return describeWithVersions(facts.compared, versions, (rule) => ({ words: formatComparison(rule) }));
}

/** `owner` is the option that declares the rule. Undefined if the rule applies to no version that has both options. */
function describeRelation(rule: Relation, owner: string, context: OptionContext): RelationDescription | undefined {
  const option = owner === context.facts.name ? rule.option : owner;
  const otherFacts = context.options.get(option);
  if (otherFacts === undefined) return undefined;
  const sharedVersions = context.versions.filter((version) => optionIn(otherFacts, version) !== undefined);
  const interval = findInterval(rule, sharedVersions);
  return interval && { option, words: formatRelation(rule, owner, context), ...interval };
}

/** Names the other option first, and then the conditions: `isolation = filesystem/linux, if …, unless …`. */
function formatRelation(rule: Relation, owner: string, { facts, options }: OptionContext): string {
  const ownerCondition = ownCondition(rule);
  const ownerSide = { name: owner, values: formatValues(ownerCondition?.is) };
  const targetSide = { name: rule.option, values: formatValues(rule.has) };
  // A rule that refers to its own option relates two items of a list, such as two isolators.
  if (rule.option === owner) return `${targetSide.values ?? ""}, if ${owner} contains ${ownerSide.values ?? ""}`;

  const [described, other] = owner === facts.name ? [ownerSide, targetSide] : [targetSide, ownerSide];
  // With two options in one sentence, "the value" would be ambiguous, so every condition names its option.
  const formatClause = (condition: Condition): string =>
    describeCondition({ option: owner, ...condition }, undefined, options).replaceAll("`", "");

  const required: string[] = [];
  if (described.values !== undefined) {
    const verb = options.get(described.name)?.type === "list" ? "contains" : "is";
    required.push(`${described.name} ${verb} ${described.values}`);
  }
  for (const condition of listOf(rule.when)) {
    const isShownAsValues = condition === ownerCondition && ownerSide.values !== undefined;
    if (!isShownAsValues) required.push(formatClause(condition));
  }

  const setting = other.values === undefined ? other.name : `${other.name} = ${other.values}`;
  const conditions = joinConditions(required, listOf(rule.unless).map(formatClause));
  return conditions === "" ? setting : `${setting}, ${conditions}`;
}

function formatValues(values: StringOrList | undefined): string | undefined {
  return values === undefined ? undefined : listOf(values).join(" or ");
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
