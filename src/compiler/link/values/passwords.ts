// Turns the passwords that aren't declared with `secret(…)` into secrets, so that every later stage protects them alike.
//
// It runs on a value that its type has already validated, and changes no character of it. In `-Ddb.password=hunter2`, only
// `hunter2` becomes a secret, so checks still see the name of the property.
import { memoizeText } from "../../../support/memoize.ts";
import { harmless } from "../../../support/password-patterns.ts";
import { findPasswords, type Password } from "../../../support/plain-passwords.ts";
import { joinTexts, PlainPassword, Secret, type Text } from "../../../support/secret.ts";
import type { Datum } from "../../catalog/datum.ts";
import type { Option } from "../../catalog/option.ts";
import { SecretNumber } from "../../catalog/types/json.ts";
import { readValue } from "../../catalog/types.ts";
import type { Report } from "../../catalog/value-type.ts";
import { fieldOf, type Json, type Value } from "../../catalog/value.ts";
import { isPasswordKey } from "../../diagnostics/source-passwords.ts";
import { jaasOption } from "../../model/java/jaas.ts";

/** Converts a datum to a value; undefined if an error was reported. */
export type Interpret = (datum: Datum, report: Report) => Value | undefined;

/** For a name that the user chose, which can be misspelled. */
const isPasswordName = memoizeText(isPasswordKey);

/** The text, if it is a password because of the variable, the label, the key or the file that it comes from. */
export function namedPassword(name: string, text: Text): readonly string[] {
  const password = typeof text === "string" && isPasswordName(name) ? text.trim() : "";
  return password === "" || harmless.test(password) ? [] : [password];
}

/** Notes that a string is a password wherever it is used, as after `let db_password = "hunter2"`. */
export function withName(datum: Datum, name: string): Datum {
  if (datum.kind !== "word" && datum.kind !== "string" && datum.kind !== "file") return datum;
  const own = namedPassword(name, datum.text);
  return own.length === 0 ? datum : { ...datum, passwords: [...own, ...(datum.passwords ?? [])] };
}

/** The passwords that `withName` has noted in a value. */
export function notedPasswords(datum: Datum): readonly string[] {
  if (datum.kind === "list") return datum.items.flatMap(notedPasswords);
  if (datum.kind === "map") return datum.entries.flatMap(({ value }) => notedPasswords(value));
  return datum.passwords ?? [];
}

/** `name` is the key of which the text is the value, and `noted` is the result of `notedPasswords`. */
function withSecretPasswords(text: Text, name: string, noted: readonly string[]): Text {
  if (typeof text !== "string") return text;
  const passwords = findPasswords(text, name, noted);
  return passwords.length === 0 ? text : joinTexts(splitAtPasswords(text, passwords));
}

/** Like `withSecretPasswords`, for an environment variable or a key in JSON. */
export function withSecretEntry(text: Text, name: string, noted: readonly string[]): Text {
  return withSecretPasswords(text, name, [...noted, ...namedPassword(name, text)]);
}

function splitAtPasswords(text: string, passwords: readonly Password[]): readonly Text[] {
  const parts = passwords.flatMap((password, index) => [
    text.slice(passwords[index - 1]?.end ?? 0, password.start),
    new PlainPassword(password.text, password.isCertain),
  ]);
  return [...parts, text.slice(passwords.at(-1)?.end ?? 0)].filter((part) => part !== "");
}

/** Reads a value like `interpret`, with its passwords as secrets. */
export function protecting(option: Option, interpret?: Interpret): Interpret {
  return (datum, report) => {
    const value = interpret === undefined ? readValue(datum, option, report) : interpret(datum, report);
    return value && protectPasswords(value, datum, option);
  };
}

/** A setting that accepts no `secret(…)`, such as a path or an attribute, stays as it is. */
function protectPasswords(value: Value, datum: Datum, option: Option): Value {
  const { name, type, values } = option;
  if (values !== undefined) return value;
  switch (value.kind) {
    case "text":
      if (type !== "string" && type !== "url") return value;
      return { ...value, text: withSecretPasswords(value.text, name, notedPasswords(datum)) };
    case "list": {
      const noted = notedPasswords(datum);
      return { ...value, items: value.items.map((item) => withSecretPasswords(item, name, noted)) };
    }
    case "json":
      return { ...value, json: protectJson(value.json, name, notedPasswords(datum)) };
    case "content":
      return { ...value, text: protectContent(value.text, option, notedPasswords(datum)) };
    default:
      return value;
  }
}

function protectContent(text: Text, { name }: Option, noted: readonly string[]): Text {
  // JAAS has more ways to write a password than the patterns cover, such as `user_kafka=12`.
  if (name === jaasOption && typeof text === "string" && /\b(?:password|user_\S+?)\s*=/.test(text))
    return new Secret(text);
  return withSecretPasswords(text, "", noted);
}

function protectJson(json: Json, name: string, noted: readonly string[]): Json {
  if (typeof json === "string") return withSecretEntry(json, name, noted);
  if (typeof json === "number") {
    const isPassword = withSecretEntry(String(json), name, noted) instanceof Secret;
    return isPassword ? new SecretNumber(String(json), false) : json;
  }
  if (json === null || typeof json === "boolean" || json instanceof Secret) return json;
  if (Array.isArray(json)) return json.map((item: Json) => protectJson(item, name, noted));
  // Mesos lists variables and parameters as `{ name, value }` or `{ key, value }`.
  const label = fieldOf(json, "name") ?? fieldOf(json, "key");
  const nameOf = (key: string): string => (key === "value" && typeof label === "string" ? label : key);
  return Object.fromEntries(Object.entries(json).map(([key, item]) => [key, protectJson(item, nameOf(key), noted)]));
}
