// `mesosc compile FILE --format snapshot`: prints a snapshot, writes it to a file, or compares it with that file.
import { statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { isSnapshot, printSnapshot } from "../../../compiler/emit/snapshot.ts";
import { createOwnDirectory } from "../../../compiler/emit/own-files.ts";
import { replaceFile } from "../../../compiler/emit/whole-file.ts";
import { generate } from "../../../compiler/generate/generate.ts";
import { withUnixLines } from "../../../compiler/text/decode.ts";
import { textOnDisk } from "../../../compiler/workspace/cluster-files.ts";
import { realDisk } from "../../../compiler/workspace/real-disk.ts";
import { snapshotOf } from "../../../compiler/workspace/workspace.ts";
import { analyzeFile, unchangingDisk } from "../analyze-files.ts";
import { printDiagnostics } from "../../../compiler/output/print-diagnostics.ts";
import { repeated, single, type Flags } from "../flags.ts";
import { selectedNodes } from "../node-selection.ts";
import { outputFile } from "../project-bounds.ts";
import { UsageError, type ExitCode, type CliContext } from "../../../compiler/cli-context.ts";
import { otherOwner, reviewSnapshot, type SnapshotPair } from "./snapshot-review.ts";

/** Whether `-o` names an existing snapshot, which makes `--format` optional. */
export function isSnapshotFile({ folder }: CliContext, output: string | undefined): boolean {
  return output !== undefined && isSnapshot(textOnDisk(realDisk, resolve(folder, output)) ?? "");
}

export async function compileSnapshot(cli: CliContext, file: string, flags: Flags): Promise<ExitCode> {
  const output = single(flags, "output") ?? "-";
  const [isCheck, force] = [flags["check"] === true, flags["force"] === true];
  if (isCheck && output === "-") {
    const help = `name its file: -o ${escapeControls(snapshotOf(file) ?? "cluster.snap")}`;
    throw new UsageError("--check requires a snapshot to compare with", help);
  }
  const existing = output === "-" ? undefined : readSnapshot(cli, output, force && !isCheck);
  const alone = await analyzeFile(cli, file, flags, { disk: unchangingDisk(), withholdsSecrets: true });
  if (output === "-" && alone.checked !== undefined) {
    const text = printSnapshot(generate(alone.checked), selectedNodes(repeated(flags, "node"), alone));
    printDiagnostics(cli, alone, { withVersions: true });
    cli.stdout.write(text);
    return 0;
  }

  const pair: SnapshotPair = { file, output, alone, existing };
  // The snapshot beside a cluster file is compared whichever cluster it names, for example if it was copied with an environment.
  const replacesOwn =
    flags["undeployed"] === true && resolve(cli.folder, output) === resolve(cli.folder, snapshotOf(file) ?? "");
  if (!isCheck && !force && !replacesOwn) requireSameCluster(pair);
  const review = await reviewSnapshot(pair, flags, cli.folder);
  if (review.kind === "writable") writeSnapshot(snapshotPath(cli, output), review.text);
  printDiagnostics(cli, review.analysis, { withVersions: true });
  const finish = (exitCode: ExitCode, message: string): ExitCode => {
    cli.stderr.write(`${message}\n`);
    return exitCode;
  };
  switch (review.kind) {
    case "invalid":
    case "blocked":
      return finish(1, `nothing was ${isCheck ? "compared" : "written"}`);
    case "current":
      return finish(0, review.message);
    case "different":
      cli.stdout.write(review.difference);
      return finish(1, review.message);
    case "writable":
      return finish(0, `wrote ${escapeControls(output)}`);
  }
}

/** Throws if mesosc must not write there, for example through a link that leaves the project. */
export function snapshotPath({ folder }: CliContext, output: string): string {
  return outputFile(output, folder, isSnapshot);
}

export function writeSnapshot(path: string, text: string): void {
  createOwnDirectory(dirname(path));
  replaceFile(path, text);
}

function requireSameCluster(pair: SnapshotPair): void {
  const owner = otherOwner(pair);
  if (owner === undefined) return;
  const help = "give each cluster its own snapshot; after a rename, add --force";
  throw new UsageError(`-o ${escapeControls(pair.output)}: the file is the snapshot of cluster ${owner}`, help);
}

/** Undefined if the file doesn't exist. Throws `UsageError` if the path is in use for something else. */
function readSnapshot({ folder }: CliContext, output: string, force: boolean): string | undefined {
  const path = resolve(folder, output);
  const found = statSync(path, { throwIfNoEntry: false });
  if (found?.isDirectory() === true || output.endsWith("/")) {
    const help = `name a file: -o ${escapeControls(join(output, "cluster.snap"))}`;
    throw new UsageError(`-o ${escapeControls(output)}: a snapshot is a file, not a directory`, help);
  }
  // Reading a device or a pipe could block.
  const text = found?.isFile() === true ? withUnixLines(realDisk.text(path)) : undefined;
  if (text !== undefined && isSnapshot(text)) return text;
  if (realDisk.identity(path).endsWith(".mesos"))
    throw new UsageError(
      `-o ${escapeControls(output)}: a snapshot can't replace a cluster file`,
      "use -o cluster.snap",
    );
  if (text === undefined || text === "" || force) return text;
  throw new UsageError(
    `-o ${escapeControls(output)}: the file is not a snapshot`,
    "name a different file, or overwrite this one with --force and without --check",
  );
}
