// Measures and fits text without a browser. The estimates are for DejaVu Sans, which is wider than most fonts.
import { wrapWords } from "../../support/wrap.ts";

/** Character widths as fractions of the font size. All other Latin characters are at most 0.64 wide. */
const widths: readonly (readonly [characters: string, width: number])[] = [
  [" ,.:;'|/\\·ijlIJ", 0.34],
  ['-–()[]!"frt', 0.5],
  ["&ABCDGHKNOQRUVXZw", 0.79],
  ["#+<=>^~%@—…mMW", 1],
];
const widthOf = new Map(widths.flatMap(([characters, width]) => [...characters].map((each) => [each, width] as const)));

export interface Font {
  readonly size: number;
  readonly weight?: "bold";
  readonly family?: "mono";
}

export function textWidth(text: string, font: Font): number {
  return [...text].reduce((sum, character) => sum + characterWidth(character, font), 0);
}

function characterWidth(character: string, { size, weight, family }: Font): number {
  const known = widthOf.get(character);
  const width = known === undefined && character > "\u{24f}" ? 1.1 : family === "mono" ? 0.61 : (known ?? 0.64);
  return width * size * (weight === "bold" ? 1.12 : 1);
}

/** Truncates the text with an ellipsis if it doesn't fit. */
export function fitText(text: string, width: number, font: Font): string {
  let [used, end, short] = [0, 0, 0];
  const space = width - characterWidth("…", font);
  for (const character of text) {
    used += characterWidth(character, font);
    if (used > width) return `${text.slice(0, short).trimEnd()}…`;
    end += character.length;
    if (used <= space) short = end;
  }
  return text;
}

/** Wraps the text into at most `maxLines` lines, and truncates the last one if necessary. */
export function wrapText(text: string, width: number, font: Font, maxLines = 3): readonly string[] {
  const lines = wrapWords(text, (line) => textWidth(line, font) <= width);
  const rest = lines.slice(maxLines - 1).join(" ");
  return [...lines.slice(0, maxLines - 1), ...(rest === "" ? [] : [rest])].map((line) => fitText(line, width, font));
}
