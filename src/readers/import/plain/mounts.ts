// Presents a user's files as the files of a host, each at its mount path, where the importer expects it.
//
// With `tree: ["/", "/repo/z1"]`, the importer reads /repo/z1/etc/hosts as `/etc/hosts`. Nothing is really mounted.
import { mapText } from "../../../support/secret.ts";
import { memoizeLast, memoizeText } from "../../../support/memoize.ts";
import { tryTo } from "../../../support/try-to.ts";
import { parentName } from "../../hosts/containers/compose/project.ts";
import { normalize, storeOf, type FileKind, type FileStore } from "../../hosts/files/node-files.ts";
import { traceBack } from "../../hosts/syntax/trace-back.ts";
import { decoded, join, matchAll, type Traced } from "../../hosts/syntax/traced.ts";
import {
  propertiesWithoutPlaceholders,
  withoutPlaceholders,
  withoutTemplateTags,
} from "../../hosts/syntax/placeholders.ts";
import type { RecognizedInput } from "./recognize.ts";
import { folderOf } from "./paths.ts";

/** Maps mount paths to real paths, such as `/etc/zookeeper/conf/zoo.cfg` to `/repo/zoo1.cfg`. */
export type FileMounts = ReadonlyMap<string, string>;

export interface Mounts {
  /** One directory that is mounted as a whole, at `/` or at `/etc`. */
  readonly tree?: readonly [mountPath: string, path: string] | undefined;
  readonly files: FileMounts;
  /**
   * Whether the directories above the tree are readable, as a Compose file with `../zoo.cfg` requires. `/` has no `..`, so
   * `parentName` stands for it: with the tree /repo/app, `/^/zoo.cfg` is /repo/zoo.cfg.
   */
  readonly hasParents?: boolean;
}

export interface MountedStore extends FileStore {
  /** Undefined if no file is at that mount path. */
  readonly realPath: (mountPath: string) => string | undefined;
  /** The real paths of the files that were read. */
  readonly used: ReadonlySet<string>;
}

/** `inputs` has the recognized files and directories by their paths. */
export function mount(
  store: FileStore,
  { tree, files, hasParents }: Mounts,
  inputs: ReadonlyMap<string, RecognizedInput>,
): MountedStore {
  const [treeMountPath, treePath = ""] = tree ?? [];
  // `added` only supplies directory listings. The dummy `/etc/.` makes `/` list `etc`, and is filtered out below.
  const mountPaths = [...files.keys(), ...(treeMountPath === "/etc" ? ["/etc/."] : [])];
  const added = storeOf(mountPaths.map((path) => ({ kind: "file", path, content: "" })));
  const inTree = (mountPath: string): string | undefined => {
    if (treeMountPath === undefined || !`${mountPath}/`.startsWith(treeMountPath === "/" ? "/" : `${treeMountPath}/`))
      return undefined;
    const parts = mountPath.slice(treeMountPath.length).split("/");
    return normalize(
      [treePath, ...parts.map((part) => (hasParents === true && part === parentName ? ".." : part))].join("/"),
    );
  };
  const entries = memoizeText((mountPath): ReadonlyMap<string, FileKind> | undefined => {
    const path = inTree(mountPath);
    const own = path === undefined ? undefined : tryTo(() => store.entries(path));
    const others = [...(added.entries(mountPath) ?? [])].filter(([name]) => name !== ".");
    if (hasParents === true && mountPath.split("/").every((part) => part === "" || part === parentName))
      others.push([parentName, "directory"]);
    return others.length === 0 ? own : new Map([...(own ?? []), ...others]);
  });
  const pathOf = (mountPath: string): string => files.get(mountPath) ?? inTree(mountPath) ?? "";
  const used = new Set<string>();
  return {
    entries,
    read(mountPath) {
      const path = pathOf(mountPath);
      used.add(path);
      const kind = (inputs.get(path) ?? inputs.get(folderOf(path)))?.kind;
      return mapText(store.read(path), readerFor(kind));
    },
    bytes: (mountPath) => store.bytes?.(pathOf(mountPath)),
    readLink: (mountPath) => store.readLink(pathOf(mountPath)),
    realPath: (mountPath) =>
      entries(folderOf(mountPath))?.has(mountPath.slice(mountPath.lastIndexOf("/") + 1)) === true
        ? pathOf(mountPath)
        : undefined,
    used,
  };
}

/**
 * A store that has only `files`, whose text is inside the files of `store`, such as a zoo.cfg in a Kubernetes ConfigMap. `store`
 * just supplies the real path of the enclosing file. Each embedded file that is read is added to `read`.
 */
export function withEmbeddedFiles(
  store: MountedStore,
  files: ReadonlyMap<string, Traced>,
  read: Set<Traced>,
): MountedStore {
  const added = storeOf([...files.keys()].map((path) => ({ kind: "file", path, content: "" })));
  const embedded = memoizeText((mountPath): Traced | undefined => {
    const written = files.get(mountPath);
    if (written === undefined) return undefined;
    read.add(written);
    const convert = /\.(?:cfg|properties|dynamic)$/.test(mountPath) ? propertiesWithoutPlaceholders : undefined;
    return mountPath.endsWith("/myid")
      ? decoded(written, withoutPlaceholders(written.text))
      : convertLines(written, convert);
  });
  return {
    entries: added.entries,
    read: (mountPath) => embedded(mountPath)?.text ?? "",
    readLink: added.readLink,
    embedded,
    realPath(mountPath) {
      const written = files.get(mountPath);
      return store.realPath(written === undefined ? mountPath : (traceBack(written)?.path ?? ""));
    },
    used: new Set(),
  };
}

/** `convert` keeps the number of each line. */
function convertLines(written: Traced, convert = withoutTemplateTags): Traced {
  const lines = convert(written.text).split("\n");
  const own = Array.from(
    matchAll(written, /(?<=^|\n)([^\n]*)(\n?)/dg),
    ([line, start = line, ending = line], index) => [decoded(start, lines[index] ?? ""), ending],
  );
  return join(own.flat());
}

/**
 * Replaces a template's tags, such as `{{ port }}`, with unknown values. "id" is a `myid`, and "url" a file with only a `zk://`
 * URL.
 */
function readerFor(kind: RecognizedInput["kind"] | undefined): (text: string) => string {
  // A Kubernetes manifest is parsed first, and its tags are replaced in each value.
  if (kind === "manifest") return (text) => text;
  if (kind === "properties") return propertiesWithoutPlaceholders;
  return kind === "id" || kind === "url" ? withoutPlaceholders : lastWithoutTags;
}

/** Each service of a Compose file reads the whole file. */
const lastWithoutTags = memoizeLast(withoutTemplateTags);
