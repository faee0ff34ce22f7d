// What a program's files and command say and its arguments lack, so that nothing is lost without notice.
import { formatList } from "../../compiler/diagnostics/wording.ts";
import { launchersIn } from "./command-words.ts";
import { fillPath, isOwnFile, startCommandsOf } from "./layouts.ts";
import type { ProgramDraft } from "./program-draft.ts";
import type { Unused } from "./program-arguments.ts";
import { splitWords } from "./unit.ts";

/** `words` of the program's command have no use, and `paths` are its files with settings and variables. */
export function findUnused(
  program: ProgramDraft,
  words: readonly string[],
  paths: readonly string[],
): readonly Unused[] {
  const { found, service } = program;
  const { title } = found.target;
  const file = service.file ?? (service.name || found.layout.service.name);
  const launchers = findLaunchers(program);
  return [
    ...unusedSettings(program, file),
    ...otherPlace(program, file),
    ...overriddenVariables(program),
    { names: words, file, reason: `mesosc has no setting for ${words.join(" ")} in the command of ${title}` },
    { names: launchers, file, reason: `mesosc starts ${title} without ${formatList(launchers)}` },
    ...paths.map((path) => overlookedIn(path, program)),
  ];
}

/** What the reader of the service has left over, and mesosc's own service lacks. */
function unusedSettings(program: ProgramDraft, file: string): readonly Unused[] {
  const { found, service } = program;
  const usual = found.layout.service;
  const isLacking = (setting: string): boolean => {
    // Only a program whose children outlive it has other processes than its own.
    if (setting.startsWith("KillMode=")) return usual.kill === "process";
    if (setting.startsWith("RequiresMountsFor=")) return !isAboutState(setting.replace(/^\w+=/, ""), program);
    return setting !== `WorkingDirectory=${ownDirectory(program)}`;
  };
  const names = [...new Set(service.leftOver)].filter(isLacking);
  const restart = names.some((name) => name.startsWith("Restart=")) ? ", and restarts after every failure" : "";
  const advice = restart + (adviceFor[service.init ?? ""] ?? "");
  const unused = [{ names, file, reason: `mesosc has no setting for ${names.join(", ")}${advice}` }];
  if (found.instance !== undefined || service.name === usual.name) return unused;
  for (const dropIn of service.dropIns ?? []) {
    const lost = [...new Set(dropIn.leftOver)].filter(isLacking);
    const reason = `mesosc has no setting for ${lost.join(", ")}; move that to a drop-in of ${usual.name}.service`;
    unused.push({ names: lost, file: dropIn.file, reason });
  }
  return unused;
}

/** Whether each of the paths is above or in one of the program's state directories, whose mounts mesosc's unit requires too. */
function isAboutState(paths: string, { found, options }: ProgramDraft): boolean {
  const withSlashes = (path: string): string => `/${path}/`.replaceAll(/\/(?:\.?\/)*/g, "/");
  const directories = found.target.stateDirectories
    .flatMap((option) => options.get(option)?.text ?? [])
    .map(withSlashes);
  return splitWords(paths)
    .map(withSlashes)
    .every((path) => directories.some((directory) => directory.startsWith(path) || path.startsWith(directory)));
}

const adviceFor: Readonly<Record<string, string>> = { systemd: "; use a drop-in", upstart: "; use an override file" };

/** The working directory of mesosc's service. */
function ownDirectory({ found }: ProgramDraft): string {
  return fillPath(found.layout.service.workingDirectory ?? "", found);
}

/** Commands before the program, without mesosc's own start scripts and the directory that they go to. */
function findLaunchers(program: ProgramDraft): readonly string[] {
  const { found } = program;
  const directory = ownDirectory(program);
  const words = found.before.filter((word) => word !== directory && !isOwnFile(word, found));
  return launchersIn(words, found.command?.user);
}

/** The program is not where mesosc's service starts it. */
function otherPlace(program: ProgramDraft, file: string): readonly Unused[] {
  const { found, service, own } = program;
  const { started, builtIn, prefix = "", layout } = found;
  const { title } = found.target;
  if (builtIn !== undefined) {
    const reason = `${title} runs in ${builtIn}, where it was built, and mesosc starts it in ${prefix}: run \`make install\` first`;
    return [{ names: [builtIn, prefix], file, reason }];
  }
  if (started === undefined) return [];
  // A package's start script is gone from the command line of the program that it has started.
  if (service.isRunning === true && /^\/usr\/s?bin\//.test(started)) return [];
  const starts = startCommandsOf(layout).map(([path = ""]) => fillPath(path, found));
  const real = own.resolve(started);
  if (starts.some((path) => path === started || (real !== undefined && own.resolve(path) === real))) return [];
  return [{ names: [started], file, reason: `mesosc starts ${title} with ${starts[0] ?? ""} instead of ${started}` }];
}

/** Variables for options that the command has with another value. */
function overriddenVariables({ found, optionVariables }: ProgramDraft): readonly Unused[] {
  const unused: Unused[] = [];
  for (const [option, { name, value, file }] of optionVariables) {
    const word = found.words.findLast((each) => each.startsWith(`--${option}=`));
    if (word === undefined || word === `--${option}=${value}`) continue;
    unused.push({ names: [name], file, reason: `${name} has no effect, because the command has --${option}` });
  }
  return unused;
}

/** Names that a file sets, and that no reader has taken. */
function overlookedIn(path: string, { found, service, own, names, included }: ProgramDraft): Unused {
  const { scriptVariables = [], packagedVariables = [], reservedVariables = [] } = found.layout;
  const text = own.read(path) ?? "";
  const scripts = text + (own.read(service.file ?? "") ?? "");
  const isForScripts = (name: string): boolean =>
    scriptVariables.includes(name) ||
    packagedVariables.includes(name) ||
    reservedVariables.some((variable) => variable.name === name) ||
    service.commandVariables?.has(name) === true ||
    new RegExp(`\\$\\{?${name}\\b`).test(scripts);
  const overlooked = namesSetIn(text).filter((name) => !names.has(name) && !included.has(name) && !isForScripts(name));
  return { names: overlooked, file: path, reason: `${found.target.title} doesn't get ${formatList(overlooked)}` };
}

/**
 * The names in lines such as `NAME=value`, `export NAME=value` and `name = value`. This plain search shares nothing with the readers,
 * so it also finds what they overlook.
 */
export function namesSetIn(text: string): readonly string[] {
  const lines = text.matchAll(/^[ \t]*(?:export[ \t]+)?([A-Za-z_][\w.-]*)[ \t]*\+?=/gm);
  return [...new Set([...lines].map(([, name = ""]) => name))];
}
