// Reports what merges, editors and copy-paste leave in strings, secrets and files. Values are never changed.
import type { Report } from "../../catalog/value-type.ts";
import { diagnose } from "../../diagnostics/code.ts";
import type { FileSyntax } from "../../syntax/syntax.ts";
import { visit } from "../../syntax/walk.ts";
import { conflictIn, invisibleIn, stripInvisible } from "../../text/decode.ts";
import { describeLookAlike, nonAscii, withoutLookAlikes } from "../../text/look-alikes.ts";
import { partOf, spanText, type Span } from "../../text/source.ts";
import { conflictMarker, invisibleCharacter, lookAlikeCharacter } from "../codes.ts";

/** Checks the contents of a file or a variable. `span` covers the call that reads it. */
export function checkContents(text: string, place: string, span: Span, report: Report): void {
  reportConflict(text, place, span, report);
  const character = invisibleIn(text);
  if (character !== undefined) report(diagnose(invisibleCharacter, span, { place, character }));
}

/** Blanks aren't trimmed, because the deployed password may include them. A secret with several lines is a document. */
export function checkBlanks(secret: string, place: string, span: Span, report: Report): void {
  const trimmed = secret.trim();
  if (trimmed === secret || trimmed.includes("\n") || invisibleIn(secret) !== undefined) return;
  const character = `whitespace at the ${secret.trimEnd() === secret ? "start" : "end"}`;
  const help = "remove it, unless it is part of the password that clients already use";
  report(diagnose(invisibleCharacter, span, { place, character, help }));
}

/** Reports the conflict markers and the look-alike characters in the quoted strings of a cluster file. */
export function checkStrings(file: FileSyntax, report: Report): void {
  const { text } = file.span.source;
  if (!nonAscii.test(text) && conflictIn(text) === undefined) return;
  visit(file, (syntax, ancestors) => {
    if (syntax.kind !== "string") return;
    const isJvm = ancestors.some((each) => each.kind === "section" && each.key.text === "jvm");
    reportConflict(spanText(syntax.span), "this string", syntax.span, report);
    reportLookAlikes(syntax.span, isJvm, report);
  });
}

function reportConflict(text: string, place: string, span: Span, report: Report): void {
  const offset = conflictIn(text);
  if (offset !== undefined)
    report(diagnose(conflictMarker, span, { place, line: text.slice(0, offset).split("\n").length }));
}

/** The part of a JVM option in which a wrong character prevents Java from starting. */
const jvmOptionName = /^"(?:-XX:[+-]?\w*=?|-X(?:m[nsx]|ss)\w*|-\w)/;

const apostrophe = /(?<=\w)\u2019(?=\w)/g;
/** Quotes and dashes are correct in a phrase, except for a dash that starts a flag. */
const typographyInPhrase = /[\u2018-\u201e]|[\u2010-\u2015](?!\w)|(?<=\w)[\u2010-\u2015]/g;

/**
 * Reports the first character that only looks like an ASCII character, with a fix for all of them.
 *
 *     "/data：x", or "pаth" with a Cyrillic а     reported
 *     "a “b” c", "東京（本社）", Russian "сор"     not reported: a phrase, or text in another script
 *     "－Dname=東京（本社）" as a JVM option       only the first character is reported, as an error
 */
function reportLookAlikes(span: Span, isJvm: boolean, report: Report): void {
  const written = spanText(span);
  // The parser reports a string in typographic quotes.
  if (!nonAscii.test(written) || !written.startsWith('"') || !written.endsWith('"')) return;
  // `text` has "_" in place of correct typography, to exempt it, and `ascii` also has the look-alikes replaced. All three strings
  // have the same length, so their offsets are interchangeable.
  const text = written.replaceAll(written.includes(" ") && !isJvm ? typographyInPhrase : apostrophe, "_");
  const ascii = withoutLookAlikes(text);
  const nameLength = isJvm ? (jvmOptionName.exec(ascii)?.[0].length ?? 0) : 0;
  // Some characters resemble nothing in ASCII, or the string has no ASCII letter or digit, and no full-width form of ASCII.
  const isProse = nonAscii.test(stripInvisible(ascii)) || !/[\w\uff01-\uff5e]/.test(text);
  // Only the characters before `end` are examined. The value of a JVM option can be in any script, but its name can't.
  let end = text.length;
  if (isProse && !isJvm) end = 0;
  else if (isProse) end = ascii.includes("=") ? ascii.indexOf("=") + 1 : nameLength;
  const edits = [...text.slice(0, end).matchAll(/[^\0-\x7f]/g)]
    .filter(({ index }) => ascii[index] !== text[index])
    .map(({ index }) => ({ span: partOf(span, index, index + 1), text: ascii.charAt(index) }));
  const [first] = edits;
  if (first === undefined) return;
  const isFatal = first.span.start - span.start < nameLength;
  const words = {
    message: describeLookAlike(spanText(first.span)) + (isFatal ? ", so Java rejects this option" : ""),
    label: first.text === " " ? "write a space" : `write \`${first.text}\``,
    help: "retype it with ASCII characters",
  };
  const fix = { title: "Use ASCII characters", edits };
  report(
    diagnose(isFatal ? { ...lookAlikeCharacter, severity: "error" } : lookAlikeCharacter, first.span, words, { fix }),
  );
}
