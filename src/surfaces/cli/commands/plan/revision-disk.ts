// A `Disk` with the files of a Git revision. A file that the revision doesn't have, such as a secret, is read from the working
// tree. The compiler treats every failed read as a missing file, so this disk records both cases for revision.ts to judge.
import { basename, dirname, relative, resolve } from "node:path";
import { withUnixLines } from "../../../../compiler/text/decode.ts";
import { textOnDisk } from "../../../../compiler/workspace/cluster-files.ts";
import { globFiles, localFiles, type FileType, type GlobSource } from "../../../../compiler/workspace/glob.ts";
import { realDisk } from "../../../../compiler/workspace/real-disk.ts";
import type { Disk, Entry } from "../../../../support/disk.ts";
import { tryTo } from "../../../../support/try-to.ts";
import { UnreadableObject, type GitObject } from "./revision-objects.ts";
import type { Located, RevisionTree } from "./revision-tree.ts";

/** The keys are the paths that the compiler requested. */
export interface RevisionDisk {
  /** It has no PEM reader, because the revision's certificates may have expired, and their keys may be gone. */
  readonly disk: Disk;
  /** The paths that Git couldn't read. */
  readonly failures: ReadonlyMap<string, UnreadableObject>;
  /** The files that the revision doesn't have, with the real paths of the current files that were read instead. */
  readonly substitutes: ReadonlyMap<string, string>;
  /** The files that a glob matches in the working tree, but not in the revision. */
  readonly newMatches: ReadonlySet<string>;
}

/** The real paths of the cluster file in the revision and in the working tree. */
interface MainPaths {
  readonly former: string;
  readonly current: string;
}

export function revisionDisk(tree: RevisionTree, main: MainPaths): RevisionDisk {
  const failures = new Map<string, UnreadableObject>();
  const substitutes = new Map<string, string>();
  const newMatches = new Set<string>();

  function recording<Result>(read: (path: string) => Result): (path: string) => Result {
    return (path) => {
      try {
        return read(resolve(path));
      } catch (error) {
        if (!(error instanceof UnreadableObject)) throw error;
        // All files in a directory share its error.
        const failure = Object.assign(new UnreadableObject(error.message, error.help), { path });
        failures.set(path, failure);
        throw failure;
      }
    };
  }

  /** If the cluster file has moved, its secrets and other untracked files may have moved with it. */
  const movedPath = (path: string): string => resolve(dirname(main.current), relative(dirname(main.former), path));
  const currentPath = (path: string): string => (realDisk.kind(path) === undefined ? movedPath(path) : path);

  function copyOf(path: string): string | undefined {
    const located = tree.locate(path);
    return located?.type === "file" ? tree.copiesOf([located])[0] : undefined;
  }

  function read(path: string, method: "text" | "textOfAny"): string {
    const located = tree.locate(path);
    if (kindOf(located) === "folder") throw new Error("it is a directory");
    const copy = copyOf(path);
    if (copy !== undefined) return realDisk[method](copy);

    // Git has nodes/zk1.crt, but not nodes/zk1.pem, which also contains the key. If the certificate has been renewed since the
    // revision, today's .pem would hide the renewal, so the revision's .crt takes its place.
    const chain = path.replace(/([\\/]nodes[\\/][^\\/]+)\.pem$/, "$1.crt");
    const committed = chain === path ? undefined : copyOf(chain);
    if (committed !== undefined && textOf(committed) !== textOf(currentPath(chain))) return realDisk.text(committed);

    const current = located?.path ?? currentPath(path);
    const text = realDisk.text(current);
    substitutes.set(path, realDisk.identity(current));
    return text;
  }

  const locate = recording((path) => tree.locate(path));
  const source = globSource(
    locate,
    recording((path) => tree.open(tree.locate(path))),
  );

  function glob(pattern: string, folder: string): readonly string[] {
    // `parts/*.mesos` enters no subdirectory, so only the links that match have to be read.
    const isFlat = !/\*\*|[*?[{(!].*\//.test(pattern);
    const found = globFiles(pattern, folder, [], isFlat ? { ...source, stat: source.lstat } : source);
    const paths = found.filter((path) => kindOf(locate(path)) !== "folder");
    // If this fails, reading the files one by one shows which of them is the cause.
    tryTo(() => tree.copiesOf(paths.map(locate).filter((each): each is GitObject => each?.type === "file")));
    const matches = new Set(paths);
    for (const each of new Set([folder, movedPath(folder)]))
      for (const path of tryTo(() => realDisk.glob(pattern, each)) ?? []) if (!matches.has(path)) newMatches.add(path);
    return paths;
  }

  function entries(folder: string): readonly Entry[] {
    const listed = tryTo(() => source.list(folder));
    if (listed === undefined) return realDisk.entries(currentPath(folder));
    return listed.map((entry) => ({ name: entry.name, kind: entry.isDirectory() ? "folder" : "file" }));
  }

  const disk: Disk = {
    text: recording((path) => read(path, "text")),
    textOfAny: recording((path) => read(path, "textOfAny")),
    // This finds mesosc.json, which isn't substituted: the revision may just not have had one.
    beginning: recording((path) => {
      const local = tree.locate(path)?.type === "outside" ? path : copyOf(path);
      return local === undefined ? undefined : realDisk.beginning(local);
    }),
    identity: (path) => tryTo(() => locate(path))?.path ?? path,
    kind: (path) => tryTo(() => kindOf(locate(path))),
    entries,
    glob,
    clusterFilesBelow: (folder) => glob("**/*.mesos", folder),
    home: realDisk.home,
  };
  return { disk, failures, substitutes, newMatches };
}

function textOf(path: string): string {
  return withUnixLines(textOnDisk(realDisk, path) ?? "");
}

function kindOf(located: Located | undefined): Entry["kind"] | undefined {
  if (located === undefined) return undefined;
  if (located.type === "outside") return realDisk.kind(located.path);
  return located.type === "file" ? "file" : "folder";
}

function globSource(
  locate: (path: string) => Located | undefined,
  open: (path: string) => ReturnType<RevisionTree["open"]>,
): GlobSource {
  const missing = (): Error => Object.assign(new Error("no such file"), { code: "ENOENT" });
  const existing = (path: string): Located => {
    const located = locate(path);
    if (located === undefined) throw missing();
    return located;
  };
  return {
    realPath: (path) => existing(path).path,
    list(path) {
      const directory = open(path);
      if (directory === undefined) return existing(path).type === "outside" ? localFiles.list(existing(path).path) : [];
      return directory.names().map((name) => new TreeEntry(name, directory.get(name)?.type));
    },
    lstat(path) {
      if (existing(dirname(path)).type === "outside") return localFiles.lstat(path);
      const entry = open(dirname(path))?.get(basename(path));
      if (entry === undefined) throw missing();
      return new TreeEntry("", entry.type);
    },
    stat(path) {
      const located = existing(path);
      return located.type === "outside" ? localFiles.stat(located.path) : new TreeEntry("", located.type);
    },
  };
}

/** An entry of a Git tree in the form of Node's `Dirent`. */
class TreeEntry implements FileType {
  readonly name: string;
  readonly #type: GitObject["type"] | undefined;

  constructor(name: string, type: GitObject["type"] | undefined) {
    this.name = name;
    this.#type = type;
  }

  isFile = (): boolean => this.#type === "file";
  isDirectory = (): boolean => this.#type === "directory" || this.#type === "submodule";
  isSymbolicLink = (): boolean => this.#type === "link";
  isBlockDevice = (): boolean => false;
  isCharacterDevice = (): boolean => false;
  isFIFO = (): boolean => false;
  isSocket = (): boolean => false;
}
