// Lists the strings that must not appear in a quoted line of a service's log.
import { findPasswords } from "../../support/plain-passwords.ts";
import { ifKnown, reveal, Secret, type Text } from "../../support/secret.ts";
import type { RecordValue } from "../../compiler/record/record.ts";
import { isList, isRecordText } from "../../compiler/record/value.ts";

/**
 * A daemon can log a whole value, or only the password in it: of one user in a JAAS file, for example. The result has
 * both for a secret, and the passwords in all other values. Missing secrets are omitted.
 */
export function loggedSecrets(settings: readonly (readonly [name: string, value: RecordValue])[]): readonly Secret[] {
  const found = settings
    .flatMap(([name, value]) => textsIn(name, value))
    .flatMap(([name, text]) => {
      const secrets = [text, ...Secret.partsOf(text)].filter((part) => part instanceof Secret);
      const revealed = secrets.flatMap((secret) => ifKnown(() => reveal(secret)) ?? []);
      // A script may log a secret with the `echo` of dash, which replaces escape sequences, and prints the text between them.
      const pieces = revealed.flatMap((each) =>
        each.split(/\\(?:[\\abcefnrtv]|[0-7]{1,4})/).map((piece) => piece.trim()),
      );
      return [...revealed, ...pieces, ...passwordsIn(ifKnown(() => reveal(text)) ?? "", name)];
    });
  return Array.from(new Set(found), (text) => new Secret(text));
}

/** The strings in a value, each with the name of the setting that it is the value of. */
function textsIn(name: string, value: RecordValue): readonly (readonly [name: string, text: Text])[] {
  // The third kind of text is the digest of a secret, which contains nothing to hide.
  if (isRecordText(value)) return typeof value === "string" || value instanceof Secret ? [[name, value]] : [];
  if (isList(value)) return value.flatMap((item) => textsIn(name, item));
  // Resources and attributes, such as `{ parts: { rack: "r1" } }`, have a name for each part.
  if ("parts" in value) return Object.entries(value.parts);
  // A ZooKeeper URL has `{ servers, login: "bob:hunter2" }`. That is only a part of the setting's value, so it gets no name.
  return "login" in value && value.login !== undefined ? textsIn("", value.login) : [];
}

/** Each password as it is written, without escapes, and without the user of `USER:PASSWORD`. */
function passwordsIn(text: string, name: string): readonly string[] {
  // With the name `password`, all of `a password=x1234 b` is the password. Only the search without a name finds `x1234`.
  return [...findPasswords(text, name), ...findPasswords(text)].flatMap((password) => [
    password.text,
    password.text.replaceAll(/\\(["\\])/g, "$1"),
    password.text.replace(/^[\w.@-]*:/, ""),
  ]);
}
