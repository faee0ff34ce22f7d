// The syntax of JAAS files, as Java reads them: sun.security.provider.ConfigFile, which uses a StreamTokenizer.

export interface JaasToken {
  /** As written, including quotes. */
  readonly text: string;
  readonly offset: number;
}

/**
 * A single slash also starts a comment, which includes the next character even if that is a line break. A block comment
 * without an end takes the rest of the file.
 */
const comment = String.raw`/\*[^]*?(?:\*/|$)|/[^]?[^\n\r]*`;
/** A string also ends at the end of its line. */
const quoted = (quote: string): string => String.raw`${quote}(?:[^${quote}\\\n\r]|\\[^]?)*${quote}?`;
const word = String.raw`[A-Za-z$_*\xa0-\uffff][\w$*.\xa0-\uffff-]*`;
const number = String.raw`(?=[\d.-])-?\d*\.?\d*`;
const token = new RegExp([comment, quoted('"'), quoted("'"), word, number, String.raw`[^\0- ]`].join("|"), "g");
const wordStart = new RegExp(`^${word}`);

/** Omits comments. */
export function jaasTokens(text: string): readonly JaasToken[] {
  const tokens = Array.from(text.matchAll(token), (match) => ({ text: match[0], offset: match.index }));
  return tokens.filter((each) => !each.text.startsWith("/"));
}

/** Keeps escape sequences. */
export function unquoted(text = ""): string {
  return /^(["'])((?:(?!\1)[^\\]|\\[^]?)*)\1?$/.exec(text)?.[2] ?? text;
}

const escapes: Readonly<Record<string, string>> = { a: "\x07", b: "\b", f: "\f", n: "\n", r: "\r", t: "\t", v: "\v" };

/** The string that Java reads. Undefined for numbers and punctuation. */
function decodeToken(text: string): string | undefined {
  if (!/^["']/.test(text)) return wordStart.test(text) ? text : undefined;
  return unquoted(text).replace(
    /\\(?:([0-3][0-7]{2}|[0-7]{1,2})|([^]))/g,
    (_, octal: string | undefined, other: string) =>
      octal === undefined ? (escapes[other] ?? other) : String.fromCharCode(Number.parseInt(octal, 8)),
  );
}

/** Contains no text from the file, which has passwords. */
export interface JaasError {
  readonly line: number;
  readonly problem: string;
  readonly help: string;
}

/** What Java expects next. A file is a list of `SECTION { MODULE FLAG OPTION=VALUE; };`. */
type Position = "section" | "{" | "module" | "flag" | "option" | "=" | "value" | ";";

const form = 'write sections such as `Server { MODULE required NAME="VALUE"; };`, with both semicolons';

const expectations: Readonly<Record<Position, readonly [what: string, help: string]>> = {
  section: ["a section", form],
  "{": ["`{` after the name of a section", `${form}, and start comments with \`//\``],
  module: ["a login module or `}`", form],
  flag: ["`required`, `requisite`, `sufficient` or `optional`", form],
  option: ["an option or `;`", "put each value in double quotes, and end the last option with a semicolon"],
  "=": ["`=` after the name of an option", "put each value, and each name with special characters, in double quotes"],
  value: ["a value", "put the value in double quotes; Java accepts neither single quotes nor bare numbers and paths"],
  ";": ["`;` after `}`", form],
};

/** Undefined if Java rejects the token at this position. */
function advance(position: Position, text: string): Position | undefined {
  const value = text.startsWith("'") ? undefined : decodeToken(text);
  const afterString = (next: Position): Position | undefined => (value === undefined ? undefined : next);
  switch (position) {
    case "section":
      return "{";
    case "{":
      return text === "{" ? "module" : undefined;
    case "module":
      if (text === "}") return ";";
      return value === "" ? undefined : afterString("flag");
    case "flag":
      return /^(?:REQUIRED|REQUISITE|SUFFICIENT|OPTIONAL)$/.test(value?.toUpperCase() ?? "") ? "option" : undefined;
    case "option":
      return text === ";" ? "module" : afterString("=");
    case "=":
      return text === "=" ? "value" : undefined;
    case "value":
      return afterString("option");
    case ";":
      return text === ";" ? "section" : undefined;
  }
}

/** The first error that makes Java reject the whole file. */
export function jaasError(file: string): JaasError | undefined {
  const errorAt = (offset: number, problem: string, help: string): JaasError => ({
    line: file.slice(0, offset).split(/\r\n?|\n/).length,
    problem,
    help,
  });
  const unexpected = (offset: number, at: Position): JaasError =>
    errorAt(offset, `expected ${expectations[at][0]}`, expectations[at][1]);
  const tokens = jaasTokens(file);
  const sections = new Set<string | undefined>();
  let position: Position = "section";
  for (const [index, { text, offset }] of tokens.entries()) {
    const next = advance(position, text);
    // An unquoted path is a comment, so the token after `=` can be on a later line.
    if (next === undefined)
      return unexpected(position === "value" ? (tokens[index - 1]?.offset ?? 0) : offset, position);
    if (position === "section") {
      if (sections.has(decodeToken(text)))
        return errorAt(offset, "an earlier section has the same name", "merge the two sections");
      sections.add(decodeToken(text));
    }
    position = next;
  }
  return position === "section" ? undefined : unexpected(tokens.at(-1)?.offset ?? 0, position);
}
