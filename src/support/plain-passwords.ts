// Finds passwords that aren't declared as secrets. Every diagnostic and every output uses `findPasswords`.
import { cue, explicitStart, forms, harmless, mention, passwordName, relatedWord } from "./password-patterns.ts";

export interface Password {
  /** The offsets in the text, without quotes. */
  readonly start: number;
  readonly end: number;
  readonly text: string;
  /** Otherwise, it is a guess, which is protected, but gets a notice instead of a warning. */
  readonly isCertain: boolean;
}

/**
 * The passwords in a text, in order. `name` is the key, the variable or the file of which the text is the value. `known` are
 * strings that are passwords wherever they occur.
 */
export function findPasswords(text: string, name = "", known: readonly string[] = []): readonly Password[] {
  const hasCue = cue.test(text);
  if (!hasCue && !cue.test(name) && known.length === 0) return [];
  const found = passwordName.test(name) && !harmless.test(text) ? [passwordAt(0, text, `${name}=`)] : [];
  for (const password of known) {
    for (let start = text.indexOf(password); start >= 0; start = text.indexOf(password, start + password.length)) {
      // Even if a password is `admin`, checks and firewall rules need the name in `-Dzookeeper.admin.serverPort=8081`.
      const isInPropertyName = /(?<!\S)-D[\w.-]*$/.test(text.slice(Math.max(0, start - 200), start));
      if (!isInPropertyName || isArbitrary(password)) found.push(passwordAt(start, password, ""));
    }
  }
  // Compiling the forms takes longer than checking a small cluster.
  if (!hasCue) return withoutOverlaps(found, text);
  for (const form of forms) {
    for (const { index, 1: before = "", 2: written = "" } of text.matchAll(form)) {
      const quote = /^\\?["']/.exec(written)?.[0].length ?? 0;
      const value = written.slice(quote, written.length - quote);
      if (!harmless.test(value)) found.push(passwordAt(index + before.length + quote, value, before));
    }
  }
  return withoutOverlaps(found, text);
}

/** `hunter2`, but not a word, which can be a keyword or a well-known default, or a reference such as `vault:db/main2`. */
export function isArbitrary(text: string): boolean {
  return /\d/.test(text) && /[a-z]/i.test(text) && !/^[$%<@]|^__|^\w+[:(]|\//.test(text);
}

function passwordAt(start: number, text: string, before: string): Password {
  const isCertain = before === "://" || (isArbitrary(text) && explicitStart.test(before));
  return { start, end: start + text.length, text, isCertain };
}

function withoutOverlaps(found: readonly Password[], text: string): readonly Password[] {
  const merged: Password[] = [];
  for (const next of found.toSorted((left, right) => left.start - right.start)) {
    const last = merged.at(-1);
    if (last === undefined || last.end <= next.start) {
      merged.push(next);
      continue;
    }
    const [start, end] = [last.start, Math.max(last.end, next.end)];
    merged[merged.length - 1] = {
      start,
      end,
      text: text.slice(start, end),
      isCertain: last.isCertain || next.isCertain,
    };
  }
  return merged;
}

export function hasPassword(text: string, name?: string): boolean {
  return findPasswords(text, name).length > 0;
}

/** Replaces each password with `(secret)`, or with the result of `replace`. */
export function maskPasswords(
  text: string,
  name?: string,
  replace: (password: string) => string = () => "(secret)",
): string {
  let [masked, done] = ["", 0];
  for (const password of findPasswords(text, name)) {
    masked += text.slice(done, password.start) + replace(password.text);
    done = password.end;
  }
  return masked + text.slice(done);
}

/** In a directory of options, the name of a file is the key of its only line. */
export function maskPasswordsInFile(content: string, path: string, replace?: (password: string) => string): string {
  const [, line, ending = ""] = /^(.*)(\n?)$/.exec(content) ?? [];
  return line === undefined ? maskPasswords(content, "", replace) : maskPasswords(line, path, replace) + ending;
}

/** Whether text that mesosc can't parse, such as a configuration file in any syntax, could contain a password. */
export function mentionsPassword(text: string): boolean {
  return mention.test(text);
}

/** Whether anything below a key of a data file could be a password. */
export function isRelatedToPasswords(key: string): boolean {
  return relatedWord.test(key);
}

/** `Hx7Qz9Lm`, but not `Xmx1024m` or `X509AuthenticationProvider`. */
export function looksRandom(text: string): boolean {
  const parts = text.match(/[a-z\d]{8,}/gi) ?? [];
  return parts.some((part) => /[a-z]/.test(part) && /[A-Z]/.test(part) && /\d[a-z]+\d/i.test(part));
}

/** For text in which a password has no name, such as a line of a file that an editor wrapped. */
export function maskRandomWords(text: string): string {
  return text.replaceAll(/[a-z\d]{8,200}/gi, (word) => (looksRandom(word) ? "(secret)" : word));
}
