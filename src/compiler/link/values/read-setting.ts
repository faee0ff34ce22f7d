// Reads an entry of a block as the value of an option.
import { plainText, type Datum } from "../../catalog/datum.ts";
import type { Option } from "../../catalog/option.ts";
import { printValue, readValue } from "../../catalog/types.ts";
import type { Report } from "../../catalog/value-type.ts";
import type { Value } from "../../catalog/value.ts";
import { diagnose } from "../../diagnostics/code.ts";
import type { Setting, Origin } from "../../model/cluster.ts";
import { secretInSource, type HardCodedSecret, secretSuspected } from "../codes.ts";
import type { Entry } from "./blocks.ts";
import type { NodeView } from "./node-view.ts";
import type { Resolver } from "./resolve.ts";
import { jsonDatum } from "../../catalog/json-datum.ts";
import { JsonError } from "../../../support/json.ts";
import { findPasswords } from "../../../support/plain-passwords.ts";
import { mapText, Secret } from "../../../support/secret.ts";
import type { Span } from "../../text/source.ts";
import { splitZkUrl } from "../../catalog/zk-url.ts";

/** Converts a datum to a value; undefined if an error was reported. */
export type Interpret = (datum: Datum, report: Report) => Value | undefined;

/** Returns undefined if an error was reported. `tick` is required for options that are measured in ticks. */
export function readSetting(
  entry: Entry,
  option: Option,
  node: NodeView | undefined,
  { resolver, report }: { readonly resolver: Resolver; readonly report: Report },
  tick?: number,
  interpret: Interpret = (datum, reportError) => readValue(datum, option, reportError),
): Setting | undefined {
  const datum = resolver.datum(entry.value, node);
  if (datum === undefined) return undefined;
  reportLiteralSecrets(datum, option, report, interpret);
  const value = interpret(datum, withUseSite(entry, report));
  if (value === undefined) return undefined;
  const spans = { keySpan: entry.keySpan, valueSpan: entry.value.span };
  return makeSetting(option, value, resolver.origin(entry.value), tick, spans);
}

/** Whether a setting is a shell command, or a command of a unit. */
export function isCommand(name: string): boolean {
  return name === "after" || name === "command" || name.startsWith("Exec");
}

/** The advice for a password that was probably meant to refer to a variable or a file. */
function recognizeReference(text: string): HardCodedSecret["advice"] {
  if (/^(?:\$[A-Z][A-Z_\d]*|env:\w+|file:\S+)$/.test(text)) return "wrap";
  return /:\$[A-Z][A-Z_\d]+(?:$|@)/.test(text) ? "add braces" : undefined;
}

/** `interpret` determines whether the advice can be to use a secret. */
export function reportLiteralSecrets(datum: Datum, option: Option, report: Report, interpret?: Interpret): void {
  const key = option.name;
  const whole = literalSecrets(datum, option);
  for (const each of whole) {
    const advice = isPlain(each) ? recognizeReference(each.text) : undefined;
    report(diagnose(secretInSource, each.span, { key, advice }, { redact: [each.span] }));
  }
  if (whole.length > 0) return;
  const acceptsSecret = (span: Span): boolean =>
    interpret === undefined || interpret(asSecret(datum, span), () => undefined) !== undefined;
  reportPasswords(datum, key, report, acceptsSecret);
}

/** Reports the passwords in the strings of a value. Only the certain ones are warnings. */
export function reportPasswords(
  datum: Datum,
  key: string,
  report: Report,
  acceptsSecret: (span: Span) => boolean = () => true,
): void {
  for (const { name, text, span } of namedStrings(datum, key)) {
    const passwords = findPasswords(text, name);
    if (passwords.length === 0) continue;
    const code = passwords.some(({ isCertain }) => isCertain) ? secretInSource : secretSuspected;
    const advice = !acceptsSecret(span)
      ? "remove"
      : passwords[0]?.text === text && !text.includes("://")
        ? undefined
        : "interpolate";
    report(diagnose(code, span, { key, advice }, { redact: [span] }));
  }
}

/** The datum with a secret in place of the string at a span. */
function asSecret(datum: Datum, span: Span): Datum {
  if (datum.kind === "list") return { ...datum, items: datum.items.map((item) => asSecret(item, span)) };
  if (datum.kind === "map")
    return { ...datum, entries: datum.entries.map((entry) => ({ ...entry, value: asSecret(entry.value, span) })) };
  if (!isPlain(datum) || datum.span !== span) return datum;
  // The prefix of a unit's command isn't part of the secret.
  return { kind: "secret", text: new Secret(datum.text.replace(/^[-+!]+(?=\/)/, "")), span };
}

/** The plain strings in a value, each with its key. */
function namedStrings(datum: Datum, name: string): readonly { name: string; text: string; span: Span }[] {
  if (isPlain(datum)) return [{ name, text: datum.text, span: datum.span }];
  if (datum.kind === "list") return datum.items.flatMap((item) => namedStrings(item, name));
  if (datum.kind !== "map") return [];
  // Mesos lists variables and parameters as `{ name, value }` or `{ key, value }`.
  const label = datum.entries.find(({ key }) => key === "name" || key === "key")?.value;
  return datum.entries.flatMap(({ key, value }) =>
    namedStrings(value, key === "value" && label !== undefined ? (plainText(label) ?? key) : key),
  );
}

/** Creates a setting with its formatted value. `spans` is omitted for settings that aren't in the cluster file. */
export function makeSetting(
  option: Option,
  value: Value,
  origin: Origin,
  tick?: number,
  { keySpan, valueSpan }: Partial<Pick<Setting, "keySpan" | "valueSpan">> = {},
): Setting {
  const printed = printValue(value, option, tick);
  // Only these types separate passwords from public parts. In the others, literal text next to a secret may be a password too.
  const hasPublicParts =
    option.facts.sensitive !== true || value.kind === "zk" || ["users", "credentials"].includes(option.type);
  const text = hasPublicParts ? printed : mapText(printed, (whole) => whole);
  const secret = typeof text === "string" ? undefined : text;
  return { option, value, text: String(text), secret, origin, keySpan, valueSpan };
}

/** An error in a variable's value points at the `let`. This adds the setting that uses it as a related location. */
function withUseSite(entry: Entry, report: Report): Report {
  const { source, start, end } = entry.value.span;
  return (diagnostic) => {
    const { span } = diagnostic;
    const isInside = span.source === source && span.start >= start && span.end <= end;
    const use = { span: entry.keySpan, message: `used for \`${entry.key}\` here` };
    report(isInside ? diagnostic : { ...diagnostic, related: [...diagnostic.related, use] });
  };
}

/** The parts of a value for `option` that are secrets in plain text. */
function literalSecrets(datum: Datum, option: Option): readonly Datum[] {
  if (datum.kind === "secret" || datum.kind === "file") return [];
  if (option.type === "zk" || option.type === "master")
    return isPlain(datum) && splitZkUrl(datum.text)?.credentials?.includes(":") === true ? [datum] : [];
  if (option.type === "zk-hosts")
    return (datum.kind === "list" ? datum.items : [datum]).filter((item) => isPlain(item) && item.text.includes("@"));
  if (option.type === "credentials") return namedSecrets(datum);
  // If a JSON string contains a secret, the whole string is treated as one.
  if (option.type === "json" && option.facts.sensitive !== true && isPlain(datum))
    return namedSecrets(jsonIn(datum)).length > 0 ? [datum] : [];
  if (option.type === "json" && !isPlain(datum)) return namedSecrets(datum);
  if (option.type === "users") {
    return datum.kind === "map" ? datum.entries.flatMap(({ value }) => (isPlain(value) ? [value] : [])) : [];
  }
  if (option.facts.sensitive !== true || option.type === "path") return [];
  // The path of a file with the secret.
  if (isPlain(datum)) return datum.text === "" || /^(?:file:\/\/)?\//.test(datum.text) ? [] : [datum];
  return datum.kind === "list" ? datum.items.flatMap((item) => literalSecrets(item, option)) : namedSecrets(datum);
}

function isPlain(datum: Datum): datum is Extract<Datum, { kind: "word" | "string" }> {
  return datum.kind === "word" || datum.kind === "string";
}

function jsonIn(datum: Datum & { readonly text: string }): Datum {
  const json = jsonDatum(datum, datum.text);
  return json instanceof JsonError ? datum : json;
}

/** Keys of secrets in JSON; the last three are those of Docker's `config.json`. */
const secretKeys = new Set(["secret", "password", "auth", "identitytoken", "registrytoken"]);

function namedSecrets(datum: Datum): readonly Datum[] {
  if (datum.kind === "list") return datum.items.flatMap(namedSecrets);
  if (datum.kind !== "map") return [];
  return datum.entries.flatMap(({ key, value }) =>
    secretKeys.has(key) && isPlain(value) && value.text !== "" ? [value] : namedSecrets(value),
  );
}
