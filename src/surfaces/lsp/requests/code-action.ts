// `textDocument/codeAction`: quick fixes, allow comments and explanations for diagnostics, and refactorings.
import {
  CodeActionKind,
  CodeActionRequest,
  CodeActionTriggerKind,
  type CodeAction,
  type CodeActionParams,
} from "vscode-languageserver";
import type { Diagnostic, Edit, Fix } from "../../../compiler/diagnostics/code.ts";
import { sortDiagnostics } from "../../../compiler/diagnostics/sort.ts";
import { remediesOf } from "../../../compiler/diagnostics/advice.ts";
import { helpOf } from "../../../compiler/diagnostics/describe.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { inClusterFile, lastBefore, type Source, type Span } from "../../../compiler/text/source.ts";
import { fixAll } from "../../../compiler/workspace/fix-all.ts";
import { maxVerifications, verifyFix } from "../../../compiler/workspace/verify-fixes.ts";
import { groupBy } from "../../../support/group-by.ts";
import { roleOf } from "../block-context.ts";
import { commandNames } from "../commands.ts";
import { editorDiagnostic } from "../diagnostics.ts";
import { declareVariable, removeUnused } from "../fixes/declarations.ts";
import { extractVariable, useSecret } from "../fixes/extract.ts";
import { declareMissing } from "../fixes/missing-declarations.ts";
import { proposeSettings } from "../fixes/missing-settings.ts";
import { fixFor } from "../fixes/remedies.ts";
import { removalFix } from "../fixes/removals.ts";
import { spanOf } from "../positions.ts";
import { declareRequest } from "../request.ts";
import { type AnalyzedFile, type Session, workspaceEdit } from "../session.ts";
import { allowFix } from "../../../readers/import/allow-fix.ts";
import { atJsonCall } from "../../../compiler/link/values/json-diagnostics.ts";

/** Editors can run this action on save. */
const fixAllKind = `${CodeActionKind.SourceFixAll}.mesosc`;

export const codeAction = declareRequest(
  CodeActionRequest.type,
  { codeActionProvider: { codeActionKinds: [CodeActionKind.QuickFix, CodeActionKind.RefactorExtract, fixAllKind] } },
  (params, session): CodeAction[] => {
    // Excluded files must not be changed by fixes on save.
    const files = session.analyzedFiles(params.textDocument.uri).filter(({ clusterFile }) => !clusterFile.isExcluded);
    const [found] = files;
    if (found === undefined) return [];
    const all = sortDiagnostics(files.flatMap(({ analysis }) => analysis.diagnostics));
    const { start, end } = spanOf(found.source, params.range);
    const ofFile = all.filter(({ span }) => inClusterFile(span).source.uri === found.source.uri);
    const here = ofFile.filter(({ span }) => inClusterFile(span).start <= end && start <= inClusterFile(span).end);
    // An invalid mesosc.json may be meant to exclude this file.
    const hasValidSettings = files.every(({ analysis }) => analysis.settings.diagnostics.length === 0);
    // Editors also request actions after each cursor movement, which must stay cheap.
    const isDeliberate = start < end || params.context.triggerKind === CodeActionTriggerKind.Invoked;
    const extracts = isDeliberate && isRequested(params, CodeActionKind.RefactorExtract);
    return [
      ...(isRequested(params, CodeActionKind.QuickFix) ? quickFixes(here, ofFile, found, session) : []),
      ...(extracts ? extractActions({ source: found.source, start, end }, session) : []),
      ...(hasValidSettings && isRequested(params, fixAllKind) ? fixAllActions(all, found, session) : []),
    ];
  },
);

/** Kinds are hierarchical: `source` includes `source.fixAll`. */
function isRequested({ context: { only } }: CodeActionParams, kind: string): boolean {
  return only === undefined || only.some((asked) => kind === asked || kind.startsWith(`${asked}.`));
}

function quickFixes(
  here: readonly Diagnostic[],
  all: readonly Diagnostic[],
  file: AnalyzedFile,
  session: Session,
): readonly CodeAction[] {
  const actions = (fixed: readonly Diagnostic[], fix: Fix | undefined, isPreferred = false): CodeAction[] => {
    if (fix === undefined) return [];
    const diagnostics = [...new Set(fixed)].map((each) => editorDiagnostic(atJsonCall(each), session));
    const edit = workspaceEdit(fix.edits, session);
    const preference = isPreferred && session.client.preferredFixes ? { isPreferred } : {};
    return [{ title: fix.title, kind: CodeActionKind.QuickFix, diagnostics, ...preference, edit }];
  };
  const files = session.analyzedFiles(file.source.uri);
  const candidates = here.flatMap((diagnostic) =>
    [diagnostic.fix, diagnostic.otherFix, ...editorFixes(diagnostic, files)]
      .filter((fix) => fix !== undefined)
      .map((fix) => ({ diagnostic, fix })),
  );
  // One edit can resolve several diagnostics, as an upgrade does for an outdated and vulnerable version.
  const fixes = [...groupBy(candidates, ({ fix }) => JSON.stringify(workspaceEdit(fix.edits, session))).values()]
    .slice(0, maxVerifications)
    .filter(([{ diagnostic, fix }]) => verifyInClusters(fix, files, diagnostic))
    .flatMap((same) =>
      actions(
        same.map(({ diagnostic }) => diagnostic),
        same[0].fix,
        same[0].fix.safe,
      ),
    );
  const suppressions = here.flatMap((each) => actions([each], allowFix(each)));
  const explained = session.client.opens === "nothing" ? [] : groupBy(here, ({ code }) => code.code);
  const pages = [...explained].map(([code, same]): CodeAction => ({
    title: `Explain ${code}`,
    kind: CodeActionKind.QuickFix,
    diagnostics: same.map((each) => editorDiagnostic(atJsonCall(each), session)),
    command: { title: `Explain ${code}`, command: commandNames.explain, arguments: [code] },
  }));
  return [...fixes, ...ofKind(here, all, file, session), ...suppressions, ...pages];
}

function extractActions(selection: Span, session: Session): readonly CodeAction[] {
  const files = session.analyzedFiles(selection.source.uri);
  const fix = extractVariable(selection, files);
  if (fix === undefined || !verifyInClusters(fix, files)) return [];
  return [{ title: fix.title, kind: CodeActionKind.RefactorExtract, edit: workspaceEdit(fix.edits, session) }];
}

/** Verifies a fix in every cluster that includes the file, whether or not that cluster has the diagnostic. */
function verifyInClusters(fix: Fix, files: readonly AnalyzedFile[], diagnostic?: Diagnostic): boolean {
  const isSame = ({ code, span }: Diagnostic): boolean =>
    code.code === diagnostic?.code.code &&
    span.start === diagnostic.span.start &&
    span.source.uri === diagnostic.span.source.uri;
  return files.every(({ analysis }) => verifyFix(analysis, analysis.diagnostics.find(isSame), fix));
}

/** The diagnostics that a missing setting can cause. */
const incompleteCodes = ["option-required", "backup-invalid", "authentication-invalid", "installation-invalid"];

/** The fixes that only editors offer, because the user has to choose one or review its values. */
function editorFixes(diagnostic: Diagnostic, files: readonly AnalyzedFile[]): readonly (Fix | undefined)[] {
  const own = files.find(({ analysis }) => analysis.diagnostics.includes(diagnostic));
  if (own === undefined) return [];
  const { analysis, file } = own;
  const declaration = lastBefore(inClusterFile(diagnostic.span).start, file.declarations);
  const role = incompleteCodes.includes(diagnostic.code.code) ? roleOf(analysis, declaration) : undefined;
  const missing = role === undefined ? [] : proposeSettings(role);
  const required =
    diagnostic.fix !== undefined && missing.length === 1 ? undefined : fixFor(missing, analysis, declaration);
  const keys = formatList(missing.map(({ key }) => `\`${key}\``));
  const remedies = remediesOf(helpOf(diagnostic));
  // If there is only one remedy, the check's own fix is that remedy.
  const alternatives = diagnostic.fix !== undefined && remedies.length === 1 ? [] : remedies;
  const settings = [
    required && { ...required, title: `Add required ${missing.length === 1 ? "setting" : "settings"} ${keys}` },
    ...alternatives.map((remedy) => fixFor(remedy, analysis, declaration)),
  ];
  // The other fixes edit the text at the diagnostic, and a JSON file is usually generated.
  if (diagnostic.span.source.readBy !== undefined) return settings;
  return [
    ...settings,
    removalFix(diagnostic, file),
    removeUnused(diagnostic, files),
    declareVariable(diagnostic, own),
    ...declareMissing(diagnostic, own, files.length > 1),
    useSecret(diagnostic, files),
  ];
}

/** Combines the safe fixes of the diagnostics with the same code, if there are several. */
function ofKind(
  here: readonly Diagnostic[],
  ofFile: readonly Diagnostic[],
  file: AnalyzedFile,
  session: Session,
): readonly CodeAction[] {
  const codes = new Set(here.filter(hasSafeFix).map(({ code }) => code.code));
  return [...codes].flatMap((code) => {
    const isSame = (diagnostic: Diagnostic): boolean => diagnostic.code.code === code;
    const edits = ofFile.filter(hasSafeFix).filter(isSame).length < 2 ? [] : safeEdits(file, session, isSame);
    if (edits.length === 0) return [];
    const edit = workspaceEdit(edits, session);
    return [{ title: `Fix all ${code} problems in this file`, kind: CodeActionKind.QuickFix, edit }];
  });
}

function fixAllActions(all: readonly Diagnostic[], file: AnalyzedFile, session: Session): readonly CodeAction[] {
  const edits = all.some(hasSafeFix) ? safeEdits(file, session, () => true) : [];
  if (edits.length === 0) return [];
  return [{ title: "Fix all auto-fixable problems", kind: fixAllKind, edit: workspaceEdit(edits, session) }];
}

function hasSafeFix({ fix }: Diagnostic): boolean {
  return fix?.safe === true;
}

/** The edits that `mesosc check --fix` would make to one file. */
function safeEdits(
  { source }: AnalyzedFile,
  session: Session,
  isWanted: (diagnostic: Diagnostic) => boolean,
): readonly Edit[] {
  const own = session.identityOf(source.uri);
  const all = session.project.clusterFilesWith(own);
  const checked = all.filter(({ isExcluded }) => !isExcluded);
  // As in `check --fix`, a fix must not depend on `mesosc.definitions`.
  const overridden = checked.filter(({ host }) => host.definitions.size > 0);
  const { texts } = fixAll({
    clusters: checked.map((each) => ({ ...each, host: { ...each.host, definitions: new Map() } })),
    others: [...overridden, ...all.filter(({ isExcluded }) => isExcluded)],
    accepts: (identity, diagnostic) => identity === own && isWanted(diagnostic),
  });
  return changedLines(source, texts.get(own) ?? source.text);
}

/** One edit for each changed line, so that the editor keeps the cursor and the marks in the other lines. */
function changedLines(source: Source, text: string): readonly Edit[] {
  const [before, after] = [source.text.split(/(\r?\n)/), text.split(/(\r?\n)/)];
  if (before.length !== after.length) return [{ span: { source, start: 0, end: source.text.length }, text }];
  let end = 0;
  return before.flatMap((line, index) => {
    end += line.length;
    return line === after[index] ? [] : { span: { source, start: end - line.length, end }, text: after[index] ?? "" };
  });
}
