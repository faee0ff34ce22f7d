// Parses Java properties files such as zoo.cfg exactly as `java.util.Properties.load` does, and records positions.

/** Offsets into the text. The end is exclusive. */
export interface PropertyRange {
  readonly start: number;
  readonly end: number;
}

export interface Property {
  readonly key: string;
  /** With its escapes resolved. Trailing blanks are part of it. */
  readonly value: string;
  readonly keyAt: PropertyRange;
  /** Includes trailing blanks and continued lines. An empty value is at the end of its line. */
  readonly valueAt: PropertyRange;
  /** Each `\u` that lacks its four hexadecimal digits. Java rejects the whole file if there is one. */
  readonly malformedEscapes: readonly PropertyRange[];
}

/** Every entry in the order of the text, including those whose key is repeated later. */
export function readPropertyEntries(text: string): readonly Property[] {
  return Array.from(logicalLines(text), (line) => parseEntry(line));
}

/** The last value of each key, without surrounding whitespace. */
export function parseProperties(text: string): ReadonlyMap<string, string> {
  return new Map(readPropertyEntries(text).map(({ key, value }) => [key, value.trim()]));
}

/** One entry's characters, without the line breaks that backslashes continue. */
interface LogicalLine {
  readonly text: string;
  /** The offset of each character in the file. */
  readonly offsets: readonly number[];
}

function* logicalLines(file: string): Iterable<LogicalLine> {
  let text = "";
  let offsets: number[] = [];
  for (const { 1: indent = "", 2: content = "", index } of file.matchAll(/([ \t\f]*)([^\r\n]*)(?:\r\n?|\n|$)/g)) {
    // A comment ends with its line, even after a backslash. Within a continued entry, `#` is an ordinary character.
    if (text === "" && /^[#!]/.test(content)) continue;
    const continues = countFinalBackslashes(content) % 2 === 1;
    const kept = continues ? content.slice(0, -1) : content;
    text += kept;
    for (let column = 0; column < kept.length; column++) offsets.push(index + indent.length + column);
    if (continues || text === "") continue;
    yield { text, offsets };
    [text, offsets] = ["", []];
  }
}

function countFinalBackslashes(line: string): number {
  let count = 0;
  while (line[line.length - 1 - count] === "\\") count++;
  return count;
}

function parseEntry({ text, offsets }: LogicalLine): Property {
  let keyEnd = 0;
  while (keyEnd < text.length && !"=: \t\f".includes(text.charAt(keyEnd))) keyEnd += text[keyEnd] === "\\" ? 2 : 1;
  const [separator = ""] = /^[ \t\f]*[=:]?[ \t\f]*/.exec(text.slice(keyEnd)) ?? [];
  const valueStart = keyEnd + separator.length;
  const locate = (from: number, to: number): PropertyRange => {
    const start = offsets[from] ?? (offsets.at(-1) ?? 0) + 1;
    return { start, end: to > from ? (offsets[to - 1] ?? 0) + 1 : start };
  };
  const malformed = [...text.matchAll(escape)].filter(([, , character]) => character === "u");
  return {
    key: withoutBackslashes(text.slice(0, keyEnd)),
    value: withoutBackslashes(text.slice(valueStart)),
    keyAt: locate(0, keyEnd),
    valueAt: locate(valueStart, text.length),
    malformedEscapes: malformed.map(({ index }) => locate(index, index + 2)),
  };
}

/** Java's `trim` removes blanks and control characters, but no other kind of space. */
export function trimLikeJava(text: string): string {
  return text.replace(/^[\0- ]+|(?<![\0- ])[\0- ]+$/g, "");
}

/**
 * The offsets of the backslashes that were meant literally, but that Java drops or turns into control characters: `C:\zk\.data`.
 * Outside a Windows path, backslashes that only precede punctuation are needless escapes, and the value works: `3888\;2181`.
 */
export function findLostBackslashes(sourceText: string): readonly number[] {
  const sequences = [...sourceText.matchAll(/\\(?:u[\da-fA-F]{4}|[\\:=#!\s]|(.))/g)];
  const lost = sequences.filter(([, character]) => character !== undefined);
  const areLiteral = /^[a-z]\\?:\\[^/]/i.test(sourceText) || lost.some(([sequence]) => /[\p{L}\w]/u.test(sequence));
  return areLiteral ? lost.map(({ index }) => index) : [];
}

export const escapes: Readonly<Record<string, string>> = { f: "\f", n: "\n", r: "\r", t: "\t" };

const escape = /\\(?:u([\da-fA-F]{4})|(.))/gs;

/** Resolves escapes. A malformed `\u` becomes `u`. */
export function withoutBackslashes(text: string): string {
  return text.replaceAll(escape, (_, code: string | undefined, character: string) =>
    code === undefined ? (escapes[character] ?? character) : String.fromCharCode(Number.parseInt(code, 16)),
  );
}
