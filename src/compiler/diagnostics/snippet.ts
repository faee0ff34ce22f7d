// The lines of source under a diagnostic, with carets and labels.
import { maskValues } from "../../support/json.ts";
import { memoize, memoizeLast } from "../../support/memoize.ts";
import { lineAt, lineStart, position } from "../text/line-column.ts";
import type { Source, Span, Range } from "../text/source.ts";
import { drawLine, type DrawnLine } from "./drawn-line.ts";
import { escapeControls } from "./escape-controls.ts";
import { maskPasswords } from "../../support/plain-passwords.ts";

export interface Pointer extends Pick<Mark, "kind" | "label"> {
  readonly span: Span;
}

/** A row of a snippet. `number` is set for lines of the source, `gap` where lines are omitted. */
export interface Row {
  readonly number: number | undefined;
  readonly gap?: true;
  readonly text: string;
}

interface Line extends Range {
  readonly number: number;
}

interface MarkedLine {
  readonly line: Line;
  readonly marks: Mark[];
}

/** The rows for pointers into one source. A span of several lines is underlined on the first one. */
export function snippetRows(source: Source, pointers: readonly Pointer[], paints: MarkColors): Row[] {
  const lines = new Map<number, MarkedLine>();
  for (const { kind, span, label } of pointers) {
    const { line: number } = position(source, span.start);
    const marked = lines.get(number) ?? { line: lineNumbered(source, number), marks: [] };
    const start = lineOffset(marked.line, span.start);
    marked.marks.push({ kind, label, start, end: Math.max(start, lineOffset(marked.line, span.end)) });
    lines.set(number, marked);
  }
  const shown = source.readBy === undefined ? source.text : withMarkedValues(source, pointers);
  let previous: number | undefined;
  return fillGaps(source, [...lines.values()]).flatMap(({ line, marks }): Row[] => {
    const drawn = drawLine(
      withoutPasswords(shown.slice(line.start, line.end)),
      { start: 0, end: line.end - line.start },
      marks,
    );
    const isGap = previous !== undefined && line.number > previous + 1;
    previous = line.number;
    return [
      ...(isGap ? [{ number: undefined, gap: true, text: "" } as const] : []),
      { number: line.number, text: drawn.text },
      ...(marks.length === 0 ? [] : markRows(drawn, marks, paints).map((text) => ({ number: undefined, text }))),
    ];
  });
}

/** A line can have a password that no diagnostic reports, such as in a file with syntax errors. All offsets stay the same. */
const withoutPasswords = memoizeLast((line: string) =>
  maskPasswords(line, "", (password) => "*".repeat(password.length)),
);

const maskedText = memoize(({ text }: Source) => maskValues(text));

/** A line of a data file can be the whole file, so only the values that the diagnostic is about are shown. */
function withMarkedValues(source: Source, pointers: readonly Pointer[]): string {
  let text = maskedText(source);
  for (const { span } of pointers)
    text = text.slice(0, span.start) + source.text.slice(span.start, span.end) + text.slice(span.end);
  return text;
}

/** Converts an offset in the source to one in the line. */
function lineOffset(line: Line, offset: number): number {
  return Math.max(line.start, Math.min(offset, line.end)) - line.start;
}

/** The range of a line, without its line ending or byte order mark. */
function lineNumbered(source: Source, number: number): Line {
  const start = lineStart(source, number);
  return { number, start, end: start + lineAt(source, number).length };
}

/** Sorts the lines. Where only one line would be omitted, shows it, because a gap takes the same space. */
function fillGaps(source: Source, lines: readonly MarkedLine[]): MarkedLine[] {
  return [...lines]
    .sort((left, right) => left.line.number - right.line.number)
    .flatMap((each, index, all) => {
      const next = all[index + 1]?.line.number;
      return next === each.line.number + 2 ? [each, { line: lineNumbered(source, next - 1), marks: [] }] : [each];
    });
}

/** A range to underline, in offsets or columns. Carets mark the problem, and dashes mark related spans. */
interface Mark extends Range {
  readonly kind: "caret" | "dash";
  readonly label: string | undefined;
}

type MarkColors = Readonly<Record<Mark["kind"], (text: string) => string>>;

/** The rows under a line. The label of the rightmost mark is next to it; the others are below, each on its own row. */
function markRows(line: DrawnLine, marks: readonly Mark[], paints: MarkColors): string[] {
  const drawn = marks
    .map((mark): Mark => {
      const start = line.column(mark.start);
      return { ...mark, start, end: Math.max(start + 1, line.columnAfter(mark.end)) };
    })
    .sort((left, right) => left.start - right.start || left.end - right.end);
  const width = Math.max(...drawn.map((mark) => mark.end));
  const labeled = drawn.filter((mark) => mark.label !== undefined);
  const last = labeled.at(-1);
  const inline = last !== undefined && last.start === drawn.at(-1)?.start ? last : undefined;
  const below = labeled.filter((mark) => mark !== inline);
  const label = inline === undefined ? "" : ` ${paints[inline.kind](escapeControls(inline.label ?? ""))}`;
  return [underline(drawn, width, paints) + label, ...labelRows(below, paints)];
}

function underline(marks: readonly Mark[], width: number, paints: MarkColors): string {
  const at = (column: number): Mark["kind"] | "blank" => {
    const here = marks.filter((mark) => mark.start <= column && column < mark.end);
    if (here.length === 0) return "blank";
    return here.some((mark) => mark.kind === "caret") ? "caret" : "dash";
  };
  let row = "";
  for (let column = 0; column < width;) {
    const kind = at(column);
    let end = column + 1;
    while (end < width && at(end) === kind) end++;
    const length = end - column;
    row += kind === "blank" ? " ".repeat(length) : paints[kind]((kind === "caret" ? "^" : "-").repeat(length));
    column = end;
  }
  return row;
}

function labelRows(marks: readonly Mark[], paints: MarkColors): string[] {
  const rows = marks.length > 0 ? [stems(marks, paints)] : [];
  for (const [index, mark] of [...marks.entries()].reverse()) {
    const others = marks.slice(0, index).filter((other) => other.start < mark.start);
    const before = stems(others, paints);
    const indent = " ".repeat(mark.start - (others.at(-1)?.start ?? -1) - 1);
    rows.push(before + indent + paints[mark.kind](escapeControls(mark.label ?? "")));
  }
  return rows;
}

/** `│` under each mark's start. */
function stems(marks: readonly Mark[], paints: MarkColors): string {
  let row = "";
  let column = 0;
  for (const mark of marks) {
    if (mark.start < column) continue;
    row += " ".repeat(mark.start - column) + paints[mark.kind]("│");
    column = mark.start + 1;
  }
  return row;
}
