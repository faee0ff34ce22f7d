// `mesosc compile --format snapshot`: prints a snapshot, writes it to a file, or compares it with that file.
import { statSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { withAdviceFromHistory, type Analysis } from "../../../compiler/analysis.ts";
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import type { History } from "../../../compiler/checks/history.ts";
import { hideInformationIfErrors, isError } from "../../../compiler/reporting.ts";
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
import { selectedNodes } from "../node-selection.ts";
import { outputFile } from "../project-bounds.ts";
import { UsageError, type ExitCode, type CliContext } from "../../../compiler/cli-context.ts";

/** The readers are loaded only for a snapshot that is out of date, or that may have advice for an error. */
const loadSnapshotState = () => import("../../../readers/hosts/stores/snapshot-state.ts");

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

  const disk = unchangingDisk();
  const analyzeWith = (history?: History): Promise<Analysis> =>
    analyzeFile(cli, file, flags, { disk, historyOf: () => Promise.resolve(history), withholdsSecrets: true });
  const alone = await analyzeWith();
  const analysis = await withAdviceFromHistory(alone, async (cluster) => {
    if (existing === undefined || !isSnapshot(existing)) return undefined;
    const { historyOfSnapshot } = await loadSnapshotState();
    const selected = selectedNodes(repeated(flags, "node"), alone);
    return historyOfSnapshot({ saved: existing, path: output, cluster, targets: alone.targets, selected });
  });
  const { checked: cluster, targets } = analysis;
  if (cluster === undefined) {
    printFindings(cli, analysis);
    cli.stderr.write(`nothing was ${isCheck ? "compared" : "written"}\n`);
    return 1;
  }
  const [trees, selected] = [generate(cluster), selectedNodes(repeated(flags, "node"), analysis)];
  const text = printSnapshot(trees, selected);
  if (output === undefined) {
    printFindings(cli, analysis);
    cli.stdout.write(text);
    return 0;
  }
  const [name, path] = [escapeControls(output), resolve(cli.folder, output)];
  if (existing !== undefined && isSameSnapshot(text, existing)) {
    printFindings(cli, analysis);
    cli.stderr.write(`${name} is up to date\n`);
    return 0;
  }
  if (isCheck && existing !== undefined && isSameSnapshot(printSnapshot(trees, selected, maskAsVersion07), existing)) {
    printFindings(cli, analysis);
    const problem = "mesosc 0.6 or 0.7 wrote it, and the values that it masks as passwords weren't compared";
    cli.stderr.write(`${name} matches, but ${problem}; to update it, repeat the command without --check\n`);
    return 0;
  }
  if (!isCheck && flags["force"] !== true) requireSameCluster(name, existing ?? text, text);

  let findings = noFindings;
  if (existing !== undefined && isSnapshot(existing)) {
    const { checkAgainstSnapshot } = await loadSnapshotState();
    findings = await checkAgainstSnapshot({ saved: existing, path: output, cluster, targets, selected, analyzeWith });
  }
  printFindings(cli, analysis, findings);
  if (isCheck) {
    if (existing !== undefined) cli.stdout.write(snapshotDifference(relative(cli.folder, path), existing, text));
    cli.stderr.write(`${name} ${existing === undefined ? missingVerdict : describeOutdated(findings)}\n`);
    return 1;
  }
  if (findings.diagnostics.some(isError)) {
    cli.stderr.write("nothing was written\n");
    return 1;
  }
  createOwnDirectory(dirname(outputFile(output, cli.folder)));
  replaceFile(path, text);
  cli.stderr.write(`wrote ${name}\n`);
  return 0;
}

interface Findings extends Pick<Analysis, "diagnostics" | "allowed"> {
  readonly skipped: readonly string[];
}

const noFindings: Findings = { diagnostics: [], allowed: [], skipped: [] };

function printFindings(cli: CliContext, analysis: Analysis, findings = noFindings): void {
  const diagnostics = hideInformationIfErrors([...analysis.diagnostics, ...findings.diagnostics]);
  printDiagnostics(cli, { ...analysis, diagnostics }, findings.allowed, { withVersions: true });
  for (const each of findings.skipped)
    cli.stderr.write(`${cli.stderr.palette.warning("warning")}: ${escapeControls(each)}\n`);
}

const missingVerdict = "does not exist; to create it, repeat the command without --check";

/** An update removes the earlier state, and with it the diagnostics. */
function describeOutdated({ diagnostics, skipped }: Findings): string {
  if (diagnostics.length === 0 && skipped.length === 0)
    return "is out of date; to update it, repeat the command without --check";
  const codes = formatList([...new Set(diagnostics.map(({ code }) => code.code))]);
  if (diagnostics.length === 0) return "is out of date; before you update it, review the values that weren't compared";
  if (diagnostics.every(({ code }) => code.severity === "information"))
    return `is out of date, and the change needs care on a running cluster; before you update it, read ${codes} above`;
  return `differs by a change that is unsafe for a running cluster; follow the help for ${codes} above`;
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
