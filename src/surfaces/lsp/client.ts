// The capabilities of the editor that responses depend on.
import {
  CompletionItemKind,
  CompletionItemTag,
  InsertTextMode,
  MarkupKind,
  SymbolKind,
  type ClientCapabilities,
} from "vscode-languageserver";

export type Client = ReturnType<typeof clientOf>;

export function clientOf(capabilities: ClientCapabilities) {
  const { textDocument, workspace } = capabilities;
  const { completion, publishDiagnostics: diagnostics, signatureHelp } = textDocument ?? {};
  const item = completion?.completionItem;
  const modes = item?.insertTextModeSupport?.valueSet;
  const hasMarkdown = (formats: readonly MarkupKind[] = []): boolean => formats.includes(MarkupKind.Markdown);
  return {
    snippets: item?.snippetSupport === true,
    /** Whether a completion can request that the editor indent its lines. */
    indentsOnRequest: modes?.includes(InsertTextMode.adjustIndentation) === true,
    /** Whether the editor indents the lines of a snippet by itself, as most do. */
    indentsSnippets: (completion?.insertTextMode ?? modes?.[0]) !== InsertTextMode.asIs,
    deprecatedTag: item?.tagSupport?.valueSet.includes(CompletionItemTag.Deprecated) === true,
    hasCompletionKind: kindTest(completion?.completionItemKind?.valueSet, CompletionItemKind.Reference),
    hasDocumentSymbolKind: kindTest(textDocument?.documentSymbol?.symbolKind?.valueSet, SymbolKind.Array),
    hasWorkspaceSymbolKind: kindTest(workspace?.symbol?.symbolKind?.valueSet, SymbolKind.Array),
    markdown: {
      hover: hasMarkdown(textDocument?.hover?.contentFormat),
      completion: hasMarkdown(item?.documentationFormat),
      signature: hasMarkdown(signatureHelp?.signatureInformation?.documentationFormat),
    },
    diagnosticTags: diagnostics?.tagSupport?.valueSet ?? [],
    relatedInformation: diagnostics?.relatedInformation === true,
    codeDescriptions: diagnostics?.codeDescriptionSupport === true,
    preferredFixes: textDocument?.codeAction?.isPreferredSupport === true,
    preparesRename: textDocument?.rename?.prepareSupport === true,
    /** Whether edits can name the document version that they apply to. */
    versionedEdits: workspace?.workspaceEdit?.documentChanges === true,
    /** Whether it requests the text of `mesosc:` URIs from the server. */
    virtualDocuments: workspace?.textDocumentContent !== undefined,
    opens: opensOf(capabilities),
    configuration: workspace?.configuration === true,
    registersSettings: workspace?.didChangeConfiguration?.dynamicRegistration === true,
    registersWatchers: workspace?.didChangeWatchedFiles?.dynamicRegistration === true,
    workspaceFolders: workspace?.workspaceFolders === true,
    nestedSymbols: textDocument?.documentSymbol?.hierarchicalDocumentSymbolSupport === true,
    lineFoldingOnly: textDocument?.foldingRange?.lineFoldingOnly === true,
    refreshesHints: workspace?.inlayHint?.refreshSupport === true,
    refreshesLenses: workspace?.codeLens?.refreshSupport === true,
  };
}

/** An editor without a list has the kinds of the protocol's first version. An empty list, such as CodeMirror's, accepts any kind. */
function kindTest(listed: readonly number[] | undefined, lastOriginal: number): (kind: number) => boolean {
  return (kind) => (listed === undefined ? kind <= lastOriginal : listed.length === 0 || listed.includes(kind));
}

/**
 * How the editor shows a document that isn't on disk: as a virtual document, as a temporary file, by opening the
 * command's result itself (as our Neovim plugin does), or not at all.
 */
function opensOf({
  window,
  workspace,
  experimental,
}: ClientCapabilities): "virtual documents" | "files" | "command results" | "nothing" {
  const { mesosc } = (experimental ?? {}) as { readonly mesosc?: { readonly opensCommandResults?: boolean } | null };
  if (mesosc?.opensCommandResults === true) return "command results";
  if (window?.showDocument?.support !== true) return "nothing";
  return workspace?.textDocumentContent === undefined ? "files" : "virtual documents";
}
