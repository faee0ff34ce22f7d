// Converts offsets to line and column numbers. Both start at 1, and columns count Unicode code points.
import { memoize } from "../../support/memoize.ts";
import type { Source } from "./source.ts";

/** A position in a file. Lines and columns start at 1, and columns count code points. */
export interface Position {
  /** @minimum 1 */
  readonly line: number;
  /** @minimum 1 */
  readonly column: number;
}

const BYTE_ORDER_MARK = "\uFEFF";

/** The position of a UTF-16 offset. Offsets outside the source are clamped. Never throws. */
export function position(source: Source, offset: number): Position {
  const lines = linesOf(source);
  const inside = Math.max(0, Math.min(offset, source.text.length));
  const index = lineIndex(lines.starts, inside);
  const start = lines.starts[index] ?? 0;
  return { line: index + 1, column: columnsBetween(source.text, start, inside, lines.hasSurrogates) + 1 };
}

/** The text of a line (from 1), without its line ending or a byte order mark. Empty if the line doesn't exist. */
export function lineAt(source: Source, line: number): string {
  return source.text.slice(lineStart(source, line), lineStart(source, line + 1)).replace(/(?:\r\n|\n|\r)$/, "");
}

/** The UTF-16 offset at which a line (from 1) starts, or the length of the source if the line doesn't exist. Skips a byte order mark. */
export function lineStart(source: Source, line: number): number {
  if (line === 1 && source.text.startsWith(BYTE_ORDER_MARK)) return 1;
  return linesOf(source).starts[line - 1] ?? source.text.length;
}

const linesOf = memoize(({ text }: Source) => ({
  starts: lineStarts(text),
  /** Whether any code point takes two UTF-16 units, which is rare. */
  hasSurrogates: /[\uD800-\uDBFF]/.test(text),
}));

/** The UTF-16 offset of each line's first character. */
function lineStarts(text: string): readonly number[] {
  const starts = [0];
  if (!text.includes("\r")) {
    // Fast path for the common case, because editors call this on every keystroke.
    for (let end = text.indexOf("\n"); end >= 0; end = text.indexOf("\n", end + 1)) starts.push(end + 1);
    return starts;
  }
  // A lone carriage return also ends a line, as in editors and the Language Server Protocol.
  for (const end of text.matchAll(/\r\n|\n|\r/g)) starts.push(end.index + end[0].length);
  return starts;
}

function lineIndex(starts: readonly number[], offset: number): number {
  let low = 0;
  let high = starts.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if ((starts[middle] ?? 0) <= offset) low = middle;
    else high = middle - 1;
  }
  return low;
}

function columnsBetween(text: string, start: number, end: number, hasSurrogates: boolean): number {
  // Editors neither show nor count the byte order mark.
  const from = start === 0 && end > 0 && text.startsWith(BYTE_ORDER_MARK) ? 1 : start;
  if (!hasSurrogates) return end - from;
  let columns = 0;
  for (let offset = from; offset < end; columns += 1) offset += (text.codePointAt(offset) ?? 0) > 0xffff ? 2 : 1;
  return columns;
}
