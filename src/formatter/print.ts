// Prints a layout as a list of replacements that covers the whole source.
import { lineStart } from "../compiler/text/line-column.ts";
import { spanText, type Source } from "../compiler/text/source.ts";
import { dedentLines } from "../compiler/syntax/strings.ts";
import { indentStep, widthOf, type Gap, type Layout } from "./gaps.ts";
import type { Piece } from "./pieces.ts";

/** The new text for a range of the source. Together, the replacements cover all of it. */
export interface Replacement {
  readonly start: number;
  readonly end: number;
  readonly text: string;
  /** The index of the previous token. Replacements after the same token belong together, since a comma may move between them. */
  readonly token: number;
}

/** Alternates between gaps and pieces, changed or not. */
export function print(source: Source, { pieces, gaps, commas }: Layout): readonly Replacement[] {
  const parts: Replacement[] = [];
  let done = 0;
  let token = -1;
  let indentation = 0;
  let column = 0;
  pieces.forEach((piece, index) => {
    const gap = gaps[index];
    if (gap?.kind === "row") indentation = gap.indentation;
    const lead = (commas[index - 1] ?? "") + (gap === undefined ? "" : gapText(gap, index === 0 ? "start" : "inside"));
    column = gap?.kind === "row" ? indentation : column + lead.length;
    const text = pieceText(source, piece, { indentation, column });
    parts.push({ start: done, end: piece.start, text: lead, token });
    if (piece.kind === "token") token = index;
    parts.push({ start: piece.start, end: piece.end, text, token });
    column = text.includes("\n") ? text.length - text.lastIndexOf("\n") - 1 : column + widthOf(text);
    done = piece.end;
  });
  const end = pieces.length === 0 ? "" : "\n";
  return [...parts, { start: done, end: source.text.length, text: end, token }];
}

function gapText(gap: Gap, place: "start" | "inside"): string {
  if (gap.kind === "blanks") return " ".repeat(gap.width);
  const lineEnds = place === "start" ? "" : gap.hasBlankLine ? "\n\n" : "\n";
  return lineEnds + " ".repeat(gap.indentation);
}

interface Position {
  readonly indentation: number;
  readonly column: number;
}

function pieceText(source: Source, piece: Piece, place: Position): string {
  const text = piece.text.replace(/\r\n?/g, "\n");
  if (piece.kind === "line-comment") return text.trimEnd();
  if (piece.line === piece.lastLine) return text;
  if (piece.kind === "block-comment") return shifted(source, piece, text, place.column);
  return text.startsWith('"""') ? indented(source, piece, place.indentation + indentStep) : text;
}

/** Shifts the other lines of a comment as far as its first line. */
function shifted(source: Source, { start, line }: Piece, text: string, column: number): string {
  const distance = column - widthOf(source.text.slice(lineStart(source, line), start));
  const [first = "", ...rest] = text.split("\n").map((each) => each.trimEnd());
  return [first, ...rest.map((each) => (each === "" ? "" : moved(each, distance)))].join("\n");
}

function moved(line: string, distance: number): string {
  if (distance >= 0) return " ".repeat(distance) + line;
  const blanks = /^ */.exec(line)?.[0].length ?? 0;
  return line.slice(Math.min(blanks, -distance));
}

/** Reindents a multi-line string, unless that would change its value. */
function indented(source: Source, { start, end, text }: Piece, indentation: number): string {
  const lines = linesOf(source, start, end);
  const isDropped = /^"""[\r\n]/.test(text);
  const written = lines.map((line, index) => {
    if (index === 0 && !isDropped) return line;
    return line === "" && index < lines.length - 1 ? "" : " ".repeat(indentation) + line;
  });
  const result = `"""${isDropped ? "\n" : ""}${written.join("\n")}"""`;
  const again = linesOf({ ...source, text: result }, 0, result.length);
  return again.join("\n") === lines.join("\n") ? result : text.replace(/\r\n?/g, "\n");
}

function linesOf(source: Source, start: number, end: number): readonly string[] {
  return dedentLines({ source, start: start + 3, end: end - 3 }).map(spanText);
}
