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
  /** The place of a file that is written inside another one. */
  readonly embedded?: (path: string) => Traced | undefined;
}

/** Resolves paths and follows links inside the tree. Nothing outside the tree is ever read. */
export interface NodeFiles {
  /** A file's contents, without stray characters. Undefined if the file doesn't exist. */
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

interface Found {
  readonly path: string;
  readonly kind: FileKind;
}

const maxLinks = 40;
const merged: ReadonlySet<string> = new Set(["/bin", "/sbin", "/lib"]);
/** The package database and the collector's output, which people don't edit. */
const machineWritten = /^\/(?:mesosc|var\/lib\/dpkg)\//;

// Each service of a Compose file reads the whole file.
const lastArtifact = memoizeLast(findArtifact);
const lastStripped = memoizeLast(stripArtifacts);

const namesIn = memoize((entries: ReadonlyMap<string, FileKind>): readonly string[] => [...entries.keys()].sort());

export function createNodeFiles(store: FileStore): NodeFiles {
  const found = new Map<string, Found | undefined>();
  const texts = new Map<string, Text>();
  const seen = new Set<string>();
  const strayCharacters = new Map<string, TextArtifact>();

  /** Resolves a path that may not be normalized. Most lookups are repeats, so the cache is checked first. */
  function findAny(path: string): Found | undefined {
    const known = found.get(path);
    return known !== undefined || found.has(path) ? known : find(normalize(path));
  }

  /** Resolves a normalized path, following links. */
  function find(path: string, links = 0): Found | undefined {
    if (path === "" || path === "/") return { path: "/", kind: "directory" };
    const known = found.get(path);
    if (known !== undefined || found.has(path)) return known;
    const slash = path.lastIndexOf("/");
    const name = path.slice(slash + 1);
    const parent = find(path.slice(0, slash), links);
    const kind = parent?.kind === "directory" ? store.entries(parent.path)?.get(name) : undefined;
    // On hosts these directories are links into /usr, which backups often lack.
    if (kind === undefined && merged.has(path)) return find(`/usr${path}`, links);
    const place = `${parent === undefined || parent.path === "/" ? "" : parent.path}/${name}`;
    const result = kind === "link" ? follow(place, links + 1) : kind && { path: place, kind };
    // Don't cache a failure after following links: the link limit may have caused it, and a direct lookup could succeed.
    if (result !== undefined || links === 0) found.set(path, result);
    return result;
  }

  function follow(link: string, links: number): Found | undefined {
    seen.add(link);
    const target = store.readLink(link);
    if (target === "/dev/null") return { path: target, kind: "file" };
    return links > maxLinks
      ? undefined
      : find(normalize(target.startsWith("/") ? target : `${parentOf(link)}/${target}`), links);
  }

  function readText(path: string): Text {
    const text = store.read(path);
    const found = machineWritten.test(path) ? undefined : lastArtifact(reveal(text));
    if (found === undefined) return text;
    const bytes = found === "a byte-order mark" ? store.bytes?.(path) : undefined;
    strayCharacters.set(path, bytes !== undefined && detectEncoding(bytes) === "UTF-16" ? "UTF-16" : found);
    return mapText(text, lastStripped);
  }

  const files: NodeFiles = {
    untracked: () => createNodeFiles(store),
    read(path) {
      const file = findAny(path);
      if (file?.kind !== "file") return undefined;
      seen.add(file.path);
      if (file.path === "/dev/null") return "";
      const text = texts.get(file.path) ?? readText(file.path);
      texts.set(file.path, text);
      return reveal(text);
    },
    trace(path) {
      const text = files.read(path);
      if (text === undefined) return undefined;
      const real = findAny(path)?.path ?? path;
      const written = store.embedded?.(real);
      return written === undefined
        ? fromFile(real, text)
        : { text, origin: { kind: "embedded", written: decoded(written, text) } };
    },
    list(path) {
      const directory = findAny(path);
      const entries = directory?.kind === "directory" ? store.entries(directory.path) : undefined;
      return entries === undefined ? [] : namesIn(entries);
    },
    isDirectory: (path) => findAny(path)?.kind === "directory",
    resolve: (path) => findAny(path)?.path,
    isPrivate: (path) => !machineWritten.test(path) && texts.get(findAny(path)?.path ?? "") instanceof Secret,
    seen,
    strayCharacters,
  };
  internalsOf.set(files, { store, texts, seen, strayCharacters });
  return files;
}

/** The store and read history behind each `NodeFiles`. Views that combine several sources have no entry. */
export const internalsOf = new WeakMap<NodeFiles, Internals>();

export interface Internals {
  readonly store: FileStore;
  readonly texts: Map<string, Text>;
  readonly seen: Set<string>;
  readonly strayCharacters: Map<string, TextArtifact>;
}

/** Returns a view that falls back to `defaults` for missing files. */
export function withDefaults(files: NodeFiles, defaults: Readonly<Record<string, string>>): NodeFiles {
  const added = pathsByFolder(defaults);
  const readDefault = (path: string): string | undefined =>
    files.resolve(path) === undefined ? defaults[path] : undefined;
  return {
    ...files,
    read: (path) => files.read(path) ?? readDefault(path),
    trace(path) {
      const text = readDefault(path);
      return text === undefined ? files.trace(path) : { text };
    },
    list: (path) => [...new Set([...files.list(path), ...(added.get(path) ?? []).map(nameOf)])].sort(),
  };
}

const pathsByFolder = memoize((texts: Readonly<Record<string, string>>) => groupBy(Object.keys(texts), parentOf));

/** Expands a glob such as `/etc/default/zookeeper*`. A path without wildcards is returned unchanged. */
export function expandGlob(glob: string, files: NodeFiles): readonly string[] {
  const at = glob.lastIndexOf("/");
  if (!isGlob(glob.slice(at + 1))) return [glob];
  const [folder, matches] = [glob.slice(0, at), compileGlob(glob.slice(at + 1))];
  return files.list(folder).flatMap((name) => (matches(name) ? [`${folder}/${name}`] : []));
}

/** Removes `.`, `..` and repeated slashes. `..` never escapes the tree. */
export function normalize(path: string): string {
  if (!/\/\.|\/\/|\/$/.test(path)) return path;
  const parts: string[] = [];
  for (const part of path.split("/")) {
    if (part === "..") parts.pop();
    else if (part !== "" && part !== ".") parts.push(part);
  }
  return `/${parts.join("/")}`;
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
  const put = (path: string, kind: FileKind): void => {
    const parent = parentOf(path) || "/";
    const known = directories.get(parent);
    if (known === undefined && parent !== "/") put(parent, "directory");
    const entries = known ?? new Map<string, FileKind>();
    directories.set(parent, entries.set(nameOf(path), kind));
  };
  for (const { path, kind } of files) put(path, kind);
  const read = (path: string): Text => contents.get(path) ?? "";
  return { entries: (directory) => directories.get(directory), read, readLink: (path) => reveal(read(path)) };
}

export function nameOf(path: string): string {
  return path.slice(path.lastIndexOf("/") + 1);
}
