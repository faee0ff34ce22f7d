// `textDocument/rename`, in every cluster that includes the file, and `prepareRename`, which checks the name at the cursor.
import { spanKey } from "../../../compiler/model/spans.ts";
import {
  LSPErrorCodes,
  PrepareRenameRequest,
  RenameRequest,
  ResponseError,
  type PrepareRenameResult,
} from "vscode-languageserver";
import type { Analysis } from "../../../compiler/analysis.ts";
import { applyEdits } from "../../../compiler/diagnostics/fixes.ts";
import type { Edit, Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { describe } from "../../../compiler/diagnostics/describe.ts";
import { declarationAround, subjectOf } from "../../../compiler/link/amend/heads.ts";
import { findProduct, scraper } from "../../../compiler/link/clients/clients.ts";
import { expandPattern } from "../../../compiler/link/names/patterns.ts";
import { roleTitle } from "../../../compiler/model/role-title.ts";
import { position } from "../../../compiler/text/line-column.ts";
import { spanText, type Span } from "../../../compiler/text/source.ts";
import { analyzeEdited } from "../../../compiler/workspace/fix-all.ts";
import { firstOfEach, groupBy } from "../../../support/group-by.ts";
import { historyOf } from "../amended-items.ts";
import { isLabel, namedAt, namesIn, sameSpan, type Named } from "../name-at.ts";
import { renameNodes } from "../rename-nodes.ts";
import { declareRequest } from "../request.ts";
import { type FilePosition, isInherited, type Session, workspaceEdit } from "../session.ts";
import { hasData } from "../../../compiler/link/amend/node-changes.ts";
import { membersOf } from "../../../compiler/model/cluster.ts";
import { syntaxAt } from "../../../compiler/syntax/walk.ts";
import { interpolatedKeyIn, labelTermIn } from "../labels.ts";

export const rename = declareRequest(
  RenameRequest.type,
  ({ preparesRename }) => ({ renameProvider: preparesRename ? { prepareProvider: true } : true }),
  ({ textDocument, position, newName }, session) => {
    const named = renameableAt(session.filePositions(textDocument.uri, position), session);
    if (named === undefined) return reject("there is no name to rename here");
    const name = newName.trim();
    const characters = named.kind === "node" ? name.replace(/\[[^\]]*\]/g, "") : name;
    if (!/^[\w.-]+$/.test(characters)) return reject("names can contain only letters, digits, `-`, `_` and `.`");
    if (named.kind === "setting" && !isLabel(name)) return reject(`\`${name}\` is a built-in setting`);
    const renaming = named.kind === "node" ? nodeRenaming(named, name, session) : nameRenaming(named, name, session);
    verify(renaming, session);
    return workspaceEdit(renaming.edits, session);
  },
);

export const prepareRename = declareRequest(
  PrepareRenameRequest.type,
  {},
  ({ textDocument, position }, session): PrepareRenameResult | null => {
    const named = renameableAt(session.filePositions(textDocument.uri, position), session);
    return named === undefined ? null : { range: session.range(named.at), placeholder: spanText(named.at) };
  },
);

/** The name at the cursor, in the first cluster that has one there. */
function renameableAt(positions: readonly FilePosition[], session: Session): Named | undefined {
  for (const each of positions) {
    const named = renameable(each, session);
    if (named !== undefined) return named;
  }
  return undefined;
}

function renameable(position: FilePosition, session: Session): Named | undefined {
  const { analysis, file, offset } = position;
  const named = withOriginalPatterns(namedAt(position), analysis);
  const path = syntaxAt(file, offset);
  const { label } = labelTermIn(path) ?? {};
  if (label !== undefined && offset > label.key.span.end)
    return reject("a label's value isn't a name, and can't be renamed");
  rejectDataLabel(
    named?.kind === "setting" ? spanText(named.at) : (label?.key.text ?? interpolatedKeyIn(path)),
    analysis,
  );
  if (named?.kind === "node") for (const pattern of named.declarations) rejectDataNodes(pattern, analysis);
  if (named?.kind === "cluster" && !named.declarations.some((span) => sameSpan(span, named.at))) {
    return reject("`cluster.name` is a built-in name; rename the cluster where it is declared");
  }
  // Outside the workspace, the other clusters that use an inherited name are unknown.
  const inherited = named?.declarations.findLast(
    ({ source }) => isInherited({ ...position, source }) && !session.isInWorkspace(source.uri),
  );
  if (inherited !== undefined && !isInherited(position)) {
    return reject(
      `\`${spanText(inherited)}\` is inherited from outside the workspace; rename it in ${lineOf(inherited)}`,
    );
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

/** A JSON file is usually generated, so a rename never edits it. */
function rejectDataLabel(key: string | undefined, { cluster }: Analysis): void {
  if (key === undefined) return;
  for (const { entry, settings } of cluster?.nodes ?? []) {
    if (entry !== undefined && settings.get(key)?.span.source.uri === entry.source.uri)
      reject(`\`${key}\` is a field in ${entry.source.name}, which a rename doesn't edit`);
  }
}

function rejectDataNodes(pattern: Span, analysis: Analysis): void {
  const declaration = declarationAround(pattern, analysis.files);
  const data = declaration && historyOf(analysis, declaration).findLast(hasData)?.data;
  if (data !== undefined)
    reject(`the nodes get their names from the data in ${lineOf(data.span)}; rename them in the data`);
}

/** Nodes are renamed in their first declaration, whose pattern an amendment may have replaced. */
function withOriginalPatterns(named: Named | undefined, analysis: Analysis): Named | undefined {
  if (named?.kind !== "node") return named;
  const declarations = named.declarations.map((span) => {
    const declaration = declarationAround(span, analysis.files);
    return (declaration && subjectOf(historyOf(analysis, declaration)[0] ?? declaration)?.span) ?? span;
  });
  return { ...named, declarations };
}

interface Renaming {
  readonly edits: readonly Edit[];
  /** Maps the old names of nodes to their new names, in each cluster. */
  readonly nodeNames?: ReadonlyMap<Analysis, ReadonlyMap<string, string>>;
}

/** Follows the name through every cluster that has one of its files, because each cluster sees only some of its uses. */
function nameRenaming(named: Named, name: string, session: Session): Renaming {
  // `${cluster.name}` doesn't contain the name.
  if (named.kind === "cluster") return { edits: [{ span: named.at, text: name }] };
  const edits = new Map(named.declarations.map((span): [string, Edit] => [spanKey(span), { span, text: name }]));
  const visited = new Map<Analysis, Set<string>>();
  for (const [key, { span }] of edits) {
    for (const file of session.analyzedFiles(span.source.uri)) {
      const seen = visited.get(file.analysis) ?? new Set<string>();
      visited.set(file.analysis, seen);
      const same = seen.has(key) ? undefined : namedAt({ ...file, offset: span.start });
      if (same?.kind !== named.kind) continue;
      if (same.kind === "setting") for (const label of [spanText(span), name]) rejectDataLabel(label, file.analysis);
      for (const each of [...same.declarations, ...same.uses]) {
        seen.add(spanKey(each));
        edits.set(spanKey(each), {
          span: each,
          text: isKind(each, file.analysis) ? `${spanText(each)} as ${name}` : name,
        });
      }
    }
  }
  return { edits: [...edits.values()] };
}

/** Whether a name also selects a framework or a product, as in `client kafka`, so that it must be kept. */
function isKind(span: Span, analysis: Analysis): boolean {
  const declaration = declarationAround(span, analysis.files);
  if (declaration === undefined || !("target" in declaration) || declaration.target?.span !== span) return false;
  // `amend` and `drop` need only the name.
  if (declaration.modifier !== undefined) return false;
  const { text } = declaration.target;
  return declaration.kind === "framework" || text === scraper || findProduct(text, analysis.targets) !== undefined;
}

/** Both patterns must expand to the same number of names, so that every node gets a new one. */
function nodeRenaming({ declarations: [declared] }: Named, text: string, session: Session): Renaming {
  const files = declared === undefined ? [] : session.analyzedFiles(declared.source.uri);
  if (declared === undefined || files.some(({ analysis }) => analysis.cluster === undefined))
    return reject("fix the errors in the cluster first");
  for (const { analysis, source } of files) rejectDataNodes({ ...declared, source }, analysis);
  const pattern = spanText(declared);
  if ("problem" in expandPattern(pattern) || "problem" in expandPattern(text)) return reject("invalid pattern");
  const [before, after] = [namesIn(pattern).length, namesIn(text).length];
  if (before !== after) {
    return reject(`\`${pattern}\` has ${before} nodes and \`${text}\` has ${after}; the number must stay the same`);
  }
  const renamed = new Map(
    files.map(({ analysis, source }) => [analysis, renameNodes({ ...declared, source }, text, analysis)]),
  );
  const terms = [...renamed.values()].flatMap((each) =>
    each.terms.map(({ span, text: term }): Edit => {
      if (term !== undefined) return { span, text: term };
      return reject(`\`${spanText(span)}\` (${lineOf(span)}) would select other nodes; change it first`);
    }),
  );
  const all = [...terms, ...renamed.values().flatMap(({ unlinked }) => unlinked)];
  return {
    edits: firstOfEach(all, ({ span }) => spanKey(span)).filter((edit) => edit.text !== spanText(edit.span)),
    nodeNames: new Map([...renamed].map(([analysis, { names }]) => [analysis, names])),
  };
}

/** Rejects edits that add an error to any cluster, or that change the nodes of a role or their server IDs. */
function verify({ edits, nodeNames }: Renaming, session: Session): void {
  const json = edits.find(({ span }) => span.source.readBy !== undefined)?.span;
  if (json !== undefined) reject(`the name is also in ${lineOf(json)}, which a rename doesn't edit`);
  const byFile = groupBy(edits, ({ span }) => session.identityOf(span.source.uri));
  const texts = new Map([...byFile].map(([identity, own]) => [identity, applyEdits(own[0].span.source, own)]));
  const clusterFiles = new Set(texts.keys().flatMap((identity) => session.project.clusterFilesWith(identity)));
  for (const clusterFile of clusterFiles) {
    const [before, after] = [clusterFile.analysis, analyzeEdited(clusterFile, texts).analysis];
    const where = clusterFiles.size > 1 ? ` in ${clusterFile.main.source.name}` : "";
    const errors = addedErrors(before, after);
    // A duplicate name explains the other errors.
    const error = errors.find(({ code }) => code.code === "duplicate-name") ?? errors[0];
    if (error !== undefined) reject(`this would cause an error${where}: ${describe(error).message}`);
    if (nodeNames === undefined) continue;
    const changed = before.valid?.roles.find(({ members }, index) => {
      const names = members.map(({ node }) => nodeNames.get(before)?.get(node.name) ?? node.name);
      return names.join() !== after.cluster?.roles[index]?.members.map(({ node }) => node.name).join();
    });
    if (changed !== undefined) reject(`this would change the nodes of ${roleTitle(changed)}${where}`);
    if (idsFromNames(before).join() !== idsFromNames(after).join())
      reject(`this would change a server ID${where}; list the server in \`ids\` first`);
  }
}

function idsFromNames({ cluster }: Analysis): readonly (number | undefined)[] {
  const ensembles = cluster?.ensembles.filter(({ hasIdsFromNames }) => hasIdsFromNames === true) ?? [];
  return membersOf(ensembles).map(({ id }) => id);
}

function lineOf({ source, start }: Span): string {
  return `line ${position(source, start).line} of ${source.name}`;
}

function reject(message: string): never {
  throw new ResponseError(LSPErrorCodes.RequestFailed, message);
}

/** The errors that an edit introduces. They are matched by code, because the edit moves them. */
function addedErrors(before: Analysis, after: Analysis): readonly Diagnostic[] {
  const errorsByCode = ({ diagnostics }: Analysis) =>
    groupBy(
      diagnostics.filter(({ code }) => code.severity === "error"),
      ({ code }) => code.code,
    );
  const known = errorsByCode(before);
  return [...errorsByCode(after)].flatMap(([code, errors]) => errors.slice(known.get(code)?.length ?? 0));
}
