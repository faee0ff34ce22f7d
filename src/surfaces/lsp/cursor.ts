// Describes the cursor's context for completion and signature help. Source is incomplete while the user types, so the
// declaration is parsed again with a placeholder at the cursor: `masters on |` is parsed as `masters on word`.
import {
  endOf,
  isOf,
  LeftBrace,
  LetReference,
  MultilineString,
  OtherQuoted,
  Separator,
  String,
  Text,
  tokenize,
  Word,
  type Token,
} from "../../../grammar/tokens.ts";
import { parse } from "../../compiler/syntax/parse.ts";
import type { Syntax } from "../../compiler/syntax/syntax.ts";
import { syntaxAt } from "../../compiler/syntax/walk.ts";
import type { Span } from "../../compiler/text/source.ts";
import { stepsTo, surroundingsOf, type Surroundings } from "./block-context.ts";
import type { FilePosition } from "./session.ts";
import type { Step } from "./value-parts.ts";
import { findExpected, listNextClauses, type Expected } from "./expected.ts";

export interface Cursor extends Surroundings {
  readonly expected: Expected;
  /** The keywords that can continue the declaration here. */
  readonly clauses: readonly string[];
  readonly startsLine: boolean;
  /** The path from the setting's value to the cursor, through lists and maps. */
  readonly steps: readonly Step[];
  /** The function whose parentheses are around the cursor, such as `secret`. */
  readonly callee: string | undefined;
  /** `rack`, if the cursor is in a term such as `rack = a`. */
  readonly labelKey: string | undefined;
  /** The word that the cursor touches, or an empty span at the cursor. */
  readonly word: Span;
  /** The tokens after the word on the same line. */
  readonly following: readonly Token[];
  readonly string: StringCursor | undefined;
  /** The text of the comment around the cursor, up to the cursor. */
  readonly comment: string | undefined;
}

/** The string around the cursor: its text before and after the cursor, without the quotes. */
export interface StringCursor {
  readonly text: string;
  /** Empty if the closing quote is missing, because the rest of the line may not belong to the string. */
  readonly rest: string;
  readonly start: number;
}

const lineBreak = /[\n\r]/;
const closedBlockComment = /^\/\*[^]*\*\/$/;

export function analyzeCursor(position: FilePosition): Cursor {
  const { file, source, offset } = position;
  const tokens = scanTokens(position);
  const { word, string, comment, previous, following } = tokens;
  const { path, itemIndex, clauseOwner } = parseWithPlaceholder(position, string === undefined ? word : undefined);

  const item = path[itemIndex];
  const parent = path[itemIndex - 1];
  const isKey = parent !== undefined && "key" in parent && parent.key === item;
  // The context of a key is the enclosing block, rather than the setting that the key starts.
  const enclosing = isKey ? path.slice(0, itemIndex - 1) : path;
  const expectsNothing = comment !== undefined || (isKey && isBetweenKeyAndValue(tokens));
  return {
    ...surroundingsOf(enclosing),
    // The analysis refers to the file's own declarations, so the copy with the placeholder would match nothing.
    declaration: file.declarations.findLast(({ span }) => span.start <= offset),
    expected: expectsNothing ? "nothing" : findExpected(parent ?? path.at(-1), item, previous),
    clauses: clauseOwner === undefined ? [] : listNextClauses(clauseOwner, word.start),
    startsLine: previous === undefined || lineBreak.test(source.text.slice(endOf(previous), word.start)),
    steps: stepsTo(enclosing),
    callee: parent?.kind === "call" ? parent.callee.text : undefined,
    labelKey: parent?.kind === "label" ? parent.key.text : undefined,
    word,
    following,
    string,
    comment,
  };
}

interface CursorTokens extends Pick<Cursor, "word" | "string" | "comment" | "following"> {
  /** The token before the word or string at the cursor. */
  readonly previous: Token | undefined;
}

function scanTokens({ source, offset }: FilePosition): CursorTokens {
  const restOfLine = source.text.slice(offset).split(lineBreak, 1)[0] ?? "";
  const { tokens, comments } = tokenize(source.text.slice(0, offset + restOfLine.length));
  const lastIndex = tokens.findLastIndex(({ startOffset }) => startOffset < offset);
  const last = tokens[lastIndex];
  const comment = readComment(comments, offset);
  const betweenTokens: CursorTokens = {
    word: { source, start: offset, end: offset },
    string: undefined,
    comment,
    previous: last,
    following: tokens.slice(lastIndex + 1),
  };
  if (comment !== undefined || last === undefined || endOf(last) < offset) return betweenTokens;

  // The cursor is inside `last`, or at its end.
  const previous = tokens[lastIndex - 1];
  const string = readString(last, offset);
  if (string !== undefined) return { ...betweenTokens, previous, string };
  if (isWord(last)) return { ...betweenTokens, previous, word: { source, start: last.startOffset, end: endOf(last) } };
  return betweenTokens;
}

/** Returns a comment's text up to the cursor. Undefined if the cursor isn't in a comment. */
function readComment(comments: readonly Token[], offset: number): string | undefined {
  const comment = comments.find((each) => each.startOffset < offset && offset <= endOf(each));
  if (comment === undefined) return undefined;
  const isAfterComment = endOf(comment) === offset && closedBlockComment.test(comment.image);
  return isAfterComment ? undefined : comment.image.slice(0, offset - comment.startOffset);
}

/** Undefined if the cursor isn't between the quotes. */
function readString(token: Token, offset: number): StringCursor | undefined {
  if (!isOf(token, Text)) return undefined;
  const quotes = token.image.startsWith('"""') ? 3 : 1;
  const isClosed = [String, MultilineString, OtherQuoted].some((type) => isOf(token, type));
  const start = token.startOffset + quotes;
  if (offset < start || offset > endOf(token) - (isClosed ? quotes : 0)) return undefined;
  const text = token.image.slice(quotes, offset - token.startOffset);
  const rest = token.image.slice(offset - token.startOffset);
  return { text, rest: isClosed ? rest.slice(0, -quotes) : "", start };
}

/** A single `$` counts, because it starts the name of a `let`. */
function isWord(token: Token): boolean {
  return token.image === "$" || isOf(token, Word) || isOf(token, LetReference);
}

/** In `port | = 1` and `jvm | {`, the placeholder parses as a key, although no second key can go there. */
function isBetweenKeyAndValue({ word, string, previous, following: [next] }: CursorTokens): boolean {
  if (string !== undefined || word.start !== word.end) return false;
  return isOf(next, Separator) || (isOf(next, LeftBrace) && isOf(previous, Word));
}

interface CursorSyntax {
  /** The syntax at the cursor, outermost first. */
  readonly path: readonly Syntax[];
  /** The index in `path` of the placeholder, the string, or the call that the placeholder names. -1 if no word fits. */
  readonly itemIndex: number;
  /** The `on` block or declaration that a keyword at the cursor would continue. */
  readonly clauseOwner: Syntax | undefined;
}

/** Replaces `word` with the placeholder. `word` is undefined inside a string, which is parsed as it is. */
function parseWithPlaceholder({ file, source, offset }: FilePosition, word: Span | undefined): CursorSyntax {
  // The text extends to the next declaration, because the cursor can be after the end of this one and still continue it.
  const index = file.declarations.findLastIndex(({ span }) => span.start <= offset);
  const text = source.text.slice(0, file.declarations[index + 1]?.span.start);
  const filled = word === undefined ? text : `${text.slice(0, word.start)} word ${text.slice(word.end)}`;
  // Spaces replace the earlier declarations, so that offsets stay the same.
  const declarationStart = file.declarations[index]?.span.start ?? 0;
  const parsed = parse({ ...source, text: " ".repeat(declarationStart) + filled.slice(declarationStart) }).file;

  const itemOffset = word === undefined ? offset : word.start + " ".length;
  const path = syntaxAt(parsed, itemOffset);
  const leafIndex = path.findLastIndex(
    ({ kind, span }) => kind === "string" || (kind === "word" && span.start === itemOffset),
  );
  const parent = path[leafIndex - 1];
  const isCallee = parent?.kind === "call" && parent.callee === path[leafIndex];
  const onBlock = path.findLast(({ kind }) => kind === "narrowing");
  return {
    path,
    itemIndex: isCallee ? leafIndex - 1 : leafIndex,
    clauseOwner: onBlock ?? parsed.declarations.findLast(({ span }) => span.start < itemOffset - 1),
  };
}
