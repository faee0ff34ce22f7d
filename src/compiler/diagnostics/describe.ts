// Turns a diagnostic into text. Nothing else calls a code's `message`, `label` and `help`.
import type { Source, Span } from "../text/source.ts";
import { helpText, type Help } from "./advice.ts";
import type { Diagnostic } from "./code.ts";
import { memoize } from "../../support/memoize.ts";
import { cue } from "../../support/password-patterns.ts";
import { maskPasswords } from "../../support/plain-passwords.ts";

export type Description = ReturnType<typeof describe>;

/** A diagnostic as text, for all output formats and the editor. */
export function describe({ code, data, span, note }: Diagnostic) {
  // `diagnose` has checked that the data has the right type for the code.
  const given = data as never;
  const label = code.label?.(given, span);
  const help = helpText(code.help?.(given, span));
  return {
    code: code.code,
    severity: code.severity,
    /** One line without a final period. Long values are abbreviated. */
    message: abbreviate(withoutPasswords(code.message(given, span))),
    /** A few words next to the carets. */
    label: label === undefined ? undefined : abbreviate(withoutPasswords(label)),
    /** What to do. Can have several lines if it contains text to paste. */
    help: help === undefined ? undefined : helpWithoutPasswords(help, span),
    note,
  };
}

/** The help, followed by the note, for output that has no place for a note. */
export function helpWithNote({ help, note }: Description): string | undefined {
  return help === undefined || note === undefined ? (help ?? note) : `${help}\n${note}`;
}

/** The help with the changes that it recommends. Unlike in `describe`, its text is not masked. */
export function helpOf({ code, data, span }: Diagnostic): Help | undefined {
  return code.help?.(data as never, span);
}

/** The complete message, which `describe` would abbreviate. */
export function messageOf({ code, data, span }: Diagnostic): string {
  return withoutPasswords(code.message(data as never, span));
}

/** A message can quote a value from the source, the state file or a host. It can also describe the syntax of a URL. */
function withoutPasswords(sentence: string): string {
  return maskPasswords(sentence, "", (password) => (/^user:password$/i.test(password) ? password : "(secret)"));
}

/** Help has examples, so only values from the source are masked. */
function helpWithoutPasswords(help: string, { source }: Span): string {
  if (!cuesIn(source).hasAny) return help;
  return maskPasswords(help, "", (password) => (source.text.includes(password) ? "(secret)" : password));
}

/** A source without a cue has no password to mask, and the patterns take longer to compile than a small file takes to check. */
const cuesIn = memoize(({ name, text }: Source) => ({ hasAny: cue.test(name) || cue.test(text) }));

/** The message, label, help and note on separate lines, for output that has no carets to show the label. */
export function fullText({ message, label, help, note }: Description): string {
  const lines = [message, label, help && `help: ${help}`, note && `note: ${note}`];
  return lines.filter((line) => line !== undefined).join("\n");
}

const maxLength = 240;

/** Removes the middle of a sentence that quotes a very long value. */
function abbreviate(sentence: string): string {
  if (sentence.length <= maxLength) return sentence;
  const head = sentence.slice(0, (maxLength * 2) / 3).replace(/[\ud800-\udbff]$/, "");
  const tail = sentence.slice(-maxLength / 3).replace(/^[\udc00-\udfff]/, "");
  return `${head}…${tail}`;
}
