// The documentation of keywords, sections and functions, from targets/language.yaml.
import language from "../../compiler/targets/language.generated.json" with { type: "json" };
import type { SectionArea } from "../../compiler/link/values/blocks.ts";
import type { declarationWords, modifierWords } from "../../compiler/syntax/syntax.ts";

export interface KeywordDoc {
  /** The syntax. */
  readonly form: string;
  readonly summary: string;
  /** The inserted text, with placeholders (`$1`, `$0`). */
  readonly snippet: string;
}

type DeclarationWord = (typeof declarationWords | typeof modifierWords)[number];
export const declarationDocs: Readonly<Record<DeclarationWord, KeywordDoc>> = language.declarations;
export const sectionDocs: Readonly<Record<SectionArea, string>> = language.sections;

export interface WordDoc {
  readonly kind: "keyword" | "function" | "value";
  /** The syntax. */
  readonly form: string;
  readonly summary: string;
  /** The inserted text of a function. */
  readonly snippet?: string;
}

/** The keywords that don't start a declaration, the functions, and the built-in words. */
export const builtInWords = language.words as Readonly<Record<string, WordDoc>>;

export function wordDoc(word: string): WordDoc | undefined {
  return Object.hasOwn(builtInWords, word) ? builtInWords[word] : undefined;
}
