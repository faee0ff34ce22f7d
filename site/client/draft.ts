// Keeps the texts of a playground while its tab is open, across reloads and visits to other pages.
import { tryTo } from "../../src/support/try-to.ts";
import type { State } from "./state.ts";

export interface Draft extends State {
  /** The `currentEntry` in which the text was edited. */
  readonly entry: string;
}

const key = `draft:${location.pathname.replace(/index\.html$/, "")}`;
const keptKey = `kept:${key}`;

/** Identifies the entry of the browser's history. Unlike the link, its key can't change while a reload is under way. */
export function currentEntry(): string {
  return ("navigation" in globalThis ? navigation.currentEntry?.key : undefined) ?? location.hash;
}

/** A browser can block its storage, or limit the size. There is then no draft, because an outdated one would override the link. */
export function saveDraft(files: State["files"]): void {
  const draft: Draft = { files, entry: currentEntry() };
  tryTo(() => {
    sessionStorage.removeItem(key);
    sessionStorage.setItem(key, JSON.stringify(draft));
  });
}

export function readDraft(): Draft | undefined {
  return tryTo(() => JSON.parse(sessionStorage.getItem(key) ?? "") as Draft);
}

/** Saves the user's texts that other files have replaced. If the storage is full, those that were saved before remain. */
export function saveKept(states: readonly State[]): void {
  tryTo(() => sessionStorage.setItem(keptKey, JSON.stringify(states)));
}

export function readKept(): readonly State[] {
  return tryTo(() => JSON.parse(sessionStorage.getItem(keptKey) ?? "") as readonly State[]) ?? [];
}
