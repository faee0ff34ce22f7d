// Splits a shell script into simple commands and function definitions.
// It continues after a syntax error, where a parser such as unbash can drop the rest of the file.
import { isAtEnd, peek, take, takeTraced, type Cursor, type ExpansionValues } from "./shell-cursor.ts";
import { readWord } from "./shell-words.ts";
import { join, slice, toText, trim, type Traceable, type Traced } from "./traced.ts";

export type Statement = SimpleCommand | FunctionDefinition;

export interface SimpleCommand {
  readonly kind: "command";
  /** With the keywords and assignments before its name. */
  readonly words: readonly Traced[];
  /** The targets of its output redirections. */
  readonly outputs: readonly Traced[];
  /** `NAME` if it is the condition `if [ -z "$NAME" ]`. */
  readonly testsEmpty: string | undefined;
  /** The operator or line break after it, such as `&&` or `;`. Empty at the end of the script. */
  readonly separator: string;
}

export interface FunctionDefinition {
  readonly kind: "function";
  readonly name: string;
  readonly body: Traced;
}

const blank = /(?:[ \t\r]|\\\r?\n)+|#[^\n]*/y;
const anySeparator = /&&|\|\||;;|[\n;&|()]/y;
const functionHead = /(?:function[ \t]+([\w:.-]+)(?:[ \t]*\([ \t]*\))?|([\w:.-]+)[ \t]*\([ \t]*\))\s*(?=\{)/y;
const patternWord = String.raw`(?:[^\s()|;"']|"[^"\n]*"|'[^'\n]*')+`;
/** `start|restart)` */
const casePattern = new RegExp(String.raw`\(?${patternWord}(?:[ \t]*\|[ \t]*${patternWord})*[ \t]*\)`, "y");
/** `if [ -z "$NAME" ]` and `if [ "x$NAME" = "x" ]`, with no other condition. */
const emptyTest = /if +\[\[? +(?:-z +"?\$\{?(\w+)\}?"?|"(x?)\$\{?(\w+)\}?" +==? +"\2") +\]\]?[\s;]*then\b/y;

/** Statements are read lazily, so that their words are expanded with the variables that earlier statements set. */
export function* statementsAt(cursor: Cursor, findsFunctions = true): Iterable<Statement> {
  /** The nesting depth of `case … esac`. */
  let cases = 0;
  while (!isAtEnd(cursor)) {
    if (take(cursor, blank) !== undefined) continue;
    const head = findsFunctions ? peek(cursor, functionHead) : undefined;
    if (head !== undefined) {
      cursor.at += head[0].length;
      yield { kind: "function", name: head[1] ?? head[2] ?? "", body: readBody(cursor) };
      continue;
    }
    if (cases > 0 && take(cursor, casePattern) !== undefined) continue;
    const command = readCommand(cursor);
    const words = command.words.map(toText);
    if (words.at(-1) === "in" && words.includes("case")) cases++;
    if (words[0] === "esac" && cases > 0) cases--;
    yield command;
  }
}

/** Reads a command and the separator after it. */
function readCommand(cursor: Cursor): SimpleCommand {
  const test = peek(cursor, emptyTest);
  const words: Traced[] = [];
  const outputs: Traced[] = [];
  /** The delimiters of the command's here-documents. */
  const documentEnds: string[] = [];
  while (!isAtEnd(cursor) && peek(cursor, anySeparator) === undefined) {
    if (take(cursor, blank) !== undefined) continue;
    const array = takeTraced(cursor, /[A-Za-z_]\w*\+?=\(/y);
    const redirection = array === undefined ? take(cursor, /\d*(?:<<-|[<>]+&?)[ \t]*/y) : undefined;
    if (array !== undefined) words.push(readArray(cursor, array));
    else if (redirection === undefined) for (const word of readWord(cursor)) words.push(word);
    else {
      const targets = readWord(cursor);
      if (/^\d*<<(?!<)/.test(redirection)) documentEnds.push(...targets.map(toText));
      else if (/>(?!.*&)/.test(redirection)) outputs.push(...targets);
    }
  }
  const separator = take(cursor, anySeparator) ?? "";
  for (const end of documentEnds) skipDocument(cursor, end);
  return { kind: "command", words, outputs, testsEmpty: test?.[1] ?? test?.[3], separator };
}

/** Reads the items after `name=(` or `name+=(`, and returns them as a single assignment. */
function readArray(cursor: Cursor, start: Traced): Traced {
  const name = slice(start, 0, start.text.search(/\W/));
  const items: Traceable[] = start.text.includes("+") ? [cursor.values.variable(name.text) ?? ""] : [];
  while (!isAtEnd(cursor) && take(cursor, /\)/y) === undefined) {
    if (take(cursor, /[ \t\r\n;&|(<>]+|#[^\n]*/y) === undefined) for (const word of readWord(cursor)) items.push(word);
  }
  return join([name, "=", trim(join(items, " "))]);
}

/** Skips the lines of a here-document. */
function skipDocument(cursor: Cursor, end: string): void {
  while (!isAtEnd(cursor)) {
    if (take(cursor, /[^\n]*\n?/y)?.trim() === end) return;
  }
}

const noValues: ExpansionValues = {
  variable: () => undefined,
  positional: () => [],
  substituteCommand: () => "",
  assign: () => undefined,
};

/** Reads from a `{` to its `}`, and expands nothing. */
function readBody(cursor: Cursor): Traced {
  const ahead: Cursor = { ...cursor, values: noValues };
  let open = 0;
  for (const statement of statementsAt(ahead, false)) {
    const words = statement.kind === "command" ? statement.words.map(toText) : [];
    if (words.includes("{")) open++;
    if (words[0] === "}") open--;
    if (open === 0) break;
  }
  const body = slice(cursor.script, cursor.at, ahead.at);
  cursor.at = ahead.at;
  return body;
}
