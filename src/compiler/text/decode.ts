// Decodes UTF-8 and UTF-16, and removes artifacts of editors and copy-paste, such as CRLF and invisible characters.
import { getBOMEncoding } from "@exodus/bytes/encoding-lite.js";
import { invisible } from "../../../grammar/scan.ts";
import { codePointName } from "./look-alikes.ts";

const mark = "\uFEFF";

/** Decodes a file and keeps its byte order mark, if any. Invalid bytes become U+FFFD. */
export function decodeText(bytes: Uint8Array): string {
  return new TextDecoder(getBOMEncoding(bytes) ?? "utf-8", { ignoreBOM: true }).decode(bytes);
}

/** Encodes a string that has no byte order mark, with the encoding and the mark of a file's earlier content. */
export function encodeLike(original: Uint8Array, text: string): Uint8Array {
  const encoding = getBOMEncoding(original);
  const marked = encoding === null ? text : mark + text;
  if (encoding === null || encoding === "utf-8") return new TextEncoder().encode(marked);
  const view = new DataView(new ArrayBuffer(2 * marked.length));
  for (let at = 0; at < marked.length; at++) view.setUint16(2 * at, marked.charCodeAt(at), encoding === "utf-16le");
  return new Uint8Array(view.buffer);
}

export function withoutMark(text: string): string {
  return text.startsWith(mark) ? text.slice(mark.length) : text;
}

/** Converts CRLF line endings to LF, which daemons on Linux expect. */
export function withUnixLines(text: string): string {
  return text.includes("\r\n") ? text.replaceAll("\r\n", "\n") : text;
}

// Between two non-ASCII characters, as in emoji and some scripts, invisible characters are meaningful and are kept.
const pasted = new RegExp(`(?<![^\\0-\\x7f])[${invisible}]|[${invisible}](?![^\\0-\\x7f])`, "g");

/** Removes invisible characters, and replaces non-breaking spaces with ordinary spaces. */
export function stripInvisible(text: string): string {
  return /[^\0-\x7f]/.test(text) ? text.replaceAll(pasted, "").replaceAll(/[\u00a0\u202f]/g, " ") : text;
}

/** The first character that `stripInvisible` would change, formatted like `U+200B`. */
export function invisibleIn(text: string): string | undefined {
  const code = /[\u00a0\u202f]/.exec(text)?.[0] ?? text.match(pasted)?.[0];
  return code === undefined ? undefined : codePointName(code);
}

/** The lines that Git writes around and between the sides of a merge conflict. */
export const conflictMarker = /^(?:<{7,}|\|{7,}|>{7,})(?: .*)?$|^={7,}$/gm;

/** The offset of a complete conflict; undefined if there is none. A single marker can be a decoration. */
export function conflictIn(text: string): number | undefined {
  const start = text.search(/^<{7,}(?: |$)/m);
  return start >= 0 && /^>{7,}(?: |$)/m.test(text.slice(start)) ? start : undefined;
}

/** Whether the string starts like UTF-16 that was decoded as UTF-8, with a NUL before or after each ASCII character. */
export function isUnmarkedUtf16(text: string): boolean {
  return /^(?:\ufffd\ufffd)?(?:(?:[\t\n\r -~]\0){2}|(?:\0[\t\n\r -~]){2})/.test(text);
}

/** Whether the string was decoded without errors. */
export function isText(text: string): boolean {
  return !text.includes("\uFFFD");
}

const outerBlanks = /^[\s\p{Cc}\p{Cf}]+|(?<![\s\p{Cc}\p{Cf}])[\s\p{Cc}\p{Cf}]+$/gu;

/** The value that a reader sees: without invisible characters and outer blanks, and with one spelling of each letter (NFC). */
export function asSeen(text: string): string {
  return /^[!-~]*$/.test(text) ? text : stripInvisible(text).replaceAll(outerBlanks, "").normalize();
}
