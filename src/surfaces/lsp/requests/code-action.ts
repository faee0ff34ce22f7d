// `textDocument/codeAction`: quick fixes, allow comments and explanations for diagnostics.
import { CodeActionKind, CodeActionRequest, type CodeAction, type CodeActionParams } from "vscode-languageserver";
import { allowFix } from "../../../compiler/diagnostics/fixes.ts";
import type { Diagnostic, Edit, Fix } from "../../../compiler/diagnostics/code.ts";
import { sortDiagnostics } from "../../../compiler/diagnostics/sort.ts";
import { groupBy } from "../../../support/group-by.ts";
import { commandNames } from "../commands.ts";
import { editorDiagnostic } from "../diagnostics.ts";
import { spanOf } from "../positions.ts";
import { declareRequest } from "../request.ts";
import { type Session, workspaceEdit } from "../session.ts";

/** Editors can run this action on save. */
const fixAll = `${CodeActionKind.SourceFixAll}.mesosc`;

export const codeAction = declareRequest(
  CodeActionRequest.type,
  { codeActionProvider: { codeActionKinds: [CodeActionKind.QuickFix, fixAll] } },
  (params, session): CodeAction[] => {
    // Excluded files must not be changed by fixes on save.
    const files = session.analyzedFiles(params.textDocument.uri).filter(({ clusterFile }) => !clusterFile.isExcluded);
    const [found] = files;
    if (found === undefined) return [];
    const all = sortDiagnostics(files.flatMap(({ analysis }) => analysis.diagnostics));
    const { start, end } = spanOf(found.source, params.range);
    const ofFile = all.filter(({ span }) => span.source.uri === found.source.uri);
    const here = ofFile.filter(({ span }) => span.start <= end && start <= span.end);
    // An invalid mesosc.json may be meant to exclude this file.
    const hasValidSettings = files.every(({ analysis }) => analysis.settings.diagnostics.length === 0);
    return [
      ...(isRequested(params, CodeActionKind.QuickFix) ? quickFixes(here, ofFile, session) : []),
      ...(hasValidSettings && isRequested(params, fixAll) ? fixAllActions(ofFile, session) : []),
    ];
  },
);

/** Kinds are hierarchical: `source` includes `source.fixAll`. */
function isRequested({ context: { only } }: CodeActionParams, kind: string): boolean {
  return only === undefined || only.some((asked) => kind === asked || kind.startsWith(`${asked}.`));
}

function quickFixes(here: readonly Diagnostic[], all: readonly Diagnostic[], session: Session): readonly CodeAction[] {
  const actions = (diagnostic: Diagnostic, fix: Fix | undefined, isPreferred = false): CodeAction[] => {
    if (fix === undefined) return [];
    const diagnostics = [editorDiagnostic(diagnostic, session)];
    const edit = workspaceEdit(fix.edits, session);
    const preference = isPreferred ? { isPreferred } : {};
    return [{ title: fix.title, kind: CodeActionKind.QuickFix, diagnostics, ...preference, edit }];
  };
  const fixes = here.flatMap((each) => [...actions(each, each.fix, each.fix?.safe), ...actions(each, each.otherFix)]);
  const suppressions = here.flatMap((each) => actions(each, allowFix(each)));
  const explained = session.client.opens === "nothing" ? [] : groupBy(here, ({ code }) => code.code);
  const pages = [...explained].map(([code, same]): CodeAction => ({
    title: `Explain ${code}`,
    kind: CodeActionKind.QuickFix,
    diagnostics: same.map((each) => editorDiagnostic(each, session)),
    command: { title: `Explain ${code}`, command: commandNames.explain, arguments: [code] },
  }));
  return [...fixes, ...ofKind(here, all, session), ...suppressions, ...pages];
}

/** Combines the safe fixes of the diagnostics with the same code, if there are several. */
function ofKind(here: readonly Diagnostic[], ofFile: readonly Diagnostic[], session: Session): readonly CodeAction[] {
  const codes = new Set(here.flatMap(({ code, fix }) => (fix?.safe === true ? [code.code] : [])));
  return [...codes].flatMap((code) => {
    const same = ofFile.filter((diagnostic) => diagnostic.code.code === code && diagnostic.fix?.safe === true);
    if (same.length < 2) return [];
    const edit = workspaceEdit(safeEdits(same), session);
    return [{ title: `Fix all ${code} problems in this file`, kind: CodeActionKind.QuickFix, edit }];
  });
}

function fixAllActions(ofFile: readonly Diagnostic[], session: Session): readonly CodeAction[] {
  const edits = safeEdits(ofFile);
  if (edits.length === 0) return [];
  return [{ title: "Fix all auto-fixable problems", kind: fixAll, edit: workspaceEdit(edits, session) }];
}

/** The edits of all safe fixes. Of two overlapping fixes only the first is applied. */
function safeEdits(diagnostics: readonly Diagnostic[]): readonly Edit[] {
  const edits: Edit[] = [];
  for (const { fix } of diagnostics) {
    if (fix?.safe !== true) continue;
    if (!fix.edits.some((edit) => edits.some((other) => collide(edit, other)))) edits.push(...fix.edits);
  }
  return edits;
}

function collide({ span: left }: Edit, { span: right }: Edit): boolean {
  return left.source === right.source && left.start <= right.end && right.start <= left.end;
}
