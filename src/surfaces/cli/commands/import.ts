// `mesosc import`: writes a cluster file for a cluster that runs already, from the files of its nodes.
import { existsSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { commandText } from "../../../compiler/workspace/builtin-targets.ts";
import { visible } from "../../../compiler/diagnostics/visible.ts";
import { pluralize } from "../../../compiler/diagnostics/wording.ts";
import { changeDeployed, readState } from "../../../compiler/emit/deployed.ts";
import { createFiles } from "../../../compiler/emit/whole-file.ts";
import { DEPLOYED, MANIFEST } from "../../../compiler/emit/output.ts";
import { importCluster, type Imported } from "../../../operations/import/import-cluster.ts";
import { deployedRecord } from "../../../compiler/record/state-file.ts";
import { serviceLines } from "../../../compiler/record/stored.ts";
import { realDisk } from "../../../compiler/workspace/real-disk.ts";
import { usualOutput } from "../../../compiler/workspace/workspace.ts";
import { withExamples, type CliCommand } from "../command.ts";
import { printImport, type WrittenFiles } from "../import-summary.ts";
import { loadTargets } from "../load-targets.ts";
import { collectorHelp, nodeSources } from "../node-sources.ts";
import { UsageError, type Shell } from "../shell.ts";
import { unignoredSecretsNote } from "../unignored-secrets.ts";
import { Secret } from "../../../support/secret.ts";
import { single, targetsSwitch } from "../switches.ts";

const import_: CliCommand = {
  name: "import",
  summary: "Write a cluster file for a cluster that already runs.",
  configure(command) {
    command
      .argument("[path...]", "a directory with a tree or tar archive for each node, or a node's own tree")
      .option(
        "-o, --output <file>",
        "create this file, and secrets/ and files/ beside it, instead of printing to standard output",
      );
    command.option("--collector", "print a shell script that collects the files of a running node");
    command.addOption(targetsSwitch());
    withExamples(command, {
      "mesosc import --collector > collect.sh": "read it, then: ssh m1 sudo sh -s <collect.sh >nodes/m1.tar",
      "mesosc import nodes/ -o cluster.mesos": "import nodes/m1/etc/…, nodes/m2.tar, …",
      "mesosc import out/": "print the cluster file of an earlier compile",
    });
  },
  async run(shell, { operands, switches }) {
    if (switches["collector"] === true) {
      shell.results.write(commandText("collect.sh"));
      return 0;
    }
    if (operands.length === 0) {
      throw new UsageError("import needs the files of the cluster's nodes", collectorHelp);
    }
    const file = single(switches, "output");
    const target = file === undefined || file === "-" ? undefined : resolve(shell.folder, file);
    if (target !== undefined && existsSync(target)) {
      throw new UsageError(`${visible(file ?? "")} already exists`, "choose another name, or delete the file first");
    }
    const name = basename(target ?? "cluster.mesos", ".mesos");
    const imported = await importCluster(nodeSources(operands, shell.folder), {
      name,
      targets: await loadTargets(switches, shell),
      pem: realDisk.pem,
    });
    if (imported.cluster.roles.length === 0) throw nothingFound(imported);
    let written: WrittenFiles | undefined;
    if (target === undefined || file === undefined) shell.results.write(imported.text);
    else {
      written = { file: visible(file), copy: saveMachines(shell, imported, file) };
      createFiles(dirname(target), [...imported.files, { path: basename(target), content: imported.text }]);
    }
    shell.messages.write(printImport(imported, written, shell.messages.palette));
    const secrets = imported.files.filter(({ content }) => content instanceof Secret).map(({ path }) => path);
    if (target !== undefined) shell.messages.write(unignoredSecretsNote(dirname(target), secrets, "secrets/"));
    return imported.questions.length === 0 && isSame(imported.comparison) ? 0 : 1;
  },
};

function nothingFound({ cluster, leftOut }: Imported): UsageError {
  const help = leftOut.map(({ node, path, reason }) => `${visible(`${node} ${path}`)}: ${reason}`);
  if (help.length === 0) {
    help.push(
      "a tree needs the node's /etc with its services, or its compose file: backups of single directories are not enough.",
      "A program that starts ZooKeeper by itself, as HBase can, needs a service for it first",
    );
  }
  return new UsageError(
    `found no program that a cluster file can describe on ${pluralize(cluster.nodes.length, "node")}`,
    [...help, collectorHelp].join("\n"),
  );
}

/** For `plan` and `compile`, which look there. After the first compile, the playbook knows better what the machines have. */
function saveMachines({ folder }: Shell, { machines }: Imported, file: string): WrittenFiles["copy"] {
  if (machines === undefined) return undefined;
  const addresses = new Map(machines.nodes.map(({ name, address }) => [name, address]));
  const isFree = (output: string): boolean => {
    const known = deployedRecord(readState({ root: resolve(folder, output), shown: output }));
    // Two clusters can have nodes of the same names.
    return (
      known === undefined ||
      known.nodes.some(({ name, address }) => addresses.has(name) && addresses.get(name) === address)
    );
  };
  // Beside the file of another cluster, this one needs an output directory of its own.
  const usual = join(dirname(file), usualOutput);
  const own = join(dirname(file), basename(file, ".mesos"));
  const output = [usual, own].find(isFree);
  if (output === undefined || existsSync(resolve(folder, output, MANIFEST))) return undefined;
  changeDeployed({ root: resolve(folder, output), shown: output }, (_, digestOf) => serviceLines(machines, digestOf));
  return { path: visible(output + DEPLOYED), plan: output === usual ? "plan" : `plan --from ${visible(output)}` };
}

/** Whether every program gets the same configuration as before, apart from defaults that mesosc adds. */
function isSame(comparison: Imported["comparison"]): boolean {
  return comparison?.every(({ differences }) => differences.every(({ before }) => before === undefined)) ?? false;
}
export { import_ as import };
