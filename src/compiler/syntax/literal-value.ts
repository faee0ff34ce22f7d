// Reads the literal text of values, whether they were parsed or built in memory.
import type { ValueSyntax } from "./syntax.ts";

/** A syntax node without a source location. */
export type New<S> = S extends readonly (infer Item)[]
  ? readonly New<Item>[]
  : S extends object
    ? { readonly [Field in keyof S as Exclude<Field, "span" | "hasError">]: New<S[Field]> }
    : S;

export type NewValue = New<ValueSyntax>;

export function isUnset(value: NewValue): boolean {
  return value.kind === "word" && value.text === "unset";
}

/** The literal text of a value. Undefined for `unset`, lists, maps, calls, variables and interpolated strings. */
export function plainText(value: NewValue): string | undefined {
  if (value.kind === "word") return isUnset(value) ? undefined : value.text;
  const [part, ...others] = value.kind === "string" ? value.parts : [];
  return part?.kind === "text" && others.length === 0 ? part.text : undefined;
}
