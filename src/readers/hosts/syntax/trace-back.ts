// Follows the records of a traced string back to the file in which it is written.
import type { Range } from "../../../compiler/text/source.ts";
import { memoize } from "../../../support/memoize.ts";
import type { SettingOrigin, Traced } from "./traced.ts";

export interface Position extends Range {
  readonly path: string;
  /** The text of the file as it was read, to which the offsets refer. */
  readonly content: string;
  /** The settings that pass the value on. The one that is closest to the daemon comes first. */
  readonly settings: readonly SettingOrigin[];
}

interface Query extends Range {
  /** Set if the range is only one part of the value. The position then has `${HOST}`, and not that variable's value. */
  readonly isPart: boolean;
  readonly depth: number;
}

/** A script can build a value in thousands of steps, which would overflow the stack. */
const maxDepth = 1000;

/** Undefined if no file has the text. */
export function traceBack(traced: Traced, query: Partial<Omit<Query, "depth">> = {}): Position | undefined {
  return follow(traced, { start: 0, end: traced.text.length, isPart: false, depth: 0, ...query });
}

function follow(traced: Traced, outer: Query): Position | undefined {
  const { text, origin } = traced;
  if (origin === undefined || outer.depth > maxDepth) return undefined;
  const query = { ...outer, depth: outer.depth + 1 };
  const { start, end } = query;
  switch (origin.kind) {
    case "file":
      return { path: origin.path, content: text, start, end, settings: [] };
    case "slice":
      return follow(origin.whole, { ...query, start: origin.start + start, end: origin.start + end });
    case "joined":
      return followParts(origin.parts, query);
    case "embedded":
      return follow(origin.sourceText, query);
    case "decoded":
      return follow(origin.sourceText, { ...query, ...findEncoded(traced, origin.sourceText.text, query) });
    case "expanded": {
      const reference = (): Position | undefined =>
        follow(origin.sourceText, { ...query, start: 0, end: origin.sourceText.text.length });
      const value = (): Position | undefined => follow(origin.value, { ...query, isPart: false });
      return query.isPart ? (reference() ?? value()) : (value() ?? reference());
    }
    case "setting": {
      const position = follow(origin.value, query);
      return position && { ...position, settings: [origin, ...position.settings] };
    }
  }
}

/** Covers the parts in the range, as far as they follow each other in one file. */
function followParts(parts: readonly Traced[], query: Query): Position | undefined {
  const offsets = offsetsOf(parts);
  const inRange: (Range & { readonly part: Traced })[] = [];
  for (let index = findFirstPart(offsets, query.start); index < parts.length; index++) {
    const [part = { text: "" }, offset = 0] = [parts[index], offsets[index]];
    if (offset > query.end) break;
    const [start, end] = [Math.max(query.start - offset, 0), Math.min(query.end - offset, part.text.length)];
    if (start < end || (start === end && query.start === query.end)) inRange.push({ part, start, end });
  }
  const isPart = query.isPart || inRange.length > 1;
  let covered: Position | undefined;
  for (const { part, start, end } of inRange) {
    const next = follow(part, { ...query, start, end, isPart });
    if (covered === undefined) covered = next;
    else if (next?.path === covered.path && next.end > covered.end) covered = { ...covered, end: next.end };
  }
  return covered;
}

const offsetsOf = memoize((parts: readonly Traced[]): readonly number[] => {
  let end = 0;
  return parts.map(({ text }) => (end += text.length) - text.length);
});

/** The index of the last part that starts before the offset. */
function findFirstPart(offsets: readonly number[], offset: number): number {
  let [low, high] = [0, offsets.length - 1];
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if ((offsets[middle] ?? 0) < offset) low = middle;
    else high = middle - 1;
  }
  return low;
}

/** Maps a range of a decoded string to its written form. A range that isn't completely paired extends to the end. */
function findEncoded(decoded: Traced, sourceText: string, { start, end }: Range): Range {
  if (decoded.text === "") return { start: 0, end: sourceText.length };
  const paired = pairCharacters(decoded);
  const to = end > paired.length ? sourceText.length : (paired[end - 1]?.end ?? 0);
  return { start: start === end ? to : (paired[start]?.start ?? paired.at(-1)?.end ?? 0), end: to };
}

/** The written form has additional quotes, backslashes and whitespace. Any other difference, such as `\x41`, ends the list. */
const pairCharacters = memoize(({ text, origin }: Traced): readonly Range[] => {
  const sourceText = origin?.kind === "decoded" ? origin.sourceText.text : "";
  const paired: Range[] = [];
  for (let index = 0; index < text.length; index++) {
    const sourceRange = findCharacter(text.charAt(index), sourceText, paired.at(-1)?.end ?? 0);
    if (sourceRange === undefined) break;
    paired.push(sourceRange);
  }
  return paired;
});

function findCharacter(character: string, sourceText: string, from: number): Range | undefined {
  const isBlank = /\s/.test(character);
  for (let at = from; at < sourceText.length; at++) {
    const next = sourceText.charAt(at);
    if (next === character || (isBlank && /\s/.test(next))) return { start: at, end: at + 1 };
    if (isBlank && /^\\[fnrst]/.test(sourceText.slice(at, at + 2))) return { start: at, end: at + 2 };
    if (/[A-Za-z\d]/.test(next)) return undefined;
  }
  return undefined;
}
