// Starts the playground's workers, and reports a script that couldn't be downloaded.

export function startWorker(name: "worker" | "daemon-worker" | "import"): Worker {
  const worker = new Worker(`${document.body.dataset["root"] ?? ""}assets/${name}.js`, { type: "module" });
  worker.addEventListener("error", (event) => {
    // An exception in a running worker is an `ErrorEvent`.
    if (!(event instanceof ErrorEvent)) reportFailedDownload(name === "worker" ? "compiler" : "importer");
  });
  return worker;
}

export function reportFailedDownload(what: string): void {
  const alert = document.querySelector("[data-failure]");
  if (alert === null) return;
  alert.textContent = `The ${what} couldn't be downloaded. Check your connection, and reload the page. Your text is kept.`;
}
