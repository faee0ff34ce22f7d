// Compares the generated files of each node with those on disk, and reports what replacing them would destroy.
import { lstatSync, readdirSync, readFileSync, readlinkSync } from "node:fs";
import type { OptionFolder } from "../generate/tree.ts";
import { secretPaths } from "./ignore-file.ts";
import { manifestDamage, writtenFiles, type Manifest, type WrittenFile } from "./manifest.ts";
import {
  MANIFEST,
  parentOf,
  validatePaths,
  topOf,
  type ClusterOutput,
  type NodeOutput,
  type Output,
  type Digest,
} from "./output.ts";
import { edited, foreign, otherCluster, stray } from "./output-codes.ts";
import { outputProblem, type OutputProblem } from "./problem.ts";
import { attempt, kindOf } from "./system.ts";
import { isNewerThanManifest } from "../compat/emit/undigested-secrets.ts";

/** The existing output directory. */
export interface OldTree {
  readonly root: string;
  /** The root's name in messages. */
  readonly shown: string;
  /** The entries of the root; empty if the root does not exist. */
  readonly names: ReadonlySet<string>;
  readonly manifest: Manifest | undefined;
  readonly digest: Digest;
}

/** The effect of a compile on one node, or on the files that belong to no node. */
export interface NodeComparison {
  /** "" for the files that belong to no node. */
  readonly node: string;
  /** The node's line in the new manifest; undefined if the node is no longer in the cluster. */
  readonly entry: string | undefined;
  /** Undefined if the node was not selected. */
  readonly files: FileComparison | undefined;
  /** The node's files that Git must ignore, changed or not. */
  readonly ignored?: readonly string[];
}

export interface FileComparison {
  readonly unchanged: number;
  /** The files to write. */
  readonly changed: readonly Output[];
  /** The paths to move into place: each changed file, or its topmost directory that doesn't exist yet. */
  readonly replaced: ReadonlySet<string>;
  /** Files that are no longer needed, and foreign files in option directories. */
  readonly removed: readonly { readonly path: string; readonly secret: boolean }[];
  /** The data that would be lost. `--force` accepts the loss. */
  readonly problems: readonly OutputProblem[];
}

export function validateCluster(shown: string, old: Manifest | undefined, cluster: string): OutputProblem | undefined {
  if (old === undefined || old.cluster === cluster) return undefined;
  return outputProblem(otherCluster, { directory: shown, found: old.cluster, cluster });
}

/** Compares the nodes in the order of the cluster file, then the nodes that were removed from it. `selected` limits both. */
export async function* compareNodes(
  old: OldTree,
  { trees, common = [], format }: ClusterOutput,
  selected: ReadonlySet<string> | undefined,
): AsyncIterable<NodeComparison | OutputProblem> {
  for (const tree of trees.nodes()) {
    const { node } = tree;
    if (selected?.has(node) === false) {
      const entry = old.manifest?.entries.get(node);
      if (entry !== undefined) yield { node, entry, files: undefined };
      continue;
    }
    const output = await format(tree, old.digest);
    // An unchanged manifest entry has the same paths, which were already validated.
    const problem = output.entry === old.manifest?.entries.get(node) ? undefined : validatePaths(tree);
    yield (
      problem ?? {
        node,
        entry: output.entry,
        files: compareFiles(old, node, output),
        ignored: secretPaths(output.outputs),
      }
    );
  }
  const names = new Set(trees.nodeNames);
  for (const [node, entry] of old.manifest?.entries ?? []) {
    if (names.has(node)) continue;
    if (selected !== undefined) yield { node, entry, files: undefined };
    else yield { node, entry: undefined, files: compareFiles(old, node, { outputs: [], optionFolders: [] }) };
  }
  if (selected !== undefined) return;
  const files = compareFiles(old, "", { outputs: common, optionFolders: [] });
  if (files.changed.length + files.removed.length + files.problems.length > 0)
    yield { node: "", entry: undefined, files };
}

function compareFiles(
  old: OldTree,
  node: string,
  { entry, outputs, optionFolders }: Omit<NodeOutput, "entry"> & { readonly entry?: string },
): FileComparison {
  const known = old.manifest?.entries.get(node);
  const [first] = outputs;
  // A new node. All its files are in one new directory, so there is nothing to compare or overwrite.
  if (node !== "" && known === undefined && first !== undefined && !old.names.has(topOf(first.path)))
    return { unchanged: 0, changed: outputs, replaced: new Set([topOf(first.path)]), removed: [], problems: [] };
  const isDirectory = directoryLookup(old.root);
  const wanted = new Set(outputs.map(({ path }) => path));
  const folders = optionFolders.filter(({ path }) => isDirectory(path));
  const states = outputs.map((output) => (isDirectory(parentOf(output.path)) ? stateOf(old, output) : "changed"));
  const unwanted = straysIn(old.root, wanted, folders, isDirectory);
  const changed = outputs.filter((_, index) => states[index] !== "same");
  // Most compiles change few nodes. The manifest entry of an unchanged node doesn't have to be parsed.
  if (entry !== undefined && entry === known && unwanted.length === 0 && changed.length === 0)
    return { unchanged: outputs.length, changed, replaced: new Set(), removed: [], problems: [] };

  const record = writtenFiles(old.manifest, node);
  const written = record ?? new Map<string, WrittenFile>();
  const problems = new Map<string, OutputProblem>();
  if (record === undefined) {
    const what = `the entry for ${node === "" ? "common files" : node} is invalid`;
    problems.set(MANIFEST, manifestDamage(old.root, old.shown, { node, what }));
  }
  const replaced = new Set<string>();
  for (const [index, output] of outputs.entries()) {
    if (states[index] === "same") continue;
    let { path } = output;
    // The file itself, or its topmost ancestor that is missing or isn't a directory.
    while (!isDirectory(parentOf(path))) path = parentOf(path);
    if (replaced.has(path)) continue;
    replaced.add(path);
    if (states[index] === "other mode") continue;
    for (const [lost, problem] of losses(old, path, written)) problems.set(lost, problem);
  }
  const stale = [...written.values()].filter(({ path }) => {
    if (wanted.has(path) || !isDirectory(parentOf(path))) return false;
    const status = lstatSync(`${old.root}/${path}`, { throwIfNoEntry: false });
    return status !== undefined && !status.isDirectory();
  });
  for (const file of stale) {
    const problem = lossOf(old, file.path, file, "deleted");
    if (problem !== undefined && !problems.has(file.path)) problems.set(file.path, problem);
  }
  const strays = unwanted.filter((path) => !written.has(path));
  for (const path of strays) problems.set(path, outputProblem(stray, { path: `${old.shown}/${path}` }));
  return {
    unchanged: outputs.length - changed.length,
    changed,
    replaced,
    removed: [...stale, ...strays.map((path) => ({ path, secret: true }))],
    problems: [...problems.values()],
  };
}

/** Returns a cached test of whether a path is a directory that is reached without following links. */
export function directoryLookup(root: string): (path: string) => boolean {
  const known = new Map([["", true]]);
  const isDirectory = (path: string): boolean => {
    const answer = known.get(path);
    if (answer !== undefined) return answer;
    const status = isDirectory(parentOf(path)) ? lstatSync(`${root}/${path}`, { throwIfNoEntry: false }) : undefined;
    const found = status?.isDirectory() === true;
    known.set(path, found);
    return found;
  };
  return isDirectory;
}

/** Node would convert the string "utf8" to such an object on every call, which is a fifth of the time to read a small file. */
const asText = { encoding: "utf8" } as const;

function stateOf({ root }: OldTree, { path, kind, mode, content }: Output): "same" | "other mode" | "changed" {
  const status = lstatSync(`${root}/${path}`, { throwIfNoEntry: false });
  if (status === undefined) return "changed";
  if (kind === "link")
    return status.isSymbolicLink() && readlinkSync(`${root}/${path}`) === content ? "same" : "changed";
  if (!status.isFile() || status.size !== Buffer.byteLength(content)) return "changed";
  const hasContent =
    typeof content === "string"
      ? readFileSync(`${root}/${path}`, asText) === content
      : readFileSync(`${root}/${path}`).equals(content);
  if (!hasContent) return "changed";
  return (status.mode & 0o7777) === mode ? "same" : "other mode";
}

/** Files that the daemon would read as options, but that aren't generated for the node. */
function straysIn(
  root: string,
  wanted: ReadonlySet<string>,
  optionFolders: readonly OptionFolder[],
  isDirectory: (path: string) => boolean,
): readonly string[] {
  const folders = new Map(optionFolders.map(({ path, ignores }) => [path, ignores]));
  // Options with several parts, such as attributes, are directories of their own.
  for (const path of wanted) {
    const ignores = folders.get(parentOf(parentOf(path)));
    if (ignores !== undefined) folders.set(parentOf(path), ignores);
  }
  const found: string[] = [];
  for (const [folder, ignores] of folders) {
    const names = attempt(() => readdirSync(`${root}/${folder}`), "ENOENT", "ENOTDIR");
    for (const name of "errno" in names ? [] : names) {
      const path = `${folder}/${name}`;
      if (!wanted.has(path) && !new RegExp(ignores).test(name) && !isDirectory(path)) found.push(path);
    }
  }
  return found.sort();
}

/** The files that would be lost by replacing a file or a whole directory. */
function* losses(
  old: OldTree,
  path: string,
  written: ReadonlyMap<string, WrittenFile>,
): Iterable<readonly [string, OutputProblem]> {
  const status = lstatSync(`${old.root}/${path}`, { throwIfNoEntry: false });
  if (status === undefined) return;
  if (status.isDirectory()) {
    for (const name of readdirSync(`${old.root}/${path}`).sort()) yield* losses(old, `${path}/${name}`, written);
    return;
  }
  const problem = lossOf(old, path, written.get(path), "overwritten");
  if (problem !== undefined) yield [path, problem];
}

/** Nothing is lost if the file is unchanged since mesosc wrote it. */
function lossOf(
  { root, shown, digest }: OldTree,
  path: string,
  written: WrittenFile | undefined,
  fate: "overwritten" | "deleted",
): OutputProblem | undefined {
  const status = lstatSync(`${root}/${path}`);
  if (written === undefined) {
    return outputProblem(foreign, { path: `${shown}/${path}`, is: kindOf(status), replaceable: true });
  }
  const isWritten = (): boolean =>
    written.secret && written.digest === undefined
      ? !isNewerThanManifest(status, root)
      : digest(readFileSync(`${root}/${path}`), written.secret) === written.digest;
  const isSame =
    written.target === undefined
      ? status.isFile() && isWritten()
      : status.isSymbolicLink() && readlinkSync(`${root}/${path}`) === written.target;
  return isSame ? undefined : outputProblem(edited, { path: `${shown}/${path}`, fate });
}
