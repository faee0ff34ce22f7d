// Limits the size that a YAML file has with its aliases expanded, because each alias can double that size.
import { maxExpansionSize } from "../../../../support/limits.ts";
import { ExpansionTooLarge, type Traced } from "../../syntax/traced.ts";
import { entryOf, Replacement, type Fields } from "./yaml.ts";

/** Throws `ExpansionTooLarge`. An alias inside its own anchor has an infinite size. */
export function validateAliases(parsed: Fields | readonly Fields[], file: Traced): void {
  const documents = new Set<unknown>([parsed].flat());
  const limit = maxExpansionSize + file.text.length;
  const sizes = new Map<object, number>();
  const measure = (value: unknown): number => {
    if (value instanceof Replacement) return measure(value.value);
    if (typeof value !== "object" || value === null) return typeof value === "string" ? value.length : 1;
    const known = sizes.get(value);
    if (known !== undefined) return known;
    sizes.set(value, Infinity);
    let size = 1;
    for (const [key, child] of Object.entries(value)) {
      size += measure(child) + (Array.isArray(value) ? 0 : key.length);
      if (size <= limit) continue;
      // The entries of a value that contains itself have no position, but the entry that has this value does.
      const { sourceText } = entryOf(value, key);
      if (sourceText.origin === undefined && value !== parsed && !documents.has(value)) return Infinity;
      throw new ExpansionTooLarge(sourceText.origin === undefined ? file : sourceText);
    }
    sizes.set(value, size);
    return size;
  };
  measure(parsed);
}
