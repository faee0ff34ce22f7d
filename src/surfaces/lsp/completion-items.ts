// The type of a suggestion, and its conversion to a completion item.
import {
  CompletionItemKind,
  CompletionItemTag,
  InsertTextFormat,
  InsertTextMode,
  type CompletionItem,
  type Range,
} from "vscode-languageserver";
import type { Span } from "../../compiler/text/source.ts";
import type { Session } from "./session.ts";

export interface Suggestion {
  readonly kind: keyof typeof kinds;
  readonly label: string;
  /** Shown next to the label. */
  readonly detail?: string | undefined;
  /** Markdown. */
  readonly documentation?: string | undefined;
  /** A daemon's option or a section's setting. Its documentation is loaded on demand, because there are hundreds. */
  readonly option?:
    | { readonly target: string; readonly version: string; readonly name: string }
    | { readonly section: string; readonly offset: number; readonly name: string };
  /** Inserted instead of the label. Can have placeholders (`$1`, `$0`); escape other text with `literal`. */
  readonly snippet?: string;
  /** The text to replace, if it differs from that of the other suggestions. */
  readonly span?: Span;
  /** The cursor's word, if the snippet needs its line breaks even in an editor without snippet support. */
  readonly linesAt?: Span;
  /** Other text to remove, which the snippet repeats. */
  readonly removes?: Span;
  readonly deprecated?: boolean;
  /** Whether it is a function (`secret`, `file`), which is followed by parentheses. */
  readonly isCall?: boolean;
  /** Suggestions with a lower rank come first. Defaults to 1; see also `inSequence`. */
  readonly rank?: number;
}

export type Suggestions = readonly Suggestion[];

const labels = new Intl.Collator("en", { numeric: true });

/** Sorts by rank, then by label. Keywords, starters and versions keep their order. */
export function inOrder(suggestions: Suggestions): Suggestions {
  const isOrdered = ({ kind }: Suggestion): boolean => kind === "keyword" || kind === "starter" || kind === "version";
  return [...suggestions].sort((left, right) => {
    const byRank = rankOf(left) - rankOf(right);
    return byRank !== 0 || (isOrdered(left) && isOrdered(right)) ? byRank : labels.compare(left.label, right.label);
  });
}

/** The rank of an item of an ordered list. All such items come before rank 1. */
export function inSequence(index: number): number {
  return index / (index + 1);
}

/** Ranks the common labels first, in their order. */
export function rankIn(common: readonly string[], label: string): number {
  return common.includes(label) ? inSequence(common.indexOf(label)) : 1;
}

function rankOf({ rank = 1, deprecated }: Suggestion): number {
  return deprecated === true ? 9 : rank;
}

/** The first kind that the editor has is used. */
const kinds = {
  keyword: [CompletionItemKind.Keyword],
  starter: [CompletionItemKind.Snippet],
  option: [CompletionItemKind.Property],
  section: [CompletionItemKind.Module],
  value: [CompletionItemKind.EnumMember, CompletionItemKind.Value],
  unit: [CompletionItemKind.Unit],
  node: [CompletionItemKind.Class],
  group: [CompletionItemKind.Interface],
  ensemble: [CompletionItemKind.Struct, CompletionItemKind.Class],
  let: [CompletionItemKind.Variable],
  version: [CompletionItemKind.Constant, CompletionItemKind.Value],
  file: [CompletionItemKind.File],
  folder: [CompletionItemKind.Folder, CompletionItemKind.File],
  code: [CompletionItemKind.Event, CompletionItemKind.Reference],
} as const;

/** `index` is the position in the sorted list. */
export function completionItem(
  suggestion: Suggestion,
  index: number,
  { range, uri }: { readonly range: Range; readonly uri: string },
  session: Session,
): CompletionItem {
  const { kind, label, detail, documentation, option, snippet = literal(label), deprecated } = suggestion;
  const { linesAt, removes } = suggestion;
  const { client } = session;
  const isSnippet = client.snippets && /(?<!\\)\$/.test(snippet);
  const requestsIndentation = isSnippet && client.indentsOnRequest && snippet.includes("\n");
  const isIndentedByEditor = requestsIndentation || (isSnippet && client.indentsSnippets);
  const laidOut = isIndentedByEditor ? snippet : linesAt ? indented(snippet, linesAt) : onOneLine(snippet);
  const itemKind = kinds[kind].find(client.hasCompletionKind);
  const shown = documentation === undefined ? undefined : session.markup(documentation, "completion");
  return {
    label,
    ...(itemKind === undefined ? {} : { kind: itemKind }),
    ...(detail === undefined ? {} : { detail }),
    ...(shown === undefined ? {} : { documentation: shown }),
    ...(option === undefined ? {} : { data: { uri, ...option } }),
    ...(deprecated === true && client.deprecatedTag ? { tags: [CompletionItemTag.Deprecated] } : {}),
    sortText: String(index).padStart(5, "0"),
    filterText: label,
    insertTextFormat: isSnippet ? InsertTextFormat.Snippet : InsertTextFormat.PlainText,
    ...(requestsIndentation ? { insertTextMode: InsertTextMode.adjustIndentation } : {}),
    textEdit: { range, newText: isSnippet ? laidOut : withoutPlaceholders(laidOut) },
    ...(removes === undefined ? {} : { additionalTextEdits: [{ range: session.range(removes), newText: "" }] }),
  };
}

/** A block stays on one line, because Vim's menu can't insert line breaks. */
function onOneLine(snippet: string): string {
  return snippet.replace(/\{\n[^]*\n\}/, (block) => block.replace(/\n */g, " "));
}

/** Adapts the lines to the indentation and the line endings of the file, for an editor that inserts them as they are. */
function indented(snippet: string, at: Span): string {
  return snippet.replaceAll("\n", (at.source.text.includes("\r\n") ? "\r\n" : "\n") + indentationAt(at));
}

/** The indentation of the line in which a span starts. */
export function indentationAt({ source: { text }, start }: Span): string {
  return /^[ \t]*/.exec(text.slice(text.lastIndexOf("\n", start - 1) + 1, start))?.[0] ?? "";
}

/** For editors without snippet support. */
function withoutPlaceholders(snippet: string): string {
  return snippet.replace(/\\([$}\\])|\$\{\d+:([^}]*)\}|\$\d+/g, "$1$2");
}

/** Escapes a string for use in a snippet. */
export function literal(text: string): string {
  return text.replace(/[$}\\]/g, "\\$&");
}

export interface Completions {
  readonly suggestions: Suggestions;
  /** The text that they replace. */
  readonly span: Span;
}
