// The VS Code extension: starts the language server and adds commands to compile and preview.
import { dirname } from "node:path";
import * as vscode from "vscode";
import {
  LanguageClient,
  TransportKind,
  type LanguageClientOptions,
  type ServerOptions,
} from "vscode-languageclient/node";
import { isContainerFormat, mayConcernDaemon } from "../../src/surfaces/lsp/daemon-files/container-files.ts";
import type { ClusterNodes } from "../../src/surfaces/lsp/requests/nodes.ts";
import { daemonFiles, daemonFileSelector } from "./daemon-files.mts";
import { createFilesView, type FileList } from "./files.mts";
import { showPicture } from "./picture.mts";
import { showStatus } from "./status.mts";

let client: LanguageClient | undefined;
let starting: Promise<void> | undefined;
let startedExecutable: string | undefined;
let filesView: ReturnType<typeof createFilesView> | undefined;
const lensCommands = new Set<string>();

export async function activate(context: vscode.ExtensionContext): Promise<void> {
  const bundled = context.asAbsolutePath("server/mesosc.js");
  filesView = createFilesView(request);
  const running = vscode.languages.createDiagnosticCollection("mesosc status");
  const restart = (): Promise<void> => (starting = start(bundled));
  const restartIfReplaced = async (): Promise<void> => {
    if (starting !== undefined && configuredExecutable() !== startedExecutable) await restart();
  };
  const startFor = (document: vscode.TextDocument): Promise<void> | undefined =>
    starting ?? (needsServer(document) ? restart() : undefined);
  context.subscriptions.push(
    filesView,
    vscode.commands.registerCommand("mesosc.compile", () => compile(bundled)),
    vscode.commands.registerCommand("mesosc.import", (folder?: vscode.Uri) => importFolder(bundled, folder)),
    vscode.commands.registerCommand("mesosc.showCluster", showCluster),
    running,
    vscode.commands.registerCommand("mesosc.status", () => checkStatus(bundled, running)),
    vscode.commands.registerCommand("mesosc.showFiles", showFiles),
    vscode.commands.registerCommand("mesosc.restart", restart),
    vscode.workspace.onDidChangeConfiguration(restartIfReplaced),
    vscode.workspace.onDidGrantWorkspaceTrust(restartIfReplaced),
    vscode.workspace.onDidOpenTextDocument((document) => isClusterFile(document) && enableFilesView()),
    vscode.workspace.onDidOpenTextDocument(startFor),
    vscode.workspace.onDidChangeTextDocument(({ document }) => startFor(document)),
  );
  for (const document of vscode.workspace.textDocuments) void startFor(document);
  if (vscode.workspace.textDocuments.some(isClusterFile) || (await hasClusterFiles())) {
    enableFilesView();
    starting ??= start(bundled);
  }
  await starting;
}

/** Every YAML file activates the extension, but an unrelated one doesn't start the server. */
function needsServer(document: vscode.TextDocument): boolean {
  if (isClusterFile(document)) return true;
  if (vscode.languages.match(daemonFileSelector, document) === 0) return false;
  return !isContainerFormat(document.uri.path, document.languageId) || mayConcernDaemon(document.getText());
}

async function hasClusterFiles(): Promise<boolean> {
  return (await vscode.workspace.findFiles("**/*.mesos", null, 1)).length > 0;
}

function isClusterFile({ languageId }: vscode.TextDocument): boolean {
  return languageId === "mesos";
}

/** A properties or YAML file also activates the extension, but the view of generated files is only for cluster files. */
function enableFilesView(): void {
  void vscode.commands.executeCommand("setContext", "mesosc.isActive", true);
}

export async function deactivate(): Promise<void> {
  const running = client;
  client = undefined;
  // A client that failed to start can't be stopped.
  if (running?.needsStop() === true) await running.dispose();
}

async function start(bundled: string): Promise<void> {
  startedExecutable = configuredExecutable();
  await deactivate();
  client = new LanguageClient("mesosc", "mesosc", serverOptions(bundled), clientOptions);
  client.registerFeature(daemonFiles(client));
  // The client shows the error. The user can then set another path.
  await client.start().catch(() => {});
}

/** The configured executable; empty for the bundled one. */
function configuredExecutable(): string {
  // Even the user's own setting can name a program in the workspace, such as `node_modules/.bin/mesosc`.
  return vscode.workspace.isTrusted ? vscode.workspace.getConfiguration("mesosc").get("path", "") : "";
}

function serverOptions(bundled: string): ServerOptions {
  const command = configuredExecutable();
  const call = { args: ["lsp"], transport: TransportKind.stdio as const };
  return command === "" ? { module: bundled, ...call } : { command, ...call };
}

const sentEdits = new WeakSet<vscode.TextDocumentChangeEvent>();

const clientOptions: LanguageClientOptions = {
  documentSelector: [
    { scheme: "file", language: "mesos" },
    { scheme: "untitled", language: "mesos" },
    // Generated files, whose lines link to the cluster file.
    { scheme: "mesosc" },
  ],
  middleware: {
    // A cluster file whose name ends with `.cfg` matches two selectors, and each would send the edit.
    async didChange(event, next) {
      if (sentEdits.has(event)) return;
      sentEdits.add(event);
      await next(event);
    },
    // File lists open in the Generated Files view.
    async executeCommand(command, operands, next) {
      const [file] = operands as readonly (FileList & { readonly path: string })[];
      if (command === "mesosc.showFile" && file?.path === "") return filesView?.show(file);
      return next(command, operands) as unknown;
    },
    // After a key is accepted, its values are suggested.
    async provideCompletionItem(document, position, context, token, next) {
      const found = await next(document, position, context, token);
      for (const item of Array.isArray(found) ? found : []) {
        if (
          item.insertText instanceof vscode.SnippetString &&
          /(?:[=:] ?| on )\$0(?:\s*\\?\}|$)/.test(item.insertText.value)
        )
          item.command = { title: "Suggest", command: "editor.action.triggerSuggest" };
      }
      return found;
    },
    async resolveCodeLens(lens, token, next) {
      const resolved = await next(lens, token);
      if (resolved?.command !== undefined) resolved.command = withoutArguments(resolved.command);
      return resolved;
    },
    window: {
      // Opens generated files and explanations next to the source, reusing their column if one is open.
      async showDocument({ uri, takeFocus = false }) {
        const open = vscode.window.visibleTextEditors.find(({ document }) => document.uri.scheme === "mesosc");
        const viewColumn = open?.viewColumn ?? vscode.ViewColumn.Beside;
        await vscode.window.showTextDocument(vscode.Uri.parse(uri), {
          viewColumn,
          preserveFocus: !takeFocus,
          preview: true,
        });
        return { success: true };
      },
    },
  },
};

/**
 * Registers a dedicated command for these arguments. Under load, VS Code discards the arguments of lenses that are
 * still visible, and a click only logs "Actual command not found" to the console.
 */
function withoutArguments({ title, command, arguments: operands = [] }: vscode.Command): vscode.Command {
  const id = `${command} ${JSON.stringify(operands)}`;
  if (!lensCommands.has(id)) {
    lensCommands.add(id);
    vscode.commands.registerCommand(id, () => vscode.commands.executeCommand(command, ...(operands as unknown[])));
  }
  return { title, command: id };
}

/** Shows the files of all nodes of the active file's cluster. */
async function showFiles(): Promise<void> {
  const picked = await pickCluster();
  if (picked !== undefined) await filesView?.show({ program: picked.program, node: "", role: "" });
}

/** Draws the cluster of the active file. */
async function showCluster(): Promise<void> {
  const picked = await pickCluster();
  if (picked === undefined) return;
  const { program, label } = picked;
  await showPicture(program, label, (theme) => request<string>("mesosc/clusterPage", { program, theme }));
}

/** Compiles the active file's cluster as a task, so that diagnostics appear in the Problems panel. */
async function compile(bundled: string): Promise<void> {
  const picked = await pickCluster();
  if (picked === undefined) return;
  await vscode.workspace.saveAll(false);
  const main = vscode.Uri.parse(picked.program);
  const output = vscode.workspace.getConfiguration("mesosc", main).get("output", "out");
  await runTask(bundled, `compile ${picked.label}`, ["compile", main.fsPath, "-o", output, ...flagsFor(main)], main);
}

/** Runs `mesosc status` for the active file's cluster. */
async function checkStatus(bundled: string, running: vscode.DiagnosticCollection): Promise<void> {
  if (!vscode.workspace.isTrusted) {
    return void vscode.window.showErrorMessage(
      "The status check contacts the hosts that the cluster file names, so it requires a trusted workspace. " +
        'To trust this one, run "Workspaces: Manage Workspace Trust".',
    );
  }
  const picked = await pickCluster();
  if (picked === undefined) return;
  await vscode.workspace.saveAll(false);
  const main = vscode.Uri.parse(picked.program);
  const cwd = folderOf(main);
  const words = ["status", main.fsPath, "--format", "json", ...flagsFor(main)];
  const command = configuredExecutable();
  const invocation =
    command === ""
      ? { command: process.execPath, args: [bundled, ...words], env: { ...process.env, ELECTRON_RUN_AS_NODE: "1" } }
      : { command, args: words, env: process.env };
  await showStatus({ ...invocation, cwd }, running);
}

/** The `-D` and `--targets` flags for the editor settings that apply to a cluster file. */
function flagsFor(main: vscode.Uri): readonly string[] {
  const settings = vscode.workspace.getConfiguration("mesosc", main);
  const definitions = Object.entries(settings.get<Record<string, unknown>>("definitions", {}));
  return [
    ...definitions.flatMap(([name, value]) => ["-D", `${name}=${String(value)}`]),
    ...settings.get<readonly string[]>("targets", []).flatMap((path) => ["--targets", path]),
  ];
}

/** The working directory in which mesosc runs for a file. */
function folderOf(file: vscode.Uri): string {
  return vscode.workspace.getWorkspaceFolder(file)?.uri.fsPath ?? dirname(file.fsPath);
}

/** Imports the files of a running cluster into a new cluster file, and opens it. */
async function importFolder(bundled: string, chosen?: vscode.Uri): Promise<void> {
  const select = { canSelectFolders: true, canSelectFiles: false, openLabel: "Import" };
  const folder = chosen ?? (await vscode.window.showOpenDialog(select))?.[0];
  if (folder === undefined) return;
  const file = await vscode.window.showSaveDialog({
    defaultUri: vscode.Uri.joinPath(folder, "..", "cluster.mesos"),
    filters: { "mesosc cluster": ["mesos"] },
  });
  if (file === undefined) return;
  const name = `import ${shortName(folder.toString())}`;
  const ended = vscode.tasks.onDidEndTaskProcess(async ({ execution: { task }, exitCode }) => {
    if (task.name !== name) return;
    ended.dispose();
    // Exit code 1 means that the file was written, but has open questions.
    if (exitCode !== 2) await vscode.window.showTextDocument(file);
  });
  await runTask(bundled, name, ["import", folder.fsPath, "-o", file.fsPath], file);
}

/** Runs mesosc in the terminal, in the workspace folder of a file. */
async function runTask(bundled: string, name: string, words: readonly string[], near: vscode.Uri): Promise<void> {
  const folder = vscode.workspace.getWorkspaceFolder(near);
  const cwd = folderOf(near);
  const command = configuredExecutable();
  const execution =
    command === ""
      ? // VS Code can run as Node.
        new vscode.ProcessExecution(process.execPath, [bundled, ...words], { cwd, env: { ELECTRON_RUN_AS_NODE: "1" } })
      : new vscode.ProcessExecution(command, [...words], { cwd });
  const scope = folder ?? vscode.TaskScope.Global;
  await vscode.tasks.executeTask(new vscode.Task({ type: "mesosc" }, scope, name, "mesosc", execution, "$mesosc"));
}

/** The cluster that includes the active file. Prompts the user if there are several. */
async function pickCluster(): Promise<{ readonly label: string; readonly program: string } | undefined> {
  const found = (await activeClusters()).map(({ program }) => ({ label: shortName(program), program }));
  return found.length > 1 ? vscode.window.showQuickPick(found, { placeHolder: "Select a cluster" }) : found[0];
}

/** The clusters that include the active file. */
async function activeClusters(): Promise<readonly ClusterNodes[]> {
  const document = vscode.window.activeTextEditor?.document;
  if (document?.languageId !== "mesos") return [];
  return (await request<readonly ClusterNodes[]>("mesosc/programs", { uri: document.uri.toString() })) ?? [];
}

/** Returns null if the server isn't running. */
async function request<Result>(method: string, params: object): Promise<Result | null> {
  await starting;
  return (await client?.sendRequest<Result | null>(method, params)) ?? null;
}

function shortName(uri: string): string {
  return vscode.workspace.asRelativePath(vscode.Uri.parse(uri));
}
