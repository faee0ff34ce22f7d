// Decides whether a fact in the target data applies to a member, by evaluating its `when` and `unless` conditions.
// A condition is true, false or unknown (`undefined`). It is unknown if it depends on an invalid value or a missing secret,
// for example.
import { listOf, type Condition, type Conditional } from "../catalog/condition.ts";
import type { CertificateFacts, Option, OptionFacts } from "../catalog/option.ts";
import { inVersionRange } from "../catalog/version.ts";
import { ifKnown, matches } from "../../support/secret.ts";
import type { FeatureLimit } from "../targets/target.ts";
import { settingOf, type Member, type Role, type Setting } from "./cluster.ts";
import { hasValue, isInvalid, isNameSet, isSet, outsideValue, wordOf } from "./option-values.ts";
import { passedText } from "./secret-settings.ts";

/** False if any condition is unknown. A condition that names no option tests `subject`, the setting that the fact is about. */
export function applies(fact: Conditional, member: Member, subject?: Setting): boolean {
  return (
    inVersionRange(fact, member.version) &&
    listOf(fact.when).every((condition) => meets(member, condition, subject) === true) &&
    listOf(fact.unless).every((condition) => meets(member, condition, subject) === false)
  );
}

/** Whether the member doesn't work without the option. */
export function isRequired({ required, facts }: Option, member: Member): boolean {
  return required || facts.requiredIf?.some((condition) => applies(condition, member)) === true;
}

/** Whether the cluster file leaves the option to a default that it must not rely on. */
export function hasUnsafeDefault(facts: OptionFacts, member: Member): boolean {
  if (facts.unsafeDefault === undefined || isInvalid(member, facts) || member.unsetOptions.has(facts.name))
    return false;
  const setting = settingOf(member, facts.name);
  return setting?.keySpan === undefined && applies(facts.unsafeDefault, member, setting);
}

/** Whether the certificate must contain the address of the member's node. */
export function verifiesAddress({ verified }: CertificateFacts, member: Member): boolean {
  if (verified === undefined) return false;
  const conditions = verified.filter((condition) => inVersionRange(condition, member.version));
  return conditions.every((condition) => meets(member, condition) === true);
}

/** Why the member can't have a feature such as `metrics`; undefined if it can. */
export function featureLimit(member: Member, name: string): FeatureLimit | undefined {
  const { target } = member.role;
  const feature = target.features[name];
  if (feature !== undefined) return feature.unavailable?.find((limit) => applies(limit, member));
  if (name === "tls" && target.contracts.tls !== undefined) {
    const help = `set \`${target.contracts.tls} = true\` to connect to masters that use TLS`;
    return { why: "it has its own TLS options", help };
  }
  return { why: `its target has no \`features.${name}\``, help: "set the daemon's own options" };
}

/** Evaluates one condition, all of whose properties must match. */
export function meets(member: Member, condition: Condition, subject?: Setting): boolean | undefined {
  // These come first, because they are never unknown: if one fails, the condition is false whatever the option's value.
  if (!testMember(member, condition) || !testRole(member.role, condition)) return false;
  if (condition.option !== undefined) return testOption(member, condition.option, condition);
  return subject === undefined || testSetting(subject, condition);
}

function testMember(member: Member, { section, packaging, kernel, idAbove }: Condition): boolean {
  if (section === "jvm" && !member.jvm.has("heap") && !member.jvm.has("options")) return false;
  if (packaging !== undefined && !packaging.includes(member.packaging)) return false;
  if (kernel !== undefined && !inVersionRange({ since: kernel }, member.node.platform.kernel ?? "")) return false;
  return idAbove === undefined || (member.id ?? 0) > idAbove;
}

function testRole(role: Role, { members: minMembers = 0, observers }: Condition): boolean {
  if (role.members.length < minMembers) return false;
  if (observers !== true) return true;
  return role.kind === "ensemble" && role.servers.some(({ observer }) => observer);
}

function testOption(member: Member, name: string, condition: Condition): boolean | undefined {
  const facts = member.role.target.options.get(name);
  // A name that isn't an option is an environment variable.
  if (facts === undefined) return isNameSet(member, name);
  if (isInvalid(member, facts)) return undefined;

  const setting = settingOf(member, name);
  if (requiresSetting(condition)) return setting !== undefined && testSetting(setting, condition);

  const { is, not } = condition;
  const values = is ?? not;
  if (values === undefined) return isSet(member, facts);
  const mayBeSetOutside = setting === undefined && isSet(member, facts) !== false;
  if (mayBeSetOutside) return testOutsideValue(member, facts, condition);

  const isMatch = hasAnyValue(member, name, listOf(values));
  if (isMatch === undefined) return undefined;
  return is === undefined ? !isMatch : isMatch;
}

/** Unlike `is` and `not`, these properties never match an option's default. */
function requiresSetting({ like, unlike, lacking, below, powerOfTwo }: Condition): boolean {
  return (like ?? unlike ?? lacking ?? below ?? powerOfTwo) !== undefined;
}

const binaryPowerOfTwo = /^10*$/;

function testSetting(setting: Setting, condition: Condition): boolean | undefined {
  const { is, not, like, unlike, lacking, below, powerOfTwo } = condition;
  return ifKnown(
    () =>
      (is === undefined || wordOf(is, setting) !== undefined) &&
      (not === undefined || wordOf(not, setting) === undefined) &&
      (like === undefined || matches(passedText(setting), new RegExp(like))) &&
      (unlike === undefined || !matches(passedText(setting), new RegExp(unlike))) &&
      (lacking === undefined || !setting.text.includes(lacking)) &&
      (powerOfTwo === undefined || binaryPowerOfTwo.test(Number(setting.text).toString(2))) &&
      (below === undefined || setting.text.startsWith(`${below}/`)),
  );
}

const quoteOrComma = /["',]/;

/**
 * Tests a value that comes from a Java property or an environment variable. mesosc doesn't normalize such a value, and
 * daemons accept several spellings. So it can confirm `is`, but can never rule out a value.
 */
function testOutsideValue(member: Member, facts: OptionFacts, { is }: Condition): true | undefined {
  if (is === undefined) return undefined;
  const value = outsideValue(member, facts);
  if (typeof value !== "string") return undefined;
  const words = value === "1" ? ["1", "true"] : value.toLowerCase().split(quoteOrComma);
  return listOf(is).some((each) => words.includes(each.toLowerCase())) ? true : undefined;
}

function hasAnyValue(member: Member, name: string, values: readonly string[]): boolean | undefined {
  const results = values.map((value) => hasValue(member, name, value));
  if (results.includes(true)) return true;
  return results.includes(undefined) ? undefined : false;
}
