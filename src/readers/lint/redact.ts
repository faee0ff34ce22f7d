// Masks the secrets in the lines and values that a report quotes, such as the only line of the file `http_credentials`.
import { reword, type Diagnostic, type Fix } from "../../compiler/diagnostics/code.ts";
import { describe, messageOf } from "../../compiler/diagnostics/describe.ts";
import { mistyped } from "../../compiler/diagnostics/nearest.ts";
import type { DaemonTarget } from "../../compiler/targets/target.ts";
import { lineAt, lineStart, position } from "../../compiler/text/line-column.ts";
import { spanText, type Range, type Source, type Span } from "../../compiler/text/source.ts";
import { findAssignedPasswords } from "../../support/assigned-passwords.ts";
import { groupBy } from "../../support/group-by.ts";
import { memoize, memoizeByText } from "../../support/memoize.ts";
import { isRelatedToPasswords } from "../../support/plain-passwords.ts";
import { locateOption, type CheckedDaemon } from "./locate.ts";
import { nearestOption, newestOption } from "./options.ts";
import { findPossiblePasswords, type PossiblePassword, type QuotedLine } from "./possible-passwords.ts";

/** Applies to every diagnostic, also to one about a file from which no daemon was read. */
export function withRedactions(
  diagnostics: readonly Diagnostic[],
  checkedDaemons: readonly CheckedDaemon[],
): readonly Diagnostic[] {
  if (diagnostics.length === 0) return diagnostics;
  const inOptions = groupBy(checkedDaemons.flatMap(secretsOf), ({ source }) => source);
  // An option is located only on the line that counts, and can also be on others.
  const names = new Set(checkedDaemons.flatMap(sensitiveNames));
  const targets = [...new Set(checkedDaemons.map(({ daemon }) => daemon.target))];
  const marks = groupBy(diagnostics.flatMap(marksOf), ({ source }) => source);
  const secretsIn = memoize((source: Source): readonly Secret[] => {
    const assigned = findAssignedPasswords(source.text, new Set([...names, ...misspelledNames(source)]));
    const ranges = [
      ...(inOptions.get(source) ?? []),
      ...assigned.flatMap((range) => withoutSettings(range, source, targets)),
    ];
    const named = ranges.map((range) => ({ ...range, source, isLikely: true }));
    return [...named, ...findInQuotedLines(source, marks.get(source) ?? [])];
  });
  const formsByLine = memoize((source: Source) => {
    const likely = secretsIn(source).filter(({ isLikely }) => isLikely);
    const lines = [...groupBy(likely, lineOf)];
    return new Map(lines.map(([line, lineSpans]) => [line, lineSpans.flatMap((span) => quotedForms(spanText(span)))]));
  });
  return diagnostics.map((diagnostic) => {
    const spans = [diagnostic, ...diagnostic.related].map(({ span }) => span);
    const sources = [...new Set(spans.map(({ source }) => source))];
    // Diagnostics in one file share its list, because a file can have thousands of both.
    const redact = sources.length === 1 ? secretsIn(diagnostic.span.source) : sources.flatMap(secretsIn);
    const quotable = spans.flatMap((span) => linesOf(span).flatMap((line) => formsByLine(span.source).get(line) ?? []));
    return { ...(quotable.length === 0 ? diagnostic : withoutSecrets(diagnostic, quotable)), redact };
  });
}

/** A flag of the JVM, or an assignment, after a space. */
const laterSetting = /(?<=\s)(?:-X(?:m[xsn]|ss|X:|log)|(?:-D(?:zookeeper\.)?)?([\w.-]{1,200})=)\S*/g;

/** A password can have spaces, so its range is the rest of the line. This removes the `-Xmx2g` of `password=a b -Xmx2g`. */
function withoutSettings({ start, end }: Range, { text }: Source, targets: readonly DaemonTarget[]): readonly Range[] {
  const isPublic = (name: string): boolean =>
    targets.some(
      (target) =>
        (newestOption(target, name) ?? nearestOption(target, name)) !== undefined && !isSensitive(target, name),
    );
  const parts: Range[] = [];
  let next = start;
  for (const { 0: word, 1: name, index } of text.slice(start, end).matchAll(laterSetting)) {
    if (name !== undefined && !isPublic(name)) continue;
    parts.push({ start: next, end: start + index - 1 });
    next = start + index + word.length + 1;
  }
  return [...parts, { start: next, end }].filter((part) => part.start < part.end);
}

/** Snippets mask every secret. Messages mask only the likely ones. */
type Secret = Span & Pick<PossiblePassword, "isLikely">;

/** A span that a snippet underlines. */
type Mark = Span & Pick<QuotedLine, "isInvalid">;

function marksOf({ code, span, related }: Diagnostic): readonly Mark[] {
  const isInvalid = code.code === "syntax-error";
  return [span, ...related.map((each) => each.span)].map((each) => ({ ...each, isInvalid }));
}

function findInQuotedLines(source: Source, marks: readonly Mark[]): readonly Secret[] {
  const byLine = groupBy(marks, lineOf);
  // A snippet also shows a single line between two underlined ones.
  const between = [...byLine.keys()].filter((line) => byLine.has(line + 2)).map((line) => line + 1);
  return [...new Set([...byLine.keys(), ...between])].flatMap((line) => {
    const offset = lineStart(source, line);
    const lineMarks: readonly Mark[] = byLine.get(line) ?? [];
    const passwords = findPossiblePasswords({
      text: lineAt(source, line),
      marks: lineMarks.map(({ start, end }) => ({ start: Math.max(start - offset, 0), end: end - offset })),
      isInvalid: lineMarks.some(({ isInvalid }) => isInvalid),
    });
    return passwords.map(({ start, end, isLikely }) => ({
      source,
      start: offset + start,
      end: offset + end,
      isLikely,
    }));
  });
}

/** No daemon has the options on a template's conditional lines, or in a comment, so these names come from the text. */
function misspelledNames({ text }: Source): readonly string[] {
  const isMisspelled = (name: string): boolean => {
    const lastWord = name.split(/[._-]|(?<=[a-z])(?=[A-Z])/).at(-1) ?? "";
    return mistyped(lastWord, ["password", "passphrase"]) !== undefined;
  };
  return [...new Set(text.match(/[\w.-]+/g))].filter(isMisspelled);
}

function lineOf({ source, start }: Span): number {
  return position(source, start).line;
}

/** A backslash at the end of a line makes the next setting a part of the value. */
function linesOf(span: Span): readonly number[] {
  const first = lineOf(span);
  return Array.from({ length: position(span.source, span.end).line - first + 1 }, (_, index) => first + index);
}

/** A diagnostic about a line with a secret can quote the value, or a part of it, in its words and in its fixes. */
function withoutSecrets(diagnostic: Diagnostic, forms: readonly string[]): Diagnostic {
  const mask = (text: string): string => forms.reduce((masked, form) => masked.replaceAll(form, "(secret)"), text);
  const keepHarmless = (fix: Fix | undefined): Fix | undefined =>
    fix?.edits.every(({ text }) => mask(text) === text) === true ? { ...fix, title: mask(fix.title) } : undefined;
  const { label, help } = describe(diagnostic);
  const words = { message: mask(messageOf(diagnostic)), label: label && mask(label), help: help && mask(help) };
  return {
    ...reword(diagnostic, words, keepHarmless(diagnostic.fix)),
    otherFix: keepHarmless(diagnostic.otherFix),
    related: diagnostic.related.map((each) => ({ ...each, message: mask(each.message) })),
  };
}

/** The value and its parts, which remain if a reader removes quotes, escapes or a comment. */
function quotedForms(secret: string): readonly string[] {
  // A plain word is as likely to be part of the sentence.
  const parts = secret.split(/[\s"'\\#,;]+/).filter((part) => /[^a-z]/.test(part));
  return [secret, ...parts.slice(0, maxParts)].filter(({ length }) => length >= minLength);
}

const maxParts = 20;
const minLength = 4;

function secretsOf(checkedDaemon: CheckedDaemon): readonly Span[] {
  return sensitiveNames(checkedDaemon).flatMap((name) => locateOption(checkedDaemon, name)?.value ?? []);
}

function sensitiveNames({ daemon: { target, options } }: CheckedDaemon): readonly string[] {
  return [...options].flatMap(([name, { text = "" }]) => {
    // The rule for URLs doesn't recognize the credentials in a mistyped one, such as `zk:/user:password@host`.
    if (/^(?!\w+:\/\/)[^@\s]*:[^@\s]*@/.test(text)) return name;
    // The path of a secret isn't secret, and every report masks the credentials in a URL.
    return /^(?:\/|file:\/\/|zk:)/.test(text) || !isSensitive(target, name) ? [] : name;
  });
}

/** Includes misspelled names. */
const isSensitive = memoizeByText((target: DaemonTarget, name): boolean => {
  const known = newestOption(target, name);
  const option = known ?? newestOption(target, nearestOption(target, name) ?? "");
  if (option === undefined) return isRelatedToPasswords(name);
  const isUrl = ["zk", "zk-hosts", "master"].includes(option.type);
  return !isUrl && (option.facts.sensitive === true || option.type === "credentials");
});
