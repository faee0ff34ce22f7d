// Recognizes text that an ordinary syntax error would misdescribe: merge conflicts, look-alike characters and passwords.
import {
  Bare,
  BrokenString,
  Closer,
  Colon,
  Comma,
  endOf,
  isOf,
  Junk,
  Text,
  tokenize,
  UnterminatedString,
  type Token,
} from "../../../grammar/tokens.ts";
import { diagnose, type Diagnostic } from "../diagnostics/code.ts";
import { groupBy } from "../../support/group-by.ts";
import { conflictMarker } from "../text/decode.ts";
import { position } from "../text/line-column.ts";
import { nonAscii, withoutLookAlikes } from "../text/look-alikes.ts";
import type { Source, Span } from "../text/source.ts";
import { syntaxError } from "./codes.ts";
import * as problems from "./problem.ts";

/** The conflict markers outside comments and strings. */
export function conflictMarkers(source: Source): readonly Diagnostic[] {
  const markers = [...source.text.matchAll(conflictMarker)];
  if (markers.length === 0) return [];
  const code = tokenize(source.text).tokens.filter((token) => !isOf(token, Text));
  const starts = new Set(code.map(({ startOffset }) => startOffset));
  return markers
    .filter(({ index }) => starts.has(index))
    .map(({ index, 0: line }) =>
      diagnose(syntaxError, { source, start: index, end: index + line.length }, problems.conflict(line)),
    );
}

export interface RepairedText {
  /** Has the same offsets as the source. Parsing it avoids follow-on errors. */
  readonly text: string;
  readonly diagnostics: readonly Diagnostic[];
}

/** Replaces the look-alike characters in the syntax, and reports them once per line. Undefined if there are none. */
export function repairLookAlikes(source: Source, tokens: readonly Token[]): RepairedText | undefined {
  if (!nonAscii.test(source.text)) return undefined;
  const edits = tokens.flatMap((token) => {
    const span = lookAlikesIn(source, token);
    return span === undefined ? [] : [{ span, text: withoutLookAlikes(source.text.slice(span.start, span.end)) }];
  });
  if (edits.length === 0) return undefined;
  const pieces = edits.map(
    ({ span, text }, index) => source.text.slice(edits[index - 1]?.span.end ?? 0, span.start) + text,
  );
  const byLine = groupBy(edits, ({ span }) => position(source, span.start).line);
  const diagnostics = [...byLine.values()].map((own) => {
    const [{ span, text }] = own;
    // A dash, for example, may have replaced one hyphen or two.
    const safe = own.every((edit) => /^ +$/.test(edit.text) || (edit.text === '"' && endsString(edit.span)));
    const fix = { title: "Use ASCII characters", edits: own, safe };
    return diagnose(syntaxError, span, problems.lookAlike(source.text.charAt(span.start), text), { fix });
  });
  return { text: pieces.join("") + source.text.slice(edits.at(-1)?.span.end), diagnostics };
}

/** Whether a typographic quote evidently closes a string, unlike those in `"a “b” c` and `19” rack`. */
function endsString({ source, start, end }: Span): boolean {
  const before = source.text.slice(source.text.lastIndexOf("\n", start) + 1, start);
  const isInString = before.split('"').length % 2 === 0;
  return isInString && /^(?:[\t ]*(?:[\n\r,;)\]}]|$)|[\t ]+(?:#|\/\/|[\w.]+ *=))/.test(source.text.slice(end));
}

/** A token that consists of look-alikes, or the typographic quote that was meant to close a string. */
function lookAlikesIn(source: Source, token: Token): Span | undefined {
  const { image, startOffset } = token;
  if (isOf(token, Junk)) {
    const isLookAlike = nonAscii.test(image.charAt(0)) && !nonAscii.test(withoutLookAlikes(image));
    return isLookAlike ? { source, start: startOffset, end: endOf(token) } : undefined;
  }
  if (!isOf(token, UnterminatedString) && !isOf(token, BrokenString)) return undefined;
  const [line = ""] = image.split(/[\n\r]/, 1);
  const at = line.search(/[\u201c\u201d\uff02]/);
  return at < 0 ? undefined : { source, start: startOffset + at, end: startOffset + at + 1 };
}

/** Turns the tokens after the colon of an unquoted `user:password@host` into one word, so that none becomes a key. */
export function joinCredentials(tokens: readonly Token[]): readonly Token[] {
  const joined: Token[] = [];
  /** The index in `joined` of the first colon since the last whitespace or string. */
  let colon: number | undefined;
  let isInHost = false;
  for (const token of tokens) {
    const last = joined.at(-1);
    const endsHost = isInHost && (isOf(token, Closer) || isOf(token, Comma));
    if (last === undefined || endOf(last) < token.startOffset || isOf(token, Text) || endsHost) {
      colon = undefined;
      isInHost = false;
    }
    isInHost ||= colon !== undefined && isOf(token, Junk) && token.image.includes("@");
    if (colon !== undefined && isInHost) joined.push(asWord(joined.splice(colon + 1), token));
    else {
      if (isOf(token, Colon)) colon ??= joined.length;
      joined.push(token);
    }
  }
  return joined;
}

function asWord(before: readonly Token[], last: Token): Token {
  const image = before.reduce((text, part) => text + part.image, "") + last.image;
  return { ...(before[0] ?? last), image, tokenType: Bare, tokenTypeIdx: Bare.tokenTypeIdx ?? 0 };
}

/** Masks `user:password@host` on the line of a syntax error, and replaces an error that would quote it. */
export function withoutPassword(diagnostic: Diagnostic): Diagnostic {
  const { source, start, end } = diagnostic.span;
  const from = Math.max(source.text.lastIndexOf("\n", start - 1) + 1, start - maxDistance);
  const [line = ""] = source.text.slice(from, start + maxDistance).split("\n", 1);
  const passwords = [...line.matchAll(/(?<=\w:)(?!\/\/|")\S+(?=@)/g)].map(({ index, 0: text }) => ({
    source,
    start: from + index,
    end: from + index + text.length,
  }));
  if (passwords.length === 0) return diagnostic;
  const isAffected = passwords.some((password) => start <= password.end && password.start <= end + 1);
  // An error in an interpolation is inside quotes already.
  if (!isAffected || source.text.startsWith("${", start)) return { ...diagnostic, redact: passwords };
  return diagnose(syntaxError, diagnostic.span, problems.unquotedCredentials, { redact: passwords });
}

/** How many characters around an error are searched for a password. Snippets show fewer. */
const maxDistance = 500;
