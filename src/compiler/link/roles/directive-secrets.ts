// Moves the secrets in the commands of a unit into variables. Every user can read a unit's commands with `systemctl show`.
import { findPasswords } from "../../../support/plain-passwords.ts";
import { isKnown, matches, PlainPassword, Secret } from "../../../support/secret.ts";
import type { Datum } from "../../catalog/datum.ts";
import { rejectValue } from "../../catalog/types/text.ts";
import { allOf, type Report } from "../../catalog/value-type.ts";
import { quoteFor } from "../../model/commands/nested-code.ts";
import { unitRoutes } from "../../model/commands/unit-command.ts";
import { secretVariablePrefix } from "../../model/unit-directives.ts";
import { notedPasswords } from "../values/passwords.ts";

/**
 * Adds the secrets to `variables`. Returns undefined if an error was reported.
 *
 * `name` is the directive, and `datum` its value. For `ExecStartPre = "/bin/login --password ${password}"`, the result is the
 * string `/bin/login --password ${MESOSC_SECRET_EXECSTARTPRE_1}`, and that variable gets the password.
 */
export function withoutSecrets(
  datum: Datum,
  name: string,
  variables: Map<string, Secret>,
  report: Report,
): Datum | undefined {
  if (datum.kind === "list") {
    const items = allOf(datum.items.map((item) => withoutSecrets(item, name, variables, report)));
    return items && { ...datum, items };
  }
  if (datum.kind === "word" || datum.kind === "string")
    return { ...datum, text: withoutPasswords(datum.text, name, notedPasswords(datum), variables) };
  if (datum.kind !== "secret") return datum;
  const reject = (expected: string): undefined => rejectValue(datum, { name }, expected, report);
  const parts = Secret.partsOf(datum.text).filter((part) => part !== "");
  let text = "";
  for (const [index, part] of parts.entries()) {
    if (typeof part === "string") {
      text += part;
      continue;
    }
    if (isKnown(part) && matches(part, /\p{Cc}|\p{Noncharacter_Code_Point}/u)) return reject("a secret on one line");
    const variable = addVariable(part, name, variables);
    // systemd's prefixes `-`, `+` and `!` may precede the command. `@` may not, because it makes the second word argv[0].
    const isWholeCommand = /^[-+!]*$/.test(text) && index === parts.length - 1;
    if (isWholeCommand) {
      if (isKnown(part) && !matches(part, /^\s*"?\//)) return reject("a command that starts with an absolute path");
      // systemd splits `$NAME` into words and honors its quotes, but doesn't take the program from a variable.
      text += `/usr/bin/env $${variable}`;
      continue;
    }
    const followsProgram = /\S\s/.test(text);
    if (!followsProgram) return reject("a secret as the whole command, or in its arguments");
    if (colonPrefix.test(text)) return reject("a command without the prefix `:`, which disables variables");
    // systemd would read a single `$`, `%` or `\` together with the `$` of the reference.
    const endsInEscape = /[$%\\]$/.test(text.replaceAll(/\$\$|%%|\\./g, ""));
    if (endsInEscape) return reject("`$$`, `%%` or `\\\\` before the secret");
    text += `\${${variable}}`;
  }
  // A route lists the shells that parse a secret after systemd has expanded it, and the value is quoted for them. In
  // `/bin/sh -c "login '${password}'"`, the password `it's` becomes `it'\''s`.
  for (const [variable, route] of unitRoutes(text)) {
    const secret = variables.get(variable);
    if (secret !== undefined) variables.set(variable, quoteFor(route, secret));
  }
  return { kind: "string", text: withoutPasswords(text, name, notedPasswords(datum), variables), span: datum.span };
}

const colonPrefix = /^\s*[-@+!]*:/;

/** Returns the name of the variable. */
function addVariable(secret: Secret, directive: string, variables: Map<string, Secret>): string {
  const variable = `${secretVariablePrefix}${directive.toUpperCase()}_${variables.size + 1}`;
  variables.set(variable, secret);
  return variable;
}

/**
 * One element of a command line. The first group is syntax whose meaning a variable can't reproduce: a variable, a specifier, an
 * escape sequence, a quote or a separator. The second group is the character that any other element stands for.
 */
const element =
  /(\$\{\w*\}|(?<![^\s"'])\$\w+|%[^%]|\\(?:x..|u.{4}|U.{8}|\d{3}|[^\\"'])|["'\s]|(?<!\S);(?!\S))|(?:%(?=%)|\$(?=\$)|\\)?([^])/gu;

/**
 * Moves the passwords in plain text into variables. The program gets the same arguments as from the original line: for
 * `/bin/login --password 5%%off`, the variable is `5%off`.
 */
function withoutPasswords(
  line: string,
  name: string,
  noted: readonly string[],
  variables: Map<string, Secret>,
): string {
  // systemd expands no variables in the path of the program, or after the prefix `:`.
  const programEnd = colonPrefix.test(line) ? line.length : (/^\s*\S*/.exec(line)?.[0].length ?? 0);
  const passwords = findPasswords(line, "", noted).filter(({ start }) => start > programEnd);
  if (passwords.length === 0) return line;
  let [result, hidden, isCertain] = ["", "", false];
  const flush = (): void => {
    if (hidden === "") return;
    // systemd would read a single `$` together with that of the reference.
    if (result.replaceAll("$$", "").endsWith("$")) result += "$";
    result += `\${${addVariable(new PlainPassword(hidden, isCertain), name, variables)}}`;
    hidden = "";
  };
  for (const { 0: written, 2: character, index } of line.matchAll(element)) {
    const password = passwords.find(({ start, end }) => start < index + written.length && index < end);
    if (password === undefined || character === undefined) {
      flush();
      result += written;
    } else {
      hidden += character;
      isCertain = password.isCertain;
    }
  }
  flush();
  return result;
}
