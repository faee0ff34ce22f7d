// Finds the line numbers for an entry in the "not imported" list.
import { groupBy } from "../../../support/group-by.ts";
import { memoizeLast, memoizeText } from "../../../support/memoize.ts";

/** `names` are settings, words or commands, with `…` for redacted parts. An ambiguous word yields no line. */
export function linesWith(names: readonly string[], text: string): readonly number[] {
  const lineNumbers = new Set(names.slice(0, maxNames).flatMap(finderIn(text)));
  return [...lineNumbers].sort((left, right) => left - right);
}

/** Cached, because each service of a Compose file searches the same text for the same names. */
const finderIn = memoizeLast((text: string): ((name: string) => readonly number[]) => {
  const lines = text.split("\n").map((line) => (/^\s*[#;]/.test(line) ? "" : line.replaceAll(/["']/g, "")));
  if (lines.filter((line) => line !== "").length < 2) return () => [];
  const words = lines.flatMap((line, index) => [...new Set(line.match(word))].map((key) => ({ key, index })));
  const byWord = groupBy(words, ({ key }) => key);
  return memoizeText((name) => linesOfName(name, { lines, byWord }));
});

const word = /[\w$-]+/g;

interface IndexedText {
  readonly lines: readonly string[];
  readonly byWord: ReadonlyMap<string, readonly { readonly index: number }[]>;
}

function linesOfName(name: string, text: IndexedText): readonly number[] {
  const [shown = ""] = name.split("…");
  const withName = numbersOf(shown.trim(), text);
  if (withName.length === 1) return withName;
  const [firstWord = ""] = name.split(/[ =]/);
  const withFirstWord = numbersOf(firstWord, text);
  if (withFirstWord.length === 1) return withFirstWord;
  // A setting can occur several times.
  return withName.filter((number) => text.lines[number - 1]?.trimStart().startsWith(`${name}=`));
}

/** More line numbers than this wouldn't help the reader. */
const maxNames = 20;

function numbersOf(words: string, { lines, byWord }: IndexedText): readonly number[] {
  if (words === "") return [];
  const isInName = (character = ""): boolean => /[\w$-]/.test(character);
  const numbers: number[] = [];
  // Only the lines with the rarest word are searched, because a file can have thousands of names.
  const [rarest] = (words.match(word) ?? [])
    .map((each) => byWord.get(each) ?? [])
    .sort((left, right) => left.length - right.length);
  for (const index of rarest?.map((each) => each.index) ?? lines.keys()) {
    const line = lines[index] ?? "";
    const at = line.indexOf(words);
    if (at >= 0 && !isInName(line[at - 1]) && !isInName(line[at + words.length])) numbers.push(index + 1);
  }
  return numbers;
}
