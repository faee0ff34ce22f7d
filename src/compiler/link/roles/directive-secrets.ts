// Moves the secrets in the commands of a unit into variables. Every user can read a unit's commands with `systemctl show`.
import { isKnown, matches, Secret } from "../../../support/secret.ts";
import type { Datum } from "../../catalog/datum.ts";
import { rejectValue } from "../../catalog/types/text.ts";
import { allOf, type Report } from "../../catalog/value-type.ts";
import { quoteFor } from "../../model/commands/nested-code.ts";
import { unitRoutes } from "../../model/commands/unit-command.ts";
import { secretVariablePrefix } from "../../model/unit-directives.ts";

/** Adds the secrets to `variables`. Returns undefined if an error was reported. */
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
    if (/^[-+!]*$/.test(text) && index === parts.length - 1) {
      if (isKnown(part) && !matches(part, /^\s*"?\//)) return reject("a command that starts with an absolute path");
      // systemd splits `$NAME` into words and honors its quotes, but doesn't take the program from a variable.
      text += `/usr/bin/env $${variable}`;
    } else if (!/\S\s/.test(text)) return reject("a secret as the whole command, or in its arguments");
    else if (/^[-@+!]*:/.test(text)) return reject("a command without the prefix `:`, which disables variables");
    else if (/[$%\\]$/.test(text.replaceAll(/\$\$|%%|\\./g, "")))
      return reject("`$$`, `%%` or `\\\\` before the secret");
    else text += `\${${variable}}`;
  }
  for (const [variable, route] of unitRoutes(text)) {
    const secret = variables.get(variable);
    if (secret !== undefined) variables.set(variable, quoteFor(route, secret));
  }
  return { kind: "string", text, span: datum.span };
}
