// Reads the words of a shell script: quotes, escapes and expansions.

// Three marks are noncharacters, which Unicode keeps for such use. Those for private use can be in people's texts.

/** Stands in values and commands for what only the node can find out, such as `$(hostname -i)`. */
export const unknownText = "\uFDD0";

/** What expansions stand for at this place of a script. */
export interface Values {
  /** Undefined if the variable isn't set. */
  variable(name: string): string | undefined;
  /** `$1`, `$2` and so on. */
  positional(): readonly string[];
  outputOf(command: string): string;
  /** For `${NAME:=value}`. */
  assign(name: string, value: string): void;
}

/** A place in the text of a script. */
export interface Cursor {
  readonly text: string;
  readonly values: Values;
  at: number;
}

/** In quotes and in assignments, values are not split into words. */
type Context = "words" | "assignment" | "quoted";

/** Other white space, such as a no-break space, is part of a word. The carriage return of a Windows line ending is not. */
const endOfWord = /[ \t\r\n;&|()<>]/;

/** These mean nothing to a shell, wherever they are. */
const ordinary = /[\w/.:,=+@%-]+/y;

/** In the text of a word: where a value without quotes makes it several. */
const split = "\uFDD1";
/** In the text of a word: where quotes were, which make a word of nothing. */
const quotes = "\uFDD2";

/** How many `${…}` can be inside each other. */
const maxBraces = 8;

/** What a sticky pattern matches here. The cursor stays. */
export function peek({ text, at }: Cursor, pattern: RegExp): RegExpExecArray | undefined {
  pattern.lastIndex = at;
  return pattern.exec(text) ?? undefined;
}

/** What a sticky pattern matches here. The cursor moves past it. */
export function take(cursor: Cursor, pattern: RegExp): string | undefined {
  const found = peek(cursor, pattern)?.[0];
  cursor.at += found?.length ?? 0;
  return found;
}

export function isAtEnd({ text, at }: Cursor): boolean {
  return at >= text.length;
}

/** Reads one word of the text, which its expansions can make several, or none. */
export function readWord(cursor: Cursor): readonly string[] {
  const context = peek(cursor, /[A-Za-z_]\w*\+?=/y) === undefined ? "words" : "assignment";
  return readText(cursor, endOfWord, context, 0)
    .split(split)
    .filter((word) => word !== "")
    .map((word) => word.replaceAll(quotes, ""));
}

/** Reads up to a character that ends it, and puts values in. `braces` is the number of `${…}` around it. */
function readText(cursor: Cursor, end: RegExp, context: Context, braces: number): string {
  let result = take(cursor, ordinary) ?? "";
  while (!isAtEnd(cursor) && !end.test(cursor.text.charAt(cursor.at))) {
    result += readSpecial(cursor, context, braces);
    result += take(cursor, ordinary) ?? "";
  }
  return result;
}

/** Reads an escape, an expansion, a text in quotes, or else one character. */
function readSpecial(cursor: Cursor, context: Context, braces: number): string {
  const character = cursor.text.charAt(cursor.at++);
  if (character === "\\") {
    const escaped = take(cursor, context === "quoted" ? /[\\$`"\n]/y : /[^]/y);
    return escaped?.replace("\n", "") ?? character;
  }
  if (character === "$" || character === "`") {
    const value = character === "$" ? readExpansion(cursor, context, braces) : readBackquoted(cursor);
    return context === "words" ? value.replaceAll(/\s+/g, split) : value;
  }
  if (context === "quoted") return character === '"' ? "" : character;
  if (character !== "'" && character !== '"') return character;
  const inside = character === "'" ? (take(cursor, /[^']*/y) ?? "") : readText(cursor, /"/, "quoted", braces);
  cursor.at++;
  return quotes + inside;
}

function readBackquoted(cursor: Cursor): string {
  const command = take(cursor, /[^`]*/y) ?? "";
  cursor.at++;
  return cursor.values.outputOf(command);
}

/** What follows a `$`. */
function readExpansion(cursor: Cursor, context: Context, braces: number): string {
  const { values } = cursor;
  if (take(cursor, /\(/y) !== undefined) return values.outputOf(readInParentheses(cursor));
  const isInBraces = take(cursor, /\{/y) !== undefined;
  const name = take(cursor, /[A-Za-z_]\w*|[@*#?$!\d]/y);
  if (!isInBraces) return name === undefined ? "$" : valueOf(name, values);
  // Items with white space in them are rare, so an array is kept as one text.
  if (name !== undefined && take(cursor, /\[[@*]\]\}/y) !== undefined)
    return valueOf(name, values).replaceAll(" ", split);

  const operator = take(cursor, /:?[-+=?]/y);
  if (braces > maxBraces) cursor.at = cursor.text.length;
  const alternative = readText(cursor, /\}/, context, braces + 1);
  cursor.at++;
  if (name === undefined || (operator === undefined && alternative !== "")) return unknownText;
  const value = valueOf(name, values);
  const countsEmpty = operator?.startsWith(":") === false;
  const isSet = value !== "" || (countsEmpty && values.variable(name) !== undefined);
  if (operator?.endsWith("+") === true) return isSet ? alternative : "";
  if (isSet) return value;
  // What follows a `?` is the message with which the shell ends, unless something else has set the variable.
  if (operator?.endsWith("?") === true) return unknownText;
  if (operator?.endsWith("=") === true) values.assign(name, alternative.replaceAll(split, " ").replaceAll(quotes, ""));
  return alternative;
}

function valueOf(name: string, values: Values): string {
  const words = values.positional();
  if (name === "@") return words.map((word) => quotes + word).join(split);
  if (name === "*") return words.join(" ");
  return (/^[1-9]$/.test(name) ? words[Number(name) - 1] : values.variable(name)) ?? "";
}

/** The command in `$(…)`. */
function readInParentheses(cursor: Cursor): string {
  const { text, at: start } = cursor;
  for (let level = 1; level > 0 && !isAtEnd(cursor); cursor.at++) {
    const character = text[cursor.at];
    if (character === "\\") cursor.at++;
    else if (character === "'") cursor.at = Math.max(text.indexOf("'", cursor.at + 1), cursor.at);
    else if (character === "(") level++;
    else if (character === ")") level--;
  }
  return text.slice(start, cursor.at - 1);
}
