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

/** The masks of mesosc 0.6 and 0.7, only for recognizing their snapshots. Don't change these patterns. */
export const maskAsVersion07: MaskFile = (content, file) => {
  if (file.endsWith("-backup.after")) return "(secret)\n";
  const name = String.raw`(?:passw(?:or)?d|passphrase|[._-](?:pass|pwd)|secret|token|credentials?|superdigest|(?:api|access|secret)[._-]?key)`;
  const argument = String.raw`(?<=\s)--[\w-]{0,40}${name} (?!-)|(?<=\s)(?:-u|--user) ["']?[\w.@-]{1,64}:(?!\d+\b)|Authorization: (?:Bearer|Basic) `;
  const value = String.raw`\(secret[^)]*\)(?![^\s"';])|"(?:[^"\\\n]|\\.)*"|'[^'\n]*'|[^\s"']+`;
  const assignment = String.raw`(${name}(?:=| = |": ?(?="))|(?<![\w.-])user_[\w.@-]+ ?= ?(?=")|${argument})(${value})`;
  const harmless = /^(?:|true|false|(?:file:\/\/)?(?:\/[\w.-]+){2,}|\$[({].*|\$[\d_a-z]+|\(secret[^)]*\))$/s;
  return content
    .replaceAll(/(?<=:\/\/)[^\s/:"',]*:[^\s/"]*(?=@)/g, "(secret)")
    .replaceAll(new RegExp(assignment, "gi"), (whole, start: string, quoted: string) => {
      const quote = /^["']/.exec(quoted)?.[0] ?? "";
      return harmless.test(quote === "" ? quoted : quoted.slice(1, -1)) ? whole : `${start}${quote}(secret)${quote}`;
    });
};
