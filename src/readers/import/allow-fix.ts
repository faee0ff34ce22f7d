// Creates the fix that suppresses a diagnostic with an `allow` comment, for `import` and the editor.
import type { Diagnostic, Fix } from "../../compiler/diagnostics/code.ts";
import { lineStart, position } from "../../compiler/text/line-column.ts";
import { inClusterFile } from "../../compiler/text/source.ts";

/** Inserts an allow comment above a line. Without a reason, the comment is an error until the user has written one. */
export function allowFix(diagnostic: Diagnostic, reason = ""): Fix | undefined {
  const [{ code }, span] = [diagnostic, inClusterFile(diagnostic.span)];
  if (code.allowable === false) return undefined;
  const { source } = span;
  const start = lineStart(source, position(source, span.start).line);
  const indent = /^[ \t]*/.exec(source.text.slice(start, span.start))?.[0] ?? "";
  const lineEnd = source.text.includes("\r\n") ? "\r\n" : "\n";
  const text = `${indent}# mesosc: allow ${code.code} ${reason}${lineEnd}`;
  return { title: `Allow ${code.code} here`, edits: [{ span: { source, start, end: start }, text }] };
}
