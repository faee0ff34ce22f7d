// Updates the files in an output directory: those of the nodes, the digest key, .gitignore and the manifest.
import { appendFileSync, chmodSync, readdirSync, writeFileSync } from "node:fs";
import { compareNodes, validateCluster } from "./compare-node.ts";
import { createKey, digestWith, readKey, readKeyFile } from "./digest.ts";
import { ignoreText } from "./ignore-file.ts";
import {
  commonRecord,
  createManifestWriter,
  headerText,
  readManifest,
  writtenFiles,
  type Manifest,
} from "./manifest.ts";
import type { OldTree } from "./old-tree.ts";
import { IGNORE, KEY, MANIFEST, NO_NODE, SOURCES, STAGING, type ClusterOutput, type Digest } from "./output.ts";
import { notOurs, settings } from "./output-codes.ts";
import type { OutputFolder } from "./output-folder.ts";
import { outputProblem, type OutputProblem } from "./problem.ts";
import { Transaction, type RequireStaging } from "./transaction.ts";
import { failWith, type Counts, type NodeCounts, type WriteOptions, type WriteOutcome } from "./write-outcome.ts";

/** The state that the steps of `updateFiles` share. */
interface Update {
  readonly output: ClusterOutput;
  readonly options: WriteOptions;
  readonly old: OldTree;
  readonly key: DigestKey;
  readonly transaction: Transaction;
}

export async function updateFiles(
  output: ClusterOutput,
  folder: OutputFolder,
  options: WriteOptions,
  requireStaging: RequireStaging,
): Promise<WriteOutcome> {
  // 1. Check that the directory is empty, or has the output of this cluster.
  const { root, shown } = folder;
  const names = readdirSync(root).filter((name) => name !== STAGING);
  const { manifest, refusal } = inspectDirectory(folder, names, output.trees.cluster);
  // A project's settings have the same file name as the manifest. Not even --force overwrites them.
  const isForced = options.force === true && refusal?.code !== settings.code;
  if (refusal !== undefined && !isForced) return failWith(refusal);

  const key = loadDigestKey(root, options.keyFile);
  const old: OldTree = { root, shown, names: new Set(names), manifest, digest: key.digest };
  const transaction = new Transaction(old, requireStaging, options.mayChangeDirectory);
  const update: Update = { output, options, old, key, transaction };

  // 2. Generate the nodes, and stage the files that differ.
  const manifestWriter = startManifest(update);
  const { counts, secretPaths, problems } = await stageNodes(update, manifestWriter);
  if (problems.length > 0) return failWith(...problems);

  // 3. Stage mesosc's own files. This follows the nodes, because only their files show whether there are secrets.
  stageDigestKey(update);
  stageIgnoreFile(update, secretPaths);
  finishManifest(update, manifestWriter);

  // 4. Move everything into place. No existing file has changed before this step.
  const problem = transaction.commit();
  if (problem !== undefined) return failWith(problem);
  return { result: { ...sumCounts(counts), nodes: counts, changed: transaction.hasChanges }, problems: [] };
}

/** Returns the manifest if it is intact, and the reason not to write to the directory if there is one. */
function inspectDirectory(
  folder: OutputFolder,
  names: readonly string[],
  cluster: string,
): { readonly manifest?: Manifest; readonly refusal: OutputProblem | undefined } {
  const found = readManifest(folder.root, folder.shown);
  if (found === undefined) return { refusal: validateEmpty(folder, names) };
  if ("code" in found) return { refusal: found };
  return { manifest: found, refusal: validateCluster(folder.shown, found, cluster) };
}

function validateEmpty({ shown }: OutputFolder, names: readonly string[]): OutputProblem | undefined {
  // A fresh clone can have the committed variables of the rollout.
  const others = names.filter((name) => ![KEY, SOURCES, IGNORE, "group_vars", "host_vars"].includes(name)).sort();
  if (others.length === 0) return undefined;
  return outputProblem(notOurs, { directory: shown, some: others.slice(0, 3), count: others.length });
}

/** The key for the digests of secrets. It is saved only if a secret was hashed with it. */
interface DigestKey {
  readonly text: string;
  readonly digest: Digest;
  isUsed: boolean;
}

function loadDigestKey(root: string, keyFile: string | undefined): DigestKey {
  const text = readKey({ root, keyFile }) ?? createKey();
  const digest = digestWith(text);
  const key: DigestKey = {
    text,
    isUsed: false,
    digest(content, isSecret) {
      key.isUsed ||= isSecret;
      return digest(content, isSecret);
    },
  };
  return key;
}

type ManifestWriter = ReturnType<typeof createManifestWriter>;

function startManifest({ output, options, old, transaction }: Update): ManifestWriter {
  // A partial compile doesn't write the files that belong to no node, so it keeps their record.
  const isPartial = options.nodes !== undefined;
  const common = isPartial ? (old.manifest?.common ?? "") : commonRecord(output.common ?? [], old.digest);
  const header = headerText(options.version, output.trees.cluster, common);
  return createManifestWriter(old.manifest, header, (text) => appendFileSync(transaction.stagedPath(MANIFEST), text));
}

interface StagedNodes {
  readonly counts: readonly NodeCounts[];
  readonly secretPaths: readonly string[];
  readonly problems: readonly OutputProblem[];
}

const maxProblems = 100;

/** After a problem, the remaining nodes are only compared, so that one run reports their problems too. */
async function stageNodes(
  { output, options, old, transaction }: Update,
  manifestWriter: ManifestWriter,
): Promise<StagedNodes> {
  const { force = false, nodes: selected, progress } = options;
  const counts: NodeCounts[] = [];
  const secretPaths: string[] = [];
  const problems: OutputProblem[] = [];
  for await (const comparison of compareNodes(old, output, selected)) {
    if ("code" in comparison) {
      problems.push(comparison);
      continue;
    }
    const { node, entry, files, ignored = [] } = comparison;
    if (entry !== undefined) manifestWriter.addNode(entry);
    if (files === undefined) continue;
    secretPaths.push(...ignored);

    if (!force) problems.push(...files.problems);
    if (problems.length >= maxProblems) break;
    if (problems.length === 0) transaction.addNodeFiles(files);

    if (node === NO_NODE) continue;
    const count = { node, written: files.changed.length, unchanged: files.unchanged, removed: files.removed.length };
    counts.push(count);
    progress?.(count);
  }
  if (problems.length === 0) transaction.flush();
  return { counts, secretPaths, problems: problems.slice(0, maxProblems) };
}

function stageDigestKey({ old, key, transaction }: Update): void {
  if (!key.isUsed || readKeyFile(`${old.root}/${KEY}`) !== undefined) return;
  writeFileSync(transaction.stagedPath(KEY), key.text, { mode: 0o600 });
  transaction.replace(KEY);
}

function stageIgnoreFile({ options, old, key, transaction }: Update, secretPaths: readonly string[]): void {
  const { nodes: selected } = options;
  // The nodes that a partial compile skips may have secrets that .gitignore doesn't list yet.
  const skippedNodes = [...(old.manifest?.entries.keys() ?? [])].filter((node) => selected?.has(node) === false);
  const paths = [...secretPaths, ...skippedNodes.flatMap((node) => listWrittenSecrets(old.manifest, node))];
  const hasSecrets = paths.length > 0 || key.isUsed || old.names.has(KEY);
  if (!hasSecrets) return;
  const keepsListedPaths = selected !== undefined;
  const text = ignoreText(old.root, paths, () => keepsListedPaths);
  if (text === undefined) return;
  // A read-only directory can do without the file, if nothing else changes.
  if (!transaction.hasChanges && !transaction.isWritable) return;
  writeFileSync(transaction.stagedPath(IGNORE), text);
  // First, so that Git ignores a new secret even if the compile is killed while it moves files.
  transaction.replace(IGNORE, "first");
}

function listWrittenSecrets(manifest: Manifest | undefined, node: string): readonly string[] {
  return [...(writtenFiles(manifest, node)?.values() ?? [])].flatMap(({ path, secret }) => (secret ? path : []));
}

function finishManifest({ transaction }: Update, manifestWriter: ManifestWriter): void {
  if (manifestWriter.finish() === "same") return;
  chmodSync(transaction.stagedPath(MANIFEST), 0o644);
  transaction.replace(MANIFEST);
}

function sumCounts(counts: readonly Counts[]): Counts {
  const sum = (key: keyof Counts): number => counts.reduce((total, count) => total + count[key], 0);
  return { written: sum("written"), unchanged: sum("unchanged"), removed: sum("removed") };
}
