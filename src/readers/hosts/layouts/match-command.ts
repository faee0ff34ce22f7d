// Matches a layout's start command within a command line, which may wrap it in launchers such as `chroot` or `nohup`.
import { memoize } from "../../../support/memoize.ts";
import { fillNames, startCommandsOf, variableIn, type DaemonLayout } from "./layouts.ts";
import { nameOf } from "../files/node-files.ts";
import { unknownMarker } from "../syntax/shell-words.ts";
import { userSwitcher, endOfPath, lastTwo } from "../init/start-commands.ts";
import { isClassPathOption } from "../syntax/command-words.ts";

export interface CommandMatch {
  /** Words before the command, such as arguments of the JVM that runs it. */
  readonly wordsBefore: readonly string[];
  /** The executable, if the command gives its absolute path. */
  readonly executablePath: string | undefined;
  /** The words after the layout's fixed words. */
  readonly words: readonly string[];
  /** Maps the layout's paths to the actual paths that the command uses. */
  readonly actualPaths: ReadonlyMap<string, string>;
  /** The value of `{prefix}` in the command. */
  readonly prefix: string | undefined;
  /** Whether the executable is at the layout's path. If that has `{prefix}`, any directory but /usr/bin counts. */
  readonly isAtLayoutPath: boolean;
}

interface ExpectedCommand {
  /** It can start with `{prefix}`. */
  readonly executable: string;
  /** The words that always follow. */
  readonly fixed: readonly string[];
}

/**
 * The tarball's layout has `{prefix}/bin/zkServer.sh start-foreground /etc/zookeeper/conf/zoo.cfg`. For the words
 * `nohup /opt/zk/bin/zkServer.sh start-foreground /srv/zoo.cfg`, the result has `wordsBefore: ["nohup"]`, `prefix: "/opt/zk"` and
 * no further `words`, and `actualPaths` maps /etc/zookeeper/conf/zoo.cfg to /srv/zoo.cfg.
 */
export function matchCommand(words: readonly string[], layout: DaemonLayout): CommandMatch | undefined {
  for (const expected of expectedCommands(layout)) {
    const match = matchOne(words, expected, layout);
    if (match !== undefined) return match;
  }
  return undefined;
}

const expectedCommands = memoize((layout: DaemonLayout): readonly ExpectedCommand[] =>
  startCommandsOf(layout.layout).map((words) => {
    const [executable = "", ...fixed] = words.map((word) => fillNames(word, layout));
    return { executable, fixed };
  }),
);

function matchOne(words: readonly string[], expected: ExpectedCommand, layout: DaemonLayout): CommandMatch | undefined {
  const executableMatch = findExecutable(words, expected);
  if (executableMatch === undefined) return undefined;
  const { index, path } = executableMatch;
  // `start-stop-daemon --exec PROGRAM -- WORD`
  const rest = words.slice(words[index + 1] === "--" ? index + 2 : index + 1);
  const fixed = matchFixedWords(rest, expected.fixed, layout);
  if (fixed === undefined) return undefined;
  const prefix = prefixIn(path, expected.executable);
  return {
    wordsBefore: [...words.slice(0, index), ...fixed.assignments],
    executablePath: words[index]?.startsWith("/") === true ? words[index] : undefined,
    words: rest.slice(expected.fixed.length),
    actualPaths: fixed.actualPaths,
    prefix: prefix ?? fixed.prefix,
    // /usr/bin/NAME also matches `{prefix}/bin/NAME`, but it comes from a package, so it is no evidence for a tarball.
    isAtLayoutPath: prefix === undefined ? path === expected.executable : !path.startsWith("/usr/bin/"),
  };
}

/** Finds the word that names the executable, and the executable's path on the host. */
function findExecutable(
  words: readonly string[],
  { executable, fixed }: ExpectedCommand,
): { readonly index: number; readonly path: string } | undefined {
  const name = nameOf(executable);
  if (!words.some((word) => word.endsWith(name))) return undefined;
  const bare = words.findIndex((word, index) => word === name && isFoundInPath(words, index, fixed[0]));
  if (bare >= 0) {
    // Packages and `make install` put executables in /usr. That doesn't apply to a tarball's scripts or to a Java class.
    const isInUsr = executable.includes("/") && !name.endsWith(".sh");
    return { index: bare, path: isInUsr ? `/usr/${lastTwo(executable)}` : name };
  }
  // Only the ends of the paths must agree, such as `bin/marathon`, where `sbin` counts as `bin`. A class path is skipped, because
  // some start scripts have their JAR file appended, and pass themselves to Java.
  const index = words.findIndex(
    (word, at) => word.endsWith(name) && endOfPath(word) === endOfPath(executable) && !isClassPathOption(words[at - 1]),
  );
  const path = words[index];
  return path === undefined ? undefined : { index, path };
}

/** Whether a name without a path is a command: the first word, or what `nohup`, `sudo` and the like start. */
function isFoundInPath(words: readonly string[], index: number, expected = "--"): boolean {
  const [first = ""] = words;
  // One of Marathon's scripts is called `bin/start`, but a bare `start` is upstart's command.
  if (index === 0) return first !== "start";
  // In `sudo -u marathon …`, the name is a user. A command is followed by the layout's first fixed word, or else by an option.
  return (starting.test(first) || userSwitcher.test(first)) && words[index + 1]?.startsWith(expected) === true;
}

const starting = /^(?:\/\S*\/)?(?:env|nohup|setsid|nice|ionice)$/;

/** `/opt/zookeeper` for `/opt/zookeeper/bin/zkServer.sh` and `{prefix}/bin/zkServer.sh`. */
function prefixIn(path: string, pattern: string): string | undefined {
  const [before = "", after] = pattern.split("{prefix}");
  if (after === undefined || !path.endsWith(after)) return undefined;
  return path.slice(before.length, path.length - after.length);
}

interface FixedWords {
  readonly actualPaths: Map<string, string>;
  /** `NAME=value` for words that mean the same as a variable. */
  readonly assignments: string[];
  prefix: string | undefined;
}

function matchFixedWords(
  words: readonly string[],
  fixed: readonly string[],
  layout: DaemonLayout,
): FixedWords | undefined {
  const fixedWords: FixedWords = { actualPaths: new Map(), assignments: [], prefix: undefined };
  for (const [index, expected] of fixed.entries()) {
    const given = words[index];
    if (given === undefined) return undefined;
    // `java -jar /opt/program-1.5.0/program.jar`
    const prefix = expected.startsWith("{prefix}/") ? prefixIn(given, expected) : undefined;
    // `zkServer.sh --config /srv/zookeeper start`
    const variable = variableIn(expected);
    // If the path can only be resolved on the host, assume the default.
    const word = given.includes(unknownMarker) ? expected : given;
    if (prefix !== undefined) fixedWords.prefix = prefix;
    else if (variable !== undefined) fixedWords.assignments.push(`${variable}=${given}`);
    else if (canStandFor(word, expected, layout)) fixedWords.actualPaths.set(expected, word);
    else if (word !== expected) return undefined;
  }
  return fixedWords;
}

/** Whether a word names one of the layout's files, possibly at a different path. */
function canStandFor(word: string, expected: string, { layout }: DaemonLayout): boolean {
  if (!expected.startsWith("/")) return false;
  if (word === expected) return true;
  // The container layout's Compose file has the reader `plain`. At a different path, it belongs to a different application.
  const hasOnePlace = layout.files.some(({ path, reader }) => nameOf(path) === nameOf(expected) && reader === "plain");
  // A relative name is accepted for `zkServer.sh start other.cfg`, which reads that file from its configuration directory.
  return !hasOnePlace && (word.startsWith("/") || word.endsWith(".cfg"));
}
