// Finds the passwords in cluster files without parsing them, because a line with a mistake has no reliable syntax tree.
// For `users { kafka = "hunter2 }`, the result is the span of `hunter2`.
import {
  scanBrokenString,
  scanMultilineString,
  scanString,
  scanUnterminatedString,
  scanUrl,
} from "../../../grammar/scan.ts";
import { memoizeText } from "../../support/memoize.ts";
import { harmless, passwordName } from "../../support/password-patterns.ts";
import { findPasswords, looksRandom } from "../../support/plain-passwords.ts";
import { lineAt, lineStart, position } from "../text/line-column.ts";
import type { Range, Source, Span } from "../text/source.ts";
import { mistyped } from "./nearest.ts";
import { strayPasswordIn } from "./stray-password.ts";

export type KeyTest = (name: string) => boolean;

interface Hints {
  /** Recognizes the options that take a secret although their names don't show it, such as `raven_dsn`. */
  readonly isSensitive?: KeyTest | undefined;
  readonly syntaxErrors?: readonly Span[];
}

/** `sources` are the files and the `-D` values of one cluster. The spans can overlap. */
export function findSourcePasswords(
  sources: readonly Source[],
  { isSensitive, syntaxErrors = [] }: Hints = {},
): readonly Span[] {
  // With `users { kafka = $a }`, the value of `let a` is a password too, so the search is repeated with that name.
  const variables = new Set<string>();
  const isSecretHere = (name: string): boolean => variables.has(name) || isSensitive?.(name) === true;
  const takesPassword = (name: string): boolean => isPasswordKey(name) || isSecretHere(name);
  for (let round = 1; ; round++) {
    const known = variables.size;
    const spans = sources.flatMap((source) =>
      searchSource(source, isSecretHere)
        .flatMap((range) => withoutVariables(range, source.text, variables))
        .map(({ start, end }) => ({ source, start, end })),
    );
    if (variables.size === known || round === maxRounds)
      return [...spans, ...syntaxErrors.flatMap((error) => findOnInvalidLine(error, takesPassword))];
  }
}

const maxRounds = 5;

interface Search {
  /** The results of `isSecretHere` that the search relied on. */
  readonly keys: ReadonlyMap<string, boolean>;
  readonly found: readonly Range[];
}

const lastSearches = new WeakMap<Source, Search>();

/**
 * `isSecretHere` recognizes the keys that take a password only in this cluster. After a keystroke, an unchanged file is searched
 * again only if that has changed for one of its keys.
 */
function searchSource(source: Source, isSecretHere: KeyTest): readonly Range[] {
  const last = lastSearches.get(source);
  if (last !== undefined && [...last.keys].every(([name, result]) => isSecretHere(name) === result)) return last.found;
  const keys = new Map<string, boolean>();
  const takesPassword = memoizeText((name) => {
    const isSecret = isSecretHere(name);
    keys.set(name, isSecret);
    return isSecret || isPasswordKey(name);
  });
  const tokens = tokenize(source.text);
  const flag = /^-D (.*)/s.exec(source.uri)?.[1];
  const found = [
    ...findAssigned(source.text, tokens, takesPassword, flag),
    ...findEmbedded(tokens),
    ...findLogins(source.text),
  ];
  lastSearches.set(source, { keys, found });
  return found;
}

/** Includes misspelled names, such as `ssl.keyStore.pasword`. */
export function isPasswordKey(name: string): boolean {
  const end = name.slice(-maxNameLength);
  if (passwordName.test(`_${end}`)) return true;
  const letters = end.toLowerCase().replaceAll(/[^a-z\d]/g, "");
  // One typo leaves either the first two letters or the last two intact. That rules out most names without comparing them.
  const endsWithTypoOf = (word: string): boolean =>
    (letters.includes(word.slice(0, 2)) || letters.endsWith(word.slice(-2))) &&
    [-1, 0, 1].some((extra) => mistyped(end.slice(-word.length - extra), [word]) !== undefined);
  return passwordWords.some(endsWithTypoOf);
}

const passwordWords = ["password", "passphrase", "credential", "credentials", "superdigest", "secret"];

const maxNameLength = 200;

/** `users` and `peer_users`, which map names to passwords, even with a typo. A client's `uses = [main]` is no such typo. */
function isUserTable(key: string, text: string, keyStart: number): boolean {
  const usesList = /uses *= *\[/y;
  usesList.lastIndex = keyStart;
  return /(?:^|_|peer)(?:u[ser]{3,5}|sers)$/i.test(key) && !usesList.test(text);
}

/**
 * After a stray quote or brace, nothing shows where a value starts or ends. So on the line of a syntax error, every word after the
 * key of a password counts, except for keys, references and harmless values.
 */
function findOnInvalidLine({ source, start }: Span, takesPassword: KeyTest): readonly Span[] {
  const { line: number } = position(source, start);
  const first = lineStart(source, number);
  const offset = Math.max(first, start - maxDistance);
  const line = lineAt(source, number).slice(offset - first, start - first + maxDistance);
  const found: Span[] = [];
  let isAfterKey = false;
  for (const { 1: word, 2: separator, index } of line.matchAll(wordOrReference)) {
    if (word === undefined) continue;
    const isKeyword = separator !== undefined || word === "secret" || word === "principal";
    if (isAfterKey && !isKeyword && !harmless.test(word))
      found.push({ source, start: offset + index, end: offset + index + word.length });
    isAfterKey ||= takesPassword(word) || isUserTable(word, line, index);
    const password = isAfterKey ? undefined : zkPasswordIn(word, line.slice(index));
    if (password !== undefined)
      return [...found, { source, start: offset + index + password, end: offset + line.length }];
  }
  return found;
}

/** The offset of a literal password in `rest`, which is a line from `word` on. The password can contain `@`, so its end is unknown. */
function zkPasswordIn(word: string, rest: string): number | undefined {
  if (!/^(?:zk|zk_hosts|master)$/.test(word)) return undefined;
  const key = /^\w+(?: *=|: )? */.exec(rest)?.[0] ?? "";
  const value = rest.slice(key.length);
  const offset = /(?<!\$\{[\w.-]+\})@/.test(value) ? beforePassword.exec(value)?.[0].length : strayPasswordIn(value);
  return offset === undefined ? undefined : key.length + offset;
}

/** In characters. A diagnostic quotes only a small part of a long line, and a word of megabytes would overflow the pattern's stack. */
const maxDistance = 10_000;

const wordOrReference =
  /(?:env|file):[\w./-]+|\b(?:file|json)\("[^"]{0,500}"|(?<=[\s"=:])\$\{?[\w.-]+|@[\w.:,/-]+|([\w./-]+)( {0,99}[={]|: |(?<=\{ [\w.-]{1,64}) (?="))?/g;

/** A string, a URL, a word, or any other character but a blank. Comments are read as code, since they often have a former setting. */
interface Token extends Range {
  readonly text: string;
  /** No white space separates it from the previous token. */
  readonly isAttached: boolean;
}

function tokenize(source: string): readonly Token[] {
  const tokens: Token[] = [];
  const next = /\$\{[\w.-]+\}|\$?[\w./-]+|\n|\S/g;
  for (let match = next.exec(source); match !== null; match = next.exec(source)) {
    const start = match.index;
    const end = source[start] === '"' ? endOfString(source, start) : Math.max(next.lastIndex, scanUrl(source, start));
    tokens.push({ start, end, text: source.slice(start, end), isAttached: /\S/.test(source[start - 1] ?? "") });
    next.lastIndex = end;
  }
  return tokens;
}

function endOfString(source: string, start: number): number {
  const closed = [scanMultilineString, scanString, scanBrokenString].map((scan) => scan(source, start));
  const end = closed.find((each) => each >= 0);
  if (end !== undefined) return end;
  // The brace in `{ kafka = "hunter2 }` was meant to close the block.
  const rest = source.slice(start, scanUnterminatedString(source, start));
  return start + rest.replace(/(?: [})\]]{1,9}){1,9}$/, "").length;
}

const isName = (text = ""): boolean => /^["\w.-]/.test(text);
const unquote = (text: string): string => text.replaceAll(/^"{1,3}|"{1,3}$/g, "");

/** The first token of a declaration ends the brackets that were left open. */
const declaration = /^(?:include|let|cluster|group|node|ensemble|masters|agents|framework|client|amend)$/;

/** The values of the keys that take a password, and the arguments of `secret(…)`. `flag` is the variable of a `-D` value. */
function* findAssigned(
  source: string,
  tokens: readonly Token[],
  takesPassword: KeyTest,
  flag?: string,
): Iterable<Range> {
  /** For each open bracket, whether the values in it are passwords. */
  let brackets: boolean[] = flag === undefined ? [] : [takesPassword(flag)];
  let isPassword = brackets[0] === true;
  let awaitsValue = flag !== undefined;
  /** Mesos lists variables as `{ name: "DB_PASSWORD", value: "…" }`. */
  let pairName = "";

  for (let index = 0, token = tokens[0]; token !== undefined; token = tokens[++index]) {
    const { text } = token;
    const previous = tokens[index - 1];
    const next = tokens[index + 1];
    const isInTable = brackets.at(-1) === true;
    // The punctuation in an unquoted `a{b}c=d` is part of the password.
    const isInside = isPassword && token.isAttached && !/^[{[(,]$/.test(previous?.text ?? "{");
    const isInterrupting = isInside && next?.isAttached === true && /^\w/.test(next.text);
    const startsPassword = isPassword && awaitsValue && previous?.text !== "\n";

    if (text === "\n") {
      if (next?.start === token.end && declaration.test(next.text) && tokens[index + 2]?.text !== "=") brackets = [];
      if (!awaitsValue) isPassword = brackets.at(-1) === true;
    } else if (isReference(tokens, index)) {
      index += 2;
      brackets.push(false);
      awaitsValue = false;
    } else if (next?.text === "(" && (text === "secret" || mistyped(text, ["secret"]) !== undefined)) {
      index += 1;
      brackets.push(true);
      isPassword = awaitsValue = true;
    } else if (/^[{[(]$/.test(text) && (awaitsValue || !isInside)) {
      brackets.push(isPassword);
      awaitsValue = text !== "{";
    } else if (/^[}\])]$/.test(text) && !isInterrupting) {
      brackets.pop();
      isPassword = brackets.at(-1) === true;
      awaitsValue = false;
    } else if (!isInside && !startsPassword && isKey(tokens, index, awaitsValue)) {
      const name = unquote(text);
      if (name === "name" || name === "key") pairName = unquote(tokens[index + 2]?.text ?? "");
      // `mesos_user = nobody` names a user, and in the ACLs of Mesos, `users:` is followed by names.
      const isTable = /(?:^|(?<!peer)_)user$/i.test(name)
        ? next?.text === "{"
        : next?.text !== ":" && isUserTable(name, source, token.start);
      isPassword = isInTable ? name !== "principal" : isTable || takesPassword(name === "value" ? pairName : name);
      awaitsValue = true;
      if (next?.text === "=" || next?.text === ":") index += 1;
    } else if (text === "#" && !token.isAttached && !awaitsValue) {
      isPassword = false;
    } else if (!/^[,;]$/.test(text) || isInterrupting) {
      const isWhole = !isInside && !(next?.isAttached === true && !/^[\n,})\]]/.test(next.text));
      if (isPassword && !(isWhole && isHarmless(text))) yield token;
      // The value still follows in `password := x` and `password => x`.
      awaitsValue &&= /^[=:>]$/.test(text);
    }
  }
}

/** `secret("env:NAME")`, `file("PATH")` or `json("PATH")`. */
function isReference(tokens: readonly Token[], index: number): boolean {
  if (tokens[index + 1]?.text !== "(") return false;
  const argument = tokens[index + 2]?.text ?? "";
  const callee = tokens[index]?.text ?? "";
  // The mistaken `env("NAME")` counts too, unless its argument is the value itself.
  if (callee === "env" || callee === "getenv") return /^"[A-Z_][A-Z\d_]*"$/.test(argument);
  return /^"(?:env|file):/.test(argument) || callee === "file" || callee === "json";
}

/** A name before `=`, `:` or `{`. At the start of an entry, the separator can be missing or wrong. */
function isKey(tokens: readonly Token[], index: number, awaitsValue: boolean): boolean {
  const text = tokens[index]?.text ?? "";
  if (!isName(text)) return false;
  const before = tokens[index - 1]?.text ?? "\n";
  const after = tokens[index + 1]?.text ?? "\n";
  if (/^[=:{]$/.test(after)) return true;
  if (text === "let" || /^[\n,})\]]$/.test(after)) return false;
  if (before === "\n" && awaitsValue) return false;
  return (/^(?:[\n{]|let)$/.test(before) && !text.startsWith('"')) || (after.startsWith('"') && isPasswordKey(text));
}

/** A path, a flag's value, or a reference that was meant to be in `secret(…)`. */
function isHarmless(token: string): boolean {
  const text = unquote(token);
  // `withoutVariables` needs the variables. `harmless` would also accept any text that starts like a variable or a list.
  if (/^[$[{]|\$\{/.test(text)) return /^"\$[A-Z][A-Z\d_]*"$/.test(token);
  return /^(?:env|file):/.test(text) || (harmless.test(text) && !/\s|:$/.test(text));
}

/** The passwords within strings and URLs, such as `"-Dssl.password=…"`, and random text, which needs no name. */
function* findEmbedded(tokens: readonly Token[]): Iterable<Range> {
  for (let index = 0, token = tokens[0]; token !== undefined; token = tokens[++index]) {
    const { start, text } = token;
    if (text.length < minLength || isReference(tokens, index - 2)) continue;
    const at = (offset: number, { length }: string): Range => ({ start: start + offset, end: start + offset + length });
    // Random text has a capital letter. Testing for one is much faster than listing the words.
    if (/[A-Z]/.test(text))
      for (const word of text.matchAll(/[a-z\d]{8,200}/gi)) if (looksRandom(word[0])) yield at(word.index, word[0]);
    if (!/[=:\s]/.test(text)) continue;
    // A variable becomes plain text of the same length, so that it is found in the position of a password.
    const plain = text.replaceAll(variable, ({ length }) => "x".repeat(length));
    for (const password of findPasswords(plain)) yield at(password.start, password.text);
    for (const { 0: whole, 1: name = "", 2: value = "", index: offset } of plain.matchAll(assignment)) {
      const isPassword = name.startsWith("user_") || isPasswordKey(name);
      if (isPassword && !isHarmless(value)) yield at(offset + whole.length, value);
    }
  }
}

const minLength = 4;
const variable = /\$\{([\w.-]+)\}/g;
/** A flag or a JAAS entry, even if its name is misspelled or its quote isn't closed. */
const assignment = /(?<![\w.-])([\w.-]{1,200})[^\w"]?= ?(?:\\?["'])?(?=([^\s"'\\;]{1,200}))/g;

/** A mistyped URL: `zk:/user:password@host`, a missing colon, or a password with a slash or a space. The group precedes the password. */
const login = /((?<![\w.-])[\w.-]{1,64}:|\bzk:\/\/)(?<!\b(?:env|file):)(?![/ ])([^"@:,\n]{1,200})(?=@(?!sha\d+:))/g;

/** The value of a key that takes a ZooKeeper URL or a reference, or such a URL anywhere. */
const zkValue =
  /(?:\b(?:zk|zk_hosts|master) {0,99}= {0,99}(?![\w.]{1,99}\(|[ [{])|(?=\bzk:\/\/))("[^"\n]{1,2000}|[^\s"]{1,2000})/g;
/** The quote, the scheme and the user, as far as they are there. */
const beforePassword = /^"?(?:zk:?\/+)*(?:[\w.-]{0,64}:)?/i;

/** Searches the whole text, because a URL with a mistake can be several tokens. */
function* findLogins(text: string): Iterable<Range> {
  for (const { 0: whole, 1: value = "", index } of text.matchAll(zkValue)) {
    const start = index + whole.length - value.length;
    const hasStray = strayPasswordIn(value) !== undefined;
    const end = hasStray ? value.length : value.lastIndexOf("@");
    const offset = value.includes("@") ? beforePassword.exec(value)?.[0].length : strayPasswordIn(value);
    if (offset !== undefined && offset < end) yield { start: start + offset, end: start + end };
  }
  if (!text.includes("@")) return;
  for (const { 0: whole, 1: before = "", index } of text.matchAll(login))
    yield { start: index + before.length, end: index + whole.length };
}

/** The literal parts of a range, without its quotes. Adds the variables in it to `variables`. */
function withoutVariables({ start, end }: Range, source: string, variables: Set<string>): readonly Range[] {
  const text = source.slice(start, end);
  const isVariable = /^\$[a-z_][\w.-]*$/i.test(text) && /^[\s=:([]$/.test(source[start - 1] ?? " ");
  if (isVariable) {
    variables.add(text.slice(1));
    return [];
  }
  const parts: Range[] = [];
  let next = start;
  for (const { 0: whole, 1: name, index } of text.matchAll(/^"{1,3}|"{1,3}$|\$\{([\w.-]+)\}/g)) {
    if (name !== undefined) variables.add(name);
    parts.push({ start: next, end: start + index });
    next = start + index + whole.length;
  }
  return [...parts, { start: next, end }].filter((part) => part.start < part.end);
}
