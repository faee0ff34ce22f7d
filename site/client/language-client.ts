// The connection between the editors of the page and the language server in the worker.
import { autocompletion } from "@codemirror/autocomplete";
import {
  findReferencesKeymap,
  formatKeymap,
  hoverTooltips,
  jumpToDefinitionKeymap,
  renameKeymap,
  type LSPClient,
} from "@codemirror/lsp-client";
import { lintKeymap } from "@codemirror/lint";
import { keymap } from "@codemirror/view";
import type * as lsp from "vscode-languageserver-protocol";
import { complete, CompletingClient } from "./completion.ts";

export type Published = (uri: string, diagnostics: readonly lsp.Diagnostic[]) => void;

/** The maximum timer delay. Requests are never lost or retried, but downloading the worker can be slow. */
const never = 2 ** 31 - 1;

export function connect(worker: Worker, published: Published): LSPClient {
  const client = new CompletingClient({
    rootUri: "file:///",
    timeout: never,
    extensions: [
      autocompletion({ override: [complete] }),
      hoverTooltips(),
      keymap.of([...formatKeymap, ...renameKeymap, ...jumpToDefinitionKeymap, ...findReferencesKeymap, ...lintKeymap]),
    ],
    notificationHandlers: {
      "textDocument/publishDiagnostics": (_, { uri, diagnostics }: lsp.PublishDiagnosticsParams) => {
        published(uri, diagnostics);
        return true;
      },
    },
  });
  return client.connect({
    send(message) {
      worker.postMessage(JSON.parse(message));
    },
    subscribe(handler) {
      worker.onmessage = ({ data }) => {
        handler(JSON.stringify(data));
      };
    },
    unsubscribe() {
      worker.onmessage = null;
    },
  });
}
