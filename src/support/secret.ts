// Secrets: a text that can't get into a message, a path or a public file by accident.
//
// A secret can be missing. A placeholder then takes its place, and a text with a placeholder is unknown. Such a text can be joined,
// quoted and taken apart like any other. But each question about it throws `TextUnknown` instead of giving a wrong answer, so no
// rule can judge it and nothing can write it. `ifKnown` and `whileKnown` say how much work waits for the answer.

/** No input has this word by chance, and no quoting changes it. */
const mark = "missing7f3c9a1e5b8d42c6a0e94d17b2f86c35";

/** Between the marks is the name of the secret, as the numbers of its characters. */
const placeholders = new RegExp(`${mark}_([\\d_]+)_${mark}`, "g");

/** The answer depends on secrets that are missing. */
export class TextUnknown extends Error {
  readonly missing: readonly string[];

  constructor(missing: readonly string[]) {
    super(`missing secrets: ${missing.join(", ")}`);
    this.missing = missing;
  }
}

/** Printed in any way, it says "a secret". */
class Hidden {
  toString(): string {
    return "a secret";
  }

  toJSON(): string {
    return this.toString();
  }
}

/** Only `reveal` and `revealOutline` give the text, and a test lists the files that may call them. */
export class Secret extends Hidden {
  readonly #text: string;

  constructor(text: string) {
    super();
    this.#text = text;
  }

  /** Stands for a secret that isn't there, such as `env:PASSWORD`. */
  static missing(name: string): Secret {
    const numbers = Array.from(name, (character) => character.codePointAt(0));
    return new Secret(`${mark}_${numbers.join("_")}_${mark}`);
  }

  /** Throws `TextUnknown` if a part of the text is missing. */
  reveal(): string {
    if (!isKnown(this)) throw new TextUnknown(missingIn(this));
    return this.#text;
  }

  static revealOutline(secret: Secret): string {
    return secret.#text;
  }

  digestWith(digestOf: (text: string) => string): SecretDigest {
    return new SecretDigest(isKnown(this) ? digestOf(this.#text) : noDigest, digestOf);
  }
}

/** Stored instead of the digest of an unknown text. */
const noDigest = "unknown";

/** A secret of which only a digest is known: `KEY:DIGEST`, where `KEY` says with which key it was made. */
export class SecretDigest extends Hidden {
  readonly digest: string;
  readonly #digestOf: ((text: string) => string) | undefined;

  /** `digestOf` makes digests with the same key; undefined if the key is missing. */
  constructor(digest: string, digestOf: ((text: string) => string) | undefined) {
    super();
    this.digest = digest;
    this.#digestOf = digestOf;
  }

  /** Whether it is the digest of this text; undefined if the text is unknown, or the key is missing or another one. */
  isOf(text: Text): boolean | undefined {
    return this.#digestOf && this.isSame(new Secret(revealOutline(text)).digestWith(this.#digestOf));
  }

  /** Whether both are digests of the same text; undefined if they have different keys. */
  isSame({ digest }: SecretDigest): boolean | undefined {
    const [own, other] = [this.digest, digest].map((each) => each.split(":")[0]);
    return own === other && own !== noDigest ? this.digest === digest : undefined;
  }
}

/** A text that may be a secret. */
export type Text = string | Secret;

/** The text, even if it is a secret. */
export function reveal(text: Text): string {
  return typeof text === "string" ? text : text.reveal();
}

/**
 * The text with a placeholder for each missing secret. It is for taking a text apart and putting it together, not for judging it.
 * A `Secret` that is made of a part with a placeholder is unknown again.
 */
export function revealOutline(text: Text): string {
  return typeof text === "string" ? text : Secret.revealOutline(text);
}

/** Whether no part of a text, or of an outline, is missing. */
export function isKnown(text: Text | SecretDigest): boolean {
  return text instanceof SecretDigest ? text.digest !== noDigest : !revealOutline(text).includes(mark);
}

/** The names of the missing secrets in a text. */
export function missingIn(text: Text): readonly string[] {
  return Array.from(revealOutline(text).matchAll(placeholders), ([, numbers = ""]) => {
    const characters = numbers.split("_").map((number) => String.fromCodePoint(Number(number)));
    return characters.join("");
  });
}

/** The result of `work`; undefined if it needs an unknown text. */
export function ifKnown<Result>(work: () => Result): Result | undefined {
  try {
    return work();
  } catch (error) {
    if (error instanceof TextUnknown) return undefined;
    throw error;
  }
}

/** What `find` yields until it needs an unknown text. */
export function whileKnown<Item>(find: () => Iterable<Item>): readonly Item[] {
  const items: Item[] = [];
  ifKnown(() => {
    for (const item of find()) items.push(item);
  });
  return items;
}

/** Applies a function to a text; the result is a secret if the text is one. */
export function mapText(text: Text, change: (text: string) => string): Text {
  return typeof text === "string" ? change(text) : new Secret(change(revealOutline(text)));
}

/** Joins texts; the result is a secret if one of them is. */
export function joinTexts(texts: readonly Text[], separator = ""): Text {
  if (texts.every((text) => typeof text === "string")) return texts.join(separator);
  return new Secret(texts.map(revealOutline).join(separator));
}

/** Whether a text matches a pattern, even if it is a secret. */
export function matches(text: Text, pattern: RegExp): boolean {
  return pattern.test(reveal(text));
}

/** The length of a text in UTF-8. */
export function byteLength(text: Text): number {
  return encoder.encode(reveal(text)).length;
}

/** Whether a text has more bytes than this. A character of a string takes three at most, so most texts need no counting. */
export function isLongerThan(text: Text, bytes: number): boolean {
  return reveal(text).length * 3 > bytes && byteLength(text) > bytes;
}

const encoder = new TextEncoder();

/** Whether two texts are the same, even if they are secrets. A missing secret is the same as itself. */
export function isSameText(left: Text, right: Text): boolean {
  if (revealOutline(left) === revealOutline(right)) return true;
  if (isKnown(left) && isKnown(right)) return false;
  if (hasAllOf(left, right) || hasAllOf(right, left)) return false;
  throw new TextUnknown([...missingIn(left), ...missingIn(right)]);
}

/** Whether `whole` has the missing secrets of `part`, and as much other text. Then only the same outline gives the same text. */
function hasAllOf(whole: Text, part: Text): boolean {
  const knownLength = (text: Text): number => revealOutline(text).replaceAll(placeholders, "").length;
  const [names, wanted] = [missingIn(whole), missingIn(part)];
  if (wanted.length === 0 || !wanted.every((name) => names.includes(name))) return false;
  return knownLength(whole) >= knownLength(part);
}
