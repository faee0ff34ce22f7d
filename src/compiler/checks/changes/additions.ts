// Compares two values of `attributes` or `resources` to detect additions and removals.
import type { NumberRange } from "../../catalog/types/ranges.ts";
import type { RecordValue } from "../../record/record.ts";
import { isIdentical, isUnknownText, printRecordValue } from "../../record/value.ts";
import { rangesIn } from "../../model/network/offered-ports.ts";
import { normalizeNumber } from "../../catalog/types/number.ts";

/** Whether both values have the same entries. Values without entries are compared as strings. */
export function isEquivalent(before: RecordValue | undefined, after: RecordValue | undefined): boolean {
  if (isIdentical(before, after)) return true;
  if (before === undefined || after === undefined) return false;
  if (isUnknownText(before) || isUnknownText(after)) return true;
  if (printRecordValue(before) === printRecordValue(after)) return true;
  return isAddition(before, after, "labels") && isAddition(after, before, "labels");
}

/** Whether `after` contains everything in `before`. With `amounts`, a larger number also counts as an addition. */
export function isAddition(
  before: RecordValue | undefined,
  after: RecordValue | undefined,
  numbers: "amounts" | "labels",
): boolean {
  // The agent detects resources that are not set, and can read them from a file.
  if (before === undefined) return true;
  if (after === undefined) return false;
  const now = entriesOf(after);
  return [...entriesOf(before)].every(([name, old]) => {
    const value = now.get(name);
    return value !== undefined && (value === old || includes(value, old, numbers));
  });
}

/** The entries by name. `cpus(*)` is the same as `cpus`. Any other string, such as JSON, is a single entry. */
function entriesOf(value: RecordValue): ReadonlyMap<string, string> {
  const entries = typeof value === "object" && "parts" in value ? value.parts : { "": printRecordValue(value) };
  return new Map(Object.entries(entries).map(([name, text]) => [name.replace("(*)", ""), normalizeNumber(text)]));
}

function includes(value: string, old: string, numbers: "amounts" | "labels"): boolean {
  if (old.startsWith("[")) return rangesIn(old).every((range) => covers(rangesIn(value), range));
  if (old.startsWith("{")) return wordsOf(old).every((word) => wordsOf(value).includes(word));
  return numbers === "amounts" && Number(value) >= Number(old);
}

/** Several adjacent ranges can cover one range together. */
function covers(ranges: readonly NumberRange[], { first, last }: NumberRange): boolean {
  const range = ranges.find((each) => each.first <= first && first <= each.last);
  return range !== undefined && (last <= range.last || covers(ranges, { first: range.last + 1, last }));
}

function wordsOf(text: string): readonly string[] {
  return text.slice(1, -1).split(",");
}
