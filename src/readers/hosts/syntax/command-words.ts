// Parses a command line around a daemon: the launchers and JVM arguments before it, its options, and relative paths.
import { absolutePath } from "../../../compiler/model/launch.ts";
import { nameOf, type NodeFiles } from "../files/node-files.ts";
import { setting, slice, toText, type TracedSetting, type Traced } from "./traced.ts";

const plainLaunchers =
  /^(?:\S*\/)?(?:env|exec|command|nohup|setsid|sleep|sh|bash|dash|su|sudo|runuser|chroot|daemon|start-stop-daemon|supervise-daemon|chpst|setuidgid|gosu|su-exec|java)$/;

/** Launcher options that only specify the executable, its user and its PID file. */
const plainOptions = new Map(
  Object.entries({
    "start-stop-daemon":
      /^-(?:[Sqbmpxacunotvw]+|-(?:start|quiet|background|(?:make-|remove-)?pidfile|exec|startas|chuid|user|name|oknodo|test|verbose|no-close|wait)?)$/,
    "supervise-daemon": /^-(?:[Spu]|-(?:start|pidfile|user|respawn-\w+)?)$/,
    chpst: /^-[uUeoPv]/,
  }),
);

/**
 * Finds the launchers that do more than start the daemon: commands such as `nice` and `numactl`, and options such as `--umask` of
 * `start-stop-daemon`. `account` is the user that the command switches to.
 */
export function launchersIn(words: readonly string[], user: string | undefined): readonly string[] {
  const launchers: string[] = [];
  /** The command whose options follow. */
  let launcher = "";
  for (const [index, word] of words.entries()) {
    const previous = words[index - 1] ?? "";
    const group = otherGroupIn(word, user);
    if (group !== undefined) launchers.push(`the group ${group}`);
    else if (word === "--") launcher = "";
    else if (word.startsWith("-")) {
      const option = word.replace(/=.*/s, "");
      if (plainOptions.get(launcher)?.test(option) === false) launchers.push(option);
    } else if (word !== user && isCommand(word, previous)) {
      if (!plainLaunchers.test(word)) launchers.push(nameOf(word));
      // `--exec /usr/bin/java` is followed by more options of the same command.
      if (!previous.startsWith("-") || launcher === "chpst") launcher = nameOf(word);
    }
  }
  return launchers;
}

/** `disk` in `zookeeper:disk`. */
function otherGroupIn(word: string, user: string | undefined): string | undefined {
  const [, owner, group] = /^(?:--\w+=|-u)?([\w-]+):([\w:-]+)$/.exec(word) ?? [];
  return owner === user && group !== owner ? group : undefined;
}

/** The word after an option is its value, unless it is a path in a `bin` directory. */
function isCommand(word: string, previous: string): boolean {
  const isValue = /^-[^=]+$/.test(previous) && !/^\/\S*bin\/[\w-]+$/.test(word);
  return !isValue && !isClassPathOption(previous) && /^[\w./][\w./-]*[\w-]$/.test(word);
}

/** Arguments that belong to the installation: the class path, logging, local JMX, and libraries in `/usr`. */
const installationArgument =
  /^-(?:server$|cp$|classpath$|jar$|D(?:\S*\.)?(?:logs?[.=]|logs?$|logger=|jmxremote(?:$|=|\.local\.only))|Dlog(?:4j2?|back)\.configuration|Djava\.library\.path=(?::|\/usr\/(?:local\/)?lib[^:]*)*$)/;

export function isClassPathOption(word = ""): boolean {
  return word === "-cp" || word === "-classpath";
}

export function isJava(word: string): boolean {
  return /(?:^|\/)java$/.test(word);
}

/** Returns JVM arguments such as `-XX:+UseG1GC`, if the words contain a Java command line. */
export function jvmWordsIn(words: readonly string[]): readonly string[] {
  const java = words.findLastIndex(isJava);
  // `start-stop-daemon --exec /usr/bin/java --name zookeeper -- -Xmx1g`
  const jvmWords = java < 0 ? [] : words.slice(Math.max(java, words.lastIndexOf("--")) + 1);
  return jvmWords.filter(
    (word, index) => !installationArgument.test(word) && !/^-(?:cp|classpath|jar)$/.test(jvmWords[index - 1] ?? ""),
  );
}

/** The pattern can have one `*`. */
export function isLike(word: string, pattern: string): boolean {
  const [start = "", end] = pattern.split("*");
  return end === undefined ? word === pattern : word.startsWith(start) && word.endsWith(end);
}

export interface CommandWords {
  /** A flag has no value. `index` is that of the word with the name. */
  readonly options: { readonly name: string; readonly value: string | undefined; readonly index: number }[];
  /** Arguments that a start script passes on to Java. */
  readonly jvm: string[];
  /** All other words, with possible secrets redacted. */
  readonly others: string[];
}

/** Classifies the words after the executable. Options are `--name=value`, `--name value` or `--name`. */
export function readWords(words: readonly string[]): CommandWords {
  const classified: CommandWords = { options: [], jvm: [], others: [] };
  for (let index = 0; index < words.length; index++) {
    const word = words[index] ?? "";
    const [, name, attached] = /^--([\w.-]+)(?:=([^]*))?$/.exec(word) ?? [];
    const isValueOfShortOption = /^-[^-=][^=]*$/.test(words[index - 1] ?? "");
    if (name !== undefined) {
      const takesNext = attached === undefined && words[index + 1]?.startsWith("--") === false;
      classified.options.push({ name, index, value: takesNext ? words[++index] : attached });
    } else if (/^-(?:D|X|J-)/.test(word)) classified.jvm.push(word.replace(/^-J/, ""));
    else if (word.trim() !== "" && !isValueOfShortOption) classified.others.push(withoutValue(word));
  }
  return classified;
}

/** The options among the words, as settings. The value of a flag that has none is its name. */
export function traceFlags(words: readonly Traced[]): readonly TracedSetting[] {
  return readWords(words.map(toText)).options.map(({ name, value, index }) => {
    const [word = { text: "" }, next = word] = words.slice(index, index + 2);
    const end = "--".length + name.length;
    const writtenName = slice(word, "--".length, end);
    if (value === undefined) return setting("flag", writtenName, writtenName, "--");
    return setting("flag", writtenName, word.text.length > end ? slice(word, end + 1) : next, "--");
  });
}

function withoutValue(word: string): string {
  return /^-|^[\w./-]+$/.test(word) ? word.replace(/=.*/s, "") : "…";
}

/** Resolves class path entries against the working directory, and words such as `zoo.cfg` if that file exists there. */
export function withAbsolutePaths(
  words: readonly string[],
  directory: string | undefined,
  files: NodeFiles,
): readonly string[] {
  if (directory?.startsWith("/") !== true) return words;
  const toAbsolute = (path: string): string => (path === "" ? path : absolutePath(path, directory));
  return words.map((word, index) => {
    const isClassPath = isClassPathOption(words[index - 1]);
    if (isClassPath) return word.split(":").map(toAbsolute).join(":");
    const isPath = /^\w[^=]*[/.]/.test(word) && files.resolve(`${directory}/${word}`) !== undefined;
    return isPath ? `${directory}/${word}` : word;
  });
}
