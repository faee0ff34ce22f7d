// Starts the playground's workers, and reports a script that is loading or couldn't be downloaded.
import { paragraph } from "./dom.ts";

export function startWorker(name: "worker" | "daemon-worker" | "import"): Worker {
  const worker = new Worker(`${document.body.dataset["root"] ?? ""}assets/${name}.js`, { type: "module" });
  const what = name === "worker" ? "compiler" : "importer";
  const notice = paragraph(`Loading the ${what} …`);
  document.querySelector("[data-loading]")?.append(notice);
  worker.addEventListener("message", () => notice.remove(), { once: true });
  worker.addEventListener("error", (event) => {
    notice.remove();
    // An exception in a running worker is an `ErrorEvent`.
    if (!(event instanceof ErrorEvent)) reportFailedDownload(what);
  });
  return worker;
}

export function reportFailedDownload(what: string): void {
  // Without the editor, a worker gets no request to answer.
  document.querySelector("[data-loading]")?.replaceChildren();
  const alert = document.querySelector("[data-failure]");
  if (alert === null) return;
  alert.textContent = `The ${what} couldn't be downloaded. Check your connection, and reload the page. Your text is kept.`;
}
