// Masks the passwords of cluster files in diagnostics, so that no check has to. readers/lint/redact.ts does so for existing files.
import { groupBy } from "../../support/group-by.ts";
import { isWithin, spanText, type Source, type Span } from "../text/source.ts";
import { reword, type Diagnostic, type Edit, type Fix } from "./code.ts";
import { describe, messageOf } from "./describe.ts";
import { findSourcePasswords, type KeyTest } from "./source-passwords.ts";

type Mask = (text: string) => string;

/** `sources` are the files and the `-D` values of one cluster. */
export function withMaskedPasswords(
  diagnostics: readonly Diagnostic[],
  sources: readonly Source[],
  isSensitive?: KeyTest,
): readonly Diagnostic[] {
  if (diagnostics.length === 0) return diagnostics;
  const syntaxErrors = diagnostics
    .filter(({ code }) => code.code === "syntax-error" || code.code === "unterminated-string")
    .flatMap(({ span, related }) => [span, ...related.map((each) => each.span)]);
  const passwords = findSourcePasswords(sources, { isSensitive, syntaxErrors });
  if (passwords.length === 0) return diagnostics;
  const bySource = groupBy(passwords, ({ source }) => source);
  const publicWords = new Set(sources.flatMap((source) => wordsOutside(source, bySource.get(source) ?? [])));
  // In `kafka = "kafka"`, masking the word would garble the messages, and thereby disclose the password.
  const privateWords = (spans: readonly Span[]): readonly string[] =>
    spans.flatMap((span) => wordsOf(spanText(span))).filter((word) => !publicWords.has(word) && !adviceWord.test(word));
  // Through a variable, a password can reach a message about any line. Elsewhere, a plain word is part of the sentence.
  const distinctive = new Set(privateWords(passwords).filter((word) => /^(?=.*\d)(?=.*\p{L}).{6}/u.test(word)));
  // Diagnostics share one list, because a file can have thousands of both.
  const redact = [...passwords, ...diagnostics.flatMap((each) => each.redact)];

  return diagnostics.map((diagnostic) => {
    const spans = [diagnostic, ...diagnostic.related, ...(diagnostic.fix?.edits ?? [])].map(({ span }) => span);
    const near = spans.flatMap((span) => (bySource.get(span.source) ?? []).filter((each) => isNear(span, each)));
    const masked = withMask(diagnostic, createMask(distinctive, privateWords(near)), near);
    return { ...masked, redact };
  });
}

const word = /[\p{L}\p{N}]{1,200}/gu;
/** The words of advice such as `secret("env:NAME")`. */
const adviceWord = /^(?:secret|password|user|env|file|name|path)$/i;

function wordsOf(text: string): readonly string[] {
  // A message about the invalid escape in `ab\cd` quotes `\c`, and a `\n` isn't part of the word that follows it. An
  // unquoted value also ends at a letter outside ASCII.
  return [...(text.match(word) ?? []), ...(text.replaceAll(/\\.|\P{ASCII}/gu, " ").match(word) ?? [])];
}

function wordsOutside(source: Source, passwords: readonly Span[]): readonly string[] {
  return blankOut(source, passwords).match(word) ?? [];
}

/** The text of the source with asterisks in place of `spans`. All offsets stay the same. */
export function blankOut(source: Source, spans: readonly Span[]): string {
  let text = "";
  for (const { start, end } of spans.toSorted((left, right) => left.start - right.start)) {
    text += source.text.slice(text.length, start);
    text += source.text.slice(text.length, end).replace(/[^"\r\n]/g, "*");
  }
  return text + source.text.slice(text.length);
}

/** A syntax error can be reported elsewhere on the line that it quotes, as in ``expected `,` after `hunter2` ``. */
function isNear(span: Span, password: Span): boolean {
  if (password.start <= span.end && span.start <= password.end) return true;
  const [from, to] = span.end < password.start ? [span.end, password.start] : [password.end, span.start];
  return to - from < maxGap && !span.source.text.slice(from, to).includes("\n");
}

const maxGap = 100;

/** Replaces the `distinctive` words anywhere, and the `near` ones in quotes, where they can also be cut short by `…`. */
function createMask(distinctive: ReadonlySet<string>, near: readonly string[]): Mask {
  return (text) =>
    text
      .replaceAll(word, (found, offset: number) => {
        const isCut = text[offset + found.length] === "…";
        const isPart = near.some((each) => (isCut ? each.startsWith(found) : each === found));
        return distinctive.has(found) || (isPart && isQuoted(text, offset)) ? "(secret)" : found;
      })
      // The punctuation between and around the words of a password is a part of it.
      .replaceAll(/\(secret\)(?:[^"\n(]{0,3}\(secret\))+/g, "(secret)")
      .replaceAll(/(?<=["`])[!#-&*-/:-@^_~]{0,9}\(secret\)[!#-&*-/:-@^_~]{0,9}(?=["`])/g, "(secret)");
}

/** Double quotes aren't counted, because the quoted source can have any number of them. */
function isQuoted(text: string, offset: number): boolean {
  const before = text.slice(0, offset);
  return (
    before.split("`").length % 2 === 0 || before.endsWith("`") || (before.includes('"') && text.includes('"', offset))
  );
}

function withMask(diagnostic: Diagnostic, mask: Mask, near: readonly Span[]): Diagnostic {
  const { label, help } = describe(diagnostic);
  // Unchanged help keeps its structure, from which editors derive actions.
  const ifChanged = (text: string | undefined): string | undefined =>
    text === undefined || mask(text) === text ? undefined : mask(text);
  const message = ifChanged(messageOf(diagnostic));
  const words = { ...(message !== undefined && { message }), label: ifChanged(label), help: ifChanged(help) };
  const { fix, otherFix, related } = diagnostic;
  return {
    ...reword(diagnostic, words, fix && maskFix(fix, mask, near)),
    ...(otherFix !== undefined && { otherFix: maskFix(otherFix, mask, near) }),
    related: related.map((each) => ({ ...each, message: mask(each.message) })),
  };
}

/** The result has the same effect as `fix`. */
function maskFix(fix: Fix, mask: Mask, passwords: readonly Span[]): Fix {
  const quotesPassword = ({ text }: Edit): boolean => wordsOf(text).some((each) => mask(`"${each}"`) !== `"${each}"`);
  const edits = fix.edits.flatMap((edit) => (quotesPassword(edit) ? editsAround(passwords, edit) : edit));
  return { ...fix, title: mask(fix.title), edits, ...(edits.some(quotesPassword) && { quotesPassword: true }) };
}

/** Leaves the passwords in place: instead of replacing `'hunter2'` with `"hunter2"`, the edits replace the two quotes. */
function editsAround(passwords: readonly Span[], edit: Edit): readonly Edit[] {
  const edits: Edit[] = [];
  let rest = edit;
  for (const password of passwords.toSorted((left, right) => left.start - right.start || right.end - left.end)) {
    const offset = isWithin(password, rest.span) ? rest.text.indexOf(spanText(password)) : -1;
    if (offset < 0) continue;
    edits.push({ span: { ...rest.span, end: password.start }, text: rest.text.slice(0, offset) });
    rest = { span: { ...rest.span, start: password.end }, text: rest.text.slice(offset + spanText(password).length) };
  }
  const changes = [...edits, rest].filter(({ span, text }) => spanText(span) !== text);
  return changes.length === 0 ? [edit] : changes;
}
