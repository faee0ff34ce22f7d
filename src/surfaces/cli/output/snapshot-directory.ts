// `mesosc compile DIRECTORY --format snapshot`: checks or updates the snapshots of all clusters in a directory.
import type { Analysis } from "../../../compiler/analysis.ts";
import { UsageError, type CliContext, type ExitCode } from "../../../compiler/cli-context.ts";
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { refusal } from "../../../compiler/emit/own-files.ts";
import { printDiagnostics } from "../../../compiler/output/print-diagnostics.ts";
import { analyzeFiles, unchangingDisk } from "../analyze-files.ts";
import type { Omission } from "../cluster-search.ts";
import type { Flags } from "../flags.ts";
import { sourceTest, withoutIncludedFiles } from "../included-files.ts";
import { inputFiles } from "../input-files.ts";
import { projectBounds } from "../project-bounds.ts";
import { snapshotPath, writeSnapshot } from "./snapshot-file.ts";
import { pairSnapshots } from "./snapshot-pairs.ts";
import { reviewSnapshot, type SnapshotPair, type SnapshotReview } from "./snapshot-review.ts";

export async function compileSnapshots(cli: CliContext, directory: string, flags: Flags): Promise<ExitCode> {
  rejectFlagsOfOneCluster(flags);
  const say = (message: string): void => cli.stderr.write(`${message}\n`);

  // 1. Pair the cluster files with their snapshots.
  const { analyses, unread } = await analyzeClusters(cli, directory, flags);
  const { pairs, problems, notes } = await pairSnapshots(analyses, directory, flags, cli.folder);
  let hasFailed = problems.length + unread.length > 0;

  // 2. Review every cluster, so that one run reports all problems.
  const updates: { readonly output: string; readonly text: string }[] = [];
  for (const pair of pairs) {
    const review = await reviewSnapshot(pair, flags, cli.folder);
    printReview(cli, pair, review, flags["check"] === true);
    if (review.kind === "writable") updates.push({ output: pair.output, text: review.text });
    else hasFailed ||= review.kind !== "current";
  }
  for (const message of [...notes, ...problems]) say(message);
  for (const { file, reason } of unread) say(escapeControls(`${file} can't be read: ${reason}`));
  if (hasFailed) {
    for (const { output } of updates) say(`${escapeControls(output)} can be written once the other problems are fixed`);
    if (flags["check"] !== true) say("nothing was written");
    return 1;
  }

  // 3. Write. All paths are verified first, so that a refused path leaves all snapshots unchanged.
  const verified = updates.map((update) => ({ ...update, path: snapshotPath(cli, update.output) }));
  // The search follows links, which a commit can point at any directory.
  const isInProject = projectBounds([directory], cli.folder);
  const outside = verified.find(({ output }) => !isInProject(output));
  if (outside !== undefined) {
    const help = "run the command in a directory that contains it, or exclude the link in mesosc.json";
    throw refusal(outside.path, "is outside the project", help);
  }
  for (const { output, path, text } of verified) {
    writeSnapshot(path, text);
    say(`wrote ${escapeControls(output)}`);
  }
  return 0;
}

const flagsOfOneCluster = [
  ["output", "-o", "each NAME.mesos has the snapshot NAME.snap"],
  ["node", "--node", "the snapshots of a directory have all nodes"],
  ["define", "-D", "the snapshots of a directory have the variables' own values"],
  ["undeployed", "--undeployed", "it would accept the blocked changes of all clusters at once"],
  ["force", "--force", "it would overwrite the snapshots of other clusters"],
] as const;

function rejectFlagsOfOneCluster(flags: Flags): void {
  for (const [key, flag, reason] of flagsOfOneCluster) {
    if ([flags[key] ?? []].flat().length === 0) continue;
    const help = "name one cluster file instead, and its snapshot with -o";
    throw new UsageError(`${flag} can't be used with a directory, because ${reason}`, help);
  }
}

interface Clusters {
  /** Each without an earlier state. */
  readonly analyses: readonly Analysis[];
  /** The paths that may be or contain clusters, but can't be read. */
  readonly unread: readonly Omission[];
}

/** The clusters that `mesosc check` finds in the directory. */
async function analyzeClusters(cli: CliContext, directory: string, flags: Flags): Promise<Clusters> {
  const found = await inputFiles([directory], cli);
  const all = await analyzeFiles(cli, found.files, flags, { disk: unchangingDisk(), withholdsSecrets: true });
  const [analyses, isRead] = [withoutIncludedFiles(all, cli.folder), sourceTest(all, cli.folder)];
  if (analyses.length > 0) return { analyses, unread: found.unread.filter(({ file }) => !isRead(file)) };
  const place = directory === "." ? "the current directory" : escapeControls(directory);
  throw new UsageError(`no clusters in ${place}`, "a file that is included or excluded isn't a cluster");
}

function printReview(cli: CliContext, pair: SnapshotPair, review: SnapshotReview, isCheck: boolean): void {
  const [file, output] = [escapeControls(pair.file), escapeControls(pair.output)];
  printDiagnostics(cli, review.analysis, { withVersions: true });
  // Standard output has the differences of all clusters, whose nodes may have the same names.
  if (review.kind === "different" && review.difference !== "") cli.stdout.write(`${output}:\n${review.difference}`);
  if (review.kind === "writable") return;
  const failure = `${output} can't be ${isCheck ? "checked" : "written"}, because`;
  const reason = review.kind === "blocked" ? `the change to ${file} is blocked` : `${file} has errors`;
  cli.stderr.write(`${"message" in review ? review.message : `${failure} ${reason}`}\n`);
}
