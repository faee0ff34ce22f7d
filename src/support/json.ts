// Parses JSON that may be invalid.
import { tryTo } from "./try-to.ts";

/** Returns undefined for invalid JSON. */
export function parseJson(text: string): unknown {
  return tryTo(() => JSON.parse(text) as unknown);
}

export function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** `a.b` refers to a nested field, unless a field has that name. */
export function valueAt(json: unknown, path: string): unknown {
  if (isObject(json) && path in json) return json[path];
  return path.split(".").reduce((value, key) => (isObject(value) ? value[key] : undefined), json);
}

/** Empty unless the value is an array. */
export function itemsOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

/** Keeps only the keys, the punctuation and the length of a text that should be JSON. Any value may be a secret. */
export function maskValues(text: string): string {
  return text.replaceAll(/"[^"\\\n]*(?:\\.[^"\\\n]*)*"?( *:)?|[^\s"{}[\],:]+/g, (token, colon: string | undefined) =>
    colon === undefined ? token.replaceAll(/[^"]/g, "*") : token,
  );
}
