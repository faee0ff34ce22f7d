// `mesosc restore`: its operands and flags.
import type { Command } from "commander";
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { restoreEnsemble } from "../../../operations/restore/restore.ts";
import { variablesOf } from "../../../operations/rollout/variables.ts";
import { UsageError, type ExitCode, type CliContext } from "../../../compiler/cli-context.ts";
import { analyzeFile, checkedOrReported } from "../analyze-files.ts";
import { withExamples, type Call, type CliCommand } from "../command.ts";
import { repeated, single } from "../flags.ts";
import { clusterFileHelp, onlyClusterFile } from "../input-files.ts";
import { withExecutorFlags } from "../deploy/executor-command.ts";
import { sshSettings } from "../ssh-flags.ts";

export const restore: CliCommand = {
  name: "restore",
  summary: "Restore an ensemble from a backup or a surviving server.",
  configure(command) {
    command
      .argument(
        "[archive]",
        "a local file, or NODE:PATH of an archive or a data directory (default: list the copies, and ask)",
      )
      .argument("[file]", clusterFileHelp)
      .allowExcessArguments()
      .option("--clone", "accept a backup of a different cluster or ensemble")
      .option("--ensemble <name>", "restore into this ensemble (default: the one that the backup was taken from)");
    withExecutorFlags(command, ["--confirm <ensemble>"]);
    withForeignFlagHelp(command);
    withExamples(command, {
      "mesosc restore --sudo": "list all copies of the data, and restore the newest after a lost majority",
      "mesosc restore backup.tar --dry-run": "verify a backup, and show the steps",
      "mesosc restore zk1:/backup/NAME.tar --sudo": "restore an archive that is on a host",
      "mesosc restore backup.tar staging.mesos --clone": "copy the data into another cluster",
      "mesosc restore backup.tar --set down=zk3": "restore without a server that is powered off",
      "mesosc restore backup.tar -- --become": "run ansible-playbook with these arguments",
    });
  },
  run,
};

/** Users add the flags of `apply`, and those of `ansible-playbook` that the playbook's messages recommend. */
function withForeignFlagHelp(command: Command): void {
  const inherited = command.configureOutput();
  command.configureOutput({
    outputError(text, write) {
      inherited.outputError?.(text, write);
      if (text.includes("unknown option '--become'")) write("  use --sudo\n");
      else if (/unknown option '(-y|--yes|--allow)\b/.test(text)) write("  use --confirm with the ensemble's name\n");
      else if (/unknown option '(-e|--extra-vars|--check)/.test(text))
        write("  use --set NAME=VALUE, or put the arguments for ansible-playbook last, after `--`\n");
    },
  });
}

async function run(cli: CliContext, { operands, flags }: Call): Promise<ExitCode> {
  const { operand, file, ansibleArguments } = splitOperands(operands);
  const isDryRun = flags["dryRun"] === true;
  // The checks that compare with the deployed state don't apply: a restore may downgrade, or replace all servers.
  const analysis = await analyzeFile(cli, file ?? onlyClusterFile(cli.folder), flags, {
    needsSecrets: !isDryRun,
    acceptsAssumptions: true,
  });
  const cluster = checkedOrReported(cli, analysis);
  if (cluster === undefined) return 2;
  const ssh = sshSettings(flags, cli, cluster);
  const variables = variablesOf(repeated(flags, "set"), cluster);
  if ("set" in flags && ansibleArguments.length > 0)
    throw new UsageError("--set doesn't apply to ansible-playbook", "after `--`, use -e mesosc_NAME=VALUE");
  const options = {
    ensemble: single(flags, "ensemble"),
    output: single(flags, "output"),
    confirm: repeated(flags, "confirm").at(-1),
    isClone: flags["clone"] === true,
    isJson: single(flags, "format") === "json",
    isDryRun,
  };
  return restoreEnsemble(operand, { analysis, cluster, file, options, ansibleArguments, variables, ssh, cli });
}

interface Operands {
  readonly operand: string | undefined;
  readonly file: string | undefined;
  readonly ansibleArguments: readonly string[];
}

/** The parser drops `--`, but only the words after it can start with a dash. */
function splitOperands(operands: readonly string[]): Operands {
  const firstFlag = operands.findIndex((word) => /^-./.test(word));
  const [operand, file, excess] = firstFlag === -1 ? operands : operands.slice(0, firstFlag);
  const ansibleArguments = firstFlag === -1 ? [] : operands.slice(firstFlag);
  if (operand === undefined || (operand.endsWith(".mesos") && file === undefined))
    return { operand: undefined, file: operand, ansibleArguments };
  if (operand === "") throw new UsageError("the archive's name is empty", "`mesosc backups` lists the archives");
  if (operand.endsWith(".mesos"))
    throw new UsageError(
      `${escapeControls(operand)} is a cluster file, not an archive`,
      "use `mesosc restore ARCHIVE [FILE]`",
    );
  if (excess !== undefined)
    throw new UsageError(
      `unexpected argument ${escapeControls(excess)}`,
      "specify one archive, and at most one cluster file",
    );
  return { operand, file, ansibleArguments };
}
