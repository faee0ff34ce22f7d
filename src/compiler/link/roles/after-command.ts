// Moves the secrets in a shell command, such as a backup's `after`, into shell variables, so that the shell never parses them as code.
import { hasPlainPassword, maskPlainPasswords } from "../../../support/plain-passwords.ts";
import { joinTexts, mapText, Secret, type Text } from "../../../support/secret.ts";
import type { Setting } from "../../model/cluster.ts";

/** Stands for a secret while the command is scanned. It is a lone surrogate, which no value contains. */
const hole = "\u{D800}";

/** A secret that is the whole command stays code. Undefined if a secret is where the shell expands no variables. */
export function shellCommand({ option, text, secret: command }: Setting): Text | undefined {
  // `secret-in-source` reports a hard-coded password, which must still stay out of public files.
  if (command === undefined) return hasPlainPassword(text) ? new Secret(text, () => maskPlainPasswords(text)) : text;
  const parts = Secret.partsOf(command).filter((part) => part !== "");
  if (parts.length === 1) return command;
  const outline = parts.map((part) => (part instanceof Secret ? hole : part)).join("");
  const code = withReferences(option.name === "after" ? withArchive(outline) : outline);
  if (code === undefined) return undefined;
  const assignments = parts
    .filter((part) => part instanceof Secret)
    .map((secret, index): Text => mapText(secret, (text) => `${variableName(index)}=${singleQuoted(text)}`));
  return Secret.maskedLike(joinTexts([...assignments, code], "\n"), command);
}

/** As in the backup script, a command that is a single word gets the archive as its argument. */
export function withArchive(command: string): string {
  return /\s/.test(command) ? command : `${command} "$1"`;
}

function variableName(index: number): string {
  return `mesosc_secret_${index + 1}`;
}

/** A secret with a `\` or `$` that would join its reference, an escaped character, `$(`, or any other character. */
const token = /^(?:[\\$]?\u{D800}|\\[^]|\$[($]|[^])/u;

/** Captures the quote of the delimiter, the delimiter, the rest of the line, and the document with its last line. */
const hereDocument = /^<<-?[\t ]*(["'\\]?)([^\s"';&|<>()]+)["']?([^\n]*\n)((?:[^\n]*\n)*?\t*\2(?=\n|$))/;

function withReferences(outline: string): string | undefined {
  let count = 0;
  const quotedDocuments: string[] = [];
  const reference = (): string => `\${${variableName(count++)}}`;

  /** `open` has the awaited closing quotes and parentheses, and `<<` for a here-document. */
  function scan(text: string, open: string[]): string {
    let result = "";
    for (let at = 0; at < text.length;) {
      const rest = text.slice(at);
      const isQuoted = open.at(-1) === '"' || open.at(-1) === "<<";
      const startsWord = /^[\s;&|(]?$/.test(text.charAt(at - 1));
      const literal = isQuoted ? null : (startsWord ? /^(?:'[^']*'|#.*)/ : /^'[^']*'/).exec(rest);
      const document = isQuoted ? null : hereDocument.exec(rest);
      const [next = ""] = literal ?? document ?? token.exec(rest) ?? [];
      at += next.length;
      if (literal !== null) result += next.replaceAll(/\u{D800}/gu, () => `'"${reference()}"'`);
      else if (document !== null) {
        const [, quote, , line = "", body = ""] = document;
        if (quote !== "") quotedDocuments.push(body);
        result += next.slice(0, -line.length - body.length) + scan(line, open) + scan(body, ["<<"]);
      } else if (next.endsWith(hole)) {
        if (next !== hole) result += `\\${next.charAt(0)}`;
        result += isQuoted ? reference() : `"${reference()}"`;
      } else {
        result += next;
        track(next, open, isQuoted);
      }
    }
    return result;
  }

  const code = scan(outline, []);
  return quotedDocuments.some((body) => /\u{D800}/u.test(body)) ? undefined : code;
}

function track(next: string, open: string[], isQuoted: boolean): void {
  const innermost = open.at(-1);
  if (next === innermost) open.pop();
  else if (next === "$(" || (next === "(" && !isQuoted)) open.push(")");
  else if (next === "`" || (next === '"' && !isQuoted)) open.push(next);
}

function singleQuoted(text: string): string {
  return `'${text.replaceAll("'", String.raw`'\''`)}'`;
}
