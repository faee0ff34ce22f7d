// Moves the secrets in a shell command, such as a backup's `after`, into shell variables, so that the shell never parses them as code.
//
// With the password `it's`, the command `upload --password ${password}` becomes:
//
//     mesosc_secret_1='it'\''s'
//     upload --password "${mesosc_secret_1}"
//
// To parse the command, each secret is replaced with a single placeholder character, a hole. The result is called the outline.
import { joinTexts, Secret, type Text } from "../../../support/secret.ts";
import type { Setting } from "../../model/cluster.ts";
import { quoteFor, routesIn, singleQuoted } from "../../model/commands/nested-code.ts";
import { isHole, outlineOf } from "../../model/commands/outline.ts";
import { parseScript, type Place } from "../../model/commands/shell-script.ts";

/**
 * A secret that is the whole command stays code. Undefined if a secret is where the shell expands no variables, as in a
 * here-document with a quoted delimiter (`<<'END'`).
 */
export function shellCommand({ option, text, secret: command }: Setting): Text | undefined {
  if (command === undefined) return text;
  const outline = outlineOf(command);
  if (isHole(outline.text)) return command;
  let code = option.name === "after" ? withArchive(outline.text) : outline.text;
  const { commands, places } = parseScript(code);
  // A route lists the further shells that parse a secret, such as the remote one of `ssh db "login ${password}"`.
  const routes = routesIn(commands);
  const assignments: Text[] = [];
  for (const [hole, secret] of outline.secrets) {
    const place = places.get(hole);
    if (place === undefined || place.within === "quoted-document") return undefined;
    const name = `mesosc_secret_${assignments.length + 1}`;
    // `quoteFor` quotes the value for those shells, and `singleQuoted` for this assignment.
    assignments.push(joinTexts([`${name}=`, Secret.quoted(quoteFor(routes.get(hole), secret), singleQuoted)]));
    code = withReference(code, hole, place, `\${${name}}`);
  }
  return Secret.maskedLike(joinTexts([...assignments, code], "\n"), command);
}

/** As in the backup script, a command that is a single word gets the archive as its argument. */
export function withArchive(command: string): string {
  return /\s/.test(command) ? command : `${command} "$1"`;
}

/** Replaces the hole with a reference that the shell expands without splitting it. A "document" is a here-document. */
function withReference(code: string, hole: string, { within, isJoined }: Place, reference: string): string {
  const [before = "", after = ""] = code.split(new RegExp(hole, "u"));
  // A `\` or `$` before the secret must not join its reference.
  const start = isJoined ? `${before.slice(0, -1)}\\${before.slice(-1)}` : before;
  if (within === "double-quotes" || within === "document") return start + reference + after;
  if (within === "word") return `${start}"${reference}"${after}`;
  // Single quotes are closed before the reference, and reopened after it. In a comment, the form doesn't matter.
  return `${start}'"${reference}"'${after}`;
}
