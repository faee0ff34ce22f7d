// Sets of IP addresses, written as addresses, networks (`10.0.0.0/24`) and ranges (`10.0.0.1-10.0.0.3`).
import { canonicalIPv6, ipv6Groups } from "./ip-address.ts";

interface Range {
  readonly first: bigint;
  readonly last: bigint;
}

/** Added to IPv6 addresses, so that both families fit into one list. */
const ipv6Offset = 1n << 129n;

/** The shortest notation for the same addresses, sorted and without overlaps. Throws for an invalid address. */
export function mergeAddresses(texts: readonly string[]): readonly string[] {
  return mergeRanges(texts).map(printRange);
}

/** Merges the addresses that overlap, or also those that are adjacent. The keys are sorted, and each has the items that it contains. */
export function groupAddresses<Item extends { readonly text: string }>(
  items: readonly Item[],
  merged: "overlapping" | "adjacent",
): ReadonlyMap<string, readonly Item[]> {
  const gap = merged === "adjacent" ? 1n : 0n;
  const sorted = items
    .map((item) => ({ ...parseRange(item.text), own: [item] }))
    .sort((left, right) => Number(left.first - right.first));
  const groups: typeof sorted = [];
  for (const next of sorted) {
    const previous = groups.at(-1);
    if (previous === undefined || next.first > previous.last + gap) groups.push(next);
    else {
      if (next.last > previous.last) previous.last = next.last;
      previous.own.push(...next.own);
    }
  }
  return new Map(groups.map((group) => [printRange(group), group.own]));
}

/** The addresses of `texts` that aren't in `excluded`, in the shortest notation. Throws for an invalid address. */
export function subtractAddresses(texts: readonly string[], excluded: readonly string[]): readonly string[] {
  const gaps = mergeRanges(excluded);
  const remaining: Range[] = [];
  let index = 0;
  for (const range of mergeRanges(texts)) {
    let { first } = range;
    for (let gap = gaps[index]; gap !== undefined && gap.first <= range.last; gap = gaps[++index]) {
      if (gap.first > first) remaining.push({ first, last: gap.first - 1n });
      if (gap.last >= first) first = gap.last + 1n;
      // The gap may also cover the next range.
      if (first > range.last) break;
    }
    if (first <= range.last) remaining.push({ first, last: range.last });
  }
  return remaining.map(printRange);
}

function mergeRanges(texts: readonly string[]): readonly Range[] {
  const merged: Range[] = [];
  for (const range of texts.map(parseRange).sort((left, right) => Number(left.first - right.first))) {
    const previous = merged.at(-1);
    if (previous === undefined || range.first > previous.last + 1n) merged.push(range);
    else if (range.last > previous.last) merged[merged.length - 1] = { first: previous.first, last: range.last };
  }
  return merged;
}

function parseRange(text: string): Range {
  const [address = "", other = address] = text.split(/[-/]/);
  const first = parseAddress(address);
  if (!text.includes("/")) return { first, last: parseAddress(other) };
  const hostMask = (1n << BigInt(widthOf(first) - Number(other))) - 1n;
  return { first: first & ~hostMask, last: first | hostMask };
}

function parseAddress(text: string): bigint {
  if (!text.includes(":")) return text.split(".").reduce((sum, byte) => (sum << 8n) + BigInt(byte), 0n);
  return ipv6Offset + ipv6Groups(text).reduce((sum, group) => (sum << 16n) + BigInt(group), 0n);
}

function widthOf(address: bigint): number {
  return address < ipv6Offset ? 32 : 128;
}

/** A few consecutive nodes stay a range, even if they happen to fill a network. */
function printRange({ first, last }: Range): string {
  const hostMask = last - first;
  if (hostMask === 0n) return printAddress(first);
  const isNetwork = hostMask >= 7n && (hostMask & (hostMask + 1n)) === 0n && (first & hostMask) === 0n;
  if (isNetwork) return `${printAddress(first)}/${widthOf(first) - hostMask.toString(2).length}`;
  return `${printAddress(first)}-${printAddress(last)}`;
}

function printAddress(address: bigint): string {
  if (address < ipv6Offset) return [24n, 16n, 8n, 0n].map((shift) => (address >> shift) & 255n).join(".");
  const digits = (address - ipv6Offset).toString(16).padStart(32, "0");
  return canonicalIPv6(digits.replaceAll(/.{4}(?!$)/g, "$&:"));
}
