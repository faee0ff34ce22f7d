// Determines what is expected at the cursor in incomplete source, by parsing the declaration with a placeholder word there.
import {
  Clause,
  Comma,
  endOf,
  isOf,
  LeftBrace,
  LetReference,
  MultilineString,
  Opener,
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
import { childrenOf, syntaxAt } from "../../compiler/syntax/walk.ts";
import type { Span } from "../../compiler/text/source.ts";
import { stepsTo, surroundingsOf } from "./block-context.ts";
import type { FilePosition } from "./session.ts";

/** `clause` is a keyword that continues a declaration, `framework` a kind of framework, `product` a kind of client. */
export type Expected =
  | "declaration"
  | "clause"
  | "path"
  | "framework"
  | "product"
  | "selector"
  | "address"
  | "key"
  | "inherited-key"
  | "map-key"
  | "value"
  | "nothing";

export type Cursor = ReturnType<typeof cursorAt>;

/** The string around the cursor: its text before and after the cursor, without the quotes. */
export interface StringCursor {
  readonly text: string;
  /** Empty if the closing quote is missing, because the rest of the line may not belong to the string. */
  readonly rest: string;
  readonly start: number;
}

export function cursorAt(position: FilePosition) {
  const { file, source, offset } = position;
  const restOfLine = /^[^\n\r]*/.exec(source.text.slice(offset))?.[0].length ?? 0;
  const { tokens, comments } = tokenize(source.text.slice(0, offset + restOfLine));
  const last = tokens.findLast(({ startOffset }) => startOffset < offset);
  const touched = last !== undefined && endOf(last) >= offset ? last : undefined;
  const comment = comments.find((each) => each.startOffset < offset && offset <= endOf(each));
  const inComment = comment !== undefined && !(endOf(comment) === offset && /^\/\*[^]*\*\/$/.test(comment.image));
  const string = inComment || touched === undefined ? undefined : stringAt(touched, offset);
  const token = string !== undefined || inComment ? undefined : wordOf(touched);
  const word = { source, start: token?.startOffset ?? offset, end: token === undefined ? offset : endOf(token) };
  const start = string === undefined ? word.start : (touched?.startOffset ?? offset);
  const before = tokens.findLast(({ startOffset }) => startOffset < start);
  const following = tokens.filter(({ startOffset }) => startOffset >= offset);

  const { path, item, head } = syntaxAround(position, string === undefined ? word : undefined);
  const parent = path[item - 1];
  const isKey = parent !== undefined && "key" in parent && parent.key === path[item];
  // No other key can go between a key and its separator or block.
  const continuesKey = isOf(following[0], Separator) || (isOf(following[0], LeftBrace) && isOf(before, Word));
  const isInside = isKey && string === undefined && word.start === word.end && continuesKey;
  const outer = isKey ? path.slice(0, item - 1) : path;
  return {
    ...surroundingsOf(outer),
    expected: inComment || isInside ? "nothing" : expectedIn(parent ?? path.at(-1), path[item], before),
    /** The keywords that can continue the declaration here. */
    clauses: head === undefined ? [] : clausesAfter(head, word.start),
    declaration: file.declarations.findLast(({ span }) => span.start <= offset),
    startsLine: before === undefined || /[\n\r]/.test(source.text.slice(endOf(before), word.start)),
    /** The path from the setting's value to the cursor, through lists and maps. */
    steps: stepsTo(outer),
    /** The function whose parentheses are around the cursor: `secret` or `file`. */
    callee: parent?.kind === "call" ? parent.callee.text : undefined,
    /** The word that the cursor touches, or an empty span at the cursor. */
    word,
    /** The tokens after the word on the same line. */
    following,
    string,
    /** The text of the comment around the cursor, up to the cursor. */
    comment: inComment ? comment.image.slice(0, offset - comment.startOffset) : undefined,
  };
}

/**
 * Parses the declaration at the cursor with a placeholder instead of `word`, which is undefined inside a string. `item`
 * is the index in `path` of the word, the string, or the call that the word names; it is negative if no word fits
 * there. `head` is the declaration or `on` block that precedes the word.
 */
function syntaxAround({ file, source, offset }: FilePosition, word: Span | undefined) {
  // The cursor can be after the end of the declaration that the parser saw, and still continue it.
  const index = file.declarations.findLastIndex(({ span }) => span.start <= offset);
  const from = file.declarations[index]?.span.start ?? 0;
  const text = source.text.slice(0, file.declarations[index + 1]?.span.start);
  const filled = word === undefined ? text : `${text.slice(0, word.start)} word ${text.slice(word.end)}`;
  const parsed = parse({ ...source, text: " ".repeat(from) + filled.slice(from) }).file;
  const start = word === undefined ? offset : word.start + 1;
  const path = syntaxAt(parsed, start);
  const at = path.findLastIndex(({ kind, span }) => kind === "string" || (kind === "word" && span.start === start));
  const parent = path[at - 1];
  const head = path.findLast(({ kind }) => kind === "narrowing");
  return {
    path,
    item: parent?.kind === "call" && parent.callee === path[at] ? at - 1 : at,
    head: head ?? parsed.declarations.findLast(({ span }) => span.start < start - 1),
  };
}

/** Undefined if the cursor isn't between the quotes. */
function stringAt(token: Token, offset: number): StringCursor | undefined {
  if (!isOf(token, Text)) return undefined;
  const quotes = token.image.startsWith('"""') ? 3 : 1;
  const isClosed = [String, MultilineString, OtherQuoted].some((type) => isOf(token, type));
  const start = token.startOffset + quotes;
  if (offset < start || offset > endOf(token) - (isClosed ? quotes : 0)) return undefined;
  const text = token.image.slice(quotes, offset - token.startOffset);
  const rest = token.image.slice(offset - token.startOffset);
  return { text, rest: isClosed ? rest.slice(0, -quotes) : "", start };
}

/** A single `$` starts the name of a `let`. */
function wordOf(touched: Token | undefined): Token | undefined {
  const isWord = isOf(touched, Word) || isOf(touched, LetReference) || touched?.image === "$";
  return isWord ? touched : undefined;
}

/** The expectation for `item` inside `parent`. `item` is undefined if no word fits there. */
function expectedIn(parent: Syntax | undefined, item: Syntax | undefined, before: Token | undefined): Expected {
  // After other words, a separator is missing.
  const isOpen = [Opener, Comma, Separator, Clause].some((type) => isOf(before, type));
  if (parent !== undefined && "addresses" in parent && isOpen && parent.addresses.some((each) => each === item))
    return "address";
  switch (parent?.kind) {
    case undefined:
    case "file":
    case "unknown-declaration":
      return "declaration";
    case "include":
      return parent.path === undefined || parent.path === item ? "path" : "nothing";
    case "selector":
      return isOpen ? "selector" : "clause";
    case "setting":
    case "section":
      return parent.key === item ? "key" : isOpen ? "value" : "nothing";
    case "removal":
      return parent.key === item ? "inherited-key" : "nothing";
    case "entry":
      return !isOpen ? "nothing" : parent.key === item ? "map-key" : "value";
    case "let":
    case "list":
    case "map":
    case "call":
      return isOpen ? "value" : "nothing";
    case "framework":
    case "client":
      if (item !== undefined && parent.target === item) return parent.kind === "client" ? "product" : "framework";
      return isOpen ? "nothing" : "clause";
    case "block":
      return "nothing";
    default:
      return isOpen ? "nothing" : "clause";
  }
}

/** The keywords that can continue a declaration or an `on` block, given its parts before the offset. */
function clausesAfter(head: Syntax, offset: number): readonly string[] {
  const parts = childrenOf(head).filter(({ span }) => head.span.start < span.start && span.start < offset);
  if ("modifier" in head && head.modifier.text === "drop") return [];
  const last = parts.at(-1);
  if (last?.kind === "block") return [];
  if (last?.kind === "selector") return last.except.some(({ span }) => span.start < offset) ? [] : ["except"];
  switch (head.kind) {
    case "node":
      return parts.length === 1 ? ["at"] : [];
    case "ensemble":
      return parts.length === 1 ? ["on"] : [];
    case "masters":
    case "agents":
      return ["on"];
    case "framework":
      return parts.length === 0 ? [] : parts.length === 1 ? ["on", "as"] : ["on"];
    case "client":
      if (last === undefined) return [];
      return last === head.target ? ["at", "as"] : last === head.name ? ["at"] : [];
    default:
      return [];
  }
}
