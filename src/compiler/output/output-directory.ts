// Opens the output directory and its state file, for the commands that compile or deploy.
//
// The state file, such as `out.deployed`, has the deployed configuration of each service, called its record. The manifest in the
// directory has the records of the last compile. One of the two is the baseline, with which the cluster file is compared to find
// unsafe changes.
import { dirname, isAbsolute, join, relative, resolve } from "node:path";
import type { Analysis } from "../analysis.ts";
import type { History } from "../checks/history.ts";
import { keepKey } from "../emit/digest.ts";
import { isInside, physicalPath } from "../emit/system.ts";
import { SOURCES } from "../emit/output.ts";
import { otherCluster } from "../emit/output-codes.ts";
import type { Access } from "../emit/output-folder.ts";
import { removeOwn } from "../emit/own-files.ts";
import { OutputError, outputProblem } from "../emit/problem.ts";
import { readState, requireCluster } from "../emit/state-file.ts";
import type { ClusterRecord } from "../record/record.ts";
import { deployedRecord, type StateLine } from "../record/state-file.ts";
import { defaultOutputDirectory, defaultOutputOf, linkedBuiltinTargets } from "../workspace/workspace.ts";
import { openOutput, readBaseline, toHistory, type OpenedOutput, type RecoverNode } from "./read-output.ts";
import { UsageError, type CliContext } from "../cli-context.ts";
import { locationOf } from "./output-location.ts";
import { isForExampleHosts } from "../emit/manifest.ts";

export interface OutputDirectory {
  /** The path as typed. */
  readonly folder: string;
  /** The path from the working directory of the process. */
  readonly directory: string;
  readonly compiled: OpenedOutput;
  readonly state: readonly StateLine[];
  /** The deployed state, or else the last compile. Undefined if there is neither. */
  readonly baseline: ClusterRecord | undefined;
}

interface OpenOptions {
  readonly access: Access;
  readonly force: boolean;
  /** Reads a node's records back from its generated files. The manifests of mesosc 0.1 and 0.2 have none. */
  readonly recoverNode: RecoverNode;
}

/** Opens the given directory, or the default next to `file`. Without `file`, that is in the current directory. */
export async function openOutputDirectory(
  cli: CliContext,
  given: string | undefined,
  file: string | undefined,
  options: OpenOptions,
): Promise<OutputDirectory> {
  const folder = given ?? defaultOutputOf(file);
  if (folder === "") throw new UsageError("-o: missing directory", "use -o out/");
  const directory = isAbsolute(folder) ? folder : relative(process.cwd(), resolve(cli.folder, folder)) || ".";
  const compiled = openOutput(directory, directory, locationOf(cli, folder, file).keyFile, options.access);
  const state = readState(compiled, compiled.digestOf);
  return { folder, directory, compiled, state, baseline: await deployedOrCompiled(compiled, state, options) };
}

async function deployedOrCompiled(
  output: OpenedOutput,
  state: readonly StateLine[],
  { force, recoverNode }: OpenOptions,
): Promise<ClusterRecord | undefined> {
  try {
    const previous = await readBaseline(output, state, linkedBuiltinTargets(), recoverNode);
    // `gone` names a node whose records had to be recovered, but whose files were deleted. There is no baseline then.
    return previous === undefined || "gone" in previous ? undefined : previous;
  } catch (error) {
    // --force replaces a damaged manifest.
    if (force && error instanceof OutputError) return deployedRecord(state);
    throw error;
  }
}

/** Playbooks with manifest format 1 wrote no state file, so the files in the output directory count as deployed. */
export function deployedBaseline({ compiled, state, baseline }: OutputDirectory): ClusterRecord | undefined {
  return state.length > 0 || compiled.manifest?.format === 1 ? baseline : undefined;
}

/** The baseline, for a command that writes the directory. */
export function historyToReplace(output: OutputDirectory, force: boolean): History | undefined {
  const { folder, compiled, state, baseline } = output;
  return baseline && { ...toHistory({ ...compiled, shown: folder }, state, baseline), use: force ? "forced" : "named" };
}

/** Throws if the directory or its state file belongs to a different cluster. */
export function rejectOtherOutput(output: OutputDirectory, analysis: Analysis): void {
  rejectOutputOfBase(output, analysis);
  const { compiled, state } = output;
  // A cluster file with errors of its own may lack its name.
  const cluster = analysis.valid?.name;
  if (cluster === undefined) return;
  const found = otherOwner(compiled, cluster);
  if (found !== undefined)
    throw new OutputError(outputProblem(otherCluster, { directory: compiled.shown, found, cluster }));
  requireCluster(state, compiled.shown, cluster);
}

/** The cluster whose files are in the directory, if this one must not replace them. */
export function otherOwner({ manifest }: OpenedOutput, cluster: string): string | undefined {
  return manifest === undefined || manifest.cluster === cluster || isForExampleHosts(manifest)
    ? undefined
    : manifest.cluster;
}

/**
 * Throws if the directory belongs to one of the `bases`, the clusters that this one amends. Otherwise, if staging amends
 * production and is compiled to production's directory, its differences would be reported as unsafe changes.
 */
export function rejectOutputOfBase({ compiled, baseline }: OutputDirectory, { cluster, bases }: Analysis): void {
  const found = bases.find((base) => base.cluster?.name === baseline?.cluster)?.cluster?.name;
  if (cluster === undefined || found === undefined || found === cluster.name) return;
  const problem = outputProblem(otherCluster, { directory: compiled.shown, found, cluster: cluster.name });
  throw new OutputError({ ...problem, help: "give each environment its own output directory with -o" });
}

/**
 * Copies the directory's digest key, with which secrets are hashed in records, to secrets/. Without it, secrets couldn't be
 * compared after the directory is deleted. A scratch copy shouldn't create secrets/, so this only applies to a directory that is
 * likely to be deployed: the default one, one with a state file, or a playbook beside the cluster file.
 */
export function keepKeyOfDeployable({ compiled, state }: OutputDirectory, { host }: Analysis, format: string): void {
  const folder = physicalPath(dirname(host.mainPath ?? "."));
  const isDefault = compiled.root === join(folder, defaultOutputDirectory);
  if (isDefault || state.length > 0 || (format === "ansible" && isInside(folder, compiled.root))) keepKey(compiled);
}

/** Removes the list of the files that a playbook was compiled from. */
export function forgetSources(root: string): void {
  removeOwn(root, SOURCES);
}
