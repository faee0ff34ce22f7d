// Detects encodings and artifacts of editors that make a daemon misread its file.
import {
  isText,
  stripInvisible,
  withUnixLines,
  encodingOf,
  decodeText,
  withoutMark,
} from "../../../compiler/text/decode.ts";

/** `other` is anything that isn't valid UTF-8, such as ISO-8859-1. */
export type Encoding = "UTF-8" | "UTF-8 with a mark" | "UTF-16" | "other";

export function detectEncoding(bytes: Uint8Array): Encoding {
  const text = decodeText(bytes);
  if (encodingOf(bytes) !== "utf-8" || decodeUnmarkedUtf16(text) !== text) return "UTF-16";
  if (withoutMark(text) !== text) return "UTF-8 with a mark";
  return isText(text) ? "UTF-8" : "other";
}

/** Without a byte order mark, ASCII text in UTF-16 is decoded as UTF-8, with a NUL next to each character. */
export function decodeUnmarkedUtf16(text: string): string {
  const characters = text.includes("\0") ? text.replaceAll("\0", "") : text;
  return characters.length * 2 === text.length && !text.includes("\0\0") ? characters : text;
}

/** An artifact of an editor or of copy-paste. */
export type TextArtifact = "UTF-16" | "a byte-order mark" | "Windows line endings" | "invisible characters";

/** The first kind of artifact that the string contains. */
export function findArtifact(text: string): TextArtifact | undefined {
  if (withoutMark(text) !== text) return "a byte-order mark";
  if (stripInvisible(text) !== text) return "invisible characters";
  return text.includes("\r\n") ? "Windows line endings" : undefined;
}

export function stripArtifacts(text: string): string {
  return stripInvisible(withUnixLines(text));
}
