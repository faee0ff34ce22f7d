// `mesosc compile`: writes every node's files, or prints a diff against the existing ones.
import { resolve } from "node:path";
import type { Comparison } from "../../../compiler/analysis.ts";
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { generate } from "../../../compiler/generate/generate.ts";
import { realDisk } from "../../../compiler/workspace/real-disk.ts";
import { analyzeFile } from "../analyze-files.ts";
import { printDiagnostics } from "../../../compiler/output/print-diagnostics.ts";
import { clusterFileHelp, onlyClusterFile } from "../input-files.ts";
import { withExamples, type Call, type CliCommand } from "../command.ts";
import { compareOutput, plainOutput, writeOutput, type OutputRequest } from "../../../compiler/output/write-output.ts";
import {
  deployedBaseline,
  forgetSources,
  historyToReplace,
  keepKeyOfDeployable,
  openOutputDirectory,
  rejectOtherOutput,
  type OutputDirectory,
} from "../../../compiler/output/output-directory.ts";
import { findOutdatedNodes } from "../../../compiler/output/outdated-nodes.ts";
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import { comparing, pairedSnapshot, recoverNode, undoAdvice } from "../history-reader.ts";
import { compileSnapshot, isSnapshotFile } from "../output/snapshot-file.ts";
import { selectedNodes } from "../node-selection.ts";
import { UsageError, type ExitCode, type CliContext } from "../../../compiler/cli-context.ts";
import { repeated, sharedFlag, single, withClusterFlags, type Flags } from "../flags.ts";

export const compile: CliCommand = {
  name: "compile",
  summary: "Generate each node's configuration files and services.",
  configure(command) {
    command
      .argument("[file]", `${clusterFileHelp}; for snapshots, also a directory`)
      .option(
        "-o, --output <path>",
        "output directory (default: out/ next to the cluster file), or the file of a snapshot (default: standard output)",
      )
      .addOption(sharedFlag("--format <format>").choices(["tree", "tar", "ansible", "snapshot"]))
      .option("--force", "overwrite or delete conflicting files that mesosc did not create")
      .option("--undeployed", "accept any change from the last compile or the snapshot, because it was never deployed");
    withClusterFlags(command, "--check", "--node <selector>");
    withExamples(command, {
      "mesosc compile cluster.mesos": "write all nodes to out/<node>/etc/…",
      "mesosc compile cluster.mesos -o out/ --check": "show what would change in out/",
      "mesosc compile cluster.mesos -o out/ --node 'slave[1..3]'": "write only three nodes",
      "mesosc compile cluster.mesos -o out/ --format ansible": "also write a playbook; later compiles keep it",
      "mesosc compile cluster.mesos -o out/ --format tar": "write an archive per node instead of a tree",
      "mesosc compile --format snapshot -o cluster.snap": "write one text file without secrets, for code review",
      "mesosc compile --format snapshot -o cluster.snap --check": "compare with the snapshot",
      "mesosc compile . --format snapshot": "update NAME.snap for each NAME.mesos in a directory",
      "mesosc compile . --format snapshot --check": "compare all clusters with their snapshots",
      "mesosc compile cluster.mesos -o out/ -D version=1.11.0": "override `let version`",
    });
  },
  run,
};

const firstRoleHint = `note: the cluster has no roles, so there are no files to generate
  declare nodes and a role, such as \`node zk[1..3] at 10.0.0.[1..3]\` and \`ensemble main on zk[1..3]\`
`;

// The operations are loaded only for a playbook.
const loadPlaybookCompiler = async () =>
  (await import("../../../operations/output/compile-playbook.ts")).compilePlaybook;

async function run(cli: CliContext, { operands: [file], flags }: Call): Promise<ExitCode> {
  if (file !== undefined && flags["format"] === "snapshot" && realDisk.kind(resolve(cli.folder, file)) === "folder")
    return (await import("../output/snapshot-directory.ts")).compileSnapshots(cli, file, flags);
  if (isSnapshotRequested(cli, flags)) return compileSnapshot(cli, file ?? onlyClusterFile(cli.folder), flags);
  rejectPartialPlaybook(flags);
  const force = flags["force"] === true;
  const access = flags["check"] === true ? "read" : "write";

  // 1. Open the output directory. This comes first, because some checks compare the cluster with its previous state.
  const opened = await openOutputDirectory(cli, single(flags, "output"), file, { access, force, recoverNode });
  const format = chooseFormat(flags, opened);

  // 2. Check the cluster file.
  const analysis = await analyzeFile(cli, file ?? onlyClusterFile(cli.folder), flags, {
    comparisonOf: (path) => readEarlierStates(cli, path, flags, opened, format === "ansible"),
    needsSecrets: true,
  });
  // This precedes the diagnostics, which would report the differences from another cluster as unsafe changes.
  if (!force) rejectOtherOutput(opened, analysis);
  printDiagnostics(cli, analysis, { withVersions: true });
  // `--check` writes nothing, so it also shows the diff of a blocked change.
  const cluster = access === "read" ? analysis.valid : analysis.checked;
  if (cluster === undefined) {
    cli.stderr.write("nothing was written\n");
    return 1;
  }

  // 3. Generate the files. `--check` only compares them with the directory.
  const trees = generate(cluster);
  const compilePlaybook = format === "ansible" ? await loadPlaybookCompiler() : undefined;
  const playbook = compilePlaybook?.(cli, opened, analysis, cluster, trees);
  const output: OutputRequest = {
    cluster: playbook?.output ?? plainOutput(format, trees),
    directory: opened.directory,
    keyFile: opened.compiled.keyFile,
    nodes: selectedNodes(repeated(flags, "node"), analysis),
  };
  if (access === "read") {
    const result = await compareOutput(cli, output);
    if (result !== 2) warnAboutOutdatedNodes(cli, opened, output);
    return result === 0 && analysis.checked === undefined ? 1 : result;
  }

  // 4. Write the files.
  const exitCode = await writeOutput(cli, output, force ? "force" : "careful");
  if (exitCode !== 0) return exitCode;

  // 5. Update the records that accompany the output. This comes last, because a failed compile must change nothing.
  playbook?.ensureStateFile();
  keepKeyOfDeployable(opened, analysis, format);
  if (cluster.roles.length === 0) cli.stderr.write(firstRoleHint);
  warnIfNamedLikeSnapshot(cli, flags, opened);
  warnAboutOutdatedNodes(cli, opened, output);
  playbook?.recordSources();
  if (hadPlaybook(opened) && format !== "ansible") finishPlaybookRemoval(cli, opened, output);
  return 0;
}

async function readEarlierStates(
  { folder }: CliContext,
  file: string,
  flags: Flags,
  opened: OutputDirectory,
  isPlaybook: boolean,
): Promise<Comparison | undefined> {
  const isDeployed = deployedBaseline(opened) !== undefined;
  if (flags["undeployed"] === true && !isDeployed) return undefined;
  const compiled = historyToReplace(opened, flags["force"] === true);
  const undo = isDeployed ? undefined : undoAdvice(file, opened.folder, flags);
  const isOwn = isDeployed && flags["force"] !== true;
  const snapshot = isOwn ? undefined : await pairedSnapshot(folder, file, flags);
  return comparing([compiled && { ...compiled, undo }, snapshot], isPlaybook && isDeployed);
}

/** Without `--format`, an existing snapshot stays a snapshot. */
function isSnapshotRequested(cli: CliContext, flags: Flags): boolean {
  const format = single(flags, "format");
  return format === undefined ? isSnapshotFile(cli, single(flags, "output")) : format === "snapshot";
}

function rejectPartialPlaybook(flags: Flags): void {
  if (single(flags, "format") !== "ansible" || !isPartial(flags)) return;
  throw new UsageError("--node: the playbook requires the files of all nodes", "use ansible-playbook --limit instead");
}

/** Without `--format`, a directory keeps its playbook, unless only some nodes are compiled. */
function chooseFormat(flags: Flags, opened: OutputDirectory): string {
  const keepsPlaybook = hadPlaybook(opened) && !isPartial(flags);
  return single(flags, "format") ?? (keepsPlaybook ? "ansible" : "tree");
}

function isPartial(flags: Flags): boolean {
  return repeated(flags, "node").length > 0;
}

/** Whether the previous compile wrote a playbook, the only format with files that are common to all nodes. */
function hadPlaybook({ compiled }: OutputDirectory): boolean {
  return (compiled.manifest?.common ?? "") !== "";
}

/** A user who forgets `--format snapshot` might commit the directory, and expect it to have no secrets. */
function warnIfNamedLikeSnapshot(cli: CliContext, flags: Flags, { folder }: OutputDirectory): void {
  if (single(flags, "format") !== undefined || !folder.endsWith(".snap")) return;
  const help = "for a snapshot, delete it, and add --format snapshot";
  cli.stderr.write(`warning: ${escapeControls(folder)} is a directory with any secrets in plain text\n  ${help}\n`);
}

/** Deploying a directory with old and new files can, for example, give two servers the same ID. */
function warnAboutOutdatedNodes({ stderr }: CliContext, { compiled }: OutputDirectory, output: OutputRequest): void {
  if (output.nodes === undefined) return;
  const { changed, removed } = findOutdatedNodes(compiled, output.cluster.trees, output.nodes);
  const parts = [
    ...(changed.length === 0 ? [] : [joinNames(changed)]),
    ...(removed.length === 0 ? [] : [`${joinNames(removed)} (no longer in the cluster file)`]),
  ];
  if (parts.length === 0) return;
  const problem = `${compiled.shown}/ still has out-of-date files for ${parts.join(" and for ")}`;
  stderr.write(`warning: ${escapeControls(problem)}\n  before you deploy those nodes, compile without --node\n`);
}

/** Writing a different format has already deleted the playbook's files. */
function finishPlaybookRemoval({ stderr }: CliContext, { compiled }: OutputDirectory, { nodes }: OutputRequest): void {
  if (nodes === undefined) {
    forgetSources(compiled.root);
    stderr.write("removed the playbook; to write it again, compile with --format ansible\n");
  } else {
    stderr.write("removed the playbook's files for these nodes; to write them again, compile with --format ansible\n");
  }
}
