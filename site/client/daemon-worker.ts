// The worker for a zoo.cfg or a Compose file. It contains the importer, so the page loads it only for such a file.
import * as daemonFiles from "../../src/surfaces/lsp/daemon-files/daemon-files.ts";
import { importTexts } from "./import-texts.ts";
import { servePage } from "./language-server.ts";

servePage(
  { import: (state) => Promise.resolve(importTexts(state)) },
  { loadDaemonFiles: () => Promise.resolve(daemonFiles) },
);
