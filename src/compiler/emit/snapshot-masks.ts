// How snapshots mask passwords in plain text.
import { maskPasswordsInFile } from "../../support/plain-passwords.ts";

/** `name` is the last part of the path. Declared secrets are masked already. */
export type MaskFile = (content: string, name: string) => string;

/** A mask has a checksum, so that a golden test detects a change of the value. */
export const maskWithChecksums: MaskFile = (content, name) =>
  maskPasswordsInFile(content, name, (password) => `(secret #${checksum(password)})`);

/**
 * FNV-1a, folded to 16 bits. A snapshot is the same on every machine, so there is no key, and anyone can test guesses
 * against a digest. With so few bits, one in 65,536 guesses matches, however wrong it is.
 */
function checksum(text: string): string {
  let hash = 0x811c9dc5;
  for (const byte of new TextEncoder().encode(text)) hash = Math.imul(hash ^ byte, 0x01000193);
  return ((hash ^ (hash >>> 16)) & 0xffff).toString(16).padStart(4, "0");
}

/** The snapshot is committed next to the cluster file, which has the passwords. A diff reaches more readers. */
export function withoutChecksums(text: string): string {
  return text.replaceAll(/\(secret #[\da-f]{4}\)/g, "(secret)");
}
