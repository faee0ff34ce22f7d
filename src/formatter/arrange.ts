// Decides where lines break, and how each line is indented.
// A line is a line of the source, and a row is a line of the formatted text. Pieces are identified by their index.
import { findAllows } from "../compiler/syntax/allows.ts";
import type { FileSyntax } from "../compiler/syntax/syntax.ts";
import {
  blanksBetween,
  commaInRow,
  continuationStep,
  indentStep,
  maxLineWidth,
  wideGap,
  widthOf,
  type Gap,
  type Layout,
} from "./gaps.ts";
import { piecesOf, type Piece } from "./pieces.ts";
import { itemsOf, type Group, type Item } from "./structure.ts";

/** The layout before alignment, and the items in it. */
export interface Arrangement extends Layout {
  readonly items: readonly Item[];
}

/** The file as the user wrote it. */
interface Original {
  readonly text: string;
  readonly pieces: readonly Piece[];
  /** The lines that `allow` comments apply to. No piece may leave or join one, or the comment would apply to different code. */
  readonly pinnedLines: ReadonlySet<number>;
}

/** The layout while it is being decided. */
interface MutableLayout {
  /** Before each piece. */
  readonly gaps: Gap[];
  /** After each piece. */
  readonly commas: string[];
}

/** Running totals up to and including each piece, so that any range of pieces is measured in constant time. */
interface Totals {
  /** The width if all pieces are on one row. */
  readonly widths: readonly number[];
  /** The number of pieces that force a line break. */
  readonly forcedBreaks: readonly number[];
}

interface Context extends Original, MutableLayout, Totals {}

/**
 * Blocks and lists on several lines stay that way; those on one line stay on one line if they fit. Comments stay between the same
 * tokens, and on their own row if they had one.
 */
export function arrange(file: FileSyntax): Arrangement {
  const pieces = piecesOf(file);
  const items = itemsOf(file, pieces);
  const pinnedLines = new Set(findAllows(file).flatMap(({ targetLines }) => targetLines));
  const original: Original = { text: file.span.source.text, pieces, pinnedLines };
  // The file is treated as a block whose braces lie just outside its pieces.
  const root: Group = { kind: "block", open: -1, close: pieces.length, items };

  // 1. Put everything on one row.
  const layout = layOutFlat(pieces, root);
  // 2. Measure that row. This precedes step 3, which replaces the gaps and commas that are measured.
  const totals = measure(original, layout);
  // 3. Break the row, from the outside in, because the indentation of a group decides whether its items fit.
  breakGroup({ ...original, ...layout, ...totals }, root, 0);

  return { pieces, gaps: layout.gaps, commas: layout.commas, items };
}

const closingBrackets: readonly string[] = ["]", "}", ")"];

function layOutFlat(pieces: readonly Piece[], root: Group): MutableLayout {
  const commas = pieces.map((piece, index): string => {
    const isTrailing = closingBrackets.includes(pieces[index + 1]?.text ?? "");
    return piece.hasComma && !isTrailing ? commaInRow(piece) : "";
  });
  const gaps = pieces.map((piece, index): Gap => {
    const previous = pieces[index - 1];
    return { kind: "blanks", width: previous === undefined ? 0 : blanksBetween(previous, piece) };
  });
  for (const group of listGroups(root)) separateItems({ gaps, commas }, group);
  return { gaps, commas };
}

/** A group, and all groups inside it. */
function listGroups(group: Group): readonly Group[] {
  return [group, ...group.items.flatMap(({ groups }) => groups.flatMap(listGroups))];
}

/** On one row, a wide gap separates the items of a block, and a comma separates those of a list or a map. */
function separateItems({ gaps, commas }: MutableLayout, { kind, items }: Group): void {
  items.forEach(({ first, last }, position) => {
    if (kind !== "block") commas[last] = position < items.length - 1 ? "," : "";
    else if (position > 0) gaps[first] = { kind: "blanks", width: wideGap };
  });
}

function measure(original: Original, { gaps, commas }: MutableLayout): Totals {
  const widths: number[] = [];
  const forcedBreaks: number[] = [];
  let width = 0;
  let breakCount = 0;
  original.pieces.forEach((piece, index) => {
    width += countBlanks(gaps[index]) + widthOf(piece.text + (commas[index] ?? ""));
    const spansLines = piece.line < piece.lastLine;
    if (piece.kind === "line-comment" || spansLines || mustStartRow(original, index)) breakCount += 1;
    widths.push(width);
    forcedBreaks.push(breakCount);
  });
  return { widths, forcedBreaks };
}

/** Puts each item of a group on its own row, except for settings that share one. Doesn't move the brackets. */
function breakGroup(context: Context, { kind, open, close, items }: Group, indentation: number): void {
  const { gaps, commas } = context;
  let isFirstRow = true;
  const startRowInGroup = (index: number): void => {
    // Blank lines are kept between rows, but not at the start of a group.
    startRow(context, index, indentation, isFirstRow ? "drop blank line" : "keep blank line");
    isFirstRow = false;
  };
  /** The pieces between two items are comments. `end` is exclusive. */
  const placeComments = (start: number, end: number): void => {
    for (let index = start; index < end; index += 1) {
      if (startsLine(context, index)) startRowInGroup(index);
      else gaps[index] = { kind: "blanks", width: isComment(context, index - 1) ? 1 : wideGap };
    }
  };

  const sharingRow = findItemsSharingRow(context, items, indentation);
  let next = open + 1;
  for (const item of items) {
    placeComments(next, item.first);
    if (sharingRow.has(item)) gaps[item.first] = { kind: "blanks", width: wideGap };
    else startRowInGroup(item.first);
    // On several rows, the last item of a list or a map has a comma too.
    if (kind !== "block") commas[item.last] = ",";
    breakItem(context, item, indentation);
    next = item.last + 1;
  }
  placeComments(next, close);
}

/** The settings that stay on the row of the previous setting. Settings that shared a line stay together only if all of them fit. */
function findItemsSharingRow(context: Context, items: readonly Item[], indentation: number): ReadonlySet<Item> {
  const sharingRow = new Set<Item>();
  let start = 0;
  while (start < items.length) {
    let end = start + 1;
    while (canShareRow(context, items[end - 1], items[end])) end += 1;
    const run = items.slice(start, end);
    const width = measureFlat(context, run[0]?.first ?? 0, run.at(-1)?.last ?? 0);
    if (indentation + width <= maxLineWidth) for (const item of run.slice(1)) sharingRow.add(item);
    start = end;
  }
  return sharingRow;
}

function canShareRow(context: Context, previous: Item | undefined, item: Item | undefined): boolean {
  if (previous === undefined || item === undefined) return false;
  return isFlatSetting(context, previous) && isFlatSetting(context, item) && !startsLine(context, item.first);
}

/** Whether an item is a setting that needs no line break, apart from its width. */
function isFlatSetting(context: Context, { kind, first, last, groups }: Item): boolean {
  if (kind !== "setting" || hasForcedBreak(context, first + 1, last)) return false;
  return !groups.some((group) => mustBreak(context, group));
}

/** Adds the line breaks inside an item. */
function breakItem(context: Context, item: Item, indentation: number): void {
  const isTooWide =
    !isOnOnePinnedLine(context, item) && indentation + measureFlat(context, item.first, item.last) > maxLineWidth;
  const brokenGroups = chooseGroupsToBreak(context, item, isTooWide);
  for (const group of brokenGroups) {
    breakGroup(context, group, indentation + indentStep);
    startRow(context, group.close, indentation, "drop blank line");
  }
  keepForcedBreaks(context, item, indentation + continuationStep);
  // Wrapping comes last, because it measures from the start of each row, including the rows that forced breaks start.
  if (isTooWide) wrapNames(context, item, brokenGroups[0]?.open ?? item.last, indentation);
}

/** The groups that must be broken. If there are none and the item is too wide, all groups that aren't empty. */
function chooseGroupsToBreak(context: Context, { groups }: Item, isTooWide: boolean): readonly Group[] {
  const required = groups.filter((group) => mustBreak(context, group));
  if (required.length > 0 || !isTooWide) return required;
  return groups.filter((group) => !isEmpty(group));
}

/** Whether a group needs several rows, however short it is. */
function mustBreak(context: Context, group: Group): boolean {
  if (isWrittenOverLines(context, group)) return true;
  return group.items.some(({ groups }) => groups.some((inner) => mustBreak(context, inner)));
}

/** Any line break in a block counts. In a list or a map, only a forced break or one after the opening bracket does. */
function isWrittenOverLines(context: Context, group: Group): boolean {
  const { kind, open, close } = group;
  if (hasForcedBreak(context, open + 1, close)) return true;
  if (isEmpty(group)) return false;
  return kind === "block" ? context.pieces[open]?.line !== context.pieces[close]?.line : startsLine(context, open + 1);
}

/** A group with only a comment isn't empty. */
function isEmpty({ open, close }: Group): boolean {
  return close <= open + 1;
}

/** Keeps the line breaks that must stay in an item, outside its groups. */
function keepForcedBreaks(context: Context, { first, last, groups }: Item, indentation: number): void {
  for (let index = first + 1; index <= last; index += 1) {
    const enteredGroup = groups.find(({ open }) => open === index - 1);
    if (enteredGroup !== undefined) index = enteredGroup.close;
    else if (mustStartRow(context, index)) startRow(context, index, indentation, "drop blank line");
  }
}

/** Wraps a long list of names without brackets, such as a selector, after its commas. `last` is the last piece to consider. */
function wrapNames(context: Context, item: Item, last: number, indentation: number): void {
  const { gaps, commas } = context;
  let rowIndentation = indentation;
  let rowStart = item.first;
  let nameStart = item.first;
  for (let index = item.first; index <= last; index += 1) {
    const gap = gaps[index];
    if (index > item.first && gap?.kind === "row") {
      rowStart = index;
      nameStart = index;
      rowIndentation = gap.indentation;
    }
    // The commas inside a group aren't places to wrap, so skip to its end.
    const group = item.groups.find(({ open }) => open === index && open !== last);
    if (group !== undefined) index = group.close;

    const endsName = index >= last || commas[index] !== "";
    if (!endsName) continue;
    // Wrapping the first name of a row would gain nothing.
    const overflows = nameStart > rowStart && rowIndentation + measureFlat(context, rowStart, index) > maxLineWidth;
    if (overflows && !touchesPinnedLine(context, nameStart)) {
      rowIndentation = indentation + continuationStep;
      startRow(context, nameStart, rowIndentation, "drop blank line");
      rowStart = nameStart;
    }
    nameStart = index + 1;
  }
}

/** Starts a row with a piece, unless that would split a pinned line. */
function startRow(
  context: Context,
  index: number,
  indentation: number,
  blankLine: "keep blank line" | "drop blank line",
): void {
  const splitsPinnedLine = touchesPinnedLine(context, index) && !startsLine(context, index) && index > 0;
  if (splitsPinnedLine) return;
  const hasBlankLine = blankLine === "keep blank line" && followsBlankLine(context, index);
  context.gaps[index] = { kind: "row", indentation, hasBlankLine };
}

/** The width of the pieces from `first` to `last` on one row, without the blanks before the first. */
function measureFlat({ widths, gaps }: Context, first: number, last: number): number {
  return (widths[last] ?? 0) - (widths[first - 1] ?? 0) - countBlanks(gaps[first]);
}

function countBlanks(gap: Gap | undefined): number {
  return gap?.kind === "blanks" ? gap.width : 0;
}

/** Whether a piece from `first` to `last` forces a line break. */
function hasForcedBreak({ forcedBreaks }: Totals, first: number, last: number): boolean {
  return (forcedBreaks[last] ?? 0) > (forcedBreaks[first - 1] ?? 0);
}

/** Whether the line break before a piece must stay, however short the line is. */
function mustStartRow(original: Original, index: number): boolean {
  if (!startsLine(original, index)) return false;
  return isComment(original, index) || isComment(original, index - 1) || touchesPinnedLine(original, index);
}

/** Whether a piece is the first on its line. */
function startsLine({ pieces }: Original, index: number): boolean {
  return (pieces[index - 1]?.lastLine ?? 0) < (pieces[index]?.line ?? 0);
}

function isComment({ pieces }: Original, index: number): boolean {
  const piece = pieces[index];
  return piece !== undefined && piece.kind !== "token";
}

/** Whether the gap before a piece starts or ends on a pinned line. */
function touchesPinnedLine({ pieces, pinnedLines }: Original, index: number): boolean {
  return pinnedLines.has(pieces[index - 1]?.lastLine ?? 0) || pinnedLines.has(pieces[index]?.line ?? 0);
}

function isOnOnePinnedLine({ pieces, pinnedLines }: Original, { first, last }: Item): boolean {
  const line = pieces[first]?.line;
  return line === pieces[last]?.lastLine && pinnedLines.has(line ?? 0);
}

/** Two line breaks with only whitespace between them. CRLF counts as one line break. */
const blankLinePattern = /(?:\r\n|\n|\r(?!\n))[^\S\r\n]*[\r\n]/;

function followsBlankLine({ text, pieces }: Original, index: number): boolean {
  return index > 0 && blankLinePattern.test(text.slice(pieces[index - 1]?.end ?? 0, pieces[index]?.start));
}
