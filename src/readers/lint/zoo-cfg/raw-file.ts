// Gives the checks a file as it is on disk, because the readers see it without byte order marks and invisible characters.
import { invisible } from "../../../../grammar/scan.ts";
import { codePointName } from "../../../compiler/text/look-alikes.ts";
import type { Source } from "../../../compiler/text/source.ts";
import type { FileStore } from "../../hosts/files/node-files.ts";
import { detectEncoding, type Encoding } from "../../hosts/files/encoding.ts";

export interface RawFile {
  /** Its text has no byte order mark, as in an editor. */
  readonly source: Source;
  readonly encoding: Encoding;
}

/** An editor keeps the encoding of the file on disk. Standard input and a new document have only their text. */
export function encodingAt(path: string, text: string, store: FileStore): Encoding {
  return detectEncoding(store.bytes?.(path) ?? new TextEncoder().encode(text));
}

export const byteOrderMark = "\uFEFF";

/** Characters that look like nothing, or like a blank. */
export const strayCharacter = new RegExp(`[${invisible}]|(?! )\\p{Zs}`, "gu");

export function describeStray(character: string): string {
  if (character === byteOrderMark) return "a byte order mark";
  if (/[\u00a0\u2007\u202f]/.test(character)) return "a non-breaking space";
  return `${/\p{Zs}/u.test(character) ? "a Unicode space" : "an invisible character"} (${codePointName(character)})`;
}

/** No edit of the text can change the encoding or remove the mark. */
export const howToSave =
  "save the file as UTF-8 without a byte order mark: in VS Code, run `Change File Encoding`; in Vim, `:set fenc=utf-8 nobomb`";
