// Lists the commands of a shell script with only the values that are certain without running it.
// Unlike `shell.ts`, which looks for the one command that starts a daemon, it assumes nothing about loops, branches or callers.
import { groupBy } from "../../../support/group-by.ts";
import { statementsAt } from "./shell-statements.ts";
import { unknownText } from "./shell-words.ts";
import type { Values } from "./shell-cursor.ts";
import { expanded, join, slice, toText, type Traced } from "./traced.ts";

export interface LiteralCommand {
  /** Without the keywords before its name. */
  readonly words: readonly Traced[];
  /** Commands with different numbers may never run together, because a function or a later branch contains one of them. */
  readonly branch: number;
  /** Whether it can run several times, in a loop or a function. */
  readonly isRepeated: boolean;
}

interface Block {
  readonly isRepeated: boolean;
  branch: number;
  /** The variables that it assigns, which are unknown after it. */
  readonly assigned: Set<string>;
}

interface Reading {
  readonly variables: Map<string, Traced>;
  /** The variables that the script assigns in several places. */
  readonly changing: ReadonlySet<string>;
  readonly commands: LiteralCommand[];
  readonly functions: Traced[];
  branches: number;
}

const unknown: Traced = { text: unknownText };
const keyword = /^(?:if|then|else|elif|fi|while|until|for|select|do|done|case|esac|time|exec|[!{}])$/;
const assignment = /^([A-Za-z_]\w*)(\+?)=/;

/** The script is assumed to run in its own directory, which is `.`. */
export function listLiteralCommands(script: Traced): readonly LiteralCommand[] {
  const names = script.text.match(/(?<![\w-])(?<!-e ["']?)[A-Za-z_]\w*(?=[-+]?=|\+\+|--)/g) ?? [];
  const changing = new Set([...groupBy(names, (name) => name)].flatMap(([name, all]) => (all.length > 1 ? name : [])));
  const reading: Reading = {
    variables: new Map([["PWD", { text: "." }]]),
    changing,
    commands: [],
    functions: [],
    branches: 0,
  };
  readBlock(script, { isRepeated: false, branch: 0, assigned: new Set() }, reading);
  for (const body of reading.functions)
    readBlock(body, { isRepeated: true, branch: ++reading.branches, assigned: new Set() }, reading);
  return reading.commands;
}

function readBlock(script: Traced, outermost: Block, reading: Reading, isSubstitution = false): void {
  const { variables } = reading;
  const inner: Block[] = [];
  const current = (): Block => inner.at(-1) ?? outermost;
  const values: Values = {
    variable(name) {
      const mayHaveChanged = current().isRepeated && reading.changing.has(name) && !current().assigned.has(name);
      return (mayHaveChanged ? undefined : variables.get(name)) ?? unknown;
    },
    positional: () => Array.from({ length: 9 }, () => unknown),
    substituteCommand(command) {
      // As in `ID=$(docker run …)`. Deeper substitutions aren't read, which keeps the time linear.
      if (!isSubstitution) readBlock(command, { ...current(), assigned: new Set() }, reading, true);
      return command.text === "pwd" ? (variables.get("PWD") ?? unknown) : unknown;
    },
    assign: () => undefined,
  };
  let isConditional = false;
  const cursor = { script, values, at: 0 };
  // Functions inside a function are read as a part of it.
  for (const statement of statementsAt(cursor, !outermost.isRepeated && !isSubstitution)) {
    if (statement.kind === "function") {
      reading.functions.push(statement.body);
      continue;
    }
    const found = statement.words.findIndex(({ text }) => !keyword.test(text));
    const start = found < 0 ? statement.words.length : found;
    const keywords = statement.words.slice(0, start).map(toText);
    for (const word of keywords) followKeyword(word, inner, current(), reading);
    const words = statement.words.slice(start);
    // An assignment after `&&` or `||` may not happen.
    if (keywords.includes("for") || (isConditional && assignment.test(words[0]?.text ?? "")))
      variables.delete(words[0]?.text.replace(/\W[^]*/, "") ?? "");
    else if (!changeVariables(words, current(), variables))
      reading.commands.push({ words, branch: current().branch, isRepeated: current().isRepeated });
    isConditional = /^(?:&&|\|\|)$/.test(script.text.slice(cursor.at - 2, cursor.at));
    // `;;` ends a branch of `case`.
    if (script.text.startsWith(";;", cursor.at - 1)) followKeyword("else", inner, current(), reading);
  }
  if (outermost.isRepeated || isSubstitution) forget(outermost, variables);
}

function followKeyword(word: string, blocks: Block[], current: Block, reading: Reading): void {
  if (/^(?:if|case|while|until|for|select)$/.test(word)) {
    const isRepeated = current.isRepeated || !/^(?:if|case)$/.test(word);
    blocks.push({ isRepeated, branch: current.branch, assigned: new Set() });
  } else if (/^(?:else|elif)$/.test(word) && blocks.length > 0) {
    forget(current, reading.variables);
    current.branch = ++reading.branches;
  } else if (/^(?:fi|esac|done)$/.test(word) && blocks.pop() !== undefined) forget(current, reading.variables);
}

function forget({ assigned }: Block, variables: Reading["variables"]): void {
  for (const name of assigned) variables.delete(name);
  assigned.clear();
}

/** Returns false if the words are a command that changes no variable. */
function changeVariables(words: readonly Traced[], block: Block, variables: Reading["variables"]): boolean {
  const name = words[0]?.text ?? "";
  if (name === "." || name === "source" || name === "eval") variables.clear();
  else if (name === "cd" || name === "pushd") variables.delete("PWD");
  else if (/^(?:read|unset|let|getopts)$/.test(name))
    for (const { text } of words) variables.delete(text.replace(/\W[^]*/, ""));
  else if (/^(?:export|readonly|local|declare)$/.test(name) || words.every(({ text }) => assignment.test(text))) {
    for (const word of words) {
      const [start = "", variable, appends] = assignment.exec(word.text) ?? [];
      if (variable === undefined) continue;
      const value = slice(word, start.length);
      variables.set(
        variable,
        appends === "" ? value : join([expanded(word, variables.get(variable) ?? unknown), value]),
      );
      block.assigned.add(variable);
    }
  } else return false;
  return true;
}
