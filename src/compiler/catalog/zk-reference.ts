// The syntax of a reference to an ensemble, which can have credentials: `main`, `main/mesos`, `"mesos:${password}@main/mesos"`.
import { Secret } from "../../support/secret.ts";
import { partOf, spanText, type Span } from "../text/source.ts";
import { plainText, type Datum } from "./datum.ts";

export interface ZkReference {
  /** `main/mesos`. It never comes from a secret, so messages can quote it. */
  readonly location: string;
  readonly hasCredentials: boolean;
}

/** Undefined for a URL, an address or any other value. Neither the ensemble nor the credentials are validated. */
export function referenceIn(datum: Datum): ZkReference | undefined {
  const text = publicEnd(datum);
  const at = text.lastIndexOf("@");
  const location = text.slice(at + 1);
  if (!/^[^\s:,/][^\s:,]*$/.test(location) || (at < 0 && datum.kind === "secret")) return undefined;
  return urlOrPath.test(publicStart(datum)) ? undefined : { location, hasCredentials: at >= 0 };
}

const urlOrPath = /^(?:zk:\/|\/|[\w+.-]+:\/\/)/;

/** The text before the first secret, or all of a plain string. */
export function publicStart(datum: Datum): string {
  return leadingStrings(partsOf(datum)).join("");
}

/** The text after the last secret, or all of a plain string. */
export function publicEnd(datum: Datum): string {
  return leadingStrings(partsOf(datum).toReversed()).toReversed().join("");
}

function partsOf(datum: Datum): readonly (string | Secret)[] {
  return datum.kind === "secret" ? Secret.partsOf(datum.text) : [plainText(datum) ?? ""];
}

function leadingStrings(parts: readonly (string | Secret)[]): readonly string[] {
  const end = parts.findIndex((part) => typeof part !== "string");
  return parts.slice(0, end < 0 ? undefined : end).filter((part) => typeof part === "string");
}

/** The credentials in the source of a URL or a reference, such as `mesos:${password}`. Undefined if the source has no `@`. */
export function credentialsSpan(value: Span): Span | undefined {
  const source = spanText(value);
  const start = /^(?:"{1,3}(?:zk:\/\/)?|zk:\/\/)/.exec(source)?.[0].length ?? 0;
  const end = source.lastIndexOf("@");
  return end < start || /^(?:\/|\w+\()/.test(source.slice(start)) ? undefined : partOf(value, start, end);
}

/** Where the source of a value has `text` after its credentials. Undefined if a variable supplies that text. */
export function spanAfterCredentials(value: Span, text: string): Span | undefined {
  const start = spanText(value).lastIndexOf("@") + 1;
  const isWritten = start > 0 && text !== "" && spanText(value).startsWith(text, start);
  return isWritten ? partOf(value, start, start + text.length) : undefined;
}

/** `mesos:${password}`, `${user}:${password}` or `${login}`. */
const withoutLiteralPassword = /^(?:(?:[\w.@-]+|\$\{[\w.-]+\}):)?\$\{[\w.-]+\}$/;

/** The credentials in the source of a value, if a message can repeat them. */
export function quotableCredentials(value: Span | undefined): string | undefined {
  const span = value && credentialsSpan(value);
  return span && withoutLiteralPassword.test(spanText(span)) ? spanText(span) : undefined;
}

/** The credentials of a value for a message. A literal password becomes `…`, and a value that is one secret gets placeholders. */
export function showCredentials(value: Span | undefined): string {
  const span = value && credentialsSpan(value);
  const user = span && /^[\w.-]+(?=:)/.exec(spanText(span))?.[0];
  return quotableCredentials(value) ?? (user === undefined ? "USER:${password}" : `${user}:…`);
}
