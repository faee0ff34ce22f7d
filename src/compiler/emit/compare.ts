// Shows what a compile would change, for `compile --check`. Writes nothing and shows no secrets.
import { lstatSync, readdirSync, readFileSync, readlinkSync } from "node:fs";
import { compareNodes, directoryLookup, validateCluster, type OldTree } from "./compare-node.ts";
import { createKey, digestWith, readKey } from "./digest.ts";
import { commonRecord, createManifestWriter, headerText, readManifest, writtenFiles } from "./manifest.ts";
import { KEY, MANIFEST, parentOf, type ClusterOutput, type Output } from "./output.ts";
import { locateFor } from "./output-folder.ts";
import { damaged, unwritable } from "./output-codes.ts";
import { withoutOwnCode } from "./own-code.ts";
import { outputProblem, type OutputProblem } from "./problem.ts";
import type { WriteOptions } from "./write.ts";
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
  /** Receives numbers of secret files that can't be compared, because both they and the digest key are missing. */
  readonly onSkip?: (count: number) => void;
  /** Called if files differ only in mesosc's own code, which that other version of mesosc wrote. They don't count as changes. */
  readonly onOtherCode?: (version: string) => void;
}

type Changes = AsyncIterable<ChangedFile | OutputProblem>;

/** The changes that `writeOutput` would make, and the problems that would stop it. */
export async function* compareOutput(output: ClusterOutput, directory: string, options: CompareOptions): Changes {
  try {
    const folder = locateFor(output.trees, directory);
    const manifest = "code" in folder ? undefined : readManifest(folder.root, directory);
    if ("code" in folder) yield folder;
    else if (manifest !== undefined && "code" in manifest) yield manifest;
    else {
      const { root, status } = folder;
      const names = new Set(status === undefined ? [] : readdirSync(root));
      const key = readKey({ root, keyFile: options.keyFile });
      const digest = digestWith(key ?? createKey());
      const old = { root, shown: directory, names, manifest, digest };
      yield* compareWith(old, output, options, key !== undefined);
    }
  } catch (error) {
    const errno = errnoOf(error);
    if (errno === undefined) throw error;
    yield outputProblem(unwritable, { path: pathOf(error) ?? directory, directory, errno });
  }
}

async function* compareWith(
  old: OldTree,
  output: ClusterOutput,
  { version, nodes, onSkip, onOtherCode }: CompareOptions,
  hasKey: boolean,
): Changes {
  // A fresh clone lacks the files that Git ignores, including the key. The manifest has their digests.
  const isClone = !old.names.has(KEY);
  const [, writtenBy = version] = /"mesosc":"([^"]*)"/.exec(old.manifest?.header ?? "") ?? [];
  const isUpgrade = writtenBy !== version;
  const [oldCommon, newCommon] = [old.manifest?.common ?? "", commonRecord(output.common ?? [], old.digest)];
  const hasOtherPlaybook = isUpgrade && oldCommon !== "" && newCommon !== "";
  const common = nodes !== undefined || hasOtherPlaybook ? oldCommon : newCommon;
  const header = headerText(writtenBy, output.trees.cluster, common);
  const manifest = createManifestWriter(old.manifest, header, () => {});
  const refusal = validateCluster(old.shown, old.manifest, output.trees.cluster);
  if (refusal !== undefined) yield refusal;
  let isEqual = true;
  for await (const each of compareNodes(old, output, nodes)) {
    if ("code" in each) {
      yield each;
      continue;
    }
    const { node, entry, files } = each;
    const before = old.manifest?.entries.get(node) ?? "";
    const comparable = (text: string): string => {
      const own = isUpgrade ? withoutOwnCode(node, text) : text;
      return hasKey ? own : withoutKeyedDigests(own);
    };
    const isSame = node === "" ? hasOtherPlaybook : comparable(before) === comparable(entry ?? "");
    if (entry !== undefined) manifest.addNode(isSame ? before : entry);
    if (files === undefined) continue;
    // Edited and foreign files are shown as diffs instead of problems.
    yield* files.problems.filter(({ code }) => code === damaged.code);
    const written = writtenFiles(old.manifest, node);
    const omitted = isClone ? each.ignored?.filter((path) => written?.has(path) && !onDisk(old.root, path)) : [];
    const present = files.changed.filter(({ path }) => omitted?.includes(path) !== true);
    if (!hasKey) onSkip?.(files.changed.length - present.length);
    const changed = isClone ? present.flatMap((file) => changeInClone(old, file)) : present;
    if (isUpgrade && isSame && files.problems.length === 0 && changed.every((file) => isIntact(old, file, written))) {
      if (changed.length + files.removed.length > 0) onOtherCode?.(writtenBy);
      continue;
    }
    for (const file of changed) {
      yield changedFile(old, file.path, sideOf(file), file.secret || written?.get(file.path)?.secret === true);
    }
    for (const { path, secret } of files.removed) yield changedFile(old, path, undefined, secret);
    isEqual &&= changed.length + files.removed.length === 0;
  }
  // Any changed file also changes the manifest, so the manifest is reported only if nothing else differs.
  if (isEqual && manifest.finish() === "changed") {
    const text = `diff --git a/${MANIFEST} b/${MANIFEST}\nManifests a/${MANIFEST} and b/${MANIFEST} differ\n`;
    yield { path: MANIFEST, change: old.manifest === undefined ? "add" : "change", text };
  }
}

/** Git doesn't store that a file is private. Unless the file has secrets, only a change of its text counts. */
function changeInClone(old: OldTree, file: Output): readonly Output[] {
  const found = file.mode === 0o600 && !file.secret ? onDisk(old.root, file.path) : undefined;
  if (found?.kind !== "file" || file.kind !== "file") return [file];
  return found.text === file.content ? [] : [{ ...file, mode: found.mode }];
}

/** Whether a file was neither deleted nor given a different mode after mesosc wrote it. An edit is reported as a problem. */
function isIntact(old: OldTree, { path, mode }: Output, written: ReadonlyMap<string, unknown> | undefined): boolean {
  const found = onDisk(old.root, path);
  return found === undefined ? written?.has(path) === false : found.mode === mode;
}

function withoutKeyedDigests(entry: string): string {
  return entry.replaceAll(/"(hmac|secret)":"[\da-f:]+"/g, "$1");
}

function changedFile(old: OldTree, path: string, after: Side | undefined, isSecret: boolean): ChangedFile {
  const before = onDisk(old.root, path);
  const change = before === undefined ? "add" : after === undefined ? "remove" : "change";
  return { path, change, text: unifiedDifference(path, before, after, isSecret ? "secret" : "shown") };
}

function sideOf({ kind, mode, content }: Output): Side {
  return { kind, mode, text: typeof content === "string" ? content : asText(content) };
}

/** Doesn't follow symbolic links. */
function onDisk(root: string, path: string): Side | undefined {
  const isReachable = directoryLookup(root)(parentOf(path));
  const status = isReachable ? lstatSync(`${root}/${path}`, { throwIfNoEntry: false }) : undefined;
  if (status === undefined) return undefined;
  if (status.isSymbolicLink()) return { kind: "link", mode: 0, text: readlinkSync(`${root}/${path}`) };
  if (!status.isFile()) return { kind: "other", mode: 0, text: undefined };
  return { kind: "file", mode: status.mode & 0o7777, text: asText(readFileSync(`${root}/${path}`)) };
}
