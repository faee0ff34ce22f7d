// The gap between two pieces: a new row with its indentation, or spaces.
import type { Piece } from "./pieces.ts";

export type Gap =
  | { readonly kind: "row"; readonly indentation: number; readonly hasBlankLine: boolean }
  | { readonly kind: "blanks"; readonly width: number };

/** The pieces of a file and the gaps between them. */
export interface Layout {
  readonly pieces: readonly Piece[];
  /** Before each piece. */
  readonly gaps: readonly Gap[];
  /** After each piece: a comma or nothing. Formatting adds and removes trailing commas. */
  readonly commas: readonly string[];
}

export const maxLineWidth = 120;
export const indentStep = 2;
/** The indentation of wrapped rows, which differs from that of a block. */
export const continuationStep = 4;
/** Between settings on one row, and before a comment at its end. */
export const wideGap = 2;

/** The width of the first line of a text, in characters. */
export function widthOf(text: string): number {
  if (/[\r\n]/.test(text)) return widthOf(text.slice(0, text.search(/[\r\n]/)).trimEnd());
  return /^[ -~]*$/.test(text) ? text.length : [...text].length;
}

/** The default number of spaces between two pieces on a row. */
export function blanksBetween(before: Piece, after: Piece): number {
  if (after.kind === "line-comment") return wideGap;
  if (before.text === "[" || before.text === "(" || after.text === "]" || after.text === ")") return 0;
  if (before.text === "{" && after.text === "}") return 0;
  if (before.kind !== "token" || (after.text !== ":" && after.text !== "(")) return 1;
  // Without a space, the colon or parenthesis would become part of a URL or IPv6 address.
  return isBareWith(":", before) ? 1 : 0;
}

/** The comma after a token. Without a space, it would become part of a URL. */
export function commaInRow(token: Piece): string {
  return isBareWith("://", token) ? " ," : ",";
}

function isBareWith(sign: string, { text }: Piece): boolean {
  return !text.startsWith('"') && text.includes(sign);
}
