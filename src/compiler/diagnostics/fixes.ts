// Applies fixes, and creates the fix that suppresses a diagnostic with an `allow` comment.
import type { Source } from "../text/source.ts";
import type { Diagnostic, Edit, Fix } from "./code.ts";
import { lineStart, position } from "../text/line-column.ts";

/** The new text of each source that a fix changes. Its edits must not overlap; those at the same offset apply in order. */
export function applyFix(fix: Fix): Map<Source, string> {
  const sources = new Set(fix.edits.map((edit) => edit.span.source));
  const of = (source: Source) => fix.edits.filter((edit) => edit.span.source === source);
  return new Map([...sources].map((source) => [source, applyEdits(source, of(source))]));
}

export function applyEdits(source: Source, edits: readonly Edit[]): string {
  let result = "";
  let done = 0;
  for (const { span, text } of [...edits].sort((left, right) => left.span.start - right.span.start)) {
    if (span.start < done) throw new Error(`edits of one fix overlap at offset ${span.start} of ${source.uri}`);
    result += source.text.slice(done, span.start) + text;
    done = span.end;
  }
  return result + source.text.slice(done);
}

/** Inserts an allow comment above a line. Without a reason, the comment is an error until the user has written one. */
export function allowFix({ code, span }: Diagnostic, reason = ""): Fix | undefined {
  if (code.allowable === false) return undefined;
  const { source } = span;
  const start = lineStart(source, position(source, span.start).line);
  const indent = /^[ \t]*/.exec(source.text.slice(start, span.start))?.[0] ?? "";
  const lineEnd = source.text.includes("\r\n") ? "\r\n" : "\n";
  const text = `${indent}# mesosc: allow ${code.code} ${reason}${lineEnd}`;
  return { title: `Allow ${code.code} here`, edits: [{ span: { source, start, end: start }, text }] };
}
