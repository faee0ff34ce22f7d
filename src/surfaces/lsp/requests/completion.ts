// `textDocument/completion`, and `completionItem/resolve`: documentation of the selected option.
import { CompletionRequest, CompletionResolveRequest, type CompletionItem } from "vscode-languageserver";
import { declarationDocs } from "../../../compiler/link/values/language-settings.ts";
import { declarationWords, modifierWords } from "../../../compiler/syntax/syntax.ts";
import { completionItem, inOrder, type Completions, type Suggestion, type Suggestions } from "../completion-items.ts";
import { cursorAt } from "../cursor.ts";
import { optionCard } from "../hover/option-card.ts";
import { declareRequest } from "../request.ts";
import type { FilePosition } from "../session.ts";
import { suggestProducts } from "../suggest/clients.ts";
import { suggestInComment } from "../suggest/comments.ts";
import { suggestKinds, suggestTerms } from "../suggest/declared-names.ts";
import { fitClauses, fitDeclarations, fitInPlace, fitKeys, fitMapKeys } from "../suggest/fit.ts";
import { suggestMapKeys } from "../suggest/nested-values.ts";
import { suggestKeys } from "../suggest/keys.ts";
import { suggestIncludes, suggestInString } from "../suggest/strings.ts";
import { optionAt, suggestValues } from "../suggest/values.ts";
import { suggestInheritedDeclarations, suggestInheritedKeys } from "../suggest/inherited.ts";

export const completion = declareRequest(
  CompletionRequest.type,
  { completionProvider: { resolveProvider: true, triggerCharacters: ["$", "{", ".", '"', "/", "="] } },
  async ({ textDocument, position, context }, session): Promise<CompletionItem[]> => {
    const [found] = session.filePositions(textDocument.uri, position);
    if (found === undefined) return [];
    const { suggestions, span } = await complete(found);
    // After the `{` of a block, Enter must start a new line and not accept a suggestion.
    if (context?.triggerCharacter === "{" && found.source.text[found.offset - 2] !== "$") return [];
    const defaultRange = session.range(span);
    return inOrder(suggestions).map((suggestion, index) => {
      const range = suggestion.span === undefined ? defaultRange : session.range(suggestion.span);
      return completionItem(suggestion, index, { range, uri: textDocument.uri }, session);
    });
  },
);

export const completionResolve = declareRequest(CompletionResolveRequest.type, {}, (item, session): CompletionItem => {
  const { uri, target: daemon, version, name } = (item.data ?? {}) as Readonly<Record<string, unknown>>;
  if (typeof uri !== "string" || typeof daemon !== "string" || typeof name !== "string") return item;
  const target = session.analyzedFile(uri)?.analysis.targets.daemons.get(daemon);
  const facts = target?.options.get(name);
  if (target === undefined || facts === undefined || typeof version !== "string") return item;
  return { ...item, documentation: session.markup(optionCard(facts, target, version)) };
});

function complete(position: FilePosition): Completions | Promise<Completions> {
  const cursor = cursorAt(position);
  if (cursor.comment !== undefined) return suggestInComment(position, cursor.comment);
  if (cursor.string !== undefined) return suggestInString(position, cursor, cursor.string);
  const { expected, declaration, word: span } = cursor;
  const inherited = suggestInheritedDeclarations(position, cursor);
  if (inherited !== undefined) return { suggestions: inherited, span };
  switch (expected) {
    case "declaration":
    case "clause": {
      const details = declaration?.kind === "client" ? clientClauseDetails : clauseDetails;
      const clauses = fitClauses(
        cursor.clauses.map((label) => suggestClause(label, details[label])),
        cursor,
      );
      const isNext = expected === "declaration" || cursor.startsLine;
      return {
        suggestions: [...clauses, ...(isNext ? fitDeclarations(suggestDeclarations(position), cursor) : [])],
        span,
      };
    }
    case "path":
      return { suggestions: suggestIncludes(position, cursor), span };
    case "framework":
      return fitInPlace(suggestKinds(position), cursor);
    case "product":
      return fitInPlace(suggestProducts(position), cursor);
    case "selector":
      return fitInPlace(suggestTerms(position, declaration), cursor);
    case "key":
      return { suggestions: fitKeys(suggestKeys(position, cursor), cursor), span };
    case "inherited-key":
      return fitInPlace(suggestInheritedKeys(position, cursor), cursor);
    case "map-key":
      return { suggestions: fitMapKeys(suggestMapKeys(position, cursor, optionAt(position, cursor)), cursor), span };
    case "value":
      return fitInPlace(suggestValues(position, cursor), cursor);
    case "nothing":
      return { suggestions: [], span };
  }
}

const clauseDetails: Readonly<Record<string, string>> = {
  on: "the nodes to run on",
  at: "the nodes' addresses",
  as: "a name, to run the framework more than once",
  except: "nodes to exclude",
};

const clientClauseDetails: Readonly<Record<string, string>> = {
  at: "the client's addresses or networks",
  as: "a name, to declare the product more than once",
};

/** A keyword that connects the parts of a declaration. */
function suggestClause(label: string, detail: string | undefined): Suggestion {
  return { kind: "keyword", label, detail, snippet: `${label} $0` };
}

/** Suggests `cluster` and `masters` only until they are declared, and `amend` and `drop` only with an include. */
function suggestDeclarations({ analysis, file }: FilePosition): Suggestions {
  const declared = new Set(analysis.files.flatMap(({ declarations }) => declarations.map(({ kind }) => kind)));
  const modifiers = file.declarations.some(({ kind }) => kind === "include") ? modifierWords : [];
  return [...declarationWords, ...modifiers]
    .filter((word) => !((word === "cluster" || word === "masters") && declared.has(word)))
    .map((word) => {
      const { form, summary, snippet } = declarationDocs[word];
      return { kind: "keyword", label: word, detail: form, documentation: summary, snippet, rank: 2 };
    });
}
