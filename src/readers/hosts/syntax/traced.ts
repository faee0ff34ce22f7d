// A string that records where its characters are written, through slicing, unquoting and the expansion of variables.
// Readers only build these records, which costs little. `trace-back.ts` follows them when a finding needs a position.
import { UsageError } from "../../../compiler/cli-context.ts";
import { maxExpansionSize } from "../../../support/limits.ts";

export interface Traced {
  readonly text: string;
  /** Undefined if no file has the text, as for the default of an image. */
  readonly origin?: Origin | undefined;
}

export type Origin =
  | { readonly kind: "file"; readonly path: string }
  | { readonly kind: "slice"; readonly whole: Traced; readonly start: number }
  | { readonly kind: "joined"; readonly parts: readonly Traced[]; readonly expansionSize: number }
  /** A part of a file that a daemon gets as a file of its own, such as a value of a ConfigMap. */
  | { readonly kind: "embedded"; readonly sourceText: Traced }
  | { readonly kind: "decoded"; readonly sourceText: Traced }
  | { readonly kind: "expanded"; readonly sourceText: Traced; readonly value: Traced }
  | SettingOrigin;

/** How a setting is written: as a file that is named after it, `NAME=1`, `--name=1`, `name=1`, `-Dname=1`, or a key of a service. */
export type Form = "file" | "variable" | "flag" | "property" | "system-property" | "key";

export interface SettingOrigin {
  readonly kind: "setting";
  readonly form: Form;
  /** What precedes the name, such as `--` or `-Dzookeeper.`. */
  readonly prefix: string;
  readonly name: Traced;
  readonly value: Traced;
}

/** A value that has a name. */
export interface TracedSetting extends Traced {
  /** The value of a property with its trailing blanks, which some daemons don't remove. */
  readonly untrimmed?: string;
  readonly origin: SettingOrigin;
}

/** A plain string has no origin. */
export type Traceable = string | Traced;

export function toTraced(value: Traceable): Traced {
  return typeof value === "string" ? { text: value } : value;
}

export function toText(value: Traceable): string {
  return typeof value === "string" ? value : value.text;
}

export function fromFile(path: string, text: string): Traced {
  return { text, origin: { kind: "file", path } };
}

export function slice(traced: Traced, start: number, end = traced.text.length): Traced {
  const { origin } = traced;
  const text = traced.text.slice(start, end);
  if (origin === undefined) return { text };
  if (origin.kind === "slice") return { text, origin: { ...origin, start: origin.start + start } };
  return { text, origin: { kind: "slice", whole: traced, start } };
}

export function trim(traced: Traced): Traced {
  const end = traced.text.trimEnd().length;
  return slice(traced, Math.min(end, traced.text.length - traced.text.trimStart().length), end);
}

/** Thrown by every reader, because the values that depend on the reference would exhaust the memory too. */
export class ExpansionTooLarge extends UsageError {
  readonly sourceText: Traced;

  constructor(sourceText: Traced) {
    super(
      `a variable or an alias expands to more than ${maxExpansionSize.toLocaleString("en-US")} characters`,
      "check whether it repeats its own value, as in `A=$A$A`",
    );
    this.sourceText = sourceText;
  }
}

export function join(items: readonly Traceable[], separator = ""): Traced {
  const parts: Traced[] = [];
  for (const [index, item] of items.entries()) {
    if (index > 0 && separator !== "") parts.push({ text: separator });
    const part = toTraced(item);
    const merged = mergeSlices(parts.at(-1), part);
    if (merged !== undefined) parts[parts.length - 1] = merged;
    else if (part.text !== "" || part.origin !== undefined) parts.push(part);
  }
  const expansionSize = measureExpansions(parts);
  if (parts.length <= 1) return parts[0] ?? { text: "" };
  let text = "";
  for (const part of parts) text += part.text;
  return { text, origin: { kind: "joined", parts, expansionSize } };
}

/** Text that a file spells out doesn't count, however long it is. */
function measureExpansions(parts: readonly Traced[]): number {
  let size = 0;
  for (const part of parts) {
    const { text, origin } = part;
    if (origin?.kind === "expanded") size += text.length;
    else if (origin?.kind === "joined") size += origin.expansionSize;
    if (size > maxExpansionSize) throw new ExpansionTooLarge(origin?.kind === "expanded" ? origin.sourceText : part);
  }
  return size;
}

/** Undefined unless the second slice continues the first. */
function mergeSlices(first: Traced | undefined, { text, origin }: Traced): Traced | undefined {
  if (first?.origin?.kind !== "slice" || origin?.kind !== "slice") return undefined;
  const continues = first.origin.whole === origin.whole && first.origin.start + first.text.length === origin.start;
  return continues ? { text: first.text + text, origin: first.origin } : undefined;
}

/** `text` is `sourceText` without its quotes, escapes and line breaks. */
export function decoded(sourceText: Traced, text: string): Traced {
  return text === sourceText.text ? sourceText : { text, origin: { kind: "decoded", sourceText } };
}

/** `sourceText` is a reference such as `${NAME}`, which stands for the value. */
export function expanded(sourceText: Traced, value: Traceable): Traced {
  return { text: toText(value), origin: { kind: "expanded", sourceText, value: toTraced(value) } };
}

export function setting(form: Form, name: Traceable, value: Traceable, prefix = ""): TracedSetting {
  return {
    text: toText(value),
    origin: { kind: "setting", form, prefix, name: toTraced(name), value: toTraced(value) },
  };
}

/** `NAME=value` as a variable. Undefined if the word has no name. */
export function parseAssignment(word: Traced): TracedSetting | undefined {
  const at = word.text.indexOf("=");
  return at > 0 ? setting("variable", slice(word, 0, at), slice(word, at + 1)) : undefined;
}

/** The last setting of each name. */
export function indexByName(settings: readonly TracedSetting[]): Map<string, TracedSetting> {
  return new Map(settings.map((each) => [each.origin.name.text, each]));
}

/** The last value of each name. */
export function toTexts(settings: readonly TracedSetting[]): Map<string, string> {
  return new Map(settings.map(({ origin, text }) => [origin.name.text, text]));
}

/** Each match with its groups. The pattern needs the flag `g`, and `d` if it has groups. */
export function* matchAll(traced: Traced, pattern: RegExp): Iterable<readonly [Traced, ...(Traced | undefined)[]]> {
  for (const { 0: text, index, indices = [] } of traced.text.matchAll(pattern)) {
    const groups = indices.slice(1).map((range: [number, number] | undefined) => range && slice(traced, ...range));
    yield [slice(traced, index, index + text.length), ...groups];
  }
}

/** The pattern needs the flag `g`. */
export function replaceAll(traced: Traced, pattern: RegExp, replace: (match: RegExpExecArray) => Traceable): Traced {
  const parts: Traceable[] = [];
  let start = 0;
  for (const match of traced.text.matchAll(pattern)) {
    const [end, value] = [match.index + match[0].length, replace(match)];
    parts.push(slice(traced, start, match.index));
    if (value !== "") parts.push(expanded(slice(traced, match.index, end), value));
    start = end;
  }
  return parts.length === 0 ? traced : join([...parts, slice(traced, start)]);
}

/** The words between whitespace. */
export function splitAtBlanks(traced: Traced): readonly Traced[] {
  return Array.from(matchAll(traced, /\S+/g), ([word]) => word);
}
