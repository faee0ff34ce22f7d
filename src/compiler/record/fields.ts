// Validates the fields of stored records. Each function takes the field's name for its error message.
// readers.generated.ts combines these functions, and the executor's fields.py has their counterparts.
import { isObject } from "../../support/json.ts";
import { SecretDigest } from "../../support/secret.ts";

/** The message names the field, and never contains its value. */
export class MalformedRecord extends Error {}

function malformed(value: unknown, field: string, expected: string): MalformedRecord {
  return new MalformedRecord(value === undefined ? `\`${field}\` is missing` : `\`${field}\` must be ${expected}`);
}

export function readString(value: unknown, field: string): string {
  if (typeof value === "string") return value;
  throw malformed(value, field, "a string");
}

export function requiredString(value: unknown, field: string): string {
  if (typeof value === "string" && value !== "") return value;
  throw malformed(value, field, "a non-empty string");
}

export function optionalString(value: unknown, field: string): string | undefined {
  return value === undefined ? undefined : readString(value, field);
}

export function readDate(value: unknown, field: string): string {
  if (typeof value === "string" && /^\d{4}-\d\d-\d\d$/.test(value)) return value;
  throw malformed(value, field, 'a date such as "2026-12-21"');
}

export function readInteger(value: unknown, field: string): number {
  if (typeof value === "number" && Number.isInteger(value)) return value;
  throw malformed(value, field, "an integer");
}

export function readPositive(value: unknown, field: string): number {
  if (typeof value === "number" && Number.isInteger(value) && value > 0) return value;
  throw malformed(value, field, "a positive integer");
}

export function readBoolean(value: unknown, field: string): boolean {
  if (typeof value === "boolean") return value;
  throw malformed(value, field, "true or false");
}

export function requiredObject(value: unknown, field: string): Readonly<Record<string, unknown>> {
  if (isObject(value)) return value;
  throw malformed(value, field, "an object");
}

type Read<Value> = (value: unknown, field: string, digestOf?: (text: string) => string) => Value;

type Readers = Readonly<Record<string, Read<unknown>>>;

type Results<Each extends Readers> = { [Key in keyof Each]: ReturnType<Each[Key]> };

export const readSecret: Read<SecretDigest> = (value, field, digestOf) =>
  new SecretDigest(requiredString(requiredObject(value, field)["secret"], `${field}.secret`), digestOf);

export function optional<Value>(read: Read<Value>): Read<Value | undefined> {
  return (value, field, digestOf) => (value === undefined ? undefined : read(value, field, digestOf));
}

export function withDefault<Value>(read: Read<Value>, fallback: unknown): Read<Value> {
  return (value, field, digestOf) => read(value === undefined ? fallback : value, field, digestOf);
}

export function oneOf<Word extends string>(...words: readonly Word[]): Read<Word> {
  return (value, field) => {
    const word = words.find((each) => each === value);
    if (word === undefined) throw malformed(value, field, `one of ${words.join(", ")}`);
    return word;
  };
}

export function listOf<Value>(read: Read<Value>): Read<Value[]> {
  return (value, field, digestOf) => {
    if (!Array.isArray(value)) throw malformed(value, field, "a list");
    return value.map((item, index) => read(item, `${field}[${index}]`, digestOf));
  };
}

export function mapOf<Value>(read: Read<Value>): Read<Record<string, Value>> {
  return (value, field, digestOf) => {
    const result = { ...requiredObject(value, field) };
    for (const key of Object.keys(result)) result[key] = read(result[key], `${field}.${key}`, digestOf);
    return result as Record<string, Value>;
  };
}

/** Drops unknown fields. */
export function objectOf<Each extends Readers>(readers: Each): Read<Results<Each>> {
  const fields = Object.entries(readers).map(([key, read]) => ({ key, read, suffix: `.${key}` }));
  return (value, field, digestOf) => {
    const stored = requiredObject(value, field);
    // Overwriting the keys of a copy is faster than adding them to an empty object.
    const result: Record<string, unknown> = { ...readers };
    for (const { key, read, suffix } of fields)
      result[key] = read(stored[key], field === "" ? key : field + suffix, digestOf);
    return result as Results<Each>;
  };
}

/** The reader `list` is for a list. Each other one is for an object that has the reader's key. */
export function stringOr<Each extends Readers>(readers: Each): Read<string | Results<Each>[keyof Each]> {
  const keys = Object.keys(readers).filter((key) => key !== "list");
  const names = keys.map((key) => `\`${key}\``).join(" or ");
  const expected = `a string, ${"list" in readers ? "a list, " : ""}or an object with ${names}`;
  return (value, field, digestOf) => {
    if (typeof value === "string") return value;
    const key = Array.isArray(value) ? "list" : keys.find((each) => isObject(value) && each in value);
    const read = key === undefined ? undefined : readers[key];
    if (read === undefined) throw malformed(value, field, expected);
    return read(value, field, digestOf) as Results<Each>[keyof Each];
  };
}
