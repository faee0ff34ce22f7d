// The entry point for every page: theme switching, search, filters, copy buttons and the playground.
import { addCopyButtons } from "./copy.ts";
import { reportFailedDownload, startWorker } from "./downloads.ts";
import { filterOptions } from "./options.ts";
import { startSearch } from "./search.ts";

const root = document.documentElement;
document.querySelector("#theme")?.addEventListener("click", () => {
  const isDark =
    getComputedStyle(root).colorScheme === "dark" ||
    (root.dataset["theme"] === undefined && matchMedia("(prefers-color-scheme: dark)").matches);
  root.dataset["theme"] = isDark ? "light" : "dark";
  localStorage.setItem("theme", root.dataset["theme"]);
  document.dispatchEvent(new Event("themechange"));
});

// The navigation is collapsed only on narrow screens.
const wide = matchMedia("(min-width: 60rem)");
const navigation = document.querySelector<HTMLDetailsElement>(".side details");
const unfold = (): void => {
  if (navigation !== null) navigation.open = wide.matches;
};
wide.addEventListener("change", unfold);
unfold();

// Following the link would replace the URL's fragment, which has the playground's files.
document.querySelector(".skip")?.addEventListener("click", (event) => {
  event.preventDefault();
  document.querySelector("main")?.focus();
});

startSearch();
filterOptions();
addCopyButtons();

const playground = document.querySelector<HTMLElement>("[data-playground]");
if (playground !== null) {
  // The page is prerendered. The editor and the compiler load in parallel after it is shown.
  const worker = startWorker("worker");
  const editor = await import("./playground.ts").catch(() => reportFailedDownload("editor"));
  await editor?.startPlayground(playground, worker);
}
