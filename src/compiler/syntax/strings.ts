// Decodes strings: escapes, `${…}`, and the indentation of multi-line strings.
import { diagnose, type Diagnostic, type Fix } from "../diagnostics/code.ts";
import { stripInvisible } from "../text/decode.ts";
import { partOf, spanText, type Span } from "../text/source.ts";
import { invalidEscape, unterminatedString, type EscapeError } from "./codes.ts";
import { excerpt } from "./problem.ts";
import type { StringSyntax } from "./syntax.ts";

export interface DecodedString {
  readonly syntax: StringSyntax;
  readonly diagnostics: readonly Diagnostic[];
}

interface Decoder {
  /** The string without its quotes. */
  readonly contents: Span;
  readonly isClosed: boolean;
  readonly diagnostics: Diagnostic[];
}

/** `span` includes the quotes. An `open` string lacks the closing quotes. */
export function decodeString(span: Span, closing: "closed" | "open"): DecodedString {
  const written = spanText(span);
  const opener = written.startsWith('"""') ? '"""' : '"';
  const isClosed = closing === "closed";
  const start = span.start + opener.length;
  const end = Math.max(start, isClosed ? span.end - opener.length : span.end);
  const contents = { source: span.source, start, end };

  const diagnostics: Diagnostic[] = [];
  if (!isClosed) {
    const [firstLine = ""] = written.split(lineBreak, 1);
    diagnostics.push(diagnose(unterminatedString, partOf(span, 0, firstLine.trimEnd().length), { opener }));
  }

  // Indentation is removed before escapes are decoded, so that `\t` and `\n` never count as layout.
  const lines = opener === '"' ? [contents] : dedentLines(contents);
  const parts = decodeLines({ contents, isClosed, diagnostics }, lines);
  const syntax = { kind: "string", parts, span } as const;
  return { syntax: diagnostics.length === 0 ? syntax : { ...syntax, hasError: true }, diagnostics };
}

const unicodeEscape = /\\u(?:\{[^}]{0,12}\}?)?/;
const otherEscape = /\\(?:[\ud800-\udbff][\udc00-\udfff]|[^])?/;
const interpolation = /\$\{[ \t]*([A-Za-z_][\w.-]*)[ \t]*\}/;
const malformedInterpolation = /\$\{(?:[^}]{0,200}\})?/;
const plainText = /\$|[^\\$]+/;
/** Every character belongs to one segment. The first alternative that matches wins, so specific ones come first. */
const segment = new RegExp(
  [unicodeEscape, otherEscape, interpolation, malformedInterpolation, plainText].map(({ source }) => source).join("|"),
  "g",
);

/** Returns the interpolations, and the decoded text around them. */
function decodeLines(decoder: Decoder, lines: readonly Span[]): StringSyntax["parts"] {
  const { source } = decoder.contents;
  const parts: StringSyntax["parts"][number][] = [];
  let text = "";
  let textStart = decoder.contents.start;
  const flushText = (end: number): void => {
    if (text !== "") parts.push({ kind: "text", text, span: { source, start: textStart, end } });
    text = "";
  };

  for (const [index, line] of lines.entries()) {
    if (index > 0) text += "\n";
    for (const match of spanText(line).matchAll(segment)) {
      const [written, path] = match;
      const span = partOf(line, match.index, match.index + written.length);
      if (path === undefined) {
        text += written.startsWith("\\") ? decodeEscape(decoder, span) : decodeText(decoder, span);
      } else {
        flushText(span.start);
        parts.push({ kind: "interpolation", path, span });
        textStart = span.end;
      }
    }
  }
  flushText(decoder.contents.end);
  return parts;
}

const interpolationWithContents = /^\$\{./;

/** A malformed interpolation is reported, and kept as text. */
function decodeText(decoder: Decoder, span: Span): string {
  const written = spanText(span);
  // In an unterminated string, a missing `}` is part of the error that is already reported.
  if (written === "${" && decoder.isClosed) report(decoder, span, "open-interpolation");
  else if (interpolationWithContents.test(written)) report(decoder, span, "no-name");
  return stripInvisible(written);
}

const simpleEscapes: Readonly<Record<string, string>> = { '"': '"', "\\": "\\", n: "\n", t: "\t", $: "$" };

function decodeEscape(decoder: Decoder, span: Span): string {
  const escaped = spanText(span).slice(1);
  if (escaped.startsWith("u")) return decodeUnicodeEscape(decoder, span);
  if (escaped === "\n" || escaped === "\r") {
    reportLineContinuation(decoder, partOf(span, 0, 1));
    return "";
  }
  const character = simpleEscapes[escaped];
  if (character === undefined) {
    const edits = [{ span: partOf(span, 0, 0), text: "\\" }];
    report(decoder, span, "unknown", { title: "Escape the backslash", edits });
  }
  return character ?? escaped;
}

const wellFormedUnicodeEscape = /^\\u\{([0-9A-Fa-f]{1,6})\}$/;
const maxCodePoint = 0x10ffff;

function decodeUnicodeEscape(decoder: Decoder, span: Span): string {
  const [, digits] = wellFormedUnicodeEscape.exec(spanText(span)) ?? [];
  if (digits !== undefined) {
    const codePoint = parseInt(digits, 16);
    const isSurrogate = codePoint >= 0xd800 && codePoint <= 0xdfff;
    if (codePoint <= maxCodePoint && !isSurrogate) return String.fromCodePoint(codePoint);
  }
  report(decoder, span, "no-character");
  return "";
}

const continuationWithIndentation = /^\\\r?\n?[\t ]*/;

function reportLineContinuation(decoder: Decoder, backslash: Span): void {
  const rest = { ...decoder.contents, start: backslash.start };
  const [continuation = ""] = continuationWithIndentation.exec(spanText(rest)) ?? [];
  const edits = [{ span: partOf(rest, 0, continuation.length), text: "" }];
  report(decoder, backslash, "continuation", { title: "Join the lines", edits });
}

const maxErrorsPerString = 20;

function report({ diagnostics }: Decoder, span: Span, fault: EscapeError, fix?: Fix): void {
  if (diagnostics.length >= maxErrorsPerString) return;
  diagnostics.push(diagnose(invalidEscape, span, { text: excerpt(spanText(span)), fault }, { fix }));
}

/**
 * Splits the contents of a `"""` string into lines, without their common indentation. Blank lines become empty. A line
 * break right after the opening quotes is dropped, but text on that line is kept as it is.
 */
export function dedentLines(contents: Span): readonly Span[] {
  const [openingLine, ...lines] = splitLines(contents);
  if (openingLine === undefined || lines.length === 0) return [contents];
  const indentation = measureCommonIndentation(lines);
  const dedented = lines.map((line) => {
    const isBlank = line !== lines.at(-1) && spanText(line).trim() === "";
    return { ...line, start: isBlank ? line.end : line.start + indentation };
  });
  return spanText(openingLine) === "" ? dedented : [openingLine, ...dedented];
}

const lineBreak = /\r\n|\n|\r/g;

function splitLines(span: Span): readonly Span[] {
  const text = spanText(span);
  const lines: Span[] = [];
  let start = 0;
  for (const match of text.matchAll(lineBreak)) {
    lines.push(partOf(span, start, match.index));
    start = match.index + match[0].length;
  }
  lines.push(partOf(span, start, text.length));
  return lines;
}

const leadingIndentation = /^[ \t]*/;

/** Blank lines don't count. The last line always does, because it has the closing quotes. */
function measureCommonIndentation(lines: readonly Span[]): number {
  let common: string | undefined;
  for (const line of lines) {
    const text = spanText(line);
    const [indentation = ""] = leadingIndentation.exec(text) ?? [];
    const isBlank = line !== lines.at(-1) && text === indentation;
    if (!isBlank) common = findCommonPrefix(common ?? indentation, indentation);
  }
  return common?.length ?? 0;
}

function findCommonPrefix(a: string, b: string): string {
  let length = 0;
  while (length < a.length && a[length] === b[length]) length += 1;
  return a.slice(0, length);
}
