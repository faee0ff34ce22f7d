// An editor for one file: CodeMirror, connected to the language server.
import { historyField } from "@codemirror/commands";
import { jumpToDefinition, LSPPlugin, type LSPClient } from "@codemirror/lsp-client";
import { codeFolding, foldKeymap, syntaxHighlighting } from "@codemirror/language";
import { lintGutter, setDiagnostics, type Diagnostic } from "@codemirror/lint";
import { EditorState, type Line, type Transaction } from "@codemirror/state";
import { EditorView, keymap } from "@codemirror/view";
import { classHighlighter } from "@lezer/highlight";
import { basicSetup } from "codemirror";
import type * as lsp from "vscode-languageserver-protocol";
import { annotate, annotations } from "./annotations.ts";
import { paragraph, withCode } from "./dom.ts";
import { isDaemonFile } from "./file-name.ts";
import { mesos } from "./language.ts";
import { offsetOf, wholeText } from "./positions.ts";

/** A diagnostic with its quick fixes. */
export interface Problem extends Diagnostic {
  readonly code: string;
  readonly line: number;
}

export interface EditorOptions {
  readonly client: LSPClient;
  readonly parent: HTMLElement;
  readonly name: string;
  readonly uri: string;
  readonly text: string;
  /** An editor with the same text, whose selection and undo history are kept. */
  readonly previous: EditorState | undefined;
  readonly changed: () => void;
}

/** The debounce delay after a keystroke, in milliseconds. */
const pause = 60;

/** As in desktop editors: with Ctrl or Command, a click goes to the definition or to the included file. */
const followLinks = [
  EditorView.clickAddsSelectionRange.of(({ altKey }) => altKey),
  EditorView.domEventHandlers({
    click: ({ ctrlKey, metaKey }, view) => (ctrlKey || metaKey) && jumpToDefinition(view),
  }),
];

/**
 * When text is typed over several lines, Chrome joins the lines and turns the hints of the last one into text. CodeMirror
 * corrects that only if the keystroke takes less than 50 ms, so this makes the edit instead of the browser.
 */
const typeOverLines = EditorView.domEventHandlers({
  beforeinput({ inputType, data: text }, view) {
    const { state } = view;
    const { from, to } = state.selection.main;
    if (inputType !== "insertText" || text === null || to <= state.doc.lineAt(from).to) return false;
    const insert = (): Transaction =>
      state.update(state.replaceSelection(text), { userEvent: "input.type", scrollIntoView: true });
    // A handler puts a typed bracket or quote around the selection.
    const isHandled = state.facet(EditorView.inputHandler).some((handler) => handler(view, from, to, text, insert));
    if (!isHandled) view.dispatch(insert());
    return true;
  },
});

export function createEditor({ client, parent, name, uri, text, previous, changed }: EditorOptions): EditorView {
  let pending: ReturnType<typeof setTimeout> | undefined;
  const config = {
    doc: text,
    extensions: [
      basicSetup,
      syntaxHighlighting(classHighlighter),
      lintGutter(),
      typeOverLines,
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ "aria-label": name }),
      EditorView.updateListener.of(({ docChanged, view }) => {
        if (!docChanged) return;
        clearTimeout(pending);
        pending = setTimeout(() => {
          LSPPlugin.get(view)?.client.sync();
          void annotate(view);
          changed();
        }, pause);
      }),
      // A JSON file isn't a document of the language server, which reads it as a file on disk.
      name.endsWith(".mesos")
        ? [mesos, annotations, codeFolding(), keymap.of(foldKeymap), client.plugin(uri, "mesos"), followLinks]
        : [],
      isDaemonFile(name) ? client.plugin(uri, "plaintext") : [],
    ],
  };
  const fields = { history: historyField };
  const state = previous ? EditorState.fromJSON(previous.toJSON(fields), config, fields) : EditorState.create(config);
  return new EditorView({ parent, state });
}

/** Underlines the diagnostics of a file, and returns them with their fixes, errors first. */
export async function showDiagnostics(
  view: EditorView,
  diagnostics: readonly lsp.Diagnostic[],
): Promise<readonly Problem[]> {
  const fixes = await quickFixes(view);
  const mostSevereFirst = diagnostics.toSorted((left, right) => (left.severity ?? 1) - (right.severity ?? 1));
  const problems = mostSevereFirst.map((diagnostic): Problem => {
    const message = typeof diagnostic.message === "string" ? diagnostic.message : diagnostic.message.value;
    return {
      from: offsetOf(view.state.doc, diagnostic.range.start),
      to: offsetOf(view.state.doc, diagnostic.range.end),
      line: diagnostic.range.start.line + 1,
      code: String(diagnostic.code),
      severity: diagnostic.severity === 1 ? "error" : diagnostic.severity === 2 ? "warning" : "info",
      message,
      renderMessage: () => paragraph(...withCode(message)),
      actions: fixes
        .filter((fix) => isFixFor(fix, diagnostic))
        .map(({ title }) => ({ name: title.replaceAll("`", ""), apply: () => void applyFix(view, diagnostic, title) })),
    };
  });
  view.dispatch(setDiagnostics(view.state, problems));
  return problems;
}

async function quickFixes(view: EditorView): Promise<readonly lsp.CodeAction[]> {
  const plugin = LSPPlugin.get(view);
  if (plugin === null) return [];
  plugin.client.sync();
  const actions = await plugin.client.request<lsp.CodeActionParams, readonly lsp.CodeAction[] | null>(
    "textDocument/codeAction",
    {
      textDocument: { uri: plugin.uri },
      range: wholeText(view.state.doc),
      context: { diagnostics: [], only: ["quickfix"] },
    },
  );
  return (actions ?? []).filter(({ edit }) => edit?.changes !== undefined);
}

/** Requests the fix again, because its positions are only valid for one version of the files. */
async function applyFix(view: EditorView, diagnostic: lsp.Diagnostic, title: string): Promise<void> {
  const client = LSPPlugin.get(view)?.client;
  if (client === undefined) return;
  const versions = client.workspace.files.map((file) => ({ file, doc: file.getView()?.state.doc }));
  const fix = (await quickFixes(view)).find((each) => each.title === title && isFixFor(each, diagnostic));
  const isCurrent = versions.every(({ file, doc }) => file.getView()?.state.doc === doc);
  if (fix?.edit === undefined || !isCurrent) return;
  if (title === `Allow ${String(diagnostic.code)} here`) allow(view, diagnostic, fix.edit, client);
  else apply(fix.edit, client);
}

/** An allow comment has no effect until it has a reason. So this adds it only once, and puts the cursor where the reason goes. */
function allow(view: EditorView, { code, range }: lsp.Diagnostic, edit: lsp.WorkspaceEdit, client: LSPClient): void {
  const { doc } = view.state;
  const comment = `# mesosc: allow ${String(code)}`;
  const line = range.start.line + 1;
  let existing: Line | undefined;
  for (let above = line - 1; above >= 1 && /^\s*(?:#|$)/.test(doc.line(above).text); above--)
    if (doc.line(above).text.trim() === comment) existing = doc.line(above);
  if (existing === undefined) apply(edit, client);
  view.dispatch({ selection: { anchor: (existing ?? view.state.doc.line(line)).to }, scrollIntoView: true });
  view.focus();
}

/** Rejects with the server's message if the file has a syntax error. */
export async function format(view: EditorView): Promise<void> {
  const plugin = LSPPlugin.get(view);
  const { doc } = view.state;
  plugin?.client.sync();
  const edits = await plugin?.client.request<lsp.DocumentFormattingParams, lsp.TextEdit[] | null>(
    "textDocument/formatting",
    { textDocument: { uri: plugin.uri }, options: { tabSize: 2, insertSpaces: true } },
  );
  if (!plugin || !edits) throw new Error("cannot format the file: it isn't a cluster file");
  if (view.state.doc !== doc) throw new Error("cannot format the file: it was edited in the meantime");
  apply({ changes: { [plugin.uri]: edits } }, plugin.client);
}

/** A fix can change several files. */
function apply({ changes = {} }: lsp.WorkspaceEdit, { workspace }: LSPClient): void {
  for (const [uri, edits] of Object.entries(changes)) {
    const view = workspace.getFile(uri)?.getView();
    const changed = edits.map(({ range, newText }) => ({
      from: offsetOf(view?.state.doc, range.start),
      to: offsetOf(view?.state.doc, range.end),
      insert: newText,
    }));
    view?.dispatch({ changes: changed, userEvent: "input.fix" });
    view?.focus();
  }
}

function isFixFor({ diagnostics = [] }: lsp.CodeAction, { code, range }: lsp.Diagnostic): boolean {
  return diagnostics.some((each) => each.code === code && JSON.stringify(each.range) === JSON.stringify(range));
}
