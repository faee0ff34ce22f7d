// Parses a source file, and limits the number of diagnostics for it.
//
// Every stage continues after a mistake, so that the rest of the file is still checked. For `let x = [1 2]`:
//
//     grammar/tokens.ts   splits the text into tokens                         `let`, `x`, `=`, `[`, `1`, `2`, `]`
//     repairs/            rewrites syntax from other languages, such as `:=`  nothing here
//     parser.ts           applies grammar/rules.ts, with reader.ts as state   the rules `let`, `value` and `list`
//     recovery/           continues after a mistake in a rule                 "expected `,` after `1`"
//     read-token.ts       converts words and strings to syntax nodes          the words `x`, `1` and `2`
//     tree.ts             builds the node for each rule                       a `let` whose value is a list
//
// A span is a range of the source, and a token's `image` is its text. A header is the part of a declaration before its block.
// problem.ts has the messages, and syntax.ts has the types of the tree.
import {
  endOf,
  Excess,
  isOf,
  Junk,
  maxTokens,
  tokenize,
  UnterminatedComment,
  UnterminatedMultilineString,
  type Token,
} from "../../../grammar/tokens.ts";
import { diagnose, type Diagnostic } from "../diagnostics/code.ts";
import { isUnmarkedUtf16 } from "../text/decode.ts";
import { position } from "../text/line-column.ts";
import { partOf, type Source, type Span } from "../text/source.ts";
import { syntaxError } from "./codes.ts";
import { findCutValues } from "./cut-values.ts";
import { repairTokens } from "./repairs/repair-tokens.ts";
import { MesosParser } from "./parser.ts";
import * as problems from "./problem.ts";
import type { CommentSyntax, FileSyntax } from "./syntax.ts";
import { conflictMarkers, joinCredentials, repairLookAlikes, withoutPassword } from "./foreign-text.ts";

let sharedParser: MesosParser | undefined;

/** The parser is shared, because constructing it is slow. */
function parser(): MesosParser {
  return (sharedParser ??= new MesosParser("skip-validations"));
}

/** The maximum number of diagnostics per code and source. */
export const maxDiagnostics = 100;
/** A file with more invalid characters than this isn't parsed. */
const maxInvalidCharacters = 8;

export interface ParsedFile {
  readonly file: FileSyntax;
  /** In source order, with at most one `syntax-error` per line, since others on the line usually follow from it. */
  readonly diagnostics: readonly Diagnostic[];
  /** False if an error, such as an unterminated comment, may affect more than the declaration that contains it. */
  readonly isContained: boolean;
}

/** Never throws. Input that can't be parsed is reported and omitted from the tree. */
export function parse(source: Source): ParsedFile {
  const span = { source, start: 0, end: source.text.length };
  const unparsed = (diagnostics: readonly Diagnostic[]): ParsedFile => {
    const file: FileSyntax = { kind: "file", declarations: [], comments: [], span, isIncomplete: true, hasError: true };
    return { file, diagnostics, isContained: false };
  };
  const invalid = invalidCharacters(source);
  const [firstInvalid] = invalid;
  if (firstInvalid !== undefined && (invalid.length > maxInvalidCharacters || source.text.includes("\0"))) {
    return unparsed([diagnose(syntaxError, firstInvalid, whyUnreadable(source.text))]);
  }
  // Both sides of a conflict together would only cause misleading errors.
  const markers = conflictMarkers(source);
  if (markers.length > 0) return unparsed(markers.slice(0, maxDiagnostics));
  const { tokens, comments, diagnostics, isCutOff } = readTokens(source, firstInvalid);
  const parsed = parser().parse("file", source, tokens, isCutOff);
  const all = [...diagnostics, ...parsed.diagnostics];
  const file: FileSyntax = {
    kind: "file",
    declarations: parsed.syntax,
    comments,
    span,
    ...(isCutOff ? { isIncomplete: true } : {}),
    ...(all.length > 0 ? { hasError: true } : {}),
  };
  const isContained = parsed.isComplete && !isCutOff && firstInvalid === undefined;
  return { file, diagnostics: sortAndLimit(source, all), isContained };
}

/** Parses a single value, for `-D name=value`. Never throws. */
export function parseValue(source: Source) {
  const { tokens, diagnostics, isCutOff } = readTokens(source, invalidCharacters(source)[0]);
  const parsed = parser().parse("flagValue", source, tokens, isCutOff);
  const all = [...diagnostics, ...parsed.diagnostics];
  const value = parsed.syntax;
  if (value === undefined && all.length === 0) {
    const span = { source, start: 0, end: Math.min(1, source.text.length) };
    all.push(diagnose(syntaxError, span, problems.expected("a value")));
  }
  return { value, diagnostics: sortAndLimit(source, all) };
}

/**
 * Returns the valid tokens and reports the others. `isCutOff` is true if the end of the source was not read: after an
 * unterminated comment or string, or if there are too many tokens, in which case none are returned.
 */
function readTokens(source: Source, invalid: Span | undefined) {
  const written = tokenize(source.text);
  const ascii = repairLookAlikes(source, written.tokens);
  const { tokens: separate, comments } = ascii === undefined ? written : tokenize(ascii.text);
  const repaired = repairTokens(source, source.text.includes("@") ? joinCredentials(separate) : separate);
  const tokens = repaired.output;
  const diagnostics = [...(ascii?.diagnostics ?? []), ...repaired.diagnostics];
  const report = (span: Span, problem: problems.Problem) => diagnostics.push(diagnose(syntaxError, span, problem));
  const last = tokens.at(-1);
  if (last !== undefined && isOf(last, Excess)) {
    report(partOf(spanOf(source, last), 0, 1), problems.tooLong(maxTokens));
    return { tokens: [], comments: [], diagnostics, isCutOff: true };
  }
  if (invalid !== undefined) {
    const code = source.text.codePointAt(invalid.start) ?? 0;
    report(invalid, problems.brokenCharacter(code.toString(16).toUpperCase().padStart(4, "0")));
  }
  for (const token of tokens) {
    if (!isOf(token, Junk)) continue;
    const span = spanOf(source, token);
    if (/^;+$/.test(token.image)) {
      const text = /^\S/.test(source.text.slice(span.end, span.end + 1)) ? " " : "";
      // Text after a semicolon may be a comment, as in INI files, or the rest of a value.
      const safe = /^(?:[\t ]*(?:[\n\r}]|$)|[\t ]+(?:#|\/\/))/.test(source.text.slice(span.end));
      const fix = { title: `Remove \`${problems.excerpt(token.image)}\``, edits: [{ span, text }], safe };
      diagnostics.push(diagnose(syntaxError, span, problems.semicolon, { fix }));
    } else if (token.image.search(invalidCharacter) < 0) report(span, problems.characters(token.image));
  }
  const comment = comments.at(-1);
  const isOpenComment = isOf(comment, UnterminatedComment);
  if (comment !== undefined && isOpenComment) report(partOf(spanOf(source, comment), 0, 2), problems.openComment);
  const isCutOff = isOpenComment || isOf(last, UnterminatedMultilineString);
  const valueStarts = findCutValues(tokens, comments);
  const syntax = comments.map((token): CommentSyntax => {
    const [span, valueStart] = [spanOf(source, token), valueStarts.get(token)];
    return { kind: "comment", text: token.image, span, ...(valueStart !== undefined && { valueStart }) };
  });
  return { tokens: tokens.filter((token) => !isOf(token, Junk)), comments: syntax, diagnostics, isCutOff };
}

function spanOf(source: Source, token: Token): Span {
  return { source, start: token.startOffset, end: endOf(token) };
}

// U+FFFD (which replaces bytes that aren't UTF-8), half surrogate pairs, and control characters.
const invalidCharacter =
  /[\0-\x08\x0e-\x1f\x7f\ufffd]|[\ud800-\udbff](?![\udc00-\udfff])|(?<![\ud800-\udbff])[\udc00-\udfff]/g;

/** Stops as soon as there are enough to conclude that the file isn't UTF-8 text. */
function invalidCharacters(source: Source): readonly Span[] {
  const spans: Span[] = [];
  for (const { index } of source.text.matchAll(invalidCharacter)) {
    spans.push({ source, start: index, end: index + 1 });
    if (spans.length > maxInvalidCharacters) break;
  }
  return spans;
}

/** Text in an older encoding, such as Windows-1252, has invalid letters, but no control characters. */
function whyUnreadable(text: string): problems.Problem {
  if (isUnmarkedUtf16(text)) return problems.utf16;
  return /[\0-\x08\x0e-\x19]/.test(text) ? problems.notText : problems.otherEncoding;
}

/** In source order, with one syntax error per line and at most `maxDiagnostics` of each code. */
function sortAndLimit(source: Source, diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const isSyntaxError = (diagnostic: Diagnostic) => diagnostic.code.code === syntaxError.code;
  const isCause = (diagnostic: Diagnostic) => (diagnostic.data as problems.Problem).isCause === true;
  const lineOf = (diagnostic: Diagnostic) => position(source, diagnostic.span.start).line;
  const ofLine = new Map<number, Diagnostic>();
  const sorted = diagnostics.toSorted((a, b) => a.span.start - b.span.start);
  for (const diagnostic of sorted.filter(isSyntaxError)) {
    const first = ofLine.get(lineOf(diagnostic));
    if (first === undefined || (isCause(diagnostic) && !isCause(first))) ofLine.set(lineOf(diagnostic), diagnostic);
  }
  const counts = new Map<string, number>();
  const kept = sorted.filter((diagnostic) => {
    if (isSyntaxError(diagnostic) && ofLine.get(lineOf(diagnostic)) !== diagnostic) return false;
    const count = (counts.get(diagnostic.code.code) ?? 0) + 1;
    counts.set(diagnostic.code.code, count);
    return count <= maxDiagnostics;
  });
  return kept.map((diagnostic) => (isSyntaxError(diagnostic) ? withoutPassword(diagnostic) : diagnostic));
}
