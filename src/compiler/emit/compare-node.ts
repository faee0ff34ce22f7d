// Compares the generated files of each node with those on disk, and reports what replacing them would destroy.
import { lstatSync } from "node:fs";
import { secretPaths } from "./ignore-file.ts";
import { manifestDamage, writtenFiles, type Manifest, type WrittenFile, isForExampleHosts } from "./manifest.ts";
import {
  checkForLoss,
  compareWithDisk,
  findOverwrittenData,
  findStrays,
  type FileState,
  type OldTree,
} from "./old-tree.ts";
import {
  MANIFEST,
  NO_NODE,
  parentOf,
  validatePaths,
  topOf,
  type ClusterOutput,
  type NodeOutput,
  type Output,
} from "./output.ts";
import { otherCluster, stray } from "./output-codes.ts";
import { directoryLookup } from "./own-files.ts";
import { outputProblem, type OutputProblem } from "./problem.ts";

/** The effect of a compile on one node, or on the files that belong to no node. */
export interface NodeComparison {
  /** A name, or `NO_NODE`. */
  readonly node: string;
  /** The node's line in the new manifest; undefined for `NO_NODE`, and if the node is no longer in the cluster. */
  readonly entry: string | undefined;
  /** Undefined if the node was not selected. */
  readonly files: FileComparison | undefined;
  /** The node's files that Git must ignore, changed or not. */
  readonly ignored?: readonly string[];
  /** The node's files that depend on the digest key, changed or not. */
  readonly keyed?: readonly string[];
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

/** With `selected`, only those nodes are compared, and the others keep their files and their entries in the manifest. */
export async function* compareNodes(
  old: OldTree,
  { trees, common = [], format }: ClusterOutput,
  selected: ReadonlySet<string> | undefined,
): AsyncIterable<NodeComparison | OutputProblem> {
  // 1. The nodes of the cluster file. The new manifest lists them in this order.
  for (const tree of trees.nodes()) {
    const { node } = tree;
    const oldEntry = old.manifest?.entries.get(node);
    if (selected?.has(node) === false) {
      if (oldEntry !== undefined) yield { node, entry: oldEntry, files: undefined };
      continue;
    }
    const output = await format(tree, old.digest);
    const { entry, outputs } = output;
    // An unchanged manifest entry has the same paths, which were already validated.
    const invalidPath = entry === oldEntry ? undefined : validatePaths(tree);
    const keyed = outputs.filter(({ isKeyed }) => isKeyed === true).map(({ path }) => path);
    yield invalidPath ?? { node, entry, files: compareFiles(old, node, output), ignored: secretPaths(outputs), keyed };
  }

  // 2. The nodes that were removed from the cluster file.
  const currentNodes = new Set(trees.nodeNames);
  for (const [node, entry] of old.manifest?.entries ?? []) {
    if (currentNodes.has(node)) continue;
    if (selected !== undefined) yield { node, entry, files: undefined };
    else yield { node, entry: undefined, files: compareFiles(old, node, { outputs: [], optionFolders: [] }) };
  }

  // 3. The files that belong to no node.
  if (selected !== undefined) return;
  const files = compareFiles(old, NO_NODE, { outputs: common, optionFolders: [] });
  const hasDifferences = files.changed.length + files.removed.length + files.problems.length > 0;
  if (hasDifferences) yield { node: NO_NODE, entry: undefined, files };
}

/** Reports a directory that has the output of a different cluster. */
export function validateCluster(shown: string, old: Manifest | undefined, cluster: string): OutputProblem | undefined {
  if (old === undefined || old.cluster === cluster || isForExampleHosts(old)) return undefined;
  return outputProblem(otherCluster, { directory: shown, found: old.cluster, cluster });
}

function compareFiles(
  old: OldTree,
  node: string,
  { entry, outputs, optionFolders }: Omit<NodeOutput, "entry"> & { readonly entry?: string },
): FileComparison {
  const oldEntry = old.manifest?.entries.get(node);

  // All files of a node share one entry of the root, such as `zk1/`. If that is new too, nothing can be overwritten.
  const isNewNode = node !== NO_NODE && oldEntry === undefined;
  const top = outputs[0] && topOf(outputs[0].path);
  if (isNewNode && top !== undefined && !old.names.has(top))
    return { unchanged: 0, changed: outputs, replaced: new Set([top]), removed: [], problems: [] };

  const isDirectory = directoryLookup(old.root);
  const wanted = new Set(outputs.map(({ path }) => path));
  const changes = findChanges(old, outputs, isDirectory);
  const strays = findStrays(old.root, wanted, optionFolders, isDirectory);
  const unchanged = outputs.length - changes.size;

  // Most compiles change few nodes. Returning here saves parsing the manifest entries of the others.
  const hasSameEntry = entry !== undefined && entry === oldEntry;
  if (hasSameEntry && strays.length === 0 && changes.size === 0)
    return { unchanged, changed: [], replaced: new Set(), removed: [], problems: [] };

  const written = writtenFiles(old.manifest, node);
  const replaced = findReplacedPaths(changes, isDirectory);
  const obsolete = [...(written?.values() ?? [])].filter(
    ({ path }) => !wanted.has(path) && isExistingFile(old, path, isDirectory),
  );
  // A stray that mesosc wrote is merely obsolete.
  const foreignStrays = strays.filter((path) => written?.has(path) !== true);
  return {
    unchanged,
    changed: [...changes.keys()],
    replaced: new Set(replaced.keys()),
    // A foreign file may contain a secret, so a diff must not show it.
    removed: [...obsolete, ...foreignStrays.map((path) => ({ path, secret: true }))],
    problems: reportLosses(old, node, written, { replaced, obsolete, foreignStrays }),
  };
}

type IsDirectory = (path: string) => boolean;

function findChanges(
  old: OldTree,
  outputs: readonly Output[],
  isDirectory: IsDirectory,
): ReadonlyMap<Output, FileState> {
  const changes = new Map<Output, FileState>();
  for (const output of outputs) {
    const state = isDirectory(parentOf(output.path)) ? compareWithDisk(old, output) : "changed";
    if (state !== "same") changes.set(output, state);
  }
  return changes;
}

/** For each change, the file itself, or its topmost ancestor that is missing or isn't a directory. */
function findReplacedPaths(
  changes: ReadonlyMap<Output, FileState>,
  isDirectory: IsDirectory,
): ReadonlyMap<string, FileState> {
  const replaced = new Map<string, FileState>();
  for (const [output, state] of changes) {
    let { path } = output;
    while (!isDirectory(parentOf(path))) path = parentOf(path);
    if (!replaced.has(path)) replaced.set(path, state);
  }
  return replaced;
}

/** A link counts as a file. A file behind a linked directory doesn't, because it may be outside the output directory. */
function isExistingFile({ root }: OldTree, path: string, isDirectory: IsDirectory): boolean {
  if (!isDirectory(parentOf(path))) return false;
  const status = lstatSync(`${root}/${path}`, { throwIfNoEntry: false });
  return status !== undefined && !status.isDirectory();
}

interface AffectedPaths {
  readonly replaced: ReadonlyMap<string, FileState>;
  readonly obsolete: readonly WrittenFile[];
  readonly foreignStrays: readonly string[];
}

/** Reports at most one problem for each path. `written` is undefined if the node's entry in the manifest is damaged. */
function reportLosses(
  old: OldTree,
  node: string,
  written: ReadonlyMap<string, WrittenFile> | undefined,
  { replaced, obsolete, foreignStrays }: AffectedPaths,
): readonly OutputProblem[] {
  const problems = new Map<string, OutputProblem>();
  if (written === undefined) {
    const what = `the entry for ${node === NO_NODE ? "common files" : node} is invalid`;
    problems.set(MANIFEST, manifestDamage(old.root, old.shown, { node, what }));
  }
  for (const [path, state] of replaced) {
    // The file already has the new content, so nothing is lost.
    if (state === "other mode") continue;
    for (const [lost, problem] of findOverwrittenData(old, path, written ?? new Map())) problems.set(lost, problem);
  }
  for (const file of obsolete) {
    const problem = checkForLoss(old, file.path, file, "deleted");
    if (problem !== undefined && !problems.has(file.path)) problems.set(file.path, problem);
  }
  for (const path of foreignStrays) problems.set(path, outputProblem(stray, { path: `${old.shown}/${path}` }));
  return [...problems.values()];
}
