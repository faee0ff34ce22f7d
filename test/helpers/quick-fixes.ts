// Requests the quick fixes of a diagnostic from the language server, and applies them.
import type { CodeAction, TextDocumentEdit, TextEdit } from "vscode-languageserver";
import type { Diagnostic } from "../../src/compiler/diagnostics/code.ts";
import { applyEdits } from "../../src/compiler/diagnostics/fixes.ts";
import { editorDiagnostic } from "../../src/surfaces/lsp/diagnostics.ts";
import { spanOf } from "../../src/surfaces/lsp/positions.ts";
import { codeAction } from "../../src/surfaces/lsp/requests/code-action.ts";
import type { Session } from "../../src/surfaces/lsp/session.ts";

/** The actions that edit a file, without those that only allow the diagnostic. */
export async function quickFixesOf(diagnostic: Diagnostic, session: Session): Promise<readonly CodeAction[]> {
  const { uri, range } = session.location(diagnostic.span);
  const params = { textDocument: { uri }, range, context: { diagnostics: [], only: ["quickfix"] } };
  const { code } = editorDiagnostic(diagnostic, session);
  const actions = (await codeAction.answer(params, session)) as CodeAction[];
  return actions.filter(
    ({ title, edit, diagnostics }) =>
      edit !== undefined && !title.startsWith("Allow ") && diagnostics?.some((each) => each.code === code),
  );
}

/** The text of the document `uri` after an action. */
export function applyAction({ edit }: CodeAction, uri: string, text: string): string {
  const source = { uri, name: uri, text };
  const changes = (edit?.documentChanges ?? []) as TextDocumentEdit[];
  const edits = changes
    .filter(({ textDocument }) => textDocument.uri === uri)
    .flatMap((each) => each.edits as TextEdit[]);
  return applyEdits(
    source,
    edits.map(({ range, newText }) => ({ span: spanOf(source, range), text: newText })),
  );
}
