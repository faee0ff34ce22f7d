// Describes what can go wrong when an option is set or changed.
import type { VersionInterval } from "../../compiler/catalog/availability.ts";
import { listOf, type Condition, type Conditional } from "../../compiler/catalog/condition.ts";
import type { Caveat, Note, OptionFacts, TransitionRule } from "../../compiler/catalog/option.ts";
import { capitalize } from "../../compiler/diagnostics/wording.ts";
import { describeConditions } from "./describe-condition.ts";
import { describeWithVersions, type OptionContext } from "./option-context.ts";

interface VersionedNote extends VersionInterval {
  readonly text: string;
}

interface IneffectiveCase extends VersionInterval {
  readonly why: string;
  readonly condition: string | undefined;
}

/** The cases in which the daemon ignores the option. */
export function describeIneffectiveCases({ facts, options, versions }: OptionContext): readonly IneffectiveCase[] {
  return describeWithVersions(facts.ineffective, versions, (caveat) => ({
    why: caveat.why,
    condition: describeConditions(omitRedundantConditions(caveat, facts), facts, options) || undefined,
  }));
}

/** The cases in which the daemon exits, or fails later. */
export function describeRisks(context: OptionContext): readonly VersionedNote[] {
  const { facts, versions } = context;
  const { name, fatal = [], risky = [] } = facts;
  const risks = describeWithVersions([...fatal, ...risky], versions, (caveat) => ({
    text: formatSentence(caveat, `\`${name}\` ${caveat.why}`, context),
  }));
  return [
    ...joinAdjacent(risks, context),
    ...describeWithVersions(describeUnknownClass(facts), versions, ({ text }) => ({ text })),
  ];
}

/** Joins consecutive notes that have the same text, if no version lies between them. */
function joinAdjacent(notes: readonly VersionedNote[], { versions }: OptionContext): readonly VersionedNote[] {
  const joined: VersionedNote[] = [];
  for (const note of notes) {
    const previous = joined.at(-1);
    if (previous?.text === note.text && versions[versions.indexOf(previous.last) + 1] === note.first)
      joined[joined.length - 1] = { ...previous, last: note.last };
    else joined.push(note);
  }
  return joined;
}

/** The actions that a change requires outside the cluster. */
export function describeExternalActions(context: OptionContext): readonly VersionedNote[] {
  return describeWithVersions(context.facts.outside, context.versions, (action) => ({
    text: formatSentence(action, `after a change, ${action.text}`, context),
  }));
}

/** The changes that have no safe strategy. */
export function describeUnsafeChanges({ facts, versions }: OptionContext): readonly VersionedNote[] {
  const rules = listTransitionRules(facts).filter(({ problem }) => problem !== undefined);
  return describeWithVersions(rules, versions, ({ title, problem = "", first: advice = "" }) => ({
    text: `${capitalize(title)}: ${problem}. ${capitalize(advice)}.`,
  }));
}

/** The changes that have a strategy, but require more than a rolling restart. */
export function describeTransitions({ facts, versions }: OptionContext): readonly VersionedNote[] {
  const rules = listTransitionRules(facts).filter(({ problem }) => problem === undefined);
  return describeWithVersions(rules, versions, ({ title, rounds: phases = [] }) => {
    const results = phases.map(({ result }) => result).join(", then ");
    const summary =
      results === "" ? "old and new services are incompatible" : `a multi-phase change in which ${results}`;
    return { text: `${capitalize(title)}: ${summary}. Run \`mesosc plan\` to see the steps.` };
  });
}

/** Omits the rules about version changes, which the upgrade documentation covers. */
function listTransitionRules({ detours = [] }: OptionFacts): readonly TransitionRule[] {
  return detours.filter((rule) => rule.changes !== "release" && rule.with !== "release");
}

function omitRedundantConditions({ when, unless, why }: Caveat, { type }: OptionFacts): Conditional {
  // Nobody expects an effect from a disabled flag, so "if the value is `true`" adds nothing.
  const isImplied = ({ option, is }: Condition): boolean =>
    option === undefined && type === "boolean" && listOf(is).join() === "true";
  const required = listOf(when).filter((condition) => !isImplied(condition));

  // A reason that names the option of every condition already says when it applies.
  const isNamedInReason = ({ option }: Condition): boolean => option !== undefined && why.includes(option);
  if ([...required, ...listOf(unless)].every(isNamedInReason)) return {};

  const [first, ...others] = required;
  return { ...(first && { when: [first, ...others] }), ...(unless && { unless }) };
}

/** Empty unless the option's value is the name of a Java class. */
function describeUnknownClass({ classes }: OptionFacts): readonly Note[] {
  if (classes === undefined) return [];
  const names = classes.builtIn?.map(({ name }) => `\`${name}\``) ?? [];
  const builtIn = names.length === 0 ? "" : ` Built-in classes in \`${classes.package}\`: ${names.join(", ")}.`;
  return [{ text: `If the class doesn't exist, ${classes.otherwise}.${builtIn}` }];
}

/** Puts a fact's conditions before a statement: ``If the value is inside `/tmp`, `dataDir` can be deleted …`` */
function formatSentence(fact: Conditional, statement: string, { facts, options }: OptionContext): string {
  const conditions = describeConditions(fact, facts, options);
  return `${capitalize(conditions === "" ? statement : `${conditions}, ${statement}`)}.`;
}
