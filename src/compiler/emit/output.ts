// The output of a compile: each node's files and links, with paths inside the output directory.
import type { ClusterTrees, NodeTree, OptionFolder, TreeFile } from "../generate/tree.ts";
import { memoizeLast } from "../../support/memoize.ts";
import { reveal, Secret } from "../../support/secret.ts";
import { escapes, pathConflict } from "./output-codes.ts";
import { outputProblem, type OutputProblem } from "./problem.ts";

/** Takes the place of a node's name for the files that belong to no node, such as the playbook. */
export const NO_NODE = "";

/** The content of a file. Only this module handles secrets as plain strings, because it writes them. */
export interface Content {
  readonly content: string | Uint8Array;
  readonly secret: boolean;
}

/** A file or symbolic link to write. For links, `content` is the target. */
export interface Output extends Content {
  readonly kind: "file" | "link";
  /** Inside the output directory: `master1/etc/mesos/zk`. */
  readonly path: string;
  /** Permission bits; unused for links. */
  readonly mode: number;
  /** Files with the same key have the same content and mode, and may be written as hard links to one file. */
  readonly linkKey?: string | undefined;
  /** Whether the file has digests of secrets, so that its content depends on the digest key. */
  readonly isKeyed?: boolean;
}

export function contentOf({ content }: Pick<TreeFile, "content">): Content & { readonly content: string } {
  return { content: reveal(content), secret: content instanceof Secret };
}

/** Returns a hex digest. Secrets use an HMAC, because a short secret could be guessed from its SHA-256. */
export type Digest = (content: string | Uint8Array, secret: boolean) => string;

/** Everything that is written for one node. */
export interface NodeOutput {
  /** The node's line in the manifest, without the comma. */
  readonly entry: string;
  readonly outputs: readonly Output[];
  readonly optionFolders: readonly OptionFolder[];
}

/** A cluster in one of the output formats: a directory or an archive for each node. */
export interface ClusterOutput {
  readonly trees: ClusterTrees;
  /** Files that belong to no node, such as a playbook. */
  readonly common?: readonly Output[];
  /** The paths of the files that follow from a plan, if that plan may depend on the digest key. */
  readonly uncertainPaths?: RegExp | undefined;
  readonly format: (tree: NodeTree, digest: Digest) => NodeOutput | Promise<NodeOutput>;
}

/** The manifest's name in the output directory. */
export const MANIFEST = "mesosc.json";

/** The suffix of the state file, which is next to the output directory: `out.deployed`. */
export const STATE_SUFFIX = ".deployed";

/** The output directory's copy of the key for digests of secrets. */
export const KEY = ".mesosc.key";
/** Lists the files that a playbook was compiled from. */
export const SOURCES = ".mesosc.sources";

/** Lists the files with secrets. Like the key, it isn't in the manifest. */
export const IGNORE = ".gitignore";

/** The staging directory, in the output directory. */
export const STAGING = ".mesosc";

/** Whether a node's name can be the name of its directory. */
export function isSafeNode(node: string): boolean {
  return !node.includes("/") && isSafePath(`/${node}`) && ![MANIFEST, KEY, SOURCES, IGNORE, STAGING].includes(node);
}

/** Whether a path is absolute and normalized, so that it stays inside its directory, and is none of Git's own files. */
export function isSafePath(path: string): boolean {
  // A backslash separates names on Windows.
  return path.startsWith("/") && !/\/\.?(?:\/|$)|[\\/]\.\.(?:[\\/]|$)|\0/.test(path) && !isInGit(path);
}

/** Whether an absolute path has a part named `.git`, also in the spellings that macOS and Windows take for that name. */
export function isInGit(path: string): boolean {
  return /[\\/](?:\.git[. ]*|git~1)(?:[\\/]|$)/i.test(path);
}

/** Rejects a node with a path outside its directory, or with paths that conflict. */
export function validatePaths({ node, files }: NodeTree): OutputProblem | undefined {
  if (!isSafeNode(node)) return outputProblem(escapes, { node, path: node });
  const invalid = findInvalidPath(files.map(({ path }) => path));
  if (invalid === undefined) return undefined;
  const { path, inside } = invalid;
  return inside === undefined
    ? outputProblem(escapes, { node, path })
    : outputProblem(pathConflict, { node, path, inside });
}

/** `inside` is the path that conflicts with `path`, if any. Most nodes have the same paths as the previous node. */
const findInvalidPath = memoizeLast((paths: readonly string[]): { path: string; inside?: string } | undefined => {
  const seen = new Set<string>();
  for (const path of paths) {
    if (!isSafePath(path)) return { path };
    if (seen.has(path)) return { path, inside: path };
    seen.add(path);
  }
  for (const inside of seen) {
    for (let path = parentOf(inside); path !== ""; path = parentOf(path)) {
      if (seen.has(path)) return { path, inside };
    }
  }
  return undefined;
});

/** The directory of a path inside the output directory; "" for the output directory itself. */
export function parentOf(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf("/")));
}

/** The first component of a path inside the output directory. */
export function topOf(path: string): string {
  const end = path.indexOf("/");
  return end < 0 ? path : path.slice(0, end);
}
