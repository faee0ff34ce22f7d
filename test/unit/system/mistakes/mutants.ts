// Mistypes a cluster file in the ways that people do, one mistake at a time.
import { parse } from "../../../../src/compiler/syntax/parse.ts";
import type { Syntax } from "../../../../src/compiler/syntax/syntax.ts";
import { visit } from "../../../../src/compiler/syntax/walk.ts";
import { spanText } from "../../../../src/compiler/text/source.ts";

export interface Mutant {
  readonly kind: keyof typeof mistakes;
  /** What was mistyped: `key node.rack`, `value ensemble.backup.every`, `address node` or `name cluster`. */
  readonly place: string;
  readonly before: string;
  readonly after: string;
  /** The whole file. */
  readonly text: string;
  /** The file that its author meant to write. */
  readonly intended: string;
}

/** One variant of the text for each match and each of its replacements. */
function variants(text: string, pattern: RegExp, replace: (found: string) => readonly string[]): string[] {
  return [...text.matchAll(pattern)].flatMap(({ 0: found, index }) =>
    replace(found).map((each) => text.slice(0, index) + each + text.slice(index + found.length)),
  );
}

/** Every digit and sign, and the first and the last letter of each word. */
const character = /[^A-Za-z]|(?<![A-Za-z])[A-Za-z]|[A-Za-z](?![A-Za-z])/g;

const confusedSeparators: Readonly<Record<string, readonly string[]>> = {
  ".": [",", " ", "-", "_"],
  "..": ["-", ":", "..."],
  "/": ["\\", " ", "/ "],
  _: ["-", ".", " "],
  "-": ["_", " "],
  ":": ["=", ";", " "],
  "=": [":", " ", " = "],
  ",": [";", ""],
};

/** A number without its unit, in the wrong case, in the notation of other tools, or with `m` for months. */
function confusedUnits(amount: string): readonly string[] {
  const [, number = "", unit = ""] = /^(\d+)(.*)/.exec(amount) ?? [];
  const units = unit.endsWith("B") ? ["", unit[0], `${unit[0]}b`, `${unit[0]}iB`] : ["", "M", "k"];
  const months = unit === "d" && Number(number) % 30 === 0 ? [`${Number(number) / 30}m`] : [];
  const minutes = unit === "min" ? [`${number}ms`, `${number}min 0s`] : [];
  return [...units.map((each) => `${number}${each}`), `${number} ${unit}`.trim(), ...months, ...minutes];
}

const mistakes = {
  case: (text: string) =>
    variants(text, /[A-Za-z]+/g, (word) => [
      word.toUpperCase(),
      word.toLowerCase(),
      word.charAt(0).toUpperCase() + word.slice(1),
    ]),
  dropped: (text: string) => variants(text, character, () => [""]),
  doubled: (text: string) => variants(text, character, (found) => [found + found]),
  "look-alike": (text: string) => variants(text, /[01]/g, (digit) => [digit === "0" ? "O" : "l"]),
  unit: (text: string) => variants(text, /^\d+[A-Za-z]*$/g, confusedUnits),
  comment: (text: string) => [
    ...variants(text, /(?<=^\w+)[/._-]|(?<=\w)\/(?=\w+$)/g, (sign) => [`${sign}#`, `${sign}/*`]),
    `;${text}`,
  ],
  separator: (text: string) => [
    ...variants(text, /\.\.|[./_:=,-]/g, (sign) => confusedSeparators[sign] ?? []),
    ...variants(text, /(?<=^\d+)\d{3}$/g, (digits) => [...",._ "].map((sign) => sign + digits)),
  ],
  null: () => ["null", "None"],
};

function placeOf(syntax: Syntax, ancestors: readonly Syntax[]): string {
  const parent = ancestors.at(-1);
  const path = ancestors.flatMap((each) => ("key" in each && each.key !== undefined ? [spanText(each.key.span)] : []));
  const where = [ancestors[1]?.kind, ...path].join(".");
  if (parent !== undefined && "key" in parent && parent.key === syntax) return `key ${where}`;
  if (parent !== undefined && "addresses" in parent && parent.addresses.some((each) => each === syntax))
    return `address ${where}`;
  if (parent?.kind === "selector") return `selector ${where}`;
  return path.length > 0 || (parent?.kind === "let" && parent.value === syntax) ? `value ${where}` : `name ${where}`;
}

export function mutantsOf(original: string): Mutant[] {
  const mutants = new Map<string, Mutant>();
  visit(parse({ uri: "", name: "", text: original }).file, (syntax, ancestors) => {
    if (!["word", "string", "list"].includes(syntax.kind)) return;
    const { start, end } = syntax.span;
    const [before, place] = [spanText(syntax.span), placeOf(syntax, ancestors)];
    for (const [kind, mistype] of Object.entries(mistakes) as [Mutant["kind"], (text: string) => string[]][]) {
      if (kind === "null" && !/^value|^address/.test(place)) continue;
      // The items of a list are visited too.
      const all = syntax.kind === "list" ? variants(before, /,/g, () => [";", "", ",,"]) : mistype(before);
      for (const after of syntax.kind === "list" && kind !== "separator" ? [] : all) {
        const text = original.slice(0, start) + after + original.slice(end);
        const isCommentedOut = after.startsWith(";") && /\n *$/.test(original.slice(0, start));
        const intended = isCommentedOut ? `${original.slice(0, start)}#${original.slice(start)}` : original;
        if (text !== original && !mutants.has(text)) mutants.set(text, { kind, place, before, after, text, intended });
      }
    }
  });
  return [...mutants.values()];
}
