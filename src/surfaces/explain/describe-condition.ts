// Puts the conditions of a fact into words, so that documentation never shows a conditional fact as a general one.
import { listOf, type Condition, type Conditional } from "../../compiler/catalog/condition.ts";
import type { OptionFacts } from "../../compiler/catalog/option.ts";

type Options = ReadonlyMap<string, OptionFacts>;

/**
 * ``if the value is inside `/tmp`, unless `users` is set``. Empty if the fact is unconditional. A condition without an
 * option, or with the option `own`, is about the value of the option that the fact belongs to.
 */
export function describeConditions({ when, unless }: Conditional, own: OptionFacts, all: Options): string {
  const required = listOf(when).flatMap((condition) => describeCondition(condition, own, all) || []);
  const exceptions = listOf(unless).flatMap((condition) => describeCondition(condition, own, all) || []);
  return [
    ...(required.length === 0 ? [] : [`if ${required.join(" and ")}`]),
    ...(exceptions.length === 0 ? [] : [`unless ${exceptions.join(" or ")}`]),
  ].join(", ");
}

/** The type of `clauses` requires words for every kind of condition. */
export function describeCondition(condition: Condition, own: OptionFacts | undefined, all: Options): string {
  if (condition.stated === true) return "";
  const {
    option,
    is,
    not,
    like,
    unlike,
    lacking,
    below,
    powerOfTwo,
    section,
    packaging,
    kernel,
    idAbove,
    members,
    observers,
    means,
  } = condition;
  const subject = option === undefined || option === own?.name ? "the value" : `\`${option}\``;
  const isList = (option === undefined ? own : all.get(option))?.type === "list";
  const tests = { is, not, like, unlike, lacking, below, powerOfTwo };
  const isOnlySet = option !== undefined && Object.values(tests).every((test) => test === undefined);
  const clauses: Record<Exclude<keyof Condition, "stated">, string | false> = {
    option: isOnlySet && `\`${option}\` is set`,
    is: is !== undefined && `${subject} ${isList ? "contains" : "is"} ${anyOf(listOf(is))}`,
    not: not !== undefined && `${subject} ${isList ? "doesn't contain" : "is not"} \`${not}\``,
    means: means !== undefined && `${subject} ${means}`,
    like: like !== undefined && means === undefined && `${subject} matches \`${like}\``,
    unlike: unlike !== undefined && means === undefined && `${subject} doesn't match \`${unlike}\``,
    lacking: lacking !== undefined && `${subject} doesn't contain \`${lacking}\``,
    below: below !== undefined && `${subject} is inside \`${below}\``,
    powerOfTwo: powerOfTwo === true && `${subject} is a power of two`,
    section: section !== undefined && "`jvm` sets `heap` or `options`",
    packaging: packaging !== undefined && `\`packaging\` is ${anyOf(packaging)}`,
    kernel: kernel !== undefined && `the kernel is ${kernel} or newer`,
    idAbove: idAbove !== undefined && `the server ID is greater than ${idAbove}`,
    members: members !== undefined && `the role has at least ${members} members`,
    observers: observers === true && "the ensemble has observers",
  };
  return Object.values(clauses)
    .filter((clause) => clause !== false)
    .join(" and ");
}

function anyOf(values: readonly string[]): string {
  return values.map((value) => `\`${value}\``).join(" or ");
}
