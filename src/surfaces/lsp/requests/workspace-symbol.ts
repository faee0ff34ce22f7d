// `workspace/symbol`: searches the declarations of all clusters by name, or by the name of a node.
import { WorkspaceSymbolRequest, type SymbolInformation } from "vscode-languageserver";
import { firstOfEach } from "../../../support/group-by.ts";
import type { DeclarationSyntax } from "../../../compiler/syntax/syntax.ts";
import { namesIn } from "../name-at.ts";
import { symbolKindOf, symbolOf } from "../outline.ts";
import { declareRequest } from "../request.ts";
import { uriOf } from "../documents.ts";
import type { Analysis } from "../../../compiler/analysis.ts";
import type { Session } from "../session.ts";

const maxSymbols = 500;

export const workspaceSymbol = declareRequest(
  WorkspaceSymbolRequest.type,
  { workspaceSymbolProvider: true },
  ({ query }, session): SymbolInformation[] => {
    const wanted = query.toLowerCase();
    const found = session.project.allClusterFiles().flatMap(({ analysis }) =>
      analysis.files.flatMap(({ declarations }) =>
        declarations.flatMap((declaration) => {
          const symbol = symbolOf(declaration, session.client.hasWorkspaceSymbolKind);
          if (symbol === undefined || !matches(declaration, symbol.name, wanted)) return [];
          const { name, kind, selectionRange: range } = symbol;
          const location = { uri: uriOf(declaration.span.source.uri), range };
          return [{ name, kind, location, containerName: analysis.cluster?.name ?? "" }];
        }),
      ),
    );
    const nodes =
      wanted === ""
        ? []
        : session.project.allClusterFiles().flatMap(({ analysis }) => entriesOf(analysis, wanted, session));
    // A declaration that several clusters include is listed once.
    return firstOfEach([...found, ...nodes], ({ location }) => JSON.stringify(location)).slice(0, maxSymbols);
  },
);

/** The nodes from data, which have no declaration of their own. Shorter names come first, so that the limit keeps an exact match. */
function entriesOf({ cluster }: Analysis, query: string, session: Session): SymbolInformation[] {
  if (cluster === undefined) return [];
  const found = cluster.nodes.flatMap(({ name, entry }) =>
    entry && isSubsequence(query, name.toLowerCase()) ? { name, entry } : [],
  );
  return found
    .sort((left, right) => left.name.length - right.name.length)
    .slice(0, maxSymbols)
    .map(({ name, entry }) => ({
      name: `node ${name}`,
      kind: symbolKindOf("node", session.client.hasWorkspaceSymbolKind),
      location: session.location(entry),
      containerName: cluster.name,
    }));
}

/** Fuzzy match: `master2` finds `node master[1..3]`. */
function matches(declaration: DeclarationSyntax, name: string, query: string): boolean {
  if (isSubsequence(query, name.toLowerCase())) return true;
  if (declaration.kind !== "node" || declaration.pattern === undefined) return false;
  return namesIn(declaration.pattern.text).some((one) => isSubsequence(query, one.toLowerCase()));
}

function isSubsequence(query: string, text: string): boolean {
  let at = 0;
  for (const character of text) if (character === query[at]) at++;
  return at === query.length;
}
