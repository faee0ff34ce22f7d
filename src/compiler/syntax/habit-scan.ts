// The state of the scan for other languages' notations, and the operations that replace their tokens.
import * as t from "../../../grammar/tokens.ts";
import { endOf, type Token, type TokenType } from "../../../grammar/tokens.ts";
import { diagnose, type Diagnostic, type Edit } from "../diagnostics/code.ts";
import type { Source, Span } from "../text/source.ts";
import { syntaxError } from "./codes.ts";
import type { Problem } from "./problem.ts";

/** The `payload` of a word that stands for a reported mistake, and has no meaning of its own. */
export const placeholder = "placeholder";

interface Bracket {
  readonly kind: "block" | "values";
  /** The first token on the line of the opening bracket. */
  readonly owner?: Token | undefined;
  /** The index of the opening bracket. */
  readonly start?: number;
  /** Set if the entries have the separators of another language: the edits of the fix that converts all of them. */
  readonly edits?: Edit[];
  /** For a YAML section, which ends where its indentation does: the column of its key. */
  readonly column?: number;
}

export interface Scan {
  readonly source: Source;
  readonly tokens: readonly Token[];
  /** Without matching braces, it is unknown which block or map an entry belongs to. */
  readonly isBalanced: boolean;
  /** If a `}` is missing: the `}` that each `{` is paired with by counting, by the index of the `{`. */
  readonly closers: ReadonlyMap<number, Token> | undefined;
  readonly output: Token[];
  readonly open: Bracket[];
  readonly diagnostics: Diagnostic[];
  /** The index of the next token. */
  index: number;
  /** The first token of the current line. */
  leader: Token | undefined;
  /** Searching for the end of each of many unterminated heredocs would take quadratic time. */
  hasOpenHeredoc: boolean;
  /** While the closing brace of a cluster block with declarations is still ahead: the edits that move it. */
  nested?: Edit[] | undefined;
}

/** Consumes tokens and returns true if the habit starts at the next token. No habit matches valid syntax. */
export type Habit = (scan: Scan, token: Token) => boolean;

export function columnOf(token: Token | undefined): number {
  return token?.startColumn ?? 0;
}

export function peek({ tokens, index }: Scan, distance: number): Token | undefined {
  return tokens[index + distance];
}

/** Replaces the next `count` tokens. */
export function accept(scan: Scan, count: number, ...tokens: readonly Token[]): true {
  scan.output.push(...tokens);
  scan.index += count;
  return true;
}

export function spanOf({ source }: Scan, first: Token, last = first): Span {
  return { source, start: first.startOffset, end: endOf(last) };
}

export function retyped(token: Token, tokenType: TokenType, image: string): Token {
  return { ...token, image, tokenType, tokenTypeIdx: tokenType.tokenTypeIdx ?? 0 };
}

/** Adds a missing comma or brace after the last token, and to the fix. */
export function insert(scan: Scan, type: TokenType, text: string, edits: Edit[]): void {
  const last = scan.output.at(-1);
  if (last === undefined) return;
  const end = endOf(last);
  edits.push({ span: { source: scan.source, start: end, end }, text });
  scan.output.push({ ...retyped(last, type, text.trim()), startOffset: end - 1 });
}

export function report(scan: Scan, span: Span, problem: Problem, title: string, edits: Edit[], safe: boolean): void {
  const cause: Problem = { ...problem, isCause: true };
  scan.diagnostics.push(diagnose(syntaxError, span, cause, { fix: { title, edits, safe } }));
}

export function reportWithoutFix(scan: Scan, span: Span, problem: Problem): void {
  const cause: Problem = { ...problem, isCause: true };
  scan.diagnostics.push(diagnose(syntaxError, span, cause));
}

/** The longest unquoted text that is examined at one token, which keeps the time linear. */
export const maxLength = 300;

export function textAt({ source }: Scan, { startOffset }: Token): string {
  return source.text.slice(startOffset, startOffset + maxLength);
}

/** Replaces the tokens in `written` with a word of the same length, or with a placeholder. */
export function acceptWord(scan: Scan, first: Token, written: string, word: string | undefined): Span {
  const span = { source: scan.source, start: first.startOffset, end: first.startOffset + written.length };
  let count = 1;
  while ((peek(scan, count)?.startOffset ?? Infinity) < span.end) count += 1;
  const endLine = peek(scan, count - 1)?.endLine ?? 0;
  const payload = word === undefined ? placeholder : undefined;
  accept(scan, count, { ...retyped(first, t.Bare, word ?? "_".repeat(written.length)), endLine, payload });
  return span;
}

/** Replaces a separator and the spaces around it, and leaves one space after it. */
export function separatorEdit(scan: Scan, separator: Token, text: string): Edit {
  const { source, start, end } = spanOf(scan, separator);
  const keyEnd = endOf(scan.output.at(-1) ?? separator);
  const isAfterKey = /^[ \t]*$/.test(source.text.slice(keyEnd, start));
  return {
    span: { source, start: isAfterKey ? keyEnd : start, end },
    text: /\s/.test(source.text.charAt(end)) ? text : `${text} `,
  };
}
