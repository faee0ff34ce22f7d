// Keeps the text of a playground while its tab is open, across reloads and visits to other pages.
import { tryTo } from "../../src/support/try-to.ts";
import type { State } from "./state.ts";

export interface Draft extends State {
  /** The URL's fragment when the page was left. It can lack the last keystrokes. */
  readonly hash: string;
}

/** Returns the draft of the previous visit. A browser can block its storage, or limit the size. */
export function keepDraft(files: () => State["files"]): Draft | undefined {
  const key = `draft:${location.pathname.replace(/index\.html$/, "")}`;
  const save = (): void => {
    const draft: Draft = { files: files(), hash: location.hash };
    if (Object.keys(draft.files).length > 0) tryTo(() => sessionStorage.setItem(key, JSON.stringify(draft)));
  };
  addEventListener("pagehide", save);
  // A phone discards a tab in the background without `pagehide`.
  document.addEventListener("visibilitychange", save);
  return tryTo(() => JSON.parse(sessionStorage.getItem(key) ?? "") as Draft);
}
