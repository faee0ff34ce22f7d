// `mesosc compile`: writes every node's files, or prints a diff against the existing ones.
import { visible } from "../../../compiler/diagnostics/visible.ts";
import { generate } from "../../../compiler/generate/generate.ts";
import { analyzeFile } from "../analyze-files.ts";
import { printDiagnostics } from "../../../compiler/output/print-diagnostics.ts";
import { clusterFileHelp, onlyClusterFile } from "../input-files.ts";
import { withExamples, type Call, type CliCommand } from "../command.ts";
import { compareOutput, plainOutput, writeOutput, type OutputRequest } from "../../../compiler/output/write-output.ts";
import {
  forgetSources,
  keepKeyOfDeployable,
  openOutputDirectory,
  rejectOutputOfBase,
  requireOwnState,
} from "../../../compiler/output/output-directory.ts";
import type { RecoverNode } from "../../../compiler/output/read-output.ts";
import { compileSnapshot, isSnapshotFile } from "../output/snapshot-file.ts";
import { selectedNodes } from "../node-selection.ts";
import { UsageError, type ExitCode, type Shell } from "../../../compiler/shell.ts";
import { repeated, sharedFlag, single, withClusterFlags } from "../flags.ts";

export const compile: CliCommand = {
  name: "compile",
  summary: "Generate each node's configuration files and services.",
  configure(command) {
    command
      .argument("[file]", clusterFileHelp)
      .option(
        "-o, --output <path>",
        "output directory (default: out/ next to the cluster file), or the file of a snapshot (default: standard output)",
      )
      .addOption(sharedFlag("--format <format>").choices(["tree", "tar", "ansible", "snapshot"]))
      .option("--force", "overwrite or delete conflicting files that mesosc did not create");
    withClusterFlags(command, "--check", "--node <selector>");
    withExamples(command, {
      "mesosc compile cluster.mesos": "write all nodes to out/<node>/etc/…",
      "mesosc compile cluster.mesos -o out/ --check": "show what would change in out/",
      "mesosc compile cluster.mesos -o out/ --node 'slave[1..3]'": "write only three nodes",
      "mesosc compile cluster.mesos -o out/ --format ansible": "also write a playbook; later compiles keep it",
      "mesosc compile cluster.mesos -o out/ --format tar": "write an archive per node instead of a tree",
      "mesosc compile --format snapshot -o cluster.snap": "write one text file without secrets, for code review",
      "mesosc compile --format snapshot -o cluster.snap --check": "compare with the snapshot",
      "mesosc compile cluster.mesos -o out/ -D version=1.11.0": "override `let version`",
    });
  },
  run,
};

// The operations are loaded only for a playbook, and for an output directory that mesosc 0.1.0 wrote.
const loadPlaybookCompiler = async () =>
  (await import("../../../operations/output/compile-playbook.ts")).compilePlaybook;
const recoverNode: RecoverNode = async (node, root, targets) =>
  (await import("../../../readers/compat/hosts/stores/recover-node.ts")).recoverNode(node, root, targets);

async function run(shell: Shell, call: Call): Promise<ExitCode> {
  const [given] = call.operands;
  const requested = single(call.flags, "format");
  if (requested === "snapshot" || (requested === undefined && isSnapshotFile(shell, single(call.flags, "output"))))
    return compileSnapshot(shell, given ?? onlyClusterFile(shell.folder), call.flags);
  const isPartial = repeated(call.flags, "node").length > 0;
  if (requested === "ansible" && isPartial) {
    throw new UsageError(
      "--node: the playbook requires the files of all nodes",
      "use ansible-playbook --limit instead",
    );
  }
  const force = call.flags["force"] === true;
  const opened = await openOutputDirectory(shell, single(call.flags, "output"), given, { force, recoverNode });
  const { folder, directory, compiled, baseline } = opened;
  const hadPlaybook = (compiled.manifest?.common ?? "") !== "";
  const format = requested ?? (hadPlaybook && !isPartial ? "ansible" : "tree");
  const analysis = await analyzeFile(shell, given ?? onlyClusterFile(shell.folder), call.flags, {
    previous: baseline,
    needsSecrets: true,
  });
  if (!force) rejectOutputOfBase(opened, analysis);
  printDiagnostics(shell, analysis, [], { withVersions: true });
  if (analysis.checked === undefined) {
    shell.messages.write("nothing was written\n");
    return 1;
  }
  if (!force) requireOwnState(opened, analysis.checked);
  const trees = generate(analysis.checked);
  const compilePlaybook = format === "ansible" ? await loadPlaybookCompiler() : undefined;
  const playbook = compilePlaybook?.(shell, opened, analysis, analysis.checked, trees);
  const output: OutputRequest = {
    cluster: playbook?.output ?? plainOutput(format, trees),
    directory,
    keyFile: compiled.keyFile,
    nodes: selectedNodes(repeated(call.flags, "node"), analysis),
  };
  if (call.flags["check"] === true) return compareOutput(shell, output);
  const exitCode = await writeOutput(shell, output, force ? "force" : "careful");
  if (exitCode !== 0) return exitCode;
  playbook?.ensureStateFile();
  keepKeyOfDeployable(opened, analysis, format);
  if (requested === undefined && folder.endsWith(".snap")) {
    const help = "for a snapshot, delete it, and add --format snapshot";
    shell.messages.write(`warning: ${visible(folder)} is a directory with any secrets in plain text\n  ${help}\n`);
  }
  playbook?.recordSources();
  if (hadPlaybook && format !== "ansible") {
    if (output.nodes === undefined) forgetSources(compiled.root);
    const removed = output.nodes === undefined ? "the playbook" : "the playbook's files for these nodes";
    shell.messages.write(
      `removed ${removed}; to write ${output.nodes === undefined ? "it" : "them"} again, compile with --format ansible\n`,
    );
  }
  return 0;
}
