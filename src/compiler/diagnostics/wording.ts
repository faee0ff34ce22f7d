// Phrases that many messages share: lists, suggestions and plurals.

/** The severities in text for people. JSON and mesosc.json use the keys. */
export const severityNames = { error: "error", warning: "warning", information: "notice" } as const;

/** `a`, `a and b`, `a, b and c`; `a, b, c and 97 more` if there are more than five. */
export function formatList(names: readonly string[], conjunction: "and" | "or" = "and"): string {
  const shown = names.length > 5 ? names.slice(0, 3) : names.slice(0, -1);
  const last = names.length > 5 ? `${names.length - 3} more` : (names.at(-1) ?? "");
  return shown.length === 0 ? last : `${shown.join(", ")} ${conjunction} ${last}`;
}

/** `did you mean …?` if a similar name is known, else `otherwise`. */
export function didYouMean<Otherwise>(nearest: string | undefined, otherwise: Otherwise): string | Otherwise {
  return nearest === undefined ? otherwise : `did you mean \`${nearest}\`?`;
}

/** `1 file`, `2 files`. */
export function pluralize(count: number, noun: string, plural = `${noun}s`): string {
  return `${count} ${count === 1 ? noun : plural}`;
}

/** Leaves a sentence unchanged if it starts with `mesosc` or with the name of an option. */
export function capitalize(sentence: string): string {
  return /^(?:mesosc|\w+ =|[a-z]+_)/.test(sentence) ? sentence : sentence.charAt(0).toUpperCase() + sentence.slice(1);
}
