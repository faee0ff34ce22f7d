// The editor's settings for each workspace folder: `let` overrides, custom target directories, and the output directory.
import { dirname, resolve } from "node:path";
import { isWithin } from "../../compiler/workspace/is-within.ts";
import type { Connection, WorkspaceFolder } from "vscode-languageserver";
import {
  definitionValues,
  linkedBuiltinTargets,
  targetsOf,
  defaultOutputDirectory,
  defaultOutputOf,
} from "../../compiler/workspace/workspace.ts";
import { isObject } from "../../support/json.ts";
import type { Disk } from "../../support/disk.ts";
import type { Client } from "./client.ts";
import type { EditorSettings } from "./project.ts";
import { isCompiled } from "./outputs.ts";
import { pathOf } from "./documents.ts";

/** `output` is not yet resolved to an absolute path. */
interface FolderSettings extends EditorSettings {
  /** Empty for files outside the workspace folders. */
  readonly folder: string;
  /** Absolute paths. */
  readonly targetFolders: readonly string[];
}

/** `initial` is used by editors that don't support `workspace/configuration`, until they push other settings. */
export function createSettings(
  connection: Connection,
  { configuration }: Client,
  disk: Disk,
  folders: () => readonly WorkspaceFolder[],
  initial: unknown,
) {
  let current = initial;
  let loaded: readonly FolderSettings[] = [];
  let latest = Promise.resolve();

  async function loadFolder(folder: WorkspaceFolder | undefined): Promise<FolderSettings> {
    const scope = folder === undefined ? {} : { scopeUri: folder.uri };
    const section: unknown = configuration
      ? await connection.workspace.getConfiguration({ ...scope, section: "mesosc" })
      : current;
    const { definitions, targets, output } = parseSettings(section);
    const path = folder === undefined ? "" : pathOf(folder.uri);
    return {
      folder: path,
      targetFolders: targets.map((target) => resolve(path, target)),
      definitions: definitionValues(definitions),
      targets: await targetsOf({ disk, targetFolders: targets, folder: path }),
      output,
    };
  }

  async function loadAll(): Promise<void> {
    try {
      const all = await Promise.all([...folders(), undefined].map(loadFolder));
      // Folders can be nested: the innermost comes first.
      loaded = all.sort((left, right) => right.folder.length - left.folder.length);
    } catch (error) {
      connection.console.error(`mesosc: cannot read the settings: ${String(error)}`);
    }
  }

  return {
    /** Requests the settings from the editor, or uses the pushed ones, and reloads the targets. */
    load(pushed?: unknown): Promise<void> {
      current = pushed ?? current;
      latest = latest.then(loadAll);
      return latest;
    },
    /** Resolves when the latest settings are loaded. */
    ready: (): Promise<void> => latest,
    /** Whether one of these paths is in a target directory, or contains one. */
    includeTargets: (paths: readonly string[]): boolean =>
      loaded
        .flatMap(({ targetFolders }) => targetFolders)
        .some((folder) => paths.some((path) => isInside(path, folder) || isInside(folder, path))),
    /** The settings that apply to a file. */
    of(path: string): EditorSettings {
      const found = loaded.find(({ folder }) => isInside(path, folder)) ?? {
        folder: "",
        definitions: new Map(),
        targets: { targets: linkedBuiltinTargets(), diagnostics: [] },
        output: defaultOutputDirectory,
      };
      const configured = resolve(found.folder === "" ? dirname(path) : found.folder, found.output);
      // By default, the command line compiles next to the cluster file, and editors compile in the workspace folder.
      const usesDefault = found.output === defaultOutputDirectory && isCompiled(defaultOutputOf(path), disk);
      return { ...found, output: usesDefault ? defaultOutputOf(path) : configured };
    },
  };
}

function isInside(path: string, folder: string): boolean {
  return folder === "" || isWithin(folder, path);
}

/** Accepts the section `mesosc` or an object that contains it, and ignores values of the wrong type. */
function parseSettings(value: unknown) {
  const all = isObject(value) ? value : {};
  const section = all["mesosc"] ?? all;
  const { definitions, targets, output } = isObject(section) ? section : {};
  return {
    definitions: new Map(
      Object.entries(isObject(definitions) ? definitions : {}).map(([name, text]) => [name, String(text)]),
    ),
    targets: Array.isArray(targets) ? targets.filter((folder) => typeof folder === "string") : [],
    output: typeof output === "string" && output !== "" ? output : defaultOutputDirectory,
  };
}
