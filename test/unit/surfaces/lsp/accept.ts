// Requests completions and applies them like an editor.
import type { CompletionItem, Position, TextEdit } from "vscode-languageserver";
import { completion } from "../../../../src/surfaces/lsp/requests/completion.ts";
import { openTexts, placeAt, type Opened } from "./in-memory.ts";

/** The completions at an offset of the open document. */
export async function offeredAt(session: Opened, text: string, offset: number): Promise<readonly CompletionItem[]> {
  const params = { textDocument: { uri: session.uri() }, position: placeAt(text, offset) };
  return (await completion.answer(params, session)) as CompletionItem[];
}

/** The completions at the `|` in a source. */
export async function offered(marked: string): Promise<readonly CompletionItem[]> {
  const offset = marked.indexOf("|");
  const text = marked.slice(0, offset) + marked.slice(offset + 1);
  return offeredAt(openTexts(text), text, offset);
}

/** The labels of the completions at the `|` in a source. */
export async function labelsAt(marked: string): Promise<readonly string[]> {
  return (await offered(marked)).map(({ label }) => label);
}

/** Accepts the completion with this label at the `|` in a source. */
export async function accept(marked: string, label: string): Promise<string> {
  const item = (await offered(marked)).find((each) => each.label === label);
  if (item === undefined) throw new Error(`${label} is not offered in ${marked}`);
  return accepted(marked.replace("|", ""), item);
}

/** Inserts a completion, with its placeholders filled in. */
export function accepted(
  text: string,
  { textEdit, insertTextFormat, additionalTextEdits = [] }: CompletionItem,
): string {
  const { range, newText } = textEdit as TextEdit;
  return edited(text, [
    { range, newText: insertTextFormat === 2 ? filledIn(newText) : newText },
    ...additionalTextEdits,
  ]);
}

/** Applies edits that don't overlap. */
export function edited(text: string, edits: readonly TextEdit[]): string {
  // Editors don't count a byte-order mark.
  const offsetOf = ({ line, character }: Position): number =>
    text.split("\n", line).reduce((sum, each) => sum + each.length + 1, 0) +
    character +
    Number(line === 0 && text.startsWith("\uFEFF"));
  const spans = edits.map(({ range, newText }) => ({
    start: offsetOf(range.start),
    end: offsetOf(range.end),
    newText,
  }));
  let [result, done] = ["", 0];
  for (const { start, end, newText } of spans.sort((left, right) => left.start - right.start || left.end - right.end)) {
    if (start < done) throw new Error("the edits overlap");
    result += text.slice(done, start) + newText;
    done = end;
  }
  return result + text.slice(done);
}

function filledIn(snippet: string): string {
  return snippet
    .replace(/\$\{\d+:((?:\\.|[^}\\])*)\}/g, "$1")
    .replace(/((?:[=:,]|on|at|as|except) )\$\d+/g, "$1x")
    .replace(/^amend \$0/, "amend let x = 1")
    .replace(/^drop \$0/, "drop let x")
    .replace(/(?<!\\)\$\d+/g, "")
    .replace(/\\([$}\\])/g, "$1");
}
