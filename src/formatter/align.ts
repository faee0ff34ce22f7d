// Aligns `=`, `from`, `at`, `on`, opening braces and comments on adjacent rows.
import type { Arrangement } from "./arrange.ts";
import { continuationStep, wideGap, widthOf, type Layout } from "./gaps.ts";
import type { Piece } from "./pieces.ts";
import type { Item } from "./structure.ts";

interface Column {
  readonly kinds: readonly Item["kind"][];
  /** The tokens that start the column. */
  readonly signs: readonly string[];
}

/** From left to right. */
const columns: readonly Column[] = [
  { kinds: ["setting", "let", "group"], signs: ["="] },
  { kinds: ["node", "ensemble", "agents", "framework", "client"], signs: ["from", "at", "on"] },
  { kinds: ["node", "ensemble", "masters", "agents", "framework", "client", "section", "narrowing"], signs: ["{"] },
];

/** Widens gaps to align adjacent items of the same kind. Blank lines and multi-line items end a run; comments between rows don't. */
export function align(arrangement: Arrangement): Layout {
  const gaps = [...arrangement.gaps];
  const layout = { ...arrangement, gaps };

  function alignColumn(rows: readonly Row[], columnOf: (row: Row) => number | undefined, least: number): void {
    for (const run of runs(rows, (before, row) => columnOf(before) !== undefined && columnOf(row) !== undefined)) {
      const cells = run.flatMap((row) => {
        const column = columnOf(row);
        return column === undefined ? [] : [{ column, start: widthBefore(layout, row, column) }];
      });
      const start = Math.max(...cells.map((cell) => cell.start)) + least;
      for (const cell of cells) gaps[cell.column] = { kind: "blanks", width: start - cell.start };
    }
  }

  for (const neighbors of runs(rowsOf(arrangement), isNext)) {
    const codeRows = neighbors.filter(({ first, comment }) => first < comment);
    for (const alike of runs(codeRows, (before, row) => before.item?.kind === row.item?.kind)) {
      for (const column of columns) alignColumn(alike, ({ item }) => columnStart(arrangement.pieces, item, column), 1);
    }
    alignColumn(neighbors, (row) => commentOf(arrangement, row), wideGap);
  }
  return layout;
}

/** Splits a list wherever two adjacent values don't belong together. */
function runs<Value>(values: readonly Value[], belong: (before: Value, value: Value) => boolean): readonly Value[][] {
  const parts: Value[][] = [];
  let last: Value | undefined;
  for (const value of values) {
    if (last !== undefined && belong(last, value)) parts.at(-1)?.push(value);
    else parts.push([value]);
    last = value;
  }
  return parts;
}

function isNext(before: Row, row: Row): boolean {
  return before.end === row.first && before.indentation === row.indentation && !row.hasBlankLine;
}

/** The index of the comment at the end of a row, unless the item continues on the next row. */
function commentOf({ gaps }: Arrangement, { first, comment, end, indentation }: Row): number | undefined {
  const next = gaps[end];
  const continues = next?.kind === "row" && next.indentation === indentation + continuationStep;
  return first < comment && comment < end && !continues ? comment : undefined;
}

/** The index of the piece at which a column starts, or undefined if the item has no such column. */
function columnStart(pieces: readonly Piece[], item: Item | undefined, { kinds, signs }: Column): number | undefined {
  if (item === undefined || !kinds.includes(item.kind)) return undefined;
  for (let index = item.first + 1; index <= item.last; index += 1) {
    const piece = pieces[index];
    if (piece?.isWord === false && signs.includes(piece.text)) return index;
    index = item.groups.find(({ open }) => open === index)?.close ?? index;
  }
  return undefined;
}

/** Numbers are indexes of pieces. */
interface Row {
  readonly first: number;
  /** The first comment at the end of the row, or `end` if there is none. */
  readonly comment: number;
  /** The first piece of the next row. */
  readonly end: number;
  readonly indentation: number;
  readonly hasBlankLine: boolean;
  /** Undefined if the row contains several items, or part of one. */
  readonly item: Item | undefined;
}

/** All rows, except those with a multi-line string or comment. */
function rowsOf({ pieces, gaps, items }: Arrangement): readonly Row[] {
  const starting = new Map<number, Item[]>();
  for (const item of items.flatMap(allItems)) starting.set(item.first, [...(starting.get(item.first) ?? []), item]);
  const starts = gaps.flatMap((gap, index) => (gap.kind === "row" ? [index] : []));
  return starts.flatMap((first, number): Row[] => {
    const gap = gaps[first];
    const end = starts[number + 1] ?? pieces.length;
    const own = pieces.slice(first, end);
    if (gap?.kind !== "row" || own.some(({ line, lastLine }) => line < lastLine)) return [];
    const comment = first + 1 + own.findLastIndex(({ kind }) => kind === "token");
    const item = starting.get(first)?.find(({ last }) => last === comment - 1);
    const { indentation, hasBlankLine } = gap;
    return [{ first, comment, end, indentation, hasBlankLine, item }];
  });
}

function allItems(item: Item): readonly Item[] {
  return [item, ...item.groups.flatMap(({ items }) => items.flatMap(allItems))];
}

/** The width of a row up to a piece, without the indentation and the gap before the piece. */
function widthBefore({ pieces, gaps, commas }: Layout, { first }: Row, index: number): number {
  let width = 0;
  for (let at = first; at < index; at += 1) {
    const gap = gaps[at];
    width += at > first && gap?.kind === "blanks" ? gap.width : 0;
    width += widthOf(pieces[at]?.text ?? "") + (commas[at]?.length ?? 0);
  }
  return width;
}
