// Reads a word of a shell script as the shell does: it expands the word, splits it into fields, and removes its quotes.
import { isAtEnd, peek, take, takeTraced, type Cursor, type ExpansionValues } from "./shell-cursor.ts";
import { expanded, join, matchAll, replaceAll, slice, toTraced, type Traceable, type Traced } from "./traced.ts";

// The three markers are Unicode noncharacters, which are reserved for internal use. Private-use characters can occur in real files.

/** A placeholder for values that can only be computed on the host, such as `$(hostname -i)`. */
export const unknownMarker = "\uFDD0";
/** Marks where an expansion splits a word into fields. */
const splitMarker = "\uFDD1";
/** Marks where quotes were, so that `""` remains a field although it is empty. */
const quoteMarker = "\uFDD2";

const fields = new RegExp(`[^${splitMarker}]+`, "g");
const quoteMarkers = new RegExp(quoteMarker, "g");

/** Expansions are split into fields only in the context `unquoted`. `quoted` means in double quotes. */
type Context = "unquoted" | "assignment" | "quoted";

/** Other white space, such as a no-break space, is part of a word. The carriage return of a Windows line ending is not. */
const endOfWord = /[ \t\r\n;&|()<>]/;
const startOfAssignment = /[A-Za-z_]\w*\+?=/y;
/** Characters that are never special to a shell. */
const ordinaryText = /[\w/.:,=+@%-]+/y;
const whitespace = /\s/g;

/** Reads one word, which can expand to several fields or to none. */
export function readWord(cursor: Cursor): readonly Traced[] {
  const context = peek(cursor, startOfAssignment) === undefined ? "unquoted" : "assignment";
  const word = readUntil(cursor, endOfWord, context, 0);
  // Splitting drops empty fields, so the quote markers have to stay until afterward.
  return Array.from(matchAll(word, fields), ([field]) => removeQuoteMarkers(field));
}

/** Reads and expands text up to a character that matches `end`. `depth` counts the enclosing `${…}`. */
function readUntil(cursor: Cursor, end: RegExp, context: Context, depth: number): Traced {
  const parts: Traceable[] = [takeTraced(cursor, ordinaryText) ?? ""];
  while (!isAtEnd(cursor) && !end.test(cursor.script.text.charAt(cursor.at)))
    parts.push(readSpecial(cursor, context, depth), takeTraced(cursor, ordinaryText) ?? "");
  return join(parts);
}

/** Reads an escape, an expansion, a quoted string, or else one character. */
function readSpecial(cursor: Cursor, context: Context, depth: number): Traceable {
  const start = cursor.at++;
  const character = slice(cursor.script, start, cursor.at);
  switch (character.text) {
    case "\\":
      return readEscaped(cursor, context) ?? character;
    case "$":
    case "`": {
      const value = character.text === "$" ? readExpansion(cursor, context, depth) : readBackquoted(cursor);
      const traced = slice(cursor.script, start, cursor.at);
      return expanded(traced, context === "unquoted" ? replaceCharacters(value, whitespace, splitMarker) : value);
    }
    case "'":
      return context === "quoted" ? character : readSingleQuoted(cursor);
    case '"':
      // Double quotes can only nest inside braces, as in `"${A:-"b"}"`, where the inner ones are dropped.
      return context === "quoted" ? "" : readDoubleQuoted(cursor, depth);
    default:
      return character;
  }
}

const escapableInQuotes = /[\\$`"\n]/y;
const anyCharacter = /[^]/y;

/** Reads the character after a backslash. Undefined if the backslash escapes nothing. */
function readEscaped(cursor: Cursor, context: Context): Traceable | undefined {
  const escaped = takeTraced(cursor, context === "quoted" ? escapableInQuotes : anyCharacter);
  const continuesLine = escaped?.text === "\n";
  return continuesLine ? "" : escaped;
}

// The functions for quotes, parentheses and braces start after the opening character, and skip the closing one.

function readSingleQuoted(cursor: Cursor): Traced {
  const content = takeTraced(cursor, /[^']*/y) ?? "";
  cursor.at++;
  return join([quoteMarker, content]);
}

function readDoubleQuoted(cursor: Cursor, depth: number): Traced {
  const content = readUntil(cursor, /"/, "quoted", depth);
  cursor.at++;
  return join([quoteMarker, content]);
}

function readBackquoted(cursor: Cursor): Traceable {
  const command = takeTraced(cursor, /[^`]*/y) ?? { text: "" };
  cursor.at++;
  return cursor.values.substituteCommand(command);
}

const ansiCString = /'(?:[^'\\]|\\[^]){0,10000}'/y;
/** A variable, or a special parameter such as `@` or `1`. */
const parameterName = /[A-Za-z_]\w*|[@*#?$!\d]/y;

/** Reads the expansion after a `$`. */
function readExpansion(cursor: Cursor, context: Context, depth: number): Traceable {
  if (take(cursor, /\(/y) !== undefined) return cursor.values.substituteCommand(readInParentheses(cursor));
  if (take(cursor, /\{/y) !== undefined) return readInBraces(cursor, context, depth);
  // Bash decodes the escapes in `$'…'`, and other shells don't.
  if (context !== "quoted" && take(cursor, ansiCString) !== undefined) return unknownMarker;
  const name = take(cursor, parameterName);
  return name === undefined ? "$" : expandParameter(name, cursor);
}

/** Reads the command in `$(…)`. Parentheses that are escaped or in single quotes don't count. */
function readInParentheses(cursor: Cursor): Traced {
  const { script, at: start } = cursor;
  const { text } = script;
  for (let level = 1; level > 0 && !isAtEnd(cursor); cursor.at++) {
    const character = text[cursor.at];
    if (character === "\\") cursor.at++;
    else if (character === "'") cursor.at = Math.max(text.indexOf("'", cursor.at + 1), cursor.at);
    else if (character === "(") level++;
    else if (character === ")") level--;
  }
  return slice(script, start, cursor.at - 1);
}

/** The end of `${NAME[@]}`. */
const allArrayItems = /\[[@*]\]\}/y;
/** The end of `${NAME%/bin}`. Wildcards aren't supported. */
const suffixRemoval = /%[\w/.]+\}/y;
const conditionalOperator = /:?[-+=?]/y;
/** Limits the recursion. If `${…}` is nested more deeply, the rest of the script is skipped. */
const maxDepth = 8;

function readInBraces(cursor: Cursor, context: Context, depth: number): Traceable {
  const { values } = cursor;
  const name = takeTraced(cursor, parameterName);
  if (name !== undefined) {
    // Items rarely contain whitespace, so an array is stored as one string.
    if (take(cursor, allArrayItems) !== undefined)
      return replaceCharacters(lookUpParameter(name.text, values), " ", splitMarker);
    const suffix = take(cursor, suffixRemoval)?.slice(1, -1);
    if (suffix !== undefined) return removeSuffix(values.variable(name.text) ?? { text: unknownMarker }, suffix);
  }

  // Even an unsupported form, such as `${NAME/a/b}`, is read to its end, so that the cursor gets past it.
  const operator = take(cursor, conditionalOperator);
  if (depth > maxDepth) cursor.at = cursor.script.text.length;
  const operand = readUntil(cursor, /\}/, context, depth + 1);
  cursor.at++;
  if (name === undefined) return unknownMarker;
  if (operator !== undefined) return expandConditional(name, operator, operand, values);
  return operand.text === "" ? expandParameter(name.text, cursor) : unknownMarker;
}

/** Expands `${NAME:-operand}`, and the forms with `+`, `=` and `?`. */
function expandConditional(name: Traced, operator: string, operand: Traced, values: ExpansionValues): Traceable {
  const value = lookUpParameter(name.text, values);
  const countsEmptyAsSet = !operator.startsWith(":");
  const isSet = value.text !== "" || (countsEmptyAsSet && values.variable(name.text) !== undefined);
  if (operator.endsWith("+")) return isSet ? operand : "";
  if (isSet) return value;
  // With `?`, the shell would exit, so the variable must be set somewhere that isn't visible here.
  if (operator.endsWith("?")) return unknownMarker;
  if (operator.endsWith("=")) values.assign(name, removeQuoteMarkers(replaceCharacters(operand, splitMarker, " ")));
  return operand;
}

const startOfVariable = /^[A-Za-z_]/;
const restOfPath = /"?\//y;
const positionalName = /^[1-9]$/;

/** Expands the `$NAME` or `${NAME}` that ends at the cursor. */
function expandParameter(name: string, cursor: Cursor): Traceable {
  const isUnset = startOfVariable.test(name) && cursor.values.variable(name) === undefined;
  // A directory, as in `$PWD/data`, isn't meant to be empty. If no file sets it, the caller's environment does.
  if (isUnset && peek(cursor, restOfPath) !== undefined) return unknownMarker;
  return lookUpParameter(name, cursor.values);
}

/** An unset parameter is empty. */
function lookUpParameter(name: string, values: ExpansionValues): Traced {
  const positional = values.positional();
  if (name === "*") return join(positional, " ");
  if (name === "@") {
    // Even in quotes, each argument is a field of its own.
    const quoted = positional.map((argument) => join([quoteMarker, argument]));
    return join(quoted, splitMarker);
  }
  const value = positionalName.test(name) ? positional[Number(name) - 1] : values.variable(name);
  return value ?? { text: "" };
}

function removeSuffix(value: Traced, suffix: string): Traced {
  return value.text.endsWith(suffix) ? slice(value, 0, value.text.length - suffix.length) : value;
}

function removeQuoteMarkers(word: Traced): Traced {
  return replaceAll(word, quoteMarkers, () => "");
}

/** Replaces single characters, so that all of them keep their positions. */
function replaceCharacters(value: Traceable, characters: RegExp | string, replacement: string): Traced {
  const { text, origin } = slice(toTraced(value), 0);
  return { text: text.replaceAll(characters, replacement), origin };
}
