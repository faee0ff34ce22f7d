// A read-only view of a host's files, whether they come from a backup, an archive or generated output.
import { parentOf } from "../../../compiler/emit/output.ts";
import { compileGlob, isGlob } from "../../../compiler/link/names/glob.ts";
import { memoize, memoizeLast } from "../../../support/memoize.ts";
import { mapText, reveal, Secret, type Text } from "../../../support/secret.ts";
import { groupBy } from "../../../support/group-by.ts";
import { decoded, fromFile, type Traced } from "../syntax/traced.ts";
import { detectEncoding, stripArtifacts, findArtifact, type TextArtifact } from "./encoding.ts";

export type FileKind = "file" | "directory" | "link";

/** The storage behind a host's files. Paths are absolute on the host and contain no links. Repeated calls return the same result. */
export interface FileStore {
  /** A directory's entries by name. Undefined if the directory doesn't exist. */
  readonly entries: (directory: string) => ReadonlyMap<string, FileKind> | undefined;
  /** A file's contents, as a secret if only its owner can read it. */
  readonly read: (path: string) => Text;
  readonly readLink: (path: string) => string;
  /** A file before it was decoded. Undefined if the store has only its text. */
  readonly bytes?: (path: string) => Uint8Array | undefined;
  /** The source of a file that is written inside another one, such as a value of a ConfigMap. */
  readonly embedded?: (path: string) => Traced | undefined;
  /** Set if no editor has touched the files, so that even an invisible character is part of a value. */
  readonly isExact?: true;
}

/** Resolves paths and follows links inside the tree. Nothing outside the tree is ever read. */
export interface NodeFiles {
  /** A file's contents, without stray characters such as a byte-order mark. Undefined if the file doesn't exist. */
  read(path: string): string | undefined;
  /** Like `read`, for text whose position matters. */
  trace(path: string): Traced | undefined;
  /** The sorted names in a directory. Empty if the directory doesn't exist. */
  list(path: string): readonly string[];
  isDirectory(path: string): boolean;
  /** The real path of a file or directory, or `/dev/null` for a link to it. Undefined if it doesn't exist. */
  resolve(path: string): string | undefined;
  /** Whether a file that was read may contain a secret, because only its owner can read it. */
  isPrivate(path: string): boolean;
  /** Every file that was read, and every link that was followed. */
  readonly seen: ReadonlySet<string>;
  /** Returns a view of the same files whose reads aren't recorded in `seen`. */
  untracked(): NodeFiles;
  /** The stray characters that `read` removed, by path. Daemons on the host do read them. */
  readonly strayCharacters: ReadonlyMap<string, TextArtifact>;
}

/** The store behind a `NodeFiles`, and a record of the reads so far. */
export interface ReadState {
  readonly store: FileStore;
  /** The contents of the files that were read, by real path. */
  readonly texts: Map<string, Text>;
  readonly seen: Set<string>;
  readonly strayCharacters: Map<string, TextArtifact>;
}

/** Lets `memoizeFiles` replay one host's reads on another. Derived views, such as `withDefaults`, have no entry. */
export const readStates = new WeakMap<NodeFiles, ReadState>();

/** The package database and the collector's output, which people don't edit. */
const machineWritten = /^\/(?:mesosc|var\/lib\/dpkg)\//;

export function createNodeFiles(store: FileStore): NodeFiles {
  const state: ReadState = { store, texts: new Map(), seen: new Set(), strayCharacters: new Map() };
  const resolve = createResolver(state);
  const files: NodeFiles = {
    read(path) {
      const file = resolve(path);
      return file?.kind === "file" ? readFile(file.path, state) : undefined;
    },
    trace(path) {
      const file = resolve(path);
      return file?.kind === "file" ? traceFile(file.path, state) : undefined;
    },
    list(path) {
      const directory = resolve(path);
      const entries = directory?.kind === "directory" ? store.entries(directory.path) : undefined;
      return entries === undefined ? [] : sortNames(entries);
    },
    isDirectory: (path) => resolve(path)?.kind === "directory",
    resolve: (path) => resolve(path)?.path,
    isPrivate: (path) => !machineWritten.test(path) && state.texts.get(resolve(path)?.path ?? "") instanceof Secret,
    untracked: () => createNodeFiles(store),
    seen: state.seen,
    strayCharacters: state.strayCharacters,
  };
  readStates.set(files, state);
  return files;
}

const sortNames = memoize((entries: ReadonlyMap<string, FileKind>): readonly string[] => [...entries.keys()].sort());

interface ResolvedPath {
  /** Contains no links. */
  readonly path: string;
  readonly kind: "file" | "directory";
}

/** Ends a cycle of links. Linux has the same limit. */
const maxLinks = 40;
/** On most hosts these directories are links into `/usr`, but backups often lack the links. */
const linksIntoUsr: ReadonlySet<string> = new Set(["/bin", "/sbin", "/lib"]);

/** Returns a function like `realpath` for the store. It adds each link that it follows to `seen`. */
function createResolver({ store, seen }: ReadState): (path: string) => ResolvedPath | undefined {
  /** A missing path is cached too, as undefined. */
  const cache = new Map<string, ResolvedPath | undefined>();

  function resolveNormalized(path: string, linkCount: number): ResolvedPath | undefined {
    if (path === "" || path === "/") return { path: "/", kind: "directory" };
    const cached = cache.get(path);
    if (cached !== undefined || cache.has(path)) return cached;

    const name = nameOf(path);
    const parent = resolveNormalized(path.slice(0, path.lastIndexOf("/")), linkCount);
    const kind = parent?.kind === "directory" ? store.entries(parent.path)?.get(name) : undefined;
    if (kind === undefined && linksIntoUsr.has(path)) return resolveNormalized(`/usr${path}`, linkCount);

    let resolved: ResolvedPath | undefined;
    if (parent !== undefined && kind !== undefined) {
      const entry = parent.path === "/" ? `/${name}` : `${parent.path}/${name}`;
      resolved = kind === "link" ? followLink(entry, linkCount + 1) : { path: entry, kind };
    }
    // Don't cache a failure after following links: the link limit may have caused it, and a direct lookup could succeed.
    if (resolved !== undefined || linkCount === 0) cache.set(path, resolved);
    return resolved;
  }

  function followLink(link: string, linkCount: number): ResolvedPath | undefined {
    seen.add(link);
    const target = store.readLink(link);
    // systemd masks a unit with a link to this device, which a copy of the host's files doesn't include.
    if (target === "/dev/null") return { path: target, kind: "file" };
    if (linkCount > maxLinks) return undefined;
    const absoluteTarget = target.startsWith("/") ? target : `${parentOf(link)}/${target}`;
    return resolveNormalized(normalize(absoluteTarget), linkCount);
  }

  return (path) => {
    // Most lookups are repeats, so the cache is checked before the path is normalized.
    const cached = cache.get(path);
    return cached !== undefined || cache.has(path) ? cached : resolveNormalized(normalize(path), 0);
  };
}

function readFile(realPath: string, state: ReadState): string {
  state.seen.add(realPath);
  if (realPath === "/dev/null") return "";
  const text = state.texts.get(realPath) ?? readWithoutStrayCharacters(realPath, state);
  state.texts.set(realPath, text);
  return reveal(text);
}

function traceFile(realPath: string, state: ReadState): Traced {
  const text = readFile(realPath, state);
  const sourceText = state.store.embedded?.(realPath);
  if (sourceText === undefined) return fromFile(realPath, text);
  return { text, origin: { kind: "embedded", sourceText: decoded(sourceText, text) } };
}

// The last results are cached, because each service of a Compose file reads the whole file again.
const findStrayCharacters = memoizeLast(findArtifact);
const removeStrayCharacters = memoizeLast(stripArtifacts);

function readWithoutStrayCharacters(realPath: string, { store, strayCharacters }: ReadState): Text {
  const text = store.read(realPath);
  const stray = store.isExact === true || machineWritten.test(realPath) ? undefined : findStrayCharacters(reveal(text));
  if (stray === undefined) return text;
  // A decoded byte-order mark is the same character in every encoding, so only the bytes can identify UTF-16.
  const bytes = stray === "a byte-order mark" ? store.bytes?.(realPath) : undefined;
  const isUtf16 = bytes !== undefined && detectEncoding(bytes) === "UTF-16";
  strayCharacters.set(realPath, isUtf16 ? "UTF-16" : stray);
  return mapText(text, removeStrayCharacters);
}

/** Returns a view that falls back to `defaults` for missing files. */
export function withDefaults(files: NodeFiles, defaults: Readonly<Record<string, string>>): NodeFiles {
  const defaultsByFolder = groupPathsByFolder(defaults);
  const readDefault = (path: string): string | undefined =>
    files.resolve(path) === undefined ? defaults[path] : undefined;
  return {
    ...files,
    read: (path) => files.read(path) ?? readDefault(path),
    trace(path) {
      const text = readDefault(path);
      return text === undefined ? files.trace(path) : { text };
    },
    list: (path) => [...new Set([...files.list(path), ...(defaultsByFolder.get(path) ?? []).map(nameOf)])].sort(),
  };
}

const groupPathsByFolder = memoize((texts: Readonly<Record<string, string>>) => groupBy(Object.keys(texts), parentOf));

/** Expands wildcards in a file name, as in `/etc/default/zookeeper*`. A path without any is returned unchanged. */
export function expandGlob(glob: string, files: NodeFiles): readonly string[] {
  const pattern = nameOf(glob);
  if (!isGlob(pattern)) return [glob];
  const folder = glob.slice(0, glob.lastIndexOf("/"));
  const matches = compileGlob(pattern);
  return files.list(folder).flatMap((name) => (matches(name) ? [`${folder}/${name}`] : []));
}

interface FileInMemory {
  readonly kind: "file" | "link";
  readonly path: string;
  /** The contents of a file, or the target of a link. */
  readonly content: Text;
}

/** Files in memory, such as those that mesosc generates for a node. */
export function storeOf(files: readonly FileInMemory[]): FileStore {
  const contents = new Map(files.map(({ path, content }) => [path, content]));
  const directories = new Map<string, Map<string, FileKind>>();
  const addEntry = (path: string, kind: FileKind): void => {
    const parent = parentOf(path) || "/";
    const siblings = directories.get(parent);
    if (siblings === undefined && parent !== "/") addEntry(parent, "directory");
    const entries = siblings ?? new Map<string, FileKind>();
    directories.set(parent, entries.set(nameOf(path), kind));
  };
  for (const { path, kind } of files) addEntry(path, kind);
  const read = (path: string): Text => contents.get(path) ?? "";
  return { entries: (directory) => directories.get(directory), read, readLink: (path) => reveal(read(path)) };
}

const dotOrExtraSlash = /\/\.|\/\/|\/$/;

/** Removes `.`, `..` and repeated slashes. `..` never escapes the tree. */
export function normalize(path: string): string {
  if (!dotOrExtraSlash.test(path)) return path;
  const parts: string[] = [];
  for (const part of path.split("/")) {
    if (part === "..") parts.pop();
    else if (part !== "" && part !== ".") parts.push(part);
  }
  return `/${parts.join("/")}`;
}

export function nameOf(path: string): string {
  return path.slice(path.lastIndexOf("/") + 1);
}
