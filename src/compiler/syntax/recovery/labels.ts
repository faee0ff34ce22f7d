// Recovers from errors in the terms that select nodes by label, such as `on rack = a`.
import * as t from "../../../../grammar/tokens.ts";
import type { Token } from "../../../../grammar/tokens.ts";
import * as problems from "../problem.ts";
import type { Reader } from "../reader.ts";

/** After `on rack =`, a declaration or a setting on the next line means that the value is missing. */
export function startsLabelValue(reader: Reader): boolean {
  return !reader.startsDeclaration() && (reader.sameLine() || !reader.isNext(t.Equals, 2));
}

export function reportMissingLabelValue(reader: Reader, equals: Token): void {
  if (!reader.isNext(t.LeftBracket) || !reader.sameLine()) return reader.missing("the value of a label", equals);
  const key = reader.peek(-1).image;
  const opener = reader.read();
  while (reader.sameLine() && [t.Word, t.Text, t.Comma].some((type) => reader.isNext(type))) reader.read();
  if (reader.isNext(t.RightBracket)) reader.read();
  reader.report(reader.since(opener), problems.labelList(key));
}

/**
 * Whether `KEY =` on a new line continues a selector. If the selector of an override is still empty, it is the next setting of the
 * block instead, unless the rest of an override follows its value.
 */
export function continuesWithLabel(reader: Reader): boolean {
  if (reader.innermost() === undefined || !reader.isNext(t.On, 0) || reader.isNext(t.Drop, -1)) return true;
  return [t.LeftBrace, t.Comma, t.Except].some((type) => reader.isNext(type, 4));
}
