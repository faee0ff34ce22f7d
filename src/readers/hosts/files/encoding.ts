// Detects encodings and artifacts of editors that make a daemon misread its file.
import { getBOMEncoding } from "@exodus/bytes/encoding-lite.js";
import {
  decodeText,
  isText,
  isUnmarkedUtf16,
  stripInvisible,
  withoutMark,
  withUnixLines,
} from "../../../compiler/text/decode.ts";

/** `other` is anything that isn't valid UTF-8, such as ISO-8859-1. */
export type Encoding = "UTF-8" | "UTF-8 with a mark" | "UTF-16" | "other";

/** For findings about the file. Without a byte order mark, UTF-16 shows in the NUL beside each ASCII character. */
export function detectEncoding(bytes: Uint8Array): Encoding {
  const marked = getBOMEncoding(bytes);
  if (marked !== null) return marked === "utf-8" ? "UTF-8 with a mark" : "UTF-16";
  const text = decodeText(bytes);
  if (isUnmarkedUtf16(text)) return "UTF-16";
  return isText(text) ? "UTF-8" : "other";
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
