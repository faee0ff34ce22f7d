// Simulates the `vscode` module for the extension and the protocol client, and records their calls. Everything that
// they don't use is a stub that can be called, constructed and read.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { compileFunction } from "node:vm";

/** The environment and actions of the user. */
export interface StubOptions {
  readonly folder: string;
  /** The path of the file in the active editor. */
  readonly open: string;
  readonly settings?: Readonly<Record<string, unknown>>;
  readonly isTrusted?: boolean;
}

export interface Shown {
  readonly uri: string;
  readonly options: unknown;
}

export interface Extension {
  activate(context: object): Promise<void>;
  deactivate(): Promise<void>;
}

type Command = (...operands: readonly unknown[]) => unknown;
interface ContentProvider {
  provideTextDocumentContent(uri: unknown, token: unknown): Promise<string>;
}
/** The data of a view. */
interface Tree {
  getChildren(parent?: unknown): Promise<readonly unknown[]>;
  getTreeItem(item: unknown): {
    readonly label: string;
    readonly description?: string;
    readonly collapsibleState?: number;
    readonly command?: { readonly command: string; readonly arguments: readonly unknown[] };
  };
}

/** A record of the extension's actions. */
export interface Recording {
  readonly commands: Map<string, Command>;
  readonly shown: Shown[];
  readonly tasks: { readonly name: string; readonly execution: Execution; readonly matchers: unknown }[];
  /** The diagram pages, and the messages that were sent to them. */
  readonly pictures: {
    html: string;
    readonly messages: string[];
    readonly listeners: ((message: string) => unknown)[];
  }[];
  /** Called when a document has changed. */
  readonly textListeners: ((change: object) => unknown)[];
  /** Called when a task has ended. */
  readonly taskListeners: ((ended: { execution: { task: unknown }; exitCode: number }) => unknown)[];
  view: Tree | undefined;
  readonly diagnostics: Map<string, readonly { readonly code: unknown; readonly message: string }[]>;
  readonly providers: Map<string, ContentProvider>;
  readonly languageFeatures: Set<string>;
  /** The text of the output panel. */
  readonly log: string[];
  readonly errorMessages: string[];
}

export interface Execution {
  readonly process: string;
  readonly args: readonly string[];
  readonly options: { readonly cwd: string; readonly env?: Readonly<Record<string, string>> };
}

class Uri {
  readonly text: string;
  constructor(text: string) {
    this.text = text;
  }
  static from({ scheme, path }: { readonly scheme: string; readonly path: string }): Uri {
    return new Uri(`${scheme}:${path}`);
  }
  static parse(text: string): Uri {
    return new Uri(text);
  }
  static file(path: string): Uri {
    return new Uri(pathToFileURL(path).href);
  }
  static joinPath(base: Uri, ...parts: readonly string[]): Uri {
    return Uri.file(join(base.fsPath, ...parts));
  }
  get scheme(): string {
    return this.text.slice(0, this.text.indexOf(":"));
  }
  get fragment(): string {
    return this.text.replace(/^[^#]*#?/, "");
  }
  with({ fragment }: { readonly fragment: string }): Uri {
    return new Uri(this.text.replace(/#.*/, "") + fragment);
  }
  get fsPath(): string {
    return fileURLToPath(this.text);
  }
  toString(): string {
    return this.text;
  }
}

/** A class whose constructor stores its arguments under these names. */
function recordClass(...names: readonly string[]) {
  return function (this: object, ...given: readonly unknown[]) {
    names.forEach((name, index) => Object.assign(this, { [name]: given[index] }));
  };
}

class CodeActionKind {
  static readonly Empty = new CodeActionKind();
  append(): this {
    return this;
  }
}

const disposable = { dispose: () => {} };

/** Every property is the object itself, and calling it returns a disposable. */
function anything(): unknown {
  class Thing {
    dispose(): void {}
  }
  return new Proxy(Thing, {
    get(target, name) {
      if (name === "prototype") return target.prototype as unknown;
      if (name === "then" || typeof name === "symbol") return undefined;
      return anything();
    },
    apply: () => disposable,
  });
}

/** An object with these properties, and `anything` for all others. */
function partialStub(given: object): unknown {
  return new Proxy(given, {
    get: (target, name): unknown => (name in target ? Reflect.get(target, name) : anything()),
  });
}

/** Creates the module, and a record of its use. */
export function createStub({ folder, open, settings = {}, isTrusted = true }: StubOptions) {
  const record: Recording = {
    commands: new Map(),
    shown: [],
    tasks: [],
    taskListeners: [],
    pictures: [],
    textListeners: [],
    view: undefined,
    diagnostics: new Map(),
    providers: new Map(),
    languageFeatures: new Set(),
    log: [],
    errorMessages: [],
  };
  const text = readFileSync(open, "utf8");
  const document = { uri: Uri.file(open), languageId: "mesos", version: 1, getText: () => text, isClosed: false };
  const workspaceFolder = { uri: Uri.file(folder), name: "folder", index: 0 };
  const valueOf = (name: string, otherwise: unknown) => settings[name] ?? otherwise;
  const write = (...words: readonly unknown[]) => void record.log.push(words.map(String).join(" "));
  const logging = ["append", "appendLine", "trace", "debug", "info", "warn", "error"];
  const outputChannel = Object.fromEntries(logging.map((name) => [name, write]));
  const stub = {
    version: "1.150.0",
    Uri,
    Position: recordClass("line", "character"),
    Range: recordClass("start", "end"),
    Task: recordClass("definition", "scope", "name", "source", "execution", "matchers"),
    ProcessExecution: recordClass("process", "args", "options"),
    Diagnostic: recordClass("range", "message"),
    CodeActionKind,
    ColorThemeKind: { Light: 1, Dark: 2, HighContrast: 3, HighContrastLight: 4 },
    ViewColumn: { One: 1, Active: -1, Beside: -2 },
    TreeItem: recordClass("label", "collapsibleState"),
    TreeItemCollapsibleState: { None: 0, Collapsed: 1, Expanded: 2 },
    ThemeIcon: anything(),
    TaskScope: anything(),
    DiagnosticSeverity: { Error: 0, Warning: 1, Information: 2, Hint: 3 },
    EventEmitter: class {
      event = () => disposable;
      fire = () => {};
      dispose = () => {};
    },
    CancellationTokenSource: class {
      token = { isCancellationRequested: false, onCancellationRequested: () => disposable };
      cancel = () => {};
      dispose = () => {};
    },
    commands: {
      registerCommand(name: string, command: Command) {
        record.commands.set(name, command);
        return { dispose: () => record.commands.delete(name) };
      },
      executeCommand: (name: string, ...operands: readonly unknown[]) => record.commands.get(name)?.(...operands),
    },
    env: partialStub({ language: "en", appName: "stub" }),
    languages: new Proxy(
      {
        match: () => 10,
        createDiagnosticCollection: () => ({
          set: (uri: Uri, found: readonly { readonly code: unknown; readonly message: string }[]) =>
            record.diagnostics.set(uri.text, found),
          delete: () => {},
          clear: () => {},
          dispose: () => {},
        }),
      },
      {
        get(target, name) {
          if (name in target) return Reflect.get(target, name) as unknown;
          if (typeof name === "string" && name.startsWith("register")) record.languageFeatures.add(name);
          return () => disposable;
        },
      },
    ),
    tasks: partialStub({
      executeTask(task: Recording["tasks"][number]) {
        record.tasks.push(task);
        return Promise.resolve({});
      },
      onDidEndTaskProcess(listener: Recording["taskListeners"][number]) {
        record.taskListeners.push(listener);
        return disposable;
      },
    }),
    window: partialStub({
      showOpenDialog: () => Promise.resolve([Uri.file(`${folder}/nodes`)]),
      showSaveDialog: () => Promise.resolve(Uri.file(`${folder}/new.mesos`)),
      showErrorMessage: (message: string) => Promise.resolve(void record.errorMessages.push(message)),
      createOutputChannel: () => partialStub(outputChannel),
      activeTextEditor: { document },
      visibleTextEditors: [{ document }],
      showTextDocument(uri: Uri, options: unknown) {
        record.shown.push({ uri: uri.text, options });
        return Promise.resolve({});
      },
      createTreeView(_: string, { treeDataProvider }: { readonly treeDataProvider: Tree }) {
        record.view = treeDataProvider;
        return { dispose: () => {} };
      },
      createWebviewPanel() {
        const picture: Recording["pictures"][number] = { html: "", messages: [], listeners: [] };
        record.pictures.push(picture);
        const webview = Object.assign(picture, {
          postMessage: (message: string) => Promise.resolve(picture.messages.push(message) > 0),
          onDidReceiveMessage: (listener: (message: string) => unknown) => {
            picture.listeners.push(listener);
            return disposable;
          },
        });
        return { webview, onDidDispose: () => disposable, reveal: () => {} };
      },
      activeColorTheme: { kind: 2 },
      tabGroups: partialStub({ all: [], activeTabGroup: { tabs: [] } }),
    }),
    workspace: partialStub({
      isTrusted,
      textDocuments: [document],
      notebookDocuments: [],
      workspaceFolders: [workspaceFolder],
      getWorkspaceFolder: () => workspaceFolder,
      asRelativePath: (uri: Uri) => uri.text.replace(`${workspaceFolder.uri.text}/`, ""),
      saveAll: () => Promise.resolve(true),
      getConfiguration: (section?: string) => ({
        get: (name: string, otherwise?: unknown) =>
          section === "mesosc" ? valueOf(name, otherwise) : name === "mesosc" ? settings : otherwise,
        inspect: () => undefined,
        has: () => false,
      }),
      onDidChangeTextDocument(listener: Recording["textListeners"][number], self?: unknown) {
        record.textListeners.push((change) => listener.call(self, change));
        return disposable;
      },
      registerTextDocumentContentProvider(scheme: string, provider: ContentProvider) {
        record.providers.set(scheme, provider);
        return disposable;
      },
    }),
  };
  return { module: partialStub(stub), record };
}

/** Loads a bundled extension with this module. */
export function loadExtension(bundle: string, vscode: unknown): Extension {
  const own = createRequire(import.meta.url);
  const module = { exports: {} };
  const load = (name: string): unknown => (name === "vscode" ? vscode : own(name));
  // The bundle is CommonJS, as VS Code loads it.
  (compileFunction(bundle, ["module", "exports", "require"]) as Command)(module, module.exports, load);
  return module.exports as Extension;
}
