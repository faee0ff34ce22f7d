// JSON, written as a literal or as a string.
//
// `{ a: 1 }` and the same JSON in a string both become `{ kind: "json", json: { a: 1 } }`. A datum is such a value as the cluster
// file has it, and a shape lists the fields that an option's JSON may have.
import { diagnose } from "../../diagnostics/code.ts";
import { wrongType } from "../codes.ts";
import { partSpan, plainText, showDatum, type Datum } from "../datum.ts";
import { jsonDatum } from "../json-datum.ts";
import type { Option } from "../option.ts";
import { JsonError } from "../../../support/locate-json.ts";
import { isKnown, mapText, mask, PlainPassword, revealOutline, Secret, type Text } from "../../../support/secret.ts";
import type { Json, Value } from "../value.ts";
import type { Report, ValueType } from "../value-type.ts";
import { anyJson, readShaped } from "./shaped.ts";
import { rejectValue } from "./text.ts";

/** Validates the fields if the option has a shape. */
export function readJson(datum: Datum, option: Option, report: Report): Json | undefined {
  const { shape: name, facts } = option;
  const shape = name === undefined ? undefined : facts.shapes?.get(name);
  return shape === undefined || facts.shapes === undefined
    ? anyJson(datum)
    : readShaped(datum, shape, facts.shapes, option, report);
}

/** Reports an error and returns undefined if the string is not valid JSON. */
export function parseJson(datum: Datum & { readonly text: string }, option: Option, report: Report): Datum | undefined {
  const parsed = jsonDatum(datum, datum.text);
  if (!(parsed instanceof JsonError)) return parsed;
  const { offset, message } = parsed;
  const before = datum.text.slice(0, offset).split("\n");
  const isComment = /^(?:\/[/*]|#)/.test(datum.text.slice(offset));
  const hint = `line ${before.length}, column ${(before.at(-1)?.length ?? 0) + 1} of the value: ${isComment ? "JSON does not allow comments" : message}`;
  const span = partSpan(datum, offset, Math.min(offset + 1, datum.text.length));
  return report(diagnose(wrongType, span, { key: option.name, expected: "JSON", found: showDatum(datum), hint }));
}

export const json: ValueType = {
  expects: () => "a map such as { key: value }, or JSON in quotes",
  read(datum, option, report) {
    if (datum.kind === "word" && !datum.text.startsWith("/"))
      return rejectValue(datum, option, this.expects(option), report);
    // A path to a file that the operator manages. `plainText` is undefined for a secret or a file, whose content is never a path.
    const path = plainText(datum);
    if (path !== undefined && /^(?:file:\/\/)?\//.test(path) && !startsWithComment(path))
      return { kind: "text", text: path };
    if (datum.kind === "map" || datum.kind === "list") {
      const read = readJson(datum, option, report);
      return read === undefined ? undefined : { kind: "json", json: read };
    }
    if (datum.kind === "secret") return readSecretJson(datum, option, report);
    const isMeantAsJson = /^\s*[{[]/.test(datum.text) || startsWithComment(datum.text);
    if (!isMeantAsJson && jsonDatum(datum, datum.text) instanceof JsonError) {
      return rejectValue(datum, option, this.expects(option), report);
    }
    const parts = parseJson(datum, option, report);
    if (parts === undefined) return undefined;
    // `parts` has the positions for errors in the fields. Without a shape, there are none, so the text is converted directly.
    const read = option.shape === undefined ? (JSON.parse(datum.text) as Json) : readJson(parts, option, report);
    return read === undefined ? undefined : { kind: "json", json: read };
  },
};

/** `//etc/acls.json` is a path. */
function startsWithComment(text: string): boolean {
  return /^\s*(?:\/\*|\/\/[^{[]*[{[]|#)/.test(text);
}

/** Errors are reported without their position, because the message would quote the secret. */
function readSecretJson(datum: Extract<Datum, { kind: "secret" }>, option: Option, report: Report): Value | undefined {
  // The outline is the plain text, with a placeholder for each secret that is missing, as when `check` runs without it.
  const text = revealOutline(datum.text);
  const parts = jsonDatum({ ...datum, kind: "string", text }, text);
  let isValid = !(parts instanceof JsonError);
  // Text with a placeholder can't be validated. If it parses anyway, it is compacted, as it would be with the secret.
  if (!isKnown(text)) return { kind: "text", text: isValid ? mapText(datum.text, compact) : datum.text };
  if (!(parts instanceof JsonError)) readJson(parts, option, () => void (isValid = false));
  return isValid
    ? { kind: "text", text: mapText(datum.text, compact) }
    : rejectValue(datum, option, json.expects(option), report);
}

function compact(text: string): string {
  return JSON.stringify(JSON.parse(text));
}

/** A password that is a number in JSON, and must stay one. */
export class SecretNumber extends PlainPassword {}

/** Compact JSON. If any string in it is a secret, so is the result: `{"password":"x"}`, shown as `{"password":"(secret)"}`. */
export function printJson(json: Json): Text {
  const secrets: Secret[] = [];
  const print = (printSecret: (secret: Secret) => string | number): string =>
    JSON.stringify(json, function (this: Readonly<Record<string, Json>>, key) {
      // The replacer's second argument is the result of `toJSON`, which redacts secrets.
      const value = this[key];
      return value instanceof Secret ? printSecret(value) : value;
    });
  const text = print((secret) => {
    secrets.push(secret);
    return secret instanceof SecretNumber ? Number(revealOutline(secret)) : revealOutline(secret);
  });
  return secrets.length === 0 ? text : new Secret(text, () => print(mask), secrets);
}
