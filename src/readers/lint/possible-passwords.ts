// Finds the words that may be passwords although no name says so, in a line of the user's file that a diagnostic shows. For
// `echo hunter2 | docker login`, the result is the range of `hunter2`.
import type { Range } from "../../compiler/text/source.ts";
import { harmless } from "../../support/password-patterns.ts";
import { isRelatedToPasswords, looksRandom } from "../../support/plain-passwords.ts";

export interface QuotedLine {
  readonly text: string;
  /** The parts that diagnostics underline. */
  readonly marks: readonly Range[];
  /** The line has a syntax error, so its values can belong to any setting. */
  readonly isInvalid: boolean;
}

export interface PossiblePassword extends Range {
  /**
   * Every result is masked in the line itself. Only a likely one is masked in messages too, where it could be an ordinary word.
   */
  readonly isLikely: boolean;
}

/** A word of a command, an item of a list, or a value, without its quotes. */
const wordPattern = /[^\s"',;&|[\]{}]+/g;

/**
 * Commands take passwords in too many ways to list them. So if a line hints at credentials, all its arguments count, except the one
 * that a diagnostic is about: `["curl", "-u", "*********", "localhost:8081"]`. Otherwise, only random text does.
 */
export function findPossiblePasswords({ text, marks, isInvalid }: QuotedLine): readonly PossiblePassword[] {
  const words = Array.from(text.matchAll(wordPattern), (match) => readWord(match[0], match.index, text));
  const isSuspect = isInvalid || words.some(hintsAtCredentials);
  // Both have a 1 for each marked character. `subject` has only the marks that cover a single word.
  const [subject, underlined] = [new Uint8Array(text.length), new Uint8Array(text.length)];
  for (const { start, end } of isInvalid ? [] : marks) {
    underlined.fill(1, start, end);
    if (text.slice(start, end).match(wordPattern)?.length === 1) subject.fill(1, start, end);
  }

  const passwords: PossiblePassword[] = [];
  for (const [index, { start, end, name, value }] of words.entries()) {
    const range = { start: start + name.length, end };
    // `bob:abc@zk1` is masked even in the subject. The image `zookeeper:3.9@sha256:…` has the same form, but no password.
    const credentials = /^[\w.-]+:[^@/]+(?=@(?!sha\d+:))/.exec(value)?.[0];
    if (credentials !== undefined) passwords.push({ ...range, end: range.start + credentials.length, isLikely: true });
    if (value === "" || subject.subarray(start, end).includes(1)) continue;

    const isUnnamed = !name.endsWith("=") || isInvalid;
    const before = words[index - 1]?.name ?? "";
    // In `PASSWORD: hunter2`, the previous word is the name of this value.
    const key = before.endsWith(":") ? before + name : name;
    const isUncertain = (isSuspect && isUnnamed) || isRelatedToPasswords(key);
    // A message can only repeat an underlined word, and one like `hunter2`, with letters and digits, is hardly an ordinary word.
    if (looksRandom(value)) passwords.push({ ...range, isLikely: true });
    else if (isUncertain && !isOrdinary(value))
      passwords.push({ ...range, isLikely: underlined[start] === 1 && /[a-z]\d|\d[a-z]/i.test(value) });
  }
  return passwords;
}

/** `--user=bob` has the name `--user=` and the value `bob`. The key of a map has only a name, and an argument only a value. */
interface Word extends Range {
  readonly name: string;
  readonly value: string;
}

/** An assignment, a long flag, a size for the JVM, or the letter of a short flag, which its value can follow directly. */
const namePattern = /^(?:[\w.-]+=(?=[^=]|$)|--[a-z-]+$|-server$|-X(?:m[xsn]|ss)\d[\w.]*$|-[a-zA-Z])/;

function readWord(word: string, start: number, line: string): Word {
  const end = start + word.length;
  const isKey = /^[\w./-]+:$/.test(word) || /^["']:/.test(line.slice(end, end + 2));
  const name = isKey ? word : (namePattern.exec(word)?.[0] ?? "");
  // Base64 can end with an equals sign.
  return looksRandom(name)
    ? { start, end, name: "", value: word }
    : { start, end, name, value: word.slice(name.length) };
}

const credentialsWord =
  /pass|pwd|\bpw\b|secret|token|cred|login|auth|digest|^-[a-z]{0,5}u$|^--user$|^-S$|^(?:mysql|redis-cli)$/i;

/** An assignment isn't a hint, because its name shows which value is the password. */
function hintsAtCredentials({ name, value }: Word): boolean {
  return !/[=:]$/.test(name) && credentialsWord.test(name + value) && !value.startsWith("/");
}

const commonWord =
  /^(?:docker|podman|run|login|echo|sudo|curl|export|(?:ba)?sh|zk(?:Cli|Server)\.sh|zookeeper-shell|nc|wget|grep|addauth|digest|CMD(?:-SHELL)?)$/;

/** Punctuation, ports, addresses, paths and references. */
function isOrdinary(value: string): boolean {
  return (
    /^(?:[-#:\\>]|\d+(?:[.:]\d+)+|[\w.-]+:2888:3888)$/.test(value) || commonWord.test(value) || harmless.test(value)
  );
}
