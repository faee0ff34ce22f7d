// The public API for Node.js: `import { check, compile, format } from "mesosc"`.
import { resolve } from "node:path";
import { analyze, type AnalysisInput, type Comparison } from "../../compiler/analysis.ts";
import { describe, helpWithNote } from "../../compiler/diagnostics/describe.ts";
import { comparesStates, isError } from "../../compiler/reporting.ts";
import { interrupted } from "../../compiler/emit/output-codes.ts";
import type { Access } from "../../compiler/emit/output-folder.ts";
import { OutputError } from "../../compiler/emit/problem.ts";
import { readState } from "../../compiler/emit/state-file.ts";
import type { History } from "../../compiler/checks/history.ts";
import { openOutput, toHistory } from "../../compiler/output/read-output.ts";
import { tarOutput } from "../../compiler/emit/tar.ts";
import { treeOutput } from "../../compiler/emit/tree.ts";
import type { Counts } from "../../compiler/emit/write-outcome.ts";
import { writeOutput } from "../../compiler/emit/write.ts";
import {
  analyzeInput,
  checkInput,
  compileResult,
  differenceFrom,
  exportRequest,
  readInput,
  requireChecked,
  type Compiled,
  type Input,
} from "./library.ts";
import type { CheckResult } from "./check-result.ts";
import { printSnapshot } from "../../compiler/emit/snapshot.ts";
import { generate } from "../../compiler/generate/generate.ts";
import { exportJson, type ExportJson } from "../../operations/export/export-json.ts";
import { realDisk } from "../../compiler/workspace/real-disk.ts";
import { version } from "../../support/version.ts";
import { linkedBuiltinTargets } from "../../compiler/workspace/workspace.ts";

export * from "./shared-exports.ts";
export type { Counts as WriteCounts } from "../../compiler/emit/write-outcome.ts";

export interface CompileResult extends Compiled {
  /**
   * Writes all nodes and a manifest to a directory. Rejects with a `WriteError`, and leaves the directory unchanged, if the
   * cluster has errors, if it renumbers the directory's servers, if files that mesosc did not create would be overwritten or
   * deleted, or if writing fails.
   */
  write(directory: string, options?: WriteOptions): Promise<Counts>;
}

export interface WriteOptions {
  /** One directory (`tree`, the default) or one archive (`tar`) per node. */
  readonly format?: "tree" | "tar";
  /** Overwrite or delete conflicting files that mesosc did not create. */
  readonly force?: boolean;
  /** Write only these nodes. */
  readonly nodes?: readonly string[];
}

/** Thrown by `write`. Contains the same problems that the command line prints. */
export class WriteError extends Error {
  readonly problems: readonly { readonly code: string; readonly message: string; readonly help: string | undefined }[];

  constructor(problems: WriteError["problems"]) {
    super(problems.map(({ code, message }) => `${code}: ${message}`).join("\n"));
    this.name = "WriteError";
    this.problems = problems;
  }
}

/** Checks a cluster file, a zoo.cfg or a Compose file. Secrets may be missing. Rejects only if the file cannot be read. */
export async function check(input: Input): Promise<CheckResult> {
  return checkInput(withDefaults(input), realDisk);
}

/**
 * Compiles a cluster file. If `output` is the directory of an earlier compile, also reports changes that would break
 * running services, as the command line does. Rejects if the file cannot be read. Rejects with a `WriteError` if the
 * manifest or the state file of `output` is corrupt.
 */
export async function compile(input: Input & { readonly output?: string }): Promise<CompileResult> {
  const complete = withDefaults(input);
  const { folder } = complete;
  const history = input.output === undefined ? undefined : await readHistory(resolve(folder, input.output), "read");
  const request = {
    ...(await readInput(complete, realDisk, { needsSecrets: true })),
    comparison: await comparing(history),
  };
  const { result, trees } = compileResult(analyze(request));
  return {
    ...result,
    async write(directory, { format = "tree", force = false, nodes } = {}) {
      if (trees === undefined) {
        throw new WriteError([
          { code: "errors", message: "the cluster file has errors, so nothing was written", help: undefined },
        ]);
      }
      await rejectUnsafeChanges(request, resolve(folder, directory), force);
      const output = format === "tar" ? tarOutput(trees) : treeOutput(trees);
      const options = { version, force, nodes: nodes && new Set(nodes) };
      const { result, problems } = await writeOutput(output, resolve(folder, directory), options);
      if (result === undefined) throw new WriteError(problems);
      const { written, unchanged, removed } = result;
      return { written, unchanged, removed };
    },
  };
}

/** The text of `mesosc compile --format snapshot`. Reads no secrets. Rejects with a `ClusterError` if the cluster file has errors. */
export async function snapshot(input: Input): Promise<string> {
  return printSnapshot(
    generate(requireChecked(await analyzeInput(withDefaults(input), realDisk, { withholdsSecrets: true }))),
  );
}

/**
 * The diff that `mesosc compile --format snapshot --check` prints, or an empty string if the `saved` snapshot is up to date.
 * Starts with the diagnostics of changes that are unsafe for a running cluster, such as `myid-changed`.
 * Reads no secrets. Rejects with a `ClusterError` if the cluster file has errors.
 */
export async function snapshotDiff(input: Input, saved: string): Promise<string> {
  return differenceFrom(saved, withDefaults(input), realDisk);
}

/** The data of `mesosc export`. Reads no secrets. Rejects with a `ClusterError` if the cluster file has errors. */
export async function exportCluster(input: Input): Promise<ExportJson> {
  return exportJson(requireChecked(await analyzeInput(withDefaults(input), realDisk, exportRequest)));
}

/** The directory that is written may not be the `output` that the cluster was compared with. */
async function rejectUnsafeChanges(request: AnalysisInput, directory: string, force: boolean): Promise<void> {
  // The writer reports a damaged directory, or replaces it.
  const history = await readHistory(directory, "write", force).catch(() => undefined);
  if (history?.record === undefined) return;
  const errors = analyze({ ...request, comparison: await comparing(history) })
    .diagnostics.filter(comparesStates)
    .filter(isError);
  if (errors.length === 0) return;
  throw new WriteError(
    errors.map((error) => {
      const description = describe(error);
      return { code: error.code.code, message: description.message, help: helpWithNote(description) };
    }),
  );
}

/** The planner is loaded only if there is an earlier state. */
async function comparing(history: History | undefined): Promise<Comparison | undefined> {
  if (history === undefined) return undefined;
  const { comparingWith } = await import("../../operations/plan/verdict.ts");
  const { fileDigestsOf } = await import("../../operations/output/node-trees.ts");
  return comparingWith([history], { digestFiles: fileDigestsOf });
}

/** An interrupted compile is only a notice, because `write` repairs the directory, and then compares with it. */
async function readHistory(directory: string, access: Access, force = false): Promise<History | undefined> {
  const output = openOutput(directory, directory, undefined, access);
  if (output.problem?.code === interrupted.code) return { owner: undefined, problem: output.problem, use: "named" };
  const { readDeployedCluster } = await import("../../readers/hosts/stores/deployed-state.ts");
  try {
    const state = readState(output, output.digestOf);
    const record = await readDeployedCluster(directory, linkedBuiltinTargets(), output, state);
    // The writer refuses the manifest of another cluster, but doesn't read the state file.
    const use = force || output.manifest === undefined ? "forced" : "named";
    return record === undefined || "gone" in record ? undefined : { ...toHistory(output, state, record), use };
  } catch (error) {
    throw error instanceof OutputError ? new WriteError([error.problem]) : error;
  }
}

function withDefaults(input: Input) {
  return { ...input, folder: input.folder ?? process.cwd(), environment: input.environment ?? process.env };
}
