// Splits a variable with several values, such as the list of servers, as an image's scripts do.
import type { ImageList, ValueForm } from "../../../compiler/targets/target.ts";
import { unknownMarker } from "../syntax/shell-words.ts";
import { join, matchAll, replaceAll, slice, type Traced } from "../syntax/traced.ts";

export interface ListItem {
  /** Without its number. */
  readonly value: Traced;
  /** Undefined unless the item states it, as in `zk1:2888:3888::10`. */
  readonly number: string | undefined;
}

/** Has the values of all lines, even if the image reads only the first. */
export function splitList(list: Traced, { separators, numberAfter, firstLineOnly }: ImageList): readonly ListItem[] {
  // The shell splits at tabs wherever it splits at spaces.
  const characters = separators.replace(" ", " \t\n") + (firstLineOnly === true ? "\n" : "");
  return Array.from(matchAll(list, new RegExp(`[^${characters}]+`, "g")), ([item]) => {
    // An IPv6 address can have the same separator.
    const at = numberAfter === undefined ? -1 : item.text.lastIndexOf(numberAfter);
    if (at <= item.text.lastIndexOf("]")) return { value: item, number: undefined };
    return { value: slice(item, 0, at), number: item.text.slice(at + (numberAfter ?? "").length) };
  });
}

export function hasForm(value: string, { pattern }: ValueForm): boolean {
  return new RegExp(`^(?:${pattern})$`, "i").test(value);
}

export function isValidNumber(number: string, { numbers = { pattern: "\\d+", means: "" } }: ImageList): boolean {
  return hasForm(number, numbers);
}

/** The part of the variable that the image reads. */
export function readPart(list: Traced, { firstLineOnly }: ImageList): Traced {
  const end = firstLineOnly === true ? list.text.indexOf("\n") : -1;
  return end < 0 ? list : slice(list, 0, end);
}

/** `server.1=zk1:2888:3888` and `server.2=zk2:2888:3888` for `zk1:2888:3888;zk2:2888:3888`. */
export function linesOf(list: Traced, syntax: ImageList): Traced {
  const { line = "{value}", ignoresSingleValue } = syntax;
  const items = splitList(readPart(list, syntax), syntax);
  // An unknown value can stand for several.
  if (ignoresSingleValue === true && items.length === 1 && !list.text.includes(unknownMarker)) return { text: "" };
  const lines = items.map(({ value, number }, index) =>
    replaceAll({ text: line.replace("{number}", () => number ?? String(index + 1)) }, /\{value\}/g, () => value),
  );
  return join(lines, "\n");
}
