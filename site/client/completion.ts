// Applies the additional edits of a completion that is a snippet, which CodeMirror's language client ignores.
import type { Completion, CompletionContext, CompletionResult } from "@codemirror/autocomplete";
import { LSPClient, LSPPlugin, serverCompletionSource } from "@codemirror/lsp-client";
import type { Text } from "@codemirror/state";
import type * as lsp from "vscode-languageserver-protocol";
import { offsetOf } from "./positions.ts";

/** Keeps the latest completion items, because CodeMirror's options don't refer to them. */
export class CompletingClient extends LSPClient {
  items: readonly lsp.CompletionItem[] = [];

  // oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the signature of the base class
  override async request<Params, Result>(method: string, params: Params): Promise<Result> {
    const result = await super.request<Params, Result>(method, params);
    if (method === "textDocument/completion") this.items = (result ?? []) as readonly lsp.CompletionItem[];
    return result;
  }
}

export async function complete(context: CompletionContext): Promise<CompletionResult | null> {
  const result = await serverCompletionSource(context);
  const client = context.view && LSPPlugin.get(context.view)?.client;
  if (result === null || !(client instanceof CompletingClient)) return result;
  const options = result.options.map((option, index): Completion => {
    const { textEdit, additionalTextEdits: edits } = client.items[index] ?? {};
    if (textEdit === undefined || edits === undefined) return option;
    return { ...option, apply: applyWithEdits(textEdit.newText, edits, context.state.doc) };
  });
  return { ...result, options };
}

/** Such a snippet has no placeholder but `$0`. The edits refer to `requested`, the text at the time of the request. */
function applyWithEdits(
  snippet: string,
  edits: readonly lsp.TextEdit[],
  requested: Text,
): NonNullable<Completion["apply"]> {
  return (view, _, from, to) => {
    const { doc } = view.state;
    // Since the request, the user may have typed more of the word.
    const offset = (position: lsp.Position): number => {
      const found = offsetOf(requested, position);
      return found <= from ? found : found + doc.length - requested.length;
    };
    const [indentation = ""] = /^\s*/.exec(doc.lineAt(from).text) ?? [];
    const [before = "", after = ""] = snippet
      .split(/(?<!\\)\$0/)
      .map((part) => part.replace(/\\([$}\\])/g, "$1").replaceAll("\n", `\n${indentation}`));
    const others = view.state.changes(
      edits.map(({ range, newText }) => ({ from: offset(range.start), to: offset(range.end), insert: newText })),
    );
    view.dispatch({
      changes: [others, { from, to, insert: before + after }],
      selection: { anchor: others.mapPos(from) + before.length },
      userEvent: "input.complete",
    });
  };
}
