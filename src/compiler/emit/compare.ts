// Shows what a compile would change, for `compile --check`. Writes nothing and shows no secrets.
import { lstatSync, readdirSync, readFileSync, readlinkSync } from "node:fs";
import { compareNodes, validateCluster, type FileComparison, type NodeComparison } from "./compare-node.ts";
import { createKey, digestWith, readKey, sha256, withoutKeyedDigests } from "./digest.ts";
import {
  commonRecord,
  createManifestWriter,
  headerText,
  readManifest,
  writtenFiles,
  type WrittenFile,
} from "./manifest.ts";
import { KEY, MANIFEST, NO_NODE, parentOf, type ClusterOutput, type Output } from "./output.ts";
import type { OldTree } from "./old-tree.ts";
import { locateFor } from "./output-folder.ts";
import { damaged, unwritable } from "./output-codes.ts";
import { withoutOwnCode } from "./own-code.ts";
import { directoryLookup } from "./own-files.ts";
import { OutputError, outputProblem, type OutputProblem } from "./problem.ts";
import type { WriteOptions } from "./write-outcome.ts";
import { errnoOf, pathOf } from "./system.ts";
import { asText, unifiedDifference, type Side } from "./unified.ts";

/** A file or link that would be different. */
export interface ChangedFile {
  /** Inside the output directory. */
  readonly path: string;
  readonly change: "add" | "change" | "remove";
  /** A unified diff, ending in a newline. */
  readonly text: string;
}

export interface CompareOptions extends Pick<WriteOptions, "version" | "nodes" | "keyFile"> {
  /** Receives numbers of files with secrets or their digests that can't be compared, because the digest key is missing. */
  readonly onSkip?: (count: number) => void;
  /** Called with the version that wrote the directory, if files differ only in mesosc's own code. They don't count as changes. */
  readonly onOtherCode?: (version: string) => void;
}

type Changes = AsyncIterable<ChangedFile | OutputProblem>;

/** The files that mesosc wrote for a node, by path. Undefined if the node's manifest entry is damaged. */
type WrittenFiles = ReadonlyMap<string, WrittenFile> | undefined;

type SelectedNode = NodeComparison & { readonly files: FileComparison };

/** The existing output directory, and the circumstances in which a difference from it isn't a change. */
interface Baseline {
  readonly old: OldTree;
  /** Whether the digest key was found, in the output directory or in secrets/. Comparing digests of secrets requires it. */
  readonly hasKey: boolean;
  /** Without the key, a plan can't detect a changed secret, so the files at these paths can't be compared. */
  readonly uncertainPaths: RegExp | undefined;
  /**
   * A fresh clone lacks the files that Git ignores, although the manifest has their digests. It is recognized by the missing
   * copy of the key in the output directory. `hasKey` is still true if secrets/ has the key.
   */
  readonly isClone: boolean;
  /** The version of mesosc that wrote the directory. */
  readonly writtenBy: string;
  /** Whether that version differs from the running one, so that mesosc's own code in the directory may differ too. */
  readonly isOtherVersion: boolean;
  /** Whether both outputs have common files, such as a playbook, and a different version wrote the existing ones. */
  readonly hasOtherPlaybook: boolean;
  /** The header that the manifest has if nothing has changed. */
  readonly expectedHeader: string;
}

/** The changes that `writeOutput` would make, and the problems that would stop it. */
export async function* compareOutput(output: ClusterOutput, directory: string, options: CompareOptions): Changes {
  try {
    const folder = locateFor(output.trees, directory, "read");
    if ("code" in folder) {
      yield folder;
      return;
    }
    const { root, status } = folder;
    const manifest = readManifest(root, directory);
    if (manifest !== undefined && "code" in manifest) {
      yield manifest;
      return;
    }
    const names = new Set(status === undefined ? [] : readdirSync(root));
    const key = readKey({ root, keyFile: options.keyFile });
    // Manifest entries can't be built without a key. The digests from a temporary key are ignored in the comparison.
    const digest = digestWith(key ?? createKey());
    const old: OldTree = { root, shown: directory, names, manifest, digest };
    yield* compareWith(createBaseline(old, output, options, key !== undefined), output, options);
  } catch (error) {
    const errno = errnoOf(error);
    if (error instanceof OutputError) yield error.problem;
    else if (errno === undefined) throw error;
    else yield outputProblem(unwritable, { path: pathOf(error) ?? directory, directory, errno });
  }
}

function createBaseline(
  old: OldTree,
  output: ClusterOutput,
  { version, nodes }: CompareOptions,
  hasKey: boolean,
): Baseline {
  const isClone = !old.names.has(KEY);
  const writtenBy = readVersion(old.manifest?.header ?? "") ?? version;
  const isOtherVersion = writtenBy !== version;
  const uncertainPaths = hasKey ? undefined : output.uncertainPaths;

  const oldCommon = old.manifest?.common ?? "";
  const newCommon = commonRecord(output.common ?? [], old.digest);
  const hasOtherPlaybook = isOtherVersion && oldCommon !== "" && newCommon !== "";
  // The common files belong to no node, so they aren't compared if nodes are selected.
  const keepsCommon = nodes !== undefined || hasOtherPlaybook || uncertainPaths !== undefined;
  // The header keeps the old version, because a different version alone is not a change.
  const expectedHeader = headerText(writtenBy, output.trees.cluster, keepsCommon ? oldCommon : newCommon);
  return { old, hasKey, uncertainPaths, isClone, writtenBy, isOtherVersion, hasOtherPlaybook, expectedHeader };
}

/** The version of mesosc in a manifest's header. The header isn't complete JSON, because it ends before the first node. */
function readVersion(header: string): string | undefined {
  return /"mesosc":"([^"]*)"/.exec(header)?.[1];
}

async function* compareWith(baseline: Baseline, output: ClusterOutput, options: CompareOptions): Changes {
  const { old } = baseline;
  // Only the writer's verdict is needed, so its text is discarded.
  const manifest = createManifestWriter(old.manifest, baseline.expectedHeader, () => {});
  const otherCluster = validateCluster(old.shown, old.manifest, output.trees.cluster);
  if (otherCluster !== undefined) yield otherCluster;

  let hasChangedFiles = false;
  for await (const comparison of compareNodes(old, output, options.nodes)) {
    if ("code" in comparison) {
      yield comparison;
      continue;
    }
    const { entry, files } = comparison;
    // Removed nodes and the common files have no entry in the new manifest.
    if (entry !== undefined) manifest.addNode(chooseEntry(baseline, comparison, entry));
    // The files of a node that `--node` excludes aren't compared.
    if (files === undefined) continue;

    // Edited and foreign files are shown as diffs instead of problems.
    yield* files.problems.filter(({ code }) => code === damaged.code);
    for (const change of describeNodeChanges(baseline, { ...comparison, files }, options)) {
      hasChangedFiles = true;
      yield change;
    }
  }

  // Any changed file also changes the manifest, so the manifest is reported only if nothing else differs.
  if (!hasChangedFiles && manifest.finish() === "changed") yield describeManifestChange(old);
}

/** The manifest writer compares text, so it gets the old entry if the differences from the new one don't count. */
function chooseEntry(baseline: Baseline, comparison: NodeComparison, newEntry: string): string {
  const oldEntry = baseline.old.manifest?.entries.get(comparison.node) ?? "";
  return areEquivalent(baseline, comparison, oldEntry, newEntry) ? oldEntry : newEntry;
}

function* describeNodeChanges(
  baseline: Baseline,
  comparison: SelectedNode,
  options: CompareOptions,
): Iterable<ChangedFile> {
  const { old } = baseline;
  const { node, files, ignored } = comparison;
  const written = writtenFiles(old.manifest, node);
  const isCompared = ({ path }: { readonly path: string }): boolean =>
    !dependsOnMissingKey(baseline, comparison, path) || !isAsWritten(old, path, written);
  const changed = selectChanges(baseline, files.changed.filter(isCompared), ignored, written, options);
  const removed = files.removed.filter(isCompared);
  options.onSkip?.([...files.changed, ...files.removed].filter((file) => !isCompared(file)).length);
  if (changed.length === 0 && removed.length === 0) return;
  if (differsOnlyInOwnCode(baseline, comparison, changed, written)) {
    options.onOtherCode?.(baseline.writtenBy);
    return;
  }
  for (const file of changed) {
    // The diff also shows the old content, which may be a secret even if the new content isn't.
    const isSecret = file.secret || written?.get(file.path)?.secret === true;
    yield describeChange(old, file.path, toSide(file), isSecret);
  }
  for (const { path, secret } of removed) yield describeChange(old, path, undefined, secret);
}

/** The node's entry in the manifest has the same records as its keyed files, so it still shows all changes but those of secrets. */
function dependsOnMissingKey(
  { hasKey, uncertainPaths }: Baseline,
  { keyed = [] }: NodeComparison,
  path: string,
): boolean {
  return !hasKey && (keyed.includes(path) || uncertainPaths?.test(path) === true);
}

/** Whether two manifest entries of a node are equal, apart from the digests that can't be compared. */
function areEquivalent(baseline: Baseline, comparison: NodeComparison, oldEntry: string, newEntry: string): boolean {
  const { node } = comparison;
  const isSkipped = (path: string): boolean => dependsOnMissingKey(baseline, comparison, node + path);
  const normalize = (entry: string): string => {
    const comparable = baseline.isOtherVersion ? withoutOwnCode(node, entry) : entry;
    return baseline.hasKey ? comparable : withoutKeyedDigests(withoutFiles(comparable, isSkipped));
  };
  return normalize(oldEntry) === normalize(newEntry);
}

/** Removes the records of some of a playbook's files from a node's entry. */
function withoutFiles(entry: string, isSkipped: (path: string) => boolean): string {
  return entry.replaceAll(/,\{"path":"([^"]+)",[^{}]*\}/g, (record: string, path: string) =>
    isSkipped(path) ? "" : record,
  );
}

/** The changed files of a node, without those that differ only because Git doesn't store everything. */
function selectChanges(
  { old, isClone, hasKey }: Baseline,
  changed: readonly Output[],
  ignoredByGit: NodeComparison["ignored"],
  written: WrittenFiles,
  { onSkip }: CompareOptions,
): readonly Output[] {
  const isMissing = (path: string): boolean => written?.has(path) === true && readSide(old.root, path) === undefined;
  const notCloned = isClone ? (ignoredByGit?.filter(isMissing) ?? []) : [];
  const remaining = changed.filter(({ path }) => !notCloned.includes(path));
  // With the key, the digests in the manifest entry still show a change to a file that wasn't cloned.
  if (!hasKey) onSkip?.(changed.length - remaining.length);
  return isClone ? remaining.flatMap((file) => ignorePrivateMode(old, file)) : remaining;
}

/** Whether a file has the content that the manifest lists, or is in neither the manifest nor the directory. */
function isAsWritten(old: OldTree, path: string, written: WrittenFiles): boolean {
  const existing = readSide(old.root, path);
  if (existing === undefined) return written?.has(path) === false;
  return existing.kind === "file" && sha256(existing.text ?? "") === written?.get(path)?.digest;
}

/** Git doesn't store that a file is private. Unless the file has secrets, only a change of its text counts in a clone. */
function ignorePrivateMode(old: OldTree, file: Output): readonly Output[] {
  const isPrivateWithoutSecrets = file.mode === 0o600 && !file.secret;
  const existing = isPrivateWithoutSecrets ? readSide(old.root, file.path) : undefined;
  if (existing?.kind !== "file" || file.kind !== "file") return [file];
  return existing.text === file.content ? [] : [{ ...file, mode: existing.mode }];
}

/** If the configuration is the same and nobody has touched the files, only mesosc's version can explain their differences. */
function differsOnlyInOwnCode(
  baseline: Baseline,
  comparison: SelectedNode,
  changed: readonly Output[],
  written: WrittenFiles,
): boolean {
  const { old, isOtherVersion, hasOtherPlaybook } = baseline;
  const { node, entry = "", files } = comparison;
  if (!isOtherVersion || files.problems.length > 0) return false;
  const areFilesIntact = (): boolean => changed.every((file) => isIntact(old, file, written));
  // The common files have no entry to compare. All of them count as mesosc's own code.
  if (node === NO_NODE) return hasOtherPlaybook && areFilesIntact();
  const oldEntry = old.manifest?.entries.get(node) ?? "";
  return areEquivalent(baseline, comparison, oldEntry, entry) && areFilesIntact();
}

/** Whether a file was neither deleted nor given a different mode after mesosc wrote it. An edit is reported as a problem. */
function isIntact(old: OldTree, { path, mode }: Output, written: WrittenFiles): boolean {
  const existing = readSide(old.root, path);
  if (existing !== undefined) return existing.mode === mode;
  // A file that mesosc never wrote is new, not deleted.
  return written?.has(path) === false;
}

/** `after` is undefined if the file would be removed. */
function describeChange(old: OldTree, path: string, after: Side | undefined, isSecret: boolean): ChangedFile {
  const before = readSide(old.root, path);
  const change = before === undefined ? "add" : after === undefined ? "remove" : "change";
  return { path, change, text: unifiedDifference(path, before, after, isSecret ? "secret" : "shown") };
}

function describeManifestChange({ manifest }: OldTree): ChangedFile {
  const text = `diff --git a/${MANIFEST} b/${MANIFEST}\nManifests a/${MANIFEST} and b/${MANIFEST} differ\n`;
  return { path: MANIFEST, change: manifest === undefined ? "add" : "change", text };
}

/** The new side of a diff. */
function toSide({ kind, mode, content }: Output): Side {
  return { kind, mode, text: typeof content === "string" ? content : asText(content) };
}

/** Reads the old side of a diff from the disk; undefined if the path doesn't exist. Doesn't follow symbolic links. */
function readSide(root: string, path: string): Side | undefined {
  const isReachable = directoryLookup(root)(parentOf(path));
  const status = isReachable ? lstatSync(`${root}/${path}`, { throwIfNoEntry: false }) : undefined;
  if (status === undefined) return undefined;
  if (status.isSymbolicLink()) return { kind: "link", mode: 0, text: readlinkSync(`${root}/${path}`) };
  if (!status.isFile()) return { kind: "other", mode: 0, text: undefined };
  return { kind: "file", mode: status.mode & 0o7777, text: asText(readFileSync(`${root}/${path}`)) };
}
