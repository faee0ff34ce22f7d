// Answers the editor for a daemon's own files: diagnostics, quick fixes, hover and completion.
//
// Suppose that the user opens zk1/zoo.cfg:
//
//     router.ts           finds that it isn't a cluster file, and loads this file
//     siblings.ts         finds the other servers' files, such as zk2/zoo.cfg
//     check-document.ts   checks them together, as `mesosc check` would, with the unsaved text of open documents
//     properties.ts       answers hover and completion, with the text from option-card.ts
//
// For a Compose file or a Kubernetes manifest, container-files.ts decides whether it concerns a daemon, and its whole directory
// is checked.
import {
  CodeActionKind,
  CodeActionRequest,
  CompletionRequest,
  CompletionResolveRequest,
  HoverRequest,
  type CodeAction,
  type CodeActionParams,
  type CompletionItem,
  type Hover,
  type TextDocumentPositionParams,
} from "vscode-languageserver";
import { sortDiagnostics } from "../../../compiler/diagnostics/sort.ts";
import { maxVerifications } from "../../../compiler/workspace/verify-fixes.ts";
import { firstOfEach, groupBy } from "../../../support/group-by.ts";
import { completionItem, inOrder } from "../completion-items.ts";
import { editorDiagnostic } from "../diagnostics.ts";
import { spanOf } from "../positions.ts";
import { workspaceEdit } from "../session.ts";
import { createChecker, type CheckedDocument } from "./check-document.ts";
import { completeProperty, documentOption, hoverProperty } from "./properties.ts";
import type { DaemonFiles, DaemonFilesContext } from "./router.ts";
import { allowFix } from "../../../readers/import/allow-fix.ts";

export function createDaemonFiles(context: DaemonFilesContext): DaemonFiles {
  let check = createChecker(context);
  let diagnostics: ReturnType<DaemonFiles["diagnostics"]> | undefined;
  const checkAll = (): readonly CheckedDocument[] => context.session.documents.all().map(check);
  return {
    diagnostics: () => (diagnostics ??= diagnosticsOf(checkAll())),
    paths: () => checkAll().flatMap(({ paths }) => paths),
    answer(method, params, document) {
      const own = check(document);
      if (method !== CodeActionRequest.method) return handlers.get(method)?.(params, own);
      // A `myid` or a `.env` is checked with another document, whose result has the fixes.
      const actions = checkAll().flatMap((each) => quickFixes(params, { ...each, source: own.source }));
      return firstOfEach(actions, JSON.stringify);
    },
    refresh() {
      check = createChecker(context);
      diagnostics = undefined;
    },
  };
}

/** A diagnostic that several open files of an ensemble share is listed once. */
function diagnosticsOf(documents: readonly CheckedDocument[]): ReturnType<DaemonFiles["diagnostics"]> {
  const all = documents.flatMap(({ diagnostics, session }) =>
    sortDiagnostics(diagnostics).map((each) => ({
      uri: session.location(each.span).uri,
      diagnostic: editorDiagnostic(each, session),
    })),
  );
  const byFile = groupBy(firstOfEach(all, JSON.stringify), ({ uri }) => uri);
  return new Map([...byFile].map(([uri, own]) => [uri, own.map(({ diagnostic }) => diagnostic)]));
}

const handlers = new Map<string, (params: never, document: CheckedDocument) => unknown>([
  [HoverRequest.method, hover],
  [CompletionRequest.method, complete],
  [CompletionResolveRequest.method, resolveItem],
]);

function hover({ position }: TextDocumentPositionParams, { target, session, ...file }: CheckedDocument): Hover | null {
  const found = target && hoverProperty({ ...file, target }, position);
  return found === undefined
    ? null
    : { contents: session.markup(found.text, "hover"), range: session.range(found.span) };
}

function complete(
  { position }: TextDocumentPositionParams,
  { target, session, ...file }: CheckedDocument,
): readonly CompletionItem[] {
  const found = target && completeProperty({ ...file, target }, position);
  if (found === undefined) return [];
  const place = { range: session.range(found.span), uri: file.source.uri };
  return inOrder(found.suggestions).map((suggestion, index) => completionItem(suggestion, index, place, session));
}

function resolveItem(item: CompletionItem, { target, session, ...file }: CheckedDocument): CompletionItem {
  const text = target && documentOption({ ...file, target }, item.label);
  return text === undefined ? item : { ...item, documentation: session.markup(text, "completion") };
}

function quickFixes(
  { range, context }: CodeActionParams,
  { source, diagnostics, session, verify }: CheckedDocument,
): readonly CodeAction[] {
  if (context.only?.includes(CodeActionKind.QuickFix) === false) return [];
  const { start, end } = spanOf(source, range);
  const here = sortDiagnostics(diagnostics).filter(
    ({ span }) => session.location(span).uri === source.uri && span.start <= end && start <= span.end,
  );
  let remaining = maxVerifications;
  return here.flatMap((each) =>
    [...[each.fix, each.otherFix].filter((fix) => fix && remaining-- > 0 && verify(each, fix)), allowFix(each)]
      .filter((fix) => fix !== undefined)
      .map(({ title, edits, safe }) => ({
        title,
        kind: CodeActionKind.QuickFix,
        diagnostics: [editorDiagnostic(each, session)],
        ...(safe === true && session.client.preferredFixes && { isPreferred: true }),
        edit: workspaceEdit(edits, session),
      })),
  );
}
