// Generates the guard: the script that prevents a service from starting without its data, creates its directories, and gives both to
// the service's user. All init systems run it.
//
// Each service gets a short script with its own values, which loads a shared library. The sources of both are in
// targets/runtime/host/guard. A "view" holds the values for the script's template, already quoted for the shell.
import { memoize } from "../../support/memoize.ts";
import type { Origin } from "../model/cluster.ts";
import { guardPath, normalizePath, stateDirectoriesOf, type StateDirectory } from "../model/state-directories.ts";
import { keystoreScriptPath } from "../model/tls/converted-keystore.ts";
import { render, type View } from "../targets/render.ts";
import type { GuardSource, InitTarget } from "../targets/target.ts";
import type { Installation } from "./installation.ts";
import { libraryDraft } from "./library.ts";
import { fillPath, prefixOf } from "./placeholders.ts";
import { createDraft, draftMetadata, type Draft } from "./daemon-files.ts";
import { Quoter } from "./quoter.ts";
import type { Service } from "./tree.ts";

interface Context {
  readonly installation: Installation;
  /** The daemon's files. */
  readonly drafts: readonly Draft[];
  readonly directories: readonly StateDirectory[];
  readonly quoter: Quoter;
}

export function hasGuard({ stateDirectories, directories, logDirectories }: Service): boolean {
  return stateDirectories !== undefined || directories.length > 0 || logDirectories !== undefined;
}

/** The guard and its libraries. `drafts` are the daemon's files. */
export function guardFiles(installation: Installation, service: Service, drafts: readonly Draft[]): Draft[] {
  if (!hasGuard(service)) return [];
  const { member } = installation;
  const { guard } = member.init;
  const hasJavaAgent = member.role.kind === "ensemble";

  function write(quoter: Quoter): string {
    quoter.addOrigin({ kind: "written", span: member.role.span });
    const directories = stateDirectoriesOf(member);
    const context = { installation, drafts, directories, quoter };
    return render(guard.values, {
      name: service.name,
      user: quoter.quote({ text: service.user }),
      startCommand: quoter.quote({ text: startCommandOf(member.init, service.name) }),
      directories: directories.map((directory, index) => createDirectoryView(directory, index, context)),
      files: directories.flatMap((directory, index) => createFileViews(directory, index, context)),
      createsUser: service.createsUser === true,
      hasJavaAgent,
      keystoreScript: service.buildsKeystore === true && keystoreScriptPath(service.name),
      preparations: [
        ...createTakeoverViews(service, context),
        ...createCalls("own_directory", service.directories.map(normalizePath), context),
        ...createCalls("close_directory", service.logDirectories ?? [], context),
      ],
    });
  }

  const facts = { path: guardPath(service.name), reader: "shell" } as const;
  // The path has no placeholders to fill.
  const metadata = draftMetadata(facts, member, service.name, (text) => text);
  const files = [
    createDraft(metadata, write),
    libraryDraft("start-guard.sh", readLibrary(guard), member, service.name),
  ];
  if (hasJavaAgent) files.push(libraryDraft("zookeeper-java-agent.sh", readJavaAgent(guard), member, service.name));
  return files;
}

/** The command that a guard recommends after a refusal. */
export function startCommandOf({ start = "service {service} start" }: InitTarget, service: string): string {
  return start.replaceAll("{service}", service);
}

/** Cached, because these getters read the files on each access. */
const readLibrary = memoize(({ code }: GuardSource) => code);
const readJavaAgent = memoize(({ exitOnLogError }: GuardSource) => exitOnLogError);

/**
 * At each start, the script sets `variable` to the directory that it reads from `file` (under `key`), or else to `otherwise`.
 * The data is in `path`, such as `"$directory_1"/version-2`, and its files match `patterns`.
 */
function createDirectoryView(directory: StateDirectory, index: number, context: Context): View {
  const { fallback, setting, base: configuredPath, below: dataSubdirectory, files } = directory;
  const { directories, quoter } = context;
  const source = findOptionSource(directory, context);
  // An unset option can default to another, as `dataLogDir` does to `dataDir`. The script sets its variables in order, so
  // it can only refer to an earlier one.
  const fallbackIndex = directories.slice(0, index).findIndex(({ option }) => option === fallback);
  // If the option is set but the script can't read it from a file, `otherwise` has to supply its value.
  const isHardCoded = setting !== undefined && source === undefined;
  const usesFallback = fallbackIndex >= 0 && !isHardCoded;
  return {
    variable: formatVariable(index),
    otherwise: usesFallback
      ? quotePath(fallbackIndex, "", quoter)
      : quoter.quote({ text: configuredPath, origin: setting?.origin }),
    file: source === undefined ? "" : quoter.quote({ text: source.path, origin: setting?.origin }),
    key: source?.key === undefined ? "" : quoter.quote({ text: source.key }),
    path: quotePath(index, dataSubdirectory, quoter),
    patterns: quoter.quote({ text: files.join(" ") }),
  };
}

const plainAbsolutePath = /^\/[\w./@+-]*$/;

/**
 * The file from which the guard reads the option at each start, so that it follows manual edits: a properties file with its key, or
 * a file for this option alone. Undefined for a value that is relative or would be escaped there.
 */
function findOptionSource(
  { option, setting }: StateDirectory,
  { installation, drafts }: Context,
): { readonly path: string; readonly key?: string } | undefined {
  if (setting !== undefined && !plainAbsolutePath.test(setting.text)) return undefined;
  const optionFile = drafts.find((draft) => setting !== undefined && draft.setting === setting);
  if (optionFile !== undefined) return { path: optionFile.path };
  // A file whose template receives `settings`, such as zoo.cfg, lists the daemon's options.
  const properties = installation.layout.files.find(
    ({ reader, view = {} }) => reader === "properties" && Object.values(view).includes("settings"),
  );
  return properties && { path: fillPath(properties.path, installation), key: option };
}

/**
 * The generated files that are lost together with the data, such as ZooKeeper's `myid`. The guard prints a command that
 * restores them, so only links and single lines without a secret qualify.
 */
function createFileViews({ option, files: dataPatterns }: StateDirectory, index: number, context: Context): View[] {
  const { installation, drafts, quoter } = context;
  if (dataPatterns.length === 0) return [];
  const prefix = `{setting:${option}}`;
  return installation.layout.files.flatMap(({ path }): View[] => {
    if (!path.startsWith(`${prefix}/`)) return [];
    const draft = drafts.find((each) => each.path === fillPath(path, installation));
    if (draft === undefined) return [];
    // Render the file as it is written to disk, without the origin markers that `why` adds.
    const fileQuoter = new Quoter(draft.reader, "unmarked");
    const text = draft.write(fileQuoter).replace(/\n$/, "");
    if (fileQuoter.hasSecret || text.includes("\n")) return [];
    const rest = fillPath(path.slice(prefix.length), installation);
    const content = quoter.quote({ text, origin: fileQuoter.origins[0] });
    return [{ kind: draft.kind, path: quotePath(index, rest, quoter), content }];
  });
}

/** A call of the library's function `action` for each path. */
function createCalls(action: string, paths: readonly string[], { installation, quoter }: Context): View[] {
  return [...new Set(paths)].map((path) => ({
    action,
    path: quoter.quote({ text: path, moreOrigins: () => originsOfDirectory(path, installation) }),
    patterns: "",
  }));
}

/** The calls that hand the files of a service with data to its user. Root needs none, and an image hands the data to its own user. */
function createTakeoverViews(service: Service, context: Context): View[] {
  const { installation, drafts, quoter } = context;
  if (service.user === "root" || installation.layout.isImage === true) return [];
  const calls = (action: string, paths: readonly string[]): View[] => createCalls(action, paths, context);
  const data = context.directories
    .filter(({ files }) => files.length > 0)
    .map(({ base, below, files }) => ({
      action: "take_over data",
      path: quoter.quote({ text: base + below, moreOrigins: () => originsOfDirectory(base, installation) }),
      patterns: quoter.quote({ text: files.join(" ") }),
    }));
  if (data.length === 0) return [];
  const directories = service.directories.map(normalizePath);
  const logs = calls("take_over logs", directories);
  if (service.createsUser !== true) return [...data, ...logs];
  const secrets = drafts.filter(({ secretOwner }) => secretOwner === service.user).map(({ path }) => path);
  // `own_directory` runs after these calls, so the user can't enter an inner directory yet.
  const outermost = directories.filter((path) => !directories.some((other) => path.startsWith(`${other}/`)));
  const parents = outermost.map(parentOf);
  const prefix = installation.layout.prefix === undefined ? "" : (prefixOf(installation) ?? "");
  const entered = [...parents, prefix].filter((path) => path !== "");
  return [...data, ...logs, ...calls("take_over secret", secrets), ...calls("require_access", entered)];
}

/** The origins of the settings that name this directory, or one directly in it. */
function originsOfDirectory(path: string, { member }: Installation): Origin[] {
  return [...member.settings.values()]
    .filter(({ text }) => text.startsWith("/") && [normalizePath(text), parentOf(normalizePath(text))].includes(path))
    .map(({ origin }) => origin);
}

function parentOf(path: string): string {
  return path.replace(/\/[^/]*$/, "");
}

function formatVariable(index: number): string {
  return `directory_${index + 1}`;
}

/** A shell word for a path in the directory with this index. `rest` is empty, or starts with a slash. */
function quotePath(index: number, rest: string, quoter: Quoter): string {
  return `"$${formatVariable(index)}"${rest === "" ? "" : quoter.quote({ text: rest })}`;
}
