// The tokens of the language, and the lexer.
import {
  createToken,
  Lexer,
  tokenMatcher,
  type CustomPatternMatcherFunc,
  type IToken,
  type TokenType,
} from "chevrotain";
import * as scan from "./scan.ts";
import { invisible } from "./scan.ts";

export type Token = IToken;
export type { TokenType };

/** Adapts a scanner to chevrotain's custom patterns. */
function lexeme(endOfToken: (text: string, start: number) => number) {
  return (text: string, start: number): [string] | null => {
    const end = endOfToken(text, start);
    return end < 0 ? null : [text.slice(start, end)];
  };
}

// Hints list the characters that a token can start with, so that chevrotain tries fewer patterns.
const letters = [..."ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"];
const digits = [..."0123456789"];
const hexadecimals = [..."ABCDEFabcdef", ...digits];

// Chevrotain has one list of tokens for each of the first 256 character codes, and one for every 255 codes after them.
const everyCharacter = Array.from({ length: 512 }, (_, index) => (index < 256 ? index : (index - 255) * 255 + 1));

const allCategories: TokenType[] = [];

/** The lexer never produces a category. */
function category(name: string, ...categories: TokenType[]): TokenType {
  const type = createToken({ name, pattern: Lexer.NA, categories });
  allCategories.push(type);
  return type;
}

/** Any token that the parser receives. */
export const Any = category("Any");
/** Any unquoted key or value. */
export const Word = category("Word", Any);
/** A word that can be a name: any except `on`, `at`, `as` and `except`. */
export const Name = category("Name", Word);
/** Starts a declaration. Elsewhere it is an ordinary name. */
export const Keyword = category("Keyword", Name);
/** `amend` and `drop`. They are ordinary names unless a declaration, or a key to drop, follows. */
export const Modifier = category("Modifier", Name);
/** `on`, `at`, `as` and `except`. */
export const Clause = category("Clause", Word);
/** A string of any form, terminated or not. */
export const Text = category("Text", Any);
/** `=` or `:`. */
export const Separator = category("Separator", Any);
export const Opener = category("Opener", Any);
export const Closer = category("Closer", Any);

export const Bare = createToken({
  name: "Bare",
  pattern: lexeme(scan.scanWord),
  start_chars_hint: [...letters, ...digits, ..."_.*?%+-/"],
  line_breaks: false,
  categories: [Name],
});
export const Url = createToken({
  name: "Url",
  pattern: lexeme(scan.scanUrl),
  start_chars_hint: letters,
  line_breaks: false,
  categories: [Name],
});
export const Ipv6 = createToken({
  name: "Ipv6",
  pattern: lexeme(scan.scanIpv6),
  start_chars_hint: [...hexadecimals, ":"],
  line_breaks: false,
  categories: [Name],
});

// Keywords are reserved only at the start of a declaration: `cluster = "x"` is a setting, and a node can be called `group`.
function keyword(name: string, kind: TokenType = Keyword): TokenType {
  const first = name.charAt(0);
  return createToken({
    name: first.toUpperCase() + name.slice(1),
    // Case-insensitive, so that the parser can report `CLUSTER c` with a fix.
    pattern: new RegExp(name, kind === Keyword ? "i" : ""),
    longer_alt: Bare,
    categories: [kind],
  });
}

export const Include = keyword("include");
export const Let = keyword("let");
export const Cluster = keyword("cluster");
export const Group = keyword("group");
export const Node = keyword("node");
export const Ensemble = keyword("ensemble");
export const Masters = keyword("masters");
export const Agents = keyword("agents");
export const Framework = keyword("framework");
export const Client = keyword("client");
export const Amend = keyword("amend", Modifier);
export const Drop = keyword("drop", Modifier);
/** An ordinary name, except after the pattern of a `node` declaration. */
export const From = keyword("from", Name);
export const On = keyword("on", Clause);
export const At = keyword("at", Clause);
export const As = keyword("as", Clause);
export const Except = keyword("except", Clause);

export const declarationKeywords = [Include, Let, Cluster, Group, Node, Ensemble, Masters, Agents, Framework, Client];

function quoted(name: string, pattern: CustomPatternMatcherFunc | RegExp): TokenType {
  return createToken({ name, pattern, start_chars_hint: ['"'], line_breaks: true, categories: [Text] });
}

export const MultilineString = quoted("MultilineString", lexeme(scan.scanMultilineString));
export const UnterminatedMultilineString = quoted("UnterminatedMultilineString", /"""[^]*/);
export const String = quoted("String", lexeme(scan.scanString));
/** A `"` string that is closed on a later line. */
export const BrokenString = quoted("BrokenString", lexeme(scan.scanBrokenString));
export const UnterminatedString = quoted("UnterminatedString", lexeme(scan.scanUnterminatedString));
/** `'…'` or `“…”`, which isn't valid but is meant as a string. */
export const OtherQuoted = createToken({
  name: "OtherQuoted",
  pattern:
    /'[^'\n\r]*'|[\u2018\u2019][^\u2018\u2019'\n\r]*[\u2018\u2019']|[\u201c-\u201e][^\u201c\u201d"\n\r]*[\u201c\u201d"]/,
  start_chars_hint: [..."'‘’“”„"],
  line_breaks: false,
  categories: [Text],
});

export const LetReference = createToken({
  name: "LetReference",
  pattern: /\$[A-Za-z_][A-Za-z0-9_.-]*/,
  categories: [Any],
  line_breaks: false,
});

function punctuation(name: string, character: string, kind: TokenType): TokenType {
  return createToken({ name, pattern: character, line_breaks: false, categories: [kind] });
}

export const LeftBrace = punctuation("LeftBrace", "{", Opener);
export const RightBrace = punctuation("RightBrace", "}", Closer);
export const LeftBracket = punctuation("LeftBracket", "[", Opener);
export const RightBracket = punctuation("RightBracket", "]", Closer);
export const LeftParenthesis = punctuation("LeftParenthesis", "(", Opener);
export const RightParenthesis = punctuation("RightParenthesis", ")", Closer);
export const Comma = punctuation("Comma", ",", Any);
export const Colon = punctuation("Colon", ":", Separator);
export const Equals = punctuation("Equals", "=", Separator);

// Invisible characters also separate words. They are common in text pasted from wikis and chat.
const WhiteSpace = createToken({
  name: "WhiteSpace",
  pattern: new RegExp(`[\\s${invisible}]+`),
  group: Lexer.SKIPPED,
  line_breaks: true,
});

const Comment = category("Comment");
const LineComment = createToken({
  name: "LineComment",
  pattern: /(?:#|\/\/)[^\n\r]*/,
  categories: [Comment],
  line_breaks: false,
});
const BlockComment = createToken({
  name: "BlockComment",
  pattern: /\/\*[^]*?\*\//,
  categories: [Comment],
  line_breaks: true,
});
export const UnterminatedComment = createToken({
  name: "UnterminatedComment",
  pattern: /\/\*[^]*/,
  categories: [Comment],
  line_breaks: true,
});

/** Characters that no other token starts with. */
export const Junk = createToken({
  name: "Junk",
  pattern: lexeme(scan.scanJunk),
  start_chars_hint: everyCharacter,
  line_breaks: false,
});

/** The limit on names, numbers, strings, punctuation and comments in one cluster file. */
export const maxTokens = 1_000_000;

/** The rest of a file that has more than `maxTokens` tokens. */
export const Excess = createToken({
  name: "Excess",
  pattern: (text: string, start: number, before: readonly Token[]): [string] | null =>
    before.length < maxTokens ? null : [text.slice(start)],
  start_chars_hint: everyCharacter,
  line_breaks: true,
});

/** In the order in which the lexer tries them. */
export const allTokens: TokenType[] = [
  Excess,
  WhiteSpace,
  LineComment,
  BlockComment,
  UnterminatedComment,
  MultilineString,
  UnterminatedMultilineString,
  String,
  BrokenString,
  UnterminatedString,
  OtherQuoted,
  LetReference,
  LeftBrace,
  RightBrace,
  LeftBracket,
  RightBracket,
  LeftParenthesis,
  RightParenthesis,
  Comma,
  Equals,
  Url,
  Ipv6,
  Colon,
  ...declarationKeywords,
  Amend,
  Drop,
  From,
  On,
  At,
  As,
  Except,
  Bare,
  Junk,
  ...allCategories,
];

export interface Tokens {
  readonly tokens: readonly Token[];
  readonly comments: readonly Token[];
}

let lexer: Lexer | undefined;

/** Never throws. Takes linear time. */
export function tokenize(text: string): Tokens {
  // Validation is slow, so only a test does it.
  lexer ??= new Lexer(allTokens, { positionTracking: "full", skipValidations: true, ensureOptimizations: true });
  const tokens: Token[] = [];
  const comments: Token[] = [];
  for (const token of lexer.tokenize(text).tokens) {
    (isOf(token, Comment) ? comments : tokens).push(token);
  }
  return { tokens, comments };
}

/** Whether a token has a type or belongs to a category. */
export function isOf(token: Token | undefined, type: TokenType): boolean {
  if (token === undefined) return false;
  return type.isParent === true ? tokenMatcher(token, type) : token.tokenTypeIdx === type.tokenTypeIdx;
}

/** The UTF-16 offset after a token. */
export function endOf(token: Token): number {
  return token.startOffset + token.image.length;
}

/** Whether a token is the first on its line, given the previous token. */
export function startsLine(token: Token, before: Token | undefined): boolean {
  return before === undefined || (token.startLine ?? 0) > (before.endLine ?? 0);
}
