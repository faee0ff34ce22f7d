// `textDocument/completion`, and `completionItem/resolve`: documentation of the selected option.
//
// The suggestions come from ../suggest. With `|` as the cursor, `ensemble main on z* { tick| = 2s }` takes these steps:
//
//   ../cursor.ts       finds that a key is `expected`, that the `word` to replace is `tick`, and that `=` is `following`
//   suggest/keys.ts    lists ZooKeeper's options and mesosc's own settings, each with a snippet such as `tickTime = $0`
//   suggest/valid.ts   removes those that the compiler would reject here
//   suggest/fit.ts     shortens each snippet to its label, because the `=` is already there
//
// The editor filters them by what was typed. A lower `rank` comes first. An amendment (`amend` or `drop`) changes a declaration
// of an included file, and a narrowing is an `on` block within a role.
import { CompletionRequest, CompletionResolveRequest, type CompletionItem } from "vscode-languageserver";
import { Clause, isOf, LeftBrace, Word } from "../../../../grammar/tokens.ts";
import { declarationWords, modifierWords } from "../../../compiler/syntax/syntax.ts";
import { syntaxAt } from "../../../compiler/syntax/walk.ts";
import { changedBy, counterparts, itemsIn } from "../amended-items.ts";
import {
  completionItem,
  inOrder,
  rankIn,
  type Completions,
  type Suggestion,
  type Suggestions,
} from "../completion-items.ts";
import { analyzeCursor, type Cursor } from "../cursor.ts";
import { optionCard } from "../hover/option-card.ts";
import { declareRequest } from "../request.ts";
import type { FilePosition } from "../session.ts";
import { suggestProducts } from "../suggest/clients.ts";
import { suggestKinds, suggestSelector, suggestNode } from "../suggest/declared-names.ts";
import { fitClauses, fitDeclarations, fitInPlace, fitKeys, fitMapKeys, labelOnly, withSpace } from "../suggest/fit.ts";
import { suggestMapKeys } from "../suggest/nested-values.ts";
import { suggestKeys } from "../suggest/keys.ts";
import { documentSectionKey, suggestSectionKeys } from "../suggest/section-keys.ts";
import { suggestStarters } from "../suggest/starters.ts";
import { suggestIncludes, suggestInString } from "../suggest/strings.ts";
import { findCursorOption } from "../suggest/cursor-option.ts";
import { suggestAddresses, suggestLets, suggestValues } from "../suggest/values.ts";
import { codes } from "../../explain/codes.generated.ts";
import { codeSummary } from "../hover/code-card.ts";
import { titleOf } from "../../../compiler/link/amend/heads.ts";
import { keyOf } from "../../../compiler/link/amend/merge.ts";
import { includedBy } from "../../../compiler/link/includes.ts";
import { declarationDocs, wordDoc } from "../../explain/language-docs.ts";
import { plainText, type Datum } from "../../../compiler/catalog/datum.ts";
import { candidateNodes, suggestLabelKeys, suggestLabelValues } from "../suggest/labels.ts";
import { hasData } from "../../../compiler/link/amend/node-changes.ts";
import { type Analysis } from "../../../compiler/analysis.ts";

export const completion = declareRequest(
  CompletionRequest.type,
  { completionProvider: { resolveProvider: true, triggerCharacters: ["$", "{", ".", '"', "/", "=", "@"] } },
  ({ textDocument, position, context }, session): CompletionItem[] => {
    const [found] = session.filePositions(textDocument.uri, position);
    if (found === undefined) return [];
    const { suggestions, span } = complete(found);
    // After the `{` of a block, Enter must start a new line and not accept a suggestion.
    if (context?.triggerCharacter === "{" && found.source.text[found.offset - 2] !== "$") return [];
    const defaultRange = session.range(span);
    // Only an ensemble can be predicted after an `@`.
    const wanted = suggestions.filter(({ kind }) => context?.triggerCharacter !== "@" || kind === "ensemble");
    return inOrder(wanted).map((suggestion, index) => {
      const range = suggestion.span === undefined ? defaultRange : session.range(suggestion.span);
      return completionItem(suggestion, index, { range, uri: textDocument.uri }, session);
    });
  },
);

export const completionResolve = declareRequest(CompletionResolveRequest.type, {}, (item, session): CompletionItem => {
  const {
    uri,
    target: daemon,
    version,
    section,
    offset,
    name,
  } = (item.data ?? {}) as Readonly<Record<string, unknown>>;
  const file = typeof uri === "string" ? session.analyzedFile(uri) : undefined;
  if (file === undefined || typeof name !== "string") return item;
  if (typeof section === "string" && typeof offset === "number") {
    const card = documentSectionKey({ ...file, offset }, section, name);
    return card === undefined ? item : { ...item, documentation: session.markup(card, "completion") };
  }
  const target = typeof daemon === "string" ? file.analysis.targets.daemons.get(daemon) : undefined;
  const facts = target?.options.get(name);
  if (target === undefined || facts === undefined || typeof version !== "string") return item;
  return { ...item, documentation: session.markup(optionCard(facts, target, version), "completion") };
});

function complete(position: FilePosition): Completions {
  const cursor = analyzeCursor(position);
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
      const declarations = isNext ? [...suggestStarters(position, cursor), ...suggestDeclarations(position)] : [];
      return { suggestions: [...clauses, ...fitDeclarations(declarations, cursor)], span };
    }
    case "path":
      return { suggestions: suggestIncludes(position, cursor), span };
    case "framework":
      return fitInPlace(suggestKinds(position), cursor);
    case "product":
      return fitInPlace(suggestProducts(position), cursor);
    case "selector":
      return fitInPlace(suggestSelector(position, cursor), cursor);
    case "label-key":
      return { suggestions: suggestLabelKeys(candidateNodes(position, cursor), () => true).map(labelOnly), span };
    case "label-value":
      return fitInPlace([...suggestLabelValues(position, cursor), ...suggestLets(position, cursor, isScalar)], cursor);
    case "address":
      return fitInPlace(suggestAddresses(position, cursor), cursor);
    case "key": {
      // A key within a setting belongs to a map that is written like a section: `ids { | }`.
      const keys =
        cursor.setting === undefined
          ? suggestKeys(position, cursor)
          : suggestMapKeys(position, cursor, findCursorOption(position, cursor));
      const own = fitKeys([...keys, ...suggestRemoval(position, cursor)], cursor);
      return { suggestions: [...own, ...suggestSectionKeys(position, cursor)], span };
    }
    case "inherited-key":
      return fitInPlace(suggestInheritedKeys(position, cursor), cursor);
    case "map-key": {
      // A section can be written like a map: `jvm = { | }`. Otherwise, this is an ordinary map, such as `ids = { | }`.
      const keys =
        cursor.setting === undefined && cursor.section !== undefined
          ? suggestKeys(position, cursor).map((key) => ({ ...key, snippet: `${key.label}: $0` }))
          : suggestMapKeys(position, cursor, findCursorOption(position, cursor));
      return { suggestions: fitMapKeys(keys, cursor), span };
    }
    case "value":
      return fitInPlace(suggestValues(position, cursor), cursor);
    case "nothing":
      return { suggestions: [], span };
  }
}

function isScalar(value: Datum): boolean {
  return plainText(value) !== undefined;
}

const clauseDetails: Readonly<Record<string, string>> = {
  on: "the nodes to run on",
  at: "the nodes' addresses",
  from: "a JSON file with the nodes",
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

const commonDeclarations = ["cluster", "node", "ensemble", "client", "let", "masters", "agents", "framework"];

/** Suggests `cluster` and `masters` only until they are declared, and `amend` and `drop` only with an include or data. */
function suggestDeclarations({ analysis, file }: FilePosition): Suggestions {
  const declared = new Set(analysis.files.flatMap(({ declarations }) => declarations.map(({ kind }) => kind)));
  const modifiers = file.declarations.some((each) => each.kind === "include" || hasData(each)) ? modifierWords : [];
  return [...declarationWords, ...modifiers]
    .filter((word) => !((word === "cluster" || word === "masters") && declared.has(word)))
    .map((word) => {
      const { form, summary, snippet } = declarationDocs[word];
      return {
        kind: "keyword",
        label: word,
        detail: form,
        documentation: summary,
        snippet,
        rank: 2 + rankIn(commonDeclarations, word),
      };
    });
}

/** Completions in comments: `mesosc: allow CODE`. */
function suggestInComment({ source, offset }: FilePosition, comment: string): Completions {
  const [, typed = ""] = /([^\s]*)$/.exec(comment) ?? [];
  const tail = /^\S*/.exec(source.text.slice(offset, offset + 200))?.[0] ?? "";
  const span = { source, start: offset - typed.length, end: offset + tail.length };
  if (/^(?:#|\/\/)\s*mesosc\s*:\s*allow\s+\S*$/.test(comment)) {
    const hasReason = /^[ \t]/.test(source.text.slice(span.end, span.end + 1));
    return { suggestions: suggestCodes(hasReason ? "" : " "), span };
  }
  if (/^(?:#|\/\/)\s*mesosc\s*:\s*\S*$/.test(comment)) {
    return { suggestions: [{ kind: "keyword", label: "allow", snippet: "allow " }], span };
  }
  if (!/^(?:#|\/\/)\s*[a-z]*$/.test(comment)) return { suggestions: [], span };
  const start = offset - (/[a-z]*$/.exec(comment)?.[0].length ?? 0);
  const allow: Suggestion = {
    kind: "keyword",
    label: "mesosc: allow",
    detail: "mesosc: allow CODE reason",
    documentation: wordDoc("allow")?.summary,
    snippet: "mesosc: allow ",
  };
  return { suggestions: [allow], span: { source, start, end: offset } };
}

function suggestCodes(following: string): Suggestions {
  const allowable = [...codes].filter(([, code]) => code.allowable !== false);
  return allowable.map(([label, code]) => {
    return { kind: "code", label, detail: code.title, documentation: codeSummary(code), snippet: label + following };
  });
}

/**
 * Suggests the declarations of included files: `ensemble main` for `amend |`, and `main` for `amend ensemble |`. Undefined unless
 * the cursor is at the keyword or the name after `amend` or `drop`.
 */
function suggestInheritedDeclarations({ analysis, source }: FilePosition, cursor: Cursor): Suggestions | undefined {
  const { declaration: current, word, following } = cursor;
  const typed = source.text.slice(current?.span.start ?? word.start, word.start);
  // There is no inherited name to suggest after `amend masters`, which has none, or `amend cluster`, which takes a new one.
  const [, modifier, keyword = ""] = /^(amend|drop) +((?!masters|cluster)[a-z]+ +)?$/.exec(typed) ?? [];
  if (modifier === undefined) return undefined;
  const [next] = following;
  // `start` and `end` are the parts of a label that are already written. In `amend | main`, only `ensemble` is missing.
  const end = isOf(next, Word) && !isOf(next, Clause) ? ` ${next?.image}` : "";
  const included = includedBy(analysis.includes)(source);
  const declarations = analysis.files.flatMap((file) => (included.has(file.span.source) ? file.declarations : []));
  const labels = declarations.flatMap((declaration) => {
    const { kind } = declaration;
    // Only a declaration's latest amendment counts, so one that is dropped, or already amended in this file, is left out.
    const last = analysis.amendments.get(declaration)?.written.at(-1) ?? declaration;
    if (last !== declaration || last.modifier?.text === "drop" || kind === "include" || kind === "unknown-declaration")
      return [];
    // A `let` or a `group` continues with `=`, not with a block or a clause.
    if ((kind === "let" || kind === "group") && (isOf(next, LeftBrace) || isOf(next, Clause))) return [];
    if (kind === "cluster") return modifier === "amend" ? kind : [];
    return titleOf(declaration);
  });
  const start = keyword.replace(/ +/, " ");
  const parts = [...new Set(labels)]
    .filter((label) => label.startsWith(start) && label.endsWith(end))
    .flatMap((label) => label.slice(start.length, label.length - end.length) || []);
  // The name of agents is optional.
  const clauses = start === "agents " ? fitClauses([suggestClause("on", clauseDetails["on"])], cursor) : [];
  const inherited = parts.map((label) => withSpace({ kind: "value", label }, word, next));
  return [...inherited, ...clauses, ...(end === "" ? suggestDataNodes(analysis, `${modifier} ${start}`) : [])];
}

/** In larger clusters, single nodes aren't suggested. */
const maxDataNodes = 200;

/** What follows `typed` in a change to the nodes from data. */
function suggestDataNodes({ cluster }: Analysis, typed: string): Suggestions {
  const nodes = cluster?.nodes.filter(({ entry }) => entry !== undefined) ?? [];
  if (nodes.length === 0) return [];
  if (typed === "amend " || typed === "drop ") return [suggestClause("node", "nodes from data")];
  if (!typed.endsWith(" node ")) return [];
  const labels = typed.startsWith("drop") ? suggestLabelKeys(nodes, ({ length }) => length < nodes.length) : [];
  return [...labels, ...(nodes.length > maxDataNodes ? [] : nodes.map(suggestNode))];
}

/** The keys for `amend ensemble main { drop | }`: those that the amended declarations have in the same block or section. */
function suggestInheritedKeys({ analysis, file, offset }: FilePosition, { declaration }: Cursor): Suggestions {
  if (declaration === undefined) return [];
  const outer = syntaxAt(file, offset).filter((each) => "block" in each && (each.block?.span.start ?? offset) < offset);
  // `outer` has the blocks around the cursor. `counterparts` finds the same ones in the earlier declarations (`changedBy`).
  const items = counterparts(changedBy(analysis, declaration), outer).flatMap(itemsIn);
  // Of several changes to a key, the last one decides whether it is still there.
  const latest = new Map(items.map((item) => [keyOf(item), item]));
  return [...latest].flatMap(([label, { kind }]) => (kind === "removal" ? [] : { kind: "value", label }));
}

/** `drop`, in a block that has inherited items. */
function suggestRemoval(position: FilePosition, cursor: Cursor): Suggestions {
  if (suggestInheritedKeys(position, cursor).length === 0) return [];
  const { summary, snippet } = declarationDocs.drop;
  return [{ kind: "keyword", label: "drop", detail: "drop KEY", documentation: summary, snippet, rank: 4 }];
}
