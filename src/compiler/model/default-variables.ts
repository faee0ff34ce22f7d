// The environment variables that a packaging's service sets, such as `ZOO_LOG_DIR`.
import type { Member } from "./cluster.ts";
import { publicStart, wordsIn } from "./java/jvm-words.ts";
import { layoutOf } from "./layout-of.ts";
import { jvmArguments } from "./service-settings.ts";

/** How the Java properties of JMX start. */
export const jmxOptionStart = "-Dcom.sun.management.";

/** The value with its placeholders. Undefined if the service has no such default, or if the cluster file overrides it. */
export function defaultVariable(member: Member, name: string): string | undefined {
  const { environment = {}, disablesJmx } = layoutOf(member)?.service ?? {};
  if (!Object.hasOwn(environment, name) || statesVariable(member, name)) return undefined;
  if (name !== disablesJmx?.variable) return environment[name];
  const asksForJmx = disablesJmx.unless.some((other) => statesVariable(member, other)) || hasJmxProperty(member);
  return asksForJmx ? undefined : environment[name];
}

/** Whether the cluster file sets or unsets the variable. */
export function statesVariable({ environment, unsetVariables }: Member, name: string): boolean {
  return unsetVariables.has(name) || environment.some((variable) => variable.name === name);
}

/** Searches all variables, because start scripts differ in the ones that they pass to Java. */
export function hasJmxProperty(member: Member): boolean {
  const words = [...jvmArguments(member), ...member.environment.flatMap(({ text }) => wordsIn(text))];
  return words.some((word) => publicStart(word).startsWith(jmxOptionStart));
}
