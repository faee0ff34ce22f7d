// Keeps the text of a playground while its tab is open, across reloads and visits to other pages.
import { tryTo } from "../../src/support/try-to.ts";
import type { State } from "./state.ts";

export interface Draft extends State {
  /** The entry of the browser's history in which the text was edited. */
  readonly entry: string | undefined;
}

/** It survives a reload and changes to the link. Browsers from before 2026 may have none. */
function currentEntry(): string | undefined {
  return "navigation" in globalThis ? navigation.currentEntry?.key : undefined;
}

/** Whether the page's link was made from this draft. Such a link can lack the last keystrokes. */
export function isSourceOfLink(draft: Draft | undefined): boolean {
  return draft?.entry !== undefined && draft.entry === currentEntry();
}

/** Returns the draft of the previous visit. A browser can block its storage, or limit the size. */
export function keepDraft(files: () => State["files"]): Draft | undefined {
  const key = `draft:${location.pathname.replace(/index\.html$/, "")}`;
  const save = (): void => {
    const draft: Draft = { files: files(), entry: currentEntry() };
    if (Object.keys(draft.files).length > 0) tryTo(() => sessionStorage.setItem(key, JSON.stringify(draft)));
  };
  addEventListener("pagehide", save);
  // A phone discards a tab in the background without `pagehide`.
  document.addEventListener("visibilitychange", save);
  return tryTo(() => JSON.parse(sessionStorage.getItem(key) ?? "") as Draft);
}
