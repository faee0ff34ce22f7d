// Reads files from the open documents first, then from disk. Disk reads are cached until `refresh`.
import { basename, dirname, join, relative, resolve } from "node:path";
import { knownCodes } from "../../compiler/codes.generated.ts";
import type { Disk } from "../../support/disk.ts";
import { isGlob } from "../../compiler/link/names/glob.ts";
import type { FindFiles, FoundFile } from "../../compiler/link/includes.ts";
import { diagnose } from "../../compiler/diagnostics/code.ts";
import { settingsInvalid } from "../../compiler/settings/codes.ts";
import { matchesExclude } from "../../compiler/settings/exclude.ts";
import { readSettings } from "../../compiler/settings/read-settings.ts";
import {
  clusterFilesIn,
  findOnDisk,
  findSettings,
  foldersAbove,
  reasonOf,
  textOnDisk,
} from "../../compiler/workspace/cluster-files.ts";
import { noSettings, type Settings, type SettingsFile } from "../../compiler/settings/settings.ts";
import type { Source } from "../../compiler/text/source.ts";
import { isWithin } from "../../compiler/workspace/is-within.ts";
import { firstOfEach } from "../../support/group-by.ts";
import { type Documents, uriOf } from "./documents.ts";

export type Files = ReturnType<typeof createFiles>;

export function createFiles(disk: Disk, documents: Documents, workspaceFolders: () => readonly string[]) {
  let inWorkspace: ReadonlyMap<string, string> | undefined;
  let cache = new Map<string, unknown>();
  /** Unchanged files keep their `Source` object, and with it their parsed syntax. */
  const sources = new Map<string, Source>();

  function cached<Value>(key: string, read: () => Value): Value {
    if (!cache.has(key)) cache.set(key, read());
    return cache.get(key) as Value;
  }

  function sourceOf(identity: string, name: string, mainFolder: string, text: string): Source {
    const key = `${mainFolder}\n${identity}`;
    const before = sources.get(key);
    const source = { uri: files.uri(identity), name, text };
    if (before?.text === text && before.uri === source.uri && before.name === name) return before;
    sources.set(key, source);
    return source;
  }

  const files = {
    /** Cluster files in the workspace folders: maps each real path to the path that the editor uses. */
    inWorkspace(): ReadonlyMap<string, string> {
      inWorkspace ??= new Map(
        firstOfEach(
          workspaceFolders()
            .flatMap((folder) => disk.clusterFilesBelow(folder))
            .map((path) => [disk.identity(path), path] as const),
          ([identity]) => identity,
        ),
      );
      return inWorkspace;
    },
    /** False for a file that only a link leads to. */
    isInWorkspace: (identity: string): boolean =>
      files.inWorkspace().has(identity) &&
      workspaceFolders().some((folder) => isWithin(disk.identity(folder), identity)),
    /** Real paths of the cluster files in a file's directory and its ancestors, even outside the workspace. */
    above: (identity: string): readonly string[] =>
      cached(`above ${dirname(identity)}`, () =>
        foldersAbove(disk, identity).flatMap((folder) =>
          clusterFilesIn(disk, folder).map((name) => disk.identity(join(folder, name))),
        ),
      ),
    /** Reads a file as the main file of a cluster. */
    main(identity: string): FoundFile | undefined {
      const text = documents.get(identity)?.text ?? cached(`text ${identity}`, () => textOnDisk(disk, identity));
      if (text === undefined) return undefined;
      return { identity, source: sourceOf(identity, basename(identity), dirname(identity), text) };
    },
    /** Resolves the includes of a main file. */
    find(main: FoundFile): FindFiles {
      const mainFolder = dirname(main.identity);
      return (pattern, from) => {
        const key = `include ${mainFolder}\n${from.identity}\n${pattern}`;
        const found = cached(key, () => findOnDisk(disk, main, mainFolder)(pattern, from));
        if (!("reason" in found)) {
          return found.map(({ identity, source: { name, text } }) => ({
            identity,
            source: sourceOf(identity, name, mainFolder, documents.get(identity)?.text ?? text),
          }));
        }
        const unsaved = isGlob(pattern) ? undefined : documents.get(resolve(dirname(from.identity), pattern));
        if (unsaved === undefined) return found;
        const { identity, text } = unsaved;
        return [{ identity, source: sourceOf(identity, pattern, mainFolder, text) }];
      };
    },
    /** The URI that the editor uses for a file. */
    uri: (identity: string): string =>
      documents.get(identity)?.uri ?? uriOf(files.inWorkspace().get(identity) ?? identity),
    /** The mesosc.json that applies to a file. */
    settings: (identity: string) => cached(`settings ${identity}`, () => settingsFor(disk, identity)),
    /** Clears the cache. Only `all` rescans the workspace folders, which is the slowest part. */
    refresh(what: "contents" | "all"): void {
      cache = new Map();
      if (what === "all") inWorkspace = undefined;
    },
  };
  return files;
}

function settingsFor(disk: Disk, identity: string) {
  const folder = dirname(identity);
  let found: SettingsFile | undefined;
  try {
    found = findSettings(disk, folder, folder);
  } catch (error) {
    return { settings: unreadableSettings(error, folder), isExcluded: false };
  }
  if (found === undefined) return { settings: noSettings, isExcluded: false };
  const settings = readSettings({ ...found.source, uri: uriOf(resolve(folder, found.source.uri)) }, knownCodes);
  return { settings, isExcluded: matchesExclude(settings.exclude, relative(found.folder, identity), identity) };
}

function unreadableSettings(error: unknown, folder: string): Settings {
  const name = "mesosc.json";
  const path = error instanceof Error && "path" in error ? String(error.path) : join(folder, name);
  const span = { source: { uri: uriOf(path), name, text: "" }, start: 0, end: 0 };
  const problem = `cannot read ${name}: ${reasonOf(error)}`;
  return { ...noSettings, diagnostics: [diagnose(settingsInvalid, span, { problem })] };
}
