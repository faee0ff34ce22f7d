// Corrects a selector term that names no nodes: `agent[1..4]` for `agnet[1..4]`, and `a[01..04]` for `a[1..4]`.
import { nearest, nearestNode } from "../../diagnostics/nearest.ts";
import { compileGlob, isGlob } from "./glob.ts";
import { expandPattern } from "./patterns.ts";

/** Each part of a term adds candidates, and each candidate is expanded. */
const maxLength = 100;

/** The most similar name, pattern or glob, of which every part matches a known name. Numbers keep their values. */
export function nearestPattern(term: string, known: Iterable<string>): string | undefined {
  const names = new Set(known);
  const name = /[[*?]/.test(term) ? undefined : nearestNode(term, names);
  if (name !== undefined || term.length > maxLength) return name;
  const candidates = respell(term, names).flatMap((spelling) => [spelling, ...repad(spelling, names)]);
  return [...new Set(candidates)].find((candidate) => candidate !== term && matchesOnly(candidate, names));
}

/** The term as it is, and with its words replaced by the most similar words of the names. */
function respell(term: string, names: ReadonlySet<string>): readonly string[] {
  // With their separators, the words correct `agent-[1..4]` to `agent[1..4]`.
  const words = new Set([...names].flatMap((name) => [...(name.match(/\D+/g) ?? []), ...name.split(/[^a-z]+/i)]));
  const correct = (word: string): string => (word.startsWith("[") ? word : (nearest(word, words) ?? word));
  return [term, ...[/\[.*?\]|[a-z]+/gi, /\[.*?\]|[^\d*?[]+/g].flatMap((parts) => rewriteParts(term, parts, correct))];
}

/** The term with its numbers in each width that the names use. */
function repad(term: string, names: ReadonlySet<string>): readonly string[] {
  const padded = [...names].flatMap((name) => name.match(/(?<!\d)0\d+/g) ?? []);
  return [...new Set([1, ...padded.map(({ length }) => length)])].flatMap((width) => {
    const pad = (part: string): string => part.replaceAll(/\d+/g, (digits) => `${Number(digits)}`.padStart(width, "0"));
    return rewriteParts(term, /\[.*?\]|\d+/g, pad);
  });
}

/** The term with a single part rewritten, for each of its parts, and then with all of them rewritten. */
function rewriteParts(term: string, parts: RegExp, rewrite: (part: string) => string): readonly string[] {
  const single = [...term.matchAll(parts)].map(
    ({ 0: part, index }) => term.slice(0, index) + rewrite(part) + term.slice(index + part.length),
  );
  return [...new Set([...single, term.replaceAll(parts, rewrite)])];
}

function matchesOnly(term: string, names: ReadonlySet<string>): boolean {
  const expansion = expandPattern(term);
  if ("problem" in expansion) return false;
  return expansion.names.every((name) => (isGlob(name) ? [...names].some(compileGlob(name)) : names.has(name)));
}

/** `a4` beside `a3` is more likely a host that has left than a mistake, whereas `a4` beside `a04` is one. */
export function isMisspelling(written: string, near: string | undefined): boolean {
  if (near === undefined) return false;
  const [stem, nearStem] = [written, near].map((text) => text.replaceAll(/\d+/g, "0"));
  const [value, nearValue] = [written, near].map((text) => text.replaceAll(/(?<!\d)0+(?=\d)/g, ""));
  return stem !== nearStem || value === nearValue;
}
