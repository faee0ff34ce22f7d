// Quotes a string so that the software that parses the file reads back exactly that string.
import type { Reader } from "../targets/target.ts";
import { quoteShell, quoteUpstart } from "./quote/shell.ts";
import { systemdQuotes } from "./quote/systemd.ts";

/** A reader, or a part of a systemd unit file that has its own quoting rules. */
export type QuoteStyle = Reader | "systemd-program" | "systemd-assignment" | "systemd-line";

const quotes: Readonly<Record<QuoteStyle, (text: string) => string>> = {
  plain: (text) => text,
  ...systemdQuotes,
  shell: quoteShell,
  envfile: quoteEnvfile,
  upstart: quoteUpstart,
  properties: quoteProperties,
  json: JSON.stringify,
  xml: quoteXml,
};

// Matches nearly every value, and avoids Unicode property tables, which are slow to load.
const alwaysValid = /^[!-[\]-~](?:[ -~]*[!-[\]-~])?$/;

export function canQuote(style: QuoteStyle, text: string): boolean {
  if (alwaysValid.test(text)) return true;
  // No format can express NUL, and half a surrogate pair is not a character in UTF-8.
  return !/\0|\p{Cs}/u.test(text) && !invalidIn(style).some((pattern) => pattern.test(text));
}

function invalidIn(style: QuoteStyle): readonly RegExp[] {
  // systemd ignores the whole line if it contains one (unichar_is_valid in basic/utf8.c).
  const noncharacter = /\p{Noncharacter_Code_Point}/u;
  switch (style) {
    case "systemd":
    case "systemd-program":
      return [noncharacter];
    case "systemd-assignment":
    case "envfile":
      // systemd drops environment variables with control characters other than tab and newline (basic/env-util.c).
      return [noncharacter, /[\x01-\x08\x0b-\x1f\x7f]/];
    case "systemd-line":
      // systemd trims the line, and a backslash at the end would continue it.
      return [noncharacter, /\p{Cc}|^\s|[\s\\]$/u];
    case "xml":
      return [/[\x01-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff]/];
    default:
      return [];
  }
}

/**
 * The string as it is written in a file, including the quotes that a shell word, an argument or a JSON string needs.
 * Throws if `canQuote` is false: such values must have been rejected earlier.
 */
export function quote(style: QuoteStyle, text: string): string {
  if (!canQuote(style, text)) throw new RangeError(`a value that cannot be quoted for ${style} was not rejected`);
  return quotes[style](text);
}

/**
 * The value of a `KEY="value"` line, which both systemd's `EnvironmentFile=` and a shell's `. file` can read. Escapes only what
 * both of them unescape in double quotes. Newlines need no escape.
 */
function quoteEnvfile(text: string): string {
  return `"${text.replaceAll(/["\\$`]/g, String.raw`\$&`)}"`;
}

const named: Readonly<Record<string, string>> = { "\\": "\\\\", "\n": "\\n", "\r": "\\r", "\t": "\\t", "\f": "\\f" };

/**
 * The value of a `key=value` line in a Java properties file, which Java always reads as Latin-1. Escapes leading spaces,
 * backslashes and everything but printable ASCII. `:` and `=` have no special meaning in a value, and scripts that grep the
 * file, such as zkServer.sh, would not unescape them.
 */
function quoteProperties(text: string): string {
  return text.replaceAll(/^ |[^ -[\]-~]/g, (unit) => named[unit] ?? (unit === " " ? "\\ " : escapeUnit(unit)));
}

// Without the `u` flag, the pattern matches UTF-16 code units, which is what `\u` escapes contain.
function escapeUnit(unit: string): string {
  return `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`;
}

/** Text in an XML 1.0 document. Also escapes white space that a parser would normalize in attributes. */
function quoteXml(text: string): string {
  return text.replaceAll(/[&<>"'\t\n\r]/g, (character) => entities[character] ?? `&#${character.charCodeAt(0)};`);
}

const entities: Readonly<Record<string, string>> = {
  "&": "&amp;",
  "<": "&lt;",
  ">": "&gt;",
  '"': "&quot;",
  "'": "&apos;",
};
