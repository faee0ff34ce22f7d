// Puts the conditions of a fact into words, so that documentation never shows a conditional fact as a general one.
import { listOf, type Condition, type Conditional } from "../../compiler/catalog/condition.ts";
import type { OptionFacts } from "../../compiler/catalog/option.ts";
import type { DaemonOptions } from "./option-context.ts";

/** For example, ``if the value is inside `/tmp`, unless `users` is set``. Empty if the fact is unconditional. */
export function describeConditions({ when, unless }: Conditional, owner: OptionFacts, options: DaemonOptions): string {
  const describeAll = (conditions: readonly Condition[]): readonly string[] =>
    conditions.map((condition) => describeCondition(condition, owner, options)).filter((text) => text !== "");
  return joinConditions(describeAll(listOf(when)), describeAll(listOf(unless)));
}

export function joinConditions(required: readonly string[], exceptions: readonly string[]): string {
  const parts: string[] = [];
  if (required.length > 0) parts.push(`if ${required.join(" and ")}`);
  if (exceptions.length > 0) parts.push(`unless ${exceptions.join(" or ")}`);
  return parts.join(", ");
}

/**
 * `owner` is the option that the fact belongs to, which the text calls "the value". The result is empty if the fact's
 * own text states the condition.
 */
export function describeCondition(
  condition: Condition,
  owner: OptionFacts | undefined,
  options: DaemonOptions,
): string {
  if (condition.stated === true) return "";
  const clauses = { ...describeValueTests(condition, owner, options), ...describeServiceTests(condition) };
  return Object.values(clauses)
    .filter((clause) => clause !== false)
    .join(" and ");
}

/** A clause for each property of a condition, or `false` if there is nothing to say about it. */
type Clauses<Test extends keyof Condition> = Record<Test, string | false>;

type ServiceTest = "section" | "packaging" | "kernel" | "idAbove" | "members" | "observers";

/** Defined by exclusion, so that a new property of `Condition` is a type error until it has a clause. */
type ValueTest = Exclude<keyof Condition, ServiceTest | "stated">;

function describeValueTests(
  condition: Condition,
  owner: OptionFacts | undefined,
  options: DaemonOptions,
): Clauses<ValueTest> {
  const { option, is, not, means, like, unlike, lacking, below, powerOfTwo } = condition;
  const subject = option === undefined || option === owner?.name ? "the value" : `\`${option}\``;
  const tested = option === undefined ? owner : options.get(option);
  const [verb, negatedVerb] = tested?.type === "list" ? ["contains", "doesn't contain"] : ["is", "is not"];
  const acceptsAnyValue = [is, not, like, unlike, lacking, below, powerOfTwo].every((test) => test === undefined);
  // `means` says in words what the regular expressions in `like` and `unlike` match.
  const showsPatterns = means === undefined;
  return {
    option: option !== undefined && acceptsAnyValue && `\`${option}\` is set`,
    is: is !== undefined && `${subject} ${verb} ${formatAlternatives(listOf(is))}`,
    not: not !== undefined && `${subject} ${negatedVerb} \`${not}\``,
    means: means !== undefined && `${subject} ${means}`,
    like: like !== undefined && showsPatterns && `${subject} matches \`${like}\``,
    unlike: unlike !== undefined && showsPatterns && `${subject} doesn't match \`${unlike}\``,
    lacking: lacking !== undefined && `${subject} doesn't contain \`${lacking}\``,
    below: below !== undefined && `${subject} is inside \`${below}\``,
    powerOfTwo: powerOfTwo === true && `${subject} is a power of two`,
  };
}

function describeServiceTests(condition: Condition): Clauses<ServiceTest> {
  const { section, packaging, kernel, idAbove, members, observers } = condition;
  return {
    section: section !== undefined && "`jvm` sets `heap` or `options`",
    packaging: packaging !== undefined && `\`packaging\` is ${formatAlternatives(packaging)}`,
    kernel: kernel !== undefined && `the kernel is ${kernel} or newer`,
    idAbove: idAbove !== undefined && `the server ID is greater than ${idAbove}`,
    members: members !== undefined && `the role has at least ${members} members`,
    observers: observers === true && "the ensemble has observers",
  };
}

function formatAlternatives(values: readonly string[]): string {
  return values.map((value) => `\`${value}\``).join(" or ");
}
