// The interface through which `check` and `import` read a user's own configuration files, such as a `zoo.cfg`.
import { maxManifestSize, maxDaemonFileSize } from "../../../support/limits.ts";
import { tryTo } from "../../../support/try-to.ts";
import { memoizeText } from "../../../support/memoize.ts";
import { storeOf, type FileStore } from "../../hosts/files/node-files.ts";
import { findYamlFormat } from "./yaml-format.ts";

/** The files that a user keeps, such as a repository. All paths are absolute. */
export interface UserFiles {
  /** Its root is that of the file system. */
  readonly store: FileStore;
  /** Reads a file without keeping its text. Undefined if it can't be read, or exceeds `maxDaemonFileSize`. */
  readonly tryRead: (path: string) => string | undefined;
  /** The name of a path in messages. */
  readonly displayPath: (path: string) => string;
  /** Distinguishes the two reasons for which `tryRead` has no result. */
  readonly isUnreadable?: (path: string) => boolean;
  /** Applies to directories too, whose paths end with a slash. */
  readonly isExcluded?: (path: string) => boolean;
  /** Whether Git ignores a directory. Unlike an excluded one, it is listed as skipped if it has a daemon's files. */
  readonly isIgnored?: (folder: string) => boolean;
  /** Whether the target of a link is outside the searched directories, and doesn't contain them. */
  readonly leadsElsewhere?: (link: string) => boolean;
  /** Limits a search to some files. Unlike the excluded files, the others aren't even read. */
  readonly isExamined?: (path: string) => boolean;
}

/** For the files that the user names. The output of `helm template` can have megabytes of other resources beside a server. */
export function withOperands(files: UserFiles, texts: ReadonlyMap<string, string>): UserFiles {
  const added = withTexts(files, texts);
  const isLargeManifest = (text: string): boolean =>
    text.length > maxDaemonFileSize && text.length <= maxManifestSize && findYamlFormat(text) === "manifest";
  const manifests = new Map([...texts].filter(([, text]) => isLargeManifest(text)));
  return { ...added, tryRead: (path) => manifests.get(path) ?? added.tryRead(path) };
}

/** Adds or replaces files with texts that aren't on disk, such as standard input or the documents of an editor. */
export function withTexts(files: UserFiles, texts: ReadonlyMap<string, string>): UserFiles {
  const { store, tryRead } = files;
  const added = storeOf([...texts].map(([path, content]) => ({ kind: "file", path, content })));
  const entries = memoizeText((folder) => {
    const addedEntries = added.entries(folder);
    if (addedEntries === undefined) return store.entries(folder);
    return new Map([...(tryTo(() => store.entries(folder)) ?? []), ...addedEntries]);
  });
  return {
    ...files,
    store: { ...store, entries, read: (path) => texts.get(path) ?? store.read(path) },
    tryRead(path) {
      const text = texts.get(path) ?? tryRead(path);
      return text !== undefined && text.length > maxDaemonFileSize ? undefined : text;
    },
  };
}
