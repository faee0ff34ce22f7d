// Generates strings that try to break out of the quotes and files that they are written to.
import * as fc from "fast-check";

const pieces = [
  ..."'\"\\$`%;#!*~=: \t\n\r|&<>()aB0-/.,{}[]^@+_\u0085\u0001\u001b\u007fé日😀",
  ...["$HOME", "${x}", "$(id)", "%h", "%%", "$$", "\\n", "\\x41", "'\\''", "]]>", "--", "if", "export A=b"],
  ...["\nend script\n", "\n[Service]\n"],
];

/** Any code point but a surrogate. `unit: "binary"` would fill a table with all of them, which takes seconds. */
export const anyCharacter = fc
  .oneof(fc.integer({ min: 0, max: 0xd7ff }), fc.integer({ min: 0xe000, max: 0x10ffff }))
  .map(
    (code) => String.fromCodePoint(code),
    // With this inverse mapping, fast-check also tries strings such as `__proto__`.
    (text) => ([...String(text)].length === 1 ? String(text).codePointAt(0) : undefined) ?? -1,
  );

/** Strings that `accepts` allows. Most consist of the pieces above, and the others of random characters. */
export function hostileText(accepts: (text: string) => boolean): fc.Arbitrary<string> {
  const joined = fc.array(fc.constantFrom(...pieces), { maxLength: 12 }).map((parts) => parts.join(""));
  return fc.oneof({ weight: 3, arbitrary: joined }, fc.string({ unit: anyCharacter, maxLength: 20 })).filter(accepts);
}

/** A batch of strings, for external tools that are slow to start. */
export function hostileTexts(accepts: (text: string) => boolean, size: number): fc.Arbitrary<readonly string[]> {
  return fc.array(hostileText(accepts), { minLength: size, maxLength: size });
}
