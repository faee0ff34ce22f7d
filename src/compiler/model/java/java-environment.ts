// The environment variables that select a service's Java and pass it the options that newer Java versions require.
import { isKnown, joinTexts, matches, type Text } from "../../../support/secret.ts";
import type { EnvironmentVariable, Member } from "../cluster.ts";
import { ignoresJavaHome, inferredJavaRuntime, javaRuntimeOf, supportedJava } from "./java-runtime.ts";
import { wordsIn } from "./jvm-words.ts";
import { daemonTitle } from "../role-title.ts";
import { jvmArguments } from "../service-settings.ts";
import { hasUnit, isSecretVariable } from "../unit-directives.ts";

/** Only Java 9 and newer read this variable, so the same files also work on a host with Java 8, which rejects `--add-opens`. */
export const optionsVariable = "JDK_JAVA_OPTIONS";

/** Binds remote JMX on a loopback node. Java reads this variable with every start script, and the command line overrides it. */
export const jmxBindingVariable = "JAVA_TOOL_OPTIONS";

export const defaultSearchPath = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

type Variables = readonly EnvironmentVariable[];

/** The `environment` section, with `JAVA_HOME` and `JDK_JAVA_OPTIONS` where they are needed. */
export function environmentOf(member: Member): Variables {
  const own = hasUnit(member) ? member.environment : member.environment.filter((each) => !isSecretVariable(each));
  return withRequiredOptions(withJavaHome(own, member), member);
}

/**
 * The variables in the generated files: `environmentOf`, with a `PATH` for start scripts that ignore `JAVA_HOME`. Records omit that
 * `PATH`, because start scripts modify it.
 */
export function generatedEnvironmentOf(member: Member): Variables {
  const variables = environmentOf(member).filter((each) => !isSecretVariable(each));
  const home = member.jvm.get("home");
  if (home === undefined || !ignoresJavaHome(member)) return variables;
  const rest = variables.find(({ name }) => name === "PATH")?.text ?? defaultSearchPath;
  const text = joinTexts([`${home.text.replace(/\/$/, "")}/bin`, rest], ":");
  return withVariable(variables, { name: "PATH", text, origin: home.origin, keySpan: member.role.span });
}

function withJavaHome(variables: Variables, { jvm, role }: Member): Variables {
  const home = jvm.get("home");
  if (home === undefined) return variables;
  const { text, origin, keySpan = role.span } = home;
  return withVariable(variables, { name: "JAVA_HOME", text, origin, keySpan });
}

function withRequiredOptions(variables: Variables, member: Member): Variables {
  const required = requiredJvmOptions(member);
  if (required.length === 0 || member.unsetVariables.has(optionsVariable)) return variables;
  const own = variables.find(({ name }) => name === optionsVariable);
  const passed = variables.filter(({ name }) => name === optionsVariable || name === "JAVA_OPTS");
  const missing = optionsMissingFrom([...jvmArguments(member), ...passed.map(({ text }) => text)], required);
  if (missing.length === 0) return variables;
  if (own !== undefined) return withVariable(variables, { ...own, text: joinTexts([own.text, ...missing], " ") });
  const how = `${daemonTitle(member)} requires it on newer Java versions; Java 8 ignores this variable`;
  return withVariable(variables, {
    name: optionsVariable,
    text: missing.join(" "),
    origin: { kind: "derived", how, from: [] },
    keySpan: member.role.span,
  });
}

/**
 * The options that the member's Java may require; all of them if its version is unknown. A declared version adds options but never
 * removes them: it isn't recorded on the host, so an imported cluster file would otherwise compile to different files.
 */
export function requiredJvmOptions(member: Member): readonly string[] {
  const options = supportedJava(member.role.target, member.version)?.options;
  if (options === undefined) return [];
  const newest = Math.max(inferredJavaRuntime(member)?.version ?? Infinity, javaRuntimeOf(member)?.version ?? 0);
  return options
    .filter((each) => each.from <= newest && (each.with === undefined || member.settings.has(each.with)))
    .map(({ option }) => option);
}

/** Java accepts both `--add-opens=VALUE` and `--add-opens VALUE`. */
export function optionsMissingFrom(passed: readonly Text[], options: readonly string[]): readonly string[] {
  // A secret that is a whole option can only be read if it is available.
  const line = joinTexts(passed.flatMap(wordsIn).filter(isKnown), " ");
  return options.filter((option) => {
    const pattern = option.replaceAll(/[^\w=]/g, "\\$&").replace("=", "(?:=|\\s+)");
    return !matches(line, new RegExp(`(?:^|\\s)${pattern}(?:\\s|$)`));
  });
}

function withVariable(variables: Variables, variable: EnvironmentVariable): Variables {
  if (!variables.some(({ name }) => name === variable.name)) return [...variables, variable];
  return variables.map((each) => (each.name === variable.name ? variable : each));
}
