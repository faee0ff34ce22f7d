// Checks whether a service matches a layout, and locates the layout's files on the host.
//
// A generic layout, which has `launch`, matches any installation that starts the daemon directly, as `java -cp …` does.
import type { FileFacts } from "../../../compiler/targets/target.ts";
import { isJava } from "../syntax/command-words.ts";
import type { ServiceDefinition } from "../init/service-definition.ts";
import { fillNames, isGeneratedFile, variableIn, meansJvmArguments, type DaemonLayout } from "./layouts.ts";
import { matchCommand, type CommandMatch } from "./match-command.ts";
import { matchGeneric, type GenericMatch } from "./match-generic.ts";
import type { NodeFiles } from "../files/node-files.ts";
import type { InstalledDaemon } from "../daemon-arguments.ts";
import { unknownMarker } from "../syntax/shell-words.ts";
import type { StartCommand } from "../init/start-commands.ts";
import { memoize } from "../../../support/memoize.ts";

/** A layout that may match a service, with the words around its command. */
export interface LayoutMatch extends InstalledDaemon, CommandMatch {
  /** Set only for the generic packaging. */
  readonly launch?: GenericMatch["launch"] | undefined;
  readonly jvm?: GenericMatch["jvm"] | undefined;
  /** The command that starts the daemon. Undefined if the daemon was identified only by the service's name. */
  readonly command: StartCommand | undefined;
  /** The variables that the service sets. Some locate files, such as ZooKeeper's `ZOOCFGDIR`. */
  readonly environment: ReadonlyMap<string, string>;
  /** Whether the service has the same name as the package's service. */
  readonly hasPackageServiceName: boolean;
}

/**
 * `commands` are the service's commands, from `commandsOf`. If one is `/opt/zk/bin/zkServer.sh start-foreground /srv/zoo.cfg`,
 * the match for the tarball's layout has:
 *
 *     wordsBefore      []
 *     executablePath   "/opt/zk/bin/zkServer.sh"
 *     prefix           "/opt/zk"
 *     actualPaths      "/etc/zookeeper/conf/zoo.cfg" → "/srv/zoo.cfg"
 *     isAtLayoutPath   true
 */
export function matchLayout(
  layout: DaemonLayout,
  service: ServiceDefinition,
  commands: readonly StartCommand[],
): LayoutMatch | undefined {
  const known = matchCacheOf(commands);
  if (!known.has(layout)) known.set(layout, findMatch(layout, service, commands));
  return known.get(layout);
}

/** Cached, because many hosts have the same commands. Each list of commands belongs to one service. */
const matchCacheOf = memoize((_: readonly StartCommand[]) => new WeakMap<DaemonLayout, LayoutMatch | undefined>());

function findMatch(
  layout: DaemonLayout,
  service: ServiceDefinition,
  commands: readonly StartCommand[],
): LayoutMatch | undefined {
  const hasPackageServiceName = layout.layout.service.name === service.name;
  if (layout.layout.launch !== undefined) return findGeneric(layout, service, commands, hasPackageServiceName);
  // The unit of a package is in /lib, which backups often leave out.
  if (commands.length === 0 && hasPackageServiceName)
    return { ...withoutCommand, ...layout, environment: service.environment, hasPackageServiceName };
  for (const command of scriptsLast(commands, layout)) {
    const match = matchCommand(command.words, layout);
    if (match === undefined) continue;
    const environment = new Map([
      ...editedJvmArguments(command, layout),
      ...service.environment,
      ...command.environment,
      ...assignmentsIn(match.wordsBefore),
    ]);
    return {
      ...match,
      prefix: findPrefix(match, commands, layout, environment),
      ...layout,
      command,
      environment,
      hasPackageServiceName,
    };
  }
  return undefined;
}

function findGeneric(
  layout: DaemonLayout,
  service: ServiceDefinition,
  commands: readonly StartCommand[],
  hasPackageServiceName: boolean,
): LayoutMatch | undefined {
  for (const command of commands) {
    const environment = new Map([...service.environment, ...command.environment]);
    const launchers = command.words.slice(0, Math.max(command.words.findIndex(isJava), 0));
    const match = matchGeneric(
      command,
      assignmentsIn(launchers).get("CLASSPATH") ?? environment.get("CLASSPATH"),
      layout,
    );
    if (match === undefined) continue;
    for (const [name, value] of assignmentsIn(match.wordsBefore)) environment.set(name, value);
    // The class path is imported as a setting from `launch`, so it must not be imported as a variable too.
    if (match.launch.classpath !== undefined) environment.delete("CLASSPATH");
    // In `numactl … /opt/start.sh`, the launcher also affects the daemon that the script starts. `caller` is such a command.
    const caller =
      commands.find(({ startsScript, words }) => startsScript && words.includes(command.file))?.words ?? [];
    const wordsBefore = [...caller.slice(0, Math.max(caller.indexOf(command.file), 0)), ...match.wordsBefore];
    return { ...match, wordsBefore, ...layout, command, environment, hasPackageServiceName };
  }
  return undefined;
}

const withoutCommand = {
  words: [],
  wordsBefore: [],
  executablePath: undefined,
  command: undefined,
  actualPaths: new Map<string, string>(),
  prefix: undefined,
  isAtLayoutPath: false,
} as const;

/**
 * If a script's path matches the layout, the command inside it is still the better match, because the script can add arguments.
 * A script that mesosc generated keeps its place, because the layout already describes what it does.
 */
function scriptsLast(commands: readonly StartCommand[], layout: DaemonLayout): readonly StartCommand[] {
  const isScript = ({ startsScript, words }: StartCommand): boolean =>
    startsScript && !words.some((word) => isGeneratedFile(word, layout));
  return [...commands.filter((command) => !isScript(command)), ...commands.filter(isScript)];
}

/** `env ZOOCFGDIR=/etc/zookeeper zkServer.sh start` */
function assignmentsIn(words: readonly string[]): ReadonlyMap<string, string> {
  const variables = new Map<string, string>();
  for (const word of words) {
    const [, name, value = ""] = /^(\w+)=(.*)$/s.exec(word) ?? [];
    if (name !== undefined) variables.set(name, value);
  }
  return variables;
}

/**
 * Finds JVM arguments that were edited into the daemon's own start script, such as `export JVMFLAGS=-Xmx4g`. The layout's
 * `reservedVariables` say which variables hold JVM arguments, and its `startWords` are the arguments of the unedited script.
 */
function editedJvmArguments(
  { scriptEnvironment }: StartCommand,
  { layout }: DaemonLayout,
): readonly (readonly [string, string])[] {
  const { reservedVariables = [], startWords = [] } = layout;
  const isForJava = (name: string): boolean =>
    reservedVariables.some((variable) => variable.name === name && meansJvmArguments(variable.instead));
  const isDefault = (word: string): boolean =>
    word.includes(unknownMarker) || startWords.some((each) => each.includes(word));
  return [...scriptEnvironment].filter(([name, value]) => isForJava(name) && !value.split(/\s+/).every(isDefault));
}

/** Locates an unpacked tarball from the executable's path or the class path. */
function findPrefix(
  match: CommandMatch,
  commands: readonly StartCommand[],
  layout: DaemonLayout,
  environment: ReadonlyMap<string, string>,
): string | undefined {
  if (match.prefix !== undefined) return match.prefix;
  // The class path can be on the command line itself, or in a command inside the start script that it runs.
  const scriptWords = commands.filter(({ file }) => file === match.executablePath).flatMap(({ words }) => words);
  const words = [...match.wordsBefore, ...scriptWords];
  const passed = words.find((_, index) => /^-(?:cp|classpath)$/.test(words[index - 1] ?? ""));
  // The start script of ZooKeeper 3.10 exports the class path instead of passing it.
  return prefixInClassPath(passed ?? (words.some(isJava) ? environment.get("CLASSPATH") : undefined) ?? "", layout);
}

/** Returns `/opt/marathon-1.8.222` for a class path with `/opt/marathon-1.8.222/lib/marathon.jar`. Ignores packages in `/usr`. */
function prefixInClassPath(classPath: string, { layout }: DaemonLayout): string | undefined {
  if (layout.prefix === undefined) return undefined;
  // ZooKeeper's script also adds its build directory: `/opt/zookeeper/bin/../build/lib/*.jar`.
  const besideScripts = /(?:^|:)(\/[^:]*?)\/bin\/\.\.\//;
  const withLibraries = /(?:^|:)(?!\/usr\/(?!local))(\/[^:]*?)(?:\/libs?\/\*|(?:\/libs?)?\/[^/:]*\.jar)/;
  return (besideScripts.exec(classPath) ?? withLibraries.exec(classPath))?.[1];
}

/** Locates one of the layout's files on this host. */
export function locateFile(facts: FileFacts, layoutMatch: LayoutMatch, files: NodeFiles): string {
  const { usual: fallback, possible } = locationsFor(layoutMatch)(facts);
  return possible.find((path) => files.resolve(path) !== undefined) ?? fallback;
}

const locationsFor = memoize((layoutMatch: LayoutMatch) =>
  memoize((facts: FileFacts) => locationsOf(facts, layoutMatch)),
);

/** The paths that the daemon searches for a file, in order, and the path to report if none of them exists. */
function locationsOf({ path, elsewhere = [] }: FileFacts, layoutMatch: LayoutMatch) {
  // The start command can give the file's path, or only a different name.
  const inCommand = layoutMatch.actualPaths.get(fillNames(path, layoutMatch));
  if (inCommand?.startsWith("/") === true) return { possible: [], usual: inCommand };
  const fill = (each: string): string =>
    fillNames(each, layoutMatch)
      .replaceAll("{prefix}", layoutMatch.prefix ?? "{prefix}")
      .replace(/\{([A-Z_]+)\}/g, (whole, name: string) => layoutMatch.environment.get(name) ?? whole)
      // `zkServer.sh start other.cfg` reads the file from the same directory.
      .replace(/[^/]*$/, (name) => inCommand ?? name);
  // `elsewhere` has the file's other common locations, which follow the layout's own `path`. But one such as
  // `{ZOOCFGDIR}/zoo.cfg` comes first if the service sets that variable.
  const isInVariable = (each: string): boolean => layoutMatch.environment.has(variableIn(each) ?? "");
  return { possible: [...elsewhere.filter(isInVariable), path, ...elsewhere].map(fill), usual: fill(path) };
}
