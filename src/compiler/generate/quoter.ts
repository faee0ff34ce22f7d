// Quotes the values of one file for its reader, and keeps track of their origins and of secrets.
import type { Value } from "../catalog/value.ts";
import type { Origin } from "../model/cluster.ts";
import { mask, revealOutline, Secret, type Text } from "../../support/secret.ts";
import type { Reader } from "../targets/target.ts";
import { quote } from "./quote.ts";

export interface Quotable {
  /** Undefined is written as an empty string. */
  readonly text: Text | undefined;
  readonly origin?: Origin | undefined;
  /** The other settings that the value combines. Only `why` evaluates this. */
  readonly moreOrigins?: () => readonly (Origin | undefined)[];
  /** The kind of value; a string by default. JSON files have the other kinds without quotes. */
  readonly kind?: Value["kind"] | undefined;
}

export class Quoter {
  readonly origins: Origin[] = [];
  hasSecret = false;
  /** Whether the content has a secret that bypassed this quoter, so its position is unknown. */
  hasUnmarkedSecret = false;
  readonly #indices = new Map<Origin, number>();
  readonly #reader: Reader;
  /** Whether each value's position is recorded, as it is for `why`. */
  readonly isMarking: boolean;
  /** Replaces the secrets in a value. Undefined if they are written. */
  readonly hide: ((text: Text) => string) | undefined;

  /**
   * With "marked", each value is enclosed in markers from which `readMarks` finds its origin, and secrets are hidden. With
   * "redacted", the result doesn't depend on secrets at all, not even on their length. "masked" is like "redacted", but
   * keeps the public parts of a value, such as the servers in a URL with a password.
   */
  constructor(reader: Reader, marking: "marked" | "unmarked" | "redacted" | "masked") {
    this.#reader = reader;
    this.isMarking = marking === "marked";
    this.hide = marking === "redacted" ? redact : marking === "masked" ? mask : undefined;
  }

  quote({ text = "", origin, moreOrigins, kind }: Quotable): string {
    if (text instanceof Secret) this.hasSecret = true;
    const bare = (this.hide ?? revealOutline)(text);
    const quoted = this.#reader === "json" && isJson(kind, bare) ? bare : quote(this.#reader, bare);
    // A hidden secret keeps its line count, so that later line numbers stay correct.
    const shown = this.isMarking && text instanceof Secret ? quoted.replaceAll(/[^\n]+/g, "(secret)") : quoted;
    const marked = this.mark(shown, origin);
    const more = this.isMarking ? moreOrigins?.() : undefined;
    return more === undefined ? marked : more.reduce((text, each) => text + this.mark("", each), marked);
  }

  /** Records the origin of a string that needs no quoting. */
  mark(text: string, origin: Origin | undefined): string {
    if (origin === undefined) return text;
    const index = this.addOrigin(origin);
    return this.isMarking ? `${markStart}${index}${markMiddle}${text}${markEnd}` : text;
  }

  /** Like `moreOrigins`, for the whole file. */
  addMoreOrigins(origins: () => readonly (Origin | undefined)[]): void {
    if (this.isMarking) for (const origin of origins()) this.mark("", origin);
  }

  addUnmarkedSecret(): void {
    this.hasSecret = true;
    this.hasUnmarkedSecret = true;
  }

  /** Returns the origin's index in `origins`. */
  addOrigin(origin: Origin): number {
    const index = this.#indices.get(origin) ?? this.origins.push(origin) - 1;
    this.#indices.set(origin, index);
    return index;
  }
}

function redact(text: Text): string {
  return text instanceof Secret ? "(secret)" : text;
}

/** Sizes and durations may have a unit (`30secs`). */
function isJson(kind: Quotable["kind"], text: string): boolean {
  if (kind === "duration" || kind === "size") return /^\d+$/.test(text);
  return kind === "number" || kind === "boolean" || kind === "json";
}

// Lone surrogates: no value contains one, and no quoting changes them.
const markStart = "\u{D800}";
const markMiddle = "\u{D801}";
const markEnd = "\u{D802}";

/** The lines of a marked string without the markers, each with the indices of its origins. */
export function readMarks(text: string): { readonly text: string; readonly indices: readonly number[] }[] {
  const open: number[] = [];
  return text.split("\n").map((line) => {
    const indices = new Set(open);
    const clean = line.replace(/\u{D800}(\d+)\u{D801}|\u{D802}/gu, (_, index: string | undefined) => {
      if (index === undefined) open.pop();
      else {
        open.push(Number(index));
        indices.add(Number(index));
      }
      return "";
    });
    return { text: clean, indices: [...indices] };
  });
}
