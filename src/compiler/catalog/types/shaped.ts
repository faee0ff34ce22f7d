// Validates JSON against the fields that a version supports, because daemons silently ignore unknown fields.
import { replaceText, diagnose, type Diagnostic } from "../../diagnostics/code.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import { didYouMean, formatList } from "../../diagnostics/wording.ts";
import { duplicateValue, fieldMissing, fieldUnknown, notInEnum, outOfRange, wrongType } from "../codes.ts";
import { plainText, showDatum, type Datum, type DatumEntry } from "../datum.ts";
import { isIPv4, isIPv6 } from "../ip-address.ts";
import type { Option } from "../option.ts";
import { inVersionRange, type Version } from "../version.ts";
import {
  fieldKinds,
  fieldsIn,
  describeAvailability,
  type FieldFacts,
  type FieldKind,
  type Shape,
  type Shapes,
  type WordFacts,
} from "../shape.ts";
import type { Json } from "../value.ts";
import type { Report } from "../value-type.ts";
import { isStated, type Located } from "../../diagnostics/spell.ts";

type FieldType = Pick<FieldFacts, "is" | "in" | "above" | "unique" | "demands">;

/** A key of an object and its value, which is undefined if it was rejected. */
type Property = readonly [key: string, value: Json | undefined];

/**
 * What all parts of one value share. Each `read` function also takes the `path` that names its part in messages, such as
 * `acls.run_tasks[0]`. Reading continues after a problem, so that one run reports all of them.
 */
interface Context {
  readonly shapes: Shapes;
  readonly version: Version;
  /** Reports a problem, and makes the whole value invalid. */
  readonly reject: (diagnostic: Diagnostic) => undefined;
}

const expectedMap = "a map such as { key: value }";

/** Converts a value to JSON of the given shape. Reports all problems, and returns undefined if there are any. */
export function readShaped(
  datum: Datum,
  shape: Shape,
  shapes: Shapes,
  option: Option,
  report: Report,
): Json | undefined {
  let errorCount = 0;
  const reject = (diagnostic: Diagnostic): undefined => {
    errorCount += 1;
    report(diagnostic);
  };
  const context: Context = { shapes, version: option.version, reject };
  const json =
    shape.of === undefined
      ? readObject(datum, option.name, shape, context)
      : readField(datum, option.name, shape.of, context);
  return errorCount === 0 ? json : undefined;
}

/** Reads a list of elements, a map of elements, or a single element. */
function readField(datum: Datum, path: string, type: FieldType, context: Context): Json | undefined {
  if (type.in === "list") return readList(datum, path, type, context);
  if (type.in === "map") return readMap(datum, path, type, context);
  return readElement(datum, path, type, context);
}

/** Unlike an object, a map accepts any key. */
function readMap(datum: Datum, path: string, type: FieldType, context: Context): Json | undefined {
  if (datum.kind !== "map") return rejectType(datum, path, expectedMap, context);
  return buildObject(datum.entries.map(({ key, value }) => [key, readElement(value, `${path}.${key}`, type, context)]));
}

function readList(datum: Datum, path: string, type: FieldType, context: Context): Json | undefined {
  if (datum.kind !== "list") return rejectType(datum, path, "a list", context);
  const elements = datum.items.map((item, index) => readElement(item, `${path}[${index}]`, type, context));
  if (type.unique !== undefined) rejectDuplicates(collectField(datum.items, type.unique), path, context);
  if (type.demands !== undefined) rejectMissingElements(datum, path, type.demands, context);
  return elements.filter((element) => element !== undefined);
}

/** The entries for one field in all objects of a list. */
function collectField(items: readonly Datum[], name: string): readonly DatumEntry[] {
  return items.flatMap((item) => (item.kind === "map" ? item.entries.filter(({ key }) => key === name) : []));
}

function rejectDuplicates(entries: readonly DatumEntry[], path: string, { reject }: Context): void {
  const firstByText = new Map<string, Datum>();
  for (const { value } of entries) {
    const text = plainText(value) ?? "";
    const first = firstByText.get(text);
    if (first === undefined) {
      firstByText.set(text, value);
      continue;
    }
    const related = [{ span: first.span, message: "first listed here" }];
    reject(diagnose(duplicateValue, value.span, { key: path, found: showDatum(value) }, { related }));
  }
}

/** A list can require certain objects, each of which is identified by the value of one field. */
function rejectMissingElements(
  list: Extract<Datum, { readonly kind: "list" }>,
  path: string,
  { field, words: required }: NonNullable<FieldType["demands"]>,
  { version, reject }: Context,
): void {
  const present = new Set(collectField(list.items, field).map(({ value }) => plainText(value)));
  const missing = required.filter((word) => inVersionRange(word, version) && !present.has(word.name));
  if (missing.length === 0) return;
  const names = missing.map(({ name }) => name);
  const verb = names.length === 1 ? "is" : "are";
  const words = {
    message: `\`${path}\` is missing ${formatList(names)}, which ${verb} required${mentionVersion(list.span, version)}`,
    label: `missing ${formatList(names)}`,
    help: `add ${names.map((name) => `\`{ ${field}: ${name} }\``).join(", ")}`,
  };
  reject(diagnose(fieldMissing, list.span, words));
}

/** Reads one value of the type that `is` names: a scalar, or another shape. */
function readElement(datum: Datum, path: string, { is, above }: FieldType, context: Context): Json | undefined {
  if (isFieldKind(is)) return readScalar(datum, path, is, above, context);
  const shape = context.shapes.get(is);
  if (shape?.of !== undefined) return readField(datum, path, shape.of, context);
  if (shape?.words !== undefined) return readEnum(datum, path, shape.words, context);
  return readObject(datum, path, shape ?? {}, context);
}

function isFieldKind(name: string): name is FieldKind {
  return fieldKinds.some((kind) => kind === name);
}

/** `above` is the exclusive minimum of a number. */
function readScalar(
  datum: Datum,
  path: string,
  kind: FieldKind,
  above: number | undefined,
  context: Context,
): Json | undefined {
  switch (kind) {
    case "any":
      return anyJson(datum);
    case "text":
      if (datum.kind !== "list" && datum.kind !== "map" && datum.text !== "null") return datum.text;
      return rejectType(datum, path, "a string", context);
    case "boolean":
      if (datum.kind === "word" && (datum.text === "true" || datum.text === "false")) return datum.text === "true";
      return rejectType(datum, path, "true or false", context);
    case "address": {
      const text = plainText(datum);
      return isAddress(text) ? text : rejectType(datum, path, "an IP address", context);
    }
    case "whole":
    case "number":
      return readNumber(datum, path, numberFormats[kind], above, context);
  }
}

interface NumberFormat {
  readonly pattern: RegExp;
  readonly expected: string;
}

const numberFormats: Readonly<Record<"whole" | "number", NumberFormat>> = {
  // JavaScript represents every integer of up to 15 digits exactly.
  whole: { pattern: /^-?\d{1,15}$/, expected: "a whole number" },
  number: { pattern: /^-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?$/, expected: "a number" },
};

function readNumber(
  datum: Datum,
  path: string,
  { pattern, expected }: NumberFormat,
  above: number | undefined,
  context: Context,
): number | undefined {
  if (datum.kind !== "word" || !pattern.test(datum.text)) return rejectType(datum, path, expected, context);
  const number = Number(datum.text);
  if (above === undefined || number > above) return number;
  const data = { key: path, found: showDatum(datum), range: `more than ${above}` };
  return context.reject(diagnose(outOfRange, datum.span, data));
}

/** An IP address, with or without a port. */
function isAddress(text = ""): boolean {
  const [, host = text] = /^([^:]+|\[.+\]):\d+$/.exec(text) ?? [];
  return isIPv4(host) || isIPv6(host.replace(/^\[(.+)\]$/, "$1"));
}

/** `words` are the values of all versions. */
function readEnum(
  datum: Datum,
  path: string,
  words: readonly WordFacts[],
  { version, reject }: Context,
): string | undefined {
  const supported = words.filter((word) => inVersionRange(word, version)).map(({ name }) => name);
  const text = plainText(datum);
  if (text !== undefined && supported.includes(text)) return text;
  const data = {
    key: path,
    found: showDatum(datum),
    values: supported,
    nearest: text === undefined ? undefined : nearest(text, supported),
    elsewhere: text === undefined ? undefined : describeAvailability(words, text),
  };
  return reject(diagnose(notInEnum, datum.span, data));
}

function readObject(datum: Datum, path: string, shape: Shape, context: Context): Json | undefined {
  if (datum.kind !== "map") return rejectType(datum, path, expectedMap, context);
  const fields = fieldsIn(shape, context.version);
  const isAbsent = ({ name }: FieldFacts): boolean => !datum.entries.some(({ key }) => key === name);

  const properties: Property[] = [];
  let hasUnknownField = false;
  for (const entry of datum.entries) {
    const field = fields.find(({ name }) => name === entry.key);
    if (field === undefined) {
      hasUnknownField = true;
      rejectUnknownField(entry, path, shape, fields.filter(isAbsent), context);
    } else {
      properties.push([entry.key, readField(entry.value, `${path}.${entry.key}`, field, context)]);
    }
  }
  // An unknown field is probably a misspelled required field, so don't also report that field as missing.
  if (!hasUnknownField) {
    for (const field of fields) {
      if (field.required === true && isAbsent(field)) rejectMissingField(datum, path, field, context);
    }
  }
  return buildObject(properties);
}

/** The help omits a longer list of fields. */
const maxListedFields = 12;

/** Only `absentFields` are suggested, because any other field would then appear twice. */
function rejectUnknownField(
  { key, keySpan }: DatumEntry,
  path: string,
  shape: Shape,
  absentFields: readonly FieldFacts[],
  { version, reject }: Context,
): void {
  const candidates = absentFields.map(({ name }) => name);
  // A field of a different version isn't misspelled.
  const availability = describeAvailability(shape.fields ?? [], key);
  const suggestion = availability === undefined ? nearest(key, candidates) : undefined;
  // A fix replaces the whole span, which is only correct if the span has nothing but the key.
  const isFixable = suggestion !== undefined && keySpan.source.text.slice(keySpan.start, keySpan.end) === key;
  const fix = isFixable ? replaceText(keySpan, suggestion) : undefined;
  const listsFields = suggestion === undefined && candidates.length > 0 && candidates.length <= maxListedFields;
  const words = {
    message: `\`${path}\` has no field \`${key}\`${mentionVersion(keySpan, version)}, so Mesos would silently ignore it`,
    label: availability ?? didYouMean(suggestion, "unknown field"),
    help: listsFields ? `available fields: ${candidates.join(", ")}` : undefined,
    nearest: suggestion,
  };
  reject(diagnose(fieldUnknown, keySpan, words, { fix }));
}

function rejectMissingField({ span }: Datum, path: string, { name }: FieldFacts, { version, reject }: Context): void {
  const message = `\`${path}\` is missing \`${name}\`, which is required${mentionVersion(span, version)}`;
  reject(diagnose(fieldMissing, span, { message, label: `missing \`${name}\`` }));
}

function rejectType(datum: Datum, path: string, expected: string, { reject }: Context): undefined {
  return reject(diagnose(wrongType, datum.span, { key: path, expected, found: showDatum(datum) }));
}

/** ` in 1.11.0`, or nothing for existing files that don't state their version. */
function mentionVersion(at: Located, version: Version): string {
  return isStated(at, "version") ? ` in ${version}` : "";
}

function buildObject(properties: readonly Property[]): Json {
  return Object.fromEntries(properties.flatMap(([key, value]) => (value === undefined ? [] : [[key, value]])));
}

/** Converts a literal to JSON. Words become booleans, numbers or null if possible, otherwise strings. */
export function anyJson(datum: Datum): Json {
  switch (datum.kind) {
    case "list":
      return (datum.nested ?? datum.items).map(anyJson);
    case "map":
      return Object.fromEntries(datum.entries.map(({ key, value }) => [key, anyJson(value)]));
    case "word":
      if (datum.text === "true" || datum.text === "false") return datum.text === "true";
      if (datum.text === "null") return null;
      return /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?$/.test(datum.text) ? Number(datum.text) : datum.text;
    case "string":
    case "secret":
    case "file":
      return datum.text;
  }
}
