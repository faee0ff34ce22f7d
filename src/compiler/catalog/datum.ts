// An untyped value from a cluster file, with variables, interpolations and `secret(…)` resolved.
import type { Secret } from "../../support/secret.ts";
import { partOf, spanText, type Span } from "../text/source.ts";
import { maskPasswords } from "../../support/plain-passwords.ts";

interface Scalar<Kind, Content> {
  readonly kind: Kind;
  readonly text: Content;
  readonly span: Span;
  /** The parts of the text that are passwords because of their source, such as `${db_password}`. */
  readonly passwords?: readonly string[];
}

export type Datum =
  /** A bare word, verbatim. */
  | Scalar<"word", string>
  /** A quoted string with escapes and interpolations resolved. */
  | Scalar<"string", string>
  /** A resolved `secret("…")`. The span covers the call. `file` is the path, if the secret is a whole file. */
  | (Scalar<"secret", Secret> & { readonly file?: string | undefined })
  /** `file("…")`, resolved to the file's contents. */
  | (Scalar<"file", string> & { readonly file?: string })
  | {
      readonly kind: "list";
      readonly items: readonly Datum[];
      readonly span: Span;
      /** If `items` includes the items of other lists, as in `[$common, a]`: the items as written, for free-form JSON. */
      readonly nested?: readonly Datum[];
      /** For a node's label in `"${node.tags}"`: the items with commas, for settings that take no list. */
      readonly joined?: string;
    }
  | { readonly kind: "map"; readonly entries: readonly DatumEntry[]; readonly span: Span };

export type DatumKey = Pick<DatumEntry, "key" | "keySpan">;

export interface DatumEntry {
  readonly key: string;
  readonly keySpan: Span;
  readonly value: Datum;
}

export function plainText(datum: Datum): string | undefined {
  return datum.kind === "word" || datum.kind === "string" ? datum.text : undefined;
}

/** Formats a datum for messages. Truncates long values and redacts secrets. */
export function showDatum(datum: Datum): string {
  switch (datum.kind) {
    case "word":
      return `\`${shorten(maskPasswords(datum.text))}\``;
    case "string":
      return `\`${shorten(JSON.stringify(maskPasswords(datum.text)))}\``;
    case "secret":
      return "a secret";
    case "file":
      return "the contents of a file";
    case "list":
      return datum.items.length === 0 ? "an empty list" : "a list";
    case "map":
      return datum.entries.length === 0 ? "an empty map" : "a map";
  }
}

function shorten(text: string): string {
  const characters = [...text.slice(0, 200)];
  return characters.length > 40 ? `${characters.slice(0, 39).join("")}…` : text;
}

/**
 * The span of `text.slice(start, end)` in a word or string, so that a diagnostic can point at part of a value.
 * Falls back to the whole datum if the source differs from the value because of escapes or interpolations.
 */
export function partSpan(datum: Datum, start: number, end: number): Span {
  return spanIn(datum, offsetOfText(datum), start, end);
}

function offsetOfText(datum: Datum): number {
  const text = plainText(datum);
  return text === undefined ? -1 : spanText(datum.span).indexOf(text);
}

function spanIn({ span }: Datum, offset: number, start: number, end: number): Span {
  return offset < 0 || start >= end ? span : partOf(span, offset + start, offset + end);
}

/** Splits a word or string at a separator, and trims the parts. */
export function splitDatum(datum: Datum, separator: string): readonly (Datum & { readonly text: string })[] {
  const kind = datum.kind === "string" ? "string" : "word";
  const offset = offsetOfText(datum);
  let start = 0;
  return (plainText(datum) ?? "").split(separator).map((part) => {
    const text = part.trim();
    const begin = start + part.indexOf(text);
    start += part.length + separator.length;
    return { kind, text, span: spanIn(datum, offset, begin, begin + Math.max(text.length, 1)) };
  });
}
