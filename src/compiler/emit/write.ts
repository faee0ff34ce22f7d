// Writes a cluster to the output directory, either completely or not at all.
import { appendFileSync, chmodSync, mkdirSync, readdirSync, rmdirSync, statSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { tryTo } from "../../support/try-to.ts";
import { compareNodes, validateCluster } from "./compare-node.ts";
import { createKey, digestWith, readKey, readKeyFile } from "./digest.ts";
import { exchange, type Exchange } from "./exchange.ts";
import { ignoreText } from "./ignore-file.ts";
import {
  commonRecord,
  createManifestWriter,
  headerText,
  readManifest,
  writtenFiles,
  type Manifest,
} from "./manifest.ts";
import { IGNORE, KEY, MANIFEST, SOURCES, STAGING, type ClusterOutput, type Digest, type Output } from "./output.ts";
import { locateFor, type OutputFolder } from "./output-folder.ts";
import { busy, notOurs, settings, unwritable } from "./output-codes.ts";
import { outputProblem, type OutputProblem } from "./problem.ts";
import { createStage, writeToStage, type Stage } from "./stage.ts";
import { closeStaging, openStaging, type Staging } from "./staging.ts";
import { attempt, errnoOf, pathExists, pathOf } from "./system.ts";

export interface WriteOptions {
  /** The version of mesosc, for the manifest. */
  readonly version: string;
  /** The digest key in secrets/, for a directory that has no copy of it. */
  readonly keyFile?: string | undefined;
  /** Overwrite and delete files that mesosc did not create or that were edited. */
  readonly force?: boolean;
  /** Write only these nodes. */
  readonly nodes?: ReadonlySet<string> | undefined;
  /** Allows changing the working directory while files are written, which is faster. Only for the owner of the process. */
  readonly mayChangeDirectory?: boolean;
  /** Called after each node that was compared. */
  readonly progress?: (counts: NodeCounts) => void;
}

/** Numbers of files and links. */
export interface Counts {
  readonly written: number;
  readonly unchanged: number;
  readonly removed: number;
}

export interface NodeCounts extends Counts {
  readonly node: string;
}

export interface WriteResult extends Counts {
  /** In the order of the cluster file, followed by the nodes that were removed from it. */
  readonly nodes: readonly NodeCounts[];
  /** Whether anything in the directory changed, including the manifest. */
  readonly changed: boolean;
}

/** If there is no result, the directory is unchanged, and `problems` has the reasons. */
export interface WriteOutcome {
  readonly result: WriteResult | undefined;
  readonly problems: readonly OutputProblem[];
}

const maxProblems = 100;
/** The number of files to write in one batch. Alternating between generating and writing for each node takes a tenth longer. */
const maxPending = 500;

/**
 * Updates a directory so that it contains exactly the cluster's files, plus any foreign files that don't conflict. After a failure,
 * the directory is unchanged. After an interruption, the next command that opens it rolls it back. Throws only errors from
 * generating the files.
 */
export async function writeOutput(
  output: ClusterOutput,
  directory: string,
  options: WriteOptions,
): Promise<WriteOutcome> {
  const shown = directory.replace(/(?<=.)\/+$/, "");
  try {
    const folder = locateFor(output.trees, shown);
    if ("code" in folder) return failed(folder);
    const firstCreated = folder.status === undefined ? makeDirectories(folder.root) : undefined;
    let isBusy = false;
    try {
      const outcome = await writeLocked(output, folder, options);
      isBusy = outcome.problems.some(({ code }) => code === busy.code);
      return outcome;
    } finally {
      // The directories are empty if this compile failed, or if the compile that took over hasn't written to them yet.
      if (firstCreated !== undefined && !isBusy) removeEmpty(folder.root, firstCreated);
    }
  } catch (error) {
    const errno = errnoOf(error);
    if (errno === undefined) throw error;
    return failed(
      outputProblem(unwritable, { path: finalPath(pathOf(error) ?? shown, shown), directory: shown, errno }),
    );
  }
}

/** The final path of a staged file, for messages. */
function finalPath(path: string, shown: string): string {
  const [, inside] = /(?:\.mesosc|^\/proc\/self\/fd\/\d+)\/(?:stage\/|\.\.\/)?(.*)$/s.exec(path) ?? [];
  return inside === undefined ? path : `${shown}/${inside}`;
}

function failed(...problems: readonly OutputProblem[]): WriteOutcome {
  return { result: undefined, problems };
}

async function writeLocked(output: ClusterOutput, folder: OutputFolder, options: WriteOptions): Promise<WriteOutcome> {
  let staging: Staging | OutputProblem;
  try {
    staging = openStaging(`${folder.root}/${STAGING}`, folder.shown);
  } catch (error) {
    if (errnoOf(error) === undefined) throw error;
    // A read-only directory is an error only if something has to be written.
    return replaceFiles(output, folder, options, () => {
      throw error;
    });
  }
  if ("code" in staging) return failed(staging);
  try {
    return await replaceFiles(output, folder, options, () => staging);
  } finally {
    closeStaging(staging);
  }
}

/** Returns the topmost directory that it created. */
function makeDirectories(root: string): string {
  const first = mkdirSync(dirname(root), { recursive: true });
  // With `recursive`, Node reports a read-only disk as ENOENT.
  attempt(() => mkdirSync(root), "EEXIST");
  return first ?? root;
}

function removeEmpty(from: string, to: string): void {
  const failure = attempt(() => rmdirSync(from), "ENOTEMPTY", "ENOENT");
  if (failure === undefined && from !== to) removeEmpty(dirname(from), to);
}

async function replaceFiles(
  output: ClusterOutput,
  folder: OutputFolder,
  options: WriteOptions,
  staging: () => Staging,
): Promise<WriteOutcome> {
  const { force = false, nodes: selected, progress, version } = options;
  const { root } = folder;
  const names = readdirSync(root).filter((name) => name !== STAGING);
  const found = readManifest(root, folder.shown);
  const manifest = found === undefined || "code" in found ? undefined : found;
  const refusal =
    found === undefined
      ? validateEmpty(folder, names)
      : "code" in found
        ? found
        : validateCluster(folder.shown, manifest, output.trees.cluster);
  // --force replaces anything except settings.
  if (refusal !== undefined && (!force || refusal.code === settings.code)) return failed(refusal);

  let stage: Stage | undefined;
  const openStage = (): Stage => (stage ??= createStage(staging().path));
  const newKey = readKey({ root, keyFile: options.keyFile }) ?? createKey();
  const digestOf = digestWith(newKey);
  const used = { key: false };
  const digest: Digest = (content, secret) => {
    used.key ||= secret;
    return digestOf(content, secret);
  };
  const old = { root, shown: folder.shown, names: new Set(names), manifest, digest };
  const common = selected === undefined ? commonRecord(output.common ?? [], digest) : (manifest?.common ?? "");
  const header = headerText(version, output.trees.cluster, common);
  const writer = createManifestWriter(manifest, header, (text) => {
    appendFileSync(`${openStage().path}/${MANIFEST}`, text);
  });
  const problems: OutputProblem[] = [];
  const counts: NodeCounts[] = [];
  const pending: Output[] = [];
  const exchanges: Exchange[] = [];
  const ignored: string[] = [];
  const replace = (name: string): Exchange => ({
    name,
    old: names.length > 0 && pathExists(`${root}/${name}`),
    new: true,
  });
  const flush = (): void => writeToStage(openStage(), pending.splice(0), options.mayChangeDirectory);
  for await (const each of compareNodes(old, output, selected)) {
    if ("code" in each) {
      problems.push(each);
      continue;
    }
    const { node, entry, files } = each;
    if (entry !== undefined) writer.addNode(entry);
    if (files === undefined) continue;
    ignored.push(...(each.ignored ?? []));
    if (!force) problems.push(...files.problems);
    if (problems.length >= maxProblems) break;
    const { changed, replaced, removed, unchanged } = files;
    if (problems.length === 0) pending.push(...changed);
    if (pending.length >= maxPending) flush();
    const gone = removed.filter(({ path }) => !replaced.has(path));
    exchanges.push(...gone.map(({ path }) => ({ name: path, old: true, new: false })), ...[...replaced].map(replace));
    if (node === "") continue;
    const count = { node, written: changed.length, unchanged, removed: removed.length };
    counts.push(count);
    progress?.(count);
  }
  if (problems.length > 0) return failed(...problems.slice(0, maxProblems));
  if (pending.length > 0) flush();
  if (used.key && readKeyFile(`${root}/${KEY}`) === undefined) {
    writeFileSync(`${openStage().path}/${KEY}`, newKey, { mode: 0o600 });
    exchanges.push(replace(KEY));
  }
  // After a partial compile, the other nodes may have secrets that no earlier compile has listed.
  const others = [...(manifest?.entries.keys() ?? [])].filter((node) => selected?.has(node) === false);
  const all = [...ignored, ...others.flatMap((node) => writtenSecrets(manifest, node))];
  const hasSecrets = all.length > 0 || used.key || names.includes(KEY);
  const ignoreFile = hasSecrets ? ignoreText(root, all, () => selected !== undefined) : undefined;
  // A read-only directory can do without the file, if nothing else changes.
  if (ignoreFile !== undefined && (exchanges.length > 0 || tryTo(staging) !== undefined)) {
    writeFileSync(`${openStage().path}/${IGNORE}`, ignoreFile);
    exchanges.unshift(replace(IGNORE));
  }
  if (writer.finish() === "changed") {
    chmodSync(`${openStage().path}/${MANIFEST}`, 0o644);
    exchanges.push(replace(MANIFEST));
  }
  if (exchanges.length > 0) {
    const { path, target } = staging();
    // If the directory was replaced in the meantime, its files aren't the ones that were compared.
    if (statSync(root).ino !== statSync(target).ino)
      return failed(outputProblem(unwritable, { path: folder.shown, directory: folder.shown, errno: "ESTALE" }));
    exchange(path, target, exchanges);
  }
  const total = (key: keyof Counts): number => counts.reduce((sum, count) => sum + count[key], 0);
  const totals = { written: total("written"), unchanged: total("unchanged"), removed: total("removed") };
  return { result: { ...totals, nodes: counts, changed: exchanges.length > 0 }, problems: [] };
}

function writtenSecrets(manifest: Manifest | undefined, node: string): readonly string[] {
  return [...(writtenFiles(manifest, node)?.values() ?? [])].flatMap(({ path, secret }) => (secret ? path : []));
}

function validateEmpty({ shown }: OutputFolder, names: readonly string[]): OutputProblem | undefined {
  // A fresh clone can have the committed variables of the rollout.
  const others = names.filter((name) => ![KEY, SOURCES, IGNORE, "group_vars", "host_vars"].includes(name)).sort();
  if (others.length === 0) return undefined;
  return outputProblem(notOurs, { directory: shown, some: others.slice(0, 3), count: others.length });
}
