// `mesosc compile --format snapshot`: prints a snapshot, writes it to a file, or compares it with that file.
import { statSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { analyzeAgain, type Analysis } from "../../../compiler/analysis.ts";
import { comparisonSkipped } from "../../../compiler/checks/codes.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { comparesStates, isError } from "../../../compiler/reporting.ts";
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { clusterOfSnapshot, isSameSnapshot, isSnapshot, printSnapshot } from "../../../compiler/emit/snapshot.ts";
import { snapshotDifference } from "../../../compiler/emit/snapshot-diff.ts";
import { maskAsVersion07 } from "../../../compiler/compat/emit/snapshot-masks.ts";
import { createOwnDirectory } from "../../../compiler/emit/own-files.ts";
import { replaceFile } from "../../../compiler/emit/whole-file.ts";
import { generate } from "../../../compiler/generate/generate.ts";
import { withUnixLines } from "../../../compiler/text/decode.ts";
import { textOnDisk } from "../../../compiler/workspace/cluster-files.ts";
import { realDisk } from "../../../compiler/workspace/real-disk.ts";
import { analyzeFile, unchangingDisk } from "../analyze-files.ts";
import { printDiagnostics } from "../../../compiler/output/print-diagnostics.ts";
import { repeated, single, type Flags } from "../flags.ts";
import { comparing, undoAdvice } from "../history-reader.ts";
import { selectedNodes } from "../node-selection.ts";
import { outputFile } from "../project-bounds.ts";
import { UsageError, type ExitCode, type CliContext } from "../../../compiler/cli-context.ts";

/** Whether `-o` names an existing snapshot, which makes `--format` optional. */
export function isSnapshotFile({ folder }: CliContext, output: string | undefined): boolean {
  return output !== undefined && isSnapshot(textOnDisk(realDisk, resolve(folder, output)) ?? "");
}

export async function compileSnapshot(cli: CliContext, file: string, flags: Flags): Promise<ExitCode> {
  const given = single(flags, "output");
  const output = given === "-" ? undefined : given;
  const isCheck = flags["check"] === true;
  if (isCheck && output === undefined)
    throw new UsageError("--check requires a snapshot to compare with", "name its file: -o cluster.snap");
  const existing = output === undefined ? undefined : readSnapshot(cli, output, flags["force"] === true && !isCheck);

  // 1. Check the cluster file by itself, because a snapshot that is up to date needs no comparison.
  const alone = await analyzeFile(cli, file, flags, { disk: unchangingDisk(), withholdsSecrets: true });
  const selected = (): ReadonlySet<string> | undefined => selectedNodes(repeated(flags, "node"), alone);
  const compare = async (): Promise<Analysis> => {
    if (output === undefined || !isSnapshot(existing ?? "") || flags["undeployed"] === true) return alone;
    const { snapshotState } = await import("../../../readers/hosts/stores/snapshot-state.ts");
    const state = snapshotState(existing ?? "", output, alone.cluster && selected());
    return analyzeAgain(alone, await comparing([{ ...state, undo: undoAdvice(file, output, flags) }]));
  };
  const finish = (analysis: Analysis, exitCode: ExitCode, verdict: string, stdout = ""): ExitCode => {
    printDiagnostics(cli, analysis, { withVersions: true });
    cli.stdout.write(stdout);
    if (verdict !== "") cli.stderr.write(`${verdict}\n`);
    return exitCode;
  };
  if (alone.checked === undefined) return finish(await compare(), 1, `nothing was ${isCheck ? "compared" : "written"}`);

  const trees = generate(alone.checked);
  const text = printSnapshot(trees, selected());
  if (output === undefined) return finish(alone, 0, "", text);
  const [name, path] = [escapeControls(output), resolve(cli.folder, output)];
  if (existing !== undefined && isSameSnapshot(text, existing)) return finish(alone, 0, `${name} is up to date`);
  if (
    isCheck &&
    existing !== undefined &&
    isSameSnapshot(printSnapshot(trees, selected(), maskAsVersion07), existing)
  ) {
    const problem = "mesosc 0.6 or 0.7 wrote it, and the values that it masks as passwords weren't compared";
    return finish(alone, 0, `${name} matches, but ${problem}; to update it, repeat the command without --check`);
  }
  if (!isCheck && flags["force"] !== true) requireSameCluster(name, existing ?? text, text);

  // 2. Judge the change. An update removes the earlier state, so a blocked change must not be written.
  const analysis = await compare();
  if (isCheck && existing === undefined) return finish(analysis, 1, `${name} ${missingVerdict}`);
  if (isCheck) {
    const difference = snapshotDifference(relative(cli.folder, path), existing ?? "", text);
    return finish(analysis, 1, `${name} ${describeOutdated(analysis)}`, difference);
  }
  if (analysis.checked === undefined) return finish(analysis, 1, "nothing was written");
  createOwnDirectory(dirname(outputFile(output, cli.folder, isSnapshot)));
  replaceFile(path, text);
  return finish(analysis, 0, `wrote ${name}`);
}

const missingVerdict = "does not exist; to create it, repeat the command without --check";

function describeOutdated({ diagnostics }: Analysis): string {
  const findings = diagnostics.filter(comparesStates);
  const codes = formatList([...new Set(findings.map(({ code }) => code.code))]);
  if (findings.some(isError)) return `differs by a change that is blocked; follow the help for ${codes} above`;
  if (findings.length > 0)
    return `is out of date, and the change needs care on a running cluster; before you update it, read ${codes} above`;
  if (diagnostics.some(({ code }) => code.code === comparisonSkipped.code))
    return "is out of date; before you update it, review the values that weren't compared";
  return "is out of date; to update it, repeat the command without --check";
}

function requireSameCluster(name: string, existing: string, text: string): void {
  const owner = clusterOfSnapshot(existing);
  if (owner === undefined || owner === clusterOfSnapshot(text)) return;
  const help = "give each cluster its own snapshot; after a rename, add --force";
  throw new UsageError(`-o ${name}: the file is the snapshot of cluster ${escapeControls(owner)}`, help);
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
