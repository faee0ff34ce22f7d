// Builds the patterns of names that fixes suggest, such as `m[1..3]`.

const numberedName = /^([A-Za-z](?:[A-Za-z0-9_.-]*[A-Za-z_.-])?)(\d+)$/;
const zeroPadded = /^0\d/;

/** One pattern for several names: `m[1..3]` for `m1`, `m2` and `m3`. Undefined unless only a trailing number differs. */
export function findCommonPattern(names: readonly string[]): string | undefined {
  const matches = names.map((name) => numberedName.exec(name));
  const stem = matches[0]?.[1];
  if (stem === undefined || matches.some((match) => match?.[1] !== stem)) return undefined;
  const numbers = matches.map((match) => match?.[2] ?? "");
  const first = numbers[0] ?? "";
  const last = numbers.at(-1) ?? "";
  const areConsecutive = numbers.every((number, index) => Number(number) === Number(first) + index);
  const hasUnevenPadding = first.length !== last.length && numbers.some((number) => zeroPadded.test(number));
  return areConsecutive && !hasUnevenPadding ? `${stem}[${first}..${last}]` : `${stem}[${numbers.join(",")}]`;
}

const letterRange = /^(?:[a-z] *(?:\.\.|-|:) *[a-z]|[A-Z] *(?:\.\.|-|:) *[A-Z])$/;

/** Returns `a,b,c` for `a..c`, `a-c` or `a:c`, because patterns have only ranges of numbers. */
export function expandLetterRange(range: string): string | undefined {
  if (!letterRange.test(range)) return undefined;
  const first = range.charCodeAt(0);
  const last = range.charCodeAt(range.length - 1);
  if (first > last) return undefined;
  return Array.from({ length: last - first + 1 }, (_, index) => String.fromCharCode(first + index)).join(",");
}
