// Formats files in the canonical style.
import type { Diagnostic, Edit } from "../compiler/diagnostics/code.ts";
import type { Source, Range } from "../compiler/text/source.ts";
import { align } from "./align.ts";
import { arrange } from "./arrange.ts";
import { print, type Replacement } from "./print.ts";
import { parse } from "../compiler/syntax/parse.ts";
import type { FileSyntax } from "../compiler/syntax/syntax.ts";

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
  const touched = new Set(
    formatted.parts.flatMap(({ start, end, token }) => (start <= range.end && end >= range.start ? [token] : [])),
  );
  const edits = formatted.parts
    .filter(({ start, end, text, token }) => touched.has(token) && source.text.slice(start, end) !== text)
    .map(({ start, end, text }): Edit => ({ span: { source, start, end }, text }));
  return { edits };
}

function replacements(source: Source): { readonly parts: readonly Replacement[] } | Unformatted {
  const { file, diagnostics } = parse(source);
  if (diagnostics.length > 0) return { diagnostics };
  return { parts: withCutsKept(withLineEndingsOf(source, print(source, align(arrange(file)))), file) };
}

/** Uses CRLF if most lines of the source do, as in a Git clone with `core.autocrlf`. */
function withLineEndingsOf({ text }: Source, parts: readonly Replacement[]): readonly Replacement[] {
  if (text.split("\r\n").length <= text.split(/(?<!\r)\n/).length) return parts;
  return parts.map((part) => ({ ...part, text: part.text.replaceAll("\n", "\r\n") }));
}

/** A space or a comma before a comment that cuts a value would make the cut look intended, and end its warning. */
function withCutsKept(parts: readonly Replacement[], { comments, span }: FileSyntax): readonly Replacement[] {
  const starts = new Set(comments.flatMap((comment) => (comment.valueStart === undefined ? [] : comment.span.start)));
  const values = new Set(parts.flatMap(({ end, token }) => (starts.has(end) ? token : [])));
  return parts.map((part) => {
    if (!values.has(part.token)) return part;
    const written = span.source.text.slice(part.start, part.end);
    const isKept = starts.has(part.end) || starts.has(part.start) || written.trim() === ",";
    return isKept ? { ...part, text: written } : part;
  });
}
