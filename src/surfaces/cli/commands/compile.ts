// `mesosc compile`: writes every node's files, or prints a diff to the existing ones.
import { existsSync } from "node:fs";
import { dirname, isAbsolute, join, relative, resolve } from "node:path";
import { Option } from "commander";
import { printText } from "../../../compiler/diagnostics/formats/text.ts";
import { ansibleOutput } from "../../../compiler/emit/ansible.ts";
import { changeDeployed, readState, requireCluster } from "../../../compiler/emit/deployed.ts";
import { OutputError } from "../../../compiler/emit/problem.ts";
import { fileDigestsOf } from "../../../compiler/emit/service-files.ts";
import type { ClusterRecord } from "../../../compiler/record/record.ts";
import { deployedRecord, type StateLine } from "../../../compiler/record/state-file.ts";
import { formerCluster, openOutput, type OpenedOutput } from "../../../operations/stores/former.ts";
import { DEPLOYED, topOf, type ClusterOutput } from "../../../compiler/emit/output.ts";
import { tarOutput } from "../../../compiler/emit/tar.ts";
import { treeOutput } from "../../../compiler/emit/tree.ts";
import { ansibleFiles } from "../../../compiler/workspace/builtin-targets.ts";
import { generate } from "../../../compiler/generate/generate.ts";
import type { ClusterTrees } from "../../../compiler/generate/tree.ts";
import type { CheckedCluster } from "../../../compiler/model/cluster.ts";
import { planChange } from "../../../operations/plan/plan.ts";
import { ansibleProject, type Former } from "../../../operations/plan/ansible-project.ts";
import { serviceLines } from "../../../compiler/record/stored.ts";
import { ownTargets, usualOutput } from "../../../compiler/workspace/workspace.ts";
import { analyseFile, printFindings } from "../analyse-files.ts";
import { printUnknownReleases } from "../installed-releases.ts";
import { clusterFileHelp, onlyClusterFile } from "../input-files.ts";
import { withExamples, type Call, type CliCommand } from "../command.ts";
import { compareOutput, writeOutput, type OutputRequest } from "../write-output.ts";
import { selectedNodes } from "../node-selection.ts";
import { UsageError, type ExitCode, type Shell } from "../shell.ts";
import { repeatable, repeated, single, withClusterSwitches } from "../switches.ts";

export const compile: CliCommand = {
  name: "compile",
  summary: "Write the configuration files and services of every node.",
  configure(command) {
    command
      .argument("[file]", clusterFileHelp)
      .option("-o, --output <dir>", "output directory (default: out/ beside the cluster file)")
      .option("--check", "print a diff instead of writing; exit with 1 if anything would change")
      .addOption(
        new Option("--format <format>", "write a directory or an archive for each node, or an Ansible playbook")
          .choices(["tree", "tar", "ansible"])
          .default("tree"),
      )
      .addOption(repeatable("--node <selector>", "write only these nodes, such as 'master1,slave*' (repeatable)"))
      .option("--force", "overwrite or delete conflicting files that mesosc did not create");
    withClusterSwitches(command);
    withExamples(command, {
      "mesosc compile cluster.mesos": "write all nodes to out/<node>/etc/…",
      "mesosc compile cluster.mesos -o out/ --check": "show what would change in out/",
      "mesosc compile cluster.mesos -o out/ --node 'slave[1..3]'": "write only three nodes",
      "mesosc compile cluster.mesos -o out/ --format ansible": "also write inventory.yml and rollout.yml",
      "mesosc compile cluster.mesos -o out/ -D release=1.11.0": "override `let release`",
    });
  },
  run,
};

async function run(shell: Shell, call: Call): Promise<ExitCode> {
  const [given] = call.operands;
  // Without a file, it is the one of the current directory.
  const folder = single(call.switches, "output") ?? join(dirname(given ?? "."), usualOutput);
  if (folder === "") throw new UsageError("-o: missing directory", "use -o out/");
  // As the user typed it, for messages, but relative to the working directory of the process.
  const directory = isAbsolute(folder) ? folder : relative(process.cwd(), resolve(shell.folder, folder)) || ".";
  const format = single(call.switches, "format");
  if (format === "ansible" && repeated(call.switches, "node").length > 0) {
    throw new UsageError("--node: the playbook needs the files of all nodes", "use ansible-playbook --limit instead");
  }
  const compiled = openOutput(directory);
  const force = call.switches["force"] === true;
  const state = readState(compiled, compiled.digestOf);
  const known = await deployedOrCompiled(compiled, state, force);
  const analysis = await analyseFile(shell, given ?? onlyClusterFile(shell.folder), call.switches, {
    previous: known,
    needsSecrets: true,
  });
  printFindings(shell, analysis);
  if (analysis.checked === undefined) {
    shell.messages.write("nothing was written\n");
    return 1;
  }
  // The writer reports a manifest of a different cluster.
  if (!force && (compiled.manifest?.cluster ?? analysis.checked.name) === analysis.checked.name)
    requireCluster(state, compiled.shown, analysis.checked.name);
  const trees = generate(analysis.checked);
  // The playbook of the first releases left no copy of what the machines have, but brought them the files in the directory.
  const isDeployed = state.length > 0 || compiled.manifest?.format === 1;
  // Without what the machines have, each compile would find another way to the new files.
  const plan =
    format === "ansible" && known !== undefined && isDeployed
      ? planChange(known, analysis.checked, analysis, fileDigestsOf)
      : undefined;
  if (plan !== undefined) shell.messages.write(printText(plan.unsafe, shell.messages.palette));
  if (known !== undefined && plan !== undefined)
    shell.messages.write(printUnknownReleases(known, analysis.targets, `mesosc plan --from ${folder}`));
  const output: OutputRequest = {
    cluster: outputIn(format, trees, analysis.checked, known && plan && { record: known, plan }),
    directory,
    nodes: selectedNodes(repeated(call.switches, "node"), analysis),
  };
  if (call.switches["check"] === true) return compareOutput(shell, output);
  const exitCode = await writeOutput(shell, output, force ? "force" : "careful");
  if (exitCode === 0 && known !== undefined && plan !== undefined && !existsSync(compiled.root + DEPLOYED))
    changeDeployed(compiled, (_, digestOf) => serviceLines(known, digestOf));
  const hadPlaybook = (compiled.manifest?.common ?? "") !== "";
  if (exitCode === 0 && hadPlaybook && format !== "ansible") {
    const removed = output.nodes === undefined ? "the playbook" : "the playbook's files of these nodes";
    shell.messages.write(
      `removed ${removed}; to write ${output.nodes === undefined ? "it" : "them"} again, compile with --format ansible\n`,
    );
  }
  return exitCode;
}

/** Undefined if there is nothing to compare with. */
async function deployedOrCompiled(
  output: OpenedOutput,
  state: readonly StateLine[],
  force: boolean,
): Promise<ClusterRecord | undefined> {
  try {
    const former = await formerCluster(output.root, ownTargets(), output, state);
    // A manifest without records is useless once the files of its nodes are gone.
    return former === undefined || "gone" in former ? undefined : former;
  } catch (error) {
    // --force replaces a damaged manifest.
    if (force && error instanceof OutputError) return deployedRecord(state);
    throw error;
  }
}

function outputIn(
  format: string | undefined,
  trees: ClusterTrees,
  cluster: CheckedCluster,
  former: Former | undefined,
): ClusterOutput {
  if (format === "tar") return tarOutput(trees);
  if (format !== "ansible") return treeOutput(trees);
  const project = ansibleProject(cluster, ansibleFiles(), former);
  const names = new Set(project.playbook.map(({ path }) => topOf(path)));
  const taken = trees.nodeNames.find((name) => names.has(name));
  if (taken === undefined) return ansibleOutput(trees, project);
  throw new UsageError(`--format ansible: a node can't be called ${taken}`, "the playbook has a file of this name");
}
