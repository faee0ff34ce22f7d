// `mesosc restore`: verifies a backup or another copy, shows the steps that restore it, and runs them after confirmation.
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { Option, type Command } from "commander";
import type { Analysis } from "../../../../compiler/analysis.ts";
import { visible } from "../../../../compiler/diagnostics/visible.ts";
import { formatList } from "../../../../compiler/diagnostics/wording.ts";
import { readAliases } from "../../../../compiler/emit/digest.ts";
import { generate } from "../../../../compiler/generate/generate.ts";
import type { CheckedCluster, Ensemble } from "../../../../compiler/model/cluster.ts";
import { ansibleFiles } from "../../../../compiler/workspace/builtin-targets.ts";
import { backupJson } from "../../../../operations/backup/backup-json.ts";
import { chooseEnsemble, requireCompatible } from "../../../../operations/backup/compatibility.ts";
import { textMembers, verifiedBackup } from "../../../../operations/backup/verify.ts";
import { recordSources } from "../../output/sources.ts";
import { ansibleProject } from "../../../../operations/deploy/ansible-project.ts";
import { OutputError } from "../../../../compiler/emit/problem.ts";
import { deployedRecord, type StateLine } from "../../../../compiler/record/state-file.ts";
import { copiesJson, type CopiesJson } from "../../../../operations/backup/restore/copies-json.ts";
import { sitesOf, type FoundCopy } from "../../../../operations/backup/restore/find-copies.ts";
import { printCopies } from "../../../../operations/backup/restore/print-copies.ts";
import { operandOf } from "../../../../operations/backup/restore/recommend.ts";
import { lossWarnings, type Situation } from "../../../../operations/backup/restore/situation.ts";
import { planRestore, type RestorePlan } from "../../../../operations/backup/restore/plan.ts";
import { printRestore } from "../../../../operations/backup/restore/print-restore.ts";
import {
  confirmation,
  restorePlaybook,
  withRestore,
  type RestoreArchive,
} from "../../../../operations/backup/restore/project.ts";
import { restoreJson } from "../../../../operations/backup/restore/restore-json.ts";
import { readBackup } from "../../../../operations/backup/read-backup.ts";
import { analyzeFile, printDiagnostics } from "../../analyze-files.ts";
import { withExamples, type Call, type CliCommand } from "../../command.ts";
import { deploy, type DeployRequest, type Refusal } from "../../deploy/deploy.ts";
import { TextDisplay } from "../../deploy/display.ts";
import { findPrerequisites, findProgram } from "../../deploy/executor.ts";
import { variablesOf, type Variables } from "../../deploy/variables.ts";
import { repeatable, single, withClusterFlags, type Flags } from "../../flags.ts";
import { clusterFileHelp, onlyClusterFile } from "../../input-files.ts";
import {
  askForCopy,
  findCopy,
  laterWritesSince,
  mayNameCopy,
  readCopies,
  withCheckedAdvice,
  withFetchedCopy,
} from "./copies.ts";
import { withLocalArchive } from "./local-archive.ts";
import {
  ensureStateFile,
  openOutputDirectory,
  playbookOutput,
  previousState,
  requireOwnOutput,
  type OutputDirectory,
} from "../../output/output-directory.ts";
import { ansibleCommand, ansibleSetting, runPlaybook, withSudoPassword } from "./run-playbook.ts";
import { unknownName, UsageError, type ExitCode, type Shell } from "../../shell.ts";
import { sshSettings, withSshFlags, type SshSettings } from "../../hosts/ssh-flags.ts";
import { writeOutput } from "../../output/write-output.ts";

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
      .option("--dry-run", "verify the archive and show the steps, but change nothing")
      .option("--confirm <ensemble>", "don't ask for the ensemble's name; required without a terminal")
      .option("--clone", "accept a backup of a different cluster or ensemble")
      .option("--ensemble <name>", "restore into this ensemble (default: the one that the backup was taken from)")
      .addOption(repeatable("--set <name=value>", "set a rollout variable, such as tries=600"))
      .option("-o, --output <dir>", "the cluster's output directory (default: out/ next to the cluster file)")
      .addOption(new Option("--format <format>", "output format").choices(["text", "json"]).default("text"));
    withSshFlags(command);
    withClusterFlags(command);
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

interface Context {
  readonly analysis: Analysis;
  readonly cluster: CheckedCluster;
  readonly file: string | undefined;
  readonly flags: Flags;
  readonly ansibleArguments: readonly string[];
  readonly variables: Variables;
  readonly state: readonly StateLine[];
  readonly ssh: SshSettings;
  readonly shell: Shell;
}

/** A local archive, and where it came from. */
interface Source {
  readonly operand: string;
  readonly path: string;
  readonly candidates: readonly Ensemble[];
  /** Set if the hosts were read to find it. */
  readonly situation?: Situation;
  /** Set if it was chosen from this list. */
  readonly listing?: CopiesJson;
}

interface Restore {
  readonly analysis: Analysis;
  readonly cluster: CheckedCluster;
  readonly plan: RestorePlan;
  readonly archive: RestoreArchive;
  readonly ensemble: Ensemble;
  readonly output: OutputDirectory;
  readonly ssh: SshSettings;
  readonly flags: Flags;
  /** Describes any writes that the servers have acknowledged since the plan was printed, although they had no quorum then. */
  readonly findLaterWrites: () => Promise<string | undefined>;
}

async function run(shell: Shell, { operands, flags }: Call): Promise<ExitCode> {
  const { operand, file, ansibleArguments } = splitOperands(operands);
  const isDryRun = flags["dryRun"] === true;
  // The checks that compare with the deployed state don't apply: a restore may downgrade, or replace all servers.
  const analysis = await analyzeFile(shell, file ?? onlyClusterFile(shell.folder), flags, { needsSecrets: !isDryRun });
  const cluster = analysis.checked;
  if (cluster === undefined) {
    printDiagnostics(shell, analysis);
    return 2;
  }
  const ssh = sshSettings(flags, shell, cluster);
  const variables = variablesOf(flags, cluster);
  if ("set" in flags && ansibleArguments.length > 0)
    throw new UsageError("--set doesn't apply to ansible-playbook", "after `--`, use -e mesosc_NAME=VALUE");
  const candidates = candidateEnsembles(cluster, flags);
  const state = await stateLines(shell, flags, file);
  const context = { analysis, cluster, file, flags, ansibleArguments, variables, state, ssh, shell };
  if (operand === undefined) return restoreChosenCopy(onlyEnsemble(candidates), context);
  for (const ensemble of candidates) {
    const sites = sitesOf(cluster, ensemble, state);
    if (!mayNameCopy(operand, sites, context)) continue;
    const situation = await readCopies(sites, context);
    const copy = findCopy(situation, operand);
    if (copy !== undefined) return restoreCopy(copy, { candidates: [ensemble], situation }, context);
  }
  return withLocalArchive(operand, context, (path) => restoreArchive({ operand, path, candidates }, context));
}

function onlyEnsemble([ensemble, ...others]: readonly Ensemble[]): Ensemble {
  if (ensemble !== undefined && others.length === 0) return ensemble;
  const flags = [ensemble, ...others].map((each) => `--ensemble ${each?.name}`);
  throw new UsageError("the cluster has several ensembles", `add ${flags.join(" or ")}`);
}

async function restoreChosenCopy(ensemble: Ensemble, context: Context): Promise<ExitCode> {
  const { cluster, flags, state, shell } = context;
  const situation = await withCheckedAdvice(await readCopies(sitesOf(cluster, ensemble, state), context), context);
  const listing = copiesJson(cluster.name, ensemble.name, situation);
  const isJson = single(flags, "format") === "json";
  const ask = "confirm" in flags ? undefined : shell.ask;
  const stream = isJson ? shell.messages : shell.results;
  if (!isJson || ask !== undefined) stream.write(`${printCopies(listing, stream.palette)}\n`);
  const copy = ask === undefined ? situation.recommended : await askForCopy(situation, ask);
  if (copy !== undefined) return restoreCopy(copy, { candidates: [ensemble], situation, listing }, context);
  if (isJson) shell.results.write(`${JSON.stringify(listing, undefined, 2)}\n`);
  const hint = ask === undefined && listing.copies.length > 0 ? " To choose a copy, run `mesosc restore COPY`." : "";
  shell.messages.write(`Nothing was changed.${hint}\n`);
  return flags["dryRun"] === true ? 0 : 1;
}

function restoreCopy(
  copy: FoundCopy,
  source: Omit<Source, "operand" | "path"> & { readonly situation: Situation },
  context: Context,
): Promise<ExitCode> {
  return withFetchedCopy(source.situation, copy, context, (fetched) =>
    withLocalArchive(fetched, context, (path) =>
      restoreArchive({ ...source, operand: operandOf(copy), path }, context),
    ),
  );
}

async function restoreArchive(source: Source, context: Context): Promise<ExitCode> {
  const { operand, path, candidates, listing } = source;
  const { analysis, cluster, file, flags, ansibleArguments, variables, state, ssh, shell } = context;
  const contents = await readBackup(path, textMembers);
  const { sha256, bytes } = contents;
  const daemons = candidates.map(({ target }) => target.name);
  const backup = verifiedBackup(operand, contents, daemons);
  const { metadata } = backup;
  const ensemble = chooseEnsemble(backup, cluster.name, candidates, { clone: flags["clone"] === true });
  requireCompatible(backup, ensemble);
  const plan = planRestore(cluster, ensemble, metadata, deployedRecord(state)?.nodes);
  const zxid = BigInt(metadata.zxid ?? 0);

  const print = (situation: Situation | undefined, options: { readonly precedesReview: boolean }): void => {
    const { results, messages } = shell;
    const warnings = situation && lossWarnings(situation, zxid);
    const json = restoreJson(cluster.name, plan, backupJson(operand, bytes, metadata, Date.now()), warnings);
    if (single(flags, "format") !== "json") results.write(printRestore(json, results.palette, options));
    else
      results.write(`${JSON.stringify(listing === undefined ? json : { ...listing, restore: json }, undefined, 2)}\n`);
    messages.write("\n");
  };
  // The transaction IDs of a clone aren't comparable.
  const isOwn = metadata.cluster === cluster.name && metadata.ensemble === ensemble.name;
  const readSituation = async (mayConnect: boolean): Promise<Situation | undefined> =>
    source.situation ?? (mayConnect && isOwn ? readCopies(sitesOf(cluster, ensemble, state), context) : undefined);
  const isRemote = !existsSync(resolve(shell.folder, operand));
  if (flags["dryRun"] === true) {
    print(await readSituation(isRemote), { precedesReview: false });
    shell.messages.write("This was a dry run: nothing was changed.\n");
    return 0;
  }

  const output = await openOutputDirectory(shell, flags, file, { force: false });
  requireOwnOutput(output, cluster);
  const usesAnsible = ansibleArguments.length > 0 || dependsOnAnsible({ cluster, output, flags }, shell);
  const canConfirm = "confirm" in flags || shell.ask !== undefined;
  const situation = await readSituation(isRemote || (canConfirm && !usesAnsible));
  print(situation, { precedesReview: !usesAnsible && canConfirm });
  const findLaterWrites = (): Promise<string | undefined> => laterWritesSince(situation, zxid, context);
  const archive = { path, sha256, bytes };
  const request = { analysis, cluster, ensemble, plan, archive, output, ssh, flags, findLaterWrites };
  const exitCode = await (usesAnsible
    ? restoreWithAnsible(request, ansibleArguments, shell)
    : restoreOverSsh(request, variables, shell));
  const later = exitCode === 0 ? await findLaterWrites() : undefined;
  if (later !== undefined) shell.messages.write(`warning: ${later}\n`);
  return exitCode;
}

async function restoreOverSsh(
  { analysis, cluster, plan, archive, output, ssh, flags, findLaterWrites }: Restore,
  variables: Variables,
  shell: Shell,
): Promise<ExitCode> {
  const ask = single(flags, "confirm") === undefined ? shell.ask : undefined;
  // A prompt follows the review, which can add steps.
  if (ask === undefined && !(await isConfirmed(plan.ensemble, flags, shell))) return 1;
  const stream = single(flags, "format") === "json" ? shell.messages : shell.results;
  const request: DeployRequest = {
    command: "restore",
    start: { operation: "restore", variables },
    cluster,
    output,
    ssh,
    display: new TextDisplay(stream, shell.environment["TERM"]),
    isDryRun: false,
    ask,
    analyze: () => Promise.resolve(analysis),
    extend: (parts) => withRestore(parts, plan, archive),
    confirm: () => askForName(plan.ensemble, flags, shell, findLaterWrites),
  };
  return deploy(request, shell);
}

/** An `ssh` section or `--set` shows that the command line is meant for mesosc's own connection. */
function dependsOnAnsible(
  { cluster, output, flags }: Pick<Restore, "cluster" | "output" | "flags">,
  shell: Shell,
): boolean {
  if (cluster.ssh !== undefined || "set" in flags || findProgram("ansible-playbook", shell) === undefined) return false;
  const setting = ansibleSetting(output.compiled, shell);
  if (setting !== undefined) shell.messages.write(`using ansible-playbook because of ${visible(setting)}\n`);
  return setting !== undefined || findPrerequisites(shell) instanceof UsageError;
}

async function restoreWithAnsible(request: Restore, words: readonly string[], shell: Shell): Promise<ExitCode> {
  const { cluster, ensemble, archive, output, ssh, flags } = request;
  const ansible = ansibleCommand(ssh, cluster.ssh, shell);
  if (!(await isConfirmed(ensemble.name, flags, shell, request.findLaterWrites))) return 1;
  const servers = ensemble.members.map(({ node }) => node);
  const ansibleShell = await withSudoPassword(servers, ssh, shell);
  if ((await writePlaybook(request, shell)) !== 0) return 2;
  const playbook = ["-i", join(output.folder, "inventory.yml"), join(output.folder, restorePlaybook)];
  const command = [...ansible, ...playbook, "-e", confirmation(archive), ...words];
  const outcome = await runPlaybook(command, ansibleShell, single(flags, "format") === "json" ? "messages" : "results");
  if (outcome === "succeeded") return 0;
  shell.messages.write(`\n${advice[outcome]}\n`);
  return 1;
}

const advice = {
  interrupted: "The restore was interrupted. Run the same command again to continue it.",
  failed: "The restore didn't finish. Without other advice above, correct the problem, and run the command again.",
} as const;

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
      `${visible(operand)} is a cluster file, not an archive`,
      "use `mesosc restore ARCHIVE [FILE]`",
    );
  if (excess !== undefined)
    throw new UsageError(`unexpected argument ${visible(excess)}`, "specify one archive, and at most one cluster file");
  return { operand, file, ansibleArguments };
}

/** The ensemble that `--ensemble` names, or all that the cluster file manages. Never empty. */
function candidateEnsembles({ name: cluster, ensembles }: CheckedCluster, flags: Flags): readonly Ensemble[] {
  const name = single(flags, "ensemble");
  const names = ensembles.map((each) => each.name);
  if (name !== undefined && !names.includes(name)) {
    const otherwise = `the cluster has ${formatList(names) || "none"}`;
    throw unknownName(`--ensemble ${visible(name)}: no such ensemble`, name, names, otherwise);
  }
  const managed = ensembles.filter((each) => !each.external && (name === undefined || each.name === name));
  if (managed.length > 0) return managed;
  throw new UsageError(
    name === undefined ? `cluster ${cluster} manages no ensemble` : `ensemble ${name} is managed elsewhere`,
    "use the cluster file that declares the ensemble's nodes",
  );
}

async function isConfirmed(
  ensemble: string,
  flags: Flags,
  shell: Shell,
  recheck?: Restore["findLaterWrites"],
): Promise<boolean> {
  const refusal = await askForName(ensemble, flags, shell, recheck);
  if (refusal !== undefined) shell.messages.write(`Nothing was changed: ${refusal.reason}.\n`);
  return refusal === undefined;
}

async function askForName(
  ensemble: string,
  flags: Flags,
  { ask }: Shell,
  recheck?: Restore["findLaterWrites"],
): Promise<Refusal | undefined> {
  const answer =
    single(flags, "confirm") ?? (await ask?.(`To replace the data of ensemble ${ensemble}, type its name: `))?.trim();
  if (answer === undefined) {
    const help = `to confirm without a terminal, add --confirm ${ensemble}`;
    throw new UsageError("a restore requires confirmation, so nothing was changed", help);
  }
  if (answer !== ensemble)
    return { reason: `the ensemble's name is ${ensemble}, not "${visible(answer)}"`, exitCode: 1 };
  const later = await recheck?.();
  return later === undefined ? undefined : { reason: later, exitCode: 1 };
}

/** Compiles as `mesosc compile --format ansible` does, and adds the playbook of the restore. */
async function writePlaybook({ analysis, cluster, plan, archive, output }: Restore, shell: Shell): Promise<ExitCode> {
  const previous = previousState(output, cluster, analysis);
  const project = withRestore(ansibleProject(cluster, ansibleFiles(), previous, analysis), plan, archive);
  const request = {
    cluster: playbookOutput(generate(cluster), project),
    directory: output.directory,
    keyFile: output.compiled.keyFile,
    nodes: undefined,
  };
  // The list of files would only distract from the plan.
  const quiet = { ...shell, results: { ...shell.results, write: () => undefined } };
  const exitCode = await writeOutput(quiet, request, "careful");
  if (exitCode === 0) recordSources(output.compiled.root, analysis, readAliases(output.compiled));
  if (exitCode === 0) ensureStateFile(output, previous);
  else shell.messages.write("The playbook couldn't be written, so no host was changed.\n");
  return exitCode;
}

/** Empty if the deployed state is unknown. A dry run also works with a damaged state file. */
async function stateLines(shell: Shell, flags: Flags, file: string | undefined): Promise<readonly StateLine[]> {
  try {
    return (await openOutputDirectory(shell, flags, file, { force: true })).state;
  } catch (error) {
    if (error instanceof OutputError) return [];
    throw error;
  }
}
