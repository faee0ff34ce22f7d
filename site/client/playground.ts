// The playground: an editor next to the cluster's diagram, generated files and plan.
import { Marked } from "marked";
import { capitalize } from "../../src/compiler/diagnostics/wording.ts";
import type { Theme } from "../../src/surfaces/graph/style.ts";
import type { Result, Requests } from "./compile.ts";
import { paragraph, part } from "./dom.ts";
import { startWorker } from "./downloads.ts";
import { currentEntry, readDraft, saveDraft } from "./draft.ts";
import { droppedFiles, pickedFiles, type ReadFile } from "./dropped-files.ts";
import { format } from "./editor.ts";
import { escape } from "./escape.ts";
import { startExamples } from "./examples.ts";
import { isDaemonFile, nameFor, problemWithName } from "./file-name.ts";
import type { ImportResult } from "./import.ts";
import { offerMistakes } from "./mistakes.ts";
import { createSource } from "./source.ts";
import { decodeState, encodeFiles, type State } from "./state.ts";
import { filesView } from "./view.ts";

/** The plan contains values from the cluster file, which may come from an untrusted link. */
const marked = new Marked({
  renderer: { html: ({ text }) => escape(text), link: ({ text }) => escape(text), image: ({ text }) => escape(text) },
});

const damagedLink = "This link is damaged, so its files can't be opened. Check that you copied all of it.";

export async function startPlayground(element: HTMLElement, worker: Worker): Promise<void> {
  const isPage = element.dataset["playground"] === "page";
  const [picture, files] = [part(element, "[data-picture]"), part(element, "[data-files]")];
  const [status, plan] = [part(element, "output"), element.querySelector<HTMLElement>("[data-plan]")];
  const source = createSource(element, worker, () => void update());
  const request = <Name extends keyof Requests>(name: Name, params: Parameters<Requests[Name]>[0], file = "") =>
    source.clientFor(file).request<unknown, Awaited<ReturnType<Requests[Name]>>>(`playground/${name}`, params);
  const menu = element.querySelector<HTMLSelectElement>("[data-examples]");
  const examples = menu && (await startExamples(menu, (state) => void replace(state)));
  const updateMistakes = offerMistakes(element, source.view);

  let loads = 0;
  let latest: State | undefined;
  /** The deployed files, if the example is about a change. */
  let before: State["files"] | undefined;
  let result: Result | undefined;
  let node: string | undefined;
  let path: string | undefined;
  /** The cluster file for the zoo.cfg or Compose file in the editor. */
  let imported: State | null = null;

  function load(state: State, options?: { readonly keepsHistory: boolean }): Promise<void> {
    const folder = String(++loads);
    const [main = ""] = Object.keys(state.files);
    before = state.before === undefined ? undefined : { ...state.files, [main]: state.before };
    // The editor is replaced at once, so that no keystroke goes to the previous one while a worker loads.
    void request("open", { folder, files: state.files, before }, main);
    source.load(folder, state.files, options);
    return update();
  }

  /** Opens other files. The text that they replace stays in the menu. */
  function open(state: State, message = "", replaced = source.files()): Promise<void> {
    const label = JSON.stringify(replaced) === JSON.stringify(state.files) ? undefined : examples?.keep(replaced);
    const notice = label === undefined ? "" : `To get your previous text back, choose "${label}" in the Example menu.`;
    status.textContent = `${message.trim()}\n${notice}`.trim();
    clearOutput();
    return load(state);
  }

  /** The browser's Back button returns to the replaced text, too. */
  async function replace(state: State, message = ""): Promise<void> {
    // Back only has an effect if the two entries differ, so the new one has its link from the start.
    const link = await encodeFiles(state.files);
    await updateLink();
    history.pushState(null, "", isPage ? `#${link}` : location.href);
    await open(state, message);
  }

  /** The panels never show the output of a different text than the editor's. */
  function clearOutput(reason = ""): void {
    result = undefined;
    imported = null;
    picture.replaceChildren();
    part(element, "[data-imported] code").replaceChildren();
    part(element, "[data-imported] p").hidden = true;
    for (const panel of [files, plan])
      panel?.replaceChildren(Object.assign(paragraph(reason), { className: "no-output" }));
  }

  async function update(): Promise<void> {
    const texts = source.files();
    const [[name, text] = ["", ""], ...others] = Object.entries(texts);
    const recognized = nameFor(text, name);
    if (!Object.hasOwn(texts, recognized)) {
      clearOutput();
      return load({ files: Object.fromEntries([[recognized, text], ...others]) }, { keepsHistory: true });
    }
    void updateLink();
    examples?.select(texts);
    updateMistakes();
    element.classList.toggle("importing", isDaemonFile(name));
    return isDaemonFile(name) ? showImport(name) : showCluster();
  }

  /** The link has the current text of the editors, and nothing else. It doesn't wait for the compiler, so it is never outdated. */
  async function updateLink(): Promise<void> {
    const texts = source.files();
    saveDraft(texts);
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
    if (imported !== null) void replace(imported);
  });

  async function showCluster(): Promise<void> {
    const state = { files: source.files() };
    latest = state;
    const theme = document.documentElement.dataset["theme"] as Theme | undefined;
    const shown = await request("compile", { ...state, before, node, theme });
    if (state !== latest) return;
    if (shown.result === undefined) clearOutput("Fix the errors in your files to see this output.");
    picture.innerHTML = shown.picture ?? "";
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
    if (!(target instanceof HTMLSelectElement)) return;
    node = target.value;
    void update().then(() => {
      // The update replaces the menu, which loses the focus. By then, the user may be typing elsewhere.
      if (document.activeElement === document.body) files.querySelector("select")?.focus();
    });
  });
  document.addEventListener("themechange", () => void update());

  async function importFiles(found: readonly ReadFile[]): Promise<void> {
    const importer = startWorker("import");
    const { state, message } = await new Promise<ImportResult>((resolve) => {
      importer.onmessage = ({ data }: MessageEvent<ImportResult>) => {
        resolve(data);
      };
      importer.postMessage(found);
    });
    importer.terminate();
    if (state === undefined) status.textContent = message;
    else await replace(state, message);
  }

  function addFile(): void {
    const name = prompt("Name of the new file, such as hosts.json or nodes.mesos:")?.trim() ?? "";
    if (name === "") return;
    const texts = source.files();
    const problem = problemWithName(name, Object.keys(texts));
    status.textContent = problem ?? "";
    if (problem !== undefined) return;
    void load({ files: { ...texts, [name]: "" } }, { keepsHistory: true });
    source.focus(name);
  }

  function startBar(): void {
    part(element, "[data-add]").addEventListener("click", addFile);
    const picker = part(element, "input[type=file]") as HTMLInputElement;
    part(element, "[data-format]").addEventListener("click", () => {
      const view = source.view();
      if (view === undefined) return;
      format(view).then(
        () => (status.textContent = ""),
        (error: unknown) => (status.textContent = `${capitalize((error as Error).message)}.`),
      );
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
      // Otherwise, choosing the same directory again isn't a change.
      picker.value = "";
      picker.click();
    });
    picker.addEventListener("change", () => void pickedFiles(picker.files).then(importFiles));
    element.addEventListener("dragover", (event) => {
      event.preventDefault();
    });
    const drop = (event: DragEvent): void => {
      if (event.dataTransfer?.types.includes("Files") !== true) return;
      event.preventDefault();
      void droppedFiles(event.dataTransfer).then(importFiles);
    };
    // Before the editor, which would insert a dropped file into its text.
    element.addEventListener("drop", drop, { capture: true });
    addEventListener("hashchange", ({ newURL }) => void followLink(new URL(newURL).hash));
  }

  /** A fragment without files leaves the editor as it is, and is replaced with the editor's link. */
  async function followLink(hash: string): Promise<void> {
    const state = await decodeState(hash.slice(1));
    if (state !== undefined) return open(state);
    status.textContent = isLink(hash) ? damagedLink : "";
    await updateLink();
  }

  if (isPage) startBar();
  const draft = readDraft();
  // The link of the draft's own history entry can lack the last keystrokes.
  const hasLink = isPage && isLink(location.hash) && currentEntry() !== draft?.entry;
  const linked = hasLink ? await decodeState(location.hash.slice(1)) : undefined;
  const message = hasLink && linked === undefined ? damagedLink : "";
  status.textContent = message;
  // The editors report an edit after a pause. A phone discards a tab in the background without `pagehide`.
  for (const event of ["pagehide", "visibilitychange"]) addEventListener(event, () => saveDraft(source.files()));
  const first = linked ?? draft;
  // The page is prerendered with the output of its example.
  if (first === undefined) return load(JSON.parse(element.dataset["state"] ?? "") as State);
  return open(first, message, draft?.files);
}

/** Excludes an anchor such as `#main`. */
function isLink(hash: string): boolean {
  return hash.length > 1 && document.getElementById(hash.slice(1)) === null;
}
