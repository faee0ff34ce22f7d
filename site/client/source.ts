// The source panel: an editor for each file, with its diagnostics below.
import type { LSPClient } from "@codemirror/lsp-client";
import type { EditorView } from "@codemirror/view";
import type * as lsp from "vscode-languageserver-protocol";
import { annotate } from "./annotations.ts";
import { button, paragraph, part, withCode } from "./dom.ts";
import { startWorker } from "./downloads.ts";
import { createEditor, showDiagnostics, type Problem } from "./editor.ts";
import { isDaemonFile } from "./file-name.ts";
import { connect, type Published } from "./language-client.ts";
import { showOutline } from "./outline.ts";

export interface Source {
  /** The client of the worker that handles a file with this name. */
  readonly clientFor: (name: string) => LSPClient;
  /**
   * Replaces all files. `folder` must be new, so that the server treats them as different files.
   * `keepsHistory` keeps each editor's selection and undo history. The files must then start with the current texts, in order.
   */
  load(folder: string, files: Readonly<Record<string, string>>, options?: { readonly keepsHistory: boolean }): void;
  /** Shows the editor of a file, and gives it the focus. */
  focus(name: string): void;
  /** The current contents, by path. */
  files(): Readonly<Record<string, string>>;
  readonly view: () => EditorView | undefined;
}

interface OpenFile {
  readonly name: string;
  readonly uri: string;
  readonly place: HTMLElement;
  readonly view: EditorView;
  readonly tab: HTMLButtonElement;
  problems: readonly Problem[];
}

const fileChanged: typeof lsp.FileChangeType.Changed = 2;

export function createSource(element: HTMLElement, worker: Worker, changed: () => void): Source {
  const [tabs, editors, list] = [
    part(element, "[data-tabs]"),
    part(element, "[data-editor]"),
    part(element, ".problems"),
  ];
  const outline = element.querySelector<HTMLSelectElement>("[data-outline]");
  let files: readonly OpenFile[] = [];
  let current: OpenFile | undefined;

  const published: Published = (uri, diagnostics) => {
    const file = files.find((each) => each.uri === uri);
    if (file === undefined) return;
    void showDiagnostics(file.view, diagnostics).then((problems) => {
      file.problems = problems;
      file.tab.textContent = problems.length === 0 ? file.name : `${file.name} (${problems.length})`;
      if (file === current) listProblems(file);
    });
  };
  const client = connect(worker, published);
  let daemonClient: LSPClient | undefined;

  function clientFor(name: string): LSPClient {
    if (!isDaemonFile(name)) return client;
    daemonClient ??= connect(startWorker("daemon-worker"), published);
    return daemonClient;
  }

  // For definitions and references in another file.
  client.workspace.displayFile = (uri) => {
    const file = files.find((each) => each.uri === uri);
    if (file !== undefined) show(file);
    return Promise.resolve(file?.view ?? null);
  };

  function show(file: OpenFile): void {
    current = file;
    for (const each of files) {
      each.place.hidden = each !== file;
      each.tab.ariaPressed = String(each === file);
    }
    listProblems(file);
    void annotate(file.view);
    describe(file.view);
  }

  function describe(view: EditorView): void {
    if (outline !== null && view === current?.view) void showOutline(outline, view);
  }

  function listProblems({ problems, view }: OpenFile): void {
    const items = problems.map(({ code, severity, message, line, from, to, actions = [] }) => {
      const [item, about] = [document.createElement("li"), document.createElement("a")];
      item.className = severity;
      about.href = `${document.body.dataset["root"] ?? ""}diagnostics/${code}.html`;
      about.textContent = code;
      const [first = "", ...more] = message.split("\n");
      const jump = button(`Go to line ${line}`, () => {
        view.dispatch({ selection: { anchor: from }, scrollIntoView: true });
        view.focus();
      });
      const fixes = actions.map(({ name, apply }) => button(name, () => apply(view, from, to)));
      item.append(
        paragraph(...withCode(first), " ", about),
        paragraph(...withCode(more.join("\n"))),
        paragraph(jump, ...fixes),
      );
      return item;
    });
    list.replaceChildren(...items);
  }

  const texts = (): Readonly<Record<string, string>> =>
    Object.fromEntries(files.map(({ name, view }) => [name, view.state.doc.toString()]));

  /** The server reads a file such as hosts.json from its disk, so an edit is saved there, and reported as a file watcher would. */
  async function save(folder: string, uri: string): Promise<void> {
    // Another example may have been loaded since the edit.
    if (!files.some((file) => file.uri === uri)) return;
    await client.request("playground/open", { folder, files: texts() });
    client.notification<lsp.DidChangeWatchedFilesParams>("workspace/didChangeWatchedFiles", {
      changes: [{ uri, type: fileChanged }],
    });
  }

  function openFile(folder: string, name: string, text: string, previous: EditorView | undefined): OpenFile {
    const uri = `file:///${[folder, ...name.split("/")].map(encodeURIComponent).join("/")}`;
    const place = document.createElement("div");
    editors.append(place);
    const view = createEditor({
      client: clientFor(name),
      parent: place,
      name,
      uri,
      text,
      previous: previous?.state,
      changed() {
        if (!name.endsWith(".mesos")) void save(folder, uri);
        describe(view);
        changed();
      },
    });
    const file: OpenFile = { name, uri, place, view, problems: [], tab: button(name, () => show(file)) };
    return file;
  }

  return {
    clientFor,
    load(folder, contents, options) {
      const earlier = options?.keepsHistory === true ? files : [];
      const hadFocus = current?.view.hasFocus === true;
      for (const { view } of files) view.destroy();
      editors.replaceChildren();
      files = Object.entries(contents).map(([name, text], index) => openFile(folder, name, text, earlier[index]?.view));
      // A link has the names of the files too, so any other name than the default is shown.
      const hasTabs = files.some(({ name }) => name !== "cluster.mesos");
      tabs.replaceChildren(...(hasTabs ? files.map(({ tab }) => tab) : []));
      if (files[0] !== undefined) show(files[0]);
      if (hadFocus) current?.view.focus();
    },
    focus(name) {
      const file = files.find((each) => each.name === name);
      if (file === undefined) return;
      show(file);
      file.view.focus();
    },
    files: texts,
    view: () => current?.view,
  };
}
