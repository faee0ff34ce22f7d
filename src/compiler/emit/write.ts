// Writes a cluster to the output directory, either completely or not at all.
//
// This file creates and locks the directory, and reports system errors. update-files.ts changes the files in it.
// Suppose that out/ has the three servers z1, z2 and z3, and the cluster file changes `maxClientCnxns`:
//
//     staging.ts        locks out/.mesosc, and rolls back any interrupted compile
//     manifest.ts       reads out/mesosc.json, which has a digest of each file that mesosc wrote
//     compare-node.ts   finds that each node's zoo.cfg differs, and checks that nobody has edited the old one
//     stage.ts          writes the three new files to out/.mesosc/stage
//     exchange.ts       writes a journal, and then moves the staged files into place
//
// The result counts 3 written and 24 unchanged files. The folder uses these terms:
//
//     entry      a node's line in the manifest
//     foreign    a file in the output directory that mesosc didn't write
//     bundle     node-level files that belong to no service, such as a firewall
//     snapshot   all nodes' files as one text for code review, written instead of a directory (snapshot.ts)
import { rmdirSync } from "node:fs";
import { dirname } from "node:path";
import { trimTrailingSlashes } from "../../support/trailing-slashes.ts";
import { STAGING, type ClusterOutput } from "./output.ts";
import { busy, unwritable } from "./output-codes.ts";
import { locateFor, type OutputFolder } from "./output-folder.ts";
import { createDirectories } from "./own-files.ts";
import { OutputError, outputProblem, type OutputProblem } from "./problem.ts";
import { closeStaging, openStaging, type Staging } from "./staging.ts";
import { attempt, errnoOf, pathOf } from "./system.ts";
import { updateFiles } from "./update-files.ts";
import { failWith, type WriteOptions, type WriteOutcome } from "./write-outcome.ts";

/**
 * Updates a directory so that it contains exactly the cluster's files, plus any foreign files that don't conflict. After a failure,
 * the directory is unchanged. After an interruption, the next write rolls it back. Throws only errors from generating
 * the files.
 */
export async function writeOutput(
  output: ClusterOutput,
  directory: string,
  options: WriteOptions,
): Promise<WriteOutcome> {
  const shown = trimTrailingSlashes(directory);
  try {
    const folder = locateFor(output.trees, shown, "write");
    if ("code" in folder) return failWith(folder);
    if (folder.status === undefined) return await createAndWrite(output, folder, options);
    return await lockAndWrite(output, folder, options);
  } catch (error) {
    if (error instanceof OutputError) return failWith(error.problem);
    const errno = errnoOf(error);
    if (errno === undefined) throw error;
    const path = toOutputPath(pathOf(error) ?? shown, shown);
    return failWith(outputProblem(unwritable, { path, directory: shown, errno }));
  }
}

async function createAndWrite(
  output: ClusterOutput,
  folder: OutputFolder,
  options: WriteOptions,
): Promise<WriteOutcome> {
  const topmostCreated = createDirectories(folder.root) ?? folder.root;
  let isBusy = false;
  try {
    const outcome = await lockAndWrite(output, folder, options);
    isBusy = outcome.problems.some(({ code }) => code === busy.code);
    return outcome;
  } finally {
    // A failed compile leaves no new directories behind, unless a concurrent compile has the lock and needs them.
    if (!isBusy) removeEmptyDirectories(folder.root, topmostCreated);
  }
}

/** The lock is part of the staging directory. */
async function lockAndWrite(output: ClusterOutput, folder: OutputFolder, options: WriteOptions): Promise<WriteOutcome> {
  let staging: Staging | OutputProblem;
  try {
    staging = openStaging(`${folder.root}/${STAGING}`, folder.shown);
  } catch (error) {
    if (errnoOf(error) === undefined) throw error;
    // A read-only directory is an error only if something has to be written.
    return updateFiles(output, folder, options, () => {
      throw error;
    });
  }
  if ("code" in staging) return failWith(staging);
  try {
    return await updateFiles(output, folder, options, () => staging);
  } finally {
    closeStaging(staging);
  }
}

function removeEmptyDirectories(directory: string, topmost: string): void {
  const failure = attempt(() => rmdirSync(directory), "ENOTEMPTY", "ENOENT");
  if (failure === undefined && directory !== topmost) removeEmptyDirectories(dirname(directory), topmost);
}

/** A path through the staging directory, which is `.mesosc`, or its open descriptor on Linux. Captures the file's own part. */
const stagingPath = /(?:\.mesosc|^\/proc\/self\/fd\/\d+)\/(?:stage\/|\.\.\/)?(.*)$/s;

/** For messages: `out/.mesosc/stage/zk1/etc` becomes `out/zk1/etc`. */
function toOutputPath(path: string, shown: string): string {
  const [, inside] = stagingPath.exec(path) ?? [];
  return inside === undefined ? path : `${shown}/${inside}`;
}
