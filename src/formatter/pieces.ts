// The tokens and comments of a file. Formatting keeps their order and changes only the whitespace between them.
import { Comma, endOf, isOf, tokenize } from "../../grammar/tokens.ts";
import { position } from "../compiler/text/line-column.ts";
import type { FileSyntax } from "../compiler/syntax/syntax.ts";
import { visit } from "../compiler/syntax/walk.ts";

/** A token or comment. Commas are a property of the token before them. */
export interface Piece {
  readonly kind: "token" | "line-comment" | "block-comment";
  readonly text: string;
  /** UTF-16 offsets. */
  readonly start: number;
  readonly end: number;
  /** The lines (from 1) on which it begins and ends. */
  readonly line: number;
  readonly lastLine: number;
  /** Whether it is a name, a key or a value. The `from` in `node from at …` is, and the keyword `from` isn't. */
  readonly isWord: boolean;
  hasComma: boolean;
}

interface Lexeme {
  readonly kind: Piece["kind"] | "comma";
  readonly start: number;
  readonly end: number;
  readonly isWord?: boolean;
}

/** In source order. The file must not have syntax errors. */
export function piecesOf(file: FileSyntax): readonly Piece[] {
  const { source } = file.span;
  const pieces: Piece[] = [];
  for (const { kind, start, end, isWord = false } of lexemesOf(file)) {
    if (kind === "comma") {
      const token = pieces.findLast((piece) => piece.kind === "token");
      if (token !== undefined) token.hasComma = true;
    } else {
      const [line, lastLine] = [position(source, start).line, position(source, end).line];
      pieces.push({ kind, start, end, text: source.text.slice(start, end), line, lastLine, isWord, hasComma: false });
    }
  }
  return pieces;
}

function lexemesOf(file: FileSyntax): readonly Lexeme[] {
  const wordEnds = new Map<number, number>();
  const unknown: Lexeme[] = [];
  visit(file, ({ kind, span: { start, end } }) => {
    if (kind === "word") wordEnds.set(start, end);
    // Its structure is unknown, so it is kept as it is.
    if (kind === "unknown-declaration") unknown.push({ kind: "token", start, end });
    return kind === "string" || kind === "unknown-declaration" ? "skip" : undefined;
  });
  const tokens = tokenize(file.span.source.text).tokens.flatMap((token): Lexeme[] => {
    const [start, end] = [token.startOffset, endOf(token)];
    if (isOf(token, Comma)) return [{ kind: "comma", start, end }];
    // The comma after a URL in a list is part of the lexer's token.
    if (wordEnds.get(start) !== end - 1) return [{ kind: "token", start, end, isWord: wordEnds.has(start) }];
    return [
      { kind: "token", start, end: end - 1, isWord: true },
      { kind: "comma", start: end - 1, end },
    ];
  });
  const comments = file.comments.map(({ text, span: { start, end } }): Lexeme => {
    return { kind: text.startsWith("/*") ? "block-comment" : "line-comment", start, end };
  });
  let done = 0;
  return [...unknown, ...tokens, ...comments]
    .sort((left, right) => left.start - right.start)
    .filter(({ start, end }) => {
      if (start < done) return false;
      done = end;
      return true;
    });
}
