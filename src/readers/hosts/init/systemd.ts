// Reads a systemd service's commands, environment and limits from its unit and its drop-ins.
import { groupBy } from "../../../support/group-by.ts";
import { parseEnvironmentFile } from "../syntax/environment-file.ts";
import { expandGlob, type NodeFiles } from "../files/node-files.ts";
import { unknownMarker } from "../syntax/shell-words.ts";
import { parseUnit, splitTracedWords, type UnitSetting } from "../syntax/unit.ts";
import { withAbsolutePaths } from "../syntax/command-words.ts";
import { serviceSettingsOf, type InitReader, type ServiceDefinition } from "./service-definition.ts";
import { startProblems, withoutShellSyntax } from "./start-problems.ts";
import { unitDirectives } from "./unit-directives.ts";
import { unhandledSettings } from "./unit-settings.ts";
import { findUnitFiles, listEnabledUnits, listServiceUnits } from "./unit-files.ts";
import {
  indexByName,
  parseAssignment,
  replaceAll,
  toText,
  toTexts,
  type TracedSetting,
  type Traced,
} from "../syntax/traced.ts";

export const systemd: InitReader = {
  defined: (files) => toServiceNames(listServiceUnits(files)),
  enabled: (files) => toServiceNames(listEnabledUnits(files)),
  read: readService,
};

/** A unit file, merged with its drop-ins. */
interface Unit {
  readonly path: string | undefined;
  readonly dropIns: readonly { readonly file: string; readonly settings: readonly UnitSetting[] }[];
  /** The settings of all these files, in the order in which they apply. */
  readonly settings: readonly UnitSetting[];
  /** The effective values of a key in `[Service]` that can be repeated, such as `Environment`. */
  readonly getAll: (key: string) => readonly Traced[];
  /** The effective value of a key in `[Service]` whose last assignment wins, such as `User`. */
  readonly getLast: (key: string) => string | undefined;
}

/** A `-` before a path means that the path doesn't have to exist. */
const optionalPrefix = /^-/;
/** These characters before a command change how systemd runs it. For example, `-` ignores a failure. */
const commandPrefixes = /^[@:+!-]+/g;
/** The `NAME` in `$NAME` or `${NAME}`. */
const variableNames = /(?<=\$\{?)\w+/g;
const specifiers = /%(.)/g;

function readService(files: NodeFiles, name: string): ServiceDefinition | undefined {
  const unit = readUnit(files, name);
  const environmentFiles = listEnvironmentFiles(unit, files);
  const variables = readEnvironment(unit, environmentFiles, files);
  const workingDirectory = unit.getLast("WorkingDirectory")?.replace(optionalPrefix, "");

  const commandLines = unit.getAll("ExecStart");
  const tracedCommands = commandLines.map((line) => splitCommand(line, variables));
  const commands = tracedCommands.map((words) => withAbsolutePaths(words.map(toText), workingDirectory, files));
  // Such a unit only calls a SysV script, which is read instead.
  if (commands.some(([executable = ""]) => executable.includes("/init.d/"))) return undefined;

  return {
    name,
    init: "systemd",
    file: unit.path,
    commands: commands.map(withoutShellSyntax),
    problems: startProblems(commands.at(-1) ?? [], unit.getLast, findExecStartFile(unit) ?? ""),
    environment: toTexts(variables),
    traced: { commands: tracedCommands, variables, keys: unit.settings.map((setting) => setting.traced) },
    environmentFiles,
    commandVariables: new Set(commandLines.flatMap(({ text }) => text.match(variableNames) ?? [])),
    workingDirectory,
    user: unit.getLast("User"),
    ...classifyOtherSettings(unit, files),
  };
}

function readUnit(files: NodeFiles, name: string): Unit {
  const { path, dropInPaths } = findUnitFiles(files, name);
  const readSettings = (file: string): readonly UnitSetting[] => parseUnit(files.trace(file) ?? "");
  const unitFileSettings = readSettings(path ?? "");
  const dropIns = dropInPaths.map((file) => ({ file, settings: readSettings(file) }));
  const settings = [...unitFileSettings, ...dropIns.flatMap((dropIn) => dropIn.settings)];
  const settingsByKey = groupBy(settings, ({ key }) => key);

  const getAll = (key: string): readonly Traced[] => {
    const rawValues = settingsByKey.get(`Service.${key}`)?.map((setting) => setting.traced.origin.value) ?? [];
    const values = rawValues.map((value) => expandSpecifiers(value, name, files));
    // An empty value resets the list.
    return values.slice(values.findLastIndex(({ text }) => text === "") + 1);
  };
  return { path, dropIns, settings, getAll, getLast: (key) => getAll(key).at(-1)?.text };
}

/** Expands specifiers such as `%i`. The escape `%%` remains, because splitting a value into words resolves it. */
function expandSpecifiers(value: Traced, name: string, files: NodeFiles): Traced {
  if (!value.text.includes("%")) return value;
  const [prefix = "", instance = ""] = name.split("@");
  const host = files.read("/etc/hostname")?.trim() ?? unknownMarker;
  const byLetter = new Map(
    Object.entries({ i: instance, I: instance, p: prefix, N: name, n: `${name}.service`, H: host }),
  );
  return replaceAll(value, specifiers, ([specifier, letter = ""]) => byLetter.get(letter) ?? specifier);
}

function listEnvironmentFiles(unit: Unit, files: NodeFiles): readonly string[] {
  const patterns = unit
    .getAll("EnvironmentFile")
    .map(({ text }) => text.replace(optionalPrefix, "").replaceAll("%%", "%"));
  return patterns.flatMap((pattern) => expandGlob(pattern, files));
}

/** Environment files come last, because they override `Environment=` regardless of their position in the unit. */
function readEnvironment(unit: Unit, environmentFiles: readonly string[], files: NodeFiles): readonly TracedSetting[] {
  const assignments = unit.getAll("Environment").flatMap((value) => splitTracedWords(value));
  return [
    ...assignments.flatMap((assignment) => parseAssignment(assignment) ?? []),
    ...environmentFiles.flatMap((path) => parseEnvironmentFile(files.trace(path) ?? { text: "" })),
  ];
}

/** Splits a command line into words, and expands its variables. */
function splitCommand(line: Traced, variables: readonly TracedSetting[]): readonly Traced[] {
  const command = replaceAll(line, commandPrefixes, () => "");
  return splitTracedWords(command, indexByName(variables));
}

function findExecStartFile({ path, dropIns }: Unit): string | undefined {
  return dropIns.findLast(({ settings }) => settings.some(({ key }) => key === "Service.ExecStart"))?.file ?? path;
}

/**
 * Separates the settings that a cluster file can express (`serviceSettings`) from those that a generated unit would lack
 * (`unhandled`).
 */
function classifyOtherSettings(
  { path, dropIns, getLast }: Unit,
  files: NodeFiles,
): Pick<ServiceDefinition, "serviceSettings" | "unhandled" | "dropIns"> {
  // Some settings are redundant in this context, such as a dependency on a unit that starts at boot anyway.
  const context = { user: getLast("User"), enabled: listEnabledUnits(files) };
  // Directives such as `MemoryMax` are imported only from the unit file, because mesosc replaces that file and keeps the
  // drop-ins. This step needs the file's text, since comments mark the parts of a unit that mesosc generated.
  const { found: imported, rest: notImported } = unitDirectives(files.read(path ?? "") ?? "", context);
  // The drop-ins in `service.d` belong to all services of the host.
  const serviceDropIns = dropIns.filter(({ file }) => !file.includes("/service.d/"));
  return {
    serviceSettings: serviceSettingsOf({
      open_files: getLast("LimitNOFILE"),
      restart: getLast("Restart"),
      restart_delay: getLast("RestartSec"),
      stop_timeout: getLast("TimeoutStopSec") ?? getLast("TimeoutSec"),
      ...Object.fromEntries(imported),
    }),
    unhandled: unhandledSettings(notImported, context),
    dropIns: serviceDropIns.map(({ file, settings }) => ({ file, unhandled: unhandledSettings(settings, context) })),
  };
}

function toServiceNames(unitNames: readonly string[]): readonly string[] {
  return unitNames.filter((name) => name.endsWith(".service")).map((name) => name.slice(0, -".service".length));
}
