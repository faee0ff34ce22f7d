// The outline of a file: a menu for jumping to its declarations.
import { LSPPlugin } from "@codemirror/lsp-client";
import type { EditorView } from "@codemirror/view";
import type * as lsp from "vscode-languageserver-protocol";
import { offsetOf } from "./positions.ts";

export async function showOutline(list: HTMLSelectElement, view: EditorView): Promise<void> {
  const plugin = LSPPlugin.get(view);
  const symbols =
    (await plugin?.client.request<lsp.DocumentSymbolParams, readonly lsp.SymbolInformation[]>(
      "textDocument/documentSymbol",
      { textDocument: { uri: plugin.uri } },
    )) ?? [];
  const options = symbols.map(({ name, location }) => new Option(name, String(location.range.start.line)));
  list.replaceChildren(new Option("Go to …", ""), ...options);
  // In a closed menu, these keys would choose an item at once, which moves the focus to the editor.
  list.onkeydown = (event) => {
    const choosesItem = /^(?:Arrow\w+|Page\w+|Home|End|\S)$/.test(event.key);
    if (!choosesItem || event.ctrlKey || event.metaKey || event.altKey || !("showPicker" in list)) return;
    event.preventDefault();
    list.showPicker();
  };
  list.onchange = () => {
    const anchor = offsetOf(view.state.doc, { line: Number(list.value), character: 0 });
    view.dispatch({ selection: { anchor }, scrollIntoView: true });
    view.focus();
    list.value = "";
  };
}
