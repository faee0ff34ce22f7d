// Finds passwords in a file of settings without parsing it, because the file can have syntax errors.
import { harmless, passwordName } from "./password-patterns.ts";
import { findPasswords } from "./plain-passwords.ts";

interface Range {
  readonly start: number;
  readonly end: number;
}

/** A name, and what can separate it from its value in properties, YAML, variables and flags, even if mistyped. */
const nameAndSeparator = /(?<![\w.-])([\w.-]+)["']?(?:[ \t]*[=:;,\uff1d\uff1a][ \t]*|[ \t]+|$)/g;
/** A key that starts its line, as opposed to a word in a sentence or in a value. */
const keyPrefix = /^[\s#!;/"'-]*(?:export\s+|name:\s*["']?)?$/;

/**
 * Extends `findPasswords` to the spellings `key: value` and `key value`, and to values of several words or lines. The ranges can
 * overlap, and each is within one line. `names` are further keys whose values are secret.
 */
export function findAssignedPasswords(text: string, names: ReadonlySet<string>): readonly Range[] {
  const found: Range[] = [...findInManifest(text)];
  let continues: ((line: string) => boolean) | undefined;
  for (const { 0: line, index } of text.matchAll(/[^\r\n]+/g)) {
    const add = (start: number, end: number): number => found.push({ start: index + start, end: index + end });
    const end = line.trimEnd().length;
    if (continues?.(line) === true) {
      add(Math.min(indentOf(line), end), end);
      continue;
    }
    for (const password of findPasswords(line)) add(password.start, password.end);
    const start = findValue(line, names);
    if (start !== undefined && start < end && !isHarmless(line.slice(start, end))) add(start, end);
    continues = start === undefined ? undefined : continuationOf(line, start);
  }
  return found.filter(({ start, end }) => start < end);
}

/** The entries of `env` in braces, and those whose `value` comes before their `name`. */
const namedValues = [
  /\bname"?: {0,9}["']?(?<name>[\w.-]{1,200})["']? {0,9},\s{0,99}"?value"?: {0,9}(?<value>"[^"\n]*"|'[^'\n]*'|[^,}\n]*)/dg,
  /\bvalue"?: {0,9}(?<value>[^\n]{0,500}?)(?:,|\r?\n)\s{0,99}"?name"?: {0,9}["']?(?<name>[\w.-]{1,200})/dg,
];

/** Kubernetes separates a variable's name from its value, and every value in a Secret is one, whatever its key. */
function* findInManifest(text: string): Iterable<Range> {
  if (!text.includes("apiVersion")) return;
  for (const { groups = {}, indices } of namedValues.flatMap((pattern) => [...text.matchAll(pattern)])) {
    const [start = 0, end = 0] = indices?.groups?.["value"] ?? [];
    if (passwordName.test(groups["name"] ?? "")) yield { start, end };
  }
  let offset = 0;
  for (const document of text.split(/^(?=---)/m)) {
    const lines = /^kind: *["']?Secret\b/m.test(document) ? document.matchAll(secretLine) : [];
    for (const { 0: line, 1: key = "", index } of lines)
      yield { start: offset + index + key.length, end: offset + index + line.length };
    offset += document.length;
  }
}

const secretLine = /^([ \t]+(?:[\w.-]+: )?|(?:stringData|data):).*/gm;

/** The offset of the value of the line's first password. The end of that value isn't reliable, so the whole rest counts. */
function findValue(line: string, names: ReadonlySet<string>): number | undefined {
  for (const { 0: whole, 1: name = "", index } of line.matchAll(nameAndSeparator)) {
    if (!names.has(name) && !passwordName.test(name.slice(-maxNameLength))) continue;
    if (/[=:\uff1d\uff1a]/.test(whole) || keyPrefix.test(line.slice(0, Math.min(index, maxNameLength))))
      return index + whole.length;
  }
  return undefined;
}

const maxNameLength = 200;

function isHarmless(value: string): boolean {
  // `harmless` also accepts the start of a list or a map, which can contain the password here, and a variable's default.
  return !/^[[{](?!\{)|^\$\{\w+:?-/.test(value) && harmless.test(value.replaceAll(/^["']|["']$/g, ""));
}

/** Tests whether the following lines are part of the value that starts at `start`. */
function continuationOf(first: string, start: number): (line: string) => boolean {
  const isEmpty = /^(?:[|>][-+]?)?\s*(?:#.*)?$/.test(first.slice(start));
  // In a list of words, the next item is the value of a flag. `name:` is followed by `value:`.
  let takesNext = first.endsWith("\\") || (isEmpty && /^\s*- /.test(first));
  return (line) => {
    const isPart = takesNext || (isEmpty && indentOf(line) > indentOf(first));
    takesNext = isPart && line.endsWith("\\");
    return isPart;
  };
}

function indentOf(line: string): number {
  return line.length - line.trimStart().length;
}
