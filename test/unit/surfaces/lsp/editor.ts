// An editor for tests, which starts a language server and exchanges protocol messages with it.
import { spawn } from "node:child_process";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { pathToFileURL } from "node:url";
import { onTestFinished } from "vitest";
import {
  createConnection,
  createProtocolConnection,
  StreamMessageReader,
  StreamMessageWriter,
  type ClientCapabilities,
  type InitializeResult,
  type ProtocolConnection,
  type PublishDiagnosticsParams,
  type Range,
} from "vscode-languageserver/node";
import { createTemporaryFiles } from "../../../../src/surfaces/lsp/temporary-files.ts";
import { realDisk } from "../../../../src/compiler/workspace/real-disk.ts";
import { serve } from "../../../../src/surfaces/lsp/server.ts";
import { strictFolder } from "../../../helpers/folder.ts";

const bundle = join(import.meta.dirname, "../../../../dist/mesosc.js");

/** How long the server waits for further edits, in milliseconds. */
const debounce = 5;

type Files = Readonly<Record<string, string | Uint8Array>>;

export interface EditorOptions {
  readonly capabilities?: ClientCapabilities;
  /** The section `mesosc` of the settings; a function gets the name of the workspace folder. */
  readonly settings?: unknown;
  readonly environment?: Readonly<Record<string, string>>;
  /** Workspace folders, relative to the temporary directory. */
  readonly folders?: readonly string[];
  /** The paths of Node and of mesosc, instead of those that run the tests. */
  readonly command?: readonly [node: string, mesosc: string];
}

export interface Editor {
  readonly folder: string;
  readonly initialized: InitializeResult;
  uri(name: string): string;
  /** The file name of a URI. */
  nameOf(uri: string): string;
  open(name: string, text: string): Promise<void>;
  change(name: string, changes: readonly { readonly range?: Range; readonly text: string }[]): Promise<void>;
  close(name: string): Promise<void>;
  notify(method: string, params: unknown): Promise<void>;
  request<Result>(method: string, params: unknown): Promise<Result>;
  /** The latest diagnostics of a file, after all earlier messages are handled. */
  diagnostics(name: string): Promise<PublishDiagnosticsParams["diagnostics"]>;
  /** All published diagnostics so far. */
  readonly published: readonly PublishDiagnosticsParams[];
  /** Requests and log messages from the server. */
  readonly serverMessages: readonly { readonly method: string; readonly params: unknown }[];
}

export interface EditorWithProcess extends Editor {
  /** Shuts the server down and returns its exit code. */
  quit(): Promise<number | null>;
  /** Closes the streams without a shutdown and returns the server's exit code. */
  disconnect(): Promise<number | null>;
}

/** The capabilities of a modern editor. */
export const capableEditor: ClientCapabilities = {
  general: { positionEncodings: ["utf-16"] },
  window: { showDocument: { support: true } },
  workspace: {
    configuration: true,
    workspaceFolders: true,
    didChangeConfiguration: { dynamicRegistration: true },
    didChangeWatchedFiles: { dynamicRegistration: true },
    workspaceEdit: { documentChanges: true },
    textDocumentContent: {},
    symbol: { symbolKind: { valueSet: [] } },
    inlayHint: { refreshSupport: true },
    codeLens: { refreshSupport: true },
  },
  textDocument: {
    hover: { contentFormat: ["markdown", "plaintext"] },
    completion: {
      completionItem: {
        snippetSupport: true,
        documentationFormat: ["markdown"],
        tagSupport: { valueSet: [1] },
        insertTextModeSupport: { valueSet: [1, 2] },
      },
      completionItemKind: { valueSet: [] },
    },
    signatureHelp: { signatureInformation: { documentationFormat: ["markdown"] } },
    documentSymbol: { hierarchicalDocumentSymbolSupport: true, symbolKind: { valueSet: [] } },
    codeAction: { codeActionLiteralSupport: { codeActionKind: { valueSet: [] } }, isPreferredSupport: true },
    publishDiagnostics: { relatedInformation: true, tagSupport: { valueSet: [1, 2] }, codeDescriptionSupport: true },
    rename: { prepareSupport: true },
  },
};

/** Asserts that a value is a plain string, not a markup object. */
export function plainText(text: unknown): string {
  if (typeof text === "string") return text;
  throw new Error(`no plain text: ${JSON.stringify(text)}`);
}

/** Starts an editor in a temporary directory with these files. Its server is the built bundle. */
export async function startEditor(files: Files, options: EditorOptions = {}): Promise<EditorWithProcess> {
  const folder = strictFolder(files);
  const [node, program] = options.command ?? [process.execPath, bundle];
  const server = spawn(node, [program, "lsp", "--stdio"], {
    cwd: folder,
    env: environmentOf(options),
    stdio: ["pipe", "pipe", "inherit"],
  });
  const exited = new Promise<number | null>((resolve) => server.once("exit", (code) => resolve(code)));
  const connection = createProtocolConnection(server.stdout, server.stdin);
  // Rejects pending requests.
  server.once("exit", () => connection.dispose());
  onTestFinished(() => void server.kill());
  return {
    ...(await initialize(connection, folder, process.pid, options)),
    async quit() {
      await connection.sendRequest("shutdown");
      await connection.sendNotification("exit");
      return exited;
    },
    disconnect() {
      server.stdin.end();
      return exited;
    },
  };
}

/** Like `startEditor`, with an in-process server that starts much faster but can't read compile output. */
export async function startEditorInProcess(files: Files, options: EditorOptions = {}): Promise<Editor> {
  const folder = strictFolder(files);
  const [toServer, toEditor] = [new PassThrough(), new PassThrough()];
  serve(createConnection(new StreamMessageReader(toServer), new StreamMessageWriter(toEditor)), {
    disk: realDisk,
    temporaryFiles: createTemporaryFiles(),
    folder,
    environment: environmentOf(options),
    loadDaemonFiles: () => import("../../../../src/surfaces/lsp/daemon-files/daemon-files.ts"),
  });
  const editor = await initialize(createProtocolConnection(toEditor, toServer), folder, null, options);
  // The server finishes its work before the directory is removed.
  onTestFinished(async () => void (await editor.diagnostics("none")));
  return editor;
}

function environmentOf({ environment }: EditorOptions): NodeJS.ProcessEnv {
  return { ...process.env, MESOSC_LSP_DEBOUNCE: String(debounce), ...environment };
}

/** The server watches the process with `processId`, and exits with it. */
async function initialize(
  connection: ProtocolConnection,
  folder: string,
  processId: number | null,
  options: EditorOptions,
): Promise<Editor> {
  const published: PublishDiagnosticsParams[] = [];
  const serverMessages: { method: string; params: unknown }[] = [];
  connection.onNotification("textDocument/publishDiagnostics", (params: PublishDiagnosticsParams) => {
    published.push(params);
  });
  const uri = (name: string) => pathToFileURL(join(folder, name)).href;
  const root = pathToFileURL(folder).href;
  const nameOf = (wanted: string) => (wanted.startsWith(`${root}/`) ? wanted.slice(root.length + 1) : wanted);
  const answers: Readonly<Record<string, (params: object) => unknown>> = {
    "client/registerCapability": () => null,
    "client/unregisterCapability": () => null,
    "workspace/inlayHint/refresh": () => null,
    "workspace/codeLens/refresh": () => null,
    "workspace/textDocumentContent/refresh": () => null,
    "window/showDocument": () => ({ success: true }),
    "workspace/configuration": (params) =>
      (params as { items: { scopeUri?: string }[] }).items.map(({ scopeUri = "" }) => {
        const { settings = null } = options;
        return typeof settings === "function" ? (settings as (scope: string) => unknown)(nameOf(scopeUri)) : settings;
      }),
  };
  for (const [method, answer] of Object.entries(answers)) {
    // The last argument is the cancellation token. Requests without parameters have only that.
    connection.onRequest(method, (...given: object[]) => {
      const [params] = given.length > 1 ? given : [undefined];
      serverMessages.push({ method, params });
      return answer(params ?? {});
    });
  }
  for (const method of ["window/logMessage", "window/showMessage"]) {
    connection.onNotification(method, (params: object) => {
      serverMessages.push({ method, params });
    });
  }
  connection.listen();
  const initialized = await connection.sendRequest<InitializeResult>("initialize", {
    processId,
    rootUri: null,
    capabilities: options.capabilities ?? capableEditor,
    workspaceFolders: (options.folders ?? ["."]).map((name) => ({ uri: uri(name), name })),
    initializationOptions: options.settings ?? null,
  });
  await connection.sendNotification("initialized", {});
  const versions = new Map<string, number>();
  const next = (name: string) => {
    const version = (versions.get(name) ?? 0) + 1;
    versions.set(name, version);
    return { uri: uri(name), version };
  };
  const request = <Result>(method: string, params: unknown) => connection.sendRequest<Result>(method, params);

  return {
    folder,
    initialized,
    uri,
    nameOf,
    open: (name, text) =>
      connection.sendNotification("textDocument/didOpen", {
        textDocument: { ...next(name), languageId: "mesos", text },
      }),
    change: (name, contentChanges) =>
      connection.sendNotification("textDocument/didChange", { textDocument: next(name), contentChanges }),
    close: (name) => connection.sendNotification("textDocument/didClose", { textDocument: { uri: uri(name) } }),
    notify: (method, params) => connection.sendNotification(method, params),
    request,
    async diagnostics(name) {
      await settled();
      return published.findLast((each) => each.uri === uri(name))?.diagnostics ?? [];
    },
    published,
    serverMessages,
  };

  /** Waits until everything that was sent is handled, and then for the diagnostics that follow. */
  async function settled(): Promise<void> {
    await roundTrip();
    await new Promise((resolve) => setTimeout(resolve, 2 * debounce));
    // The server may answer the first round trip before its timer fires.
    await roundTrip();
    await roundTrip();
  }

  async function roundTrip(): Promise<void> {
    await request("textDocument/foldingRange", { textDocument: { uri: uri("none.mesos") } }).catch(() => {});
  }
}
