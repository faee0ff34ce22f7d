// `textDocument/definition`: goes to declarations, included files, JSON keys and entries, and custom targets, or from a generated line to its origin.
import { DefinitionRequest, type Location } from "vscode-languageserver";
import { firstOfEach } from "../../../support/group-by.ts";
import { lineAt, spansOf } from "../generated-lines.ts";
import { linksIn } from "../links.ts";
import { declaredNodes, isAt, isLabel, namedAt, selectedNodes, termMatcher, type Named } from "../name-at.ts";
import { listedFiles } from "../node-files.ts";
import { declareRequest } from "../request.ts";
import type { FilePosition, Session } from "../session.ts";
import { uriOf } from "../documents.ts";
import { headOf } from "../../../compiler/link/amend/heads.ts";
import { withoutQuotes } from "../../../compiler/link/names/findings.ts";
import { entriesAt } from "../../../compiler/link/values/json-file.ts";
import { withoutMark } from "../../../compiler/text/decode.ts";
import type { BlockItemSyntax } from "../../../compiler/syntax/syntax.ts";
import { syntaxAt } from "../../../compiler/syntax/walk.ts";
import { lastBefore, partOf, spanText, type Span } from "../../../compiler/text/source.ts";
import { changedBy, counterparts, isBlockItem } from "../amended-items.ts";
import { scopeAt } from "../block-context.ts";
import { interpolatedKeyIn, labelTermIn } from "../labels.ts";

export const definition = declareRequest(
  DefinitionRequest.type,
  { definitionProvider: true },
  ({ textDocument: { uri }, position }, session): Location[] => {
    const generated = lineAt(uri, position, session);
    const listed = listedFiles(uri, session).filter(({ range }) => range.start.line === position.line);
    const found = [
      ...(generated === undefined ? [] : spansOf(generated).map((span) => session.location(span))),
      ...listed.map((file) => startOf(file.uri)),
      ...session.filePositions(uri, position).flatMap((found) => definitionsAt(found, session)),
    ];
    return firstOfEach(found, JSON.stringify);
  },
);

function definitionsAt(found: FilePosition, session: Session): readonly Location[] {
  const { source, offset } = found;
  const originals = originalsAt(found);
  const named = namedAt(found);
  const entries = [...new Set(nodeEntriesAt(found, named))].slice(0, maxEntries);
  if (entries.length > 0) return entries.map((span) => session.location(span));
  if (originals.length > 0) return originals.map((span) => session.location(span));
  // The name of a custom framework leads to its target.
  const target = targetAt(found);
  if (target.length > 0) return target.map(startOf);
  const spans = named?.declarations ?? [...rolesAt(found), ...jsonKeysAt(found)];
  if (spans.length > 0) return spans.map((span) => session.location(span));
  const link = linksIn(found).find(({ span }) =>
    // Includes the quotes.
    isAt({ source, start: span.start - 1, end: span.end + 1 }, source, offset),
  );
  return (link?.targets ?? []).map(startOf);
}

const maxEntries = 100;

/** The entries of the nodes from data that the cursor selects, and the declarations of the others. For a label, its values. */
function nodeEntriesAt(position: FilePosition, named: Named | undefined): readonly Span[] {
  const { analysis, file, offset } = position;
  const path = syntaxAt(file, offset);
  const term = labelTermIn(path);
  if (term?.label !== undefined) {
    const key = term.label.key.text;
    return selectedNodes(analysis, term).map(({ entry, settings, span }) => entry ?? settings.get(key)?.span ?? span);
  }
  const key = interpolatedKeyIn(path);
  if (key !== undefined) {
    const { nodes } = scopeAt(position);
    if (nodes.every(({ entry }) => entry === undefined)) return [];
    return nodes.flatMap(({ settings, address, entry }) => {
      if (key === "address") return address?.span ?? [];
      return settings.get(key)?.span ?? (isLabel(key) && key !== "name" ? undefined : entry) ?? [];
    });
  }
  if (named?.kind !== "node" || analysis.cluster === undefined) return [];
  const isPattern = path.at(-2)?.kind === "node";
  const matches = termMatcher(spanText(named.at));
  const nodes = isPattern
    ? declaredNodes(analysis.cluster, named.at)
    : analysis.cluster.nodes.filter(({ name }) => matches(name));
  return nodes.some(({ entry }) => entry !== undefined) ? nodes.map(({ entry, span }) => entry ?? span) : [];
}

/** On the head of an `amend` or `drop`, or on a key in its block, the declarations or items that it changes. */
function originalsAt({ analysis, file, offset }: FilePosition): readonly Span[] {
  const change = lastBefore(offset, file.declarations);
  const originals = change === undefined ? [] : changedBy(analysis, change);
  if (change === undefined || offset <= headOf(change).end) return originals.map(headOf);
  const path = syntaxAt(file, offset);
  const item = path.findLast(isBlockItem);
  // A term of an override's selector leads to its nodes, unless the override is dropped.
  if (item === undefined || (item.kind !== "removal" && offset > keySpanOf(item).end)) return [];
  return counterparts(originals, path).filter(isBlockItem).map(keySpanOf);
}

function keySpanOf(item: BlockItemSyntax): Span {
  return "key" in item && item.key !== undefined ? item.key.span : partOf(item.span, 0, "on".length);
}

/** `masters` and `agents` in a client's `uses`, which are not declared names. */
function rolesAt({ analysis, source, offset }: FilePosition): readonly Span[] {
  const { clients = [], roles = [] } = analysis.cluster ?? {};
  const uses = clients.flatMap((client) => client.uses).filter(({ span }) => isAt(span, source, offset));
  const used = roles.filter(({ kind, name }) => uses.some(({ role }) => role.kind === kind && role.name === name));
  return used.map(({ syntax }) => headOf(syntax));
}

/** In `json("PATH#/KEY")`, the key at the cursor. The path itself is a link to the file. */
function jsonKeysAt({ analysis: { host }, file, source, offset }: FilePosition): readonly Span[] {
  const call = syntaxAt(file, offset).findLast((syntax) => syntax.kind === "call");
  if (call?.callee.text !== "json" || call.argument?.kind !== "string") return [];
  const inner = withoutQuotes(call.argument.span);
  const written = spanText(inner);
  const hash = written.indexOf("#");
  const cursor = offset - inner.start;
  if (hash < 0 || cursor <= hash) return [];
  const nextSlash = written.indexOf("/", Math.max(cursor, hash + "#/".length));
  const path = written.slice(0, hash);
  const pointer = written.slice(hash + 1, nextSlash < 0 ? undefined : nextSlash);
  const text = withoutMark(host.file(path, source) ?? "");
  const names = host.nameFile?.(path, source);
  if (names === undefined) return [];
  const json = { ...names, text };
  return entriesAt(pointer, text).map(({ start, end }) => ({ source: json, start, end }));
}

function startOf(uri: string): Location {
  const start = { line: 0, character: 0 };
  return { uri, range: { start, end: start } };
}

/** The target.json of a framework, unless it is built in. */
function targetAt({ analysis, file, source, offset }: FilePosition): readonly string[] {
  const declaration = file.declarations.find(({ span }) => isAt(span, source, offset));
  const kind = declaration?.kind === "framework" ? declaration.target : undefined;
  if (kind === undefined || !isAt(kind.span, source, offset)) return [];
  const { uri = "" } = analysis.targets.daemons.get(kind.text)?.source ?? {};
  return uri.startsWith("/") ? [uriOf(uri)] : [];
}
