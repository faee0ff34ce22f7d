// Finds the known name that is most similar to a misspelled one.
import leven from "leven";

/** Longer names get no suggestion, because comparing two names takes time proportional to the product of their lengths. */
const maxLength = 200;

/**
 * The most similar of the known names, or undefined if none is similar enough. Up to a third of the letters can differ. Case, `-`
 * and `_` only decide between names with equally many typos, so `offer-timeout` and `ticktime` always find their option.
 */
export function nearest(name: string, known: Iterable<string>): string | undefined {
  const written = withoutStyle(name);
  let limit = Math.floor(name.length / 3);
  let best: string | undefined;
  for (const candidate of known) {
    if (candidate === name) return candidate;
    if (name.length > maxLength) continue;
    const typos = countTypos(written, withoutStyle(candidate), limit);
    if (typos > limit) continue;
    if (best === undefined || typos < limit || leven(name, candidate) < leven(name, best)) best = candidate;
    limit = typos;
  }
  return best;
}

function withoutStyle(name: string): string {
  return name.toLowerCase().replaceAll(/[-_]/g, "");
}

/** The edit distance, or any number above `limit`. Two swapped neighbors, as in `inti` for `init`, are one typo instead of two. */
function countTypos(written: string, meant: string, limit: number): number {
  if (Math.abs(written.length - meant.length) > limit) return Infinity;
  const edits = leven(written, meant, { maxDistance: limit + 2 });
  if (edits !== 2) return edits;
  const at = [...written].findIndex((letter, index) => letter !== meant[index]);
  const swapped = written.slice(0, at) + written.charAt(at + 1) + written.charAt(at) + written.slice(at + 2);
  return swapped === meant ? 1 : 2;
}

/** Like `nearest`, but a name with a different number is a different host: `zk4` isn't a misspelled `zk1`. */
export function nearestNode(name: string, known: Iterable<string>): string | undefined {
  const numbersIn = (text: string): string => (text.match(/\d+/g) ?? []).map(Number).join(" ");
  const numbers = numbersIn(name);
  return nearest(
    name,
    [...known].filter((each) => numbers === "" || [numbers, ""].includes(numbersIn(each))),
  );
}

/**
 * The known name that differs only by case, separators and one typo. For names that can be anything, where `nearest`
 * would suspect too many. In a short name, a different letter makes a different name: `tpus` isn't `cpus`.
 */
export function mistyped(name: string, known: readonly string[]): string | undefined {
  if (known.includes(name) || name.length > maxLength) return undefined;
  const plain = (text: string): string => text.toLowerCase().replaceAll(/[^a-z\d]/g, "");
  const written = plain(name);
  const isTypo = (meant: string): boolean =>
    (written.length > 5 || written.length !== meant.length) && countTypos(written, meant, 1) <= 1;
  return known.find((each) => plain(each) === written) ?? known.find((each) => isTypo(plain(each)));
}

/**
 * The known name that shares the most words with a name, which may be abbreviated: `dataDir` for `dataDirectory`. More
 * than half of the words of each name must be shared.
 */
export function nearestByWords(name: string, known: Iterable<string>): string | undefined {
  if (name.length > maxLength) return undefined;
  const words = wordsOf(name);
  let best: string | undefined;
  let bestShare = 0.5;
  for (const candidate of known) {
    const others = wordsOf(candidate);
    const shared = Math.min(countShared(words, others), countShared(others, words));
    const share = shared / Math.max(words.length, others.length);
    if (shared >= 2 && share > bestShare) [best, bestShare] = [candidate, share];
  }
  return best;
}

function wordsOf(name: string): readonly string[] {
  return (name.match(/[A-Z]+(?![a-z])|[A-Z]?[a-z]+|\d+/g) ?? []).map((word) => word.toLowerCase());
}

function countShared(words: readonly string[], others: readonly string[]): number {
  return words.filter((word) => others.some((other) => abbreviates(word, other) || abbreviates(other, word))).length;
}

/** A prefix such as `dir`, or consonants such as `cfg` and `cnxns`, where `x` can stand for `ct`. */
function abbreviates(short: string, word: string): boolean {
  if (short.length < 3 || !word.startsWith(short.charAt(0))) return short === word;
  if (word.startsWith(short)) return true;
  const letters = word.replaceAll("ct", "cxt");
  let found = -1;
  return !/.[aeiou]/.test(short) && [...short].every((letter) => (found = letters.indexOf(letter, found + 1)) >= 0);
}
