// Mesos credentials: principals and secrets, in the format that the version expects.
import { diagnose } from "../../diagnostics/code.ts";
import { emptyValue, wrongType } from "../codes.ts";
import { plainText, type Datum } from "../datum.ts";
import { isObject, parseJson } from "../../../support/json.ts";
import { isKnown, mask, revealOutline, Secret, type Text } from "../../../support/secret.ts";
import type { Option } from "../option.ts";
import type { FieldFacts, Shape, Shapes } from "../shape.ts";
import type { Value } from "../value.ts";
import { allOf, type Report, type ValueType } from "../value-type.ts";
import { rejectValue } from "./text.ts";

interface Credential {
  readonly principal: string;
  readonly secret: string;
}

const credentialFields: readonly FieldFacts[] = [
  { name: "principal", is: "text", required: true },
  { name: "secret", is: "text", required: true },
];

export const credentialShapes: Shapes = new Map<string, Shape>([["credential", { fields: credentialFields }]]);

const expectedPair = "a principal and a secret, such as { principal: p, secret: s }";

function readCredential(datum: Datum, option: Option, report: Report): Credential | undefined {
  if (datum.kind !== "map") return rejectValue(datum, option, expectedPair, report);
  const texts = new Map<string, string>();
  for (const { key, keySpan, value } of datum.entries) {
    if (!credentialFields.some(({ name }) => name === key)) {
      return rejectValue(
        { kind: "word", text: key, span: keySpan },
        option,
        "the keys `principal` and `secret`",
        report,
      );
    }
    const text = value.kind === "list" || value.kind === "map" ? undefined : revealOutline(value.text);
    if (text === undefined) return rejectValue(value, option, `a string for ${key}`, report);
    if (text === "") return report(diagnose(emptyValue, value.span, { key: `${option.name}.${key}` }));
    if (option.format === "text" && /\s/.test(text)) return rejectWhitespace(value, key, option, report);
    texts.set(key, text);
  }
  const principal = texts.get("principal");
  const secret = texts.get("secret");
  if (principal === undefined || secret === undefined) return rejectValue(datum, option, expectedPair, report);
  return { principal, secret };
}

function rejectWhitespace(datum: Datum, key: string, option: Option, report: Report): undefined {
  const data = { key: option.name, expected: `a ${key} without whitespace`, found: "one with whitespace" };
  const hint = `Mesos ${option.version} separates credentials by whitespace`;
  report(diagnose(wrongType, datum.span, { ...data, hint }));
}

/** A principal and its secret; both may be confidential. */
export interface SecretCredential {
  readonly principal: Text;
  readonly secret: Text;
}

export function credentialsIn(content: Text): readonly SecretCredential[] {
  if (isOpaque(content)) return [{ principal: content, secret: content }];
  const all = parseCredentials(revealOutline(content)) ?? [];
  return all.map(({ principal, secret }) => ({ principal: new Secret(principal), secret: new Secret(secret) }));
}

/** The principals in a credentials file that are not part of a secret. */
export function publicPrincipalsIn(content: Text): readonly string[] {
  const principals = (parseCredentials(mask(content)) ?? []).map(({ principal }) => principal);
  return principals.filter((principal) => !principal.includes("(secret"));
}

/** Whether missing secrets make it impossible to determine which credentials the file contains. */
function isOpaque(content: Text): boolean {
  return !isKnown(content) && parseCredentials(revealOutline(content)) === undefined;
}

/**
 * Parses either JSON or `principal secret` lines, because the user's file may not be in the format that the version
 * expects. Undefined if the file is in neither format.
 */
function parseCredentials(text: string): readonly Credential[] | undefined {
  if (/^\s*[{[]/.test(text)) {
    const json = parseJson(text);
    const list = isObject(json) && Array.isArray(json["credentials"]) ? (json["credentials"] as unknown[]) : [json];
    return list.every(isCredential) ? list.map(({ principal, secret }) => ({ principal, secret })) : undefined;
  }
  const lines = text.split("\n").filter((line) => line.trim() !== "");
  const pairs = lines.map((line) => /^\s*(\S+)\s+(\S+)\s*$/.exec(line));
  if (pairs.includes(null)) return undefined;
  return pairs.map((pair) => ({ principal: pair?.[1] ?? "", secret: pair?.[2] ?? "" }));
}

function isCredential(value: unknown): value is Credential {
  return (
    isObject(value) && [value["principal"], value["secret"]].every((text) => typeof text === "string" && text !== "")
  );
}

function readFile(datum: Datum, text: string, option: Option, report: Report): readonly Credential[] | undefined {
  if (text.trim() === "") return report(diagnose(emptyValue, datum.span, { key: option.name }));
  const all = parseCredentials(text);
  const lines = "`principal secret` lines";
  if (all === undefined)
    return rejectValue(
      datum,
      option,
      `a file with ${lines}, or with JSON objects that have a principal and a secret`,
      report,
    );
  const blank = all.flatMap((one) => (["principal", "secret"] as const).filter((key) => /\s/.test(one[key])))[0];
  return option.format === "text" && blank !== undefined ? rejectWhitespace(datum, blank, option, report) : all;
}

/**
 * Mesos reads credentials from a file: one for an agent, and a list for a master. The file is generated in the format
 * that the version expects, either `principal secret` lines or JSON. Versions 0.24.0, 0.24.1 and 0.25.0 get lines,
 * because they decode JSON secrets as base64.
 */
export const credentials: ValueType = {
  expects: () => "credentials such as [{ principal: p, secret: s }], or the path of a file",
  read(datum, option, report): Value | undefined {
    const text = plainText(datum);
    if (text !== undefined && /^(?:file:\/\/)?\//.test(text)) return { kind: "text", text };
    if (datum.kind === "secret" && isOpaque(datum.text))
      return { kind: "content", text: new Secret(revealOutline(datum.text)) };
    const single = option.name === "credential";
    const all = readAll(datum, option, report);
    if (all === undefined) return undefined;
    if (single && all.length > 1) return rejectValue(datum, option, "one credential", report);
    const print = (list: readonly Credential[]): string =>
      option.format === "text"
        ? list.map(({ principal, secret }) => `${principal} ${secret}\n`).join("")
        : `${JSON.stringify(single ? list[0] : { credentials: list }, undefined, 2)}\n`;
    const items = datum.kind === "list" ? datum.items : [datum];
    const isWritten = items.every(({ kind }) => kind === "map");
    const masked = (): string => print(all.map(({ secret }, index) => maskedCredential(items[index], secret)));
    return { kind: "content", text: new Secret(print(all), isWritten ? masked : undefined) };
  },
};

/** A principal is public if the cluster file has it in plain text. */
function maskedCredential(datum: Datum | undefined, secret: string): Credential {
  const principal = datum?.kind === "map" ? datum.entries.find(({ key }) => key === "principal")?.value : undefined;
  return { principal: (principal && plainText(principal)) ?? "(secret)", secret: mask(new Secret(secret)) };
}

function readAll(datum: Datum, option: Option, report: Report): readonly Credential[] | undefined {
  if (datum.kind === "secret" || datum.kind === "file")
    return readFile(datum, revealOutline(datum.text), option, report);
  if (datum.kind !== "list" && datum.kind !== "map")
    return rejectValue(datum, option, credentials.expects(option), report);
  const items = datum.kind === "list" ? datum.items : [datum];
  if (items.length === 0) return report(diagnose(emptyValue, datum.span, { key: option.name }));
  return allOf(items.map((item) => readCredential(item, option, report)));
}
