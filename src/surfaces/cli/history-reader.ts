// Finds the earlier states of a cluster file: the output directory with its state file, and the snapshot.
import { lstatSync, statSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import type { Comparison } from "../../compiler/analysis.ts";
import { comparisonSkipped } from "../../compiler/checks/codes.ts";
import type { Candidate } from "../../compiler/checks/history.ts";
import { locateVersion03Staging } from "../../compiler/compat/emit/interrupted-compiles.ts";
import { MANIFEST, STAGING, STATE_SUFFIX } from "../../compiler/emit/output.ts";
import { errnoOf } from "../../compiler/emit/system.ts";
import { quoteShell } from "../../compiler/generate/quote/shell.ts";
import type { RecoverNode } from "../../compiler/output/read-output.ts";
import type { CliContext } from "../../compiler/cli-context.ts";
import { withUnixLines } from "../../compiler/text/decode.ts";
import { textOnDisk, whyUnreadable } from "../../compiler/workspace/cluster-files.ts";
import { realDisk } from "../../compiler/workspace/real-disk.ts";
import { defaultOutputOf, snapshotOf, type AnalysisRequest } from "../../compiler/workspace/workspace.ts";
import { repeated, single, type Flags } from "./flags.ts";

/** `output` and the cluster `file` are relative to `folder`. Messages use `output` as the directory's name. */
export type HistoryReader = (folder: string, output: string, file: string) => Promise<Comparison | undefined>;

/** Reads the states that `compile` would compare with. `--as` asks about versions that aren't being deployed. */
export function defaultComparison(
  { folder }: Pick<CliContext, "folder">,
  flags: Flags,
): AnalysisRequest["comparisonOf"] {
  if (repeated(flags, "as").length > 0) return undefined;
  const read = createHistoryReader({ targets: flags["targets"] });
  return (file) => read(folder, defaultOutputOf(file), file);
}

/** The reader returns the same object until the manifest, the state file or the snapshot changes. */
export function createHistoryReader(flags: Flags = {}): HistoryReader {
  const outputs = createFileCache<Candidate | undefined>();
  const comparisons = createFileCache<Comparison | undefined>();
  return (folder, output, file) => {
    const [root, snapshot] = [resolve(folder, output), findSnapshot(folder, file)];
    // An interrupted compile may have left the manifest in the staging directory.
    const ofOutput = [join(root, MANIFEST), root + STATE_SUFFIX, join(root, STAGING), locateVersion03Staging(root)];
    // Imported on demand, so that a check without an output directory doesn't load it.
    const readOutput = async (): Promise<Candidate | undefined> =>
      (await import("../../compiler/output/read-history.ts")).readHistory(folder, output, file, recoverNode);
    const paths = snapshot === undefined ? ofOutput : [...ofOutput, resolve(folder, snapshot)];
    return comparisons(paths, async () => {
      const compiled = await outputs(ofOutput, readOutput);
      const undo = undoAdvice(file, output, flags);
      return comparing([compiled && { ...compiled, undo, use: "guessed" }, await pairedSnapshot(folder, file, flags)]);
    });
  };
}

/** The planner is loaded only if there is an earlier state. `isPlanned` is set if `planChange` follows. */
export async function comparing(
  found: readonly (Candidate | undefined)[],
  isPlanned = false,
): Promise<Comparison | undefined> {
  const candidates = found.filter((each) => each !== undefined);
  if (candidates.length === 0) return undefined;
  const { comparingWith } = await import("../../operations/plan/verdict.ts");
  const { fileDigestsOf } = await import("../../operations/output/node-trees.ts");
  return comparingWith(candidates, { digestFiles: fileDigestsOf, isPlanned });
}

/** The snapshot beside the cluster file, or else beside the file that it links to. Undefined if neither exists. */
export function findSnapshot(folder: string, file: string): string | undefined {
  if (file === "-") return undefined;
  const target = relative(realDisk.identity(folder), realDisk.identity(resolve(folder, file)));
  return [file, target].map(snapshotOf).find((name) => name !== undefined && stampOf(resolve(folder, name)) !== "");
}

/** The cluster file's snapshot as an earlier state. */
export async function pairedSnapshot(folder: string, file: string, flags: Flags): Promise<Candidate | undefined> {
  const name = findSnapshot(folder, file);
  if (name === undefined) return undefined;
  const path = resolve(folder, name);
  if (realDisk.kind(path) === "folder") return undefined;
  const text = textOnDisk(realDisk, path);
  if (text === undefined) {
    const message = `${name} can't be read: ${whyUnreadable(realDisk, path) ?? "no such file"}`;
    const problem = { code: comparisonSkipped.code, message, help: undefined };
    return { problem, origin: { kind: "snapshot", path: name }, use: "guessed" };
  }
  const { snapshotState } = await import("../../readers/hosts/stores/snapshot-state.ts");
  const undo = undoAdvice(file, name, { targets: flags["targets"] });
  return { ...snapshotState(withUnixLines(text), name), undo, use: "guessed" };
}

/** The command that replaces a last compile or a snapshot without comparing. It omits `-D`, whose values may be secrets. */
export function undoAdvice(file: string, output: string, flags: Flags): string {
  const repeat = (flag: string): readonly string[] => repeated(flags, flag).flatMap((value) => [`--${flag}`, value]);
  const format = single(flags, "format") === "tar" ? ["--format", "tar"] : [];
  const words = ["compile", file, "-o", output, ...format, ...repeat("targets"), ...repeat("node"), "--undeployed"];
  const same = [
    ...(file === "-" ? ["standard input"] : []),
    ...(repeated(flags, "define").length > 0 ? ["-D flags"] : []),
  ];
  return `run \`mesosc ${words.map(quoteShell).join(" ")}\`${same.length === 0 ? "" : ` with the same ${same.join(" and ")}`}`;
}

/** Calls `read` again if one of the files has changed. The result is undefined if none of them exists. */
function createFileCache<Result>(): (
  paths: readonly string[],
  read: () => Promise<Result>,
) => Promise<Result | undefined> {
  const cache = new Map<string, { readonly stamp: string; readonly result: Promise<Result> }>();
  return async (paths, read) => {
    const [key, stamp] = [paths.join("\n"), paths.map(stampOf).join("")];
    if (stamp === "") return undefined;
    if (cache.get(key)?.stamp !== stamp) cache.set(key, { stamp, result: read() });
    return cache.get(key)?.result;
  };
}

/** Changes with the content and the permissions of a file. Empty if there is no file. */
function stampOf(path: string): string {
  try {
    // A broken link counts, because it is reported as unreadable.
    const status = statSync(path, { throwIfNoEntry: false }) ?? lstatSync(path, { throwIfNoEntry: false });
    return status === undefined ? "" : `${path} ${status.ino} ${status.size} ${status.ctimeMs}\n`;
  } catch (error) {
    return errnoOf(error) === "ENOTDIR" ? "" : `${path} ${errnoOf(error)}\n`;
  }
}

/** The readers are loaded only for an output directory that mesosc 0.1.0 wrote. */
export const recoverNode: RecoverNode = async (node, root, targets) =>
  (await import("../../readers/compat/hosts/stores/recover-node.ts")).recoverNode(node, root, targets);
