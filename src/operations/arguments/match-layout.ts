// Whether a service can have been installed by a layout, and where its files are then.
import type { FileFacts } from "../../compiler/targets/target.ts";
import type { ServiceDefinition } from "./init/service-definition.ts";
import { fillNames, isOwnFile, variableIn, meansJvmArguments, type ProgramLayout } from "./layouts.ts";
import { matchCommand, type CommandMatch } from "./match-command.ts";
import type { NodeFiles } from "./node-files.ts";
import type { InstalledProgram } from "./program-arguments.ts";
import { unknownText } from "./shell-words.ts";
import type { StartCommand } from "./start-commands.ts";
import { memoize } from "../../support/memoize.ts";

/** A layout that could be the one of a service, with the words around its command. */
export interface Candidate extends InstalledProgram, Omit<CommandMatch, "isBuild"> {
  /** What starts the program; undefined if only the service's name says which one it is. */
  readonly command: StartCommand | undefined;
  /** Variables that the service sets: `ZOOCFGDIR` is where ZooKeeper's configuration is. */
  readonly environment: ReadonlyMap<string, string>;
  /** Whether the service is called as that of the package. */
  readonly isNamed: boolean;
}

/** `commands` are those of the service, see `commandsOf`. */
export function candidateFor(
  layout: ProgramLayout,
  service: ServiceDefinition,
  commands: readonly StartCommand[],
): Candidate | undefined {
  const known = candidatesOf(commands);
  if (!known.has(layout)) known.set(layout, findCandidate(layout, service, commands));
  return known.get(layout);
}

/** Many nodes have the same commands. Each list of them belongs to one service. */
const candidatesOf = memoize((_: readonly StartCommand[]) => new WeakMap<ProgramLayout, Candidate | undefined>());

function findCandidate(
  layout: ProgramLayout,
  service: ServiceDefinition,
  commands: readonly StartCommand[],
): Candidate | undefined {
  const isNamed = layout.layout.service.name === service.name;
  // The unit of a package is in /lib, which backups often leave out.
  if (commands.length === 0 && isNamed)
    return { ...withoutCommand, ...layout, environment: service.environment, isNamed };
  for (const command of scriptsLast(commands, layout)) {
    const match = matchCommand(command.words, layout);
    if (match === undefined) continue;
    const environment = new Map([
      ...editedIn(command, layout),
      ...service.environment,
      ...command.environment,
      ...assignmentsIn(match.before),
    ]);
    const place = match.isBuild
      ? { prefix: layout.layout.build?.installedIn, builtIn: match.prefix }
      : { prefix: findPrefix(match, commands, layout), builtIn: undefined };
    return { ...match, ...place, ...layout, command, environment, isNamed };
  }
  return undefined;
}

const withoutCommand = {
  words: [],
  before: [],
  started: undefined,
  command: undefined,
  moved: new Map<string, string>(),
  prefix: undefined,
  builtIn: undefined,
  exact: false,
} as const;

/** A script can be a known way to start the program, and still tell it more. The layout says how to read mesosc's own. */
function scriptsLast(commands: readonly StartCommand[], layout: ProgramLayout): readonly StartCommand[] {
  const isScript = ({ startsScript, words }: StartCommand): boolean =>
    startsScript && !words.some((word) => isOwnFile(word, layout));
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

/** Arguments for Java that somebody has written into the program's own start script. */
function editedIn({ ofScript }: StartCommand, { layout }: ProgramLayout): readonly (readonly [string, string])[] {
  const { reservedVariables = [], startWords = [] } = layout;
  const isForJava = (name: string): boolean =>
    reservedVariables.some((variable) => variable.name === name && meansJvmArguments(variable.instead));
  const isUsual = (word: string): boolean =>
    word.includes(unknownText) || startWords.some((each) => each.includes(word));
  return [...ofScript].filter(([name, value]) => isForJava(name) && !value.split(/\s+/).every(isUsual));
}

/** Where the tarball is: by the path of the program, by the class path, or by the configuration file. */
function findPrefix(match: CommandMatch, commands: readonly StartCommand[], layout: ProgramLayout): string | undefined {
  if (match.prefix !== undefined) return match.prefix;
  const ofScript = commands.filter(({ file }) => file === match.started).flatMap(({ words }) => words);
  return prefixInClassPath([...match.before, ...ofScript], layout) ?? prefixOfMovedFile(match, layout);
}

/** `/opt/marathon-1.8.222` for a class path with `/opt/marathon-1.8.222/lib/marathon.jar`. Packages have theirs in `/usr`. */
function prefixInClassPath(words: readonly string[], { layout }: ProgramLayout): string | undefined {
  if (layout.prefix === undefined) return undefined;
  const classPath = words.find((_, index) => /^-(?:cp|classpath)$/.test(words[index - 1] ?? "")) ?? "";
  // ZooKeeper's own script also looks where it may have been built: `/opt/zookeeper/bin/../build/lib/*.jar`.
  const besideScripts = /(?:^|:)(\/[^:]*?)\/bin\/\.\.\//;
  const withLibraries = /(?:^|:)(?!\/usr\/(?!local))(\/[^:]*?)(?:\/libs?\/\*|(?:\/libs?)?\/[^/:]*\.jar)/;
  return (besideScripts.exec(classPath) ?? withLibraries.exec(classPath))?.[1];
}

/** `/opt/kafka`, if the command names the file `/opt/kafka/config/zookeeper.properties`. */
function prefixOfMovedFile({ moved }: CommandMatch, layout: ProgramLayout): string | undefined {
  for (const { path, elsewhere = [] } of layout.layout.files) {
    const usual = fillNames(path, layout);
    const real = moved.get(usual) ?? usual;
    // The usual place outside the tarball doesn't say where that is.
    if (real === usual) continue;
    const end = elsewhere.map((each) => each.replace("{prefix}", "")).find((each) => real.endsWith(each));
    if (end !== undefined) return real.slice(0, -end.length).replace(/\/bin\/\.\.$/, "");
  }
  return undefined;
}

/** Where a file of the layout is on this node. */
export function placeOf(facts: FileFacts, found: Candidate, files: NodeFiles): string {
  const { usual, possible } = placesFor(found)(facts);
  return possible.find((path) => files.resolve(path) !== undefined) ?? usual;
}

const placesFor = memoize((found: Candidate) => memoize((facts: FileFacts) => placesOf(facts, found)));

/** Where the program looks for a file, in this order, and where it is missing if it is in none of these places. */
function placesOf({ path, elsewhere = [] }: FileFacts, found: Candidate) {
  const named = found.moved.get(fillNames(path, found));
  if (named?.startsWith("/") === true) return { possible: [], usual: named };
  const fill = (each: string): string =>
    fillNames(each, found)
      .replaceAll("{prefix}", found.prefix ?? "{prefix}")
      .replace(/\{([A-Z_]+)\}/g, (whole, name: string) => found.environment.get(name) ?? whole)
      // `zkServer.sh start other.cfg` looks for the file in the same folder.
      .replace(/[^/]*$/, (name) => named ?? name);
  const isInVariable = (each: string): boolean => found.environment.has(variableIn(each) ?? "");
  return { possible: [...elsewhere.filter(isInVariable), path, ...elsewhere].map(fill), usual: fill(path) };
}
