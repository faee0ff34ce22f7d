// `mesosc compile`: writes every node's files, or prints a diff against the existing ones.
import { printText } from "../../../compiler/diagnostics/formats/text.ts";
import { visible } from "../../../compiler/diagnostics/visible.ts";
import { readAliases } from "../../../compiler/emit/digest.ts";
import { generate } from "../../../compiler/generate/generate.ts";
import { analyzeFile } from "../analyze-files.ts";
import { printDiagnostics } from "../../../operations/output/print-diagnostics.ts";
import { printUnknownVersions } from "../../../operations/output/installed-versions.ts";
import { forgetSources, recordSources } from "../../../operations/output/sources.ts";
import { clusterFileHelp, onlyClusterFile } from "../input-files.ts";
import { withExamples, type Call, type CliCommand } from "../command.ts";
import { compareOutput, writeOutput, type OutputRequest } from "../../../operations/output/write-output.ts";
import {
  ensureStateFile,
  keepKeyOfDeployable,
  openOutputDirectory,
  outputIn,
  previousState,
  rejectOutputOfBase,
  requireOwnState,
} from "../../../operations/output/output-directory.ts";
import { compileSnapshot, isSnapshotFile } from "../output/snapshot-file.ts";
import { selectedNodes } from "../node-selection.ts";
import { UsageError, type ExitCode, type Shell } from "../../../operations/shell.ts";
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
  const opened = await openOutputDirectory(shell, single(call.flags, "output"), given, { force });
  const { folder, directory, compiled, baseline } = opened;
  const hadPlaybook = (compiled.manifest?.common ?? "") !== "";
  const format = requested ?? (hadPlaybook && !isPartial ? "ansible" : "tree");
  const analysis = await analyzeFile(shell, given ?? onlyClusterFile(shell.folder), call.flags, {
    previous: baseline,
    needsSecrets: true,
  });
  if (!force) rejectOutputOfBase(opened, analysis);
  printDiagnostics(shell, analysis, [], { withBackground: true });
  if (analysis.checked === undefined) {
    shell.messages.write("nothing was written\n");
    return 1;
  }
  if (!force) requireOwnState(opened, analysis.checked);
  const trees = generate(analysis.checked);
  const previous = format === "ansible" ? previousState(opened, analysis.checked, analysis) : undefined;
  if (previous !== undefined) {
    shell.messages.write(printText(previous.plan.unsafe, shell.messages.palette));
    shell.messages.write(printUnknownVersions(previous.record, analysis.targets, `mesosc plan --from ${folder}`));
  }
  const output: OutputRequest = {
    cluster: outputIn(format, trees, analysis.checked, previous, analysis),
    directory,
    keyFile: compiled.keyFile,
    nodes: selectedNodes(repeated(call.flags, "node"), analysis),
  };
  if (call.flags["check"] === true) return compareOutput(shell, output);
  const exitCode = await writeOutput(shell, output, force ? "force" : "careful");
  if (exitCode === 0) ensureStateFile(opened, previous);
  if (exitCode === 0) keepKeyOfDeployable(opened, analysis, format);
  if (exitCode === 0 && requested === undefined && folder.endsWith(".snap")) {
    const help = "for a snapshot, delete it, and add --format snapshot";
    shell.messages.write(`warning: ${visible(folder)} is a directory with any secrets in plain text\n  ${help}\n`);
  }
  if (exitCode === 0 && format === "ansible") recordSources(compiled.root, analysis, readAliases(compiled));
  if (exitCode === 0 && hadPlaybook && format !== "ansible") {
    if (output.nodes === undefined) forgetSources(compiled.root);
    const removed = output.nodes === undefined ? "the playbook" : "the playbook's files for these nodes";
    shell.messages.write(
      `removed ${removed}; to write ${output.nodes === undefined ? "it" : "them"} again, compile with --format ansible\n`,
    );
  }
  return exitCode;
}
