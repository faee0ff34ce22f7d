// Supplies `check` and the language server with the earlier state in an output directory.
import { lstatSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import type { History } from "../../compiler/checks/history.ts";
import { locateVersion03Staging } from "../../compiler/compat/emit/interrupted-compiles.ts";
import { MANIFEST, STAGING, STATE_SUFFIX } from "../../compiler/emit/output.ts";
import { errnoOf } from "../../compiler/emit/system.ts";
import type { RecoverNode } from "../../compiler/output/read-output.ts";
import type { CliContext } from "../../compiler/cli-context.ts";
import { defaultOutputOf, type AnalysisRequest } from "../../compiler/workspace/workspace.ts";
import { repeated, type Flags } from "./flags.ts";

/** `output` and the cluster `file` are relative to `folder`. Messages use `output` as the directory's name. */
export type HistoryReader = (folder: string, output: string, file: string) => Promise<History | undefined>;

/** Reads the output directory that `compile` would compare with. `--as` asks about versions that aren't being deployed. */
export function defaultHistory({ folder }: CliContext, flags: Flags): AnalysisRequest["historyOf"] {
  if (repeated(flags, "as").length > 0) return undefined;
  const read = createHistoryReader();
  return (file) => read(folder, defaultOutputOf(file), file);
}

/** The reader returns the same object until the manifest or the state file changes. */
export function createHistoryReader(): HistoryReader {
  const cache = new Map<string, { readonly stamp: string; readonly history: Promise<History | undefined> }>();
  return async (folder, output, file) => {
    const root = resolve(folder, output);
    // An interrupted compile may have left the manifest in the staging directory.
    const stamp = [join(root, MANIFEST), root + STATE_SUFFIX, join(root, STAGING), locateVersion03Staging(root)]
      .map(stampOf)
      .join("");
    if (stamp === "") return undefined;
    // Imported on demand, so that a check without an output directory doesn't load it.
    const { readHistory } = await import("../../compiler/output/read-history.ts");
    if (cache.get(root)?.stamp !== stamp)
      cache.set(root, { stamp, history: readHistory(folder, output, file, recoverNode) });
    return cache.get(root)?.history;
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
