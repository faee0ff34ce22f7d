// Runs the language server in a web worker, so no input leaves the browser.
import { BrowserMessageReader, BrowserMessageWriter, createConnection } from "vscode-languageserver/browser";
import { serve, type ServerOptions } from "../../src/surfaces/lsp/server.ts";
import { codes } from "../../src/surfaces/explain/codes.generated.ts";
import { memoryDisk } from "../../src/surfaces/library/memory-disk.ts";
import type { comparisonWith, Requests } from "./compile.ts";

// Like the picture next to it, the list of problems omits suggestions. A cluster's own mesosc.json is closer, and takes precedence.
const suggestions = [...codes.values()].filter(({ rank }) => rank === "suggestion");
const settings = JSON.stringify({ severities: Object.fromEntries(suggestions.map(({ code }) => [code, "off"])) });

interface Features extends Pick<ServerOptions, "loadDaemonFiles"> {
  readonly comparisonWith?: typeof comparisonWith;
}

/** Answers the page's own requests, too. */
export function servePage(requests: Partial<Requests>, features: Features): void {
  // TypeScript's DOM and worker libraries can't be used together.
  const page = self as unknown as Worker;
  const connection = createConnection(new BrowserMessageReader(page), new BrowserMessageWriter(page));
  const disk = new Map<string, string>();

  let comparison: ReturnType<typeof comparisonWith> | undefined;

  const open: Requests["open"] = ({ folder, files, before }) => {
    comparison = features.comparisonWith?.(before);
    disk.clear();
    disk.set("/mesosc.json", settings);
    for (const [path, text] of Object.entries(files)) disk.set(`/${folder}/${path}`, text);
    return Promise.resolve();
  };
  for (const [name, answer] of Object.entries({ ...requests, open }))
    connection.onRequest(`playground/${name}`, (params: never): unknown => answer(params));

  serve(connection, {
    disk: memoryDisk(disk),
    // The playground never opens temporary files.
    temporaryFiles: { write: (name) => name.join("/") },
    folder: "/",
    environment: { MESOSC_LSP_DEBOUNCE: "50" },
    outputs: { readHistory: async () => comparison },
    loadDaemonFiles: features.loadDaemonFiles,
  });
}
