// The state that all repairs share, and the operations with which they read, replace and report tokens.
import * as t from "../../../../grammar/tokens.ts";
import { endOf, isOf, type Token, type TokenType } from "../../../../grammar/tokens.ts";
import { diagnose, type Diagnostic, type Edit, type Fix } from "../../diagnostics/code.ts";
import type { Source, Span } from "../../text/source.ts";
import { syntaxError } from "../codes.ts";
import type { Problem } from "../problem.ts";

/**
 * Recognizes one mistake that starts at `token`, the current token. If it is there, the repair reports it, outputs the
 * intended tokens and returns true. No repair may match valid syntax.
 */
export type Repair = (scan: Scan, token: Token) => boolean;

export interface Scan {
  readonly source: Source;
  /** The tokens as written. */
  readonly tokens: readonly Token[];
  /** The index of the current token, which is the first that hasn't been consumed. */
  index: number;
  firstOnLine: Token | undefined;
  /** The brackets around the current token, outermost first. */
  readonly open: OpenBracket[];
  /** The repaired tokens so far. */
  readonly output: Token[];
  readonly diagnostics: Diagnostic[];
  /** Without matching braces, it is unknown which block or map an entry belongs to. */
  readonly hasBalancedBraces: boolean;
  /** Maps the index of each `{` to its `}`, regardless of indentation. Only set if the file lacks a `}`. */
  readonly closingBraces: ReadonlyMap<number, Token> | undefined;
  /** Searching for the end of each of many unterminated heredocs would take quadratic time. */
  hasOpenHeredoc: boolean;
  /** The edits of a fix that closes the cluster block earlier. Set until the scan reaches the original `}`. */
  clusterBraceEdits?: Edit[] | undefined;
}

interface OpenBracket {
  /** A block contains settings. Lists, maps and parentheses contain values. */
  readonly kind: "block" | "values";
  /** The first token on the line of the opening bracket, which is normally a keyword or a key. */
  readonly owner?: Token | undefined;
  readonly openerIndex?: number;
  /** Set if the entries have another language's separators. One fix converts them all, and each entry adds its edits. */
  readonly conversionEdits?: Edit[];
  /** Set for a YAML section, which ends at the next line that starts at or before this column. */
  readonly keyColumn?: number;
}

/** How many characters or tokens a repair examines from one position. The limit keeps the scan linear. */
export const maxLookahead = 300;

/** The `payload` of a word that stands for a reported mistake. Later stages report no further errors for it. */
export const placeholder = "placeholder";

/** The written token at a distance from the current one: -1 is the previous token, and 1 the next. */
export function peek({ tokens, index }: Scan, distance: number): Token | undefined {
  return tokens[index + distance];
}

/** The source from the start of `token`, for notations that the lexer splits in unhelpful places. */
export function peekText({ source }: Scan, { startOffset }: Token): string {
  return source.text.slice(startOffset, startOffset + maxLookahead);
}

export function isAny(token: Token | undefined, ...types: readonly TokenType[]): boolean {
  return types.some((type) => isOf(token, type));
}

export function isTopLevel({ open }: Scan): boolean {
  return open.length === 0;
}

/** Considers only the innermost bracket. */
export function isInside({ open }: Scan, kind: OpenBracket["kind"]): boolean {
  return open.at(-1)?.kind === kind;
}

/** Whether the last repaired token is `=` or `:`. */
export function followsSeparator({ output }: Scan): boolean {
  return isOf(output.at(-1), t.Separator);
}

export function getColumn(token: Token | undefined): number {
  return token?.startColumn ?? 0;
}

export function getSpan({ source }: Scan, first: Token, last = first): Span {
  return { source, start: first.startOffset, end: endOf(last) };
}

/** Advances by `count` tokens, and outputs `replacements` in their place. Returns true, so that a repair can end with it. */
export function consume(scan: Scan, count: number, ...replacements: readonly Token[]): true {
  scan.output.push(...replacements);
  scan.index += count;
  return true;
}

/** Consumes the tokens of `written`, and returns their span. Outputs `word`, or else a placeholder of the same length. */
export function consumeText(scan: Scan, first: Token, written: string, word?: string): Span {
  const span = { source: scan.source, start: first.startOffset, end: first.startOffset + written.length };
  let count = 1;
  while ((peek(scan, count)?.startOffset ?? Infinity) < span.end) count += 1;
  const endLine = peek(scan, count - 1)?.endLine ?? 0;
  const payload = word === undefined ? placeholder : undefined;
  consume(scan, count, { ...retype(first, t.Bare, word ?? "_".repeat(written.length)), endLine, payload });
  return span;
}

/** Replaces the tokens from `first` to `last` with a placeholder, and returns their span. */
export function consumeRange(scan: Scan, first: Token, last = first): Span {
  return consumeText(scan, first, scan.source.text.slice(first.startOffset, endOf(last)));
}

/** Creates a different token at the position of `token`. */
export function retype(token: Token, tokenType: TokenType, image: string): Token {
  return { ...token, image, tokenType, tokenTypeIdx: tokenType.tokenTypeIdx ?? 0 };
}

/** Turns a string into a word, and adds that change to `edits`. */
export function unquote(scan: Scan, string: Token, edits: Edit[]): Token {
  const text = string.image.slice(1, -1);
  edits.push({ span: getSpan(scan, string), text });
  return { ...retype(string, t.Bare, text), startOffset: string.startOffset + 1 };
}

/** Outputs a missing comma or brace, and adds that change to `edits`. */
export function insert(scan: Scan, type: TokenType, text: string, edits: Edit[]): void {
  const last = scan.output.at(-1);
  if (last === undefined) return;
  const end = endOf(last);
  edits.push({ span: { source: scan.source, start: end, end }, text });
  scan.output.push({ ...retype(last, type, text.trim()), startOffset: end - 1 });
}

/** Replaces a separator and the spaces before it, and ensures a space after it. Its key must be the last token output. */
export function editSeparator(scan: Scan, separator: Token, text: string): Edit {
  const { source, start, end } = getSpan(scan, separator);
  const keyEnd = endOf(scan.output.at(-1) ?? separator);
  const isAfterKey = /^[ \t]*$/.test(source.text.slice(keyEnd, start));
  const hasSpaceAfter = /\s/.test(source.text.charAt(end));
  return { span: { source, start: isAfterKey ? keyEnd : start, end }, text: hasSpaceAfter ? text : `${text} ` };
}

/** Reports an error that takes precedence over the parser's errors on the same line. */
export function report(scan: Scan, span: Span, problem: Problem, fix?: Fix): void {
  const cause: Problem = { ...problem, isCause: true };
  scan.diagnostics.push(diagnose(syntaxError, span, cause, { fix: fix && { ...fix, safe: fix.safe ?? false } }));
}

/** Reports `span`, with a fix that replaces it with `text`. */
export function suggest(scan: Scan, span: Span, problem: Problem, text: string, { safe = false } = {}): void {
  report(scan, span, problem, { title: `Write \`${text}\``, edits: [{ span, text }], safe });
}
