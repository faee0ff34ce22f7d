// `mesosc import`: writes a cluster file for an existing cluster, from the files of its hosts.
import { existsSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { hostScript } from "../../../../operations/runtime-files.ts";
import { escapeControls } from "../../../../compiler/diagnostics/escape-controls.ts";
import { pluralize } from "../../../../compiler/diagnostics/wording.ts";
import { readState } from "../../../../compiler/emit/state-file.ts";
import { prepareSecretsDirectory } from "../../../../compiler/emit/secrets-directory.ts";
import { locationOf } from "../../../../compiler/output/output-location.ts";
import { STATE_SUFFIX, MANIFEST } from "../../../../compiler/emit/output.ts";
import { importFiles } from "./import-files.ts";
import { importCluster, type ImportResult } from "../../../../readers/import/import-cluster.ts";
import { deployedRecord } from "../../../../compiler/record/state-file.ts";
import { realDisk } from "../../../../compiler/workspace/real-disk.ts";
import { defaultOutputDirectory } from "../../../../compiler/workspace/workspace.ts";
import { collectHosts, printOtherMembers, usedSsh } from "../../../../operations/ssh/collect.ts";
import { optionalSshSettings, withSshFlags } from "../../ssh-flags.ts";
import { withExamples, type CliCommand } from "../../command.ts";
import { printImport, type WrittenFiles } from "./import-summary.ts";
import { loadTargets } from "../../load-targets.ts";
import { collectorHelp } from "../../hosts/node-sources.ts";
import { UsageError, type CliContext } from "../../../../compiler/cli-context.ts";
import { unignoredSecretsNote } from "../../output/unignored-secrets.ts";
import { Secret, secretsDirectory } from "../../../../support/secret.ts";
import { sharedFlag, single } from "../../flags.ts";
import { serviceLines } from "../../../../operations/state/lines.ts";
import { updateState } from "../../../../operations/state/update-state.ts";
import { createFiles, isEmptyFile } from "../../../../readers/hosts/stores/create-files.ts";

const import_: CliCommand = {
  name: "import",
  summary: "Create a cluster file from an existing cluster's configuration.",
  configure(command) {
    command
      .argument(
        "[path...]",
        "zoo.cfg, Compose file, or directory with the files or tar archives of the nodes; with --ssh, hosts",
      )
      .addOption(sharedFlag("--ssh"))
      .addOption(sharedFlag("-o, --output <file>"));
    command.option("--collector", "print a shell script that collects the configuration of a running host");
    withSshFlags(command);
    command.addOption(sharedFlag("--targets <dir>"));
    withExamples(command, {
      "mesosc import zoo.cfg -o cluster.mesos": "import the files that `mesosc check` accepts",
      "mesosc import --ssh zk1 zk2 zk3 --sudo -o prod.mesos": "import what runs on these hosts",
      "mesosc import --collector > collect.sh": "review it, then run: ssh m1 sudo sh -s <collect.sh >nodes/m1.tar",
      "mesosc import nodes/ -o cluster.mesos": "import nodes/m1/, nodes/m2.tar, …; also writes secrets/ and files/",
      "mesosc import out/": "recover a cluster file from compiled output",
    });
  },
  async run(cli, { operands, flags }) {
    if (flags["collector"] === true) {
      cli.stdout.write(hostScript("collector"));
      return 0;
    }
    const ssh = optionalSshSettings(flags, cli);
    if (operands.length === 0) {
      if (ssh !== undefined) throw new UsageError("import --ssh: missing hosts", "use mesosc import --ssh zk1 zk2 zk3");
      throw new UsageError("import: missing path to the files of the nodes", collectorHelp);
    }
    const file = single(flags, "output");
    const target = file === undefined || file === "-" ? undefined : resolve(cli.folder, file);
    if (target !== undefined && existsSync(target) && !isEmptyFile(target)) {
      throw new UsageError(
        `${escapeControls(file ?? "")} already exists`,
        "choose another name, or delete the file first",
      );
    }
    const name = target === undefined ? "" : clusterNameFor(file ?? "");
    const targets = await loadTargets(flags, cli);
    const options = { name, targets, pem: realDisk.pem, ssh: ssh && usedSsh(operands, ssh) };
    const imported =
      ssh === undefined
        ? await importFiles(operands, cli, options)
        : await importCluster(await collectHosts(operands, ssh, cli), options);
    if (imported.cluster.roles.length === 0) throw nothingFound(imported, ssh === undefined ? "files" : "ssh");
    const secrets = imported.files.filter(({ content }) => content instanceof Secret).map(({ path }) => path);
    let written: WrittenFiles | undefined;
    if (target === undefined || file === undefined) cli.stdout.write(imported.text);
    else {
      written = { file: escapeControls(file), stateFile: saveDeployedState(cli, imported, file) };
      const names = secrets.map((path) => basename(path));
      if (names.length > 0) prepareSecretsDirectory(join(dirname(target), secretsDirectory), names);
      createFiles(dirname(target), [...imported.files, { path: basename(target), content: imported.text }]);
    }
    cli.stderr.write(printImport(imported, written, cli.stderr.palette));
    if (ssh !== undefined) cli.stderr.write(printOtherMembers(operands, imported.otherMembers));
    if (target !== undefined) cli.stderr.write(unignoredSecretsNote(dirname(target), secrets, "secrets/"));
    return imported.questions.length === 0 && isUnchanged(imported.comparison) ? 0 : 1;
  },
};

/** The default file name says nothing, so `prod/cluster.mesos` is named after its directory. */
function clusterNameFor(file: string): string {
  const name = basename(file, ".mesos");
  return name === "cluster" ? basename(dirname(file)) : name;
}

function nothingFound({ cluster, skipped }: ImportResult, from: "files" | "ssh"): UsageError {
  const help = skipped.map(({ node, path, reason }) => `${escapeControls(`${node} ${path}`)}: ${reason}`);
  if (help.length === 0) {
    help.push(
      from === "ssh"
        ? "check that these are the right hosts, and that the daemons are running."
        : "each node needs its /etc with the service definitions, or its compose file; backups of single directories are not enough.",
      "If another application starts ZooKeeper itself, as HBase can, create a service for ZooKeeper first",
    );
  }
  if (from === "files") help.push(collectorHelp);
  return new UsageError(`found no supported daemon on ${pluralize(cluster.nodes.length, "node")}`, help.join("\n"));
}

/** Writes the state file for `plan` and `compile`. Skipped after the first compile, when the playbook maintains the state. */
function saveDeployedState(
  cli: CliContext,
  { deployed: hosts }: ImportResult,
  file: string,
): WrittenFiles["stateFile"] {
  if (hosts === undefined) return undefined;
  const { folder } = cli;
  const addresses = new Map(hosts.nodes.map(({ name, address }) => [name, address]));
  const isFree = (output: string): boolean => {
    const deployed = deployedRecord(readState({ root: resolve(folder, output), shown: output }));
    // Node names alone aren't enough: two clusters can use the same ones.
    return (
      deployed === undefined ||
      deployed.nodes.some(({ name, address }) => addresses.has(name) && addresses.get(name) === address)
    );
  };
  // If out/ belongs to another cluster, this one needs its own output directory.
  const defaultOutput = join(dirname(file), defaultOutputDirectory);
  const ownOutput = join(dirname(file), basename(file, ".mesos"));
  const output = [defaultOutput, ownOutput].find(isFree);
  if (output === undefined || existsSync(resolve(folder, output, MANIFEST))) return undefined;
  updateState(locationOf(cli, output, file), (_, digestOf) => serviceLines(hosts, digestOf), { keepsSeen: false });
  return {
    path: escapeControls(output + STATE_SUFFIX),
    plan: output === defaultOutput ? "plan" : `plan --from ${escapeControls(output)}`,
  };
}

/** Whether every service keeps its configuration. */
function isUnchanged(comparison: ImportResult["comparison"]): boolean {
  return comparison?.every(({ differences }) => differences.length === 0) ?? false;
}
export { import_ as import };
