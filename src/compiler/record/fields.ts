// Validates the fields of stored records. Each function takes the field's name for its error message.
import { isObject } from "../../support/json.ts";

/** The message names the field, and never contains its value. */
export class MalformedRecord extends Error {}

export function malformed(value: unknown, field: string, expected: string): MalformedRecord {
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

export function optionalInteger(value: unknown, field: string): number | undefined {
  if (value === undefined || (typeof value === "number" && Number.isInteger(value))) return value;
  throw malformed(value, field, "an integer");
}

export function requiredObject(value: unknown, field: string): Readonly<Record<string, unknown>> {
  if (isObject(value)) return value;
  throw malformed(value, field, "an object");
}

type Read<Value> = (value: unknown, field: string) => Value;

export function readList<Value>(value: unknown, field: string, read: Read<Value>): Value[] {
  if (!Array.isArray(value)) throw malformed(value, field, "a list");
  return value.map((item, index) => read(item, `${field}[${index}]`));
}

export function readMap<Value>(value: unknown, field: string, read: Read<Value>): Record<string, Value> {
  const entries = Object.entries(requiredObject(value, field));
  return Object.fromEntries(entries.map(([key, item]) => [key, read(item, `${field}.${key}`)]));
}
