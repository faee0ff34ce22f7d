// Records a variable from a daemon's environment or start script as an option, JVM arguments, a limit or a plain variable.
//
//     MESOS_WORK_DIR=/data   the option `work_dir`
//     JVMFLAGS=-Xmx2g        a JVM argument. The variable is reserved: the start script interprets it, and a setting replaces it.
//     GLOG_v=1               a plain variable, in `daemon.environment`
import { variableFile } from "../../compiler/model/layout-of.ts";
import type { DaemonTarget, ReservedVariable } from "../../compiler/targets/target.ts";
import type { LayoutMatch } from "./layouts/match-layout.ts";
import { memoize, memoizeByText } from "../../support/memoize.ts";
import { addOption } from "./add-option.ts";
import { fillNames, meansJvmArguments } from "./layouts/layouts.ts";
import { addOmittedFile, addOmittedValue, hasOmittedKey } from "./files/omitted-keys.ts";
import { addUnknown, noteSecret, resolveLayoutPath, type DaemonDraft, type Variable } from "./daemon-draft.ts";
import { unknownMarker } from "./syntax/shell-words.ts";
import { isPasswordValue } from "./daemon-record.ts";
import { splitAtBlanks } from "./syntax/traced.ts";

/** `given.traced` is the value with its position in the file. */
export function addVariable(daemon: DaemonDraft, given: Variable): void {
  const variable = { ...given, name: daemonVariableName(daemon, given.name) };
  const { name, value, file, traced } = variable;
  const { target, layout } = daemon.layoutMatch;
  const isFirst = !daemon.names.has(name);
  daemon.names.add(name);
  daemon.traced.names.set(name, traced);
  if (isGenerated(daemon, variable)) return;
  if (isSearchPathOfUnit(daemon, variable)) {
    daemon.environment.set(name, value);
    return;
  }
  const severityCap = layout.reservedVariables?.find((each) => each.name === name);
  if (severityCap !== undefined) return addIfRead(daemon, variable, severityCap, isFirst);
  if (isForScripts(daemon, name)) return;
  const option = optionOfVariable(target, name);
  if (value.includes(unknownMarker)) return addUnknown(daemon, option ?? name, file, traced);
  if (option !== undefined) {
    addOption(daemon, option, value, file, traced);
    daemon.optionVariables.set(option, variable);
  } else if (!isInCommand(daemon, value)) addToEnvironment(daemon, variable);
}

/** A start script can pass variables on under a different prefix. */
function daemonVariableName({ layoutMatch: { layout, target } }: DaemonDraft, name: string): string {
  const { startPrefix } = layout;
  if (startPrefix === undefined || !name.startsWith(startPrefix)) return name;
  return `${target.environmentPrefix ?? ""}${name.slice(startPrefix.length)}`;
}

/** Whether the generated service sets the variable to this value. Excludes the address, because a host can have several. */
function isGenerated(daemon: DaemonDraft, { name, value }: Variable): boolean {
  const generated = daemon.layoutMatch.layout.service.environment?.[name] ?? "";
  // Only values with a placeholder count, such as `/var/log/{service}`. A constant is read like any other variable.
  if (!generated.includes("{") || generated === "{ipv4}") return false;
  // The library's path depends on the host, so any file in a system directory matches: /usr/local/lib/libmesos.so.
  if (generated === "{libmesos}") return /^\/usr\/(?:local\/)?lib(?:64)?\/[^/]+$/.test(value);
  const filled = resolveLayoutPath(daemon, generated);
  // With a placeholder that can't be filled here, the value is assumed to match.
  return filled.includes("{") || filled === value;
}

/** A unit's `PATH` determines where the daemon finds commands such as `docker`. Scripts set it only for their own use. */
function isSearchPathOfUnit({ service }: DaemonDraft, { name, file }: Variable): boolean {
  return name === "PATH" && service.init === "systemd" && service.isRunning !== true && file === service.file;
}

function isForScripts({ layoutMatch: { layout } }: DaemonDraft, name: string): boolean {
  const { scriptVariables = [], packagedVariables = [] } = layout;
  return name === "PATH" || scriptVariables.includes(name) || packagedVariables.includes(name);
}

/** Whether the value is already on the command line, like `DAEMON_ARGS` in a script that passes it on. */
function isInCommand({ layoutMatch: { words, wordsBefore } }: DaemonDraft, value: string): boolean {
  return /^\s*-/.test(value) && wordsIn(value).every((word) => words.includes(word) || wordsBefore.includes(word));
}

function addToEnvironment(daemon: DaemonDraft, { name, value, file }: Variable): void {
  const key = `environment ${name}`;
  // The collector replaces private keys with a marker, so such a value is reported instead of imported.
  if (hasOmittedKey(value)) return addOmittedValue(daemon, name, file);
  // For a variable that names a file, such as a TLS key, mesosc deploys that file at a fixed path. Its content is then imported.
  const isInFile = value === variableFile(name, daemon.layoutMatch);
  const text = isInFile ? daemon.files.read(value)?.replace(/\n$/, "") : undefined;
  if (hasOmittedKey(text)) addOmittedFile(daemon, name, value);
  const content = hasOmittedKey(text) ? undefined : text;
  daemon.environment.set(name, content ?? value);
  noteSecret(daemon, key, file);
  // `noteSecret` relies on the permissions of `file`. That misses a password in a world-readable unit, or in the environment of a
  // process. Content from a deployed file is always treated as a secret.
  if (content !== undefined || isPasswordValue(value, name)) daemon.secrets.add(key);
}

/** Records a variable that the start script interprets. `isFirst` is false if another script passed it on. */
function addIfRead(daemon: DaemonDraft, variable: Variable, { instead }: ReservedVariable, isFirst: boolean): void {
  const { name, value, file } = variable;
  const { layout, command, wordsBefore, target } = daemon.layoutMatch;
  // A running daemon's arguments already reflect these variables.
  if (daemon.service.isRunning === true) return;
  // Only the package's init script reads a variable such as Debian's `JAVA_OPTS`, and puts its words before the main class. It
  // has no effect if the command lacks them. Without a known command, the package's own service is assumed to run.
  const isForInit = layout.packagedVariables?.includes(name) === true && command !== undefined;
  if (!isForInit || wordsIn(value).every((word) => wordsBefore.includes(word))) addReserved(daemon, variable, instead);
  else if (isFirst)
    daemon.importIssues.push({
      names: [name],
      file,
      reason: `the start script of ${target.title} doesn't read ${name}`,
    });
}

/** `instead` is the cluster file's equivalent of the variable, such as `port` or `service { open_files = … }`. */
export function addReserved(daemon: DaemonDraft, variable: Variable, instead = ""): void {
  const { name, value, file, traced } = variable;
  if (meansJvmArguments(instead)) {
    daemon.jvmVariables.set(name, splitAtBlanks(traced));
    return noteSecret(daemon, "jvm", file);
  }
  // The only such variable is Mesos's `ULIMIT="-n 8192"`.
  if (instead.startsWith("service")) {
    if (value.includes(unknownMarker)) addUnknown(daemon, name, file);
    else daemon.serviceSettings.set("open_files", value.replace(/^-n\s*/, ""));
    return;
  }
  if (isForScripts(daemon, name) || isDefault(daemon, variable)) return;
  const option = /^(\w+)(?: =|$)/.exec(instead)?.[1];
  if (option === undefined) return reportNoSetting(daemon, variable);
  const isLogLevel = daemon.layoutMatch.target.options.get(option)?.values?.includes("INFO") === true;
  if (!isLogLevel) return addOption(daemon, option, value, file, traced);
  // `INFO,ROLLINGFILE` is a log level followed by a destination.
  const [level = "", destination = "CONSOLE"] = value.split(",");
  addOption(daemon, option, level, file, traced);
  if (destination !== "CONSOLE") daemon.logDestinations.set(destination, file);
}

function reportNoSetting({ layoutMatch, importIssues }: DaemonDraft, { name, file }: Variable): void {
  // Scripts pass variables on to each other, so report each one only once.
  if (importIssues.some(({ names }) => names.includes(name))) return;
  importIssues.push({
    names: [name],
    file,
    reason: `mesosc has no setting for ${name} of ${layoutMatch.target.title}`,
  });
}

/** Whether mesosc generates the same value, or the value only points to the package's installation and configuration. */
function isDefault({ layoutMatch, files }: DaemonDraft, { name, value }: Variable): boolean {
  const isWritten = templatesOf(layoutMatch).some((text) => text.includes(`${name}=${value}\n`));
  const isPackagePath = (path: string): boolean =>
    path.startsWith("/usr/") || (files.resolve(path) !== undefined && !path.endsWith(".jar"));
  return isWritten || value.split(":").every(isPackagePath);
}

/** The source of a layout's templates, with the service's names filled in. */
const templatesOf = memoize((layoutMatch: LayoutMatch): readonly string[] =>
  layoutMatch.layout.files.map(({ template = "" }) => {
    const text = layoutMatch.target.templates.get(template)?.text ?? "";
    // A template's `{{service}}` becomes `{service}`, which `fillNames` expands.
    return fillNames(text.replaceAll(/\{(\{\w+\})\}/g, "$1"), layoutMatch);
  }),
);

function wordsIn(text: string): readonly string[] {
  return text.split(/\s+/).filter((word) => word !== "");
}

/** `MESOS_WORK_DIR` is the option `work_dir`. */
export const optionOfVariable = memoizeByText((target: DaemonTarget, name): string | undefined => {
  const { environmentPrefix, freeVariables, options } = target;
  const known = options.values().find(({ environment }) => environment === name);
  if (known !== undefined) return known.name;
  if (environmentPrefix === undefined || !name.startsWith(environmentPrefix)) return undefined;
  // A free variable has the prefix, but isn't an option: `MESOS_NATIVE_*`.
  const isFree = freeVariables.some((free) =>
    free.endsWith("*") ? name.startsWith(free.slice(0, -1)) : name === free,
  );
  if (isFree) return undefined;
  const option = name.slice(environmentPrefix.length).toLowerCase();
  return options.keys().find((each) => each.toLowerCase() === option) ?? option;
});
