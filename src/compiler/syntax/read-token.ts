// Converts words and strings to syntax nodes, and reports common mistakes in them, such as missing quotes.
//
// `zk1` becomes `{ kind: "word", text: "zk1", span }`. `reader.report` adds an error that leaves the enclosing node incomplete,
// whereas `reader.correct` adds one after which parsing continues as if the text were right.
import { scanWord } from "../../../grammar/scan.ts";
import * as t from "../../../grammar/tokens.ts";
import { endOf, isOf, type Token, type TokenType } from "../../../grammar/tokens.ts";
import { partOf, spanText, type Span } from "../text/source.ts";
import { joinAmount, sumOfDurations, withoutDigitGroups, withoutNoun } from "./amounts.ts";
import { placeholder } from "./repairs/scan.ts";
import { demoteKeyword } from "./keywords.ts";
import * as problems from "./problem.ts";
import { replace, type Reader } from "./reader.ts";
import { decodeString } from "./strings.ts";
import type { StringSyntax, WordSyntax } from "./syntax.ts";

/** Skips unmatched closing brackets on the word's line. A word that touches one, as in `1..3]`, is marked as an error. */
export function readWord(reader: Reader, token: Token): WordSyntax {
  // An earlier pass, in repairs/, replaces a mistake that it has reported with such a word.
  if (token.payload === placeholder) return invalidWord(reader.spanOf(token));
  // A keyword in this position, such as `group` in `node group`, is an ordinary word.
  demoteKeyword(token);
  // A ZooKeeper URL can contain commas, so in `[zk://a/b, zk://c/d]`, the first token includes the list's comma.
  const text = reader.consumedComma() ? token.image.slice(0, -1) : token.image;
  const word = { kind: "word", text, span: reader.since(token) } as const;
  const isOpen = text.includes("[") && text.lastIndexOf("[") > text.lastIndexOf("]");
  if (isOpen) reader.missing("`]`", word);
  const isClosed = reader.isNext(t.RightBracket) && endOf(token) === reader.peek(1).startOffset;
  const hasSkipped = reader.skipUnmatched("line");
  return (hasSkipped && isClosed) || isOpen ? { ...word, hasError: true } : word;
}

/** A name or key, which may be quoted by mistake. */
export function readName(reader: Reader, token: Token, what: "name" | "key"): WordSyntax {
  if (!isOf(token, t.Text)) return readWord(reader, token);
  const span = reader.spanOf(token);
  const text = token.image.slice(1, -1);
  const candidate = what === "name" ? text.trim().replace(/\s+/g, "-") : text;
  // The key of a resource can end with a role, as in `cpus(db)`, which is valid although it isn't one word.
  const isValid = what === "key" ? isWord(candidate.replace(/\([\w.*-]+\)$/, "")) : isWord(candidate);
  const replacement = isValid ? candidate : undefined;
  const fix = replace(span, replacement, { safe: replacement === text && isPlainName(text) });
  reader.correct(span, problems.quoted(what, token.image, replacement), fix);
  const word = { kind: "word", text, span: partOf(span, 1, token.image.length - 1) } as const;
  return isWord(text) ? word : { ...word, hasError: true };
}

/** Without its quotes, other text could be a pattern, a comment, or a keyword inside a declaration. */
function isPlainName(text: string): boolean {
  const [token] = t.tokenize(text).tokens;
  return /^\w[\w.-]*$/.test(text) && !isOf(token, t.Clause) && !isOf(token, t.Modifier);
}

function isWord(text: string): boolean {
  return scanWord(text, 0) === text.length;
}

/** A node, pattern or group in a selector. `zk1:2181` is an error. */
export function readSelectorTerm(reader: Reader, token: Token): WordSyntax {
  const term = readName(reader, token, "name");
  if (!skipJoined(reader, [t.Colon, t.Comma])) return term;
  reader.misplaced(reader.since(token), "selector");
  return { ...term, hasError: true };
}

/** An unquoted address, which may have a port by mistake. */
export function readAddress(reader: Reader, token: Token): WordSyntax {
  const word = readWord(reader, token);
  if (!skipJoined(reader, [t.Colon])) return word;
  const span = reader.since(token);
  const [, host, port] = /^([^:]*)(:[0-9]*)$/.exec(spanText(span)) ?? [];
  if (host === undefined || port === undefined) {
    reportUnquoted(reader, [span]);
    return invalidWord(span);
  }
  const portSpan = { ...span, start: word.span.end };
  const fix = { title: "Remove the port", edits: [{ span: portSpan, text: "" }] };
  reader.report(portSpan, problems.addressPort(spanText(span), port), fix);
  return word;
}

/** A word as a value, together with the tokens that were meant to be part of it: `zk1:2181`, `30 secs`. */
export function readWordValue(reader: Reader, token: Token): WordSyntax {
  const isAssigned = reader.isNext(t.Equals, -1);
  const separators = isAssigned ? [t.Colon, t.Comma] : [t.Colon];
  const word = readWord(reader, token);
  if (skipJoined(reader, separators)) {
    const span = reader.since(token);
    const bracket = reader.innermost();
    if (bracket?.closer === "]") bracket.unquoted.push(span);
    else reportUnquoted(reader, [span]);
    return invalidWord(span);
  }
  const unit = reader.peek(1);
  const amount = isLooseWord(reader) ? joinAmount(token.image, unit.image) : undefined;
  if (amount === undefined) return isAssigned ? withFurtherWords(reader, token, word) : word;
  reader.read();
  const span = reader.since(token);
  reader.report(
    span,
    problems.splitAmount(`${token.image} ${unit.image}`, amount),
    replace(span, amount, { safe: true }),
  );
  return invalidWord(span);
}

/** Whether the next token is a word on the same line that starts no setting or section. */
function isLooseWord(reader: Reader): boolean {
  const isKey = [t.Separator, t.LeftBrace, t.LeftParenthesis].some((type) => reader.isNext(type, 2));
  return reader.isNext(t.Bare) && reader.sameLine() && !isKey;
}

/** `1m 30s` or `a.service b.service`. After two spaces, a word is more likely a key that lacks its value. */
function withFurtherWords(reader: Reader, first: Token, word: WordSyntax): WordSyntax {
  const continues = (): boolean => isLooseWord(reader) && reader.peek(1).startOffset === endOf(reader.peek(0)) + 1;
  if (!continues() || word.hasError === true) return word;
  while (continues()) reader.read();
  const span = reader.since(first);
  // The fix is one value for `1m 30s`, for `10 000`, or for `8 cores`. Other words have none.
  const joined = sumOfDurations(spanText(span)) ?? withoutDigitGroups(spanText(span)) ?? withoutNoun(spanText(span));
  reader.report(span, problems.severalWords(joined), replace(span, joined));
  return invalidWord(span);
}

function invalidWord(span: Span): WordSyntax {
  return { kind: "word", text: spanText(span), span, hasError: true };
}

/** Skips the rest of `zk1:2181,zk2:2181/mesos` after its first word. Returns whether anything was skipped. */
function skipJoined(reader: Reader, separators: readonly TokenType[]): boolean {
  if (!reader.isNext(t.Colon)) return false;
  let length = 0;
  for (let at = 1; endOf(reader.peek(at - 1)) === reader.peek(at).startOffset; at += 1) {
    if (reader.isNext(t.Word, at)) {
      if (reader.isNext(t.Equals, at + 1)) break;
      length = at;
    } else if (!separators.includes(reader.peek(at).tokenType)) break;
  }
  for (let skipped = 0; skipped < length; skipped += 1) reader.read();
  return length > 0;
}

/** Reports values that must be quoted, all in one diagnostic. */
export function reportUnquoted(reader: Reader, values: readonly Span[]): void {
  const [first] = values;
  if (first === undefined) return;
  const edits = values.map((span) => ({ span, text: `"${spanText(span)}"` }));
  const title = values.length > 1 ? "Put each in quotes" : "Put it in quotes";
  reader.report(first, problems.unquoted(spanText(first), values.length), { title, edits });
}

const unterminatedStrings = [t.UnterminatedString, t.UnterminatedMultilineString, t.BrokenString];

export function readString(reader: Reader, token: Token): StringSyntax {
  const span = reader.spanOf(token);
  if (isOf(token, t.OtherQuoted)) {
    const replacement = `"${token.image.slice(1, -1).replace(/[\\"]/g, "\\$&")}"`;
    // Languages differ in what `$` and `\` mean in single quotes, and backticks may be meant to run a command.
    const isPlain = !/[$\\`]/.test(token.image);
    // In `'it''s'` and `it's Bob's`, the quotes don't enclose the value.
    const neighbors = span.source.text.charAt(span.start - 1) + span.source.text.charAt(span.end);
    const safe = isPlain && /^[\s=:,;()[\]{}]*$/.test(neighbors);
    reader.report(span, problems.otherQuotes(token.image, replacement), replace(span, replacement, { safe }));
    return decodeString(span, "closed").syntax;
  }
  const { syntax, diagnostics } = decodeString(span, unterminatedStrings.includes(token.tokenType) ? "open" : "closed");
  reader.problems.push(...diagnostics);
  return syntax;
}
