// Finds the parts of a daemon's files and command that weren't imported, so that nothing is dropped silently.
//
// For a unit with `KillSignal=SIGINT`, one entry has `names: ["KillSignal=SIGINT"]`, and a reason that starts with "mesosc
// doesn't import KillSignal=SIGINT". An entry without names is never shown, so its incomplete reason doesn't matter.
import { formatList } from "../../compiler/diagnostics/wording.ts";
import { reservedDirectives } from "../../compiler/targets/directives.ts";
import { launchersIn } from "./syntax/command-words.ts";
import { fillPath, isGeneratedFile, startCommandsOf } from "./layouts/layouts.ts";
import type { DaemonDraft } from "./daemon-draft.ts";
import type { ImportIssue } from "./daemon-arguments.ts";
import { splitWords } from "./syntax/unit.ts";

/** `words` are the unused words of the daemon's command, and `paths` are its files with settings and variables. */
export function findImportIssues(
  daemon: DaemonDraft,
  words: readonly string[],
  paths: readonly string[],
): readonly ImportIssue[] {
  const { layoutMatch, service } = daemon;
  const { title } = layoutMatch.target;
  const file = service.file ?? (service.name || layoutMatch.layout.service.name);
  const launchers = findLaunchers(daemon);
  return [
    ...(service.problems ?? []),
    ...unusedSettings(daemon, file),
    ...differentLocation(daemon, file),
    ...overriddenVariables(daemon),
    { names: words, file, reason: `mesosc has no setting for ${words.join(" ")} in the command of ${title}` },
    { names: launchers, file, reason: `mesosc starts ${title} without ${formatList(launchers)}` },
    ...paths.map((path) => unconsumedNames(path, daemon)),
  ];
}

/** Reports the settings that the service's reader didn't handle and that the generated service lacks. */
function unusedSettings(daemon: DaemonDraft, file: string): readonly ImportIssue[] {
  const { layoutMatch, service } = daemon;
  const generated = layoutMatch.layout.service;
  const isLacking = (setting: string): boolean => {
    // `KillMode` matters only for a daemon whose child processes outlive it.
    if (setting.startsWith("KillMode=")) return generated.kill === "process";
    if (setting.startsWith("RequiresMountsFor=")) return !coversOnlyState(setting.replace(/^\w+=/, ""), daemon);
    return setting !== `WorkingDirectory=${workingDirectoryOf(daemon)}`;
  };
  const names = [...new Set(service.unhandled)].filter(isLacking);
  const restart = names.some((name) => name.startsWith("Restart="))
    ? ", and restarts the service after every failure"
    : "";
  const advice = restart + adviceFor(service.init, names);
  const importIssues = [notImported(names, file, advice)];
  // Drop-ins still apply if the service keeps its name. An additional instance, such as `marathon-batch`, is never renamed.
  if (layoutMatch.instance !== undefined || service.name === generated.name) return importIssues;
  for (const dropIn of service.dropIns ?? []) {
    const lost = [...new Set(dropIn.unhandled)].filter(isLacking);
    importIssues.push(notImported(lost, dropIn.file, dropInAdvice(lost, `${generated.name}.service`)));
  }
  return importIssues;
}

/** Later steps call `explain` to rebuild the reason, for example after a running process has accounted for some of the names. */
function notImported(names: readonly string[], file: string, advice: string): ImportIssue {
  const explain: ImportIssue["explain"] = (left) => `mesosc doesn't import ${left.join(", ")}${advice}`;
  return { names, file, reason: explain(names, file), explain };
}

/** Whether each path is above or inside one of the daemon's state directories, whose mounts the generated unit also requires. */
function coversOnlyState(paths: string, { layoutMatch, options }: DaemonDraft): boolean {
  const withSlashes = (path: string): string => `/${path}/`.replaceAll(/\/(?:\.?\/)*/g, "/");
  const directories = layoutMatch.target.stateDirectories
    .flatMap((option) => options.get(option)?.text ?? [])
    .map(withSlashes);
  return splitWords(paths)
    .map(withSlashes)
    .every((path) => directories.some((directory) => directory.startsWith(path) || path.startsWith(directory)));
}

function adviceFor(init: string | undefined, settings: readonly string[]): string {
  return init === "systemd" ? dropInAdvice(settings) : init === "upstart" ? "; use an override file" : "";
}

/** A rollout removes a drop-in that overrides what mesosc generates. */
export function dropInAdvice(settings: readonly string[], unit = ""): string {
  const allowed = settings.filter((each) => !reservedDirectives.has(each.replace(/=.*/s, "")));
  if (allowed.length === 0) return "; mesosc controls that, so don't use a drop-in";
  const isAll = allowed.length === settings.length;
  if (unit !== "") return `; move ${isAll ? "this" : formatList(allowed)} to a drop-in for ${unit}`;
  return isAll ? "; use a drop-in" : `; use a drop-in for ${formatList(allowed)}`;
}

/** The working directory of the generated service. */
function workingDirectoryOf({ layoutMatch }: DaemonDraft): string {
  return (
    layoutMatch.launch?.working_directory ?? fillPath(layoutMatch.layout.service.workingDirectory ?? "", layoutMatch)
  );
}

/** Finds the commands before the daemon, excluding generated start scripts and the directory that they change to. */
function findLaunchers(daemon: DaemonDraft): readonly string[] {
  const { layoutMatch } = daemon;
  const directory = workingDirectoryOf(daemon);
  const words = layoutMatch.wordsBefore.filter((word) => word !== directory && !isGeneratedFile(word, layoutMatch));
  return launchersIn(words, layoutMatch.command?.user);
}

/** Reports a daemon that runs from a different path than the generated service uses. */
function differentLocation(daemon: DaemonDraft, file: string): readonly ImportIssue[] {
  const { layoutMatch, service, hostFiles } = daemon;
  const { executablePath, layout } = layoutMatch;
  const { title } = layoutMatch.target;
  if (executablePath === undefined) return [];
  // A package's start script doesn't appear in the command line of the process that it started.
  if (service.isRunning === true && /^\/usr\/s?bin\//.test(executablePath)) return [];
  const starts = startCommandsOf(layout).map(([path = ""]) => fillPath(path, layoutMatch));
  const real = hostFiles.resolve(executablePath);
  if (starts.some((path) => path === executablePath || (real !== undefined && hostFiles.resolve(path) === real)))
    return [];
  return [
    {
      names: [executablePath],
      file,
      reason: `mesosc starts ${title} with ${starts[0] ?? ""} instead of ${executablePath}`,
    },
  ];
}

/** Reports the variables that an option on the command line overrides. */
function overriddenVariables({ layoutMatch, optionVariables }: DaemonDraft): readonly ImportIssue[] {
  const importIssues: ImportIssue[] = [];
  for (const [option, { name, value, file }] of optionVariables) {
    const word = layoutMatch.words.findLast((each) => each.startsWith(`--${option}=`));
    if (word === undefined || word === `--${option}=${value}`) continue;
    importIssues.push({
      names: [name],
      file,
      reason: `${name} has no effect, because --${option} on the command line overrides it`,
    });
  }
  return importIssues;
}

/**
 * Reports the names that a file sets and that no reader consumed. `names` has the consumed ones, except for the options that
 * name a file with more options, such as `dynamicConfigFile`, which are in `included`.
 */
function unconsumedNames(path: string, { layoutMatch, service, hostFiles, names, included }: DaemonDraft): ImportIssue {
  const { scriptVariables = [], packagedVariables = [], reservedVariables = [] } = layoutMatch.layout;
  const text = hostFiles.read(path) ?? "";
  const scripts = text + (hostFiles.read(service.file ?? "") ?? "");
  // These aren't meant to reach the daemon. The start script uses them internally (script), the package's init script reads them
  // (packaged), the start script interprets them (reserved), or a command or a script expands them.
  const isForScripts = (name: string): boolean =>
    scriptVariables.includes(name) ||
    packagedVariables.includes(name) ||
    reservedVariables.some((variable) => variable.name === name) ||
    service.commandVariables?.has(name) === true ||
    new RegExp(`\\$\\{?${name}\\b`).test(scripts);
  const unconsumed = namesSetIn(text).filter((name) => !names.has(name) && !included.has(name) && !isForScripts(name));
  return {
    names: unconsumed,
    file: path,
    reason: `${layoutMatch.target.title} doesn't receive ${formatList(unconsumed)}`,
  };
}

/**
 * Finds the names in lines such as `NAME=value`, `export NAME=value` and `name = value`. This search is deliberately independent of
 * the readers, so it also finds what they miss.
 */
export function namesSetIn(text: string): readonly string[] {
  const lines = text.matchAll(/^[ \t]*(?:export[ \t]+)?([A-Za-z_][\w.-]*)[ \t]*\+?=/gm);
  return [...new Set(lines.map(([, name = ""]) => name))];
}
