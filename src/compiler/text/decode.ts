// Decodes UTF-8 and UTF-16, and removes artifacts of editors and copy-paste, such as CRLF and invisible characters.
import { invisible } from "../../../grammar/scan.ts";
import { codePointName } from "./look-alikes.ts";

const mark = "\uFEFF";

/** Decodes a file and keeps its byte order mark, if any. Invalid bytes become U+FFFD. */
export function decodeText(bytes: Uint8Array): string {
  return new TextDecoder(encodingOf(bytes), { ignoreBOM: true }).decode(bytes);
}

export function encodingOf([first, second]: Uint8Array): string {
  if (first === 0xff && second === 0xfe) return "utf-16le";
  return first === 0xfe && second === 0xff ? "utf-16be" : "utf-8";
}

/** Encodes a string that has no byte order mark, with the encoding and the mark of a file's earlier content. */
export function encodeLike(original: Uint8Array, text: string): Uint8Array {
  const marked = decodeText(original.subarray(0, 3)).startsWith(mark) ? mark + text : text;
  const encoding = encodingOf(original);
  if (encoding === "utf-8") return new TextEncoder().encode(marked);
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

/** Whether the string was decoded without errors. */
export function isText(text: string): boolean {
  return !text.includes("\uFFFD");
}
