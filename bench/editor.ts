// Measures the language server as an editor uses it: types a character in a cluster file, and waits for diagnostics.
import assert from "node:assert";
import { spawn } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import {
  createMessageConnection,
  StreamMessageReader,
  StreamMessageWriter,
  type MessageConnection,
  type PublishDiagnosticsParams,
  type Range,
} from "vscode-languageserver/node";
import { racksOf } from "./cluster.ts";
import { sized } from "./size.ts";

const warmUp = sized(20, 1);
const measured = sized(100, 2);

/** The 95th percentile of the milliseconds from a keystroke to its diagnostics, without the server's debounce delay. */
export async function measureKeystrokes(mesosc: string, folder: string, racks: number): Promise<number> {
  const texts = racksOf({ racks });
  for (const [name, text] of Object.entries(texts)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  const connection = startServer(mesosc);
  let published: (notification: PublishDiagnosticsParams) => void = () => undefined;
  connection.onNotification("textDocument/publishDiagnostics", (notification: PublishDiagnosticsParams) =>
    published(notification),
  );
  await initialize(connection, folder);

  const documents = Object.entries(texts)
    .filter(([name]) => name !== "cluster.mesos")
    .map(([name, text]) => ({ uri: pathToFileURL(join(folder, name)).href, text, version: 1 }));
  for (const document of documents) {
    await connection.sendNotification("textDocument/didOpen", { textDocument: { ...document, languageId: "mesos" } });
  }

  /** Replaces a range, and waits until the document has errors, or has none. */
  async function edit(
    document: (typeof documents)[number],
    range: Range,
    text: string,
    expectsErrors: boolean,
  ): Promise<number> {
    const done = new Promise<void>((resolve) => {
      published = ({ uri, diagnostics }) =>
        uri === document.uri && diagnostics.some(({ severity }) => severity === 1) === expectsErrors && resolve();
    });
    const start = performance.now();
    const textDocument = { uri: document.uri, version: ++document.version };
    await connection.sendNotification("textDocument/didChange", { textDocument, contentChanges: [{ range, text }] });
    await done;
    return performance.now() - start;
  }

  const times: number[] = [];
  for (let round = 0; round < (warmUp + measured) / 2; round++) {
    const document = documents[(round * 7) % documents.length];
    assert(document);
    const line = (round * 31) % document.text.split("\n").length;
    const [start, end] = [
      { line, character: 0 },
      { line, character: 1 },
    ];
    // `=` at the start of any line is a syntax error.
    times.push(await edit(document, { start, end: start }, "=", true), await edit(document, { start, end }, "", false));
  }
  await stop(connection);
  return times.slice(warmUp).sort((left, right) => left - right)[Math.floor(measured * 0.95)] ?? NaN;
}

/** The milliseconds from the start of the server to the first diagnostics of a file. */
export async function measureOpening(mesosc: string, file: string): Promise<number> {
  const start = performance.now();
  const connection = startServer(mesosc);
  const published = new Promise((resolve) => connection.onNotification("textDocument/publishDiagnostics", resolve));
  await initialize(connection, dirname(file));
  const textDocument = {
    uri: pathToFileURL(file).href,
    text: readFileSync(file, "utf8"),
    version: 1,
    languageId: "mesos",
  };
  await connection.sendNotification("textDocument/didOpen", { textDocument });
  await published;
  const elapsed = performance.now() - start;
  await stop(connection);
  return elapsed;
}

function startServer(mesosc: string): MessageConnection {
  const { stdout, stdin } = spawn(process.execPath, [mesosc, "lsp", "--stdio"], {
    env: { ...process.env, MESOSC_LSP_DEBOUNCE: "0" },
    stdio: ["pipe", "pipe", "inherit"],
  });
  return createMessageConnection(new StreamMessageReader(stdout), new StreamMessageWriter(stdin));
}

async function initialize(connection: MessageConnection, folder: string): Promise<void> {
  connection.listen();
  const workspaceFolders = [{ uri: pathToFileURL(folder).href, name: "bench" }];
  await connection.sendRequest("initialize", {
    processId: process.pid,
    rootUri: null,
    workspaceFolders,
    capabilities: {},
  });
  await connection.sendNotification("initialized", {});
}

async function stop(connection: MessageConnection): Promise<void> {
  await connection.sendRequest("shutdown");
  await connection.sendNotification("exit");
  connection.dispose();
}
