// The language server: keeps the project in sync with the editor, publishes diagnostics and answers requests.
//
// Suppose that the user edits cluster.mesos, and then points at `maxClientCnxns`:
//
//     documents.ts        applies the edit to the open document, which overrides the file on disk
//     project.ts          analyzes each affected cluster again, on first use
//     diagnostics.ts      publishes the findings, shortly after the last edit
//     session.ts          converts the editor's position to an offset in the syntax tree of each cluster that includes the file
//     requests/hover.ts   answers with the option's documentation
//
// The project is all clusters of the workspace, and an analysis is the compiler's result for one of them. A session is what a
// request handler gets: the project, and the conversions for this editor. daemon-files/ handles the documents that aren't cluster
// files, such as a zoo.cfg.
import {
  CodeLensRefreshRequest,
  DidChangeConfigurationNotification,
  DidChangeWatchedFilesNotification,
  FileChangeType,
  InlayHintRefreshRequest,
  PositionEncodingKind,
  TextDocumentContentRefreshRequest,
  TextDocumentSyncKind,
  type Connection,
  type Disposable,
  type InitializeParams,
  type ServerCapabilities,
  type WorkspaceFolder,
} from "vscode-languageserver";
import type { Disk } from "../../support/disk.ts";
import type { TemporaryFiles } from "./temporary-files.ts";
import { createSession, type Session } from "./session.ts";
import { snapshotOf } from "../../compiler/workspace/workspace.ts";
import { version } from "../../support/version.ts";
import { clientOf, type Client } from "./client.ts";
import { isContainerFormat } from "./daemon-files/container-files.ts";
import { createRouter, type LoadDaemonFiles } from "./daemon-files/router.ts";
import { createPublisher } from "./diagnostics.ts";
import { createDocuments, pathOf } from "./documents.ts";
import { createSettings } from "./editor-settings.ts";
import { createFiles } from "./files.ts";
import { historyFiles, type Outputs } from "./outputs.ts";
import { createProject } from "./project.ts";
import type { EditorRequest } from "./request.ts";
import * as requestsByName from "./requests.generated.ts";
import { createOpener, parseVirtualUri, scheme } from "./virtual-documents.ts";
import { basename } from "node:path";

export interface ServerOptions {
  readonly disk: Disk;
  readonly temporaryFiles: TemporaryFiles;
  /** The working directory. */
  readonly folder: string;
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** Without it, no cluster is compared with its earlier state. */
  readonly outputs?: Outputs | undefined;
  /** Without it, the server ignores documents that aren't cluster files. */
  readonly loadDaemonFiles?: LoadDaemonFiles | undefined;
}

/** Milliseconds between the last edit and its diagnostics. Tests and benchmarks set `MESOSC_LSP_DEBOUNCE`. */
const defaultDebounce = 100;

const requests: readonly EditorRequest[] = Object.values(requestsByName);

/** Handles messages until the connection ends. */
export function serve(connection: Connection, options: ServerOptions): void {
  connection.onInitialize((params) => {
    const client = clientOf(params.capabilities);
    start(connection, client, params, options);
    return { serverInfo: { name: "mesosc", version }, capabilities: capabilitiesFor(client) };
  });
  connection.listen();
}

function capabilitiesFor(client: Client): ServerCapabilities {
  const capabilities: ServerCapabilities = {
    positionEncoding: PositionEncodingKind.UTF16,
    textDocumentSync: { openClose: true, change: TextDocumentSyncKind.Incremental, save: { includeText: false } },
    workspace: {
      workspaceFolders: { supported: true, changeNotifications: true },
      ...(client.virtualDocuments ? { textDocumentContent: { schemes: [scheme] } } : {}),
    },
  };
  for (const request of requests) {
    const added = request.capabilities(client);
    Object.assign(capabilities, added, { workspace: { ...capabilities.workspace, ...added.workspace } });
  }
  return capabilities;
}

function start(
  connection: Connection,
  client: Client,
  params: InitializeParams,
  { disk, temporaryFiles, folder, environment, outputs, loadDaemonFiles }: ServerOptions,
): void {
  let folders = foldersOf(params);
  const documents = createDocuments(disk, folder);
  const files = createFiles(disk, documents, () => folders.map(({ uri }) => pathOf(uri)));
  const settings = createSettings(connection, client, disk, () => folders, params.initializationOptions);
  const settingsOf = (path: string) => settings.of(path);
  const project = createProject({ disk, documents, files, settingsOf, environment, outputs });
  const session = createSession({
    client,
    documents,
    project,
    files,
    disk,
    folder,
    open: createOpener(connection, client, temporaryFiles),
    outputs,
  });
  const daemonFiles = createRouter({ session, disk, files, settingsOf }, folder, loadDaemonFiles);
  const publish = createPublisher(connection, session, daemonFiles.diagnostics);
  const watch = client.registersWatchers ? createWatcher(connection) : () => {};

  const update = debounce(
    async () => {
      await project.updateHistories();
      publish();
      const read = project
        .openClusterFiles()
        .flatMap(({ main, valueFiles, output }) =>
          [...valueFiles, ...historyFiles(output), snapshotOf(main.identity) ?? []].flat(),
        );
      watch([...read, ...daemonFiles.paths()]);
      void refresh(connection, session);
    },
    Number(environment["MESOSC_LSP_DEBOUNCE"] ?? defaultDebounce),
  );

  const ready = (): Promise<void> => settings.ready().then(daemonFiles.ready);
  const updateWhenReady = (): void => void ready().then(update);

  function reload(what: "contents" | "all"): void {
    files.refresh(what);
    project.refresh();
    daemonFiles.refresh();
    updateWhenReady();
  }
  const reloadAll = (): void => reload("all");
  /** Editors that watch files report new and deleted ones. */
  const reloadAround = (): void => reload(client.registersWatchers ? "contents" : "all");

  connection.onInitialized(() => {
    watch([]);
    if (client.registersSettings) {
      // The editor may reject the registration.
      void connection.client
        .register(DidChangeConfigurationNotification.type, { section: "mesosc" })
        .catch(() => undefined);
    }
    if (client.workspaceFolders) {
      connection.workspace.onDidChangeWorkspaceFolders(({ added, removed }) => {
        const gone = new Set(removed.map(({ uri }) => uri));
        folders = [...folders.filter(({ uri }) => !gone.has(uri)), ...added];
        void settings.load().then(reloadAll);
      });
    }
    void settings.load().then(reloadAll);
  });
  connection.onDidChangeConfiguration(({ settings: pushed }) => void settings.load(pushed).then(reloadAll));

  connection.onDidOpenTextDocument(({ textDocument }) => {
    if (parseVirtualUri(textDocument.uri) !== undefined) return;
    if (daemonFiles.open(textDocument)) return updateWhenReady();
    documents.open(textDocument.uri, textDocument.version, textDocument.text);
    reloadAround();
  });
  connection.onDidChangeTextDocument(({ textDocument, contentChanges }) => {
    if (daemonFiles.change(textDocument.uri, textDocument.version, contentChanges)) return updateWhenReady();
    const document = documents.change(textDocument.uri, textDocument.version, contentChanges);
    if (document === undefined) return;
    project.edited(document.identity);
    updateWhenReady();
  });
  connection.onDidCloseTextDocument(({ textDocument }) => {
    if (session.virtualDocuments.delete(textDocument.uri)) return;
    if (daemonFiles.close(textDocument.uri)) return updateWhenReady();
    documents.close(textDocument.uri);
    reloadAround();
  });
  connection.onDidSaveTextDocument(reloadAround);
  connection.onDidChangeWatchedFiles(async ({ changes }) => {
    if (settings.includeTargets(changes.map(({ uri }) => pathOf(uri)))) await settings.load();
    reload(changes.every(({ type }) => type === FileChangeType.Changed) ? "contents" : "all");
  });

  for (const request of requests) {
    connection.onRequest(request.method, async (requestParams: never) => {
      await ready();
      await project.updateHistories();
      return daemonFiles.answer(request.method, requestParams) ?? request.answer(requestParams, session);
    });
  }
}

function foldersOf(params: InitializeParams): readonly WorkspaceFolder[] {
  if (params.workspaceFolders) return params.workspaceFolders;
  // Older editors send a single root.
  const { rootUri: root } = params as { readonly rootUri?: string | null };
  return typeof root === "string" ? [{ uri: root, name: "" }] : [];
}

/** Returns a function that runs the task when it hasn't been called again for `delay` milliseconds. */
function debounce(task: () => Promise<void>, delay: number): () => void {
  let timer: NodeJS.Timeout | undefined;
  return () => {
    clearTimeout(timer);
    timer = setTimeout(() => void task(), delay);
  };
}

async function refresh(connection: Connection, { client, virtualDocuments }: Session): Promise<void> {
  const requests = [
    ...(client.refreshesHints ? [connection.sendRequest(InlayHintRefreshRequest.method)] : []),
    ...(client.refreshesLenses ? [connection.sendRequest(CodeLensRefreshRequest.method)] : []),
    ...[...virtualDocuments].map((uri) => connection.sendRequest(TextDocumentContentRefreshRequest.method, { uri })),
  ];
  // The editor may reject these requests.
  await Promise.allSettled(requests);
}

const always = [
  "**/*.mesos",
  "**/mesosc.json",
  "**/{target,messages}.json",
  "**/{options,platforms,shapes,variables,clients}/*.json",
  "**/*.hbs",
];

/**
 * Registers file watchers with the editor, for cluster files, targets, and files that values refer to.
 * Returns a function that replaces the watched value files.
 */
function createWatcher(connection: Connection): (valueFiles: readonly string[]) => void {
  let globs: readonly string[] = [];
  let registration: Promise<Disposable | undefined> | undefined;
  return (valueFiles) => {
    // Editors resolve globs only inside the workspace, so other files are watched by name. Glob metacharacters in a
    // name are replaced with `?`.
    const names = valueFiles.map((path) => `**/${basename(path).replace(/[*?[\]{}]/g, "?")}`);
    // A new overlay, `.env` or ConfigMap can change a project.
    const projects = valueFiles.some((path) => isContainerFormat(path)) ? ["**/*.{yml,yaml,env}"] : [];
    const wanted = [...new Set([...always, ...projects, ...names.sort()])];
    if (String(wanted) === String(globs)) return;
    globs = wanted;
    const previous = registration;
    const watchers = globs.map((globPattern) => ({ globPattern }));
    registration = connection.client
      .register(DidChangeWatchedFilesNotification.type, { watchers })
      .catch(() => undefined);
    void previous?.then((registered) => registered?.dispose());
  };
}
