// An outline is a text with one character, a hole, in place of each secret. It can be parsed without the secrets' values.
import { PlainPassword, revealOutline, Secret, type Text } from "../../../support/secret.ts";

/** Holes are lone surrogates, which no value contains. */
export const holePattern = /\p{Cs}/gu;

export function holeAt(index: number): string {
  return String.fromCharCode(0xd800 + index);
}

export function holesIn(text: string): readonly string[] {
  return text.match(holePattern) ?? [];
}

export function isHole(text: string): boolean {
  return /^\p{Cs}$/u.test(text);
}

export interface Outline {
  readonly text: string;
  /** By their holes, in the order of the text. */
  readonly secrets: ReadonlyMap<string, Secret>;
}

export function outlineOf(value: Text): Outline {
  const secrets = new Map<string, Secret>();
  let text = "";
  for (const part of Secret.partsOf(value)) {
    // A password in plain text is code that the user wrote, with its own quotes and escapes.
    if (typeof part === "string" || part instanceof PlainPassword) {
      text += revealOutline(part);
      continue;
    }
    const hole = holeAt(secrets.size);
    text += hole;
    secrets.set(hole, part);
  }
  return { text, secrets };
}
