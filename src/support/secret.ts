// Wraps secrets so that they can't leak into a message, a path or a world-readable file by accident.
//
// A missing secret is represented by a placeholder, and any value that contains a placeholder is unknown. An unknown value
// can be joined, quoted and split like any other. Inspecting it throws `TextUnknown` instead of returning a wrong answer,
// so it can't be checked or written. `ifKnown` and `whileKnown` delimit the work that is skipped in that case.

/** Next to the cluster file. It has the secrets that mesosc creates, and Git ignores it. */
export const secretsDirectory = "secrets";

/** A marker that doesn't occur in input by chance, and that quoting leaves unchanged. */
const mark = "missing7f3c9a1e5b8d42c6a0e94d17b2f86c35";

/** A placeholder is the secret's name, encoded as code points, between two markers. */
const placeholders = new RegExp(`${mark}_([\\d_]+)_${mark}`, "g");

/** Thrown when a result depends on missing secrets. */
export class TextUnknown extends Error {
  readonly missing: readonly string[];

  constructor(missing: readonly string[]) {
    super(`missing secrets: ${missing.join(", ")}`);
    this.missing = missing;
  }
}

/** Converts to "a secret" in strings and in JSON. */
class Hidden {
  toString(): string {
    return "a secret";
  }

  toJSON(): string {
    return this.toString();
  }
}

/** Only `reveal` and `revealOutline` return the value. A test lists the files that may call them. */
export class Secret extends Hidden {
  readonly #text: string;
  readonly #masked: (() => string) | undefined;
  readonly #parts: readonly Text[] | undefined;

  /** `masked` returns the value with its secret parts masked. Without it, the whole value is secret. */
  constructor(text: string, masked?: () => string, parts?: readonly Text[]) {
    super();
    this.#text = text;
    this.#masked = masked;
    this.#parts = parts;
  }

  /** The placeholder for a missing secret, such as `env:PASSWORD`. `known` is its public end, such as a key's certificate. */
  static missing(name: string, known = ""): Secret {
    const numbers = Array.from(name, (character) => character.codePointAt(0));
    return new Secret(`${mark}_${numbers.join("_")}_${mark}${known}`);
  }

  /** Throws `TextUnknown` if part of the value is missing. */
  reveal(): string {
    if (!isKnown(this)) throw new TextUnknown(missingIn(this));
    return this.#text;
  }

  static revealOutline(secret: Secret): string {
    return secret.#text;
  }

  static mask(secret: Secret): string {
    return secret.#masked?.() ?? `(${["secret", ...new Set(missingIn(secret))].join(" ")})`;
  }

  /** The strings and the individual secrets that a value was joined from. */
  static partsOf(text: Text): readonly Text[] {
    return typeof text === "string" ? [text] : (text.#parts?.flatMap((part) => Secret.partsOf(part)) ?? [text]);
  }

  /** A rewritten value that is still displayed like the original. */
  static maskedLike(text: Text, original: Secret): Secret {
    return new Secret(revealOutline(text), () => mask(original));
  }

  /** A secret that is quoted for an interpreter. Its only part is the original, which is what programs print. */
  static quoted(secret: Secret, quote: (text: string) => string): Secret {
    return new Secret(quote(secret.#text), () => mask(secret), [secret]);
  }

  digestWith(digestOf: (text: string) => string): SecretDigest {
    return new SecretDigest(isKnown(this) ? digestOf(this.#text) : noDigest, digestOf);
  }
}

/** A password that mesosc has recognized in plain text. It is part of the text around it, so a command needs no quoting for it. */
export class PlainPassword extends Secret {
  /** Otherwise, it is a guess, which is protected, but gets a notice instead of a warning. */
  readonly isCertain: boolean;

  constructor(text: string, isCertain: boolean) {
    super(text);
    this.isCertain = isCertain;
  }
}

/** Stored instead of the digest of an unknown value. */
const noDigest = "unknown";

/** A secret of which only a digest is known. In `KEY:DIGEST`, `KEY` identifies the key that was used. */
export class SecretDigest extends Hidden {
  readonly digest: string;
  readonly #digestOf: ((text: string) => string) | undefined;

  /** `digestOf` computes digests with the same key. It is undefined if the key is missing. */
  constructor(digest: string, digestOf: ((text: string) => string) | undefined) {
    super();
    this.digest = digest;
    this.#digestOf = digestOf;
  }

  /** Whether the value was unknown when it was stored. */
  get isOfUnknown(): boolean {
    return this.digest === noDigest;
  }

  /** Whether this is the digest of a value. Undefined if the value is unknown, or the key is missing or different. */
  isOf(text: Text): boolean | undefined {
    return this.#digestOf && this.isSame(new Secret(revealOutline(text)).digestWith(this.#digestOf));
  }

  /** The digest of another value, for looking this one up among many. Undefined if the key is missing. */
  digestFor(secret: Secret): string | undefined {
    return this.#digestOf && secret.digestWith(this.#digestOf).digest;
  }

  /** Whether both are digests of the same value. Undefined if their keys differ. */
  isSame({ digest }: SecretDigest): boolean | undefined {
    const [own, other] = [this.digest, digest].map((each) => each.split(":")[0]);
    return own === other && own !== noDigest ? this.digest === digest : undefined;
  }
}

export type Text = string | Secret;

/** The plain string, even if it is a secret. */
export function reveal(text: Text): string {
  return typeof text === "string" ? text : text.reveal();
}

/**
 * The plain string, with a placeholder for each missing secret. Use it to split and join values, never to validate them.
 * A `Secret` built from a part that contains a placeholder is unknown again.
 */
export function revealOutline(text: Text): string {
  return typeof text === "string" ? text : Secret.revealOutline(text);
}

/** The public parts of a value, with `(secret)` for each other part, or `(secret env:NAME)` if that secret is missing. */
export function mask(text: Text): string {
  return typeof text === "string" ? text : Secret.mask(text);
}

/** Whether a value contains no placeholder. */
export function isKnown(text: Text | SecretDigest): boolean {
  return text instanceof SecretDigest ? text.digest !== noDigest : !revealOutline(text).includes(mark);
}

/** The names of the missing secrets in a value. */
export function missingIn(text: Text): readonly string[] {
  return Array.from(revealOutline(text).matchAll(placeholders), ([, numbers = ""]) => {
    const characters = numbers.split("_").map((number) => String.fromCodePoint(Number(number)));
    return characters.join("");
  });
}

/** The text before, between and after the placeholders of an outline. */
export function knownParts(outline: string): readonly string[] {
  return outline.split(placeholders).filter((_, index) => index % 2 === 0);
}

/** The result of `work`, or undefined if it depends on an unknown value. */
export function ifKnown<Result>(work: () => Result): Result | undefined {
  try {
    return work();
  } catch (error) {
    if (error instanceof TextUnknown) return undefined;
    throw error;
  }
}

/** The items that `find` yields before it depends on an unknown value. */
export function whileKnown<Item>(find: () => Iterable<Item>): readonly Item[] {
  const items: Item[] = [];
  ifKnown(() => {
    for (const item of find()) items.push(item);
  });
  return items;
}

/** Transforms a value. The result is a secret if the input is one. */
export function mapText(text: Text, change: (text: string) => string): Text {
  return typeof text === "string" ? change(text) : new Secret(change(revealOutline(text)));
}

/** Joins values. The result is a secret if any input is one. */
export function joinTexts(texts: readonly Text[], separator = ""): Text {
  if (texts.every((text) => typeof text === "string")) return texts.join(separator);
  const parts = texts.flatMap((text, index) => (index === 0 ? [text] : [separator, text]));
  return new Secret(texts.map(revealOutline).join(separator), () => texts.map(mask).join(separator), parts);
}

/** Whether a value matches a pattern, even if it is a secret. */
export function matches(text: Text, pattern: RegExp): boolean {
  return pattern.test(reveal(text));
}

/** The length of a value in UTF-8 bytes. */
export function byteLength(text: Text): number {
  return encoder.encode(reveal(text)).length;
}

/** Whether a value exceeds a size in bytes. A UTF-16 unit takes at most three bytes, so most values need no encoding. */
export function isLongerThan(text: Text, bytes: number): boolean {
  return reveal(text).length * 3 > bytes && byteLength(text) > bytes;
}

const encoder = new TextEncoder();

/** Whether two values are equal, even if they are secrets. A missing secret equals itself. */
export function isSameText(left: Text, right: Text): boolean {
  if (revealOutline(left) === revealOutline(right)) return true;
  if (isKnown(left) && isKnown(right)) return false;
  if (hasAllOf(left, right) || hasAllOf(right, left)) return false;
  throw new TextUnknown([...missingIn(left), ...missingIn(right)]);
}

/**
 * Whether two files differ whatever their missing secrets are, as two lists of users do. That can only be decided if one file
 * has no secret that can span lines: each one is between double quotes, or follows a name as in `principal SECRET`.
 */
export function differInKnownText(left: Text, right: Text): boolean {
  const [first = [], second = []] = [left, right].map((text) => revealOutline(text).split("\n").map(knownParts));
  const isBounded = (parts: readonly string[]): boolean =>
    parts.slice(0, -1).every((part, index) => part.endsWith('"') && parts[index + 1]?.startsWith('"')) ||
    (parts.length === 2 && /^\S+ $/.test(parts.join("")) && parts[1] === "");
  // A line with a secret is known up to that secret.
  const fits = ([start = "", ...rest]: readonly string[], [other = ""]: readonly string[]): boolean =>
    rest.length === 0 ? other === start : other.startsWith(start);
  const lacksLineOf = (file: typeof first, other: typeof first): boolean =>
    file.every(isBounded) && other.some((line) => line.length === 1 && !file.some((own) => fits(own, line)));
  if (![...first, ...second].every(isBounded)) return lacksLineOf(first, second) || lacksLineOf(second, first);
  return (
    first.length !== second.length ||
    first.some((line, index) => !fits(line, second[index] ?? []) && !fits(second[index] ?? [], line))
  );
}

/** Whether `whole` has all missing secrets of `part` and at least as much other text. If so, different outlines differ. */
function hasAllOf(whole: Text, part: Text): boolean {
  const knownLength = (text: Text): number => revealOutline(text).replaceAll(placeholders, "").length;
  const [names, wanted] = [missingIn(whole), missingIn(part)];
  if (wanted.length === 0 || !wanted.every((name) => names.includes(name))) return false;
  return knownLength(whole) >= knownLength(part);
}
