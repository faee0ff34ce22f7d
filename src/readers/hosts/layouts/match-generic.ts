// Matches a command against a generic layout, which describes any installation that starts the daemon directly.
import { absolutePath, joinClassPath, type Launch } from "../../../compiler/model/launch.ts";
import type { DaemonTarget, LaunchFacts } from "../../../compiler/targets/target.ts";
import { parseJavaCommand, type JavaCommand } from "../syntax/java-command.ts";
import { isGeneratedFile, isJarOf, type DaemonLayout } from "./layouts.ts";
import type { CommandMatch } from "./match-command.ts";
import { nameOf } from "../files/node-files.ts";
import { unknownMarker } from "../syntax/shell-words.ts";
import type { StartCommand } from "../init/start-commands.ts";

export interface GenericMatch extends CommandMatch {
  readonly launch: Launch;
  /** The JVM options, in full. */
  readonly jvm: readonly string[];
}

/**
 * For `java -Xmx1g -cp … org.apache.zookeeper.server.quorum.QuorumPeerMain /srv/zoo.cfg`, the result has:
 *
 *     wordsBefore   ["java", "-Xmx1g"]                  the launchers, Java and its options
 *     words         []                                  the daemon's remaining arguments
 *     actualPaths   "{config_file}" → "/srv/zoo.cfg"    the real path of the layout's configuration file
 *     launch        the class path, the main class and the working directory, with which mesosc can repeat the command
 *
 * Undefined if the command doesn't start the daemon, or if only the host can compute its paths.
 */
export function matchGeneric(
  command: StartCommand,
  classPathVariable: string | undefined,
  layout: DaemonLayout,
): GenericMatch | undefined {
  const facts = layout.layout.launch ?? {};
  if (facts.mainClasses === undefined) return matchExecutable(command.words, facts);
  const java = parseJavaCommand(command.words, classPathVariable);
  if (java === undefined) return undefined;
  // A start script that mesosc generated is known to start the daemon, whatever its main class is.
  const isInGeneratedScript = isGeneratedFile(command.file, layout);
  if (!isInGeneratedScript && !startsDaemon(java, facts, layout.target)) return undefined;
  const { launchers, executable, options, classpath, mainClass } = java;
  // Without a class path, Java uses the working directory. If no file sets that either, `CLASSPATH` must come from somewhere that
  // import can't see.
  const isUnknown = classpath.join("") === "" && command.directory === undefined;
  if (isUnknown || [executable, ...classpath].some((word) => word.includes(unknownMarker))) return undefined;

  const directory = command.directory ?? "/";
  const entries = joinClassPath(classpath, directory);
  const { configFile, words } = readArguments(java.arguments, directory, facts);
  return {
    wordsBefore: [...launchers, executable, ...options],
    executablePath: undefined,
    words,
    actualPaths: new Map(configFile === undefined ? [] : [["{config_file}", configFile]]),
    prefix: undefined,
    isAtLayoutPath: true,
    jvm: options,
    launch: {
      classpath: mainClass === undefined ? "" : entries,
      main_class: mainClass ?? "",
      jar: mainClass === undefined ? entries : "",
      working_directory: directory,
      ...(configFile !== undefined && { config_file: configFile }),
    },
  };
}

function startsDaemon(java: JavaCommand, { mainClasses }: LaunchFacts, target: DaemonTarget): boolean {
  if (java.mainClass !== undefined) return mainClasses?.includes(java.mainClass) === true;
  return java.classpath.some((jar) => isJarOf(jar, target)) && startsServer(java.arguments, target);
}

/**
 * ZooKeeper's JAR file can have tools too, as in `java -jar zookeeper-3.4.14.jar client -server HOST`. A server has either one
 * argument, which is taken for its configuration file, or a port and a directory.
 */
function startsServer(words: readonly string[], { role }: DaemonTarget): boolean {
  return role !== "ensemble" || words.length === 1 || isPort(words[0]);
}

function isPort(word = ""): boolean {
  return /^\d+$/.test(word);
}

/** Converts positional arguments, such as ZooKeeper's `2181 /var/lib/zookeeper`, to `--name=value`. */
function readArguments(
  given: readonly string[],
  directory: string,
  { configFile, positional = [] }: LaunchFacts,
): { readonly configFile?: string; readonly words: readonly string[] } {
  const [first, ...rest] = given;
  if (configFile === undefined || first === undefined) return { words: given };
  if (!isPort(first) || rest.length === 0) return { configFile: absolutePath(first, directory), words: rest };
  const options = positional.flatMap(({ option, default: fallback }, index) => {
    const value = given[index] ?? fallback;
    return value === undefined ? [] : [`--${option}=${value}`];
  });
  return { words: [...options, ...given.slice(positional.length)] };
}

/** Directories whose files are named after daemons without being their executables. */
const notExecutable = /^\/(?:etc|proc|run|var\/(?:lock|log|run))\//;

function matchExecutable(words: readonly string[], { executables }: LaunchFacts): GenericMatch | undefined {
  // After the first word, a path can be a mere mention, as in `test -x PATH`. It is a command only if an option or `--` follows.
  const index = words.findIndex(
    (word, at) =>
      word.startsWith("/") &&
      executables?.includes(nameOf(word)) === true &&
      !notExecutable.test(word) &&
      (at === 0 || (words[at + 1]?.startsWith("--") ?? false)),
  );
  const executable = words[index];
  if (executable === undefined || executable.includes(unknownMarker)) return undefined;
  return {
    wordsBefore: words.slice(0, index),
    executablePath: undefined,
    // `start-stop-daemon --exec PROGRAM -- WORD`
    words: words.slice(Math.max(index, words.indexOf("--", index)) + 1),
    actualPaths: new Map(),
    prefix: undefined,
    isAtLayoutPath: true,
    jvm: [],
    launch: { executable },
  };
}
