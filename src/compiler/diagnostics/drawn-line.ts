// Renders a source line for a terminal: handles tabs, wide characters and control characters, and crops long lines.
import type { Range } from "../text/source.ts";
import { escapeControls } from "./escape-controls.ts";

export interface DrawnLine {
  readonly text: string;
  /** The column (from 0) of the character at an offset. */
  column(offset: number): number;
  /** The column after the character that ends at an offset. */
  columnAfter(offset: number): number;
}

/** A unit of output: a character with its accents, or the ellipsis for a cropped part. */
interface Cell extends Range {
  readonly text: string;
  readonly width: number;
}

const tab = "    ";
// Created on first use, because construction is slow and most lines are ASCII.
let graphemes: Intl.Segmenter | undefined;
const wide =
  /[\u1100-\u115f\u2e80-\u303e\u3041-\ua4cf\ua960-\ua97f\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff01-\uff60\uffe0-\uffe6\u{20000}-\u{3fffd}\ufe0f]|\p{Emoji_Presentation}/u;

/** Draws the part `line` of `text`. `marks` are offsets in the line that must stay visible. */
export function drawLine(text: string, line: Range, marks: readonly Range[]): DrawnLine {
  const cells: Cell[] = [];
  let done = line.start;
  for (const part of visibleParts(text, line, marks)) {
    if (part.start > done) cells.push({ text: "…", width: 1, start: done - line.start, end: part.start - line.start });
    cells.push(...cellsOf(text.slice(part.start, part.end), part.start - line.start));
    done = part.end;
  }
  if (line.end > done) cells.push({ text: "…", width: 1, start: done - line.start, end: line.end - line.start });
  return {
    text: cells.map((cell) => cell.text).join(""),
    column: (offset) => widthOf(cells.filter((cell) => cell.end <= offset)),
    columnAfter: (offset) => widthOf(cells.filter((cell) => cell.start < offset)),
  };
}

function cellsOf(text: string, offset: number): Cell[] {
  // Fast path for ASCII: one column per character.
  if (/^[ -~]*$/.test(text))
    return Array.from(text, (letter, at) => ({ text: letter, width: 1, start: offset + at, end: offset + at + 1 }));
  graphemes ??= new Intl.Segmenter("en", { granularity: "grapheme" });
  return Array.from(graphemes.segment(text), ({ segment, index }) => {
    const shown = cellFor(segment);
    return { ...shown, start: offset + index, end: offset + index + segment.length };
  });
}

function cellFor(grapheme: string): { text: string; width: number } {
  if (grapheme === "\t") return { text: tab, width: tab.length };
  const text = escapeControls(grapheme);
  if (text !== grapheme) return { text, width: Array.from(text).length };
  // A combining mark without a letter is shown on a dotted circle.
  if (/^\p{M}/u.test(grapheme)) return { text: `◌${grapheme}`, width: 1 };
  return { text, width: wide.test(grapheme) ? 2 : 1 };
}

function widthOf(cells: readonly Cell[]): number {
  return cells.reduce((width, cell) => width + cell.width, 0);
}

/** Longer lines are cropped (in UTF-16 units). */
const maxWholeLine = 140;
const before = 24;
const after = 40;

/** The parts of the line to show: everything, or the text around both ends of each mark. */
function visibleParts(text: string, line: Range, marks: readonly Range[]): Range[] {
  if (line.end - line.start <= maxWholeLine) return [line];
  const wanted = marks
    .flatMap(({ start, end }) => [
      { start: line.start + start - before, end: line.start + Math.min(end, start + after) + before },
      { start: line.start + end - before, end: line.start + end + before },
    ])
    .map(({ start, end }) => ({
      start: characterBoundary(text, Math.max(start, line.start)),
      end: characterBoundary(text, Math.min(end, line.end)),
    }))
    .sort((left, right) => left.start - right.start);
  const parts: Range[] = [];
  for (const part of wanted.length > 0
    ? wanted
    : [{ start: line.start, end: characterBoundary(text, line.start + maxWholeLine) }]) {
    const last = parts.at(-1);
    // Do not replace one or two letters with an ellipsis.
    if (last === undefined || part.start > last.end + 3) parts.push(part);
    else parts[parts.length - 1] = { start: last.start, end: Math.max(last.end, part.end) };
  }
  return parts;
}

/** The next offset that does not split a surrogate pair or separate a letter from its accents. */
function characterBoundary(text: string, offset: number): number {
  let at = offset;
  while (at < text.length && at < offset + 32 && /^[\udc00-\udfff\u200d\p{M}]/u.test(text.charAt(at))) at++;
  return at;
}
