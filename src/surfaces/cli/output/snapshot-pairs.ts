// Pairs the cluster files in a directory with their snapshots, and explains what can't be paired:
//
//     prod.mesos, prod.snap                        a pair, also if prod.snap doesn't exist yet
//     prod.mesos, prod.snap, prod-large.snap       a note: an extra snapshot of cluster prod, written with `-D`
//     live.mesos, prod.snap                        a problem: the cluster file was renamed, and would lose its earlier state
//     prod.mesos, prod.snap, staging.snap          a problem: no cluster file declares cluster staging
import { lstatSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import type { Analysis } from "../../../compiler/analysis.ts";
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { clusterOfSnapshot, isPartialSnapshot, isSnapshot } from "../../../compiler/emit/snapshot.ts";
import { quoteShell } from "../../../compiler/generate/quote/shell.ts";
import { withUnixLines } from "../../../compiler/text/decode.ts";
import { textOnDisk, whyUnreadable } from "../../../compiler/workspace/cluster-files.ts";
import { realDisk } from "../../../compiler/workspace/real-disk.ts";
import { settingsOf, snapshotOf } from "../../../compiler/workspace/workspace.ts";
import { repeated, type Flags } from "../flags.ts";
import { findSnapshot } from "../history-reader.ts";
import { isExcluded } from "../input-files.ts";
import { otherOwner, titleOf, type SnapshotPair } from "./snapshot-review.ts";

export interface Pairing {
  /** Excludes the cluster files that one of the problems concerns. */
  readonly pairs: readonly SnapshotPair[];
  /** The messages that fail the command. */
  readonly problems: readonly string[];
  readonly notes: readonly string[];
}

export async function pairSnapshots(
  analyses: readonly Analysis[],
  directory: string,
  flags: Flags,
  folder: string,
): Promise<Pairing> {
  const all = analyses.map((alone): SnapshotPair => {
    const file = alone.input.main.source.uri;
    const output = findSnapshot(folder, file) ?? snapshotOf(file) ?? "";
    return { file, output, alone, existing: readText(resolve(folder, output)) };
  });
  const problems: string[] = [];
  const notes: string[] = [];
  const rejected = new Set<SnapshotPair>();
  const reject = (pair: SnapshotPair, problem: string): void => {
    problems.push(problem);
    rejected.add(pair);
  };
  for (const pair of all) {
    const problem = describeUnusable(pair, flags, folder);
    if (problem !== undefined) reject(pair, problem);
  }

  const owners = new Set(all.map(({ existing = "" }) => clusterOfSnapshot(existing)));
  const lacking = new Map(all.filter(({ existing }) => !existing).map((pair) => [titleOf(pair.alone), pair]));
  for (const { name, text } of await findUnpaired(all, directory, folder)) {
    const owner = clusterOfSnapshot(text.replace(/^<{7}.*\n/, ""));
    const [shown, heir] = [escapeControls(name), lacking.get(owner)];
    if (isPartialSnapshot(text) || (heir === undefined && owners.has(owner)))
      notes.push(`skipped ${shown}: it has no cluster file of its name; check it with -o`);
    else if (heir === undefined) problems.push(describeAbandoned(shown, owner ?? ""));
    else reject(heir, describeRenamed(heir, shown, flags));
  }
  return { pairs: all.filter((pair) => !rejected.has(pair)), problems, notes };
}

/** Undefined if there is no readable, regular file. */
function readText(path: string): string | undefined {
  const text = textOnDisk(realDisk, path);
  return text && withUnixLines(text);
}

/** The snapshots that belong to none of the pairs. Those of excluded cluster files, and the `*.snap` files of test runners, don't count. */
async function findUnpaired(
  pairs: readonly SnapshotPair[],
  directory: string,
  folder: string,
): Promise<readonly { readonly name: string; readonly text: string }[]> {
  const seen = new Set(pairs.map(({ output }) => realDisk.identity(resolve(folder, output))));
  const unpaired: { readonly name: string; readonly text: string }[] = [];
  for (const name of listSnapFiles([directory, ...pairs.map(({ file }) => dirname(file))], folder)) {
    const path = resolve(folder, name);
    if (seen.has(realDisk.identity(path))) continue;
    seen.add(realDisk.identity(path));
    const text = readText(path) ?? "";
    if (!isSnapshot(text)) continue;
    const settings = await settingsOf(realDisk, dirname(path), folder);
    const isLeftOut =
      (await isExcluded(path, settings)) || (await isExcluded(path.replace(/snap$/, "mesos"), settings));
    if (!isLeftOut) unpaired.push({ name, text });
  }
  return unpaired;
}

/** The `*.snap` files in and below the directories. A linked directory is searched only if it is one of them. */
function listSnapFiles(directories: readonly string[], folder: string): readonly string[] {
  const pending = new Set(directories.map((each) => join(each, ".")));
  const found: string[] = [];
  // The loop also visits the directories that it adds.
  for (const directory of pending) {
    for (const { name, kind } of realDisk.entries(resolve(folder, directory))) {
      if (name.startsWith(".") || name === "node_modules") continue;
      if (kind === "folder") pending.add(join(directory, name));
      else if (name.endsWith(".snap")) found.push(join(directory, name));
    }
  }
  return found.sort();
}

/** Why the file at the snapshot's path isn't this cluster's earlier state. */
function describeUnusable(pair: SnapshotPair, flags: Flags, folder: string): string | undefined {
  const { existing } = pair;
  const [file, output] = [escapeControls(pair.file), escapeControls(pair.output)];
  const path = resolve(folder, pair.output);
  if (existing === undefined) {
    if (lstatSync(path, { throwIfNoEntry: false }) === undefined) return undefined;
    const reason = whyUnreadable(realDisk, path) ?? "it is a broken link";
    return `${output} can't be read: ${reason}\n  ${file} needs this name for its snapshot`;
  }
  if (existing !== "" && !isSnapshot(existing))
    return `${output} is not a snapshot\n  rename or delete it, because ${file} needs this name for its snapshot`;
  const owner = otherOwner(pair);
  if (owner !== undefined) {
    return `${output} is the snapshot of cluster ${owner}, but ${file} declares cluster ${titleOf(pair.alone) ?? ""}
  if you renamed the cluster, run ${updateCommand(pair, flags, "--force")}
  otherwise, rename or delete ${output}`;
  }
  if (!isPartialSnapshot(existing)) return undefined;
  return `${output} was written with --node, but the snapshot of ${file} must have all nodes
  give it a different name, or replace it with ${updateCommand(pair, flags)}`;
}

function describeRenamed(heir: SnapshotPair, unpaired: string, flags: Flags): string {
  const [file, output] = [escapeControls(heir.file), escapeControls(heir.output)];
  return `${file} has no snapshot, but ${unpaired} is a snapshot of the cluster that it declares
  to keep the earlier state, rename ${unpaired} to ${output}
  if ${unpaired} was written with -D, run ${updateCommand(heir, flags)}`;
}

function describeAbandoned(name: string, owner: string): string {
  return `${name} is the snapshot of cluster ${escapeControls(owner)}, which has no cluster file here
  if you renamed the cluster file, rename the snapshot too; if the cluster is gone, delete the snapshot
  to keep it as an extra snapshot, add it to "exclude" in mesosc.json`;
}

function updateCommand({ file, output }: SnapshotPair, flags: Flags, ...more: readonly string[]): string {
  const targets = repeated(flags, "targets").flatMap((value) => ["--targets", value]);
  const words = ["compile", file, "--format", "snapshot", "-o", output, ...targets, ...more];
  return escapeControls(`\`mesosc ${words.map(quoteShell).join(" ")}\``);
}
