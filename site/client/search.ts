// Client-side search. The index is loaded on first use.
import MiniSearch from "minisearch";
import { resultsFor, searchOptions, type SearchResult } from "./search-index.ts";

const maxResults = 12;

export function startSearch(): void {
  const box = document.querySelector("search");
  const input = box?.querySelector("input");
  const list = box?.querySelector("ol");
  if (!box || !input || !list) return;
  const root = document.body.dataset["root"] ?? "";
  let index: Promise<MiniSearch | undefined> | undefined;

  /** After a failure, the next keystroke tries again. */
  async function load(): Promise<MiniSearch | undefined> {
    try {
      const response = await fetch(`${root}assets/search.json`);
      return MiniSearch.loadJSON(await response.text(), searchOptions);
    } catch {
      index = undefined;
      return undefined;
    }
  }

  async function search(text: string): Promise<void> {
    index ??= load();
    const loaded = await index;
    const found = loaded === undefined ? [] : resultsFor(loaded, text).slice(0, maxResults);
    if (input?.value !== text) return;
    const message = loaded ? "No results" : "The search index couldn't be downloaded. Check your connection.";
    list?.replaceChildren(...(found.length === 0 ? [messageItem(message)] : found.map(itemFor)));
    if (list) list.hidden = text.trim() === "";
  }

  /** Waits for the index, unless the user changes the text before it arrives. */
  async function openBestResult(text: string): Promise<void> {
    await search(text);
    if (input?.value === text) list?.querySelector("a")?.click();
  }

  function itemFor({ id, title, page }: SearchResult): HTMLElement {
    const [item, link, detail] = [
      document.createElement("li"),
      document.createElement("a"),
      document.createElement("small"),
    ];
    link.href = root + id;
    detail.textContent = page;
    link.append(title, detail);
    item.append(link);
    return item;
  }

  input.addEventListener("input", () => void search(input.value));
  input.addEventListener("focus", () => {
    index ??= load();
    list.hidden = input.value.trim() === "";
  });
  box.addEventListener("focusout", ({ relatedTarget }) => {
    if (!box.contains(relatedTarget as Node | null)) list.hidden = true;
  });
  box.addEventListener("keydown", (event) => {
    const links = [...list.querySelectorAll("a")];
    const at = links.indexOf(document.activeElement as HTMLAnchorElement);
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (event.key === "Enter" && at < 0) void openBestResult(input.value);
    if (event.key === "Escape") input.value = "";
    if (event.key === "Escape") list.hidden = true;
    if (step === undefined) return;
    event.preventDefault();
    (links[at + step] ?? input).focus();
  });
  document.addEventListener("keydown", (event) => {
    const isTyping =
      event.target instanceof HTMLElement &&
      event.target.closest("input, select, textarea, [contenteditable]") !== null;
    if (event.key !== "/" || isTyping || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    input.focus();
  });
}

function messageItem(message: string): HTMLElement {
  const item = document.createElement("li");
  item.textContent = message;
  return item;
}
