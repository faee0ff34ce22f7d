// Runs the language server on standard input and output.
import { createConnection } from "vscode-languageserver/node";
import { createTemporaryFiles } from "./temporary-files.ts";
import { realDisk } from "../../compiler/workspace/real-disk.ts";
import { serve, type ServerOptions } from "./server.ts";

/** Never resolves: the process exits when the editor closes the connection. */
export function serveStandardStreams(options: Omit<ServerOptions, "disk" | "temporaryFiles">): Promise<never> {
  serve(createConnection(process.stdin, process.stdout), {
    ...options,
    disk: realDisk,
    temporaryFiles: createTemporaryFiles(),
    loadDaemonFiles: () => import("./daemon-files/daemon-files.ts"),
  });
  return new Promise(() => {});
}
