// The words in JVM options and in variables that contain secrets.
// A secret's value is never read, so that ports, rules and diagnostics are the same with and without it.
import { joinTexts, Secret, type Text } from "../../../support/secret.ts";

/** Splits a value at the whitespace outside its secrets, as a start script does. */
export function wordsIn(text: Text): readonly Text[] {
  const words: Text[][] = [[]];
  for (const part of Secret.partsOf(text)) {
    const [first = "", ...rest] = typeof part === "string" ? part.split(/\s+/) : [part];
    words.at(-1)?.push(first);
    words.push(...rest.map((word) => [word]));
  }
  return words.map((parts) => joinTexts(parts)).filter((word) => word !== "");
}

/** The text before a word's first secret. */
export function publicStart(word: Text): string {
  const parts = Secret.partsOf(word);
  const end = parts.findIndex((part) => part instanceof Secret);
  return parts.slice(0, end < 0 ? undefined : end).join("");
}

/** Whether a secret hides the value of an option that starts like this, or hides whether the word is such an option. */
export function mayHide(word: Text, start: string): boolean {
  if (typeof word === "string") return false;
  const known = publicStart(word);
  return known.startsWith(start) || start.startsWith(known);
}

/** Whether a word is public, or is only a property with a secret value. */
export function hasKnownEffect(word: Text): boolean {
  return typeof word === "string" || publicStart(word).startsWith("-D");
}
