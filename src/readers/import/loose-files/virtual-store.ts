// Presents a user's files as the files of a host, each at its virtual path, where the importer expects it.
//
// With `tree: ["/", "/repo/z1"]`, the importer reads /repo/z1/etc/hosts as `/etc/hosts`.
import { mapText } from "../../../support/secret.ts";
import { memoizeLast, memoizeText } from "../../../support/memoize.ts";
import { tryTo } from "../../../support/try-to.ts";
import { parentDirectoryMarker } from "../../hosts/containers/compose/project.ts";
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

/** Maps virtual paths to real paths, such as `/etc/zookeeper/conf/zoo.cfg` to `/repo/zoo1.cfg`. */
export type VirtualPaths = ReadonlyMap<string, string>;

export interface VirtualTree {
  /** One directory that appears as a whole, at `/` or at `/etc`. */
  readonly tree?: readonly [virtualPath: string, path: string] | undefined;
  readonly files: VirtualPaths;
  /**
   * Whether the directories above the tree are readable, as a Compose file with `../zoo.cfg` requires. `/` has no `..`, so
   * `parentDirectoryMarker` stands for it: with the tree /repo/app, `/^/zoo.cfg` is /repo/zoo.cfg.
   */
  readonly hasParents?: boolean;
}

export interface VirtualStore extends FileStore {
  /** Undefined if no file is at that virtual path. */
  readonly realPath: (virtualPath: string) => string | undefined;
  /** The real paths of the files that were read. */
  readonly used: ReadonlySet<string>;
}

/** `inputs` has the recognized files and directories by their paths. */
export function createVirtualStore(
  store: FileStore,
  { tree, files, hasParents }: VirtualTree,
  inputs: ReadonlyMap<string, RecognizedInput>,
): VirtualStore {
  const [treeMountPath, treePath = ""] = tree ?? [];
  // `added` only supplies directory listings. The dummy `/etc/.` makes `/` list `etc`, and is filtered out below.
  const mountPaths = [...files.keys(), ...(treeMountPath === "/etc" ? ["/etc/."] : [])];
  const added = storeOf(mountPaths.map((path) => ({ kind: "file", path, content: "" })));
  const inTree = (virtualPath: string): string | undefined => {
    if (treeMountPath === undefined || !`${virtualPath}/`.startsWith(treeMountPath === "/" ? "/" : `${treeMountPath}/`))
      return undefined;
    const parts = virtualPath.slice(treeMountPath.length).split("/");
    return normalize(
      [treePath, ...parts.map((part) => (hasParents === true && part === parentDirectoryMarker ? ".." : part))].join(
        "/",
      ),
    );
  };
  const entries = memoizeText((virtualPath): ReadonlyMap<string, FileKind> | undefined => {
    const path = inTree(virtualPath);
    const realEntries = path === undefined ? undefined : tryTo(() => store.entries(path));
    const others = [...(added.entries(virtualPath) ?? [])].filter(([name]) => name !== ".");
    if (hasParents === true && virtualPath.split("/").every((part) => part === "" || part === parentDirectoryMarker))
      others.push([parentDirectoryMarker, "directory"]);
    return others.length === 0 ? realEntries : new Map([...(realEntries ?? []), ...others]);
  });
  const pathOf = (virtualPath: string): string => files.get(virtualPath) ?? inTree(virtualPath) ?? "";
  const used = new Set<string>();
  return {
    entries,
    read(virtualPath) {
      const path = pathOf(virtualPath);
      used.add(path);
      const kind = (inputs.get(path) ?? inputs.get(folderOf(path)))?.kind;
      return mapText(store.read(path), readerFor(kind));
    },
    bytes: (virtualPath) => store.bytes?.(pathOf(virtualPath)),
    readLink: (virtualPath) => store.readLink(pathOf(virtualPath)),
    realPath: (virtualPath) =>
      entries(folderOf(virtualPath))?.has(virtualPath.slice(virtualPath.lastIndexOf("/") + 1)) === true
        ? pathOf(virtualPath)
        : undefined,
    used,
  };
}

/**
 * A store that has only `files`, whose text is inside the files of `store`, such as a zoo.cfg in a Kubernetes ConfigMap. `store`
 * just supplies the real path of the enclosing file. Each embedded file that is read is added to `read`.
 */
export function withEmbeddedFiles(
  store: VirtualStore,
  files: ReadonlyMap<string, Traced>,
  read: Set<Traced>,
): VirtualStore {
  const added = storeOf([...files.keys()].map((path) => ({ kind: "file", path, content: "" })));
  const embedded = memoizeText((virtualPath): Traced | undefined => {
    const written = files.get(virtualPath);
    if (written === undefined) return undefined;
    read.add(written);
    const convert = /\.(?:cfg|properties|dynamic)$/.test(virtualPath) ? propertiesWithoutPlaceholders : undefined;
    return virtualPath.endsWith("/myid")
      ? decoded(written, withoutPlaceholders(written.text))
      : convertLines(written, convert);
  });
  return {
    entries: added.entries,
    read: (virtualPath) => embedded(virtualPath)?.text ?? "",
    readLink: added.readLink,
    embedded,
    realPath(virtualPath) {
      const written = files.get(virtualPath);
      return store.realPath(written === undefined ? virtualPath : (traceBack(written)?.path ?? ""));
    },
    used: new Set(),
  };
}

/** `convert` keeps the number of each line. */
function convertLines(written: Traced, convert = withoutTemplateTags): Traced {
  const lines = convert(written.text).split("\n");
  const decodedLines = Array.from(
    matchAll(written, /(?<=^|\n)([^\n]*)(\n?)/dg),
    ([line, start = line, ending = line], index) => [decoded(start, lines[index] ?? ""), ending],
  );
  return join(decodedLines.flat());
}

/** Replaces a template's tags, such as `{{ port }}`, with unknown values. */
function readerFor(kind: RecognizedInput["kind"] | undefined): (text: string) => string {
  // A Kubernetes manifest is parsed first, and its tags are replaced in each value.
  if (kind === "manifest") return (text) => text;
  if (kind === "zoo-cfg") return propertiesWithoutPlaceholders;
  return kind === "myid" || kind === "zk-url" ? withoutPlaceholders : lastWithoutTags;
}

/** Each service of a Compose file reads the whole file. */
const lastWithoutTags = memoizeLast(withoutTemplateTags);
