// Verifies a backup or another copy, shows the steps that restore it, and runs them after confirmation.
//
// `mesosc restore` without an operand goes through these steps:
//
//     copies.ts              reads every copy of the data on the hosts, asks for one, and fetches it as an archive
//     local-archive.ts       provides that archive, or one from the command line, as a plain local tar file
//     this file              verifies the archive, prints the plan, and asks for the ensemble's name
//     ../rollout             runs the restore over SSH, unless the connection requires Ansible (run-playbook.ts)
//     reverted-settings.ts   finds a colleague's settings that the restore would replace
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Analysis } from "../../compiler/analysis.ts";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import { formatList } from "../../compiler/diagnostics/wording.ts";
import { readAliases } from "../../compiler/emit/digest.ts";
import { generate } from "../../compiler/generate/generate.ts";
import type { CheckedCluster, Ensemble } from "../../compiler/model/cluster.ts";
import { ansibleFiles } from "../runtime-files.ts";
import { backupJson } from "../backup/backup-json.ts";
import { chooseEnsemble, requireCompatible } from "../backup/compatibility.ts";
import { textMembers, verifiedBackup } from "../backup/verify.ts";
import { recordSources } from "../output/sources.ts";
import { executorProject } from "../deploy/executor-project.ts";
import { OutputError } from "../../compiler/emit/problem.ts";
import { deployedRecord, type StateLine } from "../../compiler/record/state-file.ts";
import { copiesJson, type CopiesJson } from "../backup/restore/copies-json.ts";
import type { FoundCopy } from "../backup/restore/find-copies.ts";
import { listServerHosts } from "../backup/restore/server-hosts.ts";
import { printCopies } from "../backup/restore/print-copies.ts";
import { operandOf } from "../backup/restore/recommend.ts";
import type { CopyInventory } from "../backup/restore/copy-inventory.ts";
import { lossWarnings } from "../backup/restore/lost-writes.ts";
import { planRestore, type RestorePlan } from "../backup/restore/plan.ts";
import { printRestore } from "../backup/restore/print-restore.ts";
import { confirmation, restorePlaybook, withRestore, type RestoreArchive } from "../backup/restore/project.ts";
import { restoreJson } from "../backup/restore/restore-json.ts";
import { readBackup } from "../backup/read-backup.ts";
import type { Consent } from "../deploy/protocol.ts";
import { answersYes, deploy, type DeployRequest, type Refusal } from "../rollout/deployment.ts";
import { TextDisplay } from "../rollout/display.ts";
import { findPrerequisites, findProgram } from "../rollout/executor.ts";
import type { Variables } from "../rollout/variables.ts";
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
import { openOutputDirectory, type OutputDirectory } from "../../compiler/output/output-directory.ts";
import { recoverNode } from "../../readers/compat/hosts/stores/recover-node.ts";
import { ensureStateFile, playbookOutput, previousState, requireOwnOutput } from "../output/deployable-output.ts";
import { findRevertedSettings } from "./reverted-settings.ts";
import { ansibleCommand, ansibleSetting, runPlaybook, withSudoPassword } from "./run-playbook.ts";
import { unknownName, UsageError, type ExitCode, type CliContext } from "../../compiler/cli-context.ts";
import type { SshSettings } from "../ssh/settings.ts";
import { writeOutput } from "../../compiler/output/write-output.ts";

/** The flags of `mesosc restore`. */
interface Options {
  readonly ensemble: string | undefined;
  readonly output: string | undefined;
  readonly confirm: string | undefined;
  readonly isClone: boolean;
  readonly isJson: boolean;
  readonly isDryRun: boolean;
}

export interface RestoreRequest {
  readonly analysis: Analysis;
  readonly cluster: CheckedCluster;
  readonly file: string | undefined;
  readonly options: Options;
  readonly ansibleArguments: readonly string[];
  readonly variables: Variables;
  readonly ssh: SshSettings;
  readonly cli: CliContext;
}

interface Context extends RestoreRequest {
  readonly state: readonly StateLine[];
}

/** A local archive, and where it came from. */
interface Source {
  readonly operand: string;
  readonly path: string;
  readonly candidates: readonly Ensemble[];
  /** Set if the hosts were read to find it. */
  readonly copyInventory?: CopyInventory;
  /** Set if it was chosen from this list. */
  readonly listing?: CopiesJson;
}

interface Restore extends RestoreRequest {
  readonly plan: RestorePlan;
  readonly archive: RestoreArchive;
  readonly ensemble: Ensemble;
  readonly output: OutputDirectory;
  /** Describes any writes that the servers have acknowledged since the plan was printed, although they had no quorum then. */
  readonly findLaterWrites: () => Promise<string | undefined>;
}

/** `operand` is an archive or a copy on a host. Without it, the operator chooses from all copies. */
export async function restoreEnsemble(operand: string | undefined, request: RestoreRequest): Promise<ExitCode> {
  const { cluster, options } = request;
  const candidates = candidateEnsembles(cluster, options.ensemble);
  const state = await stateLines(request);
  const context = { ...request, state };
  if (operand === undefined) return restoreChosenCopy(onlyEnsemble(candidates), context);
  for (const ensemble of candidates) {
    const serverHosts = listServerHosts(cluster, ensemble, state);
    if (!mayNameCopy(operand, serverHosts, context)) continue;
    const found = await readCopies(serverHosts, context);
    if (findCopy(found, operand) === undefined) continue;
    const copyInventory = await withCheckedAdvice(found, context);
    const copy = findCopy(copyInventory, operand);
    if (copy !== undefined) return restoreCopy(copy, { candidates: [ensemble], copyInventory }, context);
  }
  return withLocalArchive(operand, context, (path) => restoreArchive({ operand, path, candidates }, context));
}

function onlyEnsemble([ensemble, ...others]: readonly Ensemble[]): Ensemble {
  if (ensemble !== undefined && others.length === 0) return ensemble;
  const flags = [ensemble, ...others].map((each) => `--ensemble ${each?.name}`);
  throw new UsageError("the cluster has several ensembles", `add ${flags.join(" or ")}`);
}

async function restoreChosenCopy(ensemble: Ensemble, context: Context): Promise<ExitCode> {
  const { cluster, options, state, cli } = context;
  const copyInventory = await withCheckedAdvice(
    await readCopies(listServerHosts(cluster, ensemble, state), context),
    context,
  );
  const listing = copiesJson(cluster.name, ensemble.name, copyInventory);
  const { isJson } = options;
  const ask = options.confirm === undefined ? cli.ask : undefined;
  const stream = isJson ? cli.stderr : cli.stdout;
  if (!isJson || ask !== undefined) stream.write(`${printCopies(listing, stream.palette)}\n`);
  const copy = ask === undefined ? copyInventory.recommended : await askForCopy(copyInventory, ask);
  if (copy !== undefined) return restoreCopy(copy, { candidates: [ensemble], copyInventory, listing }, context);
  if (isJson) cli.stdout.write(`${JSON.stringify(listing, undefined, 2)}\n`);
  const hint = ask === undefined && listing.copies.length > 0 ? " To choose a copy, run `mesosc restore COPY`." : "";
  cli.stderr.write(`Nothing was changed.${hint}\n`);
  return options.isDryRun ? 0 : 1;
}

function restoreCopy(
  copy: FoundCopy,
  source: Omit<Source, "operand" | "path"> & { readonly copyInventory: CopyInventory },
  context: Context,
): Promise<ExitCode> {
  return withFetchedCopy(source.copyInventory, copy, context, (fetched) =>
    withLocalArchive(fetched, context, (path) =>
      restoreArchive({ ...source, operand: operandOf(copy), path }, context),
    ),
  );
}

async function restoreArchive(source: Source, context: Context): Promise<ExitCode> {
  const { operand, path, candidates, listing } = source;
  const { cluster, file, options, ansibleArguments, state, cli } = context;
  const contents = await readBackup(path, textMembers);
  const { sha256, bytes } = contents;
  const daemons = candidates.map(({ target }) => target.name);
  const backup = verifiedBackup(operand, contents, daemons);
  const { metadata } = backup;
  const ensemble = chooseEnsemble(backup, cluster.name, candidates, { clone: options.isClone });
  requireCompatible(backup, ensemble);
  const plan = planRestore(cluster, ensemble, metadata, deployedRecord(state)?.nodes);
  const zxid = BigInt(metadata.zxid ?? 0);

  const print = (copyInventory: CopyInventory | undefined, layout: { readonly omitsSteps: boolean }): void => {
    const { stdout, stderr } = cli;
    const warnings = copyInventory && lossWarnings(copyInventory, zxid);
    const json = restoreJson(cluster.name, plan, backupJson(operand, bytes, metadata, Date.now()), warnings);
    if (!options.isJson) stdout.write(printRestore(json, stdout.palette, layout));
    else
      stdout.write(`${JSON.stringify(listing === undefined ? json : { ...listing, restore: json }, undefined, 2)}\n`);
    stderr.write("\n");
  };
  // The transaction IDs of a clone aren't comparable.
  const isOwn = metadata.cluster === cluster.name && metadata.ensemble === ensemble.name;
  // Reading the hosts only adds warnings about lost writes, so it is optional. An archive on a host requires SSH anyway. With
  // a local archive, the hosts are read only if the run goes on to use mesosc's own SSH connection.
  const readCopyInventory = async (mayConnect: boolean): Promise<CopyInventory | undefined> =>
    source.copyInventory ??
    (mayConnect && isOwn ? readCopies(listServerHosts(cluster, ensemble, state), context) : undefined);
  const isRemote = !existsSync(resolve(cli.folder, operand));
  if (options.isDryRun) {
    print(await readCopyInventory(isRemote), { omitsSteps: false });
    cli.stderr.write("This was a dry run: nothing was changed.\n");
    return 0;
  }

  const output = await openOutputDirectory(cli, options.output, file, { access: "write", force: false, recoverNode });
  requireOwnOutput(output, cluster);
  const usesAnsible = ansibleArguments.length > 0 || dependsOnAnsible(context, output);
  const canConfirm = options.confirm !== undefined || cli.ask !== undefined;
  const copyInventory = await readCopyInventory(isRemote || (canConfirm && !usesAnsible));
  // If the executor's dry run follows, it lists the exact steps.
  print(copyInventory, { omitsSteps: !usesAnsible && canConfirm });
  const findLaterWrites = (): Promise<string | undefined> => laterWritesSince(copyInventory, zxid, context);
  const archive = { path, sha256, bytes };
  const request = { ...context, ensemble, plan, archive, output, findLaterWrites };
  const exitCode = await (usesAnsible ? restoreWithAnsible(request) : restoreOverSsh(request));
  const later = exitCode === 0 ? await findLaterWrites() : undefined;
  if (later !== undefined) cli.stderr.write(`warning: ${later}\n`);
  return exitCode;
}

async function restoreOverSsh(restore: Restore): Promise<ExitCode> {
  const { analysis, cluster, plan, archive, output, ssh, options, variables, cli, findLaterWrites } = restore;
  const ask = options.confirm === undefined ? cli.ask : undefined;
  // A prompt has to wait for the executor's dry run, which can add steps. Without a prompt, a missing or wrong --confirm is
  // rejected right away. `confirm` below repeats that after the dry run, and only then looks for later writes.
  if (ask === undefined && !(await isConfirmed(restore))) return 1;
  const stream = options.isJson ? cli.stderr : cli.stdout;
  const request: DeployRequest = {
    command: "restore",
    start: { operation: "restore", variables },
    cluster,
    output,
    ssh,
    display: new TextDisplay(stream, cli.environment["TERM"]),
    isDryRun: false,
    ask,
    analyze: () => analysis,
    extend: (parts) => withRestore(parts, plan, archive),
    findReverted: (change, review) => findRevertedSettings(plan.ensemble, change, review),
    confirm: async ({ consents }) => (await askForRevert(consents, ask)) ?? askForName(restore, findLaterWrites),
  };
  return deploy(request, cli);
}

/** `--confirm` includes this consent, because an automated recovery must not depend on a colleague's checkout. */
async function askForRevert(consents: readonly Consent[], ask: CliContext["ask"]): Promise<Refusal | undefined> {
  if (ask === undefined || !consents.some(({ kind }) => kind === "revert")) return undefined;
  if (await answersYes(ask, "This checkout is stale. Revert the settings that are listed above?")) return undefined;
  return { reason: "to keep those settings, update the checkout, and run the restore again", exitCode: 1 };
}

/**
 * Whether to use an installed Ansible: it has connection settings that mesosc wouldn't apply, such as `remote_user` in
 * ansible.cfg, or mesosc's own connection lacks `ssh` or Python. An `ssh` section or `--set` selects mesosc's connection.
 */
function dependsOnAnsible({ cluster, variables, cli }: RestoreRequest, output: OutputDirectory): boolean {
  const hasVariables = Object.keys(variables).length > 0;
  if (cluster.ssh !== undefined || hasVariables || findProgram("ansible-playbook", cli) === undefined) return false;
  const setting = ansibleSetting(output.compiled, cli);
  if (setting !== undefined) cli.stderr.write(`using ansible-playbook because of ${escapeControls(setting)}\n`);
  return setting !== undefined || findPrerequisites(cli) instanceof UsageError;
}

async function restoreWithAnsible(request: Restore): Promise<ExitCode> {
  const { cluster, ensemble, archive, output, ssh, options, ansibleArguments, cli } = request;
  const ansible = ansibleCommand(ssh, cluster.ssh, cli);
  if (!(await isConfirmed(request, request.findLaterWrites))) return 1;
  const servers = ensemble.members.map(({ node }) => node);
  const ansibleShell = await withSudoPassword(servers, ssh, cli);
  if ((await writePlaybook(request)) !== 0) return 2;
  const playbook = ["-i", join(output.folder, "inventory.yml"), join(output.folder, restorePlaybook)];
  const command = [...ansible, ...playbook, "-e", confirmation(archive), ...ansibleArguments];
  const outcome = await runPlaybook(command, ansibleShell, options.isJson ? "messages" : "results");
  if (outcome === "succeeded") return 0;
  cli.stderr.write(`\n${advice[outcome]}\n`);
  return 1;
}

const advice = {
  interrupted: "The restore was interrupted. Run the same command again to continue it.",
  failed: "The restore didn't finish. Without other advice above, correct the problem, and run the command again.",
} as const;

/** The ensemble that `--ensemble` names, or all that the cluster file manages. Never empty. */
function candidateEnsembles(
  { name: cluster, ensembles }: CheckedCluster,
  name: string | undefined,
): readonly Ensemble[] {
  const names = ensembles.map((each) => each.name);
  if (name !== undefined && !names.includes(name)) {
    const otherwise = `the cluster has ${formatList(names) || "none"}`;
    throw unknownName(`--ensemble ${escapeControls(name)}: no such ensemble`, name, names, otherwise);
  }
  const managed = ensembles.filter((each) => !each.external && (name === undefined || each.name === name));
  if (managed.length > 0) return managed;
  throw new UsageError(
    name === undefined ? `cluster ${cluster} manages no ensemble` : `ensemble ${name} is managed elsewhere`,
    "use the cluster file that declares the ensemble's nodes",
  );
}

async function isConfirmed(restore: Restore, recheck?: Restore["findLaterWrites"]): Promise<boolean> {
  const refusal = await askForName(restore, recheck);
  if (refusal !== undefined) restore.cli.stderr.write(`Nothing was changed: ${refusal.reason}.\n`);
  return refusal === undefined;
}

async function askForName(
  { plan: { ensemble }, options, cli: { ask } }: Restore,
  recheck?: Restore["findLaterWrites"],
): Promise<Refusal | undefined> {
  const answer =
    options.confirm ?? (await ask?.(`To replace the data of ensemble ${ensemble}, type its name: `))?.trim();
  if (answer === undefined) {
    const help = `to confirm without a terminal, add --confirm ${ensemble}`;
    throw new UsageError("a restore requires confirmation, so nothing was changed", help);
  }
  if (answer !== ensemble)
    return { reason: `the ensemble's name is ${ensemble}, not "${escapeControls(answer)}"`, exitCode: 1 };
  const later = await recheck?.();
  return later === undefined ? undefined : { reason: later, exitCode: 1 };
}

/** Compiles as `mesosc compile --format ansible` does, and adds the playbook of the restore. */
async function writePlaybook({ analysis, cluster, plan, archive, output, cli }: Restore): Promise<ExitCode> {
  const previous = previousState(output, cluster, analysis);
  const parts = withRestore(executorProject(cluster, ansibleFiles(), previous, analysis), plan, archive);
  const request = {
    cluster: playbookOutput(generate(cluster), parts),
    directory: output.directory,
    keyFile: output.compiled.keyFile,
    nodes: undefined,
  };
  // The list of files would only distract from the plan.
  const quiet = { ...cli, stdout: { ...cli.stdout, write: () => undefined } };
  // "careful" refuses to overwrite files that mesosc didn't create.
  const exitCode = await writeOutput(quiet, request, "careful");
  if (exitCode === 0) recordSources(output.compiled.root, analysis, readAliases(output.compiled));
  if (exitCode === 0) ensureStateFile(output, previous);
  else cli.stderr.write("The playbook couldn't be written, so no host was changed.\n");
  return exitCode;
}

/** Empty if the deployed state is unknown. A dry run also works with a damaged state file. */
async function stateLines({ cli, options, file }: RestoreRequest): Promise<readonly StateLine[]> {
  try {
    return (await openOutputDirectory(cli, options.output, file, { access: "read", force: true, recoverNode })).state;
  } catch (error) {
    if (error instanceof OutputError) return [];
    throw error;
  }
}
