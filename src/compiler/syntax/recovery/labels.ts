// Recovers from errors in the terms that select nodes by label, such as `on rack = a`.
import * as t from "../../../../grammar/tokens.ts";
import { isOf, type Token } from "../../../../grammar/tokens.ts";
import { cover, spanText } from "../../text/source.ts";
import * as problems from "../problem.ts";
import type { Reader } from "../reader.ts";
import { selectorSetting, type WordSyntax } from "../syntax.ts";
import type { Parts } from "../tree.ts";

/** The key of a setting, if it is the `observers` of an ensemble. The rules nest as `ensemble`, `block` and `setting`. */
export function getSelectorKey({ WORD, first, parent }: Parts): Token | undefined {
  return WORD?.text === selectorSetting && parent?.parent?.ensemble !== undefined ? first : undefined;
}

/** Reports `node m1 at rack = a`. Only a client's `at` selects nodes. The rules nest as `node`, `addresses` and `address`. */
export function reportLabelAsAddress(reader: Reader, parts: Parts): void {
  const { NAME, equality, first, parent } = parts;
  if (NAME === undefined || equality === undefined || !isOf(parent?.parent?.first, t.Node)) return;
  const span = reader.since(first);
  reader.report(span, problems.labelAsAddress(spanText(span), parent?.from === undefined ? "at" : "from"));
  parts.NAME = { ...NAME, hasError: true };
}

/** Reports the term that starts at the next token, as in `on role = agent rack = a`. A comma would select more nodes, not fewer. */
export function reportSecondCondition(reader: Reader, terms: Parts["items"]): void {
  const hasValue = [t.Word, t.Text, t.LetReference].some((type) => reader.isNext(type, 3));
  const span = cover(reader.spanOf(reader.peek(1)), reader.spanOf(reader.peek(hasValue ? 3 : 2)));
  reader.report(span, problems.labelFilter(spanText(span), spanText(span)));
  // Otherwise, the linker would report the overlap of both terms too.
  terms.push({ ...(terms.pop() as WordSyntax), hasError: true });
}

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
  reader.report(reader.since(opener), problems.labelList(key, ["a", "b"]));
}

/**
 * Whether `KEY =` on a new line continues a selector. If the selector of an override is still empty, it is the next setting of the
 * block instead, unless the rest of an override follows its value.
 */
export function continuesWithLabel(reader: Reader): boolean {
  if (reader.innermost() === undefined || !reader.isNext(t.On, 0) || reader.isNext(t.Drop, -1)) return true;
  return [t.LeftBrace, t.Comma, t.Except].some((type) => reader.isNext(type, 4));
}
