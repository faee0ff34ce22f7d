// Moves the secrets in the commands of a unit into variables. Every user can read a unit's commands with `systemctl show`.
import { isKnown, matches, Secret } from "../../../support/secret.ts";
import type { Datum } from "../../catalog/datum.ts";
import { rejectValue } from "../../catalog/types/text.ts";
import { allOf, type Report } from "../../catalog/value-type.ts";
import { quoteFor } from "../../model/commands/nested-code.ts";
import { unitRoutes } from "../../model/commands/unit-command.ts";
import { secretVariablePrefix } from "../../model/unit-directives.ts";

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
    const variable = `${secretVariablePrefix}${name.toUpperCase()}_${variables.size + 1}`;
    variables.set(variable, part);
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
    const hasColonPrefix = /^[-@+!]*:/.test(text);
    if (hasColonPrefix) return reject("a command without the prefix `:`, which disables variables");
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
  return { kind: "string", text, span: datum.span };
}
