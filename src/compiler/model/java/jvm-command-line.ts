// The options that a service's JVM receives from all sources, in the order in which later ones override earlier ones.
//
// A member is one role on one node, and its layout is the data on its packaging, including the start script. For a ZooKeeper
// tarball with `jvm { heap = 2GB  options = ["-Xmx1g"] }` on Debian 12, `jvmCommandLine` begins with:
//
//     { word: "-Xmx1000m", variable: "ZK_SERVER_HEAP" }   from the start script
//     { word: "-Xmx2048m", key: "heap" }
//     { word: "-Xmx1g", key: "options" }
//
// jvm-limits.ts takes the last of these, so the heap is 1 GB. java-runtime.ts supplies the Java version, here 17, on which some
// sources depend. jvm-words.ts splits a variable into words, and java-options.ts parses each word.
import { joinTexts, type Text } from "../../../support/secret.ts";
import { listOf } from "../../catalog/condition.ts";
import type { ScriptJvmOptions } from "../../targets/facts/layout-facts.ts";
import type { Span } from "../../text/source.ts";
import type { EnvironmentVariable, Member, Role } from "../cluster.ts";
import { applies } from "../conditions.ts";
import { parseAssignment } from "./java-options.ts";
import { javaRuntimeOf } from "./java-runtime.ts";
import { wordsIn } from "./jvm-words.ts";
import { layoutOf } from "../layout-of.ts";
import { isPassed } from "../secret-settings.ts";
import { jvmArguments } from "../service-settings.ts";
import { isWritten, settingSpan, wordSpan } from "../spans.ts";
import { defaultVariable } from "../default-variables.ts";

export interface JvmOption {
  /** A word that starts with a secret stands for any number of unknown options. */
  readonly word: Text;
  /** The setting or variable of the cluster file that the option comes from, such as `heap`, `options` or `JVMFLAGS`. */
  readonly key: string | undefined;
  /** Undefined unless the cluster file sets the option. */
  readonly span: Span | undefined;
  /** For an option of the start script: the variable that changes it. */
  readonly variable?: string | undefined;
  /** The daemon's option that this is a system property for. */
  readonly option?: string;
}

/** Where the option comes from, for messages. */
export function describeSource({ key, option }: JvmOption): string {
  if (key !== undefined) return `\`${key}\``;
  return option === undefined ? "the start script" : `mesosc's default for \`${option}\``;
}

/** The role's members whose JVMs get options from the cluster file. */
export function membersWithJvmOptions({ target, members }: Role): readonly Member[] {
  const runsOnJava = (member: Member): boolean => target.java.length > 0 || member.jvm.size > 0;
  return members.filter((member) => member.jvm.size + member.environment.length > 0 && runsOnJava(member));
}

export function jvmCommandLine(member: Member): readonly JvmOption[] {
  // A condition reads only the cluster file's variables, but the service's `JMXDISABLE` removes options too.
  const isRemovedByDefault = ({ unless }: ScriptJvmOptions): boolean =>
    listOf(unless).some(({ option = "" }) => defaultVariable(member, option) !== undefined);
  const script = (layoutOf(member)?.scriptJvmOptions ?? []).filter(
    (facts) => applies(facts, member) && !isRemovedByDefault(facts),
  );
  const fromScript = (isLast: boolean): readonly JvmOption[] =>
    script.filter(({ last = false }) => last === isLast).flatMap((facts) => scriptOptions(facts, member));
  const readsLauncherVariable = (javaRuntimeOf(member)?.version ?? 0) >= 9;
  return [
    ...variableOptions(variableOf(member, "JAVA_TOOL_OPTIONS")),
    ...(readsLauncherVariable ? variableOptions(variableOf(member, "JDK_JAVA_OPTIONS")) : []),
    ...fromScript(false),
    ...sectionOptions(member),
    ...settingProperties(member, "command-line"),
    ...fromScript(true),
    ...variableOptions(variableOf(member, "_JAVA_OPTIONS")),
    ...settingProperties(member, "file"),
  ];
}

function sectionOptions(member: Member): readonly JvmOption[] {
  const { jvm, role } = member;
  const [heap, options] = [jvm.get("heap"), jvm.get("options")];
  // `jvmArguments` has the word for `heap` first, if that is set, and then the items of `options`.
  return jvmArguments(member).map((word, index) =>
    options === undefined || (index === 0 && heap !== undefined)
      ? { word, key: "heap", span: settingSpan(heap, role) }
      : { word, key: "options", span: wordSpan(options, role, String(word).replace(/=.*/s, "")) },
  );
}

/**
 * The daemon's options as system properties. An option with a `systemProperty` is on the command line. In addition, a daemon with
 * a `propertyPrefix` sets a property for most keys of its file, as ZooKeeper does with `zookeeper.` and the keys of zoo.cfg.
 */
function settingProperties({ settings, role }: Member, from: "command-line" | "file"): readonly JvmOption[] {
  const { propertyPrefix, notProperties } = role.target;
  return [...settings.values()].flatMap((setting) => {
    const { name, facts } = setting.option;
    const property = facts.systemProperty ?? (propertyPrefix && propertyPrefix + name);
    const source = facts.systemProperty === undefined ? "file" : "command-line";
    const isKnown = setting.secret === undefined && setting.value.kind !== "content";
    // `isPassed` is false for a value that the daemon gets by omitting the option, such as a disabled flag.
    if (property === undefined || source !== from || !isKnown || !isPassed(setting)) return [];
    if (notProperties.includes(facts.name)) return [];
    const span = isWritten(setting) ? setting.valueSpan : undefined;
    const key = span === undefined ? undefined : name;
    return [{ word: `-D${property}=${setting.text}`, key, span, option: name }];
  });
}

const reference = /\$\{(\w+)(?::-([^}]*))?\}/;

/** The variables whose values the start script inserts into these options. */
export function variablesIn({ options = [] }: ScriptJvmOptions): readonly string[] {
  return options.flatMap((option) => reference.exec(option)?.[1] ?? []);
}

/**
 * One group of the start script's options. A variable can affect it in two ways:
 *
 *     { variable: "JVMFLAGS" }                        if it is set, its words replace all `options`
 *     { options: ["-Xmx${ZK_SERVER_HEAP:-1000}m"] }   its value is inserted into one option
 */
function scriptOptions({ options = [], variable }: ScriptJvmOptions, member: Member): readonly JvmOption[] {
  const replacement = variableOf(member, variable);
  if (replacement !== undefined) return variableOptions(replacement);
  return options.map((option) => {
    // An option without a reference can only be changed through `variable`, so messages name that one.
    const [, name = variable, fallback = ""] = reference.exec(option) ?? [];
    const own = variableOf(member, name);
    // The cluster file's value comes first, then that in the generated service, and then the default after `:-`.
    const value = own?.text ?? defaultVariable(member, name ?? "") ?? fallback;
    const word = withValue(option, value);
    if (own === undefined) return { word, key: undefined, span: undefined, variable: name };
    return { word, key: own.name, span: own.keySpan };
  });
}

function withValue(option: string, value: Text): Text {
  const found = reference.exec(option);
  if (found === null) return option;
  return joinTexts([option.slice(0, found.index), value, option.slice(found.index + found[0].length)]);
}

function variableOptions(variable: EnvironmentVariable | undefined): readonly JvmOption[] {
  if (variable === undefined) return [];
  const { name, text, keySpan } = variable;
  return wordsIn(text).map((word) => ({ word, key: name, span: keySpan }));
}

/** The variable, such as `JVMFLAGS`, that the cluster file uses instead of the `jvm` section. */
export function scriptVariableOf(member: Member): string | undefined {
  const reserved = layoutOf(member)?.reservedVariables ?? [];
  // The cluster file must not set a reserved variable. A variable that is reserved only `when` there is a `jvm` section is an
  // alternative to that section.
  const alternatives = reserved.filter(({ when }) => listOf(when).some(({ section }) => section === "jvm"));
  return alternatives.find(({ name }) => variableOf(member, name) !== undefined)?.name;
}

/** Start scripts treat an empty variable as unset. */
function variableOf({ environment }: Member, name: string | undefined): EnvironmentVariable | undefined {
  return environment.find((variable) => variable.name === name && variable.text !== "");
}

/** An option that sets one value, which a later option with the same `name` replaces. */
export interface JvmAssignment extends JvmOption {
  readonly word: string;
  readonly name: string;
  readonly value: string;
}

/** Omits secrets, and options that accumulate, such as `-javaagent`. */
export function assignmentsIn(options: readonly JvmOption[]): readonly JvmAssignment[] {
  return options.flatMap(({ word, ...option }) => {
    const assignment = typeof word === "string" ? parseAssignment(word) : undefined;
    return assignment === undefined ? [] : [{ ...option, ...assignment, word: String(word) }];
  });
}

export function effectiveAssignments(options: readonly JvmOption[]): ReadonlyMap<string, JvmAssignment> {
  return new Map(assignmentsIn(options).map((assignment) => [assignment.name, assignment]));
}
