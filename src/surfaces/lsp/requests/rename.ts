// `textDocument/rename`, in every cluster that includes the file, and `prepareRename`, which checks the name at the cursor.
import {
  LSPErrorCodes,
  PrepareRenameRequest,
  RenameRequest,
  ResponseError,
  type PrepareRenameResult,
} from "vscode-languageserver";
import { analyze, type Analysis, type AnalysisInput } from "../../../compiler/analysis.ts";
import { applyFix } from "../../../compiler/diagnostics/fixes.ts";
import type { Diagnostic, Edit } from "../../../compiler/diagnostics/code.ts";
import { describe } from "../../../compiler/diagnostics/describe.ts";
import { findProduct, scraper } from "../../../compiler/link/clients/clients.ts";
import type { FindFiles, FoundFile } from "../../../compiler/link/includes.ts";
import { expandPattern } from "../../../compiler/link/names/patterns.ts";
import { languageSetting } from "../../../compiler/link/values/language-settings.ts";
import { position } from "../../../compiler/text/line-column.ts";
import { spanText, type Source, type Span } from "../../../compiler/text/source.ts";
import { findDeclared, namedAt, sameSpan, type Named } from "../name-at.ts";
import type { EditorClusterFile } from "../project.ts";
import { renameTerm, type NewNames } from "../rename-term.ts";
import { declareRequest } from "../request.ts";
import { type FilePosition, isInherited, workspaceEdit } from "../session.ts";

export const rename = declareRequest(
  RenameRequest.type,
  { renameProvider: { prepareProvider: true } },
  ({ textDocument, position, newName }, session) => {
    const found = session.filePositions(textDocument.uri, position);
    const edits = found.flatMap((each) => renameIn(each, newName.trim()));
    return workspaceEdit(edits, session);
  },
);

export const prepareRename = declareRequest(
  PrepareRenameRequest.type,
  {},
  ({ textDocument, position }, session): PrepareRenameResult | null => {
    for (const found of session.filePositions(textDocument.uri, position)) {
      const named = renameable(found);
      if (named !== undefined) return { range: session.range(named.at), placeholder: spanText(named.at) };
    }
    return null;
  },
);

/** The name at the cursor; undefined if there is none. */
function renameable(position: FilePosition): Named | undefined {
  const named = namedAt(position);
  if (named?.kind === "cluster" && !named.declarations.some((span) => sameSpan(span, named.at))) {
    return reject("`cluster.name` is a built-in name; rename the cluster where it is declared");
  }
  // This cluster doesn't see the uses that its amendments replace, or those in other environments.
  const inherited = named?.declarations.findLast(({ source }) => isInherited({ ...position, source }));
  if (inherited !== undefined && !isInherited(position)) {
    return reject(`\`${spanText(inherited)}\` is inherited; rename it in ${lineOf(inherited)}`);
  }
  if (named?.kind !== "node") return named;
  const [declared, ...others] = named.declarations;
  const text = spanText(named.at);
  if (declared === undefined) return undefined;
  if (others.length > 0) {
    const patterns = named.declarations.map((span) => `\`${spanText(span)}\``).join(" and ");
    return reject(`\`${text}\` selects nodes from ${patterns}; rename one of those`);
  }
  if (text === spanText(declared)) return named;
  return reject(`\`${text}\` is part of \`${spanText(declared)}\` (${lineOf(declared)}); rename that pattern`);
}

function renameIn(at: FilePosition, name: string): readonly Edit[] {
  const named = renameable(at);
  if (named === undefined) return reject("there is no name to rename here");
  const characters = named.kind === "node" ? name.replace(/\[[^\]]*\]/g, "") : name;
  if (!/^[\w.-]+$/.test(characters)) return reject("names can contain only letters, digits, `-`, `_` and `.`");
  if (named.kind === "setting" && languageSetting(name, "node") !== undefined) {
    return reject(`\`${name}\` is a built-in setting`);
  }
  const edits =
    named.kind === "node"
      ? renameNodes(named, name, at.analysis)
      : [...named.declarations, ...named.uses].map((span) => ({
          span,
          text: isKind(span, at.analysis) ? `${spanText(span)} as ${name}` : name,
        }));
  const errors = newErrors(at.clusterFile, edits);
  // A duplicate name explains the other errors.
  const error = errors.find(({ code }) => code.code === "duplicate-name") ?? errors[0];
  return error === undefined ? edits : reject(`this would cause an error: ${describe(error).message}`);
}

/** Whether a name also selects a framework or a product, as in `client kafka`, so that it must be kept. */
function isKind(span: Span, analysis: Analysis): boolean {
  const declaration = findDeclared(analysis, span);
  if (declaration === undefined || !("target" in declaration) || declaration.target?.span !== span) return false;
  const { text } = declaration.target;
  return declaration.kind === "framework" || text === scraper || findProduct(text, analysis.targets) !== undefined;
}

/** Both patterns must expand to the same number of names, so that every node gets a new one. */
function renameNodes({ declarations, uses }: Named, text: string, { cluster }: Analysis): readonly Edit[] {
  const [declared] = declarations;
  if (declared === undefined || cluster === undefined) return reject("fix the errors in the cluster first");
  const pattern = { before: spanText(declared), after: text };
  const [before, after] = [expandPattern(pattern.before), expandPattern(pattern.after)];
  if ("problem" in before || "problem" in after) return reject("invalid pattern");
  if (before.names.length !== after.names.length) {
    const counts = `\`${pattern.before}\` has ${before.names.length} nodes and \`${text}\` has ${after.names.length}`;
    return reject(`${counts}; the number must stay the same`);
  }
  const names: NewNames = {
    pattern,
    of: new Map(before.names.map((name, index) => [name, after.names[index] ?? name])),
    all: cluster.nodes.map(({ name }) => name),
  };
  const renamed = uses.map((span): Edit => {
    const term = renameTerm(spanText(span), names);
    if (term !== undefined) return { span, text: term };
    return reject(`\`${spanText(span)}\` (${lineOf(span)}) would select other nodes; change it first`);
  });
  return [{ span: declared, text }, ...renamed.filter((edit) => edit.text !== spanText(edit.span))];
}

/** The errors that the rename would introduce. */
function newErrors(clusterFile: EditorClusterFile, edits: readonly Edit[]): readonly Diagnostic[] {
  const known = errorsIn(clusterFile.analysis).map(({ code }) => code.code);
  const texts = applyFix({ title: "", edits });
  return errorsIn(analyze(withSources(clusterFile, texts))).filter(({ code }) => {
    const index = known.indexOf(code.code);
    if (index >= 0) known.splice(index, 1);
    return index < 0;
  });
}

/** Replaces the source of some of the files. */
function withSources(clusterFile: AnalysisInput, texts: ReadonlyMap<Source, string>): AnalysisInput {
  const replace = (file: FoundFile): FoundFile => {
    const text = texts.get(file.source);
    return text === undefined ? file : { ...file, source: { ...file.source, text } };
  };
  const find: FindFiles = (pattern, from) => {
    const found = clusterFile.find(pattern, from);
    return "reason" in found ? found : found.map(replace);
  };
  return { ...clusterFile, main: replace(clusterFile.main), find };
}

function errorsIn({ diagnostics }: Analysis): readonly Diagnostic[] {
  return diagnostics.filter(({ code }) => code.severity === "error");
}

function lineOf({ source, start }: Span): string {
  return `line ${position(source, start).line} of ${source.name}`;
}

function reject(message: string): never {
  throw new ResponseError(LSPErrorCodes.RequestFailed, message);
}
