// Tests a member's option values, whether they come from the cluster file, a variable or a default.
import { listOf, type Condition } from "../catalog/condition.ts";
import { familyOf, type OptionFacts } from "../catalog/option.ts";
import { entryForVersion } from "../catalog/version.ts";
import { settingOf, type Member, type Setting } from "./cluster.ts";
import { layoutOf } from "./layout-of.ts";
import { isPassed } from "./secret-settings.ts";
import { serviceUser } from "./service-settings.ts";

/** The setting's value if it is one of `wanted`; for a list, the matching item. */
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
  const layout = fallback?.account === true ? layoutOf(member) : undefined;
  if (layout !== undefined) return serviceUser(member, layout) === wanted;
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

/** Whether the option is set in the cluster file, as a Java property, or by an environment variable. */
export function isSet(member: Member, facts: OptionFacts): boolean {
  if (isInvalid(member, facts)) return true;
  const setting = facts.name.endsWith(".N")
    ? [...member.settings.values()].find(({ option }) => option.facts === facts)
    : settingOf(member, facts.name);
  if (setting !== undefined) return isPassed(setting);
  if (hasProperty(member, facts)) return true;
  const variables = [facts.environment, entryForVersion(facts.default ?? [], member.version)?.variable];
  return member.environment.some(({ name }) => variables.includes(name));
}

/** Like `isSet`, by name. A name that isn't an option is treated as a variable, which must be enabled. */
export function isNameSet(member: Member, name: string): boolean {
  const facts = member.role.target.options.get(name);
  if (facts !== undefined) return isSet(member, facts);
  return member.environment.some((each) => each.name === name && !["false", "0"].includes(String(each.text)));
}

/** Whether `-Dzookeeper.ssl.keyStore.location=…` in `jvm { options }`, or in a variable that Java gets, sets the option. */
function hasProperty(member: Member, { name, systemProperty }: OptionFacts): boolean {
  const { propertyPrefix } = member.role.target;
  const property = systemProperty ?? (propertyPrefix === undefined ? undefined : propertyPrefix + name);
  const options = member.jvm.get("options");
  if (property === undefined || (options === undefined && member.environment.length === 0)) return false;
  const readByJava = jvmVariables(member);
  const variables = member.environment.filter((each) => readByJava.includes(each.name));
  const texts = [options?.secret ?? options?.text ?? "", ...variables.map(({ text }) => text)];
  // Options that contain a secret can't be read here, so they may set it.
  return texts.some((text) => typeof text !== "string" || text.includes(`-D${property}=`.replace(/\.N=$/, ".")));
}

/** The variables from which Java or the start script takes JVM options. */
export function jvmVariables(member: Member): readonly string[] {
  const ofScript = (layoutOf(member)?.scriptJvmOptions ?? []).flatMap(({ variable }) => variable ?? []);
  return ["JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS", ...ofScript];
}
