// The playground: an editor next to the cluster's diagram, generated files and plan.
import { formatDocument } from "@codemirror/lsp-client";
import { EditorView } from "@codemirror/view";
import { Marked } from "marked";
import type { Theme } from "../../src/surfaces/graph/style.ts";
import type { Result, Requests } from "./compile.ts";
import { part } from "./dom.ts";
import { droppedFiles, pickedFiles, type ReadFile } from "./dropped-files.ts";
import { escape } from "./escape.ts";
import { isDaemonFile, nameFor } from "./file-name.ts";
import type { ImportResult } from "./import.ts";
import { createSource } from "./source.ts";
import { decodeState, encodeFiles, type State } from "./state.ts";
import { filesView } from "./view.ts";

/** The plan contains values from the cluster file, which may come from an untrusted link. */
const marked = new Marked({
  renderer: { html: ({ text }) => escape(text), link: ({ text }) => escape(text), image: ({ text }) => escape(text) },
});

export async function startPlayground(element: HTMLElement, worker: Worker): Promise<void> {
  const isPage = element.dataset["playground"] === "page";
  const [picture, files] = [part(element, "[data-picture]"), part(element, "[data-files]")];
  const [status, plan] = [part(element, "output"), element.querySelector<HTMLElement>("[data-plan]")];
  const source = createSource(element, worker, () => void update());
  const request = <Name extends keyof Requests>(name: Name, params: Parameters<Requests[Name]>[0], file = "") =>
    source.clientFor(file).request<unknown, Awaited<ReturnType<Requests[Name]>>>(`playground/${name}`, params);

  let loads = 0;
  let latest: State | undefined;
  /** The first version of the files, which the plan starts from. */
  let before: State["files"] | undefined;
  let result: Result | undefined;
  let path: string | undefined;
  /** The cluster file for the zoo.cfg or Compose file in the editor. */
  let imported: State | null = null;

  async function load(state: State): Promise<void> {
    const folder = String(++loads);
    const [main = ""] = Object.keys(state.files);
    before = state.before === undefined ? state.files : { ...state.files, [main]: state.before };
    // The editor is replaced at once, so that no keystroke goes to the previous one while a worker loads.
    const opened = request("open", { folder, files: state.files }, main);
    source.load(folder, state.files);
    await opened;
    await update();
  }

  async function update(): Promise<void> {
    const [name = "", text = ""] = Object.entries(source.files())[0] ?? [];
    const recognized = nameFor(text, name);
    if (recognized !== name) return reopenAs(recognized, text);
    void updateLink();
    element.classList.toggle("importing", isDaemonFile(name));
    return isDaemonFile(name) ? showImport(name) : showCluster();
  }

  async function reopenAs(name: string, text: string): Promise<void> {
    const anchor = source.view()?.state.selection.main.head ?? 0;
    const loaded = load({ files: { [name]: text } });
    source.view()?.dispatch({ selection: { anchor: Math.min(anchor, text.length) } });
    source.view()?.focus();
    await loaded;
  }

  /** The link has the current text of the editors, and nothing else. It doesn't wait for the compiler, so it is never outdated. */
  async function updateLink(): Promise<void> {
    const texts = source.files();
    const link = await encodeFiles(texts);
    if (JSON.stringify(texts) !== JSON.stringify(source.files())) return updateLink();
    if (isPage) history.replaceState(null, "", `#${link}`);
    for (const anchor of document.querySelectorAll<HTMLAnchorElement>("a[data-link]")) anchor.hash = link;
  }

  async function showImport(name: string): Promise<void> {
    const state = { files: source.files() };
    latest = state;
    const found = await request("import", state, name);
    if (state !== latest) return;
    imported = found;
    const text =
      found?.files["cluster.mesos"] ?? `${name} has no configuration of ZooKeeper or Mesos that can be imported.`;
    part(element, "[data-imported] code").innerHTML = escape(text).replaceAll(
      /^ *#.*/gm,
      '<span class="tok-comment">$&</span>',
    );
    part(element, "[data-imported] p").hidden = found === null;
    element.dataset["ready"] = "";
  }

  part(element, "[data-imported] button").addEventListener("click", () => {
    if (imported !== null) void load(imported);
  });

  async function showCluster(): Promise<void> {
    const state = { files: source.files() };
    latest = state;
    const theme = document.documentElement.dataset["theme"] as Theme | undefined;
    const shown = await request("compile", { ...state, before, node: result?.node, theme });
    if (state !== latest) return;
    before = shown.result?.before ?? before;
    if (shown.picture !== undefined) picture.innerHTML = shown.picture;
    element.classList.toggle("stale", shown.result === undefined);
    element.dataset["ready"] = "";
    if (shown.result === undefined) return;
    result = shown.result;
    files.innerHTML = filesView(result, path);
    showOpenFile();
    if (plan !== null) plan.innerHTML = marked.parse(result.plan, { async: false });
  }

  /** Scrolls the list of files, but not the page. */
  function showOpenFile(): void {
    const item = files.querySelector<HTMLElement>("[aria-current]");
    const list = item?.closest("ul");
    if (item && list) list.scrollTop = item.offsetTop - list.offsetTop - 2 * item.offsetHeight;
  }

  files.addEventListener("click", ({ target }) => {
    const chosen = (target as HTMLElement).dataset["path"];
    if (chosen === undefined || result === undefined) return;
    path = chosen;
    const { scrollTop = 0 } = files.querySelector("ul") ?? {};
    files.innerHTML = filesView(result, path);
    files.querySelector("ul")?.scrollTo({ top: scrollTop });
    files.querySelector<HTMLElement>("[aria-current]")?.focus({ preventScroll: true });
  });
  files.addEventListener("change", ({ target }) => {
    if (result === undefined || !(target instanceof HTMLSelectElement)) return;
    result = { ...result, node: target.value };
    void update().then(() => files.querySelector("select")?.focus());
  });
  document.addEventListener("themechange", () => void update());

  async function importFiles(found: readonly ReadFile[]): Promise<void> {
    const importer = new Worker(`${document.body.dataset["root"] ?? ""}assets/import.js`, { type: "module" });
    const { state, message } = await new Promise<ImportResult>((resolve) => {
      importer.onmessage = ({ data }: MessageEvent<ImportResult>) => {
        resolve(data);
      };
      importer.postMessage(found);
    });
    importer.terminate();
    status.textContent = message;
    if (state !== undefined) await load(state);
  }

  function startBar(): void {
    const examples = part(element, "[data-examples]") as HTMLSelectElement;
    const picker = part(element, "input[type=file]") as HTMLInputElement;
    examples.addEventListener("change", () => (location.hash = examples.value));
    part(element, "[data-format]").addEventListener("click", () => {
      const view = source.view();
      if (view !== undefined) formatDocument(view);
    });
    part(element, "[data-share]").addEventListener("click", () => {
      void updateLink()
        .then(() => navigator.clipboard.writeText(location.href))
        .then(
          () => (status.textContent = "Copied. The link contains your files, and they are not sent to a server."),
          () => (status.textContent = "Copy the URL of this page. It contains your files."),
        );
    });
    part(element, "[data-import]").addEventListener("click", () => {
      picker.click();
    });
    picker.addEventListener("change", () => void pickedFiles(picker.files).then(importFiles));
    element.addEventListener("dragover", (event) => {
      event.preventDefault();
    });
    element.addEventListener("drop", (event) => {
      event.preventDefault();
      void droppedFiles(event.dataTransfer).then(importFiles);
    });
    addEventListener("hashchange", () => {
      void decodeState(location.hash.slice(1)).then((state) => {
        status.textContent = "";
        return state && load(state);
      });
    });
  }

  /** A button replaces the text with a version that has a mistake. Pressing it again restores the example. */
  function offerMistakes(): void {
    const buttons = [...element.querySelectorAll<HTMLButtonElement>("[data-mistake]")];
    const example = source.view()?.state.doc.toString() ?? "";
    for (const button of buttons) {
      button.disabled = false;
      button.addEventListener("click", () => {
        const isUndo = button.ariaPressed === "true";
        for (const each of buttons) each.ariaPressed = String(each === button && !isUndo);
        const view = source.view();
        const anchor = isUndo ? 0 : Number(button.dataset["position"]);
        view?.dispatch({
          changes: { from: 0, to: view.state.doc.length, insert: isUndo ? example : (button.dataset["mistake"] ?? "") },
          selection: { anchor },
          effects: EditorView.scrollIntoView(anchor, { yMargin: 50 }),
        });
      });
    }
  }

  if (isPage) startBar();
  const linked = isPage ? await decodeState(location.hash.slice(1)) : undefined;
  await load(linked ?? (JSON.parse(element.dataset["state"] ?? "") as State));
  offerMistakes();
}
