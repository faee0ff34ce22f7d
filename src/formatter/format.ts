// Formats files in the canonical style.
//
// A block with the lines `tickTime=2s` and `maxClientCnxns=200` goes through these steps:
//
//     pieces.ts      splits the source into pieces, which are tokens and comments   `tickTime`, `=`, `2s`, …
//     structure.ts   finds the items and the brackets around them                   a block with two settings
//     arrange.ts     chooses the gap before each piece (gaps.ts)                    a new, indented row for each setting
//     align.ts       widens gaps to align adjacent rows                             `tickTime       = 2s`
//     print.ts       returns a replacement, or part, for each gap and each piece    "" before the first `=` becomes 7 spaces
//
// A token and the gaps and comments after it have the same `token` index. A comma can move between those parts.
import type { Diagnostic, Edit } from "../compiler/diagnostics/code.ts";
import { withMaskedPasswords } from "../compiler/diagnostics/mask-passwords.ts";
import type { Source, Range } from "../compiler/text/source.ts";
import { align } from "./align.ts";
import { arrange } from "./arrange.ts";
import { print, type Replacement } from "./print.ts";
import { parse } from "../compiler/syntax/parse.ts";
import { selectorSetting, type FileSyntax } from "../compiler/syntax/syntax.ts";
import { syntaxAt } from "../compiler/syntax/walk.ts";

/** Files with syntax errors are not formatted. */
export interface Unformatted {
  readonly diagnostics: readonly Diagnostic[];
}

/** The formatted text, with the same syntax and comments. Never throws. */
export function format(source: Source): { readonly text: string } | Unformatted {
  const formatted = replacements(source);
  return "diagnostics" in formatted ? formatted : { text: formatted.parts.map(({ text }) => text).join("") };
}

/** The edits of `format` that touch a range. Each replaces whitespace, a comma or a multi-line token. None overlap. */
export function formatRange(source: Source, range: Range): { readonly edits: readonly Edit[] } | Unformatted {
  const formatted = replacements(source);
  if ("diagnostics" in formatted) return formatted;
  const { file, parts } = formatted;
  // The column of `observers` decides whether a word below it is a label, so that setting is only formatted as a whole.
  const touched = partsIn([range], parts);
  const selectors = [touched[0]?.start ?? 0, touched.at(-1)?.end ?? 0]
    .flatMap((offset) => syntaxAt(file, offset))
    .filter((each) => each.kind === "setting" && each.key.text === selectorSetting);
  const edits = partsIn([range, ...selectors.map(({ span }) => span)], parts)
    .filter(({ start, end, text }) => source.text.slice(start, end) !== text)
    .map(({ start, end, text }): Edit => ({ span: { source, start, end }, text }));
  return { edits };
}

/** Parts with the same `token` are applied together. Otherwise, a comma that moves could be lost or doubled. */
function partsIn(ranges: readonly Range[], parts: readonly Replacement[]): readonly Replacement[] {
  const touched = parts.filter(({ start, end }) => ranges.some((range) => start <= range.end && end >= range.start));
  const tokens = new Set(touched.map(({ token }) => token));
  return parts.filter(({ token }) => tokens.has(token));
}

function replacements(
  source: Source,
): { readonly file: FileSyntax; readonly parts: readonly Replacement[] } | Unformatted {
  const { file, diagnostics } = parse(source);
  if (diagnostics.length > 0) return { diagnostics: withMaskedPasswords(diagnostics, [source]) };
  return { file, parts: withCutsKept(withLineEndingsOf(source, print(source, align(arrange(file)))), file) };
}

/** Uses CRLF if most lines of the source do, as in a Git clone with `core.autocrlf`. */
function withLineEndingsOf({ text }: Source, parts: readonly Replacement[]): readonly Replacement[] {
  if (text.split("\r\n").length <= text.split(/(?<!\r)\n/).length) return parts;
  return parts.map((part) => ({ ...part, text: part.text.replaceAll("\n", "\r\n") }));
}

/**
 * In `dataDir = /mnt//data`, a comment cuts the value short, for which `check` has a warning. Such a comment has a `valueStart`.
 * A space or a comma before it would make the cut look intended, and end that warning, so the text there stays as it is.
 */
function withCutsKept(parts: readonly Replacement[], { comments, span }: FileSyntax): readonly Replacement[] {
  const starts = new Set(comments.flatMap((comment) => (comment.valueStart === undefined ? [] : comment.span.start)));
  const values = new Set(parts.flatMap(({ end, token }) => (starts.has(end) ? token : [])));
  return parts.map((part) => {
    if (!values.has(part.token)) return part;
    const written = span.source.text.slice(part.start, part.end);
    // The value and the gap end where the comment starts, and the comment itself starts there. A comma after the comment
    // stays too, because it can't move to its usual place before the comment.
    const isKept = starts.has(part.end) || starts.has(part.start) || written.trim() === ",";
    return isKept ? { ...part, text: written } : part;
  });
}
