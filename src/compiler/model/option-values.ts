// Tests a member's option values, whether they come from the cluster file, a variable or a default.
import { memoize } from "../../support/memoize.ts";
import { joinTexts, mapText, type Text } from "../../support/secret.ts";
import { listOf, type Condition } from "../catalog/condition.ts";
import { familyOf, type OptionFacts } from "../catalog/option.ts";
import { entryForVersion } from "../catalog/version.ts";
import { settingOf, type Member, type Setting } from "./cluster.ts";
import { mayHide, publicStart, wordsIn } from "./java/jvm-words.ts";
import { layoutOf } from "./layout-of.ts";
import { isPassed } from "./secret-settings.ts";
import { jvmArguments, statedUser } from "./service-settings.ts";

/** The setting's value if it is one of `wanted`; for a list, the matching item. Without `wanted`, the whole value. */
export function wordOf(wanted: Condition["is"], { option, value, text }: Setting): string | undefined {
  const words = value.kind === "list" ? text.split(option.separator ?? ",") : [text];
  return wanted === undefined ? text : words.find((word) => listOf(wanted).includes(word));
}

/** Whether the member's option has the value, or contains it if it is a list; undefined if that is unknown. */
export function hasValue(member: Member, name: string, wanted: string): boolean | undefined {
  if (member.invalidOptions.has(name)) return undefined;
  const setting = settingOf(member, name);
  if (setting !== undefined) {
    const { value, text } = setting;
    return value.kind === "list" ? text.split(setting.option.separator ?? ",").includes(wanted) : text === wanted;
  }
  const facts = member.role.target.options.get(name);
  const fallback = facts === undefined ? undefined : entryForVersion(facts.default ?? [], member.version);
  // With `account`, the default is the user that runs the service, as for Marathon's `mesos_user`.
  const layout = fallback?.account === true ? layoutOf(member) : undefined;
  if (layout !== undefined) return statedUser(member, layout) === wanted;
  // The data only describes such a default in words, such as "the system hostname".
  if (fallback?.words !== undefined) return undefined;
  return String(fallback?.value ?? "")
    .split(facts?.separator ?? ",")
    .includes(wanted);
}

/** Whether the option has a value that was rejected. For `group.N`, that is any option such as `group.1`. */
export function isInvalid({ invalidOptions }: Member, { name }: OptionFacts): boolean {
  if (invalidOptions.size === 0) return false;
  return invalidOptions.has(name) || [...invalidOptions].some((key) => familyOf(key) === name);
}

/**
 * Whether the option is set in the cluster file, as a Java property, or by an environment variable. Undefined if a secret
 * among the JVM options could set it. A rejected value counts, because the user has set the option.
 */
export function isSet(member: Member, facts: OptionFacts): boolean | undefined {
  if (isInvalid(member, facts)) return true;
  const setting = facts.name.endsWith(".N")
    ? member.settings.values().find(({ option }) => option.facts === facts)
    : settingOf(member, facts.name);
  // Some values are written by leaving the option out, such as `clientPort = 0`, so the daemon never gets them.
  if (setting !== undefined) return isPassed(setting);
  if (outsideValue(member, facts) !== undefined) return true;
  if (jvmWords(member).length === 0) return false;
  const start = propertyStart(member, facts);
  // No visible property sets the option. A secret could, unless the daemon reads this option only from its file.
  if (start === undefined || member.role.target.notProperties.includes(facts.name)) return false;
  return jvmWords(member).some((word) => mayHide(word, start)) ? undefined : false;
}

/** Like `isSet`, by name. A name that isn't an option is treated as a variable, which must be enabled. */
export function isNameSet(member: Member, name: string): boolean | undefined {
  const facts = member.role.target.options.get(name);
  if (facts !== undefined) return isSet(member, facts);
  return member.environment.some((each) => each.name === name && !["false", "0"].includes(String(each.text)));
}

/** The value that an option gets from a Java property or an environment variable. It isn't validated. */
export function outsideValue(member: Member, facts: OptionFacts): Text | undefined {
  if (hasNoJavaSettings(member)) return undefined;
  const start = propertyStart(member, facts);
  // `publicStart` is the text before a word's first secret: `-Dpassword=` for "-Dpassword=${secret}".
  const word = start === undefined ? undefined : jvmWords(member).findLast((each) => publicStart(each).includes(start));
  if (word !== undefined) return mapText(word, (text) => text.slice(text.indexOf("=") + 1));
  const variables = [facts.environment, entryForVersion(facts.default ?? [], member.version)?.variable];
  return member.environment.find(({ name }) => variables.includes(name))?.text;
}

/** How the JVM option that sets an option starts, such as `-Dzookeeper.ssl.keyStore.location=`. */
function propertyStart({ role }: Member, { name, systemProperty }: OptionFacts): string | undefined {
  const { propertyPrefix } = role.target;
  const property = systemProperty ?? (propertyPrefix === undefined ? undefined : propertyPrefix + name);
  return property === undefined ? undefined : `-D${property}=`.replace(/\.N=$/, ".");
}

/** The JVM options of the cluster file: those in variables that Java gets, and those in `jvm { options }`. */
export function jvmWords(member: Member): readonly Text[] {
  return hasNoJavaSettings(member) ? [] : listJvmWords(member);
}

/** True for most members of a large cluster, which then need no cache entry. */
function hasNoJavaSettings({ jvm, environment }: Member): boolean {
  return jvm.size === 0 && environment.length === 0;
}

const listJvmWords = memoize((member: Member): readonly Text[] => {
  const names = member.environment.length === 0 ? [] : jvmVariables(member);
  const variables = member.environment.filter(({ name }) => names.includes(name));
  return [...variables.flatMap(({ text }) => wordsIn(text)), ...jvmArguments(member)];
});

/** Whether a secret among the JVM options could determine the value of a system property. */
export function mayHideProperty(member: Member, property: string): boolean {
  return jvmWords(member).some((word) => mayHide(word, `-D${property}=`));
}

/**
 * The member without the secrets that could be any JVM option. Generated files and ports can't be left undecided, so they
 * assume that such a secret sets none of the daemon's options.
 */
export function withoutUnknownOptions(member: Member): Member {
  // "-Dpassword=${secret}" shows which option it is, whereas "${secret}" and "-D${secret}" don't.
  const isNamed = (word: Text): boolean => typeof word === "string" || publicStart(word).includes("=");
  if (jvmWords(member).every(isNamed)) return member;
  const names = jvmVariables(member);
  const environment = member.environment.map((each) =>
    names.includes(each.name) ? { ...each, text: joinTexts(wordsIn(each.text).filter(isNamed), " ") } : each,
  );
  const jvm = new Map(member.jvm);
  const options = jvm.get("options");
  if (options?.value.kind === "list")
    jvm.set("options", { ...options, value: { kind: "list", items: options.value.items.filter(isNamed) } });
  return { ...member, environment, jvm };
}

/** The variables from which Java itself takes options. */
export const javaVariables: readonly string[] = ["JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"];

/** The variables from which Java or the start script takes JVM options. */
export function jvmVariables(member: Member): readonly string[] {
  const ofScript = (layoutOf(member)?.scriptJvmOptions ?? []).flatMap(({ variable }) => variable ?? []);
  return [...javaVariables, ...ofScript];
}
