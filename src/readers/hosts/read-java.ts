// Reads a daemon's JVM settings: the Java installation, its arguments, and the system properties that are daemon options. The
// `read…` functions record their results in the draft.
import { optionOfProperty } from "../../compiler/model/java/system-properties.ts";
import type { OptionFacts } from "../../compiler/catalog/option.ts";
import type { DaemonTarget } from "../../compiler/targets/target.ts";
import { addOption } from "./add-option.ts";
import { addReserved } from "./add-variable.ts";
import { isJava, isLike, jvmWordsIn } from "./syntax/command-words.ts";
import { normalize } from "./files/node-files.ts";
import type { ImportIssue } from "./daemon-arguments.ts";
import { addUnknown, noteSecret, type DaemonDraft } from "./daemon-draft.ts";
import { installationOf } from "./processes/process-installation.ts";
import { unknownMarker } from "./syntax/shell-words.ts";
import { expandText } from "./syntax/shell.ts";
import { setting, slice, toText, type TracedSetting, type Traced } from "./syntax/traced.ts";
import { traceVariables, traceWords } from "./syntax/traced-commands.ts";
import { jmxOptionStart } from "../../compiler/model/default-variables.ts";

export interface JavaSettings {
  /** Without the system properties that are options of the daemon. */
  readonly jvm: readonly string[];
  /** With those system properties, and with the place where each argument is written. */
  readonly traced: readonly Traced[];
}

/**
 * `scriptWords` are the JVM arguments that the command passes to the daemon's start script. Call this after the daemon's files
 * are read, because it needs their variables, and their options take precedence over system properties.
 */
export function readJava(daemon: DaemonDraft, scriptWords: readonly string[]): JavaSettings {
  readJavaHome(daemon);
  const words = dropOverriddenSizes(readJvmWords(daemon, scriptWords));
  return { jvm: extractOptions(daemon, words), traced: words };
}

/**
 * The generic packaging runs Java directly, without a package's start script that adds or interprets arguments. Only this
 * packaging has `layoutMatch.launch`, and `layoutMatch.jvm` with the JVM arguments of its command.
 */
function hasGenericPackaging({ layoutMatch }: DaemonDraft): boolean {
  return layoutMatch.launch !== undefined;
}

/** Sets `JAVA_HOME` so that the generated service runs the same Java. */
function readJavaHome(daemon: DaemonDraft): void {
  const { layoutMatch, environment } = daemon;
  const { wordsBefore: javaCommand, layout } = layoutMatch;
  const java = javaCommand.find(isJava);
  if (java === undefined || keepsJavaHome(daemon, java)) return;
  // The packaging's start script runs this Java, whatever is on the PATH.
  if (java === layout.installed?.java) return;
  // `/usr/bin/java` is a link to the default Java, so `/usr` isn't its home.
  const homeFromCommand = java === "/usr/bin/java" ? undefined : parseJavaHome(java);
  const home = homeFromCommand ?? parseJavaHome(findNonDefaultJava(daemon));
  if (home === undefined) environment.delete("JAVA_HOME");
  else environment.set("JAVA_HOME", home);
}

/** An existing `JAVA_HOME` is kept, unless the command bypasses it by running a different Java directly. */
function keepsJavaHome(daemon: DaemonDraft, java: string): boolean {
  const home = daemon.environment.get("JAVA_HOME");
  if (home === undefined) return false;
  return !hasGenericPackaging(daemon) || normalize(`${home}/bin/java`) === normalize(java);
}

const javaInHome = /^(\/.+)\/bin\/java$/;

function parseJavaHome(java = ""): string | undefined {
  return java.includes(unknownMarker) ? undefined : javaInHome.exec(normalize(java))?.[1];
}

/** The Java that runs, unless the generated service finds it too. The default Java isn't pinned, because updates move it. */
function findNonDefaultJava({ service, hostFiles, environment }: DaemonDraft): string | undefined {
  const { executable, defaultJava } = installationOf(service.file, hostFiles) ?? {};
  return executable === defaultJava || environment.has("PATH") ? undefined : executable;
}

function readJvmWords(daemon: DaemonDraft, scriptWords: readonly string[]): readonly Traced[] {
  const { jvm: genericWords, command, layout } = daemon.layoutMatch;
  // With the generic packaging, the command has all arguments. They count as secret if only its owner can read the command's
  // file. With the others, `addReserved` applies that rule to the file of each variable.
  if (genericWords !== undefined) {
    if (command !== undefined) noteSecret(daemon, "jvm", command.file);
    const words = [...genericWords, ...scriptWords].filter((word) => layout.ownJvmWords?.includes(word) !== true);
    return traceInCommand(daemon, words);
  }
  readLogging(daemon);
  readScriptVariables(daemon);
  readDisabledJmx(daemon);
  return mergeUserWords(daemon, scriptWords);
}

/** The arguments from variables such as `JVMFLAGS`, then those from the command. Omits those that mesosc's templates add. */
function mergeUserWords(daemon: DaemonDraft, scriptWords: readonly string[]): readonly Traced[] {
  const { ownJvmWords: templateWords = [] } = daemon.layoutMatch.layout;
  const fromVariables = [...daemon.jvmVariables.values()].flat().filter(({ text }) => !templateWords.includes(text));
  // Some scripts copy a variable's words to the command. Plain deduplication would break `--add-opens A --add-opens B`.
  const known = new Set([...fromVariables.map(toText), ...templateWords]);
  const fromCommand = [...scriptWords, ...listCommandWords(daemon)].filter((word) => !known.has(word));
  return [...fromVariables, ...traceInCommand(daemon, fromCommand)];
}

/** The JVM arguments before the main class, excluding those that the start script adds itself. */
function listCommandWords({ layoutMatch, files }: DaemonDraft): readonly string[] {
  const { wordsBefore: javaCommand, target, layout, environment } = layoutMatch;
  const addedByScript = (layout.startWords ?? []).map((word) => expandText(word, files, environment));
  const jvmWords = jvmWordsIn(javaCommand);
  return javaCommand
    .filter((word) => jvmWords.includes(word) || findOption(word, target) !== undefined)
    .filter((word) => !addedByScript.some((pattern) => isLike(word, pattern)));
}

/** Finds where each word is written in the command. Start scripts pass `-J-Xmx1g` on as `-Xmx1g`. */
function traceInCommand({ layoutMatch: { command } }: DaemonDraft, words: readonly string[]): readonly Traced[] {
  const commandWords = command?.traced.words ?? [];
  return traceWords(
    words,
    commandWords.map((word) => (word.text.startsWith("-J-") ? slice(word, "-J".length) : word)),
  );
}

/**
 * Splits a system property into a prefix, a name and a value. For the option `snapCount`, `-Dzookeeper.snapCount=9` has the
 * prefix `-Dzookeeper.`. If the property's name doesn't end with `option`, the prefix is `-D`.
 */
function parseSystemProperty(word: Traced, option = ""): TracedSetting {
  const end = word.text.indexOf("=");
  const start = option !== "" && word.text.endsWith(option, end) ? end - option.length : "-D".length;
  return setting("system-property", slice(word, start, end), slice(word, end + 1), word.text.slice(0, start));
}

/**
 * Reads `-Dzookeeper.root.logger=INFO,ROLLINGFILE`, and the log directory. A layout reserves the variables and properties that
 * a setting replaces, and `instead` names that setting. Here, `addReserved` sets the option `logging_level` to INFO, and adds
 * ROLLINGFILE to `daemon.logDestinations`. `readLogDirectory` then sets the option `log_dir`.
 */
function readLogging(daemon: DaemonDraft): void {
  const settings = indexVariablesAndProperties(daemon);
  for (const { name, instead: equivalentSetting } of daemon.layoutMatch.layout.reservedVariables ?? []) {
    // Variables were already recorded when their files were read.
    const traced = name.startsWith("-D") ? settings.get(name) : undefined;
    if (traced !== undefined)
      addReserved(daemon, { name, value: traced.text, file: daemon.file, traced }, equivalentSetting);
    // The directory matters only if the daemon logs to a file, which `addReserved` has recorded by now.
    if (daemon.logDestinations.size > 0) readLogDirectory(daemon, name, settings);
  }
}

/** System properties are keyed as `-Dname`. */
function indexVariablesAndProperties(daemon: DaemonDraft): ReadonlyMap<string, TracedSetting> {
  const { layoutMatch, variables, environment, traced } = daemon;
  const settings = new Map([...variables, ...traceVariables(environment, [...traced.names.values()])]);
  for (const word of traceInCommand(daemon, layoutMatch.wordsBefore)) {
    const name = /^(-D[^=]+)=.*$/.exec(word.text)?.[1];
    if (name !== undefined) settings.set(name, parseSystemProperty(word));
  }
  return settings;
}

/** The name follows from `logger`: `-Dzookeeper.log.dir` from `-Dzookeeper.root.logger`, `ZOO_LOG_DIR` from `ZOO_LOG4J_PROP`. */
function readLogDirectory(daemon: DaemonDraft, logger: string, settings: ReadonlyMap<string, TracedSetting>): void {
  const name = logger.replace("root.logger", "log.dir").replace("LOG4J_PROP", "LOG_DIR");
  const directory = settings.get(name);
  if (name === logger || directory?.text.startsWith("/") !== true) return;
  if (!daemon.options.has("log_dir")) addOption(daemon, "log_dir", normalize(directory.text), daemon.file, directory);
  // The option replaces the variable, even if the option was set elsewhere.
  daemon.environment.delete(name);
}

/** Captures `-Dname=` and `VARIABLE` in `-Dname=${VARIABLE}` or `-Dname=${VARIABLE:-default}`. */
const propertyFromVariable = /^(-D[\w.]+=)\$\{(\w+)(?::-\w+)?\}$/;

/** Start scripts pass variables as system properties, so a non-default value in the command is imported as that variable. */
function readScriptVariables({
  layoutMatch: { wordsBefore: javaCommand, layout },
  environment,
  files,
}: DaemonDraft): void {
  for (const addedByScript of layout.startWords ?? []) {
    const [, prefix = "", variable] = propertyFromVariable.exec(addedByScript) ?? [];
    const actual = javaCommand.findLast((word) => word.startsWith(prefix));
    if (variable === undefined) continue;
    // Java runs without the property, so the script's default, such as remote JMX, isn't a setting to keep.
    const generated = layout.service.environment?.[variable];
    if (actual === undefined && generated !== undefined && javaCommand.some(isJava) && !environment.has(variable))
      environment.set(variable, generated);
    if (actual === undefined || actual.includes(unknownMarker)) continue;
    const isDefault = actual === expandText(addedByScript, files, []);
    if (!isDefault) environment.set(variable, actual.slice(prefix.length));
  }
}

/** If Java runs without JMX, the start script has to be kept from enabling it. */
function readDisabledJmx({ layoutMatch: { wordsBefore: javaCommand, layout }, environment }: DaemonDraft): void {
  const { environment: generated = {}, disablesJmx } = layout.service;
  if (disablesJmx === undefined || !javaCommand.some(isJava)) return;
  const { variable } = disablesJmx;
  const hasJmx = javaCommand.some((word) => word.startsWith(jmxOptionStart));
  if (!hasJmx && !environment.has(variable)) environment.set(variable, generated[variable] ?? "");
}

const sizeFlag = /^-Xm[nsx](?=\d)/;

/** If `-Xmx`, `-Xms` or `-Xmn` is repeated, Java uses the last one. */
function dropOverriddenSizes(words: readonly Traced[]): readonly Traced[] {
  return words.filter((word, index) => {
    const size = sizeFlag.exec(word.text)?.[0];
    return size === undefined || !words.slice(index + 1).some((later) => later.text.startsWith(size));
  });
}

/** Records the system properties that are daemon options, and returns the remaining words. */
function extractOptions(daemon: DaemonDraft, words: readonly Traced[]): readonly string[] {
  const { target } = daemon.layoutMatch;
  const configured = new Set(daemon.options.keys());
  const remaining: string[] = [];
  for (const word of words) {
    const { text } = word;
    const option = findOption(text, target);
    if (option === undefined || staysJvmOption(text, option, daemon)) {
      if (text.includes(unknownMarker)) addUnknown(daemon, text.replaceAll(unknownMarker, "…"), daemon.file);
      else remaining.push(text);
      continue;
    }
    const facts = target.options.get(option);
    // The configuration file takes precedence, unless the daemon reads the option only as a system property.
    if (configured.has(option) && facts?.systemProperty === undefined) continue;
    const property = parseSystemProperty(word, option);
    addOption(daemon, option, toDecimal(property.text, facts), daemon.file, property);
    if (hasGenericPackaging(daemon)) rememberPosition(daemon, option, text, remaining.length);
  }
  return remaining;
}

/** The version isn't known yet. If it lacks the option, `withVendorProperties` puts `word` back among the JVM arguments at `index`. */
function rememberPosition({ options }: DaemonDraft, name: string, word: string, index: number): void {
  const option = options.get(name);
  if (option !== undefined) options.set(name, { ...option, property: { word, index } });
}

const dotSegment = /\/\.\.?\//;

/** The generic packaging keeps a path that the option would reject, such as `-Dlog4j.configuration=log4j.properties`. */
function staysJvmOption(word: string, option: string, daemon: DaemonDraft): boolean {
  if (!hasGenericPackaging(daemon)) return false;
  const { type, pattern } = daemon.layoutMatch.target.options.get(option) ?? {};
  const value = word.slice(word.indexOf("=") + 1);
  return type === "path" && (!new RegExp(pattern ?? "^/").test(value) || dotSegment.test(value));
}

/** The option that `-Dname=value` sets. */
function findOption(word: string, target: DaemonTarget): string | undefined {
  const property = /^-D([^=]+)=/.exec(word)?.[1];
  return property === undefined ? undefined : optionOfProperty(target, property);
}

const hexadecimal = /^(?:0x|#)([\da-f]+)$/i;

/** Java's `Integer.getInteger` also takes `0x9fffff`. */
function toDecimal(text: string, option: OptionFacts | undefined): string {
  const [, digits] = hexadecimal.exec(text) ?? [];
  return digits === undefined || option?.type === "string" ? text : String(Number.parseInt(digits, 16));
}

/** Reports a log file whose directory is unknown. */
export function describeUnresolvedLogs({
  layoutMatch: { target },
  logDestinations,
  options,
}: DaemonDraft): readonly ImportIssue[] {
  if (options.has("log_dir")) return [];
  return [...logDestinations].map(([destination, file]) => ({
    names: [destination],
    file,
    reason: `${target.title} will log to the journal instead of ${destination}, unless you set log_dir`,
    cause: "unknown",
  }));
}
