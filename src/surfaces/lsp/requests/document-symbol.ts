// `textDocument/documentSymbol`: the outline of a file.
import { DocumentSymbolRequest, type DocumentSymbol, type SymbolInformation } from "vscode-languageserver";
import { symbolOf } from "../outline.ts";
import { declareRequest } from "../request.ts";

export const documentSymbol = declareRequest(
  DocumentSymbolRequest.type,
  { documentSymbolProvider: true },
  ({ textDocument: { uri } }, session): DocumentSymbol[] | SymbolInformation[] => {
    const symbols =
      session
        .analyzedFile(uri)
        ?.file.declarations.flatMap((each) => symbolOf(each, session.client.hasDocumentSymbolKind) ?? []) ?? [];
    if (session.client.nestedSymbols) return symbols;
    return symbols.map(({ name, kind, range }) => ({ name, kind, location: { uri, range } }));
  },
);
