// Lists the commands of a shell script with only the values that are certain without running it.
// Unlike `shell.ts`, which looks for the one command that starts a daemon, it assumes nothing about loops, branches or callers.
import { groupsOfSeveral } from "../../../support/group-by.ts";
import { AssignmentLifetimes } from "./assignment-lifetimes.ts";
import { statementsAt } from "./shell-statements.ts";
import { unknownMarker } from "./shell-words.ts";
import type { ExpansionValues } from "./shell-cursor.ts";
import { expanded, join, slice, toText, type Traced } from "./traced.ts";

export interface LiteralCommand {
  /** Without the keywords before its name. */
  readonly words: readonly Traced[];
  /** Commands with different numbers may never run together, because a function or a later branch contains one of them. */
  readonly branch: number;
  /** Whether it can run several times, in a loop or a function. */
  readonly isRepeated: boolean;
}

/** The whole script, a function's body, a command substitution, a loop, an `if` or a `case`. */
interface Block {
  readonly isRepeated: boolean;
  branch: number;
  /** The variables that the current branch has assigned, which are unknown after it. */
  readonly assigned: Set<string>;
}

/** The values that are certain at the current statement. Any other variable is unknown. */
type Variables = Map<string, Traced>;

interface ScriptState {
  readonly variables: Variables;
  /** The variables that the script assigns in several places. */
  readonly reassigned: ReadonlySet<string>;
  /** The variables that arithmetic changes, as in `((N++))`. They are never certain. */
  readonly counters: ReadonlySet<string>;
  /** The variables that the functions defined so far assign. A call can change them anywhere in the script. */
  readonly assignedByFunctions: Set<string>;
  readonly commands: LiteralCommand[];
  readonly functionBodies: Traced[];
  lastBranch: number;
}

/** A part of the script that is parsed on its own. */
interface Scope {
  readonly kind: "script" | "function" | "substitution";
  readonly outermost: Block;
  /** The loops and conditionals around the current statement, with the innermost last. */
  readonly openBlocks: Block[];
  readonly lifetimes: AssignmentLifetimes;
}

const unknown: Traced = { text: unknownMarker };
const anyKeyword = /^(?:if|then|else|elif|fi|while|until|for|select|do|done|case|esac|time|exec|[!{}])$/;
const loopKeyword = /^(?:while|until|for|select)$/;
const closingKeyword = /^(?:fi|esac|done)$/;
/** `NAME=` or `NAME+=` */
const assignment = /^([A-Za-z_]\w*)(\+?)=/;
/** The name in `N=`, `N+=`, `N-=`, `N++` or `N--`, but not in the arguments `--name=` and `-e N=`. */
const assignedName = /(?<![\w-])(?<!-e ["']?)[A-Za-z_]\w*(?=[-+]?=|\+\+|--)/g;
/** `(( … ))`, `$(( … ))`, `$[ … ]` and `let …`. */
const arithmetic = /\(\(.{0,200}?\)\)|\$\[.{0,200}?\]|\blet[ \t][^;&|\n]*/g;
/** The name in `++N`, `N--`, `N = 1` or `N *= 2`. */
const changedName = /(?<=(?:\+\+|--) ?)[A-Za-z_]\w*|\b[A-Za-z_]\w*(?= *(?:\+\+|--|[-+*/%]?=(?!=)))/g;
/** After `declare -i N`, `N+=1` adds instead of appending. */
const integerName = /(?<=\b(?:declare|typeset|local) -[a-z]?i[a-z]? )\w+/g;
const afterName = /\W[^]*/;

const runsUnknownCode = /^(?:\.|source|eval)$/;
const changesDirectory = /^(?:cd|pushd)$/;
const changesNamedVariables = /^(?:read|unset|getopts)$/;
const declaresVariables = /^(?:export|readonly|local|declare|typeset)$/;

/** The script is assumed to run in its own directory, which is `.`. */
export function listLiteralCommands(script: Traced): readonly LiteralCommand[] {
  const state: ScriptState = {
    variables: new Map([["PWD", { text: "." }]]),
    reassigned: findReassignedVariables(script),
    counters: findCounters(script),
    assignedByFunctions: new Set(),
    commands: [],
    functionBodies: [],
    lastBranch: 0,
  };
  readScope(script, "script", { isRepeated: false, branch: 0 }, state);
  // Functions come last, because they can use variables that the script assigns below their definitions.
  for (const body of state.functionBodies)
    readScope(body, "function", { isRepeated: true, branch: ++state.lastBranch }, state);
  return state.commands;
}

function findReassignedVariables(script: Traced): ReadonlySet<string> {
  const names = script.text.match(assignedName) ?? [];
  return new Set(groupsOfSeveral(names, (name) => name).keys());
}

function findCounters({ text }: Traced): ReadonlySet<string> {
  const changed = (text.match(arithmetic) ?? []).flatMap((expression) => expression.match(changedName) ?? []);
  return new Set([...changed, ...(text.match(integerName) ?? [])]);
}

function getCurrentBlock({ openBlocks, outermost }: Scope): Block {
  return openBlocks.at(-1) ?? outermost;
}

function readScope(
  script: Traced,
  kind: Scope["kind"],
  { isRepeated, branch }: Omit<Block, "assigned">,
  state: ScriptState,
): void {
  const lifetimes = new AssignmentLifetimes((name) => state.variables.delete(name));
  const scope: Scope = { kind, outermost: { isRepeated, branch, assigned: new Set() }, openBlocks: [], lifetimes };
  const cursor = { script, values: createValues(scope, state), at: 0 };
  // A function inside a function or a substitution is read as a part of it.
  const findsFunctions = scope.kind === "script";
  let previousSeparator = "";
  for (const statement of statementsAt(cursor, findsFunctions)) {
    if (statement.kind === "function") {
      state.functionBodies.push(statement.body);
      for (const name of statement.body.text.match(assignedName) ?? []) state.assignedByFunctions.add(name);
      continue;
    }
    const { words, separator } = statement;
    readCommand(words, scope, state);
    // A command can be on a later line than the `&&` before it. After `)`, a line break ends the subshell's command.
    const awaitsCommand = words.length === 0 && separator === "\n" && previousSeparator !== ")";
    if (!awaitsCommand) lifetimes.follow(separator);
    previousSeparator = separator;
    if (separator === ";;") startNextBranch(scope, state);
  }
  // A function may never be called, and a substitution runs in a subshell.
  if (scope.kind !== "script") forgetAssigned(scope.outermost, state.variables);
}

/** Supplies the values with which the parser expands `$NAME`, `$1` and `$(…)`. */
function createValues(scope: Scope, state: ScriptState): ExpansionValues {
  const readVariable = (name: string): Traced => state.variables.get(name) ?? unknown;
  return {
    variable(name) {
      const { isRepeated, assigned } = getCurrentBlock(scope);
      const mayDifferBetweenRuns = isRepeated && state.reassigned.has(name) && !assigned.has(name);
      const mayHaveChanged =
        state.counters.has(name) || (scope.kind !== "function" && state.assignedByFunctions.has(name));
      return mayDifferBetweenRuns || mayHaveChanged ? unknown : readVariable(name);
    },
    positional: () => Array.from({ length: 9 }, () => unknown),
    substituteCommand(command) {
      // Lists the command in `ID=$(docker run …)`. Deeper substitutions aren't read, which keeps the time linear.
      if (scope.kind !== "substitution") readScope(command, "substitution", getCurrentBlock(scope), state);
      return command.text === "pwd" ? readVariable("PWD") : unknown;
    },
    assign: () => undefined,
  };
}

/** Updates the variables if the command changes any, and otherwise lists it. */
function readCommand(allWords: readonly Traced[], scope: Scope, state: ScriptState): void {
  const keywords = listLeadingKeywords(allWords);
  // Keywords come first, because the command in `else X=1` belongs to the branch that its keyword starts.
  for (const keyword of keywords) followKeyword(keyword, scope, state);

  const { variables } = state;
  const block = getCurrentBlock(scope);
  const words = allWords.slice(keywords.length);
  const first = words[0]?.text ?? "";
  const isLoopVariable = keywords.includes("for");
  const onlyAssigns = declaresVariables.test(first) || words.every(({ text }) => assignment.test(text));

  if (isLoopVariable) forgetVariable(first, variables);
  else if (runsUnknownCode.test(first)) variables.clear();
  else if (changesDirectory.test(first)) variables.delete("PWD");
  else if (first === "printf" && words[1]?.text === "-v") forgetVariable(words[2]?.text ?? "", variables);
  else if (changesNamedVariables.test(first)) for (const { text } of words) forgetVariable(text, variables);
  else if (onlyAssigns) for (const word of words) assignVariable(word, scope, variables);
  else state.commands.push({ words, branch: block.branch, isRepeated: block.isRepeated });
}

function listLeadingKeywords(words: readonly Traced[]): readonly string[] {
  const end = words.findIndex(({ text }) => !anyKeyword.test(text));
  return (end < 0 ? words : words.slice(0, end)).map(toText);
}

function followKeyword(keyword: string, scope: Scope, state: ScriptState): void {
  const isLoop = loopKeyword.test(keyword);
  if (isLoop || keyword === "if" || keyword === "case") {
    const { isRepeated, branch } = getCurrentBlock(scope);
    scope.openBlocks.push({ isRepeated: isRepeated || isLoop, branch, assigned: new Set() });
  } else if (keyword === "else" || keyword === "elif") {
    startNextBranch(scope, state);
  } else if (closingKeyword.test(keyword)) {
    const closed = scope.openBlocks.pop();
    if (closed !== undefined) forgetAssigned(closed, state.variables);
  } else if (keyword === "{" || keyword === "}") {
    scope.lifetimes.follow(keyword);
  }
}

function startNextBranch({ openBlocks }: Scope, state: ScriptState): void {
  const block = openBlocks.at(-1);
  if (block === undefined) return;
  forgetAssigned(block, state.variables);
  block.branch = ++state.lastBranch;
}

/** Ignores a word that isn't an assignment, such as `declare` or `-r`. */
function assignVariable(word: Traced, scope: Scope, variables: Variables): void {
  const [prefix = "", name, plus] = assignment.exec(word.text) ?? [];
  if (name === undefined) return;
  const value = slice(word, prefix.length);
  const previous = variables.get(name) ?? unknown;
  variables.set(name, plus === "+" ? join([expanded(word, previous), value]) : value);
  getCurrentBlock(scope).assigned.add(name);
  scope.lifetimes.add(name);
}

/** `word` starts with the variable's name, as in `N` or `N[0]`. */
function forgetVariable(word: string, variables: Variables): void {
  variables.delete(word.replace(afterName, ""));
}

function forgetAssigned({ assigned }: Block, variables: Variables): void {
  for (const name of assigned) variables.delete(name);
  assigned.clear();
}
