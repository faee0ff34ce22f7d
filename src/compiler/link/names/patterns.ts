// Expands patterns such as `slave[01..40]` or `10.0.[1..2].[1..20]`.
import { maxNodes } from "../../../support/limits.ts";
import { diagnose, replaceText, type Diagnostic } from "../../diagnostics/code.ts";
import { expandLetterRange } from "../../syntax/suggest-patterns.ts";
import { spanText, type Span } from "../../text/source.ts";
import { patternMalformed, type PatternFault } from "../codes.ts";

/** An error and its offsets in the pattern. `end` is exclusive. */
export interface PatternProblem {
  readonly fault: PatternFault;
  readonly start: number;
  readonly end: number;
  /** The source text of the invalid part. */
  readonly part: string;
}

export type Expansion = { readonly names: readonly string[] } | { readonly problem: PatternProblem };

/** Literal text, or the alternatives between a pair of brackets. */
type Piece = readonly Choice[];
type Choice =
  | { readonly kind: "text"; readonly text: string }
  | { readonly kind: "range"; readonly first: number; readonly last: number; readonly width: number };

type Parsed<T> = { readonly value: T } | { readonly problem: PatternProblem };

/** Expands a pattern to at most `maxNodes` strings. The rightmost brackets vary fastest. */
export function expandPattern(text: string): Expansion {
  if (!/[[\]{]/.test(text)) return { names: [text] };
  const foreign = foreignRange(text);
  if (foreign !== undefined) return { problem: foreign };
  const pieces = parsePattern(text);
  if ("problem" in pieces) return pieces;
  if (countOf(pieces.value) > maxNodes) return { problem: problemAt(text, "too-many", 0, text.length) };
  let names = [""];
  for (const piece of pieces.value) {
    const choices = piece.flatMap(textsOf);
    names = names.flatMap((name) => choices.map((choice) => name + choice));
  }
  return { names };
}

/** The number of strings that a pattern expands to, or its error. */
export function patternSize(text: string): number | PatternProblem {
  const pieces = parsePattern(text);
  return foreignRange(text) ?? ("problem" in pieces ? pieces.problem : countOf(pieces.value));
}

function countOf(pieces: readonly Piece[]): number {
  return pieces.reduce((product, piece) => product * sizeOf(piece), 1);
}

/** Ansible's `[1:3]`, or the shell's `{1..3}`. In an IPv6 address, a colon in brackets is part of the address. */
function foreignRange(text: string): PatternProblem | undefined {
  const braces = /\{\w+(?:\.\.|,)[\w.,-]+\}/.exec(text);
  if (braces !== null) return problemAt(text, "braces", braces.index, braces.index + braces[0].length);
  const colons = /(?<=\[)(?:\d+:\d+|[A-Za-z]:[A-Za-z])(?::\d+)?(?=\])/g;
  const [first] = text.matchAll(colons);
  if (first === undefined || text.replaceAll(colons, "").includes(":")) return undefined;
  return problemAt(text, "colon", first.index, first.index + first[0].length);
}

/** `span` is that of the invalid part. */
export function diagnosePattern(pattern: string, { fault, part }: PatternProblem, span: Span): Diagnostic {
  const instead =
    fault === "braces" ? `[${expandLetterRange(part.slice(1, -1)) ?? part.slice(1, -1)}]` : intendedRange(part);
  // A dash can be part of a name, and Ruby's `...` excludes its end.
  const safe = fault === "colon" || fault === "braces";
  const fix = instead === undefined || spanText(span) !== part ? undefined : { ...replaceText(span, instead), safe };
  return diagnose(patternMalformed, span, { pattern, fault, instead }, { fix });
}

/** The contents of the brackets for another notation of a range: `1-3`, `1...3`, `a:c`, or `1:5:2` with a step. */
function intendedRange(part: string): string | undefined {
  const [, first, last, step] = /^(\d{1,9}) *(?:-|:|\.\.\.) *(\d{1,9})(?::([1-9]\d*))?$/.exec(part) ?? [];
  if (first === undefined) return expandLetterRange(part);
  if (step === undefined) return `${first}..${last}`;
  const count = Math.floor((Number(last) - Number(first)) / Number(step)) + 1;
  if (count < 1 || count > maxListedNumbers) return undefined;
  return Array.from({ length: count }, (_, index) =>
    String(Number(first) + index * Number(step)).padStart(first.length, "0"),
  ).join(",");
}

const maxListedNumbers = 50;

/** Suggests `10.0.0.[11..13]` for `10.0.0.11-13`, `10.0.0.11..13` or `10.0.0.11-10.0.0.13`, if `count` matches. */
export function bracketRange(text: string, count?: number): string | undefined {
  const [, before = "", first = "", last = ""] = /^(?=.{1,99}$)(.*?)(\d+)(?:-|\.\.)(?:\1)?(\d+)$/.exec(text) ?? [];
  const found = Number(last) - Number(first) + 1;
  return first !== "" && found === (count ?? found) ? `${before}[${first}..${last}]` : undefined;
}

/** Moves the end of a pattern's only range, so that the pattern expands to `count` strings. */
export function resizeRange(text: string, count: number): string | undefined {
  const [, before = "", first, after = ""] = /^(?=.{1,99}$)([^[,]*)\[(\d{1,9})\.\.\d+\]([^[,]*)$/.exec(text) ?? [];
  if (first === undefined) return undefined;
  return `${before}[${first}..${String(Number(first) + count - 1).padStart(first.length, "0")}]${after}`;
}

function sizeOf(piece: Piece): number {
  return piece.reduce((sum, choice) => sum + (choice.kind === "text" ? 1 : choice.last - choice.first + 1), 0);
}

function textsOf(choice: Choice): readonly string[] {
  if (choice.kind === "text") return [choice.text];
  const { first, last, width } = choice;
  return Array.from({ length: last - first + 1 }, (_, index) => String(first + index).padStart(width, "0"));
}

function parsePattern(text: string): Parsed<readonly Piece[]> {
  const pieces: Piece[] = [];
  let position = 0;
  while (position < text.length) {
    const open = text.indexOf("[", position);
    const literalEnd = open < 0 ? text.length : open;
    const stray = text.slice(position, literalEnd).indexOf("]");
    if (stray >= 0) return { problem: problemAt(text, "unopened", position + stray, position + stray + 1) };
    if (literalEnd > position) pieces.push([{ kind: "text", text: text.slice(position, literalEnd) }]);
    if (open < 0) break;
    const close = text.indexOf("]", open);
    if (close < 0) return { problem: problemAt(text, "unclosed", open, text.length) };
    const piece = parseBrackets(text, open, close);
    if ("problem" in piece) return piece;
    pieces.push(piece.value);
    position = close + 1;
  }
  return { value: pieces };
}

function parseBrackets(text: string, open: number, close: number): Parsed<Piece> {
  const inner = text.slice(open + 1, close);
  const nested = inner.indexOf("[");
  if (nested >= 0) return { problem: problemAt(text, "nested", open + 1 + nested, open + 2 + nested) };
  if (inner.trim() === "") return { problem: problemAt(text, "empty-brackets", open, close + 1) };
  const piece: Choice[] = [];
  let start = open + 1;
  for (const item of inner.split(",")) {
    const end = start + item.length;
    const trimmed = item.trim();
    if (trimmed === "") return { problem: problemAt(text, "empty-item", start - 1, Math.max(end, start)) };
    const itemStart = start + item.indexOf(trimmed);
    const choice = parseItem(trimmed);
    if (typeof choice === "string") return { problem: problemAt(text, choice, itemStart, itemStart + trimmed.length) };
    piece.push(choice);
    start = end + 1;
  }
  return { value: piece };
}

function parseItem(item: string): Choice | PatternFault {
  if (!item.includes("..")) {
    // Other tools write ranges with a dash; here it would be a single name.
    if (/^\d+\s*-\s*\d+$/.test(item)) return "dash";
    if (/^[A-Za-z]\s*-\s*[A-Za-z]$/.test(item)) return "letters";
    return /\s/.test(item) ? "item" : { kind: "text", text: item };
  }
  const range = /^(\d+)\s*\.\.\s*(\d+)$/.exec(item);
  const [, from, to] = range ?? [];
  if (from === undefined || to === undefined) return "item";
  if (from.length > 15 || to.length > 15) return "too-large";
  const first = Number(from);
  const last = Number(to);
  if (first > last) return "descending";
  const padded = isPadded(from) || isPadded(to);
  // `[01..100]` is ambiguous: it could start at 01 or at 001.
  if (padded && from.length !== to.length) return "padding";
  return { kind: "range", first, last, width: padded ? from.length : 0 };
}

function isPadded(digits: string): boolean {
  return digits.length > 1 && digits.startsWith("0");
}

function problemAt(text: string, fault: PatternFault, start: number, end: number): PatternProblem {
  return { fault, start, end, part: text.slice(start, end) };
}
