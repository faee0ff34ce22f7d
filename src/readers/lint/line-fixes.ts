// Fixes that edit the line of a setting in an existing file. Each is undefined if the text doesn't allow it.
import { replaceText, type Fix } from "../../compiler/diagnostics/code.ts";
import { lineStart, position } from "../../compiler/text/line-column.ts";
import { partOf, spanText, type Span } from "../../compiler/text/source.ts";
import type { Place } from "./locate.ts";

/** Writes `comment` above the setting, and replaces the value with `corrected`. */
export function moveComment({ name, value }: Place, comment: string, corrected: string): Fix | undefined {
  const indent = findIndent(name);
  // A variable in a list has no place for a comment, and neither has a file that holds only the value.
  if (indent === undefined || name.source !== value.source || name.end > value.start) return undefined;
  const text = comment.replace(/^\s*(?:\/\/|[#!;])/, "#").trimEnd() + findLineBreak(name) + indent;
  const edits = [
    { span: { ...name, end: name.start }, text },
    { span: value, text: corrected },
  ];
  return { title: "Move the comment to a line of its own", edits };
}

/** Removes a line that has nothing but `name=value`. */
export function removeLine({ name, value }: Place, title: string): Fix | undefined {
  const { source, start } = name;
  const indent = findIndent(name);
  const [rest] = /^[ \t]*(?:\r\n|\r|\n|$)/.exec(source.text.slice(value.end)) ?? [];
  const isAssignment = value.source === source && /^[ \t]*=[ \t]*$/.test(source.text.slice(name.end, value.start));
  if (indent === undefined || rest === undefined || !isAssignment) return undefined;
  return { title, edits: [{ span: { source, start: start - indent.length, end: value.end + rest.length }, text: "" }] };
}

/** Adds a line above the setting that starts at `name`. */
export function addLine(name: Span, line: string): Fix | undefined {
  const indent = findIndent(name);
  if (indent === undefined) return undefined;
  const text = line + findLineBreak(name) + indent;
  return { title: `Add \`${line}\``, edits: [{ span: { ...name, end: name.start }, text }] };
}

/** Replaces the last occurrence of `part` in a value. */
export function replacePart(value: Span, part: string, text: string): Fix | undefined {
  const at = spanText(value).lastIndexOf(part);
  return at < 0 ? undefined : replaceText(partOf(value, at, at + part.length), text);
}

/** Undefined unless the span is the first text on its line. */
function findIndent({ source, start }: Span): string | undefined {
  const before = source.text.slice(lineStart(source, position(source, start).line), start);
  return /^[ \t]*$/.test(before) ? before : undefined;
}

/** That of the span's own line, because a file can mix them. */
function findLineBreak({ source: { text }, start }: Span): string {
  return /\r\n|\r|\n/.exec(text.slice(start))?.[0] ?? (text.includes("\r\n") ? "\r\n" : "\n");
}
