// `textDocument/definition`: goes to declarations, included files and custom targets, or from a generated line to its origin.
import { DefinitionRequest, type Location } from "vscode-languageserver";
import { firstOfEach } from "../../../support/group-by.ts";
import { lineAt, spansOf } from "../generated-lines.ts";
import { linksIn } from "../links.ts";
import { isAt, namedAt } from "../name-at.ts";
import { listedFiles } from "../node-files.ts";
import { declareRequest } from "../request.ts";
import type { FilePosition, Session } from "../session.ts";
import { uriOf } from "../documents.ts";
import { headOf } from "../../../compiler/link/amend/heads.ts";
import { lastBefore, type Span } from "../../../compiler/text/source.ts";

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
  if (originals.length > 0) return originals.map((span) => session.location(span));
  const named = namedAt(found);
  if (named !== undefined) return named.declarations.map((span) => session.location(span));
  const link = linksIn(found).find(({ span }) =>
    // Includes the quotes.
    isAt({ source, start: span.start - 1, end: span.end + 1 }, source, offset),
  );
  return (link?.targets ?? targetAt(found)).map(startOf);
}

/** On the head of an `amend` or `drop`, the declarations that it changes. */
function originalsAt({ analysis, file, offset }: FilePosition): readonly Span[] {
  const change = lastBefore(offset, file.declarations);
  if (change?.modifier === undefined || offset > headOf(change).end) return [];
  const written = [...(analysis.amendments.get(change)?.written ?? [])];
  return written.slice(0, written.indexOf(change)).map(headOf);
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
