// Reads shell scripts: the variables that they set and the commands that they run, without running anything.
//
//     DIR=/opt/zk
//     export PORT=2181
//     "$DIR/bin/zkServer.sh" start $(hostname).cfg
//
// shell-statements.ts splits this script into simple commands, shell-words.ts expands each word, and this file applies the
// assignments. `readShell` returns the command `["/opt/zk/bin/zkServer.sh", "start", unknownMarker + ".cfg"]`, and
// `environmentOf` has only `PORT`. `unknownMarker` replaces what only the host can compute.
//
// `traced` has the same words as `Traced` strings (traced.ts), which record where their characters are written. With those,
// trace-back.ts finds the `/opt/zk` of that command in the first line.
import { nameOf, type NodeFiles } from "../files/node-files.ts";
import { statementsAt, type SimpleCommand } from "./shell-statements.ts";
import { unknownMarker } from "./shell-words.ts";
import type { ExpansionValues } from "./shell-cursor.ts";
import {
  expanded,
  join,
  setting,
  slice,
  toText,
  toTraced,
  type TracedSetting,
  type Traceable,
  type Traced,
} from "./traced.ts";
import type { TracedCommands } from "./traced-commands.ts";

export interface ShellScript {
  /** All variables that the script assigns or inherits. */
  readonly variables: ReadonlyMap<string, string>;
  /** The variables that the script itself exports. */
  readonly exported: ReadonlySet<string>;
  /**
   * All simple commands except plain assignments, regardless of conditions. `A=1 b` becomes `env A=1 b`. Each output redirection
   * becomes a command `> FILE`, after the command that writes the file.
   */
  readonly commands: readonly (readonly string[])[];
  /** The working directory at the end of the script, if known. */
  readonly folder: string | undefined;
  readonly traced: TracedCommands;
}

type Files = Pick<NodeFiles, "trace">;
type InheritedVariables = Iterable<readonly [string, Traceable]>;

interface ShellOptions {
  /** The variables that are already set. */
  readonly given?: InheritedVariables;
  /** As after `set -a`. */
  readonly exportsAll?: boolean;
  /** The working directory. */
  readonly folder?: string | undefined;
  /** The script's own file, `$0`. */
  readonly path?: string | undefined;
  /** `$1`, `$2` and so on. */
  readonly arguments?: readonly Traced[];
}

/** The state of the simulated shell. */
interface Shell {
  readonly files: Files;
  readonly path: string | undefined;
  readonly variables: Map<string, TracedSetting>;
  readonly exported: Set<string>;
  readonly commands: (readonly Traced[])[];
  readonly functions: Map<string, ShellFunction>;
  positional: readonly Traced[];
  exportsAll: boolean;
  folder: string | undefined;
  /** A non-empty variable that the current branch would set only if it were empty. */
  kept: string | undefined;
}

interface ShellFunction {
  readonly body: Traced;
  /** The defining file, if the function comes from a sourced script. */
  readonly file: string | undefined;
  /** Each body is read only once, which keeps the running time linear. */
  isRead: boolean;
}

const keywords = new Set("if then else elif fi while until for do done case in esac ! { } time exec".split(" "));
const declaring = new Set(["export", "readonly", "local", "declare", "typeset"]);
const assignment = /^([A-Za-z_]\w*)(\+?=)([^]*)$/;
/** The maximum nesting depth of functions, sourced files and `$(…)`. */
const maxDepth = 8;

/** Reads a script. Files that it sources or prints with `cat` are read too. */
export function readShell(text: Traceable, files: Files, start: ShellOptions = {}): ShellScript {
  const shell = createShell(files, start);
  run(toTraced(text), shell, 0);
  // Init scripts dispatch on an argument that isn't known here, so read all of their functions.
  for (const definition of [...shell.functions.values()])
    if (definition.file === undefined) call(definition, [], shell, 0);
  const { variables, exported, commands, folder } = shell;
  return {
    variables: new Map(Array.from(variables, ([name, { text: value }]) => [name, value])),
    exported,
    commands: commands.map((words) => words.map(toText)),
    folder,
    traced: { commands, variables: [...variables.values()] },
  };
}

function createShell(files: Files, start: ShellOptions): Shell {
  return {
    files,
    path: start.path,
    variables: new Map(Array.from(start.given ?? [], ([name, value]) => [name, asVariable(name, value)])),
    exported: new Set(),
    commands: [],
    functions: new Map(),
    positional: start.arguments ?? [],
    exportsAll: start.exportsAll ?? false,
    folder: start.folder,
    kept: undefined,
  };
}

/** An inherited variable keeps the record of its assignment. */
function asVariable(name: string, value: Traceable): TracedSetting {
  const { text, origin } = toTraced(value);
  return origin?.kind === "setting" && origin.name.text === name ? { text, origin } : setting("variable", name, value);
}

/** `file` is the path of the source, if it is a sourced script. */
function run(script: Traced, shell: Shell, depth: number, file?: string): void {
  if (depth > maxDepth) return;
  const values: ExpansionValues = {
    variable: (name) => (name === "0" && shell.path !== undefined ? { text: shell.path } : shell.variables.get(name)),
    positional: () => shell.positional,
    substituteCommand: (command) => substituteCommand(command, shell, depth + 1),
    assign: (name, value) => assign(join([name, "=", value]), false, shell),
  };
  for (const statement of statementsAt({ script, values, at: 0 })) {
    if (statement.kind === "function") {
      shell.functions.set(statement.name, { body: statement.body, file, isRead: false });
      continue;
    }
    followBranch(statement, shell);
    runCommand(statement.words, shell, depth);
    for (const path of statement.outputs) {
      if (!path.text.startsWith("/dev/")) shell.commands.push(withAbsolutePaths([{ text: ">" }, path], shell));
    }
  }
}

/** Evaluates a command substitution. Only `cat`, `dirname` and `printf` with plain lines are supported. */
function substituteCommand(
  command: Traced,
  { files, variables, folder, path: definition, positional }: Shell,
  depth: number,
): Traceable {
  const inner = createShell(files, { given: variables, folder, path: definition, arguments: positional });
  run(command, inner, depth);
  const [executable, path = "", ...more] = inner.commands[0]?.map(toText) ?? [];
  if (executable === "dirname" && path.startsWith("/")) return path.replace(/\/[^/]*$/, "");
  const isPrintf = executable === "printf" && inner.commands.length === 1 && !/^-|%|\\(?!n)/.test(path);
  if (isPrintf) return withoutNewlines({ text: path.replaceAll(String.raw`\n`, "\n") });
  const content = executable === "cat" && more.length === 0 ? files.trace(path) : undefined;
  return content === undefined ? unknownMarker : setting("file", nameOf(path), withoutNewlines(content));
}

/** Removes the final line breaks, as a command substitution does. */
export function withoutNewlines(content: Traced): Traced {
  return slice(content, 0, content.text.replace(/(?<!\n)\n+$/, "").length);
}

/** Evaluates only tests for an empty variable, so that a default doesn't replace an explicit value. */
function followBranch({ words: [first], testsEmpty }: SimpleCommand, shell: Shell): void {
  if (testsEmpty !== undefined)
    shell.kept = (shell.variables.get(testsEmpty)?.text ?? "") === "" ? undefined : testsEmpty;
  else if (["fi", "else", "elif"].includes(first?.text ?? "")) shell.kept = undefined;
}

function runCommand(words: readonly Traced[], shell: Shell, depth: number): void {
  const commandIndex = words.findIndex(({ text }) => !keywords.has(text) && !assignment.test(text));
  const start = commandIndex < 0 ? words.length : commandIndex;
  const before = words.slice(0, start).map(toText);
  const command = withAbsolutePaths(words.slice(start), shell);
  const [name, rest] = [command[0]?.text ?? "", command.slice(1)];
  if (before.includes("for")) shell.variables.set(name, asVariable(name, anyOf(rest.slice(1).map(toText))));
  if (before.includes("for") || before.includes("case")) return;

  const assigned = words.slice(0, start).filter(({ text }) => assignment.test(text));
  for (const word of declaring.has(name) ? rest : assigned) assign(word, name === "export", shell);
  if (name === "" || declaring.has(name) || runBuiltin(name, rest, shell, depth)) return;
  const definition = shell.functions.get(name);
  // Library functions such as `daemon` are recognized by name.
  if (definition !== undefined && definition.file?.endsWith("functions") !== true) call(definition, rest, shell, depth);
  else shell.commands.push(assigned.length === 0 ? command : [{ text: "env" }, ...assigned, ...command]);
}

/** `word` is `NAME=value`, `NAME+=more`, or only a name. */
function assign(word: Traced, isExported: boolean, shell: Shell): void {
  const [, name = word.text, operator] = assignment.exec(word.text) ?? [];
  if (operator !== undefined && name !== shell.kept) {
    const writtenName = slice(word, 0, name.length);
    const start = operator === "+=" ? expanded(writtenName, shell.variables.get(name) ?? "") : "";
    const value = join([start, slice(word, name.length + operator.length)]);
    shell.variables.set(name, setting("variable", writtenName, value));
  }
  if (isExported || shell.exportsAll) shell.exported.add(name);
}

/** Returns false if the command isn't a builtin, or if it sources a missing file. */
function runBuiltin(name: string, words: readonly Traced[], shell: Shell, depth: number): boolean {
  const first = words[0]?.text ?? "";
  switch (name) {
    case "[":
    case "test":
      return true;
    case "cd":
      shell.folder = first.startsWith("/") ? first : undefined;
      return true;
    case "shift":
      shell.positional = shell.positional.slice(Number(first) || 1);
      return true;
    case "set":
      runSet(words, shell);
      return true;
    case ".":
    case "source": {
      const text = shell.files.trace(first);
      if (text !== undefined) run(text, shell, depth + 1, first);
      return text !== undefined;
    }
    default:
      return false;
  }
}

/** `set -a`, `set +o allexport`, `set -ea`, and `set -- WORDS`. */
function runSet(words: readonly Traced[], shell: Shell): void {
  for (const [index, { text: word }] of words.entries()) {
    if (word === "--") {
      shell.positional = words.slice(index + 1);
      return;
    }
    const isAboutExport = /^[-+][b-z]*a/.test(word) || (/^[-+]/.test(word) && words[index + 1]?.text === "allexport");
    if (isAboutExport) shell.exportsAll = word.startsWith("-");
  }
}

function call(definition: ShellFunction, words: readonly Traced[], shell: Shell, depth: number): void {
  if (definition.isRead) {
    // A function can receive the daemon's command as its arguments.
    if (words.length > 0) shell.commands.push([{ text: "command" }, ...words]);
    return;
  }
  definition.isRead = true;
  const { positional } = shell;
  shell.positional = words;
  run(definition.body, shell, depth + 1);
  shell.positional = positional;
}

/** Makes paths absolute: `./bin/start` after `cd /opt/marathon`, `bin/start` as a command, and `-f own.yml`. */
function withAbsolutePaths(words: readonly Traced[], { folder }: Shell): readonly Traced[] {
  if (folder === undefined) return words;
  return words.map((traced, index) => {
    const word = traced.text;
    const isFile = /^\w[^=:]*\.ya?ml$/.test(word) || (words[index - 1]?.text === "--env-file" && !word.startsWith("/"));
    const isRelative = isFile || word.startsWith("./") || (index === 0 && /^[^/]+\//.test(word));
    return isRelative ? expanded(traced, `${folder}/${word.replace(/^\.\//, "")}`) : traced;
  });
}

/** An unknown value that stands for any of the words, keeping their common directory. */
function anyOf(words: readonly string[]): string {
  const folder = /^[^*?[]*\//.exec(words[0] ?? "")?.[0] ?? "";
  return (words.every((word) => word.startsWith(folder)) ? folder : "") + unknownMarker;
}

/** Expands the variables in a string, as in double quotes. */
export function expandTraced(text: string, files: Files, given: InheritedVariables): Traced {
  const shell = createShell(files, { given });
  run({ text: `x="${text}"` }, shell, 0);
  return shell.variables.get("x")?.origin.value ?? { text: "" };
}

export function expandText(text: string, files: Files, given: InheritedVariables): string {
  return expandTraced(text, files, given).text;
}

/** The variables that a script exports to its commands. Their values can contain `unknownMarker`. */
export function environmentOf({ variables, exported }: ShellScript): ReadonlyMap<string, string> {
  const environment = new Map<string, string>();
  for (const name of exported) {
    const value = variables.get(name);
    if (value !== undefined) environment.set(name, value);
  }
  return environment;
}
