// Adapts suggestions to the text after the cursor, so that accepting one doesn't break or duplicate it.
//
// In the examples, `|` is the cursor. `word` is the text around it that a suggestion replaces, and `following` has the rest of
// the line's tokens. A `Word` is any unquoted token. A `Name` is any word except the clauses `on`, `at`, `as` and `except`.
import {
  As,
  At,
  Colon,
  declarationKeywords,
  endOf,
  Equals,
  Except,
  isOf,
  LeftBrace,
  LeftBracket,
  LeftParenthesis,
  LetReference,
  Name,
  On,
  Text,
  Word,
  type Token,
} from "../../../../grammar/tokens.ts";
import type { Span } from "../../../compiler/text/source.ts";
import { literal, type Completions, type Suggestion, type Suggestions } from "../completion-items.ts";
import type { Cursor } from "../cursor.ts";

/** Before another declaration a new line is added. After a partial keyword only the keyword is replaced. */
export function fitDeclarations(suggestions: Suggestions, { word, following, declaration }: Cursor): Suggestions {
  const [next] = following;
  if (next === undefined) return suggestions;
  if (declarationKeywords.includes(next.tokenType)) return suggestions.map((each) => withSuffix(each, "\n"));
  // A `{` that the previous declaration doesn't include is a block without its keyword.
  const lacksHeader = isOf(next, LeftBrace) && (declaration?.span.end ?? 0) <= next.startOffset;
  return isEmpty(word) && !lacksHeader ? [] : suggestions.map(labelOnly);
}

/** Keeps only the clauses that can precede the next token. */
export function fitClauses(suggestions: Suggestions, { word, following }: Cursor): Suggestions {
  const [next] = following;
  // In `framework marathon o| z1`, the clause's operand is already there. For `framework marathon | z1`, nothing is suggested.
  if (isOf(next, Name)) return isEmpty(word) ? [] : suggestions.map(labelOnly);
  const clause = [On, At, As, Except].find((type) => isOf(next, type));
  // The grammar's order is `as`, then `on` or `at`, and then `except`, which directly follows a selector.
  if (clause === As || clause === Except) return [];
  const fitting = clause === undefined ? suggestions : suggestions.filter(({ label }) => label === "as");
  return fitting.map((each) => withSpace(each, word, next));
}

/** Doesn't add a second `=` or block. */
export function fitKeys(suggestions: Suggestions, { word, following }: Cursor): Suggestions {
  const [next, second] = following;
  // In `o| z1 { }`, the `on` block (a narrowing) already has its selector.
  const isNarrowing = (label: string): boolean => !isEmpty(word) && label === "on" && isOf(next, Name);
  if (isOf(next, Equals) || isOf(next, LeftBrace)) return suggestions.map(labelOnly);
  // `ti| tickTime = 5` starts a new setting; in `off| 5` the `=` is missing.
  const lacksSign = !isEmpty(word) && isOf(next, Word) && !startsItem(second);
  return suggestions.map((each) =>
    lacksSign || isNarrowing(each.label) ? labelOnly(each) : withSpace(each, word, next),
  );
}

/** Like `fitKeys`, but entries of a map are separated by commas. */
export function fitMapKeys(suggestions: Suggestions, { word, following }: Cursor): Suggestions {
  const [next] = following;
  if (isOf(next, Colon)) return suggestions.map(labelOnly);
  return isEmpty(word) && (isOf(next, Word) || isOf(next, Text))
    ? suggestions.map((each) => withSuffix(each, ", "))
    : suggestions;
}

/** Replaces the value or name after the cursor. */
export function fitInPlace(suggestions: Suggestions, { expected, word, following }: Cursor): Completions {
  const [next, second] = following;
  const nothing: Completions = { suggestions: [], span: word };
  if (!isEmpty(word)) {
    // A function call keeps its argument.
    const isCall = isOf(next, LeftParenthesis);
    return {
      suggestions: isCall ? suggestions.filter(({ isCall }) => isCall === true).map(labelOnly) : suggestions,
      span: word,
    };
  }
  const isValue = expected === "value";
  // The next word must stay if it is a clause, as in `framework | on z1`, or the next key, as in `registry = | quorum = 2`.
  if (next !== undefined && isOf(next, Word) && (!isOf(next, Name) || (isValue && startsItem(second)))) {
    return { suggestions: suggestions.map((each) => withSpace(each, word, next)), span: word };
  }
  // In `registry = | in_memory`, the old value is replaced, unless it is a function call.
  if (next !== undefined && (isOf(next, Name) || isOf(next, LetReference))) {
    return isOf(second, LeftParenthesis) ? nothing : { suggestions, span: { ...word, end: endOf(next) } };
  }
  // After an address, a brace opens the declaration's block. A value can be a map.
  if (!isValue && isOf(next, LeftBrace)) return { suggestions, span: word };
  // A string, a list or a map is already the value, as in `dataDir = | "/a"`, and can't be replaced like a word.
  const isOther = [Text, LeftBracket, LeftBrace, LeftParenthesis].some((type) => isOf(next, type));
  return (isValue || expected === "address" || expected === "label-value") && isOther
    ? nothing
    : { suggestions, span: word };
}

/** Whether the word before this token is a key or a section. */
function startsItem(second: Token | undefined): boolean {
  return [Equals, LeftBrace, Colon].some((type) => isOf(second, type));
}

function isEmpty({ start, end }: Span): boolean {
  return start === end;
}

/** Inserts only the label, because the rest is already there. */
export function labelOnly(suggestion: Suggestion): Suggestion {
  return { ...suggestion, snippet: literal(suggestion.label) };
}

function withSuffix(suggestion: Suggestion, more: string): Suggestion {
  return { ...suggestion, snippet: (suggestion.snippet ?? literal(suggestion.label)) + more };
}

/** Adds a space if the next word would touch the suggestion. */
export function withSpace(suggestion: Suggestion, word: Span, next: Token | undefined): Suggestion {
  return isEmpty(word) && next?.startOffset === word.end && isOf(next, Word) ? withSuffix(suggestion, " ") : suggestion;
}
