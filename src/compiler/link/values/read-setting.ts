// Reads an entry of a block as the value of an option.
//
// With `tickTime = 2s` and `let limit = 20s`, ZooKeeper's `initLimit = $limit` passes through this folder as follows:
//
//     blocks.ts    splits a block into entries                    the key `initLimit`, and the syntax of `$limit`
//     resolve.ts   replaces variables, `${…}` and `secret(…)`     a datum, which is a value without a type: the word `20s`
//     this file    parses the datum as the option's type          a `Setting` with a duration, whose text is "10", in ticks
//
// It also warns about passwords in plain text, which passwords.ts turns into secrets. ambiguous.ts, cut-values.ts and pasted-text.ts
// are separate passes, which warn about valid values that were probably meant differently.
import { plainText, type Datum } from "../../catalog/datum.ts";
import type { Option, TypeName } from "../../catalog/option.ts";
import { printValue, readValue } from "../../catalog/types.ts";
import type { Report } from "../../catalog/value-type.ts";
import type { Value } from "../../catalog/value.ts";
import { diagnose, type Diagnostic } from "../../diagnostics/code.ts";
import type { Setting, Origin } from "../../model/cluster.ts";
import { secretInSource, type HardCodedSecret, secretSuspected } from "../codes.ts";
import type { Entry } from "./blocks.ts";
import type { NodeView } from "./node-view.ts";
import type { Interpret } from "./passwords.ts";
import type { Resolver } from "./resolve.ts";
import { jsonDatum } from "../../catalog/json-datum.ts";
import { JsonError } from "../../../support/locate-json.ts";
import { findPasswords, isArbitrary } from "../../../support/plain-passwords.ts";
import { mapText } from "../../../support/secret.ts";
import { isWithin, type Span } from "../../text/source.ts";
import { referenceIn } from "../../catalog/zk-reference.ts";
import { splitZkUrl } from "../../catalog/zk-url.ts";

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
  const problems: Diagnostic[] = [];
  const value = interpret(datum, (problem) => void problems.push(problem));
  reportLiteralSecrets(datum, option, value, entry.value.span, report);
  for (const problem of problems) withUseSite(entry, report)(problem);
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

/** `value` was read from `datum`, and is undefined if that is invalid. `use` is the value as the setting has it, such as `$name`. */
export function reportLiteralSecrets(
  datum: Datum,
  option: Option,
  value: Value | undefined,
  use: Span,
  report: Report,
): void {
  const key = option.name;
  const whole = literalSecrets(datum, option);
  for (const each of whole) {
    let advice = isPlain(each) ? recognizeReference(each.text) : undefined;
    // The name of an ensemble can't be part of a secret.
    if (zkTypes.includes(option.type) && referenceIn(each) !== undefined) advice ??= "interpolate";
    report(diagnose(secretInSource, each.span, { key, advice }, { redact: [each.span] }));
  }
  if (whole.length > 0) return;
  reportPasswords(
    datum,
    key,
    report,
    () => {
      if (value === undefined || option.facts.sensitive === true) return "";
      const printed = printValue(value, option);
      return typeof printed === "string" ? printed : "";
    },
    use,
  );
}

/**
 * Reports the passwords in the strings of a value. Only the certain ones are warnings.
 * `publicText` returns the setting's final text, unless that is a secret.
 */
export function reportPasswords(
  datum: Datum,
  key: string,
  report: Report,
  publicText = (): string => "",
  use = datum.span,
): void {
  for (const { name, string } of namedStrings(datum, key)) {
    const { text, span } = string;
    const passwords = findPasswords(text, name, string.passwords);
    if (passwords.length === 0) continue;
    const code = passwords.some(({ isCertain }) => isCertain) ? secretInSource : secretSuspected;
    const shown = publicText();
    const remaining = new Set(findPasswords(shown, name).map((each) => each.text));
    const isPublic = shown.includes(text.trim()) || passwords.some((each) => remaining.has(each.text));
    // The default advice is to replace the whole string with `secret(…)`. If the password is only a part of it, as in a URL, the
    // advice is to interpolate a secret there. If the setting can't have a secret at all, the password has to be removed.
    const isOnlyPassword = passwords[0]?.text === text && !text.includes("://");
    let advice: HardCodedSecret["advice"];
    if (isPublic) advice = "remove";
    else if (!isOnlyPassword) advice = "interpolate";
    const isRejected = isPublic && passwords.some((each) => each.isCertain || isArbitrary(each.text));
    // The mistake is then the use of a variable, not its definition, which takes no `allow` comment if it is a `-D` flag.
    const location = isRejected && !isWithin(span, use) ? use : span;
    report(diagnose(code, location, { key, advice, isRejected }, { redact: [span] }));
  }
}

interface NamedString {
  readonly name: string;
  readonly string: Plain;
}

/** Adds the plain strings in a value to `found`, each with its key. */
function namedStrings(datum: Datum, name: string, found: NamedString[] = []): readonly NamedString[] {
  if (isPlain(datum)) found.push({ name, string: datum });
  if (datum.kind === "list") for (const item of datum.items) namedStrings(item, name, found);
  if (datum.kind !== "map") return found;
  // Mesos lists variables and parameters as `{ name, value }` or `{ key, value }`.
  const label = datum.entries.find(({ key }) => key === "name" || key === "key")?.value;
  for (const { key, value } of datum.entries)
    namedStrings(value, key === "value" && label !== undefined ? (plainText(label) ?? key) : key, found);
  return found;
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
  // `mapText` keeps the text, but returns a secret that is masked as a whole, instead of only in its secret parts.
  const text = hasPublicParts ? printed : mapText(printed, (whole) => whole);
  const secret = typeof text === "string" ? undefined : text;
  return { option, value, text: String(text), secret, origin, keySpan, valueSpan };
}

/** An error in a variable's value points at the `let`. This adds the setting that uses it as a related location. */
function withUseSite(entry: Entry, report: Report): Report {
  return (diagnostic) => {
    const use = { span: entry.keySpan, message: `used for \`${entry.key}\` here` };
    report(
      isWithin(diagnostic.span, entry.value.span)
        ? diagnostic
        : { ...diagnostic, related: [...diagnostic.related, use] },
    );
  };
}

const zkTypes: readonly TypeName[] = ["zk", "master", "zk-hosts", "zk-path"];

/** The parts of a value for `option` that are secrets in plain text. */
function literalSecrets(datum: Datum, option: Option): readonly Datum[] {
  if (datum.kind === "secret" || datum.kind === "file") return [];
  if (zkTypes.includes(option.type) && referenceIn(datum)?.hasCredentials === true) return [datum];
  if (option.type === "zk" || option.type === "master")
    return isPlain(datum) && splitZkUrl(datum.text)?.credentials?.includes(":") === true ? [datum] : [];
  if (option.type === "zk-hosts")
    return (datum.kind === "list" ? datum.items : [datum]).filter((item) => isPlain(item) && item.text.includes("@"));
  if (option.type === "credentials") return namedSecrets(datum);
  // If a JSON string contains a secret, the whole string is treated as one. Sensitive options are handled below.
  if (option.type === "json" && option.facts.sensitive !== true && isPlain(datum))
    return namedSecrets(jsonIn(datum)).length > 0 ? [datum] : [];
  // In JSON that is written as a map or a list, each secret has its own position.
  if (option.type === "json" && !isPlain(datum)) return namedSecrets(datum);
  if (option.type === "users") {
    return datum.kind === "map" ? datum.entries.flatMap(({ value }) => (isPlain(value) ? [value] : [])) : [];
  }
  if (option.facts.sensitive !== true || option.type === "path") return [];
  // A string is the secret itself, unless it is empty, or the path of a file that has the secret.
  if (isPlain(datum)) return datum.text === "" || /^(?:file:\/\/)?\//.test(datum.text) ? [] : [datum];
  return datum.kind === "list" ? datum.items.flatMap((item) => literalSecrets(item, option)) : namedSecrets(datum);
}

type Plain = Extract<Datum, { kind: "word" | "string" }>;

function isPlain(datum: Datum): datum is Plain {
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
