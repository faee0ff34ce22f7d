// Converts between offsets and LSP positions. Both count UTF-16 code units, which every editor supports.
import type { Position, Range } from "vscode-languageserver";
import { lineAt, lineStart, position } from "../../compiler/text/line-column.ts";
import type { Source, Span } from "../../compiler/text/source.ts";

/** Offsets outside the text are clamped. */
export function positionOf(source: Source, offset: number): Position {
  const { line } = position(source, offset);
  return { line: line - 1, character: Math.max(0, Math.min(offset, source.text.length) - lineStart(source, line)) };
}

/** Positions after the end of a line are clamped to it. */
export function offsetOf(source: Source, { line, character }: Position): number {
  return lineStart(source, line + 1) + Math.max(0, Math.min(character, lineAt(source, line + 1).length));
}

export function rangeOf({ source, start, end }: Span): Range {
  return { start: positionOf(source, start), end: positionOf(source, end) };
}

export function spanOf(source: Source, { start, end }: Range): Span {
  const [first, last] = [offsetOf(source, start), offsetOf(source, end)];
  return { source, start: Math.min(first, last), end: Math.max(first, last) };
}
